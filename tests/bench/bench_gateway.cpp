// SPDX-License-Identifier: MIT
#include "conditions.h"
#include "etcdcluster.h"
#include "measure.h"
#include "paths.h"
#include "recordingrelay.h"

#include <QCoreApplication>
#include <QDir>
#include <QProcess>

#include <map>

#include <sys/resource.h>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr std::array resolverCounts{1, 100, 1000};
constexpr std::array wires{"api=v3&wire=grpc"_L1, "api=v3&wire=gateway"_L1, "api=v2"_L1};
constexpr int maxSockets = 20;
constexpr int maxThreads = 20;

/// resolverprobe under the usual limit of open files, with the most that it was seen to use.
class Probe : public QProcess
{
public:
    Probe(const QString &program, const QString &connection, int count)
    {
        setChildProcessModifier([] {
            constexpr rlimit limit{1024, 1024};
            setrlimit(RLIMIT_NOFILE, &limit);
        });
        setProcessChannelMode(ForwardedErrorChannel);
        start(program, {connection, QString::number(count)});
        connect(&m_timer, &QTimer::timeout, this, &Probe::sample);
        m_timer.start(5ms);
    }
    ~Probe() override
    {
        kill();
        waitForFinished();
    }

    /// In milliseconds; no value: it has ended, or took over a minute.
    std::optional<double> timeUntilCurrent()
    {
        runUntil([this] { return canReadLine() || state() == NotRunning; }, 60s);
        m_timer.start(50ms);
        return canReadLine() ? std::optional(readLine().trimmed().toDouble() / 1000) : std::nullopt;
    }

    qsizetype sockets = 0;
    qsizetype threads = 0;

private:
    void sample()
    {
        const QString folder = u"/proc/%1/"_s.arg(processId());
        const QFileInfoList files =
            QDir(folder + "fd"_L1).entryInfoList(QDir::Files | QDir::System);
        sockets =
            std::max<qsizetype>(sockets, std::ranges::count_if(files, [](const QFileInfo &file) {
                                    return file.symLinkTarget().contains("socket:"_L1);
                                }));
        threads = std::max(
            threads, QDir(folder + "task"_L1).entryList(QDir::Dirs | QDir::NoDotAndDotDot).size());
    }

    QTimer m_timer;
};

/// Gives each number of resolvers a namespace with as many services, and requires a password.
bool prepare(EtcdCluster &etcd, int maxCount)
{
    if (!etcd.start())
        return false;
    for (const Api api : {Api::V2, Api::V3}) {
        for (const int count : resolverCounts) {
            for (int i = 0; count <= maxCount && i < 3 * count; ++i) {
                const QString name = u"svc%1"_s.arg(i / 3);
                const QString document =
                    uR"({"name":"%1","url":"http://10.0.0.%2:8080"})"_s.arg(name).arg(i % 3 + 1);
                if (!etcd.put(api, u"services/n%1/%2/%3"_s.arg(count).arg(name).arg(i),
                              document.toUtf8()))
                    return false;
            }
        }
    }
    return etcd.enableAuth(Api::V2, u"app"_s, u"secret"_s)
           && etcd.enableAuth(Api::V3, u"app"_s, u"secret"_s);
}

QString connectionTo(const QList<QUrl> &hosts, QLatin1StringView wire, int count)
{
    QStringList names;
    for (const QUrl &host : hosts)
        names += host.authority();
    return u"http://app:secret@%1/n%2?%3"_s.arg(names.join(u','), QString::number(count), wire);
}

