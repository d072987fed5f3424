// SPDX-License-Identifier: MIT
#include "apitest.h"
#include "await.h"
#include "cli.h"
#include "cluster/connection.h"
#include "cluster/nodes.h"
#include "conditions.h"
#include "etcdcluster.h"
#include "grpcproxy.h"
#include "live/changekinds.h"
#include "live/liveregistry.h"
#include "recordingrelay.h"
#include "registry.h"
#include "resolver.h"
#include "sparelog.h"
#include "testclock.h"
#include "testmain.h"
#include "waiting.h"
#include "wirerows.h"

#include <QJsonArray>
#include <QScopeGuard>
#include <QSignalSpy>
#include <QTest>

#include <csignal>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace SparesTests {

QString onlyHost(const EtcdCluster &etcd, int index, const QString &options)
{
    static const QRegularExpression hosts(u"(?<=://)[^/?]+"_s);
    return etcd.connectionString(options).replace(hosts, etcd.endpoints().at(index).authority());
}

void startWithSpareLog(Cli &cli)
{
    QProcessEnvironment variables = QProcessEnvironment::systemEnvironment();
    variables.insert(u"QT_LOGGING_RULES"_s, u"etcdregistry.transport.info=true"_s);
    cli.setProcessEnvironment(variables);
    cli.start();
}

/// A service and its consumers, each with its own connection to one address.
struct Clients
{
    static constexpr int count = 3;

    explicit Clients(const QString &connection)
        : registry(connection)
        , resolver(connection, "web")
        , live(*ConnectionString::parse(connection))
        , joined(await(registry.join("web", {{u"port"_s, 1}})))
    {
        QObject::connect(&live, &LiveRegistry::statusChanged, &live,
                         [this](const LiveStatus &now) { status = now; });
        QObject::connect(&live, &LiveRegistry::changed, &live, [this](const QList<Change> &all) {
            for (const Change &change : all) {
                losses += int(isGone(change.kind));
                joins += int(change.kind == Change::Kind::Joined);
            }
        });
        live.start();
    }

    [[nodiscard]] bool know(const QList<QUrl> &spares) const
    {
        return joined && eventually([&] {
                   return std::ranges::all_of(
                       spares, [this](const QUrl &each) { return log.accepted(each) >= count; });
               });
    }

    /// Whether heartbeats go on, nothing was lost, and both views show a further instance.
    [[nodiscard]] bool areLive()
    {
        const int expected = int(registry.registrations().size()) + 1;
        if (!waitForHeartbeats(registry, 2)) {
            qWarning("The heartbeats have stopped.");
            return false;
        }
        if (const auto further = await(registry.join("web", {{u"port"_s, expected}})); !further) {
            qWarning() << further.error().message();
            return false;
        }
        const bool isShown = eventually([&] {
            return resolver.instances().size() == expected && !resolver.isStale()
                   && joins == expected - 1 && status.freshness == LiveStatus::Freshness::Live;
        });
        const int rejoins = registry.registrations().constFirst().rejoins;
        if (isShown && losses == 0 && rejoins == 0)
            return true;
        qWarning() << "resolved" << resolver.instances().size() << "stale" << resolver.isStale()
                   << "joins" << joins << "losses" << losses << "rejoins" << rejoins;
        return false;
    }

    SpareLog log;
    Registry registry;
    Resolver resolver;
    LiveRegistry live;
    Result<Registration> joined;
    LiveStatus status;
    int joins = 0;
    int losses = 0;
};

QJsonObject statusOf(EtcdCluster &etcd, int member)
{
    return etcd.post(u"/v3/maintenance/status"_s, {}, member).json();
}

qint64 numberIn(EtcdCluster &etcd, QLatin1StringView field)
{
    return statusOf(etcd, 2)[field].toString().toLongLong();
}

/// Two clusters with the same cluster and member IDs, which etcd derives from the first peer URLs.
/// The members of `real` advertise the client ports of relays.
struct Twins
{
    [[nodiscard]] bool start()
    {
        return twin.start() && connectDirectly(twin) && real.start() && connectDirectly(real)
               && real.areAllHealthy() && twin.areAllHealthy();
    }

    static bool connectDirectly(EtcdCluster &etcd)
    {
        for (int i = 0; i < 3; ++i) {
            const QJsonObject update{
                {u"ID"_s, statusOf(etcd, i)["header"_L1]["member_id"_L1]},
                {u"peerURLs"_s, QJsonArray{etcd.member(i).peerUrl().toString()}}};
            if (!eventually([&] {
                    return etcd.post(u"/v3/cluster/member/update"_s, update).status == 200;
                }))
                return false;
        }
        return true;
    }

