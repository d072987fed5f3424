// SPDX-License-Identifier: MIT
#include "apitest.h"
#include "await.h"
#include "cli.h"
#include "cluster/connection.h"
#include "conditions.h"
#include "fakeserver.h"
#include "peer.h"
#include "recordingrelay.h"
#include "registry.h"
#include "registryaccess.h"
#include "resolvercrowd.h"
#include "seen.h"
#include "teamfixture.h"
#include "testclock.h"
#include "testmain.h"
#include "v2switch.h"

#include <QSignalSpy>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace UpgradeTests {

bool hasCurrentInstanceIn(const Resolver &resolver, Api api)
{
    const InstancePtr instance = resolver.pick();
    return instance && instance->api == api && !resolver.isStale();
}

QString messageOf(const std::optional<Error> &error)
{
    return error ? error->message() : QString();
}

/// The members turn v2 off, or on again, while clients are running.
class TestUpgrade : public ApiTest
{
    Q_OBJECT
private Q_SLOTS:
    void movesRunningClients_data()
    {
        QTest::addColumn<QList<int>>("named");
        QTest::addColumn<QString>("login");
        QTest::addColumn<QString>("options");
        QTest::newRow("v2, the first member") << QList{0} << QString() << QString();
        QTest::newRow("v2, the last member") << QList{2} << QString() << u"&wire=gateway"_s;
        QTest::newRow("v2, all members") << QList{0, 1, 2} << QString() << QString();
        QTest::newRow("v2, refresh") << QList{1} << QString() << u"&refresh=true"_s;
        QTest::newRow("v2, a password")
            << QList{0} << u"app:secret@"_s
            << u"&timeout=20000&deadline=30000"_s; // v2 hashes it for each request
    }
    void movesRunningClients()
    {
        QFETCH(QList<int>, named);
        QFETCH(QString, login);
        QFETCH(QString, options);
        const V2Switch v2;
        EtcdCluster etcd({.members = 3, .program = v2.program()});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        QVERIFY(etcd.put(Api::V2, u"services/legacy/1"_s, R"({"name":"legacy","url":"a:1"})"));
        for (const Api api : {Api::V2, Api::V3})
            QVERIFY(login.isEmpty() || etcd.enableAuth(api, u"app"_s, u"secret"_s));
        QStringList hosts;
        for (const int member : std::as_const(named))
            hosts += etcd.endpoints().at(member).authority();
        const QString connection =
            "http://"_L1 + login + hosts.join(u',') + "?ttl=120&heartbeat=5"_L1 + options;
        Cli join({u"-e"_s, connection, u"join"_s, u"web"_s, u"-p"_s, u"1"_s});
        QVERIFY(join.startAndRead(1));
        Registry registry(connection);
        const QSignalSpy moved(&registry, &Registry::movedToV3);
        const Result<Registration> joined = await(registry.join("db", {{u"port"_s, 2}}));
        const Resolver web(connection, "web"), db(connection, "db"), legacy(connection, "legacy");
        QVERIFY(joined);
        for (const Resolver *each : {&web, &db, &legacy})
            QTRY_VERIFY(hasCurrentInstanceIn(*each, Api::V2));

        QVERIFY(v2.restartWithoutV2(etcd, 0) && v2.restartWithoutV2(etcd, 1));
        QVERIFY(waitForHeartbeats(registry, 1) && moved.isEmpty());
        QVERIFY(v2.restartWithoutV2(etcd, 2));
        QTRY_VERIFY(hasCurrentInstanceIn(web, Api::V3) && hasCurrentInstanceIn(db, Api::V3));
        QVERIFY(etcd.get(Api::V3, web.pick()->key));
        QTRY_VERIFY2(messageOf(legacy.error()).contains(u"such as npm's"),
                     qPrintable(messageOf(legacy.error())));
        QVERIFY(legacy.isStale() && legacy.pick());

        QVERIFY(await(registry.join("legacy", {{u"port"_s, 3}})));
        QTRY_VERIFY(hasCurrentInstanceIn(legacy, Api::V3));
        QCOMPARE(await(registry.lookup(u"web"_s))->value().api, Api::V3);
        QVERIFY(await(registry.leave(joined->id)));
        QTRY_VERIFY(!db.pick());
        QCOMPARE(moved.size(), 1);
        join.terminate();
        QCOMPARE(join.end().status(), 0);
        QCOMPARE(join.error.count("now use v3"), 1);
        QTRY_VERIFY(!web.pick() && !web.isStale());
    }

