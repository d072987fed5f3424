// SPDX-License-Identifier: MIT
#include "apitest.h"
#include "await.h"
#include "conditions.h"
#include "etcdcluster.h"
#include "fakeserver.h"
#include "holdingfixture.h"
#include "recordingrelay.h"
#include "registry.h"
#include "scenario/scenarioinstance.h"
#include "testclock.h"
#include "testmain.h"
#include "waiting.h"

#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace HoldingTests {

using namespace HoldingFixture;

/// What becomes of a registration that somebody interferes with, and of many at the end.
class TestHolding : public ApiTest
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();
    void isTaken_data();
    void isTaken();
    void joinsALeaseThatHasGone();
    void letsGoWhatIsTakenMeanwhile();
    void refusesToTakeOver_data() { stores(); }
    void refusesToTakeOver();
    void tellsOfTwoOwners_data() { stores(); }
    void tellsOfTwoOwners();
    void beatsAtLeastTwiceInItsTtl();
    void flapsOnAfterAFailure();
    void beatsWhileThousandsAreLeft_data() { stores(); }
    void beatsWhileThousandsAreLeft();
    void leavesThousandsAtTheEnd_data() { stores(); }
    void leavesThousandsAtTheEnd();
    void waitsForWhatIsBeingLeft_data() { stores(); }
    void waitsForWhatIsBeingLeft();
    void saysWhatItCouldNotLeave_data() { stores(); }
    void saysWhatItCouldNotLeave();
    void leavesAllWhileTheClusterResponds();
    void deletesAKeyAfterALongOutage();
    void deletesWhatALateWriteBringsBack();
    void letsBeWhatSomebodyElseWrote();
    void doesNotStormAClusterInTrouble();

private:
    int lateWhileThousandsAreLeft(Api api);
    ConnectionString connection(Api api, const QString &options = {}) const
    {
        return *ConnectionString::parse(
            m_etcd.connectionString((api == Api::V2 ? u"/?api=v2"_s : u"/?api=v3"_s) + options));
    }
    /// As another owner would: with its own TTL, and another value.
    bool replace(Api api, const QString &key)
    {
        return m_etcd.put(api, key, R"({"somebody":"else"})", 600);
    }

    bool revoke(qint64 lease)
    {
        const QByteArray id = QByteArray::number(lease);
        return m_etcd.request(Api::V3, "POST", u"/v3/lease/revoke"_s, "{\"ID\":\"" + id + "\"}")
                   .status
               == 200;
    }

    EtcdCluster m_etcd;
};

void TestHolding::initTestCase()
{
    QVERIFY2(m_etcd.start(), qPrintable(m_etcd.error()));
}

void TestHolding::isTaken_data()
{
    QTest::addColumn<Api>("api");
    QTest::addColumn<bool>("deleted"); // else replaced
    QTest::addColumn<bool>("letGo");
    for (const Api api : {Api::V2, Api::V3}) {
        for (const bool deleted : {true, false}) {
            for (const bool letGo : {false, true}) {
                QTest::addRow("%s %s, %s", api == Api::V2 ? "v2" : "v3",
                              deleted ? "deleted" : "replaced", letGo ? "let go" : "rejoined")
                    << api << deleted << letGo;
            }
        }
    }
}

void TestHolding::isTaken()
{
    QFETCH(Api, api);
    QFETCH(bool, deleted);
    QFETCH(bool, letGo);
    Registry registry(connection(api));
    States states(registry);
    Service taken = service(u"taken"_s);
    if (letGo)
        taken.whenTaken = Service::WhenTaken::LetGo;
    const auto joined = await(registry.join(taken));
    QVERIFY(joined);
    QVERIFY(deleted ? m_etcd.remove(api, joined->key) : replace(api, joined->key));
    if (letGo) {
        QTRY_COMPARE(registry.registrations().size(), 0);
        QCOMPARE(states.told.last(), std::pair(State::Left, Registration::Cause::KeyGone));
        QVERIFY(waitForTtl(m_etcd, api, 2s)); // nobody puts it again, or deletes what is there
        QCOMPARE(m_etcd.get(api, joined->key).has_value(), !deleted);
        m_etcd.remove(api, joined->key);
    } else {
        QTRY_COMPARE(states.told.last().first, State::Alive);
        QTRY_COMPARE(m_etcd.get(api, joined->key).value_or(QByteArray()), joined->document);
        QVERIFY(states.told.contains(std::pair(State::Rejoining, Registration::Cause::KeyGone)));
        QTRY_COMPARE(registry.registrations().constFirst().rejoins, 1);
        QVERIFY(waitForTtl(m_etcd, api, 2s));
        QVERIFY(m_etcd.get(api, joined->key).has_value());
        QCOMPARE(registry.registrations().first().rejoins, 1);
        QVERIFY(await(registry.leaveAll()));
    }
}