    /// Gives both the same leader in the same term. Each transfer begins a new term.
    [[nodiscard]] bool alignLeaders()
    {
        return eventually([this] {
            const bool isRealBehind = numberIn(real, "raftTerm"_L1) < numberIn(twin, "raftTerm"_L1);
            EtcdCluster &behind = isRealBehind ? real : twin, &other = isRealBehind ? twin : real;
            const int own = behind.waitForLeader(), wanted = other.waitForLeader();
            const bool isLevel = numberIn(real, "raftTerm"_L1) == numberIn(twin, "raftTerm"_L1);
            if (isLevel && own == wanted)
                return true;
            if (isLevel)
                other.moveLeader(wanted, 3 - own - wanted);
            else
                behind.moveLeader(own, own == wanted ? (own + 1) % 3 : wanted);
            return false;
        });
    }

    Relays peers;
    Relays advertised;
    EtcdCluster twin{{.members = 3, .peerRoute = through(peers)}};
    EtcdCluster real{
        {.members = 3, .peerRoute = through(peers), .clientRoute = through(advertised)}};
};

class TestSpares : public ApiTest
{
    Q_OBJECT
private Q_SLOTS:
    void surviveTheOnlyHost_data() { addWireRows(); }
    void surviveTheOnlyHost()
    {
        QFETCH(QString, options);
        EtcdCluster etcd({.members = 3});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        const int named = etcd.waitForLeader();
        QList<QUrl> others = etcd.endpoints();
        const QUrl host = others.takeAt(named);
        Clients clients(onlyHost(etcd, named, options + "&heartbeat=1"_L1));
        QVERIFY(clients.know(others));
        QTRY_COMPARE(clients.status.endpoint, host.toString());
        QVERIFY(!clients.status.isOnSpare);

        QVERIFY(etcd.kill(named));
        QVERIFY(clients.areLive());
        QVERIFY(clients.status.isOnSpare && others.contains(QUrl(clients.status.endpoint)));

        QVERIFY(etcd.restart(named));
        QTRY_COMPARE(clients.status.endpoint, host.toString());
        QVERIFY(!clients.status.isOnSpare);
        QTRY_COMPARE(await(clients.registry.list())->endpoint, host.toString());
        QVERIFY(clients.areLive());
    }

    void areFoundAfterABadStart_data() { addWireRows(); }
    void areFoundAfterABadStart()
    {
        QFETCH(QString, options);
        Relays advertised;
        EtcdCluster etcd({.members = 3, .clientRoute = through(advertised)});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        for (RecordingRelay &relay : advertised)
            relay.setTarget(0);
        Clients clients(onlyHost(etcd, 0, options + "&heartbeat=1"_L1));
        QVERIFY(clients.joined && waitForHeartbeats(clients.registry, 4));
        for (const int member : {1, 2})
            advertised.at(member).setTarget(etcd.endpoints().at(member).port());
        QVERIFY(clients.know({advertised[1].url(), advertised[2].url()}));
        QVERIFY(etcd.kill(0));
        QVERIFY(clients.areLive());
    }

    /// The newest etcd has to be asked by a watch, which a busy gateway takes a while to refuse.
    void areVerifiedThroughASlowGateway()
    {
        Relays advertised;
        EtcdCluster etcd(
            {.members = 3, .program = newestEtcd(), .clientRoute = through(advertised)});
        QVERIFY2(etcd.start() && etcd.enableAuth(Api::V3, u"app"_s, u"secret"_s),
                 qPrintable(etcd.error()));
        for (RecordingRelay &relay : advertised)
            relay.delayBodyAfter("POST /v3/watch", std::chrono::milliseconds(400));
        const Clients clients(
            onlyHost(etcd, 0, u"?api=v3&wire=gateway&timeout=10000&deadline=30000"_s)
                .replace("://"_L1, "://app:secret@"_L1));
        QVERIFY(clients.know({advertised[1].url(), advertised[2].url()}));
    }

