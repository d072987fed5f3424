// SPDX-License-Identifier: MIT
#include "base/connectionstring.h"
#include "etcdcluster.h"
#include "fill.h"
#include "measure.h"
#include "paths.h"

#include <QCoreApplication>
#include <QElapsedTimer>
#include <QJsonArray>
#include <QJsonDocument>
#include <QProcess>
#include <QStandardPaths>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace {

constexpr int instances = 20000;
constexpr int runs = 21;

struct Contender
{
    QString name;
    QString program;
    QStringList arguments;
    int exitCode = 0; ///< that it has to end with
    std::vector<double> seconds = {};
    std::vector<double> serverCpu = {}; ///< in ms
};

/// One whole process, its output thrown away; none if it fails.
std::optional<double> measure(const Contender &contender)
{
    QProcess process;
    process.setWorkingDirectory(sourcePath("tests/interop"));
    process.setStandardOutputFile(QProcess::nullDevice());
    QElapsedTimer timer;
    timer.start();
    process.start(contender.program, contender.arguments);
    const bool finished = process.waitForFinished(60000);
    const double seconds = double(timer.nsecsElapsed()) / 1e9;
    if (!finished || process.exitStatus() != QProcess::NormalExit
        || process.exitCode() != contender.exitCode) {
        fail(QString::fromLocal8Bit(process.readAllStandardError()));
        return {};
    }
    return seconds;
}

bool listsAll(const Contender &contender, int otherRegistries)
{
    QProcess process;
    process.start(contender.program, contender.arguments);
    process.waitForFinished(60000);
    return QJsonDocument::fromJson(process.readAllStandardOutput()).array().size() == instances
           && process.readAllStandardError().count("Skipped ") == otherRegistries;
}

/// The command of another commit; empty: none.
QString baseline()
{
    return qEnvironmentVariable("BASELINE_COMMAND");
}

/// Ours first, then those that it is compared with.
std::vector<Contender> contenders(Api api, const QString &cli, const EtcdCluster &cluster)
{
    const QString endpoint = cluster.endpoints().first().toString();
    const QStringList list{u"-e"_s, endpoint, u"list"_s, u"--json"_s};
    std::vector<Contender> all{{u"etcd-registry"_s, cli, list}};
    if (api == Api::V2) {
        all.push_back({u"curl"_s,
                       u"curl"_s,
                       {u"-sSf"_s, endpoint + u"/v2/keys/services/load/?recursive=true"_s}});
    } else {
        const auto base64 = [](const QByteArray &key) {
            return QString::fromLatin1(key.toBase64());
        };
        const QString range = uR"({"key":"%1","range_end":"%2"})"_s.arg(base64("services/load/"),
                                                                        base64("services/load0"));
        all.push_back(
            {u"curl"_s, u"curl"_s, {u"-sSf"_s, u"-d"_s, range, endpoint + u"/v3/kv/range"_s}});
    }
    if (api == Api::V3 && !QStandardPaths::findExecutable(u"etcdctl"_s).isEmpty()) {
        all.push_back({u"etcdctl"_s,
                       u"etcdctl"_s,
                       {u"--endpoints"_s, endpoint, u"get"_s, u"--prefix"_s, u"services/load/"_s}});
    }
    const bool npm = QFile::exists(sourcePath("tests/interop/node_modules/etcd-registry"));
    if (api == Api::V2 && npm && !QStandardPaths::findExecutable(u"node"_s).isEmpty()) {
        const QString script = u"require('etcd-registry')(process.argv[1]).list((error, all) => {"
                               "  if (error) throw error;"
                               "  process.stdout.write(JSON.stringify(all), () => process.exit());"
                               "})"_s;
        all.push_back(
            {u"npm etcd-registry"_s, u"node"_s, {u"-e"_s, script, endpoint + u"/load"_s}});
    }
    all.push_back({u"--layout native"_s, cli, list + QStringList{u"--layout"_s, u"native"_s}});
    if (!baseline().isEmpty())
        all.push_back({u"BASELINE_COMMAND"_s, baseline(), list});
    return all;
}

