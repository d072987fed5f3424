// SPDX-License-Identifier: MIT
#include "apitest.h"
#include "await.h"
#include "base/continuation.h"
#include "conditions.h"
#include "etcdcluster.h"
#include "fakeserver.h"
#include "fill.h"
#include "layout/instanceorder.h"
#include "registry.h"
#include "testmain.h"
#include "waiting.h"

#include <QTcpServer>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace RegistryTests {

using State = Registration::State;

/// The registry client against a real etcd, over both of its stores.
class TestRegistry : public ApiTest
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();

    void joinListLookupLeave_data() { stores(); }
    void joinListLookupLeave();
    void names_data();
    void names();
    void brokenValues_data() { stores(); }
    void brokenValues();
    void documentsSurvive_data() { stores(); }
    void documentsSurvive();
    void expiresAfterACrash_data() { stores(); }
    void expiresAfterACrash();
    void heartbeatOutlivesTheTtl_data() { stores(); }
    void heartbeatOutlivesTheTtl();
    void rejoinsAfterADelete_data() { stores(); }
    void rejoinsAfterADelete();
    void pauseAndResume_data() { stores(); }
    void pauseAndResume();
    void pausesWhileJoining_data() { stores(); }
    void pausesWhileJoining();
    void joinsTwice_data() { stores(); }
    void joinsTwice();
    void removesOthersInstances_data() { stores(); }
    void removesOthersInstances();
    void removesOnlyWhatWasSeen_data() { stores(); }
    void removesOnlyWhatWasSeen();
    void lists20000_data() { stores(); }
    void lists20000();
    void listsAnewWhenCompacted();
    void sharesALease();
    void joinsInFewTurns_data() { stores(); }
    void joinsInFewTurns();
    void grantsALostLeaseAgain();
    void choosesTheApi();
    void findsNodesByDiscovery_data() { onlyV2(); }
    void findsNodesByDiscovery();
    void saysThatNobodyAnswers();
    void goesAwayMidRequest_data() { stores(); }
    void goesAwayMidRequest();

private:
    ConnectionString connection(Api api, const QString &nameSpace = {}) const
    {
        const QString suffix = u"/%1?api=%2"_s.arg(nameSpace, api == Api::V2 ? u"v2" : u"v3");
        return *ConnectionString::parse(m_etcd.connectionString(suffix));
    }
    static Service service(const QString &name, int port, std::chrono::milliseconds ttl = 10s)
    {
        Service result{.name = name, .nameSpace = u"shop/eu/west"_s, .port = port};
        result.hostname = u"10.0.0.1"_s;
        result.ttl = ttl;
        result.heartbeat = ttl / 2;
        return result;
    }
    static Registration only(const Registry &registry) { return registry.registrations().first(); }

    EtcdCluster m_etcd;
};

void TestRegistry::initTestCase()
{
    QVERIFY2(m_etcd.start(), qPrintable(m_etcd.error()));
}

void TestRegistry::joinListLookupLeave()
{
    QFETCH(Api, api);
    Registry registry(connection(api, u"shop/eu/west"_s));
    const auto opened = await(registry.open());
    QVERIFY(opened);
    QCOMPARE(opened->api, api);

    for (int port = 8080; port < 8083; ++port) {
        const auto joined = await(registry.join(service(u"web"_s, port)));
        QVERIFY2(joined, qPrintable(joined ? QString() : joined.error().message()));
        QCOMPARE(joined->state, State::Alive);
    }
    QVERIFY(await(registry.join(service(u"db"_s, 5432))));
    QCOMPARE(registry.registrations().size(), 4);

    const auto all = await(registry.list());
    QVERIFY(all);
    QCOMPARE(all->instances.size(), 4);
    QCOMPARE(all->instances.first().service, u"db"_s);
    QCOMPARE(all->instances.first().nameSpace, u"shop/eu/west"_s);
    QCOMPARE(all->instances.first().url, u"http://10.0.0.1:5432"_s);
    QVERIFY(all->instances.first().hasTtl);
    QCOMPARE(await(registry.list(u"web"_s))->instances.size(), 3);

    QSet<QString> found;
    for (int i = 0; i < 100 && found.size() < 3; ++i)
        found.insert((*await(registry.lookup(u"web"_s)))->url);
    QCOMPARE(found.size(), 3); // each of them comes up
    const auto nothing = await(registry.lookup(u"nothing"_s));
    QVERIFY(nothing);
    QVERIFY(!nothing->has_value());

    QVERIFY(await(registry.leave(registry.registrations().at(0).id)));
    QCOMPARE(await(registry.list(u"web"_s))->instances.size(), 2);
    QVERIFY(await(registry.leave(u"web"_s)));
    QCOMPARE(await(registry.list())->instances.size(), 1);
    QVERIFY(await(registry.leaveAll()));
    QCOMPARE(await(registry.list())->instances.size(), 0);
    QVERIFY(registry.registrations().isEmpty());
}