    void serveAClientThatOnlyLooksUp_data() { stores(); }
    void serveAClientThatOnlyLooksUp()
    {
        QFETCH(Api, api);
        EtcdCluster etcd({.members = 3});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        const SpareLog log;
        Registry registry(onlyHost(etcd, 0, api == Api::V2 ? u"?api=v2"_s : u"?api=v3"_s));
        QVERIFY(await(registry.lookup(u"web"_s)));
        advanceBootClock(std::chrono::seconds(11));
        QVERIFY(await(registry.lookup(u"web"_s)));
        QTRY_VERIFY(log.accepted(etcd.endpoints().at(1)) && log.accepted(etcd.endpoints().at(2)));
        QVERIFY(etcd.kill(0) && etcd.waitForLeader(0) >= 0);
        QVERIFY(await(registry.lookup(u"web"_s)));
    }

    void excludeALearner_data() { onlyV2(); }
    /// The member list of v2 does not show that it is one.
    void excludeALearner()
    {
        EtcdCluster etcd({.members = 2});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        const quint16 peerPort = freePort();
        const QString peer = u"http://127.0.0.1:%1"_s.arg(peerPort);
        const QJsonObject member{{u"peerURLs"_s, QJsonArray{peer}}, {u"isLearner"_s, true}};
        QTRY_COMPARE(etcd.post(u"/v3/cluster/member/add"_s, member).status, 200);
        LocalEtcd learner(
            {.name = u"node3"_s,
             .peerPort = peerPort,
             .initialCluster = u"node1=%1,node2=%2,node3=%3"_s.arg(
                 etcd.member(0).peerUrl().toString(), etcd.member(1).peerUrl().toString(), peer),
             .arguments = {u"--initial-cluster-state"_s, u"existing"_s}});
        learner.start();
        QTRY_VERIFY(learner.isRunning()
                    && etcd.request(Api::V2, "GET", u"/v2/members"_s)
                           .body.contains(learner.clientUrl().toEncoded()));
        Clients clients(onlyHost(etcd, 0, u"?api=v2&heartbeat=1"_s));
        QVERIFY(clients.know({etcd.endpoints().at(1)}) && waitForHeartbeats(clients.registry, 4));
        QCOMPARE(clients.log.accepted(learner.clientUrl()), 0);
    }

    void neverBypassAGrpcProxy_data()
    {
        QTest::addColumn<QString>("options");
        QTest::addColumn<QString>("program");
        if (!ConnectionString::parse(u"host?wire=grpc"_s))
            QSKIP("gRPC is not built");
        QTest::newRow("spares") << QString() << QString();
        QTest::newRow("refresh") << u"&refresh=true"_s << QString();
        QTest::newRow("newest") << u"&api=v3"_s << newestEtcd();
    }
    /// The proxy adds a prefix to all keys, and lists the addresses of the members behind it.
    void neverBypassAGrpcProxy()
    {
        QFETCH(QString, options);
        QFETCH(QString, program);
        Relays advertised;
        EtcdCluster etcd(
            {.members = 3, .v2 = false, .program = program, .clientRoute = through(advertised)});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        QVERIFY(etcd.put(Api::V3, u"services/web/other"_s, R"({"name":"web","url":"other:9"})"));
        GrpcProxy proxy(u"/tenant/"_s);
        QVERIFY(proxy.start(etcd, program));
        Clients clients(proxy.host() + "?ttl=60&heartbeat=1"_L1 + options);
        QVERIFY(clients.joined && waitForHeartbeats(clients.registry, 4));
        QTRY_VERIFY(clients.resolver.pick());

        proxy.kill();
        QTRY_VERIFY(clients.resolver.isStale()
                    && clients.status.freshness == LiveStatus::Freshness::Stale);
        QVERIFY(!await(clients.registry.lookup(u"web"_s)));
        QCOMPARE(clients.resolver.pick()->key, clients.joined->key);
        QVERIFY(proxy.start(etcd, program));
        QVERIFY(clients.areLive());
        QVERIFY(etcd.get(Api::V3, "/tenant/"_L1 + clients.joined->key));
        QVERIFY(!etcd.get(Api::V3, clients.joined->key));
        for (const RecordingRelay &member : advertised)
            QCOMPARE(member.sent(), QByteArray());
    }

    void surviveAHungHost_data() { addWireRows(); }
    void surviveAHungHost()
    {
        QFETCH(QString, options);
        EtcdCluster etcd({.members = 3});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        const int named = etcd.waitForLeader();
        Clients clients(onlyHost(etcd, named, options + "&ttl=20&heartbeat=2"_L1));
        QVERIFY(clients.know(
            {etcd.endpoints().at((named + 1) % 3), etcd.endpoints().at((named + 2) % 3)}));
        etcd.suspend(named);
        QVERIFY(clients.areLive());
    }

