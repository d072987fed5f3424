// SPDX-License-Identifier: MIT
#include "apitest.h"
#include "await.h"
#include "conditions.h"
#include "etcdcluster.h"
#include "model/session/session.h"
#include "registry.h"
#include "silencingrelay.h"
#include "testmain.h"
#include "waiting.h"

#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace ChangeTests {

using State = Registration::State;

/// A registration whose document changes while it is held: it is never taken for somebody else's.
class TestChange : public ApiTest
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void init();
    void writesIt_data() { stores(); }
    void writesIt();
    void refuses_data() { stores(); }
    void refuses();
    void writesItLater_data() { stores(); }
    void writesItLater();
    void waitsWhilePaused_data() { stores(); }
    void waitsWhilePaused();
    void doesNotTakeItselfForOthers_data() { stores(); }
    void doesNotTakeItselfForOthers();
    void leavesDuringChanges_data();
    void leavesDuringChanges();
    void pausesDuringAChange_data() { stores(); }
    void pausesDuringAChange();
    void pausesAsSoonAsJoined_data() { stores(); }
    void pausesAsSoonAsJoined();

private:
    static Service service(std::chrono::milliseconds ttl, std::chrono::milliseconds heartbeat)
    {
        return {.name = u"web"_s,
                .document = R"({"weight":0})",
                .hostname = u"h"_s,
                .port = 80,
                .ttl = ttl,
                .heartbeat = heartbeat,
                .whenTaken = Service::WhenTaken::LetGo};
    }
    static QByteArray document(int weight)
    {
        return R"({"weight":)" + QByteArray::number(weight) + '}';
    }
    static QByteArray written(int weight)
    {
        return document(weight).chopped(1)
               + R"(,"port":80,"name":"web","hostname":"h","host":"h:80","url":"http://h:80"})";
    }
    QByteArray value() { return m_etcd.get(m_api, m_joined.key).value_or(QByteArray()); }
    void join(const Service &service);

    EtcdCluster m_etcd;
    Api m_api = Api::V2;
    std::unique_ptr<Registry> m_registry;
    QList<State> m_states; ///< as told
    Registration m_joined;
};

void TestChange::initTestCase()
{
    QVERIFY2(m_etcd.start(), qPrintable(m_etcd.error()));
}

void TestChange::init()
{
    ApiTest::init();
    QFETCH(Api, api);
    m_api = api;
    const QString text = m_etcd.connectionString(
        u"/?api=%1&timeout=500&deadline=1500"_s.arg(api == Api::V2 ? u"v2"_s : u"v3"_s));
    m_registry = std::make_unique<Registry>(*ConnectionString::parse(text));
    m_states.clear();
    connect(m_registry.get(), &Registry::registrationsChanged, this,
            [this](const QList<Registration> &all) { m_states += all.first().state; });
}

void TestChange::join(const Service &service)
{
    const auto joined = await(m_registry->join(service));
    QVERIFY2(joined, qPrintable(joined ? QString() : joined.error().message()));
    m_joined = *joined;
    QCOMPARE(value(), written(0));
}

void TestChange::writesIt()
{
    join(service(2s, 500ms));
    for (const int weight : {1, 2}) {
        QVERIFY(await(m_registry->change(m_joined.id, document(weight))));
        QCOMPARE(value(), written(weight));
    }
    const Registration held = m_registry->registrations().first();
    QCOMPARE(held.service.document, document(2));
    QCOMPARE(held.document, written(2));
    QCOMPARE(held.lease, m_joined.lease);
    QVERIFY(waitForHeartbeats(*m_registry, 6)); // longer than its TTL
    QCOMPARE(value(), written(2));
    QCOMPARE(m_registry->registrations().first().rejoins, 0);
    QVERIFY(await(m_registry->leaveAll()));
    QCOMPARE(value(), QByteArray());
}

void TestChange::refuses()
{
    join(service(5s, 2s));
    const auto refusal = [this](qint64 id, const QByteArray &document) {
        const auto result = await(m_registry->change(id, document));
        return result ? std::nullopt : std::optional(result.error().code);
    };
    const QByteArray elsewhere = R"({"url":"http://h:81"})";
    QCOMPARE(refusal(m_joined.id, elsewhere), Error::Code::InvalidArgument);
    QCOMPARE(refusal(m_joined.id, "[]"), Error::Code::InvalidArgument);
    QCOMPARE(refusal(m_joined.id + 1, "{}"), Error::Code::NotFound);
    QCOMPARE(value(), written(0));
    QVERIFY(await(m_registry->leaveAll()));
    QCOMPARE(refusal(m_joined.id, "{}"), Error::Code::NotFound);
}

/// What failed, a beat writes.
void TestChange::writesItLater()
{
    join(service(20s, 1s));
    m_etcd.suspend(0);
    QVERIFY(!await(m_registry->change(m_joined.id, document(1))));
    QVERIFY(!await(m_registry->change(m_joined.id, document(2))));
    m_etcd.resume(0);
    QTRY_COMPARE(value(), written(2));
    QTRY_COMPARE(m_registry->registrations().value(0).state, State::Alive);
    QVERIFY(!m_states.contains(State::Rejoining));
    QCOMPARE(m_registry->registrations().first().rejoins, 0);
    QVERIFY(await(m_registry->leaveAll()));
}

