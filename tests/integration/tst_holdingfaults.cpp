// SPDX-License-Identifier: MIT
#include "apitest.h"
#include "await.h"
#include "conditions.h"
#include "etcdcluster.h"
#include "holdingfixture.h"
#include "layout/nativelayout.h"
#include "testmain.h"
#include "waiting.h"

#include <QDir>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace HoldingFaultsTests {

using namespace HoldingFixture;

/// Registrations on a cluster that hangs, changes its leader, loses its data or denies reading.
class TestHoldingFaults : public ApiTest
{
    Q_OBJECT

private Q_SLOTS:
    void leavesTheLeaseOfAFormerLeader();
    void keepsAnEditThroughElections();
    void joinsAClusterThatBeganAnew_data() { stores(); }
    void joinsAClusterThatBeganAnew();
    void outlivesALeaderThatHangs_data() { onlyV2(); }
    void outlivesALeaderThatHangs();
    void holdsWithTheRightToWriteOnly();
    void leavesWithTheRightToWriteOnly();
    void seesWhatItMayRead();
    void pausesWhileTheClusterIsAway();
    void leavesOthersKeysBeforeItHasALease();
    void tellsEachTransition_data() { stores(); }
    void tellsEachTransition();
};

/// Who was the leader before, hung meanwhile and goes on, revokes the leases that it has not seen
/// renewed; nothing is lost by that, or told of it.
void TestHoldingFaults::leavesTheLeaseOfAFormerLeader()
{
    EtcdCluster etcd({.members = 3});
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    Registry registry(*ConnectionString::parse(etcd.connectionString(u"/?api=v3&heartbeat=1"_s)));
    States states(registry);
    QStringList keys;
    for (int port = 1; port <= 150; ++port) { // on one lease, and more than go into a transaction
        Service kept = service(u"kept"_s, port);
        kept.ttl = 10000ms;
        kept.whenTaken = Service::WhenTaken::LetGo;
        const auto joined = await(registry.join(kept));
        QVERIFY(joined);
        keys.append(joined->key);
    }
    const auto lease = [&registry] { return registry.registrations().constFirst().lease; };
    const qint64 before = lease();
    QCOMPARE(registry.registrations().constLast().lease, before);
    const int leader = etcd.waitForLeader();
    QVERIFY(etcd.moveLeader(leader, (leader + 1) % 3));
    QTRY_VERIFY(lease() != before);
    // When all are on the other one it is revoked, as the former leader would: no late write either
    // is to bring a key back onto it.
    const auto isRevoked = [&](qint64 id) {
        const QByteArray question = "{\"ID\":\"" + QByteArray::number(id) + "\"}";
        return etcd.request(Api::V3, "POST", u"/v3/lease/timetolive"_s, question)
            .body.contains("\"TTL\":\"-1\"");
    };
    QTRY_VERIFY(isRevoked(before));
    for (const QString &key : keys)
        QVERIFY2(etcd.get(Api::V3, key).has_value(), qPrintable(key));
    QCOMPARE(registry.registrations().size(), keys.size());
    for (const Registration &registration : registry.registrations())
        QCOMPARE(registration.rejoins, 0);
    QVERIFY(!states.told.contains(std::pair(State::Rejoining, Registration::Cause::LeaseGone)));
    QTRY_COMPARE(states.told.last().first, State::Alive);
    QVERIFY(await(registry.leaveAll()));
    for (const QString &key : keys)
        QVERIFY(!etcd.get(Api::V3, key).has_value());
}

/// A drain or a weight is such an edit.
void TestHoldingFaults::keepsAnEditThroughElections()
{
    EtcdCluster etcd({.members = 3});
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    Registry owner(etcd.connectionString(u"?api=v3&heartbeat=0.5"_s));
    Registry editor(etcd.connectionString(u"?api=v3"_s));
    const Result<Registration> joined = await(owner.join("web", {{u"port"_s, 1}}));
    QVERIFY(joined);
    const auto instance = [&editor] { return await(editor.list())->instances.value(0); };
    const QByteArray edited = instance().document.replace("{", R"({"weight":0,)");
    QVERIFY(await(editor.replace(instance(), edited)));
    for (int election = 0; election < 2; ++election) {
        const qint64 lease = instance().lease;
        const int leader = etcd.waitForLeader();
        QVERIFY(etcd.moveLeader(leader, (leader + 1) % 3));
        QTRY_VERIFY(instance().lease != lease);
        QCOMPARE(instance().document, edited);
    }
    QVERIFY(etcd.remove(Api::V3, joined->key));
    QTRY_VERIFY(etcd.get(Api::V3, joined->key));
    QVERIFY(!instance().document.contains("weight"));
}