    void keepsTheListOfAnNpmService_data() { onlyV2(); }
    void keepsTheListOfAnNpmService()
    {
        if (const QString reason = NpmPeer::whyNot(); !reason.isEmpty())
            QSKIP(qPrintable(reason));
        const V2Switch v2;
        EtcdCluster etcd({.program = v2.program()});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        const QString host = etcd.endpoints().constFirst().authority();
        NpmPeer npm(host);
        QVERIFY(npm.ask({u"join"_s, u"web"_s, QJsonObject{{u"port"_s, 1}}}).isObject());
        Registry registry(host);
        const Result<Registration> own = await(registry.join("db", {}));
        const ResolverCrowd web(host, {u"web"_s}), db(host, {u"db"_s});
        QTRY_VERIFY(web.first().pick());
        const QString key = web.first().pick()->key;
        QVERIFY(own && web.waitForKeys({key}) && db.waitForKeys({own->key}));

        QVERIFY(v2.restartWithoutV2(etcd, 0));
        QTRY_VERIFY(hasCurrentInstanceIn(db.first(), Api::V3));
        QVERIFY(db.waitForKeys({own->key}));
        QTRY_VERIFY(web.isStale());
        QVERIFY(waitForHeartbeats(registry, 1, [&] { return web.isStale(); }));
        QCOMPARE(web.first().pick()->key, key);
    }

    void keepsInstancesThatExpireMeanwhile_data() { onlyV2(); }
    /// npm's heartbeats fail on members without v2, long before the last one is restarted.
    void keepsInstancesThatExpireMeanwhile()
    {
        const V2Switch v2;
        EtcdCluster etcd({.members = 3, .program = v2.program()});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        const QString host = etcd.endpoints().constFirst().authority();
        const auto put = [&etcd](int id, int ttl) {
            return etcd.put(Api::V2, u"services/web/%1"_s.arg(id), R"({"name":"web"})", ttl);
        };
        const Resolver web(host, "web"), pinned(host + "?api=v2"_L1, "web");
        const auto hasKey = [&web](const QString &key) {
            return std::ranges::count(web.instances(), key, &Instance::key) > 0;
        };
        const auto expire = [&](int first, int last) {
            for (int id = first; id <= last; ++id)
                QVERIFY(put(id, 0));
            for (const Resolver *each : {&web, &pinned})
                QTRY_VERIFY(!each->isStale() && each->instances().size() == last - first + 1);
            for (int id = first; id <= last; ++id)
                QVERIFY(put(id, id - first + 1));
            QTRY_VERIFY(!pinned.pick());
        };
        expire(1, 1);
        QTRY_VERIFY(!web.pick() && !web.isStale());

        QVERIFY(v2.restartWithoutV2(etcd, 2) && eventually([&] { return etcd.areAllHealthy(); }));
        bool wasEmpty = false;
        connect(&web, &Resolver::changed, this, [&] { wasEmpty |= !web.pick(); });
        expire(2, 3);
        QTRY_VERIFY(web.isStale() && web.instances().size() == 2);
        QVERIFY2(messageOf(web.error()).startsWith(etcd.endpoints().at(2).toString()),
                 qPrintable(messageOf(web.error())));
        QVERIFY(put(2, 0));
        QTRY_VERIFY(!web.isStale() && web.instances().size() == 1);

        QVERIFY(v2.restartWithoutV2(etcd, 1) && eventually([&] { return etcd.areAllHealthy(); }));
        QVERIFY(put(4, 0));
        QTRY_VERIFY(!web.isStale() && hasKey(u"services/web/4"_s));
        QVERIFY(put(4, 1));
        QTRY_VERIFY(!web.isStale() && !hasKey(u"services/web/4"_s));
        QVERIFY(v2.restartWithoutV2(etcd, 0));
        QTRY_VERIFY(messageOf(web.error()).contains(u"such as npm's"));
        QVERIFY(web.isStale() && !wasEmpty);
        QVERIFY(hasKey(u"services/web/2"_s) && hasKey(u"services/web/4"_s));
    }