void TestRegistry::names_data()
{
    QTest::addColumn<Api>("api");
    QTest::addColumn<QString>("name");
    for (const Api api : {Api::V2, Api::V3}) {
        const char *tag = api == Api::V2 ? "v2" : "v3";
        QTest::addRow("%s slashes", tag) << api << u"a/b/c"_s;
        QTest::addRow("%s dots", tag) << api << u"com.example.web"_s;
        QTest::addRow("%s only dots", tag) << api << u".."_s;
        QTest::addRow("%s blanks", tag) << api << u" my service "_s;
        QTest::addRow("%s Chinese", tag) << api << u"订单服务"_s;
        QTest::addRow("%s emoji", tag) << api << u"rocket \U0001F680"_s;
        QTest::addRow("%s percent", tag) << api << u"50%2F?x=1&y#z"_s;
    }
}

void TestRegistry::names()
{
    QFETCH(Api, api);
    QFETCH(QString, name);
    // The namespace goes into the key as it is.
    Registry registry(connection(api));
    Service odd = service(name, 80);
    odd.nameSpace = u"deep down/命名 空间/%41+b"_s;
    const auto joined = await(registry.join(odd));
    QVERIFY2(joined, qPrintable(joined ? QString() : joined.error().message()));
    QVERIFY(m_etcd.get(api, joined->key).has_value());

    const auto listed = await(registry.list());
    QVERIFY(listed);
    QCOMPARE(listed->instances.size(), 1);
    QCOMPARE(listed->instances.first().service, name);
    QCOMPARE(listed->instances.first().nameSpace, odd.nameSpace);
    QCOMPARE(listed->instances.first().problem, Instance::Problem::None);
    QVERIFY(await(registry.leaveAll()));
}

void TestRegistry::brokenValues()
{
    QFETCH(Api, api);
    Registry registry(connection(api, u"broken"_s));
    const QStringList values{u"not JSON"_s, u"[1,2]"_s, u"5"_s, u"null"_s, u"{\"name\":"_s};
    for (int i = 0; i < values.size(); ++i)
        QVERIFY(m_etcd.put(api, u"services/broken/web/%1"_s.arg(i), values.at(i).toUtf8()));
    QVERIFY(m_etcd.put(api, u"services/broken/stray"_s, "{}"));
    Service sound = service(u"web"_s, 80);
    sound.nameSpace = u"broken"_s;
    QVERIFY(await(registry.join(sound)));

    const auto listed = await(registry.list());
    QVERIFY(listed);
    QCOMPARE(listed->instances.size(), values.size() + 2);
    QCOMPARE(
        std::ranges::count(listed->instances, Instance::Problem::NotAnObject, &Instance::problem),
        values.size());
    for (int i = 0; i < 30; ++i)
        QCOMPARE((*await(registry.lookup(u"web"_s)))->url, u"http://10.0.0.1:80"_s);

    for (const Instance &instance : listed->instances)
        QVERIFY(*await(registry.remove(instance)));
    QCOMPARE(await(registry.list())->instances.size(), 0);
}