/// In turns, so that a busy machine is busy for all. False: one of them failed.
bool measureAll(std::vector<Contender> &all, EtcdCluster &cluster, int count = runs)
{
    const qint64 server = cluster.member(0).pid();
    for (int run = 0; run < count; ++run) {
        for (Contender &contender : all) {
            const auto before = cpuTimeOf(server);
            const std::optional<double> seconds = measure(contender);
            contender.serverCpu.push_back(double((cpuTimeOf(server) - before).count()) / 1e6);
            if (!seconds) {
                fail(contender.name + u" failed"_s);
                return false;
            }
            contender.seconds.push_back(*seconds);
        }
    }
    return true;
}

/// A registry with nothing in it: what the program itself takes to start, ask and end.
int compareEmpty(Api api, const QString &cli, EtcdCluster &cluster)
{
    std::vector<Contender> all = contenders(api, cli, cluster);
    all.resize(2);
    all[0].exitCode = 1;            // nothing found
    all[1].arguments[0] = u"-sS"_s; // v2 answers with 404
    if (!measureAll(all, cluster))
        return 1;
    Line(api == Api::V2 ? u"list-empty-v2"_s : u"list-empty-v3"_s)
        .value(median(all[0].seconds), "s", u"1.5 times curl and 50 ms"_s,
               1.5 * median(all[1].seconds) + 0.05)
        .add("curl_s", median(all[1].seconds), 4)
        .print();
    return 0;
}

int compare(Api api, const QString &cli, EtcdCluster &cluster, int otherRegistries)
{
    std::vector<Contender> all = contenders(api, cli, cluster);
    if (!listsAll(all.front(), otherRegistries))
        return fail(u"the list or its hint is not complete"_s);
    if (!measureAll(all, cluster))
        return 1;
    const double ours = median(all.front().seconds);
    for (size_t i = 1; i < all.size(); ++i) {
        Line((api == Api::V2 ? u"list-20k-v2"_s : u"list-20k-v3"_s)
             + (otherRegistries > 0 ? u"-mixed"_s : QString()))
            .value(ours, "s", all[i].name, median(all[i].seconds))
            .add("server_cpu_ms", median(all.front().serverCpu), 0)
            .add("its_server_cpu_ms", median(all[i].serverCpu), 0)
            .print();
    }
    return 0;
}

/// The same `lookup` of an absent service, or a `list`, by our command and by a reference.
int compareWithReference(const QString &name, const QString &cli, EtcdCluster &cluster,
                         const QString &options, bool isMiss)
{
    const QStringList connection{u"-e"_s, cluster.endpoints().constFirst().toString() + options};
    const QStringList list = connection + QStringList{u"list"_s, u"--json"_s};
    const QStringList words = isMiss ? connection + QStringList{u"lookup"_s, u"absent"_s} : list;
    std::vector<Contender> all{{u"etcd-registry"_s, cli, words, int(isMiss)}};
    if (baseline().isEmpty())
        all.push_back({u"list"_s, cli, list});
    else
        all.push_back({u"BASELINE_COMMAND"_s, baseline(), words, int(isMiss)});
    if (!measureAll(all, cluster, isMiss ? 7 : runs))
        return 1;
    Line(name)
        .value(median(all[0].seconds), "s", all[1].name, median(all[1].seconds))
        .add("server_cpu_ms", median(all[0].serverCpu), 0)
        .add("its_server_cpu_ms", median(all[1].serverCpu), 0)
        .print();
    return 0;
}

