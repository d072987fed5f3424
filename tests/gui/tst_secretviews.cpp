// SPDX-License-Identifier: MIT
#include "await.h"
#include "etcdcluster.h"
#include "gui/browser/browser.h"
#include "gui/browser/instancecolumns.h"
#include "gui/history/historyview.h"
#include "model/history/history.h"
#include "model/history/incidentreport.h"
#include "model/history/report.h"
#include "model/items/instanceexport.h"
#include "model/keys/keytext.h"
#include "model/rows/instancecolumn.h"
#include "rawkeys.h"
#include "teamfixture.h"
#include "testmain.h"
#include "testwindow.h"

#include <QAbstractItemView>
#include <QClipboard>
#include <QDialog>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace SecretViewsTests {

/// Of hidden widgets too.
static QStringList textsOf(const QWidget &window)
{
    QStringList texts;
    for (const auto widgets = window.findChildren<QWidget *>(); const QWidget *widget : widgets) {
        for (const char *name :
             {"text", "plainText", "toolTip", "accessibleName", "accessibleDescription"})
            texts += widget->property(name).toString();
        const auto *view = qobject_cast<const QAbstractItemView *>(widget);
        const QAbstractItemModel *model = view ? view->model() : nullptr;
        for (int cell = 0; model && cell < model->rowCount() * model->columnCount(); ++cell) {
            for (const int role : {Qt::DisplayRole, Qt::ToolTipRole, Qt::AccessibleTextRole,
                                   Qt::AccessibleDescriptionRole})
                texts += model->index(cell / model->columnCount(), cell % model->columnCount())
                             .data(role)
                             .toString();
        }
    }
    return texts;
}

/// A planted secret is in no view until it is revealed.
class TestSecretViews : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void hidesARotatedSecret();
    void marksWhatAColleagueLacks();
};

void TestSecretViews::hidesARotatedSecret()
{
    EtcdCluster etcd({.v2 = false});
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    const qint64 lease = RawKeys::grant(etcd, 600);
    const auto put = [&](const QByteArray &id, const QByteArray &secret) {
        const QByteArray document =
            "{'id':'ID','name':'db','version':'v1','metadata':{'token':'SECRET'},'endpoints':['grpc://me:SECRET@169.254.0.1:5']}"_ba
                .replace('\'', '"')
                .replace("ID", id)
                .replace("SECRET", secret);
        return RawKeys::put(etcd, "/microservices/db/" + id, document, lease);
    };
    QVERIFY(put("1", "MARK1") && put("2", "MARK1"));
    const TestWindow window;
    window->resize(1440, 900);
    QVERIFY(window.open(etcd.connectionString()));
    Session &session = *window->session();
    QTRY_VERIFY(session.knowsPast());
    QVERIFY(put("1", "MARK2")
            && RawKeys::put(etcd, "/microservices/db/2", "{\"token\":\"MARK3", lease));
    const auto shown = [&window] { return textsOf(*window.operator->()); };
    QTRY_VERIFY(shown().join(u' ').contains("metadata.token changed (secret)"_L1)
                && shown().join(u' ').contains("no longer a JSON"_L1));
    window->findChild<InstanceColumns *>()->setFields({u"metadata.token"_s, u"metadata"_s});

    const std::pair<const char *, QString> views[]{{"showHosts", u"169.254.0.1"_s},
                                                   {"showProblems", u"link-local"_s},
                                                   {"showHistory", u"joined with version"_s},
                                                   {"showLeases", leaseIdText(lease)},
                                                   {"showInstances", u"me:***@"_s}};
    window.page().browser()->historyView().setPage(HistoryView::Page::Events);
    for (const auto &[action, expected] : views) {
        window.trigger(action);
        QTRY_VERIFY2(!shown().filter(expected).isEmpty(), action);
        for (const auto tables = window->findChildren<QAbstractItemView *>();
             QAbstractItemView * table : tables) {
            for (int row = table->isVisible() ? table->model()->rowCount() - 1 : -1; row >= 0;
                 --row) {
                table->setCurrentIndex(table->model()->index(row, 0));
                drainEvents();
                QCOMPARE(shown().filter(u"MARK"_s).join(u'\n'), QString());
            }
        }
    }
    auto *instances = child<QAbstractItemView>(window.page(), u"instances"_s);
    instances->setCurrentIndex(instances->model()->index(0, 0));
    const auto revealButton = [&window]() -> QPushButton * {
        const auto buttons = window->findChildren<QPushButton *>(u"revealButton"_s);
        const auto found = std::ranges::find_if(buttons, &QWidget::isVisible);
        return found == buttons.end() ? nullptr : *found;
    };
    for (const char *next : {"showKey", "present"}) {
        QTRY_VERIFY(revealButton());
        QCOMPARE(shown().filter(u"MARK"_s).join(u'\n'), QString());
        revealButton()->click();
        QTRY_COMPARE(shown().filter(u"MARK"_s).size(), 1);
        revealButton()->click();
        window.trigger(next);
    }
    QCOMPARE(shown().filter(u"MARK"_s).join(u'\n'), QString());

    const QString report = markdownReport(*await(session.history().span({})), {}, {});
    QVERIFY2(report.contains("(secret)"_L1) && !report.contains("MARK"_L1), qPrintable(report));
    const InstanceTable table{session.rows(),
                              {InstanceColumn::Host, InstanceColumn::Url, InstanceColumn::count()},
                              {u"metadata.token"_s}};
    QCOMPARE(instancesAs(u"csv"_s, table).count("MARK"), 0);
    QCOMPARE(instancesAs(u"json"_s, table).count("MARK"), 2);

    // A key that a drain deleted was never seen.
    Row drained;
    drained.instance = session.rows().constFirst().instance;
    QVERIFY(instancesAs(u"json"_s, {{drained}, {InstanceColumn::UpFor}, {}, BootClock::now()})
                .contains("null"));
}