void TestRegistry::documentsSurvive()
{
    QFETCH(Api, api);
    Registry registry(connection(api, u"shop/eu/west"_s));
    Service big = service(u"big"_s, 80);
    big.document = R"({"z":9007199254740993,"a":1.10,"text":"+&=%41 ü 订","n":{"y":1,"x":[]}})";
    const auto joined = await(registry.join(big));
    QVERIFY(joined);
    const auto listed = await(registry.list());
    const QByteArray expected =
        R"({"z":9007199254740993,"a":1.10,"text":"+&=%41 ü 订","n":{"y":1,"x":[]},"port":80,)"
        R"("name":"big","hostname":"10.0.0.1","host":"10.0.0.1:80","url":"http://10.0.0.1:80"})";
    QCOMPARE(listed->instances.first().document, expected);
    QCOMPARE(*m_etcd.get(api, joined->key), expected);
    QVERIFY(await(registry.leaveAll()));
}

void TestRegistry::expiresAfterACrash()
{
    QFETCH(Api, api);
    auto crashing = std::make_unique<Registry>(connection(api));
    const auto joined = await(crashing->join(service(u"crash"_s, 80, 2s)));
    QVERIFY(joined);
    crashing.reset();

    QVERIFY(m_etcd.get(api, joined->key).has_value()); // destroying it leaves nothing
    QVERIFY(waitForTtl(m_etcd, api, 3s));
    QVERIFY(!m_etcd.get(api, joined->key).has_value());
    Registry registry(connection(api));
    QCOMPARE(await(registry.list())->instances.size(), 0);
}

void TestRegistry::heartbeatOutlivesTheTtl()
{
    QFETCH(Api, api);
    Registry registry(connection(api));
    const auto joined = await(registry.join(service(u"alive"_s, 80, 2s)));
    QVERIFY(joined);
    QVERIFY(
        waitForHeartbeats(registry, 4, [&] { return m_etcd.get(api, joined->key).has_value(); }));
    QCOMPARE(only(registry).beatsMissed, 0);
    QCOMPARE(only(registry).rejoins, 0);
    QVERIFY(await(registry.leaveAll()));
}

void TestRegistry::rejoinsAfterADelete()
{
    QFETCH(Api, api);
    Registry registry(connection(api));
    const auto joined = await(registry.join(service(u"deleted"_s, 80, 2s)));
    QVERIFY(joined);
    QVERIFY(m_etcd.remove(api, joined->key));
    QTRY_COMPARE(m_etcd.get(api, joined->key).value_or(QByteArray()), joined->document);
    QVERIFY(only(registry).beatsSent <= 3); // the next heartbeat noticed
    QTRY_COMPARE(only(registry).rejoins, 1);
    QVERIFY(await(registry.leaveAll()));
    QVERIFY(!m_etcd.get(api, joined->key).has_value());
}

void TestRegistry::pauseAndResume()
{
    QFETCH(Api, api);
    const auto text = u"&ttl=2"_s;
    Registry registry(*ConnectionString::parse(
        m_etcd.connectionString((api == Api::V2 ? u"/?api=v2"_s : u"/?api=v3"_s) + text)));
    const auto paused = await(registry.join(service(u"paused"_s, 80, 2s)));
    const auto other = await(registry.join(service(u"other"_s, 81, 2s)));
    QVERIFY(paused && other);

    registry.pause(paused->id);
    QCOMPARE(only(registry).state, State::Paused);
    QTRY_VERIFY(!m_etcd.get(api, paused->key).has_value());
    QVERIFY(m_etcd.get(api, other->key).has_value());
    QCOMPARE(only(registry).state, State::Paused);

    registry.resume(paused->id);
    QTRY_VERIFY(m_etcd.get(api, paused->key).has_value());
    QTRY_COMPARE(only(registry).state, State::Alive);
    QVERIFY(waitForTtl(m_etcd, api, 2s));
    QVERIFY(m_etcd.get(api, paused->key).has_value());
    QVERIFY(m_etcd.get(api, other->key).has_value());
    QVERIFY(await(registry.leaveAll()));
    QVERIFY(!m_etcd.get(api, paused->key).has_value());
}

