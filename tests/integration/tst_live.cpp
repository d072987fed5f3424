// SPDX-License-Identifier: MIT
#include "apitest.h"
#include "await.h"
#include "conditions.h"
#include "etcdcluster.h"
#include "layout/nativelayout.h"
#include "nginx.h"
#include "plainhttp.h"
#include "process/freeport.h"
#include "registry.h"
#include "resolvercrowd.h"
#include "seen.h"
#include "testclock.h"
#include "testmain.h"
#include "waiting.h"

#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace LiveTests {

namespace {

using Clock = Instance::Clock;
using Kind = Change::Kind;
using Freshness = LiveStatus::Freshness;

QString keyOf(const QString &name, int port)
{
    return nativeLayout()
        .encode({.name = name, .nameSpace = testNamespace(), .hostname = u"h"_s, .port = port})
        ->key;
}

QByteArray documentOf(const QString &name, int port, const QByteArray &document = "{}")
{
    return nativeLayout()
        .encode({.name = name,
                 .nameSpace = testNamespace(),
                 .document = document,
                 .hostname = u"h"_s,
                 .port = port})
        ->value;
}

} // namespace

/// The live registry against real etcd: what is written there is reported here.
class TestLive : public ApiTest
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();
    void cleanup() { QTRY_VERIFY(QTest::currentTestFailed() || m_etcd.areAllHealthy()); }
    void tellsWhatHappens_data() { stores(); }
    void tellsWhatHappens();
    void aBeatIsNoChange_data() { onlyV2(); }
    void aBeatIsNoChange();
    void asksWhatIsOnScreen();
    void seesSilentRefreshes_data() { onlyV2(); }
    void seesSilentRefreshes();
    void followsManyBeatsByListings_data() { onlyV2(); }
    void followsManyBeatsByListings();
    void survivesItsNodes_data();
    void survivesItsNodes();
    void listsAgainAfterACompaction();
    void wakesUp_data() { stores(); }
    void wakesUp();
    void tellsThatTheMajorityIsAway_data() { stores(); }
    void tellsThatTheMajorityIsAway();
    void leavesANodeThatEnds_data() { stores(); }
    void leavesANodeThatEnds();
    void looksThroughAProxyThatBuffers_data();
    void looksThroughAProxyThatBuffers();
    void comesBackAfterARestart_data() { stores(); }
    void comesBackAfterARestart();
    void comesBackAfterAHang_data() { stores(); }
    void comesBackAfterAHang();

private:
    static QString suffix(Api api)
    {
        return u"/%1?api=%2"_s.arg(testNamespace(), api == Api::V2 ? u"v2"_s : u"v3"_s);
    }

    EtcdCluster m_etcd{{.members = 3}};
};

void TestLive::initTestCase()
{
    QVERIFY2(m_etcd.start(), qPrintable(m_etcd.error()));
}

void TestLive::tellsWhatHappens()
{
    QFETCH(Api, api);
    const QString was = keyOf(u"was"_s, 1), comes = keyOf(u"comes"_s, 2),
                  dies = keyOf(u"dies"_s, 3);
    QVERIFY(m_etcd.put(api, was, documentOf(u"was"_s, 1)));
    Seen seen(m_etcd.connectionString(suffix(api)));
    QVERIFY(seen.start());
    QVERIFY(seen.now.contains(was));
    QVERIFY(seen.now[was].older);

    QVERIFY(m_etcd.put(api, comes, documentOf(u"comes"_s, 2)));
    QTRY_VERIFY(seen.last(comes, Kind::Joined));
    QVERIFY(!seen.now[comes].older);
    QVERIFY(m_etcd.put(api, was, documentOf(u"was"_s, 1, R"({"weight":2})")));
    QTRY_VERIFY(seen.last(was, Kind::Changed));
    QVERIFY(seen.last(was, Kind::Changed)->before->document == documentOf(u"was"_s, 1));
    // On v3, expiry is inferred from a reading taken while the lease was late. The TTL makes that
    // interval several seconds long, so that a busy machine does not miss it.
    QVERIFY(m_etcd.put(api, dies, documentOf(u"dies"_s, 3), api == Api::V3 ? 20 : 2));
    QTRY_VERIFY(seen.last(dies, Kind::Joined));
    seen.live.setOnScreen({dies});
    QVERIFY(m_etcd.remove(api, comes));
    QTRY_VERIFY(seen.last(comes, Kind::Left));
    // Nobody beats it, and so it expires: told by v2, and concluded from its deadline in v3.
    QTRY_VERIFY(seen.last(dies, Kind::Expired));
    QVERIFY(m_etcd.remove(api, was));
    QTRY_VERIFY(seen.now.empty());
    QCOMPARE(seen.events, QList{LiveEvent::Kind::Connected});
}

