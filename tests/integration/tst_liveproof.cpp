// SPDX-License-Identifier: MIT
#include "apitest.h"
#include "conditions.h"
#include "etcdcluster.h"
#include "resolvercrowd.h"
#include "seen.h"
#include "silencingrelay.h"
#include "testmain.h"
#include "wirerows.h"

#include <QDir>
#include <QElapsedTimer>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace LiveProofTests {

using Freshness = LiveStatus::Freshness;

static QString web(const char *name)
{
    return "services/web/"_L1 + QLatin1StringView(name);
}

/// Stops the only member, copies one of its folders over another, and starts it again.
static bool copyData(EtcdCluster &etcd, const QString &from, const QString &to)
{
    const QDir folder(etcd.member(0).folder());
    return etcd.kill(0) && QDir(folder.filePath(to)).removeRecursively()
           && QProcess::execute(u"cp"_s, {u"-a"_s, folder.filePath(from), folder.filePath(to)}) == 0
           && etcd.restart(0);
}

/// A view that is shown as live equals the store, whatever became of its watch.
class TestLiveProof : public ApiTest
{
    Q_OBJECT
private Q_SLOTS:
    void noticesSilentConnections_data() { addWireRows(); }
    void noticesSilentConnections();
    void noticesASilentWatch_data() { addWireRows(); }
    void noticesASilentWatch();
    void findsARestoredStore_data() { addWireRows(); }
    void findsARestoredStore();
    void listsInsteadOfAHugeBacklog_data() { addV3WireRows(); }
    void listsInsteadOfAHugeBacklog();
};

/// Without the periodic check, which could hide that the watch is still dead.
void TestLiveProof::noticesSilentConnections()
{
    QFETCH(Api, api);
    QFETCH(QString, options);
    EtcdCluster etcd;
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    SilencingRelay relay(etcd.endpoints().constFirst());
    Seen seen(relay.host() + options);
    seen.live.setCheckInterval(1h);
    QVERIFY(seen.start());
    QVERIFY(etcd.put(api, web("a"), "1"));
    QTRY_COMPARE(seen.keys(), QStringList{web("a")});

    relay.silenceAll();
    QElapsedTimer timer;
    timer.start();
    QVERIFY(etcd.remove(api, web("a")) && etcd.put(api, web("b"), "1"));
    QTRY_COMPARE(seen.keys(), QStringList{web("b")});
    qInfo() << "reported after" << timer.elapsed() << "ms";
    QTRY_COMPARE(seen.status.freshness, Freshness::Live);
}

/// All other connections work, and the change leaves the number of keys as it is.
void TestLiveProof::noticesASilentWatch()
{
    QFETCH(Api, api);
    QFETCH(QString, options);
    EtcdCluster etcd;
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    SilencingRelay relay(etcd.endpoints().constFirst());
    Seen seen(relay.host() + options);
    QVERIFY(seen.start());
    QVERIFY(etcd.put(api, web("a"), "first"));
    QTRY_COMPARE(seen.changes.size(), 1);
    QVERIFY(waitForTtl(etcd, api, 6s)); // past the first check, after which they were rare

    relay.silenceAfter("last-to-pass");
    QVERIFY(etcd.put(api, web("a"), "last-to-pass"));
    QTRY_COMPARE(seen.changes.size(), 2);
    bool wasDoubted = false;
    connect(&seen.live, &LiveRegistry::statusChanged, &seen.live,
            [&](const LiveStatus &status) { wasDoubted |= status.freshness != Freshness::Live; });
    QElapsedTimer timer;
    timer.start();
    QVERIFY(etcd.put(api, web("a"), "missed"));
    QTRY_COMPARE(seen.now[web("a")].instance->document, "missed"_ba);
    qInfo() << "reported after" << timer.elapsed() << "ms";
    QTRY_VERIFY(wasDoubted && seen.status.freshness == Freshness::Live);
}