    void waitsForAMemberThatCannotBeAsked_data() { onlyV2(); }
    void waitsForAMemberThatCannotBeAsked()
    {
        const V2Switch v2;
        EtcdCluster etcd({.members = 3, .program = v2.program()});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        Registry registry(etcd.connectionString(u"?heartbeat=1"_s));
        Registry pinned(etcd.connectionString(u"?api=v2&heartbeat=1"_s));
        const QSignalSpy moved(&registry, &Registry::movedToV3);
        const Result<Registration> joined = await(registry.join("web", {{u"port"_s, 1}}));
        const Result<Registration> staying = await(pinned.join("web", {{u"port"_s, 2}}));
        const Resolver resolver(etcd.connectionString(), "web");
        QVERIFY(joined && staying);
        QTRY_VERIFY(hasCurrentInstanceIn(resolver, Api::V2));

        QVERIFY(v2.restartWithoutV2(etcd, 0) && v2.restartWithoutV2(etcd, 1) && etcd.kill(2));
        QTRY_VERIFY2(
            messageOf(registry.registrations().constFirst().lastError).contains(u"restart"),
            qPrintable(messageOf(registry.registrations().constFirst().lastError)));
        QTRY_VERIFY2(messageOf(resolver.error()).contains(u"restart"),
                     qPrintable(messageOf(resolver.error())));
        QVERIFY(waitForHeartbeats(registry, 4, [&] { return moved.isEmpty(); }));
        QVERIFY(!etcd.get(Api::V3, joined->key));

        QVERIFY(v2.restartWithoutV2(etcd, 2));
        QTRY_VERIFY(hasCurrentInstanceIn(resolver, Api::V3));
        QVERIFY(waitForHeartbeats(pinned, 2));
        QVERIFY(etcd.get(Api::V3, joined->key) && !etcd.get(Api::V3, staying->key));
    }

    void isNotAnOutageBehindAProxy_data() { onlyV2(); }
    /// A reverse proxy without a route responds as etcd does without v2.
    void isNotAnOutageBehindAProxy()
    {
        EtcdCluster etcd;
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        FakeServer noRoute;
        noRoute.on("/", FakeServer::reply(404, "404 page not found\n", "text/plain"));
        RecordingRelay proxy;
        proxy.setTarget(etcd.endpoints().constFirst().port());
        Registry registry(proxy.url().toString() + "?heartbeat=1"_L1);
        const QSignalSpy moved(&registry, &Registry::movedToV3);
        const Resolver resolver(proxy.url().toString(), "web");
        QVERIFY(await(registry.join("web", {{u"port"_s, 1}})));
        QTRY_VERIFY(hasCurrentInstanceIn(resolver, Api::V2));

        proxy.setTarget(noRoute.url().port());
        QTRY_VERIFY(resolver.isStale());
        QVERIFY(waitForHeartbeats(registry, 4));
        proxy.setTarget(etcd.endpoints().constFirst().port());
        QVERIFY(await(registry.join("web", {{u"port"_s, 2}})));
        QTRY_VERIFY(resolver.instances().size() == 2 && hasCurrentInstanceIn(resolver, Api::V2));
        QVERIFY(moved.isEmpty());
    }

    void isNotARouteThatReturns_data() { onlyV2(); }
    /// The proxy refuses v2, and has its route again when the member is identified through v3.
    void isNotARouteThatReturns()
    {
        EtcdCluster etcd;
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        RecordingRelay proxy;
        proxy.setTarget(etcd.endpoints().constFirst().port());
        Registry registry(proxy.url().toString() + "?heartbeat=1&wire=gateway"_L1);
        const QSignalSpy moved(&registry, &Registry::movedToV3);
        QVERIFY(await(registry.join("web", {{u"port"_s, 1}})));

        proxy.rewrite([hasRoute = false](QByteArray &request) mutable {
            hasRoute |= request.contains("/maintenance/status");
            if (!hasRoute)
                request.replace(" /v2/", " /v0/"); // etcd's 404 is the same as Traefik's
        });
        QTRY_VERIFY(proxy.sent().contains("/maintenance/status"));
        QVERIFY(waitForTtl(etcd, Api::V2, 3s));
        QVERIFY(moved.isEmpty());
    }

