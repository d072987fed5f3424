// SPDX-License-Identifier: MIT
#include "await.h"
#include "conditions.h"
#include "etcdcluster.h"
#include "fill.h"
#include "layout/layouts.h"
#include "registry.h"
#include "seencluster.h"
#include "testmain.h"
#include "waiting.h"

#include <QDir>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace LiveClusterTests {

constexpr auto detected = SeenCluster::Scope::Detected;

static Service web()
{
    return {.name = u"web"_s, .hostname = u"h"_s, .port = 1, .ttl = 5min};
}

static bool putInstance(EtcdCluster &etcd, RegistryId registry)
{
    const auto record = layoutOf(registry).encode(web());
    return record && etcd.put(registry.api(), record->key, record->value);
}

static qsizetype threadCount()
{
    return QDir(u"/proc/self/task"_s).count();
}

static qsizetype socketCount()
{
    const QFileInfoList files = QDir(u"/proc/self/fd"_s).entryInfoList(QDir::Files | QDir::System);
    return std::ranges::count_if(
        files, [](const QFileInfo &file) { return file.symLinkTarget().contains(u"socket:"); });
}

static bool fillWith(EtcdCluster &etcd, const QString &pattern, int count, const QByteArray &value,
                     Api api = Api::V3)
{
    QList<Layout::Record> records;
    for (int i = 0; i < count; ++i)
        records.append({pattern.arg(i), value});
    return fill(*ConnectionString::parse(etcd.connectionString()), api, records);
}

class TestLiveCluster : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void sharesSocketsAndThreads_data();
    void sharesSocketsAndThreads();
    void keepsReadOnlyClientsLocked();
    void usesBothStoresWithTheirCredentials();
    void detectsBehindOtherKeysAndLater();
    void skipsTheValuesOfKubernetes();
    void followsWhatTheUserMayRead();
    void seldomRepeatsAWrongPassword();
};

void TestLiveCluster::sharesSocketsAndThreads_data()
{
    QTest::addColumn<QString>("options");
    QTest::addColumn<int>("sockets"); // over HTTP/1.1, each watch needs one
    if (ConnectionString::parse(u"host?wire=grpc"_s))
        QTest::newRow("gRPC") << u"?api=v3&wire=grpc"_s << 4;
    QTest::newRow("gateway") << u"?api=v3&wire=gateway"_s << 20;
    QTest::newRow("v2") << u"?api=v2"_s << 20;
}

void TestLiveCluster::sharesSocketsAndThreads()
{
    QFETCH(QString, options);
    QFETCH(int, sockets);
    EtcdCluster etcd({.members = 3});
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    const Api api = options.contains(u"v2") ? Api::V2 : Api::V3;
    if (api == Api::V2 && !etcd.servesV2())
        QSKIP("This etcd has no v2 API");
    Registry registry(*ConnectionString::parse(etcd.connectionString(options)));
    QVERIFY(await(registry.join(web())));
    SeenCluster seen(etcd.connectionString(options));
    QTRY_COMPARE(seen.liveRegistries(), 1);
    QTRY_COMPARE(seen.unchecked(), 0);
    const qsizetype socketsOfOne = socketCount();
    const qsizetype threadsOfOne = threadCount();
    QCOMPARE_GT(socketsOfOne, 0);
    for (int i = 2; i <= 10; ++i) {
        const RegistryId id(api, u"go-kit"_s, u"/team%1"_s.arg(i));
        QVERIFY(await(registry.beside(connectionFor(id, registry.connection())).join(web())));
        seen.cluster.follow(id);
        QTRY_COMPARE(seen.liveRegistries(), i);
    }
    QTRY_COMPARE(seen.instances.size(), 10);
    QTRY_COMPARE(seen.unchecked(), 0);
    qInfo() << "more sockets:" << socketCount() - socketsOfOne
            << "threads:" << threadCount() - threadsOfOne;
    QCOMPARE_LE(socketCount() - socketsOfOne, sockets);
    QCOMPARE_LE(threadCount() - threadsOfOne, 1);

    QVERIFY(etcd.kill(int(etcd.endpoints().indexOf(QUrl(seen.statuses.cbegin()->endpoint)))));
    QVERIFY(etcd.waitForLeader() >= 0);
    seen.cluster.unfollow({api, u"go-kit"_s, u"/team2"_s});
    QVERIFY(await(registry.leaveAll()));
    QTRY_COMPARE(seen.instances.size(), 1);
    QCOMPARE(seen.instances.cbegin().key().registry.root(), u"/team2"_s);
}