void TestSecretViews::marksWhatAColleagueLacks()
{
    EtcdCluster etcd({.v2 = false});
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    QVERIFY(joinElsewhere(etcd, u"web"_s, 1));
    TeamMachine server(etcd.connectionString());
    server.startRecorder();
    QVERIFY(server.awaitLog(sharingLog));
    const qint64 lease = RawKeys::grant(etcd, 4);
    for (const QByteArray &document : {R"({"sk":"MARK1"})"_ba, R"({"sk":"MARK2"})"_ba}) {
        const Layout::Record record = *nativeLayout().encode(
            {.name = u"db"_s, .document = document, .hostname = u"10.4.7.2"_s, .port = 80});
        QVERIFY(RawKeys::put(etcd, record.key.toUtf8(), record.value, lease));
    }
    QTRY_COMPARE(sharedEndsIn(etcd), 1);
    QVERIFY(RawKeys::compact(etcd));

    const TestWindow window;
    window->resize(1440, 900);
    QVERIFY(window.open(etcd.connectionString()));
    const auto shown = [&window] { return textsOf(*window.operator->()).join(u' '); };
    const auto saysSo = [&window] {
        return std::ranges::any_of(window->findChildren<QWidget *>(u"strippedNote"_s),
                                   &QWidget::isVisible);
    };
    const auto select = [](QAbstractItemView *table, const QString &text) {
        for (int cell = 0; cell < table->model()->rowCount() * table->model()->columnCount();
             ++cell) {
            const QModelIndex index = table->model()->index(cell / table->model()->columnCount(),
                                                            cell % table->model()->columnCount());
            if (index.data().toString().contains(text))
                return table->setCurrentIndex(index), true;
        }
        return false;
    };
    window.trigger("showInstances");
    auto *instances = child<QAbstractItemView>(window.page(), u"instances"_s);
    QTRY_VERIFY(select(instances, u"10.4.7.2"_s));
    QTRY_VERIFY(saysSo());
    QGuiApplication::clipboard()->clear();
    for (const char *action : {"joinLike", "copyDocument"})
        window.trigger(action);
    QVERIFY(shown().contains(u"Cannot copy a lost instance") && !window->findChild<QDialog *>());
    QCOMPARE(QGuiApplication::clipboard()->text(), QString());
    QVERIFY(select(instances, u"10.4.7.1"_s));
    QTRY_VERIFY(!saysSo());

    instances->clearSelection(); // History would keep to its service
    window.trigger("showHistory");
    HistoryView &history = window.page().browser()->historyView();
    history.setPage(HistoryView::Page::Events);
    QTRY_VERIFY(select(child<QAbstractItemView>(history, u"historyEvents"_s),
                       u"changed: only in fields that are not shared"_s));
    QTRY_VERIFY(saysSo());
    QVERIFY(!shown().contains(u"MARK") && !shown().contains(u"is unchanged"));
}

QTEST_MAIN(TestSecretViews)

} // namespace SecretViewsTests

#include "tst_secretviews.moc"