void TestHolding::joinsALeaseThatHasGone()
{
    Registry registry(connection(Api::V3, u"&ttl=4&heartbeat=2"_s));
    Service first = service(u"one"_s, 1);
    first.ttl = 4000ms;
    first.heartbeat = 2000ms;
    const auto one = await(registry.join(first));
    QVERIFY(one);
    QVERIFY(revoke(one->lease));
    Service second = first;
    second.port = 2;
    const auto two = await(registry.join(second)); // on the lease that they share
    QVERIFY2(two, qPrintable(two ? QString() : two.error().message()));
    QVERIFY(two->lease != one->lease);
    QTRY_VERIFY(m_etcd.get(Api::V3, one->key).has_value());
    QVERIFY(m_etcd.get(Api::V3, two->key).has_value());
    QVERIFY(await(registry.leaveAll()));
    QVERIFY(!m_etcd.get(Api::V3, one->key).has_value());
}

/// A key that has gone with its lease is put again, but not over somebody else's.
void TestHolding::letsGoWhatIsTakenMeanwhile()
{
    Registry registry(connection(Api::V3));
    States states(registry);
    Service taken = service(u"taken"_s);
    taken.whenTaken = Service::WhenTaken::LetGo;
    const auto joined = await(registry.join(taken));
    QVERIFY(joined && revoke(joined->lease) && replace(Api::V3, joined->key));
    QTRY_COMPARE(registry.registrations().size(), 0);
    QCOMPARE(states.told.last(), std::pair(State::Left, Registration::Cause::KeyGone));
    QCOMPARE(m_etcd.get(Api::V3, joined->key).value_or(QByteArray()), R"({"somebody":"else"})");
    QVERIFY(m_etcd.remove(Api::V3, joined->key));
}

void TestHolding::refusesToTakeOver()
{
    QFETCH(Api, api);
    Registry first(connection(api)), second(connection(api));
    Service theirs = service(u"over"_s), ours = theirs;
    theirs.document = R"({"owner":"prod"})";
    ours.whenThere = WhenThere::Refuse;
    const auto joined = await(first.join(theirs));
    QVERIFY(joined);
    QVERIFY(!joined->found);
    InstancePtr found;
    connect(&second, &Registry::registrationsChanged, this,
            [&](const QList<Registration> &all) { found = all.first().found; });
    const auto refused = await(second.join(ours));
    QVERIFY(!refused);
    QCOMPARE(refused.error().code, Error::Code::Taken);
    QVERIFY2(refused.error().message().contains("prod"_L1), qPrintable(refused.error().message()));
    QVERIFY(found);
    QCOMPARE(found->document, joined->document);
    QCOMPARE(await(second.write(ours)).error().code, Error::Code::Taken);
    QCOMPARE(m_etcd.get(api, joined->key).value_or(QByteArray()), joined->document);

    // Its own of before is no other's: who was killed and starts again.
    ours.document = theirs.document;
    const auto again = await(second.join(ours));
    QVERIFY(again);
    QVERIFY(!again->found);
    QVERIFY(await(second.leaveAll()));
    QVERIFY(await(first.leaveAll()));
    QVERIFY(!m_etcd.get(api, joined->key).has_value());
}

void TestHolding::tellsOfTwoOwners()
{
    QFETCH(Api, api);
    Registry first(connection(api)), second(connection(api));
    Service theirs = service(u"fight"_s), ours = theirs;
    ours.heartbeat = 700ms; // in step, one document would be there for moments only
    theirs.document = R"({"owner":"prod"})";
    const auto joined = await(first.join(theirs));
    QVERIFY(joined);
    const auto over = await(second.join(ours));
    QVERIFY(over);
    QVERIFY(over->found);
    QCOMPARE(over->found->document, joined->document);
    for (Registry *each : {&first, &second})
        QTRY_VERIFY(each->registrations().constFirst().contested);
    // What the other has written last is his, and comes back if our last write has met his.
    QTRY_COMPARE(m_etcd.get(api, joined->key).value_or(QByteArray()), joined->document);
    QVERIFY(await(second.leaveAll()));
    QTRY_COMPARE(m_etcd.get(api, joined->key).value_or(QByteArray()), joined->document);
    QVERIFY(await(first.leaveAll()));
    QVERIFY(!m_etcd.get(api, joined->key).has_value());
}