    void surviveTheReplacementOfAllMembers_data() { addWireRows(); }
    void surviveTheReplacementOfAllMembers()
    {
        QFETCH(QString, options);
        EtcdCluster etcd({.members = 3});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        Clients clients(onlyHost(etcd, 0, options));
        QVERIFY(clients.know(etcd.endpoints().sliced(1)));
        for (int member = 0; member < 3; ++member)
            QVERIFY(etcd.replace(member) && etcd.areAllHealthy());
        QVERIFY(clients.areLive());
        QVERIFY(etcd.endpoints().contains(QUrl(clients.status.endpoint)));
    }

    void surviveReplacementsThatTheClientMissed_data() { stores(); }
    void surviveReplacementsThatTheClientMissed()
    {
        QFETCH(Api, api);
        EtcdCluster etcd({.members = 3});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        const QString options = api == Api::V2 ? u"?api=v2&ttl=600"_s : u"?api=v3&ttl=600"_s;
        Cli join({u"-e"_s, onlyHost(etcd, 0, options), u"join"_s, u"web"_s});
        startWithSpareLog(join);
        QTRY_COMPARE(join.errorSoFar().count("is a spare"), 2);
        QCOMPARE(::kill(pid_t(join.processId()), SIGSTOP), 0);
        QVERIFY(etcd.replace(0) && etcd.areAllHealthy() && etcd.replace(1) && etcd.areAllHealthy());
        QCOMPARE(::kill(pid_t(join.processId()), SIGCONT), 0);
        Registry other(onlyHost(etcd, 2, options));
        QVERIFY(*await(other.lookup(u"web"_s)));
        join.terminate();
        QCOMPARE(join.end().status(), 0);
        QVERIFY(!*await(other.lookup(u"web"_s)));
    }

    void areVerifiedWithoutCredentials_data()
    {
        addWireRows();
        QTest::newRow("TLS") << Api::V3 << u"?api=v3"_s;
    }
    /// The newest etcd reports its status and its members only to users.
    void areVerifiedWithoutCredentials()
    {
        QFETCH(Api, api);
        QFETCH(QString, options);
        EtcdCluster etcd({.members = 3,
                          .tls = QTest::currentDataTag() == "TLS"_ba,
                          .program = api == Api::V3 ? newestEtcd() : QString()});
        QVERIFY2(etcd.start() && etcd.enableAuth(api, u"app"_s, u"secret"_s),
                 qPrintable(etcd.error()));
        Clients clients(onlyHost(etcd, 0, options + "&ttl=20&heartbeat=1"_L1)
                            .replace("://"_L1, "://app:secret@"_L1));
        QVERIFY(clients.know(etcd.endpoints().sliced(1)));
        QVERIFY(etcd.kill(0));
        QVERIFY(clients.areLive());
    }

