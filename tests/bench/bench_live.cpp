// SPDX-License-Identifier: MIT
#include "await.h"
#include "base/connectionstring.h"
#include "beatrecord.h"
#include "etcd/apiv3.h"
#include "etcd/storev3.h"
#include "etcd/watch.h"
#include "etcdcluster.h"
#include "fill.h"
#include "http/grpc.h"
#include "http/transport.h"
#include "leasefleet.h"
#include "loads.h"
#include "measure.h"
#include "serverlist.h"

#include <QCoreApplication>
#include <QElapsedTimer>
#include <QJsonDocument>
#include <QProcess>
#include <QTemporaryDir>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr auto longest = 6min;

QString program(const QString &name)
{
    return QCoreApplication::applicationDirPath() + u'/' + name;
}

QString apiName(Api api)
{
    return api == Api::V2 ? u"v2"_s : u"v3"_s;
}

QString number(int number)
{
    return QString::number(number);
}

/// What a process of ours has to say; null: it failed, and has said why.
QJsonObject answerOf(QProcess &process)
{
    if (!runUntil([&] { return process.state() == QProcess::NotRunning; }, longest)
        || process.exitStatus() != QProcess::NormalExit || process.exitCode() != 0)
        return {};
    return QJsonDocument::fromJson(process.readAllStandardOutput()).object();
}

QJsonObject window(const QStringList &arguments)
{
    QProcess process;
    process.setProcessChannelMode(QProcess::ForwardedErrorChannel);
    process.start(program(u"bench_window"_s), arguments);
    return answerOf(process);
}

/// An etcd that has nothing in it but the instances.
struct Filled
{
    EtcdCluster etcd;
    QString connection; ///< of the namespace that they are in
    QUrl endpoint;
    bool done = false;

    Filled(Api api, int instances, int ttl = 0)
    {
        if (!etcd.start()) {
            fail(etcd.error());
            return;
        }
        connection = etcd.connectionString(u"/load?api="_s + apiName(api));
        endpoint = etcd.endpoints().first();
        done = instances == 0 || fill(*ConnectionString::parse(connection), api, instances, ttl);
        if (!done)
            fail(u"the instances could not be written"_s);
    }
};

/// Seconds for reading the answer to a listing and nothing else: v2's by HTTP/1.1, v3's by gRPC.
std::optional<double> rawRead(Api api, const QUrl &endpoint)
{
    QElapsedTimer timer;
    if (api == Api::V2) {
        timer.start();
        if (PlainHttp(endpoint).ask(listRequest(api, "services/load/")).status != 200)
            return {};
        return double(timer.nsecsElapsed()) / 1e9;
    }
    const HttpRequest range =
        ApiV3::requestOf(ApiV3::range, {{ApiV3::Range::key, QByteArray("services/load/")},
                                        {ApiV3::Range::end, QByteArray("services/load0")}});
    QProcess curl;
    curl.setStandardOutputFile(QProcess::nullDevice());
    timer.start();
    curl.start(u"curl"_s,
               {u"-sSf"_s, u"--http2-prior-knowledge"_s, u"-H"_s,
                u"content-type: application/grpc"_s, u"-H"_s, u"te: trailers"_s, u"--data-binary"_s,
                u"@-"_s, endpoint.toString() + QString::fromLatin1(range.grpcMethod)});
    curl.write(Grpc::framed(range.grpcMessage));
    curl.closeWriteChannel();
    if (!curl.waitForFinished(60000) || curl.exitCode() != 0)
        return {};
    return double(timer.nsecsElapsed()) / 1e9;
}

int list(Api api, int instances)
{
    const Filled filled(api, instances);
    if (!filled.done)
        return 1;
    constexpr int runs = 5;
    std::vector<double> raw, ours;
    double stall = 0, stallCpu = 0, baseline = 0, rss = 0, peak = 0;
    for (int run = 0; run < runs; ++run) { // in turns, so that a busy machine is busy for both
        const std::optional<double> seconds = rawRead(api, filled.endpoint);
        if (!seconds)
            return fail(u"the raw read failed"_s);
        raw.push_back(*seconds);
        const QJsonObject answer = window({u"list"_s, filled.connection, number(instances)});
        if (answer.isEmpty())
            return 1;
        ours.push_back(answer["seconds"_L1].toDouble());
        stall = std::max(stall, answer["stall"_L1].toDouble());
        stallCpu = std::max(stallCpu, answer["stall_cpu"_L1].toDouble());
        baseline = std::max(baseline, answer["baseline"_L1].toDouble());
        rss = std::max(rss, answer["rss"_L1].toDouble());
        peak = std::max(peak, answer["peak"_L1].toDouble());
    }
    Line(u"list-100k-"_s + apiName(api))
        .value(median(ours), "s", api == Api::V2 ? u"raw HTTP read"_s : u"raw gRPC read"_s,
               median(raw))
        .add("instances", instances, 0)
        .add("stall_ms", stall)
        .add("stall_cpu_ms", stallCpu)
        .add("stall_baseline_ms", baseline)
        .add("rss_mib", rss, 0)
        .add("peak_rss_mib", peak, 0)
        .print();
    return 0;
}