void TestLiveCluster::keepsReadOnlyClientsLocked()
{
    EtcdCluster etcd;
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    const auto text = [&](const QString &options) {
        return *ConnectionString::parse(etcd.connectionString(options));
    };
    Registry locked(text(u"?readonly"_s));
    QCOMPARE(await(locked.beside(text(u"?layout=kratos"_s)).join(web())).error().code,
             Error::Code::ReadOnly);

    Registry patroni(text(u"?layout=patroni"_s));
    Registry &kratos = patroni.beside(text(u"?layout=kratos"_s));
    QVERIFY(await(kratos.join(web())));
    QVERIFY(
        etcd.put(Api::V3, u"/service/db/members/a"_s,
                 "{\"conn_url\":\"postgres://h:1/db\",\"role\":\"master\",\"state\":\"running\"}"));
    const Instance member = await(patroni.list())->instances.at(0);
    QCOMPARE(await(patroni.remove(member)).error().code, Error::Code::ReadOnly);
    QCOMPARE(await(kratos.remove(member)).error().code, Error::Code::ReadOnly);
    QCOMPARE(await(patroni.beside(text(u"?layout=kratos&readonly"_s)).write(web())).error().code,
             Error::Code::ReadOnly);
}

void TestLiveCluster::usesBothStoresWithTheirCredentials()
{
    EtcdCluster etcd;
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    if (!etcd.servesV2())
        QSKIP("This etcd has no v2 API");
    const RegistryId inV3 = nativeLayout().id(Api::V3);
    QVERIFY(putInstance(etcd, inV3));
    for (const Api api : {Api::V2, Api::V3})
        QVERIFY(etcd.enableAuth(api, u"ops"_s, u"secret"_s));
    const QString text = u"ops:secret@%1?timeout=40000&deadline=60000"_s.arg(
        etcd.endpoints().constFirst().authority());
    Registry registry(*ConnectionString::parse(text));
    Service service = web();
    service.ttl = 10min; // v2 runs bcrypt for each request, which can delay heartbeats
    const auto own = await(registry.join(service));
    QVERIFY(own);
    SeenCluster seen(text, detected);
    QTRY_COMPARE(seen.instances.size(), 2);
    SeenCluster onlyV3(text + u"&api=v3"_s, detected);
    QTRY_COMPARE(onlyV3.detections.size(), 1);
    QCOMPARE(onlyV3.detections.first().registries.size(), 1);

    QVERIFY(*await(registry.remove(*seen.instances.value({inV3, own->key}).instance)));
    QVERIFY(!etcd.get(Api::V3, own->key));
    QVERIFY(etcd.get(Api::V2, own->key));
}

void TestLiveCluster::detectsBehindOtherKeysAndLater()
{
    EtcdCluster etcd;
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    QVERIFY(fillWith(etcd, u"/big/data/%1"_s, 7000, "x"));
    QVERIFY(fillWith(etcd, u"a%1"_s, 400, "x"));
    QVERIFY(fillWith(etcd, u"b%1/config"_s, 300, "x"));
    QVERIFY(fillWith(etcd, u"c%1.rpc/7587"_s, 300, "10.0.0.1:80"));
    QVERIFY(fillWith(etcd, u"c0.rpc/%1"_s, 2, "not an address"));
    QVERIFY(putInstance(etcd, {Api::V3, u"kratos"_s, u"zone"_s}));
    SeenCluster seen(etcd.connectionString(), detected);
    QTRY_COMPARE(seen.instances.size(), 301);
    QCOMPARE(seen.detections.first().registries.first().instances, 300);

    QVERIFY(fillWith(etcd, u"/big/data/new%1"_s, 200, "x"));
    QVERIFY(fillWith(etcd, u"d%1.rpc/7587"_s, 20, "10.0.0.1:80"));
    QVERIFY(waitForTtl(etcd, Api::V3, 2s));
    // Only the leased key of waitForTtl() may be news.
    for (qsizetype i = 1; i < seen.detections.size(); ++i)
        QVERIFY(seen.detections[i].unrecognisedPrefixes()
                != seen.detections[i - 1].unrecognisedPrefixes());

    QVERIFY(putInstance(etcd, {Api::V3, u"kratos"_s, u"/big/data/z"_s}));
    QTRY_COMPARE(seen.instances.size(), 322);
    if (etcd.servesV2()) {
        QVERIFY(fillWith(etcd, u"a%1/config"_s, 350, "x", Api::V2));
        QVERIFY(putInstance(etcd, nativeLayout().id(Api::V2)));
        QTRY_COMPARE(seen.instances.size(), 323);
    }
}