/// v2: a full set of an unchanged value, as the npm package does it.
void TestLive::aBeatIsNoChange()
{
    const QString key = keyOf(u"beats"_s, 1);
    const QByteArray document = documentOf(u"beats"_s, 1);
    Clock::time_point written = Clock::now();
    QVERIFY(m_etcd.put(Api::V2, key, document, 2));
    Seen seen(m_etcd.connectionString(suffix(Api::V2)));
    QVERIFY(seen.start());
    Clock::duration longestGap{};
    for (int beat = 0; beat < 6; ++beat) {
        QTest::qWait(500); // the cadence to be detected
        const auto previous = std::exchange(written, Clock::now());
        QVERIFY(m_etcd.put(Api::V2, key, document, 2));
        longestGap = std::max(longestGap, Clock::now() - previous);
    }
    QTRY_VERIFY(*seen.now[key].instance->expires > written + 1500ms);
    QVERIFY(seen.changes.isEmpty());
    const LiveInstance live = seen.now[key];
    QVERIFY2(live.beats >= 5, qPrintable(QString::number(live.beats)));
    QVERIFY2(live.cadence > 250ms && live.cadence < longestGap + 250ms,
             qPrintable(QString::number(live.cadence.count())));
    QTRY_VERIFY(seen.last(key, Kind::Expired));
}

/// v3: renewals are no events, so who is on screen is asked.
void TestLive::asksWhatIsOnScreen()
{
    Registry owner(*ConnectionString::parse(m_etcd.connectionString(suffix(Api::V3))));
    const auto joined = await(owner.join({.name = u"web"_s,
                                          .nameSpace = testNamespace(),
                                          .hostname = u"h"_s,
                                          .port = 1,
                                          .ttl = 6s,
                                          .heartbeat = 3s}));
    QVERIFY(joined);
    Seen seen(m_etcd.connectionString(suffix(Api::V3)));
    QVERIFY(seen.start());
    seen.live.setOnScreen({joined->key});
    QTRY_VERIFY(seen.now[joined->key].instance->expires);
    QCOMPARE(*seen.now[joined->key].instance->ttl, 6000ms);
    QTRY_VERIFY(seen.now[joined->key].beats >= 2);
    const auto cadence = seen.now[joined->key].cadence;
    QVERIFY2(std::chrono::abs(cadence - 3s) < 1100ms, qPrintable(QString::number(cadence.count())));
    QVERIFY(await(owner.leaveAll()));
    QTRY_VERIFY(seen.last(joined->key, Kind::Left));
    QVERIFY(!seen.events.contains(LiveEvent::Kind::Repaired)); // the watch reported it
}

/// v2: our own beats refresh a key without telling any watcher.
void TestLive::seesSilentRefreshes()
{
    Registry owner(*ConnectionString::parse(m_etcd.connectionString(suffix(Api::V2))));
    const auto joined = await(owner.join({.name = u"quiet"_s,
                                          .nameSpace = testNamespace(),
                                          .hostname = u"h"_s,
                                          .port = 1,
                                          .ttl = 4s,
                                          .heartbeat = 2s}));
    QVERIFY(joined);
    Seen seen(m_etcd.connectionString(suffix(Api::V2)));
    QVERIFY(seen.start());
    QVERIFY(waitForTtl(m_etcd, Api::V2, 4s));
    QTRY_VERIFY(seen.now[joined->key].beats >= 1);
    QVERIFY(seen.changes.isEmpty());
    QVERIFY(*seen.now[joined->key].instance->expires > Clock::now());
    QVERIFY(await(owner.leaveAll()));
    QTRY_VERIFY(seen.last(joined->key, Kind::Left));
}