/// Each with two endpoints, as Kratos registers a service that speaks both gRPC and HTTP.
QList<Layout::Record> kratosRecords(int count)
{
    QList<Layout::Record> records;
    records.reserve(count);
    for (int i = 0; i < count; ++i) {
        const QString service = u"service-%1"_s.arg(i % 20, 2, 10, '0'_L1);
        const QString host = u"10.%1.%2.%3"_s.arg(i >> 16).arg(i >> 8 & 255).arg(i & 255);
        const QString value = u"{\"id\":\"%1\",\"name\":\"%2\",\"version\":\"2.4.1\","
                              "\"metadata\":{\"zone\":\"eu-1a\"},"
                              "\"endpoints\":[\"grpc://%3:9000\",\"http://%3:8000\"]}"_s;
        records.append({u"/microservices/%1/%2"_s.arg(service, number(i)),
                        value.arg(number(i), service, host).toUtf8()});
    }
    return records;
}

/// Another framework's instances against as many of our own format.
int listLayout(int instances)
{
    const Filled filled(Api::V3, instances);
    if (!filled.done)
        return 1;
    const ConnectionString native = *ConnectionString::parse(filled.connection);
    if (!fill(native, Api::V3, kratosRecords(instances)))
        return fail(u"the instances could not be written"_s);
    const QString kratos =
        filled.etcd.connectionString(u"?api=v3&layout=kratos&root=/microservices"_s);
    constexpr int runs = 5;
    std::vector<double> ours, others;
    for (int run = 0; run < runs; ++run) {
        for (const auto &[connection, seconds] :
             {std::pair(filled.connection, &ours), std::pair(kratos, &others)}) {
            const QJsonObject answer = window({u"list"_s, connection, number(instances)});
            if (answer.isEmpty())
                return 1;
            seconds->push_back(answer["seconds"_L1].toDouble());
        }
    }
    Line(u"list-kratos"_s)
        .value(median(others), "s", u"as many of the native layout"_s, median(ours))
        .add("instances", instances, 0)
        .print();
    return 0;
}

int burst(int instances, int changes)
{
    const Filled filled(Api::V3, instances);
    if (!filled.done)
        return 1;
    const QJsonObject answer =
        window({u"burst"_s, filled.connection, number(instances), program(u"bench_live"_s),
                u"burst-load"_s, filled.endpoint.toString(), number(instances), number(changes)});
    if (answer.isEmpty())
        return 1;
    const double seconds = answer["load_seconds"_L1].toDouble();
    Line(u"watch-burst"_s)
        .value(answer["seconds"_L1].toDouble(), "s", u"target"_s, 1)
        .add("changes", changes, 0)
        .add("changes_per_second", changes / seconds, 0)
        .add("stall_ms", answer["stall"_L1].toDouble())
        .add("stall_cpu_ms", answer["stall_cpu"_L1].toDouble())
        .add("stall_baseline_ms", answer["baseline"_L1].toDouble())
        .add("cpu_seconds", answer["cpu_seconds"_L1].toDouble())
        .add("instances", answer["instances"_L1].toDouble(), 0)
        .print();
    return 0;
}