/// A watch can show the key, and so offer a pause, before the write's response has arrived.
void TestRegistry::pausesWhileJoining()
{
    QFETCH(Api, api);
    Registry registry(connection(api));
    const auto pausedJoin = registry.join(service(u"paused-early"_s, 80, 2s));
    const auto resumedJoin = registry.join(service(u"resumed-early"_s, 81, 2s));
    const QList<Registration> joining = registry.registrations();
    QCOMPARE(joining.size(), 2);
    for (const Registration &each : joining) {
        QCOMPARE(each.state, State::Joining);
        registry.pause(each.id);
    }
    registry.resume(joining[1].id);

    const auto paused = await(pausedJoin);
    const auto resumed = await(resumedJoin);
    QVERIFY(paused && resumed);
    QCOMPARE(registry.registrations().at(0).state, State::Paused);
    QCOMPARE_NE(registry.registrations().at(1).state, State::Paused);
    QTRY_VERIFY(!m_etcd.get(api, paused->key).has_value());
    QTRY_VERIFY(m_etcd.get(api, resumed->key).has_value());

    registry.resume(paused->id);
    QTRY_VERIFY(m_etcd.get(api, paused->key).has_value());
    QTRY_COMPARE(registry.registrations().at(0).state, State::Alive);
    QVERIFY(await(registry.leaveAll()));
}

void TestRegistry::joinsTwice()
{
    QFETCH(Api, api);
    Registry registry(connection(api));
    QVERIFY(await(registry.join(service(u"twice"_s, 80))));
    const auto again = await(registry.join(service(u"twice"_s, 80)));
    QVERIFY(!again);
    QCOMPARE(again.error().code, Error::Code::InvalidArgument);
    QCOMPARE(registry.registrations().size(), 1);
    QVERIFY(await(registry.leaveAll()));
}

void TestRegistry::removesOthersInstances()
{
    QFETCH(Api, api);
    Registry owner(connection(api));
    Registry other(connection(api));
    const auto joined = await(owner.join(service(u"theirs"_s, 80)));
    QVERIFY(joined);
    const Instance seen = await(other.list())->instances.first();
    QCOMPARE(*await(other.remove(seen)), true);
    QCOMPARE(*await(other.remove(seen)), false);
    QCOMPARE(*await(owner.remove(seen)), true); // ours: it is left
    QVERIFY(owner.registrations().isEmpty());
}

/// A deletion that was decided on before the owner changed the instance does not hit the new one.
void TestRegistry::removesOnlyWhatWasSeen()
{
    QFETCH(Api, api);
    Registry owner(connection(api));
    Registry other(connection(api));
    const auto joined = await(owner.join(service(u"theirs"_s, 80, 1s)));
    QVERIFY(joined);
    const Instance seen = await(other.list())->instances.first();
    QVERIFY(await(owner.change(joined->id, R"({"version":2})")));
    const auto removed = await(other.remove(seen));
    QVERIFY(!removed);
    QCOMPARE(removed.error().code, Error::Code::Conflict);
    QVERIFY(m_etcd.get(api, joined->key));

    const Instance changed = await(other.list())->instances.first();
    QVERIFY(waitForHeartbeats(owner, 2)); // they change nothing that anybody sees
    QCOMPARE(*await(other.remove(changed)), true);
    QVERIFY(await(owner.leaveAll()));
}

void TestRegistry::lists20000()
{
    QFETCH(Api, api);
    const ConnectionString load = connection(api, u"load"_s);
    QVERIFY(fill(load, api, 20000));
    Registry registry(load);
    const auto listed = await(registry.list());
    QVERIFY(listed);
    QCOMPARE(listed->instances.size(), 20000);
    QVERIFY(std::ranges::is_sorted(listed->instances, instanceLess));
    QVERIFY(std::ranges::all_of(listed->instances, [](const Instance &instance) {
        return instance.problem == Instance::Problem::None && !instance.hasTtl;
    }));
    QCOMPARE(await(registry.list(u"service-07"_s))->instances.size(), 1000);
}