/// v2 drops a stream with 100 events undelivered, without a word.
void TestLive::followsManyBeatsByListings()
{
    constexpr int many = 150;
    // Blocks the event loop, so that the events arrive together however slowly etcd writes.
    const auto beatAll = [&](const QByteArray &document) {
        PlainHttp node(m_etcd.endpoints().constFirst());
        for (int port = 1; port <= many; ++port) {
            const QByteArray path = "/v2/keys/" + keyOf(u"many"_s, port).toUtf8();
            const QByteArray value = documentOf(u"many"_s, port, document).toPercentEncoding();
            if (node.ask({"PUT", path, "ttl=600&value=" + value}).status / 100 != 2)
                return false;
        }
        return true;
    };
    QVERIFY(beatAll("{}"));
    Seen seen(m_etcd.connectionString(suffix(Api::V2)));
    QVERIFY(seen.start());
    QCOMPARE(seen.status.means, LiveStatus::Means::Stream);
    QVERIFY(beatAll("{}"));
    QTRY_COMPARE(seen.status.means, LiveStatus::Means::Listings);
    QVERIFY(seen.changes.isEmpty());
    QVERIFY(beatAll(R"({"changed":true})"));
    QTRY_COMPARE(int(seen.changes.size()), many);
    QTRY_COMPARE(seen.status.means, LiveStatus::Means::Stream);
    QVERIFY(m_etcd.put(Api::V2, keyOf(u"many"_s, many), documentOf(u"many"_s, many), 60));
    QTRY_VERIFY(int(seen.changes.size()) == many + 1);
    for (int port = 1; port <= many; ++port)
        QVERIFY(m_etcd.remove(Api::V2, keyOf(u"many"_s, port)));
    QTRY_VERIFY(seen.now.empty());
}

void TestLive::survivesItsNodes_data()
{
    QTest::addColumn<Api>("api");
    QTest::addColumn<bool>("hang");
    for (const Api api : {Api::V2, Api::V3}) {
        for (const bool hang : {false, true})
            QTest::addRow("%s %s", api == Api::V2 ? "v2" : "v3", hang ? "hung" : "killed")
                << api << hang;
    }
}

/// The node that feeds it fails; what is written elsewhere meanwhile is told.
void TestLive::survivesItsNodes()
{
    QFETCH(Api, api);
    QFETCH(bool, hang);
    Seen seen(m_etcd.connectionString(suffix(api)));
    QVERIFY(seen.start());
    const QList<QUrl> endpoints = m_etcd.endpoints();
    const int node = int(endpoints.indexOf(QUrl(seen.status.endpoint)));
    QVERIFY(node >= 0);
    if (hang)
        m_etcd.suspend(node);
    else
        QVERIFY(m_etcd.kill(node));
    const int other = m_etcd.waitForLeader(node);
    QVERIFY(other >= 0);

    const QString key = keyOf(u"meanwhile"_s, 1);
    const QString path =
        (api == Api::V2 ? u"/v2/keys/"_s : u"/v3/kv/put"_s) + (api == Api::V2 ? key : QString());
    const QByteArray body =
        api == Api::V2 ? QByteArray("value={}")
                       : "{\"key\":\"" + key.toUtf8().toBase64() + "\",\"value\":\"e30=\"}";
    QTRY_VERIFY(m_etcd.request(api, api == Api::V2 ? "PUT" : "POST", path, body, other, 3s).status
                    / 100
                == 2);
    QTRY_VERIFY(seen.last(key, Kind::Joined));
    QTRY_COMPARE(seen.status.freshness, Freshness::Live);
    QVERIFY(seen.events.contains(LiveEvent::Kind::Moved));
    QVERIFY(!seen.events.contains(LiveEvent::Kind::Repaired));
    if (hang)
        m_etcd.resume(node);
    else
        QVERIFY(m_etcd.restart(node));
    QTRY_VERIFY(m_etcd.areAllHealthy());
    QVERIFY(m_etcd.remove(api, key));
    QTRY_VERIFY(!seen.now.contains(key));
}

/// What came while it was cut off has been compacted away.
void TestLive::listsAgainAfterACompaction()
{
    const QString goes = keyOf(u"goes"_s, 1), comes = keyOf(u"comes"_s, 1);
    QVERIFY(m_etcd.put(Api::V3, goes, "{}"));
    const QString connection = m_etcd.endpoints().constFirst().toString() + suffix(Api::V3)
                               + "&refresh=false"_L1; // no spares
    Seen seen(connection);
    const ResolverCrowd crowd(connection, {u"goes"_s, u"comes"_s});
    QVERIFY(seen.start() && crowd.waitForKeys({goes}));
    QVERIFY(m_etcd.kill(0));
    QTRY_COMPARE(seen.status.freshness, Freshness::Stale);
    QTRY_VERIFY(crowd.isStale());
    QVERIFY(m_etcd.waitForLeader(0) >= 0);
    const auto post = [this](const QByteArray &method, const QByteArray &body) {
        return m_etcd.request(Api::V3, "POST", u"/v3/kv/"_s + QLatin1StringView(method), body, 1);
    };
    QCOMPARE(post("deleterange", "{\"key\":\"" + goes.toUtf8().toBase64() + "\"}").status, 200);
    const auto put =
        post("put", "{\"key\":\"" + comes.toUtf8().toBase64() + "\",\"value\":\"e30=\"}");
    QCOMPARE(put.status, 200);
    const QByteArray revision = put.json()["header"_L1]["revision"_L1].toString().toLatin1();
    QCOMPARE(post("compaction", "{\"revision\":\"" + revision + "\"}").status, 200);
    QVERIFY(m_etcd.restart(0));
    QTRY_COMPARE(seen.status.freshness, Freshness::Live);
    QTRY_COMPARE(seen.keys(), QStringList{comes});
    QVERIFY(crowd.waitForKeys({comes}));
    QVERIFY(m_etcd.remove(Api::V3, comes));
    QTRY_VERIFY(seen.now.empty());
    QVERIFY(crowd.waitForKeys({}));
}