int compareMiss(Api api, const QString &cli, EtcdCluster &cluster)
{
    if (!fill(*ConnectionString::parse(cluster.connectionString()), api, loadRecords(100'000, 100)))
        return fail(u"the instances could not be written"_s);
    const QString name = api == Api::V2 ? u"lookup-miss-v2"_s : u"lookup-miss-v3"_s;
    return compareWithReference(name, cli, cluster, {}, true);
}

/// What scripts run most, beside two other registries, against BASELINE_COMMAND.
int compareScripts(Api api, const QString &cli, EtcdCluster &cluster)
{
    const ConnectionString connection = *ConnectionString::parse(cluster.connectionString());
    const QString endpoint = cluster.endpoints().constFirst().toString();
    const QString store = api == Api::V2 ? u"v2"_s : u"v3"_s;
    const QList<std::pair<QString, QStringList>> commands{
        {u"lookup"_s, {u"-e"_s, endpoint + "/load"_L1, u"lookup"_s, u"service-07"_s}},
        {u"lookup-other"_s,
         {u"-e"_s, endpoint, u"lookup"_s, api == Api::V2 ? u"pay.local"_s : u"pay"_s}},
        {u"list"_s, {u"-e"_s, endpoint, u"list"_s}},
        {u"export"_s, {u"-e"_s, endpoint, u"export"_s}}};
    for (const int count : {200, 100'000}) {
        if (!fill(connection, api, loadRecords(count, 100) + foreignRecords(api), 3600))
            return fail(u"the instances could not be written"_s);
        for (const auto &[name, words] : commands) {
            std::vector<Contender> all{
                {u"etcd-registry"_s, cli, words},
                {u"BASELINE_COMMAND"_s, baseline().isEmpty() ? cli : baseline(), words}};
            if (!measureAll(all, cluster, count > 200 && name == "export"_L1 ? 11 : 5 * runs))
                return 1;
            Line(u"scripts-%1-%2-%3"_s.arg(name, QString::number(count), store))
                .value(median(all[0].seconds), "s", all[1].name, median(all[1].seconds))
                .print();
        }
    }
    return 0;
}

} // namespace

/// bench_list ETCD-REGISTRY: how long a plain `etcd-registry list --json` takes as a whole process,
/// against curl, the npm client, etcdctl and `--layout native`, which searches for no other
/// registry. It lists no instances, then 20,000, then those beside two other registries.
/// With --miss, it looks up an absent service among 100,000 instances instead; for --scripts, see
/// compareScripts().
int main(int argc, char *argv[])
{
    const QCoreApplication application(argc, argv);
    const QString mode = QCoreApplication::arguments().value(2);
    const bool isMiss = mode == "--miss"_L1;
    if (argc != (isMiss || mode == "--scripts"_L1 ? 3 : 2))
        return fail(u"usage: bench_list ETCD-REGISTRY [--miss | --scripts]"_s);
    const QString cli = QString::fromLocal8Bit(argv[1]);
    for (const Api api : {Api::V2, Api::V3}) {
        EtcdCluster cluster({.v2 = api == Api::V2});
        if (!cluster.start())
            return fail(cluster.error());
        if (api == Api::V2 && !cluster.servesV2())
            continue;
        if (!mode.isEmpty()) {
            if (const int status = (isMiss ? compareMiss : compareScripts)(api, cli, cluster))
                return status;
            continue;
        }
        if (const int status = compareEmpty(api, cli, cluster))
            return status;
        const Result<ConnectionString> connection =
            ConnectionString::parse(cluster.connectionString());
        if (!fill(*connection, api, instances))
            return fail(u"the instances could not be written"_s);
        if (const int status = compare(api, cli, cluster, 0))
            return status;
        if (api == Api::V3 && !baseline().isEmpty()
            && compareWithReference(u"list-20k-gateway"_s, cli, cluster, u"?wire=gateway"_s, false)
                   != 0)
            return 1;
        if (!fill(*connection, api, foreignRecords(api), 3600))
            return fail(u"the other registries could not be written"_s);
        if (const int status = compare(api, cli, cluster, 2))
            return status;
    }
    return 0;
}