void TestRegistry::sharesALease()
{
    Registry registry(connection(Api::V3));
    QList<QFuture<Result<Registration>>> joining;
    for (int port = 1; port <= 20; ++port)
        joining.append(registry.join(service(u"shared"_s, port)));
    QSet<qint64> leases;
    for (const auto &one : joining)
        leases.insert(await(one)->lease);
    QCOMPARE(leases.size(), 1);
    QVERIFY(!leases.contains(0));

    for (int port = 1; port <= 2; ++port) // these share another, which lives longer
        leases.insert(await(registry.join(service(u"own-ttl"_s, port, 30s)))->lease);
    Service own = service(u"own"_s, 1);
    own.ownLease = true;
    leases.insert(await(registry.join(own))->lease);
    QCOMPARE(leases.size(), 3);
    QVERIFY(await(registry.leaveAll()));
    // Nothing idles on after the last one has left.
    QTRY_VERIFY(m_etcd.request(Api::V3, "POST", u"/v3/lease/leases"_s, "{}")
                    .json()
                    .value("leases"_L1)
                    .isUndefined());
}

/// Counts the calls of ours that wait in a queue of the event loop: each costs a turn of it.
class TurnCounter : public QObject
{
    Q_OBJECT
public:
    TurnCounter() { QCoreApplication::instance()->installEventFilter(this); }

    int turns = 0;

protected:
    bool eventFilter(QObject *receiver, QEvent *event) override
    {
        if (event->type() == QEvent::MetaCall
            && QByteArrayView(receiver->metaObject()->className()).startsWith("EtcdRegistry::"))
            ++turns;
        return false;
    }
};

/// Besides the network, a join takes the turns that it has to: its request is sent from the event
/// loop, and what has changed is told from there. Seven there were.
void TestRegistry::joinsInFewTurns()
{
    QFETCH(Api, api);
    Registry registry(connection(api));
    QVERIFY(await(registry.join({.name = u"warm"_s, .port = 1})));
    drainEvents();
    TurnCounter counter;
    QVERIFY(await(registry.join({.name = u"counted"_s, .port = 2})));
    drainEvents();
    qInfo("%d turns", counter.turns);
    QVERIFY2(counter.turns <= 4, qPrintable(QString::number(counter.turns)));
    QVERIFY(await(registry.leaveAll()));
}

void TestRegistry::grantsALostLeaseAgain()
{
    Registry registry(connection(Api::V3));
    const auto joined = await(registry.join(service(u"revoked"_s, 80, 2s)));
    QVERIFY(joined);
    const QByteArray body = "{\"ID\":\"" + QByteArray::number(joined->lease) + "\"}";
    QCOMPARE(m_etcd.request(Api::V3, "POST", u"/v3/lease/revoke"_s, body).status, 200);
    QVERIFY(!m_etcd.get(Api::V3, joined->key).has_value());
    QTRY_VERIFY(m_etcd.get(Api::V3, joined->key).has_value());
    QVERIFY(only(registry).beatsSent <= 3); // the next heartbeat noticed
    QTRY_COMPARE(only(registry).rejoins, 1);
    QVERIFY(only(registry).lease != joined->lease);
    QVERIFY(await(registry.leaveAll()));
}

void TestRegistry::choosesTheApi()
{
    Registry both(*ConnectionString::parse(m_etcd.connectionString()));
    const auto cluster = await(both.open());
    QVERIFY(cluster);
    QCOMPARE(cluster->api, m_etcd.api());
    QVERIFY(cluster->version.startsWith("3."_L1));

    EtcdCluster::Options options;
    options.v2 = false;
    EtcdCluster onlyV3(options);
    QVERIFY2(onlyV3.start(), qPrintable(onlyV3.error()));
    Registry automatic(*ConnectionString::parse(onlyV3.connectionString()));
    QCOMPARE(await(automatic.open())->api, Api::V3);

    Registry wantsV2(*ConnectionString::parse(onlyV3.connectionString(u"/?api=v2"_s)));
    const auto listed = await(wantsV2.list());
    QVERIFY(!listed); // not an empty registry
    QCOMPARE(listed.error().code, Error::Code::NotServed);
}