/// A machine that was asleep: whatever its connections were, it does not wait for them.
void TestLive::wakesUp()
{
    QFETCH(Api, api);
    Seen seen(m_etcd.connectionString(suffix(api)));
    QVERIFY(seen.start());
    int lost = 0;
    connect(&seen.live, &LiveRegistry::statusChanged, this,
            [&](const LiveStatus &status) { lost += status.freshness == Freshness::CatchingUp; });
    advanceBootClock(6s);
    QTRY_VERIFY(lost > 0);
    QTRY_COMPARE(seen.status.freshness, Freshness::Live);
    const QString key = keyOf(u"woken"_s, 1);
    QVERIFY(m_etcd.put(api, key, "{}"));
    QTRY_VERIFY(seen.last(key, Kind::Joined));
    QVERIFY(m_etcd.remove(api, key));
    QTRY_VERIFY(seen.now.empty());
    QVERIFY(!seen.events.contains(LiveEvent::Kind::Repaired)); // the watch reported both
}

/// Two of three are killed. Nothing expires, and nothing is said to.
void TestLive::tellsThatTheMajorityIsAway()
{
    QFETCH(Api, api);
    const QString key = keyOf(u"stands"_s, 1);
    QVERIFY(m_etcd.put(api, key, documentOf(u"stands"_s, 1), 4));
    Seen seen(m_etcd.connectionString(suffix(api)));
    QVERIFY(seen.start());
    seen.live.setOnScreen({key});
    const int living = int(m_etcd.endpoints().indexOf(QUrl(seen.status.endpoint)));
    QVERIFY(m_etcd.kill((living + 1) % 3));
    QVERIFY(m_etcd.kill((living + 2) % 3));
    QTRY_COMPARE(seen.status.freshness, Freshness::Stale);
    QCOMPARE(seen.status.error->code, Error::Code::NoLeader);
    QVERIFY(seen.events.contains(LiveEvent::Kind::NoLeader));
    QTest::qWait(5000);
    QCOMPARE(seen.status.error->code, Error::Code::NoLeader);
    QVERIFY(seen.now.contains(key));
    QVERIFY(seen.changes.isEmpty());

    // A listing shows what is there, and says what that is.
    Registry registry(*ConnectionString::parse(m_etcd.connectionString(suffix(api))));
    std::optional<Error> noLeader;
    connect(&registry, &Registry::noLeader, this, [&](const Error &error) { noLeader = error; });
    const auto snapshot = await(registry.list());
    QVERIFY2(snapshot, qPrintable(snapshot ? QString() : snapshot.error().message()));
    QCOMPARE(snapshot->instances.size(), 1);
    QVERIFY(noLeader);
    QCOMPARE(noLeader->code, Error::Code::NoLeader);

    QVERIFY(m_etcd.restart((living + 1) % 3));
    QTRY_COMPARE(seen.status.freshness, Freshness::Live);
    QVERIFY(seen.events.contains(LiveEvent::Kind::Led));
    QCOMPARE(seen.events.count(LiveEvent::Kind::NoLeader), 1);
    QTRY_VERIFY(!seen.now.contains(key)); // now it does
    QVERIFY(m_etcd.restart((living + 2) % 3));
    QVERIFY(m_etcd.waitForLeader() >= 0);
}

/// SIGTERM. A 3.4 leader may go on serving for 7 s, and is rightly followed until then. Later
/// versions keep a watch open but silent: see TestLiveRegistry::leavesANodeThatShutsDown().
void TestLive::leavesANodeThatEnds()
{
    QFETCH(Api, api);
    Seen seen(m_etcd.connectionString(suffix(api)));
    QVERIFY(seen.start());
    const int node = int(m_etcd.endpoints().indexOf(QUrl(seen.status.endpoint)));
    m_etcd.terminate(node);
    QTRY_VERIFY(seen.events.contains(LiveEvent::Kind::Moved));
    QTRY_COMPARE(seen.status.freshness, Freshness::Live);
    QTRY_VERIFY(!m_etcd.member(node).isRunning());
    QVERIFY(m_etcd.restart(node));
    QVERIFY(m_etcd.waitForLeader() >= 0);
}