/// The median of five starts, and then a minute of the last one in which no key is written.
bool measureWire(EtcdCluster &etcd, const QList<QUrl> &hosts, QLatin1StringView wire)
{
    struct Runs
    {
        std::vector<double> times;
        std::unique_ptr<Probe> probe;
        int logins = 0;
        qsizetype sockets = 0;
        qsizetype threads = 0;
        std::chrono::nanoseconds cpu{};
    };
    std::map<int, Runs> all;
    const auto notePeaks = [](Runs &runs) {
        runs.sockets = std::max(runs.sockets, runs.probe->sockets);
        runs.threads = std::max(runs.threads, runs.probe->threads);
    };
    for (int round = 0; round < 5; ++round) {
        for (const int count : resolverCounts) {
            Runs &runs = all[count];
            const int logins = callsOf(etcd, "Authenticate");
            runs.probe = std::make_unique<Probe>(programPath("resolverprobe"),
                                                 connectionTo(hosts, wire, count), count);
            const std::optional<double> time = runs.probe->timeUntilCurrent();
            if (!time)
                return !fail(
                    u"%1 resolvers did not become current with %2."_s.arg(count).arg(wire));
            runs.times.push_back(*time);
            run(500ms);
            runs.logins = std::max(runs.logins, callsOf(etcd, "Authenticate") - logins);
            notePeaks(runs);
        }
    }
    constexpr auto idleTime = 60s;
    const int logins = callsOf(etcd, "Authenticate");
    for (auto &[count, runs] : all)
        runs.cpu = -cpuTimeOf(runs.probe->processId());
    run(idleTime);
    const int laterLogins = callsOf(etcd, "Authenticate") - logins;
    bool isMet = true;
    for (auto &[count, runs] : all) {
        notePeaks(runs);
        runs.logins += laterLogins;
        const double cpu = 100.0 * (runs.cpu + cpuTimeOf(runs.probe->processId())) / idleTime;
        const double hundred = median(all[100].times);
        Line(u"resolvers"_s)
            .add("wire", wire)
            .add("hosts", double(hosts.size()), 0)
            .add("count", count, 0)
            .value(median(runs.times), "ms until current", u"100 resolvers"_s, hundred)
            .add("logins", runs.logins, 0)
            .add("sockets", double(runs.sockets), 0)
            .add("threads", double(runs.threads), 0)
            .add("idle_cpu_percent", cpu, 2)
            .print();
        isMet &= runs.logins <= 1 && runs.sockets <= maxSockets && runs.threads <= maxThreads
                 && cpu <= 1 && median(runs.times) <= 12 * hundred;
    }
    return isMet;
}

/// A cluster for one resolver, whose members are reached only through relays.
struct CountedCluster
{
    /// HTTP requests at the relays, and gRPC calls at etcd, where those of the gateway count too.
    double requests()
    {
        double count = 0;
        for (int member = 0; member < 3; ++member) {
            const QByteArray &sent = relays.at(member).sent();
            count += double(sent.count(" HTTP/1.1\r\n") - sent.count("POST /v3/"))
                     + metricOf(etcd, "grpc_server_started_total", member);
        }
        return count;
    }

    Relays relays;
    EtcdCluster etcd{{.members = 3, .program = newestEtcd(), .clientRoute = through(relays)}};
};

/// From its start until midway between two of its checks.
bool measureLoneResolver(const QString &baseline)
{
    std::array<CountedCluster, 2> clusters;
    if (!prepare(clusters[0].etcd, 1) || !prepare(clusters[1].etcd, 1))
        return !fail(u"Could not prepare the clusters."_s);
    bool isMet = true;
    for (const QLatin1StringView wire : wires) {
        const std::array before{clusters[0].requests(), clusters[1].requests()};
        Probe ours(programPath("resolverprobe"),
                   connectionTo({clusters[0].relays[0].url()}, wire, 1), 1);
        isMet &= ours.timeUntilCurrent().has_value();
        Probe theirs(baseline, connectionTo({clusters[1].relays[0].url()}, wire, 1), 1);
        isMet &= theirs.timeUntilCurrent().has_value();
        run(38s);
        const double own = clusters[0].requests() - before[0],
                     other = clusters[1].requests() - before[1];
        Line(u"lone-resolver"_s)
            .add("wire", wire)
            .value(own, "requests", u"baseline"_s, other)
            .print();
        isMet &= own <= other;
    }
    return isMet;
}

} // namespace

int main(int argc, char *argv[])
{
    const QCoreApplication application(argc, argv);
    bool isMet = true;
    if (const QString baseline = qEnvironmentVariable("BASELINE_PROBE"); !baseline.isEmpty())
        isMet = measureLoneResolver(baseline);
    EtcdCluster etcd({.members = 3, .program = newestEtcd()});
    if (!prepare(etcd, resolverCounts.back()))
        return fail("Could not prepare the cluster. "_L1 + etcd.error());
    for (const QLatin1StringView wire : wires) {
        isMet &= measureWire(etcd, etcd.endpoints(), wire);
        isMet &= measureWire(etcd, {etcd.endpoints().constFirst()}, wire);
    }
    return isMet ? 0 : 1;
}