void TestHolding::beatsAtLeastTwiceInItsTtl()
{
    Registry registry(connection(Api::V3));
    Service odd = service(u"odd"_s);
    odd.heartbeat = 0ms;
    QVERIFY(await(registry.join(odd)));
    QTRY_VERIFY(registry.registrations().first().beatsSent > 1);
    QVERIFY(await(registry.leaveAll()));
    odd.ttl = 0ms;
    QCOMPARE(await(registry.join(odd)).error().code, Error::Code::InvalidArgument);
    odd.ttl = 1ms;
    odd.heartbeat = -1ms;
    QVERIFY(await(registry.join(odd)));
    QVERIFY(await(registry.leaveAll()));
}

/// An instance of a scenario that could not be joined once joins the next time.
void TestHolding::flapsOnAfterAFailure()
{
    Registry registry(connection(Api::V3));
    ScenarioReport report;
    Scenario::Behaviour behaviour;
    behaviour.flap = {.every = 1500ms, .length = 1000ms};
    ScenarioInstance instance(registry, service(u"flaps"_s), behaviour, report);
    instance.begin();
    QTRY_COMPARE(report.away, 1);
    qint64 inItsWay = 0;
    QVERIFY(eventually([&] {
        if (const auto other = await(registry.join(service(u"flaps"_s))))
            inItsWay = other->id;
        return inItsWay != 0;
    }));
    QTRY_COMPARE(report.failures, 1);
    QVERIFY(await(registry.leave(inItsWay)));
    QTRY_VERIFY(instance.registration() != 0);
    QVERIFY(await(registry.leaveAll()));
}

/// Leaves nearly all of thousands of registrations, and returns how often one of the others was not
/// alive; -1: something failed.
int TestHolding::lateWhileThousandsAreLeft(Api api)
{
    Registry registry(connection(api, u"&ttl=4&heartbeat=0.5"_s));
    // In v2 each key has its own beats, and how many the machine can do is not asked here.
    const int many = api == Api::V2 ? 1000 : 3000;
    const int staying = api == Api::V2 ? 20 : 100;
    QList<QFuture<Result<Registration>>> joins;
    for (int port = 1; port <= many; ++port) {
        Service each = service(u"half"_s, port);
        const bool isIdle = api == Api::V2 && port > staying;
        each.ttl = isIdle ? 60s : 4s;
        each.heartbeat = isIdle ? 30s : 500ms;
        joins.append(registry.join(each));
    }
    for (const auto &join : joins) {
        if (!await(join))
            return -1;
    }
    QList<qint64> going;
    for (const Registration &each : registry.registrations().mid(staying))
        going.append(each.id);
    const QSet<qint64> gone(going.begin(), going.end());
    int late = 0;
    connect(&registry, &Registry::registrationsChanged, this,
            [&](const QList<Registration> &changed) {
                late += int(std::ranges::count_if(changed, [&](const Registration &each) {
                    return !gone.contains(each.id) && each.state != State::Alive;
                }));
            });
    const bool areLeft = await(registry.leave(going)) && waitForHeartbeats(registry, 2);
    registry.disconnect(this);
    const bool isWell = areLeft && await(registry.list(u"half"_s))->instances.size() == staying
                        && await(registry.shutDown()).isEmpty();
    return isWell ? late : -1;
}

/// Beats go before all that waits: of those that stay none is late for the sake of those that go. A
/// busy machine may make one late by itself, but not time and again.
void TestHolding::beatsWhileThousandsAreLeft()
{
    QFETCH(Api, api);
    int late = -1;
    for (int run = 0; run < 4 && late != 0; ++run)
        late = lateWhileThousandsAreLeft(api);
    QCOMPARE(late, 0);
}

