// SPDX-License-Identifier: MIT
#include "await.h"
#include "cli.h"
#include "conditions.h"
#include "etcdcluster.h"
#include "measure.h"
#include "peer.h"
#include "recordingrelay.h"
#include "registry.h"
#include "resolver.h"

#include <QCoreApplication>
#include <QElapsedTimer>
#include <QTemporaryDir>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

constexpr int instanceCount = 100;

/// The median of nine rounds, in microseconds for each call.
template <typename Call>
static double timeOf(int calls, Call call)
{
    std::vector<double> rounds(9);
    for (double &microseconds : rounds) {
        QElapsedTimer timer;
        timer.start();
        for (int i = 0; i < calls; ++i)
            call();
        microseconds = double(timer.nsecsElapsed()) / 1000 / calls;
    }
    return median(rounds);
}

static qsizetype requestsThrough(const RecordingRelay &relay)
{
    return relay.sent().count(" HTTP/1.1\r\n");
}

static bool measurePicks(EtcdCluster &etcd, const QString &api, NpmPeer &npm)
{
    const QString connection = etcd.connectionString("?api="_L1 + api);
    const Resolver resolver(connection, "web");
    Registry registry(connection);
    if (!runUntil([&] { return resolver.instances().size() == instanceCount; }, 30s))
        return false;
    const double pick = timeOf(100'000, [&] { resolver.pick(); });
    QList<std::pair<QString, double>> peers{
        {u"lookup()"_s, timeOf(50, [&] { std::ignore = await(registry.lookup(u"web"_s)); })}};
    if (api == "v2"_L1)
        peers.append({u"npm"_s, timeOf(50, [&] { npm.ask({u"lookup"_s, u"web"_s}); })});
    bool isMet = true;
    for (const auto &[peer, time] : std::as_const(peers)) {
        Line(u"resolver-pick"_s)
            .add("api", api)
            .add("peer", peer)
            .value(time / pick, "times as fast", u"target"_s, 1000)
            .add("pick_us", pick, 3)
            .add("peer_us", time)
            .print();
        isMet &= time >= 1000 * pick;
    }
    return isMet;
}

/// Counts HTTP requests at a relay, and gRPC calls at etcd. The only other gRPC calls are those of
/// the gateway and of the heartbeats.
static bool measureIdleCalls(EtcdCluster &etcd, int others)
{
    constexpr auto time = 60s;
    std::array<RecordingRelay, 2> relays;
    for (RecordingRelay &relay : relays)
        relay.setTarget(etcd.endpoints().constFirst().port());
    const Resolver v2(relays[0].url().toString() + "?api=v2"_L1, "web");
    const Resolver gateway(relays[1].url().toString() + "?api=v3&wire=gateway"_L1, "web");
    const Resolver grpc(etcd.endpoints().constFirst().toString() + "?api=v3"_L1, "web");
    const auto counts = [&] {
        double started = 0;
        for (int member = 0; member < 3; ++member)
            started += metricOf(etcd, "grpc_server_started_total", member);
        const auto ofGateway = double(requestsThrough(relays[1]));
        return std::array{double(requestsThrough(relays[0])), ofGateway,
                          started - ofGateway - callsOf(etcd, "LeaseKeepAlive")};
    };
    run(9s);
    const auto before = counts();
    run(time);
    const auto after = counts();
    bool isMet = v2.pick() && gateway.pick() && grpc.pick();
    for (size_t i = 0; const QString &wire : {u"v2"_s, u"gateway"_s, u"grpc"_s}) {
        const double calls = (after.at(i) - before.at(i)) * 5s / time;
        Line(u"resolver-idle"_s)
            .add("wire", wire)
            .add("other_services", others, 0)
            .value(calls, "calls in 5 s", u"target"_s, 1)
            .print();
        isMet &= calls <= 1;
        ++i;
    }
    return isMet;
}

/// The median of nine runs: a busy machine adds retries, and an early exit cuts probes short.
static double requestsOf(const QString &program, const QStringList &arguments,
                         RecordingRelay &relay, int port)
{
    std::vector<double> runs(9);
    for (double &requests : runs) {
        const QTemporaryDir home;
        qputenv("XDG_DATA_HOME", home.path().toUtf8());
        relay.setTarget(port);
        Cli cli(arguments);
        cli.setProgram(program);
        cli.runAside();
        requests = double(requestsThrough(relay));
    }
    return median(runs);
}

static bool measureCommands(const QString &baseline)
{
    RecordingRelay relay; // all members advertise it, so it sees every request
    EtcdCluster etcd({.members = 3, .clientRoute = [&](quint16) { return relay.serverPort(); }});
    if (!etcd.start())
        return false;
    bool isMet = true;
    for (const QString &options : {u"?api=v2&ttl=600"_s, u"?api=v3&wire=gateway&ttl=600"_s}) {
        for (const QString &line : {u"join web -p 1 --write-only"_s, u"list"_s, u"lookup web"_s,
                                    u"lookup none"_s, u"export"_s, u"status"_s, u"wait web"_s,
                                    u"members"_s, u"detect"_s, u"leave web --dry-run"_s}) {
            const QStringList arguments =
                QStringList{u"-e"_s, u"localhost:%1"_s.arg(relay.serverPort()) + options}
                + line.split(u' ');
            const int port = etcd.endpoints().constFirst().port();
            const double ours = requestsOf(programPath("etcd-registry"), arguments, relay, port);
            const double theirs = requestsOf(baseline, arguments, relay, port);
            Line(u"one-shot-requests"_s)
                .add("command", line + u' ' + options)
                .value(ours, "requests", u"baseline"_s, theirs)
                .print();
            isMet &= ours <= theirs;
        }
    }
    return isMet;
}

int main(int argc, char *argv[])
{
    const QCoreApplication application(argc, argv);
    if (const QString reason = NpmPeer::whyNot(); !reason.isEmpty())
        return fail(reason);
    bool isMet = true;
    if (const QString baseline = qEnvironmentVariable("BASELINE_COMMAND"); !baseline.isEmpty())
        isMet = measureCommands(baseline);
    EtcdCluster etcd({.members = 3});
    if (!etcd.start())
        return fail(etcd.error());
    NpmPeer npm(etcd.endpoints().constFirst().authority());
    Registry v2(etcd.connectionString(u"?api=v2&ttl=600&refresh=false"_s));
    Registry v3(etcd.connectionString(u"?api=v3&ttl=600&refresh=false"_s));
    for (int port = 1; port <= instanceCount; ++port) {
        const QJsonObject fields{{u"port"_s, port}};
        if (!npm.ask({u"join"_s, u"web"_s, fields}).isObject() || !await(v3.join("web", fields)))
            return fail(u"Could not register the instances."_s);
    }
    isMet &= measurePicks(etcd, u"v2"_s, npm);
    isMet &= measurePicks(etcd, u"v3"_s, npm);
    isMet &= measureIdleCalls(etcd, 0);
    constexpr int others = 1000;
    for (int i = 0; i < others; ++i) {
        if (!await(v2.join(u"other%1"_s.arg(i), {})) || !await(v3.join(u"other%1"_s.arg(i), {})))
            return fail(u"Could not register the other services."_s);
    }
    isMet &= measureIdleCalls(etcd, others);
    return isMet ? 0 : 1;
}
