// SPDX-License-Identifier: MIT
#include "base/connectionstring.h"
#include "checkedserver.h"
#include "fakeserver.h"
#include "fill.h"
#include "measure.h"
#include "plainhttp.h"
#include "teamfixture.h"

#include <QCoreApplication>
#include <QElapsedTimer>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

static QString connectionTo(const EtcdCluster &etcd, Api api)
{
    return etcd.connectionString(api == Api::V2 ? u"?api=v2"_s : u"?api=v3"_s);
}

static QString nameOf(Api api)
{
    return api == Api::V2 ? u"v2"_s : u"v3"_s;
}

static bool measureIdleSidecars(const EtcdCluster &etcd)
{
    constexpr auto time = 60s;
    CheckedServer server;
    server.start();
    QList<std::tuple<Api, QString, std::shared_ptr<Held>>> sidecars;
    for (const Api api : {Api::V2, Api::V3}) {
        for (const QString &check : {u"--check"_s, u"--check-path=/healthz"_s, u"--check-grpc"_s,
                                     u"--check-command=true"_s}) {
            // etcd has a gRPC health service.
            const int port =
                check.endsWith(u"grpc") ? etcd.endpoints().constFirst().port() : server.port;
            sidecars.emplaceBack(
                api, check,
                std::make_shared<Held>(QStringList{u"-e"_s, connectionTo(etcd, api), u"join"_s,
                                                   u"idle%1"_s.arg(sidecars.size()), u"-h"_s,
                                                   u"127.0.0.1:%1"_s.arg(port), check}));
        }
    }
    run(15s);
    QList<std::chrono::nanoseconds> before;
    for (const auto &[api, check, held] : std::as_const(sidecars))
        before += cpuTimeOf(held->cli.processId());
    run(time);
    for (const auto &[api, check, held] : std::as_const(sidecars)) {
        const std::chrono::duration<double> used =
            cpuTimeOf(held->cli.processId()) - before.takeFirst();
        if (!held->joined || held->end(SIGINT) != 0)
            return false;
        Line(u"checks"_s)
            .add("task", u"idle sidecar"_s)
            .add("api", nameOf(api))
            .add("check", check)
            .value(100 * used / time, "% of a core", u"target"_s, 0.1)
            .print();
    }
    return true;
}

/// From the crash of a wrapped server until etcd no longer has its key, in ms; negative: it failed.
static double timeToDeletion(const EtcdCluster &etcd, Api api, const QString &program)
{
    const CheckedServer server;
    const Service service{.name = u"crash"_s, .hostname = u"127.0.0.1"_s, .port = server.port};
    const QByteArray key = nativeLayout().encode(service)->key.toUtf8();
    Cli wrapper({u"-e"_s, connectionTo(etcd, api), u"join"_s, service.name, u"-h"_s,
                 u"127.0.0.1:%1"_s.arg(server.port), u"--"_s, CheckedServer::program()});
    wrapper.setProgram(program);
    wrapper.setWorkingDirectory(server.folder.path());
    wrapper.start();
    PlainHttp http(etcd.endpoints().constFirst());
    const auto exists = [&] {
        return api == Api::V2
                   ? http.ask({"GET", "/v2/keys/" + key, {}}).status == 200
                   : http.ask({"POST", "/v3/kv/range", R"({"key":")" + key.toBase64() + R"("})"})
                         .body.contains("kvs");
    };
    if (!runUntil(exists, 10s))
        return -1;
    run(200ms);
    QElapsedTimer timer;
    timer.start();
    if (!server.send(SIGKILL))
        return -1;
    while (exists()) {
        if (timer.hasExpired(5000))
            return -1;
    }
    return double(timer.nsecsElapsed()) / 1e6;
}

static bool measureCrashes(const EtcdCluster &etcd, Api api)
{
    const QString ours = programPath("etcd-registry");
    const QString baseline = qEnvironmentVariable("BASELINE_COMMAND", ours);
    std::vector<double> now, before;
    for (int i = 0; i < 15; ++i) {
        now.push_back(timeToDeletion(etcd, api, ours));
        before.push_back(timeToDeletion(etcd, api, baseline));
    }
    Line(u"checks"_s)
        .add("task", u"crash until the key is gone"_s)
        .add("api", nameOf(api))
        .add("max_ms", std::ranges::max(now))
        .value(median(now), "ms", u"baseline"_s, median(before))
        .print();
    return std::ranges::min(now) > 0 && std::ranges::min(before) > 0;
}

/// The median time in seconds; negative: it failed.
static double timeToProbe(int count, const QString &line)
{
    FakeServer server;
    server.on("/", FakeServer::reply(200, "ok"));
    EtcdCluster etcd({.v2 = false});
    QList<Layout::Record> records;
    for (int i = 0; i < count; ++i) {
        records += *nativeLayout().encode(
            {.name = u"s%1"_s.arg(i), .hostname = u"127.0.0.1"_s, .port = server.url().port()});
    }
    if (!etcd.start()
        || !fill(*ConnectionString::parse(etcd.connectionString()), Api::V3, records, 3600))
        return -1;
    TeamMachine machine(etcd.connectionString());
    std::vector<double> seconds;
    for (int i = 0; i < 3; ++i) {
        QElapsedTimer timer;
        timer.start();
        if (machine.run(line) != 0 || machine.output.count("Reachable") != count)
            return -1;
        seconds.push_back(double(timer.nsecsElapsed()) / 1e9);
    }
    return median(seconds);
}

int main(int argc, char *argv[])
{
    const QCoreApplication application(argc, argv);
    EtcdCluster etcd;
    if (!etcd.start())
        return fail(etcd.error());
    if (!measureIdleSidecars(etcd) || !measureCrashes(etcd, Api::V2)
        || !measureCrashes(etcd, Api::V3))
        return fail(u"join has failed"_s);
    for (const QString &line : {u"probe"_s, u"probe --path /healthz"_s}) {
        const double small = timeToProbe(500, line), large = timeToProbe(5000, line);
        if (small < 0 || large < 0)
            return fail(line + u" has failed"_s);
        Line(u"checks"_s).add("task", line).value(large, "s", u"500 instances"_s, small).print();
    }
    return 0;
}