void TestHolding::leavesThousandsAtTheEnd()
{
    QFETCH(Api, api);
    Registry registry(connection(api, u"&ttl=10"_s));
    constexpr int many = 1000;
    QList<QFuture<Result<Registration>>> joins;
    for (int port = 1; port <= many; ++port) {
        Service each = service(u"many"_s, port);
        each.ttl = 10s;
        each.heartbeat = 5s;
        joins.append(registry.join(each));
    }
    for (const auto &join : joins)
        QVERIFY(await(join));
    QCOMPARE(await(registry.list(u"many"_s))->instances.size(), many);
    // Not the usual limit: what is asked here is that all are left, not how fast the machine is.
    QCOMPARE(await(registry.shutDown(20s)).size(), 0);
    QCOMPARE(await(registry.list(u"many"_s))->instances.size(), 0);
    QCOMPARE(registry.registrations().size(), 0);
}

/// And for what is being joined.
void TestHolding::waitsForWhatIsBeingLeft()
{
    QFETCH(Api, api);
    Registry registry(connection(api));
    const auto first = await(registry.join(service(u"ending"_s, 1)));
    QVERIFY(first);
    QVERIFY(await(registry.join(service(u"ending"_s, 2))));
    registry.join(service(u"ending"_s, 3));
    registry.leave(first->id);
    QCOMPARE(await(registry.shutDown()).size(), 0);
    QCOMPARE(registry.registrations().size(), 0);
    QCOMPARE(await(registry.list(u"ending"_s))->instances.size(), 0);
    QCOMPARE(await(registry.shutDown()).size(), 0); // nothing is held
}

void TestHolding::saysWhatItCouldNotLeave()
{
    QFETCH(Api, api);
    EtcdCluster etcd;
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    Registry registry(*ConnectionString::parse(etcd.connectionString(
        u"/?timeout=600000&deadline=600000&api="_s + (api == Api::V2 ? u"v2"_s : u"v3"_s))));
    for (int port = 1; port <= 3; ++port)
        QVERIFY(await(registry.join(service(u"stays"_s, port))));
    etcd.suspend(0);
    const QList<Registration> left = await(registry.shutDown()); // only its own limit can end it
    QCOMPARE(left.size(), 3);
    for (const Registration &registration : left)
        QVERIFY(registration.state == State::Leaving || registration.state == State::Failed);
    etcd.resume(0);
}

namespace {

constexpr char anyKey[] = "/v2/keys/services/";

/// A node that serves v2, of whose writes one is given up and carried out much later.
struct LateNode : FakeServer
{
    LateNode()
    {
        on("/version", reply(200, R"({"etcdserver":"3.4.23","etcdcluster":"3.4.0"})"));
        on("/v2/members", reply(200, R"({"members":[]})"));
        on(anyKey, hang()); // the put, the first time
        on(anyKey, reply(201, R"({"action":"set"})", "application/json", "X-Etcd-Index: 5\r\n"));
        on(anyKey, reply(200, R"({"action":"delete"})"));
    }
    void has(const QByteArray &value)
    {
        forget(anyKey);
        on(anyKey, reply(200, R"({"action":"get","node":{"key":"/services/web/1","value":)" + value
                                  + R"(,"expiration":"2026-01-01T00:00:00Z","ttl":10,)"
                                    R"("modifiedIndex":77,"createdIndex":77}})"));
        on(anyKey, reply(200, R"({"action":"compareAndDelete"})"));
        on(anyKey,
           reply(404, R"({"errorCode":100,"message":"Key not found","cause":"/services/web/1"})"));
    }
    QByteArrayList deletions() const
    {
        QByteArrayList paths;
        for (const Request &request : requests()) {
            if (request.method == "DELETE")
                paths.append(request.path.mid(request.path.indexOf('?')));
        }
        return paths;
    }
};

} // namespace

void TestHolding::leavesAllWhileTheClusterResponds()
{
    LateNode node;
    node.forget(anyKey);
    node.on(anyKey, FakeServer::reply(201, R"({"action":"set"})", "application/json",
                                      "X-Etcd-Index: 5\r\n"));
    Registry registry(
        *ConnectionString::parse(node.url().authority() + u"/?timeout=600000&deadline=600000"_s));
    constexpr int many = 4;
    for (int port = 1; port <= many; ++port)
        QVERIFY(
            await(registry.join({.name = u"web"_s, .port = port, .ttl = 1h, .heartbeat = 30min})));
    node.forget(anyKey);
    FakeServer::Answer slow = FakeServer::reply(200, R"({"action":"delete"})");
    for (int i = 0; i < many; ++i) { // they are sent at once, and answered a second apart
        slow.delay += 1s;
        node.on(anyKey, slow);
    }
    const QDeadlineTimer fixedLimit(Registry::shutDownLimit);
    QCOMPARE(await(registry.shutDownFully()).size(), 0);
    QCOMPARE(node.deletions().size(), many);
    QVERIFY(fixedLimit.hasExpired()); // or this test shows nothing
}

