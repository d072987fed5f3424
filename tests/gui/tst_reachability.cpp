// SPDX-License-Identifier: MIT
#include "closedport.h"
#include "etcdcluster.h"
#include "fakeserver.h"
#include "gui/browser/browser.h"
#include "gui/document/detailspanel.h"
#include "gui/edit/confirmdialog.h"
#include "gui/edit/probedialog.h"
#include "gui/overview/banner.h"
#include "gui/problems/problemlist.h"
#include "gui/problems/problemsview.h"
#include "gui/widgets/tableview.h"
#include "isolatedtest.h"
#include "layout/nativelayout.h"
#include "model/history/history.h"
#include "model/rows/servicestate.h"
#include "model/session/sessionedits.h"
#include "testclock.h"
#include "testmain.h"
#include "testwindow.h"

#include <QCheckBox>
#include <QSignalSpy>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace ReachabilityTests {

/// What the window makes of the results of Check reachability, with real etcd and servers.
class TestReachability : public IsolatedTest
{
    Q_OBJECT
private Q_SLOTS:
    void init()
    {
        IsolatedTest::init();
        m_etcd = std::make_unique<EtcdCluster>();
        QVERIFY2(m_etcd->start(), qPrintable(m_etcd->error()));
        m_window = std::make_unique<TestWindow>();
    }
    void cleanup()
    {
        m_window.reset();
        m_etcd.reset();
    }