/// All its data are lost, and raft's terms begin at the first again.
void TestHoldingFaults::joinsAClusterThatBeganAnew()
{
    EtcdCluster etcd;
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    for (int term = 0; term < 2; ++term)
        QVERIFY(etcd.kill(0) && etcd.restart(0));
    QFETCH(Api, api);
    for (int i = 0; i < 50; ++i)
        QVERIFY(etcd.put(api, u"config/%1"_s.arg(i), "{}"));
    Registry registry(*ConnectionString::parse(
        etcd.connectionString(api == Api::V2 ? u"/?api=v2"_s : u"/?api=v3"_s)));
    Service kept = service(u"kept"_s);
    kept.ttl = 20s;
    kept.whenTaken = Service::WhenTaken::LetGo; // which nobody does
    const auto joined = await(registry.join(kept));
    kept.port = 81;
    QVERIFY(joined && await(registry.join(kept)));
    QVERIFY(etcd.kill(0));
    QVERIFY(QDir(etcd.member(0).folder() + u"/data"_s).removeRecursively());
    QVERIFY(etcd.restart(0));
    QTRY_VERIFY(etcd.get(api, joined->key).has_value());
    QTRY_COMPARE(registry.registrations().size(), 2);
    QTRY_COMPARE(registry.registrations().constFirst().state, State::Alive);
    QTRY_COMPARE(registry.registrations().constLast().state, State::Alive);
    QVERIFY(await(registry.leaveAll()));
}

/// v2: what was sent on to it is carried out when it wakes, with an expiry that has passed.
void TestHoldingFaults::outlivesALeaderThatHangs()
{
    EtcdCluster etcd({.members = 3});
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    constexpr int many = 40;
    Registry registry(*ConnectionString::parse(etcd.connectionString(u"/?api=v2"_s)));
    for (int port = 1; port <= many; ++port) {
        Service kept = service(u"kept"_s, port);
        kept.ttl = 6000ms;
        kept.heartbeat = 1000ms;
        QVERIFY(await(registry.join(kept)));
    }
    int leader = etcd.waitForLeader();
    for (int round = 0; round < 2; ++round) {
        QVERIFY(waitForHeartbeats(registry, 1));
        etcd.suspend(leader);
        const int successor = etcd.waitForLeader(leader);
        QVERIFY(successor >= 0);
        QVERIFY(waitForTtl(etcd, Api::V2, 6s, successor));
        etcd.resume(leader);
        QVERIFY(waitForHeartbeats(registry, 3, [&] {
            const auto all = await(registry.list(u"kept"_s));
            return all && all->instances.size() == many;
        }));
        leader = etcd.waitForLeader();
    }
    for (const Registration &registration : registry.registrations())
        QCOMPARE(registration.rejoins, 0);
}

/// It can't be looked which keys are there, and need not be.
/// Gives the role of EtcdCluster::enableAuth() this right to the keys below a prefix.
static bool permit(EtcdCluster &etcd, const QByteArray &right, const QByteArray &prefix)
{
    return etcd.request(Api::V3, "POST", u"/v3/auth/role/grant"_s,
                        R"({"name":"services","perm":{"permType":")" + right + R"(","key":")"
                            + (prefix + '/').toBase64() + R"(","range_end":")"
                            + (prefix + '0').toBase64() + "\"}}")
               .status
           == 200;
}