void TestLiveCluster::skipsTheValuesOfKubernetes()
{
    EtcdCluster etcd({.v2 = false});
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    const auto writePods = [&] {
        return fillWith(etcd, u"/registry/pods/%1"_s, 300, QByteArray(5000, 'x'));
    };
    QVERIFY(writePods());
    QVERIFY(etcd.put(Api::V3, u"a.rpc/1"_s, "h:1"));
    SeenCluster seen(etcd.connectionString(), detected);
    QTRY_COMPARE(seen.liveRegistries(), 1);
    QVERIFY(writePods());
    QVERIFY(etcd.put(Api::V3, u"a.rpc/2"_s, "h:2"));
    QTRY_COMPARE(seen.instances.size(), 2);
    const double sent = metricOf(etcd, "etcd_network_client_grpc_sent_bytes_total");
    QVERIFY2(sent > 0 && sent < 200'000, qPrintable(QString::number(sent)));
}

void TestLiveCluster::followsWhatTheUserMayRead()
{
    EtcdCluster etcd({.v2 = false});
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    QVERIFY(fillWith(etcd, u"s%1.rpc/1"_s, 3, "h:1"));
    QVERIFY(etcd.enableAuth(Api::V3, u"ops"_s, u"secret"_s));
    QVERIFY(etcd.permit(EtcdCluster::Access::Write, u"services/"_s));
    for (const QString &prefix : {u"s0.rpc/"_s, u"s2."_s, u"s2.rpc/"_s, u"/microservices/web/"_s})
        QVERIFY(etcd.permit(EtcdCluster::Access::Read, prefix));
    SeenCluster seen(etcd.connectionString().insert("http://"_L1.size(), u"ops:secret@"_s),
                     detected);
    seen.cluster.setCheckInterval(100ms);
    QTRY_COMPARE(seen.liveRegistries(), 1);
    QCOMPARE(seen.instances.size(), 2);
    QVERIFY(seen.detections.first().isPartial);
    QVERIFY(etcd.put(Api::V3, u"s2.rpc/2"_s, "h:2"));
    QVERIFY(etcd.remove(Api::V3, u"s2.rpc/2"_s));
    QTRY_COMPARE(seen.changes, 2);

    QVERIFY(etcd.kill(0) && etcd.restart(0));
    QVERIFY(putInstance(etcd, {Api::V3, u"kratos"_s}));
    QVERIFY(etcd.put(Api::V3, u"s2.rpc/3"_s, "h:3"));
    QTRY_COMPARE(seen.instances.size(), 4);
    QCOMPARE(seen.changes, 3); // no event was repeated
    QVERIFY(!seen.events.contains(LiveEvent::Kind::Repaired));
}

void TestLiveCluster::seldomRepeatsAWrongPassword()
{
    EtcdCluster etcd({.v2 = false, .arguments = {u"--bcrypt-cost=4"_s}});
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    QVERIFY(etcd.enableAuth(Api::V3, u"ops"_s, u"secret"_s));
    const int before = callsOf(etcd, "Authenticate");
    SeenCluster seen(etcd.connectionString().insert("http://"_L1.size(), u"ops:wrong@"_s));
    connect(&seen.cluster, &LiveCluster::opened, &seen.cluster, &LiveCluster::detect);
    QTRY_VERIFY(seen.errors.size() >= 7);
    QCOMPARE(seen.errors.last().code, Error::Code::LoginRefused);
    QCOMPARE_LE(2 * (callsOf(etcd, "Authenticate") - before), seen.errors.size());
}

QTEST_GUILESS_MAIN(TestLiveCluster)

} // namespace LiveClusterTests

#include "tst_livecluster.moc"