    void excludeATwinCluster_data()
    {
        QTest::addColumn<Api>("api");
        QTest::addColumn<bool>("comesLater");
        QTest::addColumn<bool>("isAhead");
        for (const auto &[name, api] : {std::pair("v2", Api::V2), std::pair("v3", Api::V3)}) {
            QTest::addRow("%s", name) << api << false << true;
            QTest::addRow("%s, later and behind", name) << api << true << false;
            QTest::addRow("%s, later and ahead", name) << api << true << true;
        }
    }
    /// The twin has the second member's address, from the start or after that was accepted.
    void excludeATwinCluster()
    {
        QFETCH(Api, api);
        QFETCH(bool, comesLater);
        QFETCH(bool, isAhead);
        Twins both;
        QVERIFY(both.start() && both.alignLeaders());
        EtcdCluster &real = both.real, &twin = both.twin;
        QCOMPARE(statusOf(twin, 1)["header"_L1]["cluster_id"_L1],
                 statusOf(real, 1)["header"_L1]["cluster_id"_L1]);
        QCOMPARE(statusOf(twin, 1)["header"_L1]["member_id"_L1],
                 statusOf(real, 1)["header"_L1]["member_id"_L1]);
        QVERIFY(real.enableAuth(api, u"app"_s, u"secret"_s));
        for (int i = 0; i < 100; ++i)
            QVERIFY((isAhead ? twin : real).put(api, u"other/%1"_s.arg(i), "data"));
        const qint64 written = numberIn(twin, "raftIndex"_L1);
        RecordingRelay &address = both.advertised[1];
        if (!comesLater)
            address.setTarget(twin.endpoints().at(1).port());

        const QString options = api == Api::V2 ? u"?api=v2"_s : u"?api=v3&wire=gateway"_s;
        // v2 hashes the password of each request. On a busy machine the usual timeout would send
        // the clients to the spare before it becomes the twin.
        Clients clients(
            onlyHost(real, 0, options + "&ttl=300&heartbeat=1&timeout=20000&deadline=30000"_L1)
                .replace("://"_L1, "://app:secret@"_L1));
        QVERIFY(clients.know({both.advertised[2].url()}));
        if (comesLater) {
            QVERIFY(clients.know({address.url()}));
            QVERIFY2(!address.sent().contains("Basic "), "The spare is in use already.");
            address.setTarget(twin.endpoints().at(1).port());
            const int leader = real.waitForLeader();
            QVERIFY(real.moveLeader(leader, leader == 1 ? 2 : 1));
        }
        clients.registry.setNodesInterval(std::chrono::seconds(1)); // as the window does
        QVERIFY(await(clients.registry.members()));
        QVERIFY(real.kill(0));
        if (comesLater && isAhead) { // two members disagree, and nothing shows which is ours
            QTRY_VERIFY(clients.resolver.isStale());
            QVERIFY(waitForHeartbeats(clients.registry, 2));
        } else {
            QVERIFY(clients.areLive());
        }
        QVERIFY(!address.sent().isEmpty());
        for (const char *harm : {"secret", "Basic ", "/kv/", "/lease/", "/v2/keys"})
            QVERIFY2(!address.sent().contains(harm), harm);
        QCOMPARE(numberIn(twin, "raftIndex"_L1), written);
    }

    /// --force-new-cluster keeps the IDs and the data, so it has reached whatever we saw.
    void excludeAMemberThatWentItsOwnWay_data() { stores(); }
    void excludeAMemberThatWentItsOwnWay()
    {
        QFETCH(Api, api);
        EtcdCluster etcd({.members = 3});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        Clients clients(
            onlyHost(etcd, 0, api == Api::V2 ? u"?api=v2&ttl=2"_s : u"?api=v3&ttl=2"_s));
        QVERIFY(clients.know(etcd.endpoints().sliced(1)));
        QVERIFY(etcd.kill(0) && etcd.kill(1) && etcd.kill(2));
        LocalEtcd alone({.name = u"node2"_s,
                         .clientPort = quint16(etcd.endpoints().at(1).port()),
                         .peerPort = quint16(etcd.member(1).peerUrl().port()),
                         .arguments = {u"--force-new-cluster"_s, u"--data-dir"_s,
                                       etcd.member(1).folder() + "/data"_L1}});
        const QSignalSpy started(&alone, &LocalEtcd::started);
        alone.start();
        QTRY_COMPARE(started.size(), 1);
        for (int i = 0; i < 100; ++i)
            QVERIFY(etcd.request(api, api == Api::V2 ? "PUT" : "POST",
                                 api == Api::V2 ? u"/v2/keys/other"_s : u"/v3/kv/put"_s,
                                 api == Api::V2 ? "value=1" : R"({"key":"eA=="})", 1)
                        .status
                    < 300);
        QVERIFY(waitForHeartbeats(clients.registry, 4));
        QVERIFY(!await(clients.registry.list()));
        QVERIFY(clients.resolver.isStale());
    }

    void areNotContactedWithoutNeed()
    {
        Relays advertised;
        EtcdCluster etcd({.members = 3, .clientRoute = through(advertised)});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        const auto wasContacted = [](const RecordingRelay &each) { return !each.sent().isEmpty(); };
        for (const char *line : {"join web -p 1 --write-only", "list", "lookup web", "export",
                                 "wait web --for 0", "wait web", "leave web --dry-run"}) {
            Cli cli(QStringList{u"-e"_s, onlyHost(etcd, 0, u"?ttl=600"_s)}
                    + QString::fromLatin1(line).split(u' '));
            QCOMPARE(cli.runAside().status(), 0);
            QVERIFY2(std::ranges::none_of(advertised, wasContacted), line);
        }
        Clients named(onlyHost(etcd, 0, u"?refresh=false&heartbeat=0.5"_s));
        QVERIFY(named.joined && waitForHeartbeats(named.registry, 4));
        QVERIFY(std::ranges::none_of(advertised, wasContacted));
        QVERIFY(etcd.kill(0));
        QCOMPARE(await(named.registry.list()).error().code, Error::Code::Unreachable);
    }