void TestLive::looksThroughAProxyThatBuffers_data()
{
    QTest::addColumn<Api>("api");
    QTest::addColumn<bool>("isNginx"); // or etcd's own
    QTest::newRow("v2 nginx") << Api::V2 << true;
    QTest::newRow("v3 nginx") << Api::V3 << true;
    QTest::newRow("v2 etcd") << Api::V2 << false;
}

void TestLive::looksThroughAProxyThatBuffers()
{
    QFETCH(Api, api);
    QFETCH(bool, isNginx);
    EtcdCluster etcd;
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    const QString key = keyOf(u"web"_s, 1), later = keyOf(u"web"_s, 2);
    QVERIFY(etcd.put(api, key, "{}"));

    Nginx nginx(etcd.endpoints()[0]);
    QTemporaryDir folder;
    QProcess etcdsOwn;
    QString host = nginx.host();
    if (isNginx) {
        if (!nginx.start())
            QSKIP("nginx is not installed");
    } else {
        host = u"127.0.0.1:%1"_s.arg(freePort());
        etcdsOwn.setProcessChannelMode(QProcess::MergedChannels);
        etcdsOwn.start(u"etcd"_s, {u"--proxy"_s, u"on"_s, u"--enable-v2"_s, u"--data-dir"_s,
                                   folder.filePath(u"data"_s), u"--listen-client-urls"_s,
                                   u"http://"_s + host, u"--initial-cluster"_s,
                                   u"n=%1"_s.arg(etcd.member(0).peerUrl().toString())});
        if (!etcdsOwn.waitForStarted())
            QSKIP("no such proxy here");
    }
    Seen seen(host + suffix(api));
    seen.live.start();
    QTRY_VERIFY(seen.began && seen.status.freshness == Freshness::Live);
    QCOMPARE(seen.status.means, LiveStatus::Means::Polls);
    QCOMPARE(seen.keys(), QStringList{key});
    QVERIFY(etcd.put(api, later, "{}"));
    QTRY_VERIFY(seen.last(later, Kind::Joined));
    QVERIFY(etcd.remove(api, key));
    QTRY_VERIFY(!seen.now.contains(key));
    QCOMPARE(seen.status.freshness, Freshness::Live);
    QVERIFY(seen.events.contains(LiveEvent::Kind::HeldBack));
    etcdsOwn.kill();
    etcdsOwn.waitForFinished();
}

/// All nodes are gone, and come back: no click is needed.
void TestLive::comesBackAfterARestart()
{
    QFETCH(Api, api);
    EtcdCluster etcd;
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    const QString key = keyOf(u"web"_s, 1), later = keyOf(u"web"_s, 2);
    QVERIFY(etcd.put(api, key, "{}"));
    Seen seen(etcd.connectionString(suffix(api)));
    QVERIFY(seen.start());
    QVERIFY(etcd.kill(0));
    QTRY_COMPARE(seen.status.freshness, Freshness::Stale);
    QVERIFY(seen.status.error);
    QVERIFY(seen.now.contains(key)); // what was seen stays
    QVERIFY(etcd.restart(0));
    QVERIFY(etcd.put(api, later, "{}"));
    QTRY_VERIFY(seen.last(later, Kind::Joined));
    QTRY_COMPARE(seen.status.freshness, Freshness::Live);
    QCOMPARE(seen.keys().size(), 2);
    QVERIFY(seen.events.contains(LiveEvent::Kind::CutOff));
    QVERIFY(seen.events.contains(LiveEvent::Kind::Recovered));
}

/// Nothing between here and etcd is blamed for it.
void TestLive::comesBackAfterAHang()
{
    QFETCH(Api, api);
    EtcdCluster etcd;
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    Seen seen(etcd.connectionString(suffix(api)));
    QVERIFY(seen.start());
    etcd.suspend(0);
    QTRY_COMPARE(seen.status.freshness, Freshness::Stale);
    QTest::qWait(4000);
    etcd.resume(0);
    QTRY_COMPARE(seen.status.freshness, Freshness::Live);
    const QString key = keyOf(u"web"_s, 1);
    QVERIFY(etcd.put(api, key, "{}"));
    QTRY_VERIFY(seen.last(key, Kind::Joined));
    QVERIFY(seen.status.means != LiveStatus::Means::Polls);
    QVERIFY(!seen.events.contains(LiveEvent::Kind::HeldBack));
}

QTEST_GUILESS_MAIN(TestLive)

} // namespace LiveTests

#include "tst_live.moc"