/// Until a watch that begins before so many changes has told them all. They were written 100 to a
/// transaction: where each has a revision of its own, etcd itself takes seconds (and etcdctl, too).
int catchUp(int changes)
{
    const Filled filled(Api::V3, changes);
    if (!filled.done)
        return 1;
    constexpr int runs = 5;
    std::vector<double> seconds;
    for (int run = 0; run < runs; ++run) {
        Transport transport(*ConnectionString::parse(filled.connection));
        StoreV3 store(transport, "/v3", {}, {});
        if (!await(store.list(u"services/load/"_s))) // which connects
            return fail(u"it can't be read"_s);
        QElapsedTimer timer;
        timer.start();
        const auto watch = store.watch(filled.endpoint, u"services/load/"_s, 2);
        qsizetype told = 0;
        QObject::connect(watch.get(), &Watch::events, watch.get(), [&](const QList<Event> &events) {
            told += events.size();
            if (told == changes)
                seconds.push_back(double(timer.nsecsElapsed()) / 1e9);
        });
        if (!runUntil([&] { return told >= changes; }, longest))
            return fail(u"the watch does not catch up"_s);
    }
    Line(u"watch-behind"_s)
        .value(median(seconds), "s", u"target"_s, 0.2)
        .add("changes", changes, 0)
        .print();
    return 0;
}

int beats(int instances)
{
    const Filled filled(Api::V2, 0);
    if (!filled.done)
        return 1;
    const QTemporaryDir folder;
    const QString file = folder.filePath(u"beats"_s);
    BeatRecord record(file, instances);
    QProcess loader;
    loader.setProcessChannelMode(QProcess::ForwardedErrorChannel);
    loader.start(program(u"bench_live"_s),
                 {u"beats-load"_s, filled.endpoint.toString(), number(instances), file});
    if (!record.isOpen() || !runUntil([&] { return record.hasAll(); }, 60s))
        return fail(u"the load does not come up"_s);
    const QJsonObject answer = window({u"beats"_s, filled.connection, number(instances), file});
    record.stop();
    const QJsonObject loaded = answerOf(loader);
    if (answer.isEmpty() || loaded.isEmpty())
        return 1;
    Line(u"beats-10k"_s)
        .value(answer["behind"_L1].toDouble(), "s", u"target"_s, 1)
        .add("cpu_percent", answer["cpu"_L1].toDouble())
        .add("watch_cpu_percent", answer["watch_cpu"_L1].toDouble())
        .add("wrongly_late", answer["late"_L1].toDouble(), 0)
        .add("wrongly_changed", answer["changed"_L1].toDouble(), 0)
        .add("really_late", answer["really_late"_L1].toDouble(), 0)
        .add("instances", instances, 0)
        .add("beats_per_second", loaded["rate"_L1].toDouble(), 0)
        .add("beats_late_ms", loaded["late_ms"_L1].toDouble(), 0)
        .add("beats_failed", loaded["failed"_L1].toDouble(), 0)
        .print();
    return 0;
}

int idle(Api api, int instances)
{
    constexpr int quiet = 3600; // so that there are countdowns to be shown, and nothing happens
    const Filled filled(api, instances, quiet);
    if (!filled.done)
        return 1;
    const QJsonObject answer = window({u"idle"_s, filled.connection, number(instances)});
    if (answer.isEmpty())
        return 1;
    Line(u"idle-"_s + apiName(api))
        .value(answer["cpu"_L1].toDouble(), "% of a core", u"target"_s, 2)
        .add("instances", instances, 0)
        .add("rss_mib", answer["rss"_L1].toDouble(), 0)
        .print();
    return 0;
}

int start(int instances)
{
    const Filled filled(Api::V3, instances);
    if (!filled.done)
        return 1;
    constexpr int runs = 9;
    std::vector<double> ours, bare;
    const auto seconds = [&](const QString &what) {
        const auto now = std::chrono::steady_clock::now().time_since_epoch();
        return window({what, filled.connection, number(instances),
                       QString::number(std::chrono::nanoseconds(now).count())})["seconds"_L1]
            .toDouble();
    };
    for (int run = 0; run < runs; ++run) { // in turns, so that a busy machine is busy for both
        ours.push_back(seconds(u"start"_s));
        bare.push_back(seconds(u"bare"_s));
    }
    Line(u"start"_s)
        .value(median(ours), "s", u"a bare Qt window"_s, median(bare))
        .add("instances", instances, 0)
        .print();
    return 0;
}

int overview(int services)
{
    const int instances = 4 * services;
    const Filled filled(Api::V3, 0);
    if (!filled.done
        || !fill(*ConnectionString::parse(filled.connection), Api::V3,
                 loadRecords(instances, services)))
        return fail(u"the instances could not be written"_s);
    const QJsonObject answer =
        window({u"overview"_s, filled.connection, number(instances), program(u"bench_live"_s),
                u"steady-load"_s, filled.endpoint.toString(), number(instances), number(services)});
    if (answer.isEmpty())
        return 1;
    Line(u"overview-5k"_s)
        .value(answer["stall"_L1].toDouble(), "ms", u"target"_s, 50)
        .add("services", services, 0)
        .add("changes_per_second", Loads::steadyChanges / answer["load_seconds"_L1].toDouble(), 0)
        .add("stall_cpu_ms", answer["stall_cpu"_L1].toDouble())
        .add("stall_baseline_ms", answer["baseline"_L1].toDouble())
        .add("cpu_seconds", answer["cpu_seconds"_L1].toDouble())
        .print();
    return 0;
}