void TestRegistry::findsNodesByDiscovery()
{
    QCOMPARE(m_etcd.request(Api::V2, "PUT", u"/v2/keys/discovery/token/_config/size"_s, "value=1")
                 .status,
             201);
    const QString url = m_etcd.endpoints().first().toString() + u"/v2/keys/discovery/token"_s;
    EtcdCluster::Options options;
    options.arguments = {u"--discovery"_s, url};
    EtcdCluster found(options);
    QVERIFY2(found.start(), qPrintable(found.error()));

    Registry registry(*ConnectionString::parse(u"discovery+"_s + url));
    const auto opened = await(registry.open());
    QVERIFY2(opened, qPrintable(opened ? QString() : opened.error().message()));
    QVERIFY(await(registry.join(service(u"discovered"_s, 80))));
    QCOMPARE(await(registry.list())->endpoint, found.endpoints().first().toString());
    QVERIFY(await(registry.leaveAll()));
}

void TestRegistry::saysThatNobodyAnswers()
{
    const quint16 port = freePort();
    Registry registry(*ConnectionString::parse(u"127.0.0.1:%1?deadline=600000"_s.arg(port)));
    const auto listed = await(registry.list());
    QVERIFY(!listed);
    QCOMPARE(listed.error().code, Error::Code::Unreachable);
    QVERIFY(listed.error().message().contains(u"127.0.0.1:%1"_s.arg(port)));
}

void TestRegistry::goesAwayMidRequest()
{
    QFETCH(Api, api);
    for (int wait = 0; wait < 40; wait += 2) {
        auto registry = std::make_unique<Registry>(connection(api, u"load"_s));
        registry->setNodesInterval(10s);
        registry->list() | then(registry.get(), [](const Result<Snapshot> &) {});
        const auto joined = registry->join(service(u"gone"_s, 80, 2s));
        if (wait % 4 == 0) // else it is left while it joins
            QVERIFY(await(joined));
        registry->leaveAll();
        QTest::qWait(wait / 2);
        registry.reset();
    }
}

/// What the first page showed is compacted away before the second one is there.
void TestRegistry::listsAnewWhenCompacted()
{
    const auto page = [](int revision, const QByteArrayList &keys, bool more) {
        QByteArrayList entries;
        for (const QByteArray &key : keys) {
            entries.append(R"({"key":")" + ("services/" + key).toBase64() + R"(","value":")"
                           + QByteArray(R"({"name":"web"})").toBase64()
                           + R"(","create_revision":"2","mod_revision":"2"})");
        }
        return FakeServer::reply(200, R"({"header":{"revision":")" + QByteArray::number(revision)
                                          + R"("},"kvs":[)" + entries.join(',')
                                          + "],\"more\":" + (more ? "true" : "false") + '}');
    };
    FakeServer node;
    node.on("/version", FakeServer::reply(200, R"({"etcdserver":"3.4.23"})"));
    node.on("/v3/kv/range", page(7, {"web/1"}, true));
    node.on(
        "/v3/kv/range",
        FakeServer::reply(
            400,
            R"({"code":11,"message":"etcdserver: mvcc: required revision has been compacted"})"));
    node.on("/v3/kv/range", page(9, {"web/1", "web/2"}, false));
    Registry registry(*ConnectionString::parse(node.url().authority() + u"/?api=v3"_s));
    const auto listing = await(registry.list(u"web"_s));
    QVERIFY2(listing, qPrintable(listing ? QString() : listing.error().message()));
    QCOMPARE(listing->instances.size(), 2);
}

QTEST_GUILESS_MAIN(TestRegistry)

} // namespace RegistryTests

#include "tst_registry.moc"