void TestChange::waitsWhilePaused()
{
    join(service(20s, 1s));
    m_registry->pause(m_joined.id);
    // v3: it goes to a lease of its own, and takes along what changes until it is there.
    const auto lease = [this] { return m_registry->registrations().first().lease; };
    QTRY_VERIFY(m_api == Api::V2 || lease() != m_joined.lease);
    QVERIFY(await(m_registry->change(m_joined.id, document(1))));
    QCOMPARE(value(), written(0));
    m_registry->resume(m_joined.id);
    QTRY_COMPARE(value(), written(1));
    QTRY_COMPARE(m_registry->registrations().value(0).state, State::Alive);
    QVERIFY(!m_states.contains(State::Rejoining));
    QVERIFY(await(m_registry->leaveAll()));
}

/// Beats compare values, and one may overtake the other.
void TestChange::doesNotTakeItselfForOthers()
{
    join(service(5s, 20ms));
    constexpr int most = 300;
    for (int weight = 1; weight <= most; ++weight) {
        const auto future = m_registry->change(m_joined.id, document(weight));
        if (weight % 3 == 0)
            QVERIFY(await(future));
        else
            QTest::qWait(weight % 7);
        QCOMPARE(m_registry->registrations().size(), 1);
    }
    QTRY_COMPARE(value(), written(most));
    QVERIFY(m_registry->registrations().first().beatsSent > 10);
    QVERIFY(!m_states.contains(State::Rejoining));
    QVERIFY(await(m_registry->leaveAll()));
}

void TestChange::leavesDuringChanges_data()
{
    QTest::addColumn<Api>("api");
    QTest::addColumn<int>("changes");
    for (const Api api : {Api::V2, Api::V3}) {
        for (const int changes : {1, 3})
            QTest::addRow("%s, %d", api == Api::V2 ? "v2" : "v3", changes) << api << changes;
    }
}

/// The deletion must not overtake a write, which would create the key again.
void TestChange::leavesDuringChanges()
{
    QFETCH(int, changes);
    SilencingRelay relay(m_etcd.endpoints().constFirst());
    Registry registry(
        *ConnectionString::parse(u"%1/?api=%2&refresh=false&timeout=600000&deadline=600000"_s.arg(
            relay.host(), m_api == Api::V2 ? u"v2"_s : u"v3"_s)));
    Service held = service(1h, 30min);
    const auto joined = await(registry.join(held));
    QVERIFY(joined);
    m_joined = *joined;
    held.port = 81; // keeps the shared lease from being revoked
    QVERIFY(await(registry.join(held)));

    relay.delayNextRequest(500ms);
    const auto change = registry.change(joined->id, document(1));
    QTRY_VERIFY(!relay.isDelayPending());
    for (int weight = 2; weight <= changes; ++weight)
        registry.change(joined->id, document(weight));
    QVERIFY(await(registry.leave(joined->id)));
    QVERIFY(await(change));
    QCOMPARE(value(), QByteArray());
    QVERIFY(await(registry.leaveAll()));
}

/// The move to a lease that nobody renews must not overtake a write on the shared lease.
void TestChange::pausesDuringAChange()
{
    SilencingRelay relay(m_etcd.endpoints().constFirst());
    Registry registry(
        *ConnectionString::parse(u"%1/?api=%2&refresh=false&timeout=600000&deadline=600000"_s.arg(
            relay.host(), m_api == Api::V2 ? u"v2"_s : u"v3&wire=gateway"_s)));
    Service held = service(4s, 1s);
    held.whenTaken = Service::WhenTaken::Rejoin;
    const auto joined = await(registry.join(held));
    QVERIFY(joined);
    m_joined = *joined;
    held.port = 81; // keeps the shared lease alive
    QVERIFY(await(registry.join(held)));

    relay.delayNextRequest(500ms);
    const auto change = registry.change(joined->id, document(1));
    QTRY_VERIFY(!relay.isDelayPending());
    registry.pause(joined->id);
    QVERIFY(await(change));
    QTRY_COMPARE(value(), QByteArray());
    QVERIFY(await(registry.leaveAll()));
}

/// The window offers to pause an instance as soon as it has a row.
void TestChange::pausesAsSoonAsJoined()
{
    Session session(m_registry->connection());
    QList<InstanceId> ids;
    connect(&session.registry(), &Registry::registrationsChanged, this, [&] {
        const Registration registration = session.model().registrations().value(0);
        if (registration.state != State::Alive || !ids.isEmpty())
            return;
        ids = {idOf(registration)};
        QVERIFY(session.model().ourInstances().contains(ids.first()));
        session.model().toggleBeats(ids);
    });
    QVERIFY(await(session.registry().join(service(1h, 30min))));
    QTRY_VERIFY(session.model().isAnyBeatPaused(ids));
    QVERIFY(await(session.registry().leaveAll()));
}

QTEST_GUILESS_MAIN(TestChange)

} // namespace ChangeTests

#include "tst_change.moc"