    void returnsWithoutAGap_data()
    {
        QTest::addColumn<bool>("startsInV2");
        QTest::newRow("v2, moved") << true;
        QTest::newRow("v2, started without it") << false;
    }
    void returnsWithoutAGap()
    {
        QFETCH(bool, startsInV2);
        const V2Switch v2;
        EtcdCluster etcd({.program = v2.program()});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        QVERIFY(startsInV2 || v2.restartWithoutV2(etcd, 0));
        RecordingRelay relay;
        relay.setTarget(etcd.endpoints().constFirst().port());
        const QString connection = etcd.connectionString();
        Registry registry(relay.url().toString() + "?wire=gateway&heartbeat=1"_L1);
        const QSignalSpy returned(&registry, &Registry::movedToV2);
        const Result<Registration> web = await(registry.join("web", {{u"port"_s, 1}}));
        QVERIFY(web);
        QStringList keys{web->key};
        if (startsInV2) { // as the window registers in the v2 registry
            const auto db = await(registry.join({.name = u"db"_s, .port = 2, .api = Api::V2}));
            QVERIFY(db);
            keys.prepend(db->key);
        }
        const Resolver resolver(connection, "web");
        Seen seen(connection);
        QVERIFY(seen.start());
        const auto isAllIn = [&](Api api) {
            return hasCurrentInstanceIn(resolver, api) && seen.keys() == keys
                   && std::ranges::all_of(seen.now, [api](const auto &each) {
                          return each.second.instance->api == api;
                      });
        };
        QVERIFY(!startsInV2
                || (eventually([&] { return isAllIn(Api::V2); }) && v2.restartWithoutV2(etcd, 0)));
        QTRY_VERIFY(isAllIn(Api::V3));
        bool wasEmpty = false;
        connect(&resolver, &Resolver::changed, this, [&] { wasEmpty |= !resolver.pick(); });

        // While its writes to v2 fail, the client keeps its keys alive in v3.
        relay.dropAlwaysAt("PUT /v2/keys");
        QVERIFY(v2.restartWithV2(etcd, 0));
        QTRY_COMPARE(returned.size(), 1);
        const auto isInV3 = [&] { return etcd.get(Api::V3, web->key).has_value(); };
        QVERIFY(startsInV2 ? waitForHeartbeats(registry, 2, isInV3) : isInV3());
        relay.dropAlwaysAt({});
        QTRY_VERIFY(isAllIn(Api::V2));
        for (const QString &key : std::as_const(keys))
            QTRY_VERIFY(!etcd.get(Api::V3, key) && etcd.get(Api::V2, key));
        QVERIFY(!wasEmpty);
        QVERIFY(await(registry.leaveAll()));
        QTRY_VERIFY(!resolver.pick() && seen.now.empty());
        QCOMPARE(returned.size(), 1);
    }

    void reportsNoMoveAsALoss_data() { onlyV2(); }
    void reportsNoMoveAsALoss()
    {
        const V2Switch v2;
        EtcdCluster etcd({.program = v2.program()});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        TeamMachine machine(etcd.connectionString(u"?ttl=600&heartbeat=1"_s));
        const auto watch = machine.command(u"watch --record --verbose"_s);
        watch->start();
        QTRY_VERIFY(watch->errorSoFar().contains("Watching"));
        const auto count = [&watch](const char *text) {
            return (watch->output += watch->readAllStandardOutput()).count(text);
        };
        Registry registry(machine.connection);
        const Result<Registration> web = await(registry.join("web", {{u"port"_s, 1}}));
        QTRY_COMPARE(count("joined "), 1);

        QVERIFY(web && v2.restartWithoutV2(etcd, 0));
        QTRY_COMPARE(count("joined "), 2);
        QTRY_VERIFY2(machine.run(u"status"_s) == 1 && machine.printed.contains("add api=v3"),
                     machine.printed);
        const QString automatic =
            std::exchange(machine.connection, etcd.connectionString(u"?api=v3"_s));
        QCOMPARE(machine.run(u"status"_s), 0);
        machine.connection = automatic;

        QVERIFY(v2.restartWithV2(etcd, 0));
        QTRY_VERIFY2(machine.run(u"history"_s) == 0 && machine.output.contains("(moved to v2)"),
                     machine.printed);
        QTRY_VERIFY2(watch->errorSoFar().contains("up to date again"), watch->errorSoFar());
        QVERIFY(etcd.put(Api::V3, u"services/last/1"_s, R"({"name":"last"})"));
        QTRY_COMPARE(count(" last"), 1);
        QCOMPARE(count("left ") + count("gone "), 0);
        QVERIFY(await(registry.leaveAll()));
        QTRY_COMPARE(count("left ") + count("gone "), 1);
    }

    void keepsAKeyInV3UntilItIsInV2_data() { onlyV2(); }
    void keepsAKeyInV3UntilItIsInV2()
    {
        const V2Switch v2;
        EtcdCluster etcd({.program = v2.program()});
        QVERIFY2(etcd.start() && etcd.enableAuth(Api::V2, u"app"_s, u"secret"_s)
                     && v2.restartWithoutV2(etcd, 0),
                 qPrintable(etcd.error()));
        Registry registry(etcd.connectionString(u"?ttl=4"_s));
        const Result<Registration> web = await(registry.join("web", {{u"port"_s, 1}}));
        QVERIFY(web && v2.restartWithV2(etcd, 0));
        QTRY_VERIFY(
            messageOf(registry.registrations().constFirst().lastError).contains(u"uthentication"));
        QVERIFY(waitForTtl(etcd, Api::V3, 4s) && etcd.get(Api::V3, web->key));
        std::ignore = await(registry.leaveAll());
        QTRY_VERIFY(!etcd.get(Api::V3, web->key));
    }