/// The key would not expire, because another registration keeps their lease alive.
void TestHolding::deletesAKeyAfterALongOutage()
{
    const int port = m_etcd.endpoints().constFirst().port();
    RecordingRelay relay;
    relay.setTarget(port);
    Registry registry(relay.url().authority() + "?api=v3&refresh=false&ttl=600"_L1);
    const auto kept = await(registry.join({.name = u"outage"_s, .port = 1}));
    const auto left = await(registry.join({.name = u"outage"_s, .port = 2}));
    QVERIFY(kept && left);
    relay.setTarget(0);
    QVERIFY(!await(registry.leave(left->id)));
    advanceClock(1min);
    relay.setTarget(port);
    QTRY_VERIFY(!m_etcd.get(Api::V3, left->key));
    QVERIFY(m_etcd.get(Api::V3, kept->key));
}

void TestHolding::deletesWhatALateWriteBringsBack()
{
    LateNode node;
    Registry registry(*ConnectionString::parse(node.url().authority() + u"/?timeout=300"_s));
    QList<Registration> again;
    connect(&registry, &Registry::leftAgain, this,
            [&](const Registration &registration) { again.append(registration); });
    const auto joined = await(registry.join(service(u"web"_s)));
    QVERIFY(joined);
    QVERIFY(await(registry.leaveAll()));
    QCOMPARE(node.deletions(), {"?prevIndex=5"});
    node.has(QString::fromUtf8(joined->document).toUtf8().replace('"', "\\\"").prepend('"') + '"');
    QTRY_COMPARE(again.size(), 1);
    QCOMPARE(again.first().key, joined->key);
    QCOMPARE(node.deletions().size(), 2);
    QCOMPARE(node.deletions().last(), "?prevIndex=77"); // what it saw, and nothing newer
}

void TestHolding::letsBeWhatSomebodyElseWrote()
{
    LateNode node;
    Registry registry(*ConnectionString::parse(node.url().authority() + u"/?timeout=300"_s));
    QVERIFY(await(registry.join(service(u"web"_s))));
    QVERIFY(await(registry.leaveAll()));
    node.has(R"("{\"somebody\":\"else\"}")");
    QVERIFY(node.waitForRequests(2, anyKey)); // the second would be the deletion
    QCOMPARE(node.deletions().size(), 1);
}

void TestHolding::doesNotStormAClusterInTrouble()
{
    FakeServer node;
    node.on("/version", FakeServer::reply(200, R"({"etcdserver":"3.4.23"})"));
    node.on("/v2/members", FakeServer::reply(200, R"({"members":[]})"));
    node.on(anyKey, FakeServer::reply(200, R"({"action":"set"})"));
    Registry registry(*ConnectionString::parse(node.url().authority()));
    constexpr int many = 500;
    QList<QFuture<Result<Registration>>> joins;
    for (int port = 1; port <= many; ++port)
        joins.append(registry.join(service(u"storm"_s, port)));
    for (const auto &join : joins)
        QVERIFY(await(join));
    node.forget(anyKey);
    node.on(anyKey, FakeServer::reset());
    QTest::qWait(1000);
    const auto before = node.requests().size();
    QTest::qWait(3000);
    const auto tried = node.requests().size() - before;
    // Each beat tries again and again for as long as it may, four at a time; Qt repeats what was
    // reset. Unbounded it would be thousands.
    QVERIFY2(tried > 4 && tried < 400, qPrintable(QString::number(tried)));

    node.forget(anyKey);
    node.on(anyKey, FakeServer::reply(200, R"({"action":"set"})"));
    // Each must recover. A slow machine cannot keep them all alive at the same moment.
    QSet<QString> recovered;
    const auto countRecovered = [&] {
        for (const auto all = registry.registrations(); const Registration &each : all) {
            if (each.state == State::Alive)
                recovered.insert(each.key);
        }
        return recovered.size();
    };
    QCOMPARE(countRecovered(), 0);
    QTRY_COMPARE(countRecovered(), many);
}

QTEST_GUILESS_MAIN(TestHolding)

} // namespace HoldingTests

#include "tst_holding.moc"