    void areFoundAfterTheMembersWereNotServed()
    {
        EtcdCluster etcd({.members = 3});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        RecordingRelay proxy;
        proxy.setTarget(etcd.endpoints().constFirst().port());
        const SpareLog log;
        Connection connection(
            *ConnectionString::parse(proxy.url().toString() + "?api=v2&wire=gateway"_L1));
        Nodes nodes(connection);
        const auto close = qScopeGuard([&connection] { connection.close(); });
        QVERIFY(await(connection.open()));
        proxy.rewrite([](QByteArray &sent) { sent.replace(" /v", " /x"); }); // a 404 for both APIs
        nodes.learnSpares();
        QTRY_VERIFY(!nodes.followsMembership());
        const auto listings = [&proxy] { return proxy.sent().count("/v2/members"); };
        const qsizetype before = listings();
        advanceClock(std::chrono::seconds(30));
        QVERIFY(!nodes.followsMembership() && listings() == before);
        advanceClock(std::chrono::seconds(35));
        QTRY_VERIFY(listings() > before && !nodes.followsMembership());
        QCOMPARE(listings(), before + 1);

        proxy.rewrite({});
        advanceClock(std::chrono::seconds(65));
        QTRY_COMPARE(log.accepted(etcd.endpoints().at(1)), 1);
        QVERIFY(nodes.followsMembership());
    }

    void commandsReportThatTheNamedHostsHaveGone()
    {
        EtcdCluster etcd({.members = 3});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        const QList<QUrl> first = etcd.endpoints();
        const QStringList named{
            u"-e"_s, u"%1,localhost:%2?api=v3"_s.arg(first[0].authority()).arg(first[1].port())};
        Cli join(named + u"join web -p 1"_s.split(u' '));
        Cli recorder(named + u"watch --record"_s.split(u' '));
        startWithSpareLog(join);
        startWithSpareLog(recorder);
        const auto bothUse = [&](int member) {
            const QByteArray text = etcd.endpoints().at(member).toEncoded() + "\") is a spare";
            return join.errorSoFar().contains(text) && recorder.errorSoFar().contains(text);
        };
        const QByteArray warning = "next start";
        QTRY_VERIFY(bothUse(2));
        QVERIFY(etcd.replace(0) && etcd.areAllHealthy());
        QTRY_VERIFY(bothUse(0));
        QVERIFY(!join.errorSoFar().contains(warning) && !recorder.errorSoFar().contains(warning));
        for (const int member : {1, 2}) {
            QVERIFY(etcd.replace(member) && etcd.areAllHealthy());
            QTRY_VERIFY(bothUse(member));
        }
        for (Cli *each : {&join, &recorder}) {
            const QStringList lines = QString::fromUtf8(each->errorSoFar())
                                          .split(u'\n')
                                          .filter(QLatin1StringView(warning));
            QVERIFY2(lines.size() == 1 && lines[0].contains(etcd.endpoints().at(0).authority()),
                     each->errorSoFar());
        }
    }

    void serveTheCommands_data() { stores(); }
    void serveTheCommands()
    {
        QFETCH(Api, api);
        EtcdCluster etcd({.members = 3});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        const QString options = api == Api::V2 ? u"?api=v2"_s : u"?api=v3"_s;
        const auto command = [&](const QString &line) {
            return QStringList{u"-e"_s, onlyHost(etcd, 0, options)} + line.split(u' ');
        };
        Cli join(command(u"join web -p 1"_s)), watch(command(u"watch db --until joined"_s)),
            wait(command(u"wait db"_s));
        for (Cli *each : {&join, &watch, &wait})
            startWithSpareLog(*each);
        QTRY_VERIFY(join.errorSoFar().count("is a spare") == 2
                    && watch.errorSoFar().count("is a spare") == 2
                    && wait.errorSoFar().count("is a spare") == 4); // its session has two clients
        QVERIFY(etcd.kill(0));
        Registry other(onlyHost(etcd, 1, options));
        QVERIFY(await(other.join("db", {})));
        QCOMPARE(watch.end().status(), 0);
        QCOMPARE(wait.end().status(), 0);
        QVERIFY(*await(other.lookup(u"web"_s)));
        join.terminate();
        QCOMPARE(join.end().status(), 0);
        QVERIFY(!*await(other.lookup(u"web"_s)));
    }
};

QTEST_GUILESS_MAIN(TestSpares)

} // namespace SparesTests

#include "tst_spares.moc"