    void aFailureCountsUntilItAnswers();
    void repeatsEachKindOfCheck();
    void silenceIsOneNote();
    void aFindingCanBeDismissed();
    void selectsTheFailedForLeave();
    void selectsWithinTheOpenNamespace();
    void aResultEndsWithItsProcess();

private:
    static QString keyOf(const QString &service, const QString &id)
    {
        return u"/microservices/%1/%2"_s.arg(service, id);
    }
    /// A Kratos instance on a lease of its own, which outlasts the test's clock.
    bool put(const QString &service, const QString &id, const QString &url,
             const QString &metadata = u"{}"_s) const
    {
        const QString document = uR"({"id":"%1","name":"%2","metadata":%3,"endpoints":["%4"]})"_s;
        return m_etcd->put(Api::V3, keyOf(service, id),
                           document.arg(id, service, metadata, url).toUtf8(), 90'000);
    }
    static QString deadUrl() { return QString::fromLatin1(closedUrl()); }
    bool open(int instances) const
    {
        return m_window->open(m_etcd->connectionString(u"?api=v3"_s))
               && eventually([&] { return session().rows().size() == instances; });
    }
    QWidget &window() const { return *m_window->operator->(); }
    Session &session() const { return *m_window->page().session(); }
    Browser &browser() const { return *m_window->page().browser(); }
    /// Checks the highlighted rows, and leaves the dialog open. Null: the check did not end.
    ProbeDialog *checkHighlighted(const QString &path = {}, bool isGrpc = false) const
    {
        m_window->trigger("probe");
        auto *dialog = window().findChildren<ProbeDialog *>().constLast();
        child(*dialog, u"path"_s)->setText(path);
        child<QCheckBox>(*dialog, u"grpc"_s)->setChecked(isGrpc);
        auto *start = child<QPushButton>(*dialog, u"checkButton"_s);
        start->click();
        return eventually([start] { return start->isEnabled(); }) ? dialog : nullptr;
    }
    ProbeDialog *checkAll(const QString &path = {}) const
    {
        browser().setScope({});
        TableView *table = browser().instances()->currentTable();
        if (!eventually([&] {
                table->selectAll();
                return m_window->page().selection().rows.size() == session().rows().size();
            }))
            return nullptr;
        return checkHighlighted(path);
    }
    static bool close(ProbeDialog *dialog) { return dialog && dialog->close(); }
    static QString idsOf(const Rows &rows)
    {
        QStringList ids;
        for (const Row &row : rows)
            ids += row.instance->key().section(u'/', -1);
        ids.sort();
        return ids.join(u' ');
    }
    QString unreachable() const
    {
        Rows rows = session().rows();
        rows.removeIf(
            [](const Row &row) { return shownStateOf(row) != InstanceState::Unreachable; });
        return idsOf(rows);
    }
    QString highlighted() const { return idsOf(m_window->page().selection().rows); }
    QString degraded() const
    {
        QStringList names;
        for (const ServiceCounts &each : session().services()) {
            if (stateOf(each) == ServiceState::Degraded)
                names += each.service;
        }
        return names.join(u' ');
    }
    QString banner() const { return textIn(browser().instances()->banner()).trimmed(); }
    /// The rows of Problems that are about a check, or about a degraded service.
    QList<Problem> problems() const
    {
        QList<Problem> found;
        for (const Problem &each : child<ProblemList>(window(), {})->problems().rows) {
            if (each.kind == Problem::Kind::Alarm || !each.unreachable.isEmpty())
                found += each;
        }
        return found;
    }
    /// Lets a minute pass, and waits until a repeated check has ended.
    bool repeat() const
    {
        const QSignalSpy ended(&session().edits().reachability(), &Reachability::changed);
        advanceClock(Reachability::repeatInterval * 11 / 10);
        return eventually([&] {
            return !ended.isEmpty() && !session().edits().reachability().findChild<Probe *>();
        });
    }

    std::unique_ptr<EtcdCluster> m_etcd;
    std::unique_ptr<TestWindow> m_window;
};

void TestReachability::aFailureCountsUntilItAnswers()
{
    FakeServer good, bad;
    good.on("/healthz", FakeServer::reply(200, {}));
    bad.on("/healthz", FakeServer::reply(503, {}));
    QVERIFY(put(u"orders"_s, u"bad"_s, bad.url().toString())
            && put(u"orders"_s, u"good"_s, good.url().toString()) && open(2));
    advanceClock(2 * Reachability::repeatInterval);
    QTRY_VERIFY(session().knowsPast() && m_window->page().health().sign == InstanceState::Alive);
    QCOMPARE(good.connectionsAccepted() + bad.connectionsAccepted(), 0); // none starts unasked

    const QSignalSpy history(&session().history(), &History::verdictChanged);
    ProbeDialog *dialog = checkAll(u"/healthz"_s);
    QVERIFY(dialog);
    child<QPushButton>(*dialog, u"selectFailedButton"_s)->click();
    QTRY_COMPARE(unreachable(), u"bad"_s);
    QCOMPARE(degraded(), u"orders"_s);
    QVERIFY2(banner().contains(u"orders is degraded (1 unreachable)"), qPrintable(banner()));
    QTRY_COMPARE(m_window->page().health().sign, InstanceState::Late);
    const QWidget *details = window().findChild<DetailsPanel *>();
    QTRY_VERIFY2(textIn(details).contains(u"Unreachable"), qPrintable(textIn(details)));
    QVERIFY2(!textIn(details).contains(u"Healthy"), qPrintable(textIn(details)));
    const QModelIndex current = browser().instances()->table()->currentIndex();
    QCOMPARE(current.siblingAtColumn(InstanceModel::State).data(), u"Unreachable"_s);
    QCOMPARE(current.data(InstanceModel::StateRole), int(InstanceState::Unreachable));
    QTRY_VERIFY(problems().value(0).effect.contains(bad.url().authority()));
    QCOMPARE(problems().size(), 1);

    // Filters, exports and the history keep to what etcd shows.
    QCOMPARE(session().counts()[InstanceState::Alive], 2);
    QVERIFY(session().update()->incidents.isEmpty());
    QCOMPARE(history.size(), 0);

    QVERIFY(repeat());
    QCOMPARE(bad.requests().size(), 2);
    QCOMPARE(bad.requests().constLast().path, "/healthz");
    QCOMPARE(unreachable(), u"bad"_s);
    bad.forget("/healthz");
    bad.on("/healthz", FakeServer::reply(200, {}));
    QVERIFY(repeat());
    QTRY_COMPARE(unreachable(), QString());
    QCOMPARE(degraded(), QString());
    QTRY_COMPARE(problems().size(), 0);
    advanceClock(2 * Reachability::repeatInterval);
    QVERIFY(!session().edits().reachability().findChild<Probe *>());
    QCOMPARE(bad.requests().size(), 3);
    QCOMPARE(good.connectionsAccepted(), 1);
}

void TestReachability::repeatsEachKindOfCheck()
{
    FakeServer web, rpc; // both accept connections
    web.on("/ready", FakeServer::reply(500, {}));
    rpc.on("*", FakeServer::drop()); // the path of HTTP/2's preface
    QVERIFY(put(u"a"_s, u"rpc"_s, "grpc://"_L1 + rpc.url().authority())
            && put(u"b"_s, u"web"_s, web.url().toString()) && open(2));
    browser().showInstances({session().rows().at(0).instance->id()});
    QVERIFY(close(checkHighlighted({}, true)));
    browser().showInstances({session().rows().at(1).instance->id()});
    QVERIFY(close(checkHighlighted(u"/ready"_s)));
    QTRY_COMPARE(degraded(), u"a b"_s); // an error is a response too
    const int calls = rpc.connectionsAccepted();

    QVERIFY(repeat());
    QVERIFY(rpc.connectionsAccepted() > calls);
    QCOMPARE(web.requests().size(), 2);
    QCOMPARE(web.requests().constLast().path, "/ready");
    QCOMPARE(std::ranges::count(session().edits().reachability().rows(), Reach::Unreachable,
                                &Row::reach),
             2);
}

void TestReachability::silenceIsOneNote()
{
    FakeServer later;
    later.on("/", FakeServer::drop());
    QVERIFY(put(u"a"_s, u"1"_s, deadUrl()) && put(u"b"_s, u"2"_s, deadUrl())
            && put(u"c"_s, u"3"_s, later.url().toString()) && open(3));
    ProbeDialog *dialog = checkAll(u"/"_s);
    QVERIFY(dialog);
    QVERIFY2(textIn(dialog).contains(u"Nothing responded"), qPrintable(textIn(dialog)));
    dialog->close();
    QTRY_COMPARE(unreachable(), u"1 2 3"_s);
    QCOMPARE(degraded(), QString());
    QVERIFY2(!banner().contains(u"degraded"), qPrintable(banner()));
    QTRY_COMPARE(problems().size(), 1);
    QCOMPARE(problems().constFirst().kind, Problem::Kind::Note);

    later.forget("/");
    later.on("/", FakeServer::reply(200, {}));
    QVERIFY(repeat());
    QTRY_COMPARE(degraded(), u"a b"_s);
    QTRY_COMPARE(problems().size(), 2);
}

void TestReachability::aFindingCanBeDismissed()
{
    const FakeServer good;
    QVERIFY(put(u"a"_s, u"1"_s, deadUrl()) && put(u"b"_s, u"2"_s, deadUrl())
            && put(u"b"_s, u"3"_s, good.url().toString()) && open(3) && close(checkAll()));
    QTRY_COMPARE(problems().size(), 2);
    QTRY_COMPARE(browser().instances()->banner()->subjects().value(0).name, u"a"_s);
    button(*browser().instances()->banner(), u"Show"_s)->click();
    QCOMPARE(browser().page(), Browser::Page::Problems);
    button(*window().findChild<ProblemsView *>(), u"Accept as normal..."_s)->click();
    button(*child<ConfirmDialog>(window(), {}), u"Accept as normal"_s)->click();
    QTRY_COMPARE(degraded(), u"b"_s);
    QTRY_COMPARE(problems().size(), 1);
    QVERIFY(session().update()->dismissals.isEmpty()); // those are stored and shared

    QVERIFY(repeat());
    QCOMPARE(unreachable(), u"1 2"_s);
    QCOMPARE(session().edits().reachability().rows().size(), 3);
    QCOMPARE(degraded(), u"b"_s);
    QVERIFY(close(checkAll()));
    QTRY_COMPARE(degraded(), u"a b"_s);
}

void TestReachability::selectsTheFailedForLeave()
{
    const FakeServer good;
    QVERIFY(put(u"a"_s, u"dead1"_s, deadUrl()) && put(u"a"_s, u"good"_s, good.url().toString())
            && put(u"b"_s, u"dead2"_s, deadUrl())
            && put(u"b"_s, u"socket"_s, u"unix:///run/b.sock"_s)
            && put(u"c"_s, u"drained"_s, deadUrl()) && put(u"c"_s, u"up"_s, good.url().toString())
            && open(6));
    const auto drained = [this] { return session().rows().at(4).instance; };
    browser().showInstances({drained()->id()});
    m_window->trigger("drain");
    auto *drain = child<QPushButton>(window(), u"confirmButton"_s);
    QTRY_VERIFY(drain->isEnabled());
    drain->click();
    QTRY_VERIFY(drained()->isDrained && !drained()->url().isEmpty());
    ProbeDialog *dialog = checkHighlighted(); // alone, it is checked
    QVERIFY(dialog);
    QVERIFY2(textIn(dialog).contains(u"1 not reachable"), qPrintable(textIn(dialog)));
    QVERIFY(!child<QPushButton>(*dialog, u"selectFailedButton"_s)->isEnabled());
    dialog->close();

    browser().instances()->setMode(InstancePanel::Mode::Services);
    dialog = checkAll();
    QVERIFY(dialog);
    QVERIFY2(textIn(dialog).contains(u"2 reachable, 2 not reachable, 2 not checked."),
             qPrintable(textIn(dialog)));
    child<QPushButton>(*dialog, u"selectFailedButton"_s)->click();
    QCOMPARE(highlighted(), u"dead1 dead2"_s);
    QTRY_COMPARE(unreachable(), u"dead1 dead2"_s);
    QCOMPARE(degraded(), u"a b"_s);

    QTRY_VERIFY(!window().findChild<QPushButton *>(u"confirmButton"_s));
    m_window->trigger("leave");
    button(window(), u"Leave (2 instances)"_s)->click();
    QTRY_COMPARE(idsOf(session().rows()), u"drained good socket up"_s);
    QCOMPARE(session().counts().unreachable, 0);
}

void TestReachability::selectsWithinTheOpenNamespace()
{
    for (const QString &path : {u"shop/a"_s, u"shop/b"_s, u"other/c"_s}) {
        const auto record = nativeLayout().encode({.name = path.section(u'/', 1),
                                                   .nameSpace = path.section(u'/', 0, 0),
                                                   .hostname = u"127.0.0.1"_s,
                                                   .port = closedPort()});
        QVERIFY(m_etcd->put(Api::V3, record->key, record->value, 90'000));
    }
    QVERIFY(open(3));
    const Scope shop = Scope::of(session().services().constLast().id()).parent();
    browser().setScope(shop);
    browser().instances()->setMode(InstancePanel::Mode::Hosts);
    QTRY_COMPARE(browser().instances()->currentTable()->model()->rowCount(), 1);
    browser().instances()->currentTable()->selectAll();
    ProbeDialog *dialog = checkHighlighted();
    QVERIFY(dialog);
    child<QPushButton>(*dialog, u"selectFailedButton"_s)->click();
    QCOMPARE(browser().instances()->selectedRows().size(), 2);
    QCOMPARE(browser().instances()->model().scope(), shop);
}

void TestReachability::aResultEndsWithItsProcess()
{
    FakeServer bad;
    bad.on("/", FakeServer::reply(500, {}));
    QVERIFY(put(u"a"_s, u"restarts"_s, bad.url().toString())
            && put(u"b"_s, u"goes"_s, bad.url().toString()) && open(2) && close(checkAll(u"/"_s)));
    QTRY_COMPARE(unreachable(), u"goes restarts"_s);
    QVERIFY(put(u"a"_s, u"restarts"_s, bad.url().toString()));
    QVERIFY(m_etcd->remove(Api::V3, keyOf(u"b"_s, u"goes"_s)));
    QTRY_COMPARE(unreachable(), QString());
    advanceClock(2 * Reachability::repeatInterval);
    QVERIFY(session().edits().reachability().rows().isEmpty());
    QCOMPARE(bad.requests().size(), 2);
}

QTEST_MAIN(TestReachability)

} // namespace ReachabilityTests

#include "tst_reachability.moc"