/// The restored store has the same cluster ID, as many keys, and a revision that has caught up.
void TestLiveProof::findsARestoredStore()
{
    QFETCH(Api, api);
    QFETCH(QString, options);
    EtcdCluster etcd;
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    const QByteArray backup = R"({"from":"backup"})", lost = R"({"from":"lost"})",
                     later = R"({"from":"later"})";
    QVERIFY(etcd.put(api, web("old"), "{}") && etcd.put(api, web("reverted"), backup));
    QVERIFY(copyData(etcd, u"data"_s, u"backup"_s));
    QVERIFY(etcd.put(api, web("rewritten"), lost) && etcd.put(api, web("reverted"), lost));
    QVERIFY(etcd.remove(api, web("old")) && etcd.put(api, web("new"), "{}"));
    SilencingRelay relay(etcd.endpoints().constFirst());
    Seen seen(relay.host() + options);
    seen.live.setCheckInterval(1h);
    const ResolverCrowd crowd(relay.host() + options, {u"web"_s});
    QVERIFY(seen.start() && crowd.waitForKeys({web("new"), web("reverted"), web("rewritten")}));

    relay.setBlocked(true);
    QTRY_COMPARE(seen.status.freshness, Freshness::Stale);
    QTRY_VERIFY(crowd.isStale());
    QVERIFY(copyData(etcd, u"backup"_s, u"data"_s));
    QVERIFY(etcd.put(api, web("rewritten"), later)); // at the revision of the lost value
    for (int i = 0; i < 10; ++i)
        QVERIFY(etcd.put(api, u"other/%1"_s.arg(i), "x"));
    relay.setBlocked(false);
    QTRY_COMPARE(seen.status.freshness, Freshness::Live);
    QCOMPARE(seen.keys(), (QStringList{web("old"), web("reverted"), web("rewritten")}));
    QCOMPARE(seen.now[web("reverted")].instance->document, backup);
    QCOMPARE(seen.now[web("rewritten")].instance->document, later);
    QCOMPARE(seen.changes.size(), 4);
    QVERIFY(crowd.waitForDocuments({"{}", backup, later}));

    QVERIFY(etcd.remove(api, web("old")));
    QTRY_VERIFY(!seen.now.contains(web("old")));
    QVERIFY(crowd.waitForDocuments({backup, later}));
}

/// etcd sends up to 1,000 missed revisions in one message.
void TestLiveProof::listsInsteadOfAHugeBacklog()
{
    QFETCH(QString, options);
    EtcdCluster etcd;
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    SilencingRelay relay(etcd.endpoints().constFirst());
    Seen seen(relay.host() + options + u"&timeout=20000&deadline=40000"_s);
    QVERIFY(seen.start());
    relay.setBlocked(true);
    QTRY_COMPARE(seen.status.freshness, Freshness::Stale);
    for (int i = 0; i < 70; ++i)
        QVERIFY(etcd.put(Api::V3, web("large"), QByteArray(1'000'000, 'x')));
    QVERIFY(etcd.put(Api::V3, web("large"), "small"));
    bool wasBlamed = false;
    connect(&seen.live, &LiveRegistry::statusChanged, &seen.live, [&](const LiveStatus &status) {
        wasBlamed |= status.error && status.error->code == Error::Code::Protocol;
    });

    const int watches = callsOf(etcd, "Watch");
    relay.setBlocked(false);
    QTRY_COMPARE(seen.keys(), QStringList{web("large")});
    QVERIFY(etcd.put(Api::V3, web("later"), "1"));
    QTRY_VERIFY(seen.now.size() == 2 && seen.status.freshness == Freshness::Live);
    QVERIFY(!wasBlamed);
    QCOMPARE_LE(callsOf(etcd, "Watch") - watches, 2); // the backlog is requested once
}

QTEST_GUILESS_MAIN(TestLiveProof)

} // namespace LiveProofTests

#include "tst_liveproof.moc"
