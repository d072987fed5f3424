// SPDX-License-Identifier: MIT
#include "etcdcluster.h"
#include "gui/browser/browser.h"
#include "gui/browser/instancepanel.h"
#include "gui/keys/layoutdialog.h"
#include "gui/widgets/tableview.h"
#include "isolatedtest.h"
#include "layout/layouts.h"
#include "layout/nativelayout.h"
#include "layout/semantics.h"
#include "model/base/savefile.h"
#include "model/rows/registrytitles.h"
#include "testmain.h"
#include "testwindow.h"

#include <QCheckBox>
#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>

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

/// "SERVICE ADDRESS" for each registered instance.
static QString instancesIn(const TestWindow &window)
{
    QStringList all;
    for (const Row &row : window->session()->update()->registered)
        all += row.instance->service + u' ' + row.instance->host();
    all.sort();
    return all.join(u',');
}

static bool displays(const TestWindow &window, const QString &text)
{
    return std::ranges::any_of(window->findChildren<QLabel *>(), [&](const QLabel *label) {
        return label->isVisible() && label->text().contains(text);
    });
}

static QList<QComboBox *> rolesIn(const LayoutDialog &dialog)
{
    return dialog.findChildren<QComboBox *>(u"segmentRole"_s);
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
        QTRY_COMPARE(preview->index(0, 0).data(), u"blue"_s);
        QVERIFY(child<QLabel>(*dialog, u"headline"_s)->isVisible());
        const QList<QComboBox *> roles = dialog->findChildren<QComboBox *>(u"segmentRole"_s);
        auto *save = dialog->findChild<QPushButton *>(u"saveLayoutButton"_s);
        roles.at(2)->setCurrentText(u"Version"_s);
        QVERIFY(!save->isEnabled());
        roles.at(1)->setCurrentText(u"Service"_s);
        QCOMPARE(preview->index(0, 0).data(), u"web"_s);
        QCOMPARE(preview->headerData(1, Qt::Horizontal), u"Namespace"_s);
        QTRY_VERIFY(dialog->findChild<TableView *>()->isColumnHidden(1));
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
        QTRY_COMPARE(dialog->findChild<TableView *>()->model()->index(0, 0).data(), u"web"_s);
        QVERIFY(dialog->findChild<QCheckBox *>()->isChecked());
    }

    void callsOnlyInferredServicesReadOnly()
    {
        EtcdCluster etcd;
        QVERIFY(etcd.start());
        QVERIFY(
            etcd.put(Api::V3, u"/myco/web/1"_s, R"({"name":"web","addr":"127.7.0.1:80"})", 600));
        TestWindow window;
        QVERIFY(window.open(etcd.connectionString()));
        const QString notice = u"inferred from their keys"_s;
        QTRY_VERIFY(displays(window, notice));
        const ServiceId web = window->session()->services().constFirst().id();
        const Layout::Record native =
            *nativeLayout().encode({.name = u"db"_s, .hostname = u"127.7.0.2"_s, .port = 80});
        QVERIFY(etcd.put(Api::V3, native.key, native.value, 600));
        QTRY_VERIFY(!displays(window, notice));
        window.page().browser()->choose(Scope::of(web));
        QTRY_VERIFY(displays(window, notice));
    }

    void correctsWhatInferenceMisreads_data()
    {
        QTest::addColumn<QString>("key"); // NAME and # are replaced
        QTest::addColumn<QString>("value");
        QTest::addColumn<QString>("separators");
        QTest::addColumn<QStringList>("choices"); // of service, host and port; empty: unchanged
        QTest::newRow("a nested name")
            << u"/fleet/members/m#"_s
            << uR"({"metadata":{"labels":{"app.kubernetes.io/a-rather-long-name-of-the-component-that-runs":"NAME"}},"ip":"127.7.0.#","port":808#})"_s
            << QString() << QStringList{u"Field metadata.labels"_s, {}, {}};
        QTest::newRow("the second listener")
            << u"/mesh/NAME/n#"_s
            << uR"({"listeners":[{"host":"127.7.9.9","port":9100},{"host":"127.7.0.#","port":808#}]})"_s
            << QString()
            << QStringList{{}, u"Field listeners.1.host"_s, u"Field listeners.1.port"_s};
        QTest::newRow("host and port in segments")
            << u"/racks/NAME/808#/127.7.0.#"_s << uR"({"gateway":{"address":"127.7.9.9:80"}})"_s
            << QString() << QStringList{{}, u"Segment 4"_s, u"Segment 3"_s};
        QTest::newRow("one segment for all")
            << u"/grid/cells/808#|NAME|127.7.0.#"_s << uR"({"server":"127.7.9.9:80"})"_s << u"|"_s
            << QStringList{u"Segment 4"_s, u"Segment 5"_s, u"Segment 3"_s};
        QTest::newRow("a name that is not the service")
            << u"/registry-eu/w#"_s
            << uR"({"name":"worker#","role":"NAME","server":"127.7.9.9:2379","bind":{"nic":"127.7.0.#","tcp":808#}})"_s
            << QString() << QStringList{u"Field role"_s, u"Field bind.nic"_s, u"Field bind.tcp"_s};
    }

    void correctsWhatInferenceMisreads()
    {
        QFETCH(const QString, key);
        QFETCH(const QString, value);
        QFETCH(const QString, separators);
        QFETCH(const QStringList, choices);
        EtcdCluster etcd;
        QVERIFY(etcd.start());
        const auto put = [&](const QString &name, int number) {
            const auto filled = [&](QString text) {
                return text.replace("NAME"_L1, name).replace(u'#', QString::number(number));
            };
            return etcd.put(Api::V3, filled(key), filled(value).toUtf8(), 600);
        };
        QVERIFY(put(u"cart"_s, 1) && put(u"cart"_s, 2) && put(u"pay"_s, 3));
        const QString right = u"cart 127.7.0.1:8081,cart 127.7.0.2:8082,pay 127.7.0.3:8083"_s;
        const TestWindow window;
        QVERIFY(window.open(etcd.connectionString()));
        QTRY_COMPARE(instancesIn(window).count(u' '), 3);
        QVERIFY2(instancesIn(window) != right, qPrintable(right));

        const auto sourceBoxes = [](const LayoutDialog &dialog) {
            return QList{child<QComboBox>(dialog, u"serviceSource"_s),
                         child<QComboBox>(dialog, u"hostSource"_s),
                         child<QComboBox>(dialog, u"portSource"_s)};
        };
        window.trigger("showAsServices");
        auto *dialog = window->findChild<LayoutDialog *>();
        QTRY_VERIFY(!rolesIn(*dialog).isEmpty());
        QTest::keyClicks(child<QLineEdit>(*dialog, u"separators"_s), separators);
        const int segment =
            choices[0].startsWith("Segment"_L1) ? choices[0].back().digitValue() : 0;
        if (segment > 0)
            rolesIn(*dialog).at(segment - 1)->setCurrentText(u"Service"_s);
        for (const auto roles = rolesIn(*dialog); QComboBox * role : roles) {
            if (role->currentText() != "Service"_L1)
                continue;
            QVERIFY(sourceBoxes(*dialog).constFirst()->isHidden()); // it is chosen only once
            if (choices[0].startsWith("Field"_L1))
                role->setCurrentText(u"Fixed text"_s);
        }
        for (int i = segment > 0 ? 1 : 0; i < choices.size(); ++i) {
            QComboBox *box = sourceBoxes(*dialog).at(i);
            QVERIFY(choices[i].isEmpty() || !box->isHidden());
            if (!choices[i].isEmpty())
                box->setCurrentIndex(box->findText(choices[i], Qt::MatchStartsWith));
        }
        child<QCheckBox>(*dialog, u"allowWrites"_s)->click();
        auto *save = child<QPushButton>(*dialog, u"saveLayoutButton"_s);
        QVERIFY2(save->isEnabled(), qPrintable(child<QLabel>(*dialog, u"message"_s)->text()));
        save->click();
        QTRY_COMPARE(instancesIn(window), right);
        QVERIFY(put(u"web"_s, 4));
        QTRY_COMPARE(instancesIn(window), right + ",web 127.7.0.4:8084"_L1);
        QTRY_COMPARE(window->session()->services().size(), 3); // the guess has left no loss

        QTRY_VERIFY(!window->findChild<LayoutDialog *>());
        window.trigger("showAsServices");
        dialog = window->findChild<LayoutDialog *>();
        QTRY_VERIFY(!rolesIn(*dialog).isEmpty());
        QVERIFY(segment == 0 || rolesIn(*dialog).at(segment - 1)->currentText() == "Service"_L1);
        for (int i = segment > 0 ? 1 : 0; i < choices.size(); ++i)
            QTRY_VERIFY2(sourceBoxes(*dialog).at(i)->currentText().startsWith(choices[i]),
                         qPrintable(sourceBoxes(*dialog).at(i)->currentText()));
    }

    void marksAFieldAsNoise()
    {
        EtcdCluster etcd;
        QVERIFY(etcd.start());
        QVERIFY(etcd.put(Api::V3, u"/myco/web/n1"_s,
                         R"({"ip":"127.7.0.1","port":80,"load":{"at":1},"a":1,"b":2,"c":3})", 600));
        const TestWindow window;
        QVERIFY(window.open(etcd.connectionString()));
        window.trigger("showAsServices");
        const auto *dialog = window->findChild<LayoutDialog *>();
        const auto *fields = child<QListWidget>(*dialog, u"noise"_s);
        QTRY_COMPARE(fields->count(), 6);
        QTRY_VERIFY(fields->viewport()->rect().contains(fields->visualItemRect(fields->item(5))));
        fields->findItems(u"load.at"_s, Qt::MatchExactly).constFirst()->setCheckState(Qt::Checked);
        child<QPushButton>(*dialog, u"saveLayoutButton"_s)->click();
        QTRY_COMPARE(servicesIn(window), u"myco web"_s);
        QVERIFY(isNoiseField({Api::V3, u"myco"_s}, u"load.at"_s));
        QVERIFY(!isNoiseField({Api::V3, u"myco"_s}, u"port"_s));
    }

    void savingCallsNothingGone()
    {
        EtcdCluster etcd;
        QVERIFY(etcd.start());
        QVERIFY(etcd.put(Api::V3, u"/myco/web/blue/1"_s, R"({"ip":"127.7.0.1","port":80})", 600));
        QVERIFY(etcd.put(
            Api::V3, u"/microservices/db/1"_s,
            R"({"id":"1","name":"db","version":"1","metadata":{},"endpoints":["http://127.7.0.2:80"]})",
            600));
        const TestWindow window;
        QVERIFY(window.open(etcd.connectionString()));
        Session &session = *window->session();
        QTRY_COMPARE(instancesIn(window), u"blue 127.7.0.1:80,db 127.7.0.2:80"_s);
        QTRY_VERIFY(session.knowsPast());
        InstancePanel &panel = *window.page().browser()->instances();
        panel.setMode(InstancePanel::Mode::Instances);

        QStringList gone;
        const QObject context;
        connect(&session.model(), &RegistryModel::updated, &context, [&] {
            for (int row = 0; row < panel.model().rowCount(); ++row) {
                if (panel.model().isGone(row))
                    gone += u"table: "_s + panel.model().row(row).instance->service;
            }
            const QAbstractItemModel &tree = session.model();
            for (const auto all = tree.match(tree.index(0, 0), Qt::AccessibleTextRole, u"removed"_s,
                                             -1, Qt::MatchContains | Qt::MatchRecursive);
                 const QModelIndex &index : all)
                gone += u"tree: "_s + index.data().toString();
        });
        // The second time, the registry keeps its identity, and its service gets another name.
        for (const auto &[segment, name] : {std::pair(1, u"web"_s), {2, u"blue"_s}}) {
            window.trigger("showAsServices");
            const auto *dialog = window->findChild<LayoutDialog *>();
            QTRY_VERIFY(!rolesIn(*dialog).isEmpty());
            rolesIn(*dialog).at(segment)->setCurrentText(u"Service"_s);
            child<QPushButton>(*dialog, u"saveLayoutButton"_s)->click();
            Q_EMIT panel.table()->hovered(true); // the pointer is where the button was
            QTRY_VERIFY(servicesIn(window).contains(u"myco "_s + name) && session.isComplete());
            QTRY_VERIFY(session.knowsPast() && !window->findChild<LayoutDialog *>());
            QCOMPARE(gone.join(u','), QString());
        }
    }

    void titlesRegistriesWithoutCodes()
    {
        const RegistryId nodes(Api::V3, u"inferred-S.nodes.I"_s, u"/myco"_s);
        const RegistryId versions(Api::V3, u"inferred-S.V.I"_s, u"/myco"_s);
        const RegistryId flat(Api::V3, u"inferred-discovery~2EIWserviceid"_s);
        const RegistryTitles titles(QList{nodes, versions, flat});
        QCOMPARE(titles.label(nodes), u"inferred (/myco/{service}/nodes/{instance})"_s);
        QCOMPARE(titles.label(flat), u"discovery."_s);
    }

    void namesAStoreThatItCannotRead()
    {
        EtcdCluster etcd;
        QVERIFY(etcd.start() && etcd.enableAuth(Api::V3, u"ops"_s, u"secret"_s));
        const TestWindow window;
        QVERIFY(window.open(etcd.connectionString()));
        QTRY_VERIFY(displays(window, u"Services could not be read"_s));
        QVERIFY(displays(window, u"The v3 store was not read"_s));
        QVERIFY(!displays(window, u"registry is empty"_s));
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