void TestHoldingFaults::holdsWithTheRightToWriteOnly()
{
    EtcdCluster etcd;
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    QVERIFY(etcd.enableAuth(Api::V3, u"writer"_s, u"word"_s));
    QVERIFY(permit(etcd, "WRITE", "services"));
    Registry registry(*ConnectionString::parse(
        u"http://writer:word@"_s + etcd.endpoints().constFirst().authority() + u"/?api=v3"_s));
    States states(registry);
    QStringList keys;
    for (int port = 1; port <= 3; ++port) {
        const auto joined = await(registry.join(service(u"blind"_s, port)));
        QVERIFY2(joined, qPrintable(joined ? QString() : joined.error().message()));
        keys.append(joined->key);
    }
    // Nor does it replace somebody else's key unasked, though it can't see what is there.
    Service others = service(u"blind"_s, 9);
    others.whenThere = WhenThere::Refuse;
    const QString key = nativeLayout().encode(others)->key;
    QVERIFY(etcd.put(Api::V3, key, R"({"somebody":"else"})"));
    QVERIFY(!await(registry.join(others)));
    QCOMPARE(etcd.get(Api::V3, key).value_or(QByteArray()), R"({"somebody":"else"})");

    QVERIFY(waitForHeartbeats(registry, 4)); // twice its TTL
    QCOMPARE(states.told.last().first, State::Alive);
    QVERIFY(!states.told.contains(std::pair(State::Late, Registration::Cause::BeatFailed)));
    for (const QString &key : keys)
        QVERIFY(etcd.get(Api::V3, key).has_value());
    QVERIFY(await(registry.leaveAll()));
    for (const QString &key : keys)
        QVERIFY(!etcd.get(Api::V3, key).has_value());
}

/// A write may still come late and bring the key back, but who may not see it does not delete it:
/// it may be somebody else's.
void TestHoldingFaults::leavesWithTheRightToWriteOnly()
{
    EtcdCluster etcd;
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    QVERIFY(etcd.enableAuth(Api::V3, u"writer"_s, u"word"_s));
    QVERIFY(permit(etcd, "WRITE", "services"));
    Registry registry(*ConnectionString::parse(u"http://writer:word@"_s
                                               + etcd.endpoints().constFirst().authority()
                                               + u"/?api=v3&timeout=1000&deadline=3000"_s));
    const auto stays = await(registry.join({.name = u"blind"_s, .port = 1}));
    const auto left = await(registry.join({.name = u"blind"_s, .port = 2}));
    QVERIFY2(stays && left, qPrintable(stays ? QString() : stays.error().message()));
    QCOMPARE(stays->lease, left->lease);
    etcd.suspend(0);
    QVERIFY(!await(registry.change(left->id, R"({"version":2})")));
    etcd.resume(0);
    QVERIFY(await(registry.leave(left->id)));
    QVERIFY(etcd.put(Api::V3, left->key, R"({"somebody":"else"})"));
    QTRY_VERIFY(registry.registrations().constFirst().lease != stays->lease);
    QTest::qWait(2500);
    QCOMPARE(etcd.get(Api::V3, left->key).value_or(QByteArray()), R"({"somebody":"else"})");
    QVERIFY(etcd.get(Api::V3, stays->key).has_value());
    QVERIFY(await(registry.leaveAll()));
}

/// One key that it may not read does not hide what becomes of those that it may.
void TestHoldingFaults::seesWhatItMayRead()
{
    EtcdCluster etcd;
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    QVERIFY(etcd.enableAuth(Api::V3, u"writer"_s, u"word"_s));
    QVERIFY(permit(etcd, "WRITE", "services"));
    QVERIFY(permit(etcd, "READWRITE", "services/open"));
    Registry registry(*ConnectionString::parse(u"http://writer:word@"_s
                                               + etcd.endpoints().constFirst().authority()
                                               + u"/?api=v3&ttl=4&heartbeat=1"_s));
    const auto join = [&registry](const QString &nameSpace) {
        return await(registry.join(
            {.name = u"web"_s, .nameSpace = nameSpace, .port = 1, .ttl = 4s, .heartbeat = 1s}));
    };
    const auto open = join(u"open"_s);
    QVERIFY(open && join(u"closed"_s));
    QVERIFY(waitForHeartbeats(registry, 2));
    QVERIFY(etcd.remove(Api::V3, open->key));
    QTRY_VERIFY(etcd.get(Api::V3, open->key).has_value());
    QVERIFY(await(registry.leaveAll()));
}

