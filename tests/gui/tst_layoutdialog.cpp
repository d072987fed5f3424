// SPDX-License-Identifier: MIT
#include "etcdcluster.h"
#include "gui/keys/layoutdialog.h"
#include "gui/widgets/tableview.h"
#include "isolatedtest.h"
#include "layout/layouts.h"
#include "model/base/savefile.h"
#include "testmain.h"
#include "testwindow.h"

#include <QCheckBox>
#include <QComboBox>
#include <QLabel>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace LayoutDialogTests {

static QString servicesIn(const TestWindow &window)
{
    QStringList all;
    for (const ServiceCounts &each : window->session()->services())
        all += each.registry.layout() + u' ' + each.service;
    return all.join(u',');
}

static bool displays(const TestWindow &window, const QString &text)
{
    return std::ranges::any_of(window->findChildren<QLabel *>(), [&](const QLabel *label) {
        return label->isVisible() && label->text().contains(text);
    });
}

class TestLayoutDialog : public IsolatedTest
{
    Q_OBJECT
private Q_SLOTS:
    void correctsAGuessWithoutARestart()
    {
        EtcdCluster etcd;
        QVERIFY(etcd.start());
        QVERIFY(etcd.put(Api::V3, u"/myco/web/blue/1"_s, R"({"ip":"127.7.0.1","port":80})", 600));
        TestWindow window;
        QVERIFY(window.open(etcd.connectionString()));
        QTRY_COMPARE(servicesIn(window), u"inferred blue"_s);
        QTRY_VERIFY(displays(window, u"inferred from their keys"_s));

        window.trigger("showAsServices");
        const auto *dialog = window->findChild<LayoutDialog *>();
        const QAbstractItemModel *preview = dialog->findChild<TableView *>()->model();
        QTRY_COMPARE(preview->index(0, 1).data(), u"blue"_s);
        const QList<QComboBox *> roles = dialog->findChildren<QComboBox *>(u"segmentRole"_s);
        auto *save = dialog->findChild<QPushButton *>(u"saveLayoutButton"_s);
        roles.at(2)->setCurrentText(u"Version"_s);
        QVERIFY(!save->isEnabled());
        roles.at(1)->setCurrentText(u"Service"_s);
        QCOMPARE(preview->index(0, 1).data(), u"web"_s);
        dialog->findChild<QCheckBox *>()->click();
        save->click();
        QTRY_COMPARE(servicesIn(window), u"myco web"_s);
        QCOMPARE(window->session()->model().mainRegistry().layout(), u"myco"_s);

        window.restart(); // the wrong guess must not return as a lost service
        QVERIFY(window.open(etcd.connectionString()));
        QTRY_VERIFY(window->session()->knowsPast());
        QTRY_COMPARE(servicesIn(window), u"myco web"_s);
        window.trigger("showAsServices");
        dialog = window->findChild<LayoutDialog *>();
        QTRY_COMPARE(dialog->findChild<TableView *>()->model()->index(0, 1).data(), u"web"_s);
        QVERIFY(dialog->findChild<QCheckBox *>()->isChecked());
    }

    void reportsUnknownKeysAndFaultyFiles()
    {
        EtcdCluster etcd;
        QVERIFY(etcd.start());
        QVERIFY(etcd.put(Api::V3, u"/static/web/127.7.0.1:80"_s, "{}"));
        QVERIFY(QDir().mkpath(userLayoutFolder()));
        const QString path = userLayoutFolder() + "/static.json"_L1;
        const QByteArray fields =
            "{\"name\":\"static\",\"root\":\"/static\",\n\"key\":\"{service}/{address}\"";
        QCOMPARE(saveFile(path, fields + ",}"), QString());
        reloadLayouts();
        const TestWindow window;
        QVERIFY(window.open(etcd.connectionString()));
        QTRY_VERIFY(displays(window, u"Keys under /static/ were not recognised"_s));
        QVERIFY(!displays(window, u"is empty"_s));
        QTRY_VERIFY(displays(window, u"line 2"_s));

        QCOMPARE(saveFile(path, fields + '}'), QString());
        window.trigger("refresh");
        QTRY_COMPARE(servicesIn(window), u"static web"_s);
        QTRY_VERIFY(!displays(window, u"line 2"_s));
    }
};

QTEST_MAIN(TestLayoutDialog)

} // namespace LayoutDialogTests

#include "tst_layoutdialog.moc"