    /// Qt hides a restart during a request: it sends the request again on a new connection.
    void checksAfterARepeatedRequest_data() { onlyV2(); }
    void checksAfterARepeatedRequest()
    {
        const V2Switch v2;
        EtcdCluster etcd({.program = v2.program()});
        QVERIFY2(etcd.start() && v2.restartWithoutV2(etcd, 0), qPrintable(etcd.error()));
        RecordingRelay relay;
        relay.setTarget(etcd.endpoints().constFirst().port());
        const auto checks = [&relay] { return relay.sent().count("GET /v2/members"); };
        Registry registry(relay.url().toString()
                          + "?wire=gateway&ttl=7200&heartbeat=1&timeout=60000&deadline=60000"_L1);
        QVERIFY(await(registry.join("web", {{u"port"_s, 1}})) && waitForHeartbeats(registry, 2));
        const qsizetype before = checks();
        relay.dropOnceAt("/lease/keepalive");
        QVERIFY(waitForHeartbeats(registry, 2));
        advanceClock(10s);
        QVERIFY(waitForHeartbeats(registry, 2));
        QCOMPARE(checks(), before + 1);
    }

    void checksSeldomAndStaysAfterAnHour_data() { onlyV2(); }
    void checksSeldomAndStaysAfterAnHour()
    {
        const V2Switch v2;
        EtcdCluster etcd({.program = v2.program()});
        QVERIFY2(etcd.start() && v2.restartWithoutV2(etcd, 0), qPrintable(etcd.error()));
        RecordingRelay relay;
        relay.setTarget(etcd.endpoints().constFirst().port());
        const auto checks = [&relay] { return relay.sent().count("GET /v2/members"); };
        Registry registry(relay.url().toString() + "?wire=gateway&ttl=7200&heartbeat=1"_L1);
        const QSignalSpy returned(&registry, &Registry::movedToV2);
        const QSignalSpy warned(&RegistryAccess::connectionTo(registry, {}).storeChoice(),
                                &StoreChoice::warned);
        const Result<Registration> web = await(registry.join("web", {{u"port"_s, 1}}));
        QVERIFY(web);
        constexpr int minutes = 5;
        for (int step = 0; step < 6 * minutes; ++step) {
            advanceClock(10s);
            QVERIFY(waitForHeartbeats(registry, 1));
        }
        QVERIFY2(checks() >= minutes && checks() <= 2 * minutes, QByteArray::number(checks()));

        advanceClock(1h);
        QVERIFY(v2.restartWithV2(etcd, 0));
        QTRY_COMPARE(warned.size(), 1);
        const qsizetype before = checks();
        advanceClock(1min);
        QTRY_VERIFY(checks() > before);
        QVERIFY(waitForHeartbeats(registry, 2));
        QVERIFY(warned.size() == 1 && returned.isEmpty());
        QVERIFY(etcd.get(Api::V3, web->key) && !etcd.get(Api::V2, web->key));
    }

    void bringsNoDeadInstanceBack_data() { onlyV2(); }
    void bringsNoDeadInstanceBack()
    {
        EtcdCluster etcd({.members = 3, .memberWithoutV2 = 2});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        const Resolver web(etcd.endpoints().constFirst().authority(), "web");
        const auto keyOf = [](int id) { return u"services/web/%1"_s.arg(id); };
        const auto put = [&](int id, int ttl) {
            return etcd.put(Api::V2, keyOf(id), R"({"name":"web"})", ttl);
        };
        const auto has = [&](const QList<int> &ids) {
            return std::ranges::equal(web.instances(), ids, {}, &Instance::key, keyOf);
        };
        QVERIFY(put(1, 0) && put(2, 0));
        QTRY_VERIFY(has({1, 2}) && !web.isStale());
        QVERIFY(put(1, 1));
        QTRY_VERIFY(has({2}));
        QVERIFY(etcd.remove(Api::V2, keyOf(2)));
        QTRY_VERIFY(!has({2}));
        QVERIFY(has({}) && !web.isStale());

        for (const int id : {3, 4}) { // each crashes, and restarts on another port
            QVERIFY(put(id, 0));
            QTRY_VERIFY(has({id}) && !web.isStale());
            QVERIFY(put(id, 1));
            QTRY_VERIFY(web.isStale());
            QVERIFY(has({id}));
        }
    }
};

QTEST_GUILESS_MAIN(TestUpgrade)

} // namespace UpgradeTests

#include "tst_upgrade.moc"