/// All tabs connect to one etcd: renewing ten such fleets would take more than two cores.
int tenClusters(int instances)
{
    EtcdCluster etcd({.v2 = false, .program = newestEtcd()});
    if (!etcd.start())
        return fail(etcd.error());
    LeaseFleet fleet(etcd, instances, {10s, 15s, 30s, 60s});
    if (!fleet.start())
        return fail(u"the instances could not be written"_s);
    QStringList arguments{u"tabs"_s, number(instances)};
    for (int tab = 0; tab < 10; ++tab) // the TTL for joins only makes the connections distinct
        arguments += etcd.connectionString(u"?ttl=%1"_s.arg(20 + tab));
    const QJsonObject answer = window(arguments);
    if (answer.isEmpty())
        return 1;
    Line(u"ten-clusters-memory"_s)
        .value(answer["rss"_L1].toDouble(), "MiB", u"target"_s, 350)
        .add("peak_rss_mib", answer["peak"_L1].toDouble(), 0)
        .print();
    Line(u"ten-clusters-idle"_s)
        .value(answer["cpu"_L1].toDouble(), "% of a core", u"target"_s, 5)
        .add("warm_up_s", answer["warm_up"_L1].toDouble(), 0)
        .add("warm_up_cpu_percent", answer["warm_up_cpu"_L1].toDouble())
        .add("unhealthy_updates", answer["unhealthy"_L1].toDouble(), 0)
        .add("worst_renewal_delay_ms", double(fleet.worstDelay().count()), 0)
        .print();
    Line(u"ten-clusters-switch"_s)
        .value(answer["switch"_L1].toDouble(), "ms", u"target"_s, 50)
        .add("median_ms", answer["switch_median"_L1].toDouble())
        .add("cpu_ms", answer["switch_cpu"_L1].toDouble())
        .add("stall_baseline_ms", answer["baseline"_L1].toDouble())
        .print();
    return 0;
}

} // namespace

/// bench_live NAME [SIZE]: a benchmark of tests/bench.sh, against a real etcd that it starts and
/// fills. The window runs in a process of its own, and so do loads:
///   bench_live steady-load ENDPOINT INSTANCES SERVICES
///   bench_live burst-load ENDPOINT INSTANCES CHANGES
///   bench_live beats-load ENDPOINT INSTANCES RECORD
int main(int argc, char *argv[])
{
    const QCoreApplication application(argc, argv);
    const QStringList arguments = QCoreApplication::arguments();
    const QString name = arguments.value(1);
    const auto instances = [&](int usual) {
        return arguments.size() > 2 ? arguments[2].toInt() : usual;
    };
    if (name == "burst-load"_L1)
        return Loads::burst(QUrl(arguments.value(2)), arguments.value(3).toInt(),
                            arguments.value(4).toInt());
    if (name == "beats-load"_L1)
        return Loads::beats(QUrl(arguments.value(2)), arguments.value(3).toInt(),
                            arguments.value(4));
    if (name == "steady-load"_L1)
        return Loads::steady(QUrl(arguments.value(2)), arguments.value(3).toInt(),
                             arguments.value(4).toInt());
    if (name == "ten-clusters"_L1)
        return tenClusters(instances(10000));
    if (name == "overview-5k"_L1)
        return overview(instances(5000));
    if (name == "list-100k"_L1)
        return list(Api::V2, instances(100000)) | list(Api::V3, instances(100000));
    if (name == "list-kratos"_L1)
        return listLayout(instances(100000));
    if (name == "watch-burst"_L1)
        return burst(instances(20000), 50000);
    if (name == "watch-behind"_L1)
        return catchUp(50000);
    if (name == "beats-10k"_L1)
        return beats(instances(10000));
    if (name == "idle"_L1)
        return idle(Api::V2, instances(10000)) | idle(Api::V3, instances(10000));
    if (name == "start"_L1)
        return start(instances(200));
    return fail(u"usage: see bench_live.cpp"_s);
}