/// On the lease that it shares it would live as long as the others.
void TestHoldingFaults::pausesWhileTheClusterIsAway()
{
    EtcdCluster etcd;
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    Registry registry(*ConnectionString::parse(
        etcd.connectionString(u"/?api=v3&ttl=12&heartbeat=1&timeout=1000&deadline=5000"_s)));
    const auto join = [&registry](int port) {
        return await(registry.join({.name = u"shared"_s,
                                    .hostname = u"10.0.0.1"_s,
                                    .port = port,
                                    .ttl = 12s,
                                    .heartbeat = 1s}));
    };
    const auto stays = join(1);
    const auto paused = join(2);
    QVERIFY(stays && paused);
    QCOMPARE(stays->lease, paused->lease);
    etcd.suspend(0);
    registry.pause(paused->id);
    QTest::qWait(5500); // longer than the deadline
    etcd.resume(0);
    QTRY_VERIFY(!etcd.get(Api::V3, paused->key).has_value());
    QTRY_COMPARE(registry.registrations().constFirst().state, State::Alive);
    QVERIFY(etcd.get(Api::V3, stays->key).has_value());
    QVERIFY(await(registry.leaveAll()));
}

/// Lease 0 is that of all keys without one.
void TestHoldingFaults::leavesOthersKeysBeforeItHasALease()
{
    EtcdCluster etcd;
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    Registry registry(*ConnectionString::parse(etcd.connectionString(u"/?api=v3"_s)));
    const Service early = service(u"early"_s);
    const QString key = nativeLayout().encode(early)->key;
    QVERIFY(etcd.put(Api::V3, key, "{}"));
    QVERIFY(await(registry.list()));
    etcd.suspend(0);
    registry.join(early);
    QTest::qWait(300);
    const auto left = registry.leaveAll();
    QTest::qWait(300);
    etcd.resume(0);
    QVERIFY(await(left));
    QVERIFY(waitForTtl(etcd, Api::V3, 3s));
    QVERIFY(etcd.get(Api::V3, key).has_value());
}

void TestHoldingFaults::tellsEachTransition()
{
    QFETCH(Api, api);
    EtcdCluster etcd;
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    Registry registry(*ConnectionString::parse(
        etcd.connectionString(api == Api::V2 ? u"/?api=v2"_s : u"/?api=v3"_s)));
    States states(registry);
    QVERIFY(await(registry.join(service(u"told"_s))));
    etcd.suspend(0);
    QTRY_COMPARE(states.told.last().first, State::Lost);
    QVERIFY(registry.registrations().constFirst().lastError);
    QVERIFY(waitForHeartbeats(registry, 1));
    etcd.resume(0);
    QTRY_COMPARE(states.told.last().first, State::Alive);
    const qint64 id = registry.registrations().constFirst().id;
    const qint64 shared = registry.registrations().constFirst().lease;
    registry.pause(id);
    QTRY_VERIFY(api == Api::V2 || registry.registrations().constFirst().lease != shared);
    registry.resume(id);
    QTRY_COMPARE(states.told.last().first, State::Alive);
    QVERIFY(await(registry.leaveAll()));
    QList<State> told;
    for (const auto &[state, cause] : std::as_const(states.told)) {
        // etcd decides whether and when the key expires, so Rejoining may interrupt a state.
        if (state != State::Rejoining && !told.endsWith(state))
            told.append(state);
    }
    QCOMPARE(told, (QList{State::Joining, State::Alive, State::Late, State::Lost, State::Alive,
                          State::Paused, State::Late, State::Alive, State::Leaving, State::Left}));
    QCOMPARE(states.told.at(2).second, Registration::Cause::BeatFailed);
    QCOMPARE(states.told.at(3).second, Registration::Cause::Expired);
}

QTEST_GUILESS_MAIN(TestHoldingFaults)

} // namespace HoldingFaultsTests

#include "tst_holdingfaults.moc"
