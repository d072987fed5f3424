// SPDX-License-Identifier: MIT
// Usage: [BASELINE_COMMAND=PATH] [MEASURED_COMMAND=PATH] bench_recorder [INSTANCES [SECONDS]]
#include "cli.h"
#include "etcdcluster.h"
#include "files.h"
#include "fill.h"
#include "leasefleet.h"
#include "measure.h"

#include <QCoreApplication>
#include <QElapsedTimer>
#include <QFileInfo>
#include <QTemporaryDir>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

constexpr double targetDelaySeconds = 5;
constexpr double targetCpuRatio = 0.5;

struct Figures
{
    double cpuSeconds = 0;
    double worstDelaySeconds = 0;
    int metricsWrites = 0;
    int writesNotUp = 0;
};

struct WatchedFile
{
    QString path;
    QDateTime modified{};

    /// Empty unless the file has changed since the last call.
    QByteArray news()
    {
        const QDateTime now = QFileInfo(path).lastModified();
        return std::exchange(modified, now) == now ? QByteArray() : bytesInFile(path);
    }
};

/// Measures from the first files on, and prints the figures. No value: something failed.
static std::optional<Figures> measure(const QString &program, int instances, int seconds)
{
    const QTemporaryDir home;
    qputenv("XDG_DATA_HOME", home.path().toUtf8());
    qputenv("XDG_CONFIG_HOME", home.path().toUtf8());
    EtcdCluster etcd({.v2 = false});
    if (!etcd.start())
        return {};
    const int services = instances / 10;
    LeaseFleet fleet(etcd, instances, {120s}, services);
    if (!fleet.start())
        return {};
    const QList<Layout::Record> records = loadRecords(instances + seconds, services);
    WatchedFile metrics{home.filePath(u"m.prom"_s)}, targets{home.filePath(u"t.json"_s)};
    Cli watch({u"-e"_s, etcd.connectionString(), u"watch"_s, u"--record"_s, u"--metrics"_s,
               metrics.path, u"--targets"_s, targets.path});
    watch.setProgram(program);
    watch.setProcessChannelMode(QProcess::ForwardedErrorChannel);

    Figures figures;
    QElapsedTimer clock;
    QList<std::pair<QByteArray, qint64>> awaited; // addresses, and when they were registered
    const auto look = [&] {
        if (const QByteArray text = metrics.news(); !text.isEmpty()) {
            const qsizetype end = text.indexOf('\n', text.indexOf("etcd_registry_up{"));
            ++figures.metricsWrites;
            figures.writesNotUp += !text.left(end).endsWith(" 1");
        }
        if (!awaited.isEmpty())
            figures.worstDelaySeconds =
                std::max(figures.worstDelaySeconds,
                         double(clock.elapsed() - awaited.constFirst().second) / 1000);
        const QByteArray text = targets.news();
        awaited.removeIf([&text](const auto &each) { return text.contains(each.first); });
    };
    const auto lookUntil = [&look](const std::function<bool()> &isDone) {
        return runUntil(
            [&] {
                look();
                return isDone();
            },
            90s);
    };
    watch.start();
    if (!watch.waitForStarted()
        || !lookUntil([&] { return metrics.modified.isValid() && targets.modified.isValid(); }))
        return {};

    using Seconds = std::chrono::duration<double>;
    const Seconds startCpu = cpuTimeOf(watch.processId());
    clock.start();
    for (int i = 0; i < seconds; ++i) {
        const Layout::Record &added = records.at(instances + i);
        if (!etcd.put(Api::V3, added.key, added.value, 600))
            return {};
        const Instance instance =
            nativeLayout().decode({.key = added.key, .value = added.value}, Api::V3, {});
        awaited.emplaceBack(instance.host.toUtf8(), clock.elapsed());
        if (!etcd.remove(Api::V3, fleet.key(i)))
            return {};
        lookUntil([&] { return clock.elapsed() >= 1000 * (i + 1); });
    }
    figures.cpuSeconds = Seconds(cpuTimeOf(watch.processId()) - startCpu).count();
    if (!lookUntil([&awaited] { return awaited.isEmpty(); }))
        return {};
    Line(u"recorder-20k"_s)
        .add("program", program)
        .add("instances", instances, 0)
        .value(figures.worstDelaySeconds, "s", u"target"_s, targetDelaySeconds)
        .add("cpu_percent", 100 * figures.cpuSeconds / seconds)
        .add("start_cpu_s", startCpu.count())
        .add("metrics_writes", figures.metricsWrites, 0)
        .add("writes_not_up", figures.writesNotUp, 0)
        .print();
    return figures;
}

int main(int argc, char *argv[])
{
    const QCoreApplication application(argc, argv);
    const QStringList arguments = QCoreApplication::arguments();
    const int instances = arguments.value(1, u"20000"_s).toInt();
    const int seconds = arguments.value(2, u"60"_s).toInt();
    if (seconds < 1 || instances < std::max(seconds, 10))
        return fail(
            u"Usage: bench_recorder [INSTANCES [SECONDS]], with at least 10 instances and one for each second."_s);
    const auto ours = measure(
        qEnvironmentVariable("MEASURED_COMMAND", programPath("etcd-registry")), instances, seconds);
    if (!ours)
        return fail(u"etcd could not be filled, or the command did not write its files."_s);
    bool isMet = ours->writesNotUp == 0 && ours->worstDelaySeconds <= targetDelaySeconds;
    if (const QString program = qEnvironmentVariable("BASELINE_COMMAND"); !program.isEmpty()) {
        const auto baseline = measure(program, instances, seconds);
        if (!baseline)
            return fail(u"%1 could not be measured."_s.arg(program));
        Line(u"recorder-20k"_s)
            .value(ours->cpuSeconds, "CPU s", u"baseline"_s, baseline->cpuSeconds)
            .print();
        isMet &= ours->cpuSeconds <= targetCpuRatio * baseline->cpuSeconds;
    }
    return isMet ? 0 : 1;
}
