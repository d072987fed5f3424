// SPDX-License-Identifier: MIT
#include "base/connectionstring.h"
#include "cli.h"
#include "etcdcluster.h"
#include "fill.h"
#include "leasefleet.h"
#include "measure.h"

#include <QCoreApplication>
#include <QElapsedTimer>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

/// No value: status did not find every service healthy.
static std::optional<double> medianSeconds(const QString &connection)
{
    std::array<double, 3> runs{};
    for (double &seconds : runs) {
        QElapsedTimer timer;
        timer.start();
        if (Cli({u"-e"_s, connection, u"status"_s}).runAside().status() != 0)
            return {};
        seconds = double(timer.elapsed()) / 1000;
    }
    std::ranges::sort(runs);
    return runs[1];
}

/// No value: it failed.
static std::optional<double> secondsOf(const QString &program, const QStringList &arguments)
{
    QProcess process;
    process.setStandardOutputFile(QProcess::nullDevice());
    QElapsedTimer timer;
    timer.start();
    process.start(program, arguments);
    if (!process.waitForFinished(-1) || process.exitCode() != 0)
        return {};
    return double(timer.elapsed()) / 1000;
}

/// The wait for a first verdict, beside etcdctl's read and BASELINE_COMMAND.
static int measureFirstVerdict()
{
    EtcdCluster etcd({.v2 = false});
    if (!etcd.start())
        return fail(etcd.error());
    const QString connection = etcd.connectionString();
    const QString baseline = qEnvironmentVariable("BASELINE_COMMAND");
    const QStringList status{u"-e"_s, connection, u"status"_s};
    const QList<Layout::Record> records = loadRecords(100'000);
    qsizetype filled = 0;
    for (const qsizetype count : {20'000, 100'000}) {
        if (!fill(*ConnectionString::parse(connection), Api::V3,
                  records.mid(filled, count - filled), 3600))
            return fail(u"The instances were not registered."_s);
        filled = count;
        std::vector<double> ours;
        std::vector<double> reads;
        std::vector<double> earlier;
        for (int i = 0; i < 3; ++i) {
            const auto own = secondsOf(programPath("etcd-registry"), status);
            const auto read = secondsOf(
                u"etcdctl"_s, {"--endpoints="_L1 + etcd.endpoints().constFirst().toString(),
                               u"get"_s, u"--prefix"_s, u"services/"_s});
            if (!own || !read)
                return fail(u"status or etcdctl failed."_s);
            ours.push_back(*own);
            reads.push_back(*read);
            earlier.push_back(baseline.isEmpty() ? 0 : secondsOf(baseline, status).value_or(0));
        }
        Line(u"first-verdict"_s)
            .add("instances", double(count), 0)
            .value(median(ours), "s", u"etcdctl"_s, median(reads))
            .add("baseline_s", median(earlier), 2)
            .print();
    }
    return 0;
}

int main(int argc, char *argv[])
{
    constexpr double targetRatio = 4;
    const QCoreApplication application(argc, argv);
    const QTemporaryDir home;
    qputenv("XDG_DATA_HOME", home.path().toUtf8());
    qputenv("XDG_CONFIG_HOME", home.path().toUtf8());
    if (QCoreApplication::arguments().contains("first-verdict"_L1))
        return measureFirstVerdict();
    EtcdCluster etcd({.members = 3, .v2 = false});
    if (!etcd.start())
        return fail(etcd.error());
    LeaseFleet fleet(etcd, 4000, {60s});
    if (!fleet.start())
        return fail(u"The instances were not registered."_s);

    const QUrl follower = etcd.endpoints().at((etcd.waitForLeader() + 1) % 3);
    const auto direct = medianSeconds(etcd.connectionString());
    const auto indirect = medianSeconds(follower.toString() + u"?refresh=false"_s);
    if (!direct || !indirect)
        return fail(u"status did not report a healthy cluster."_s);
    Line(u"status-follower"_s)
        .value(*indirect / *direct, "times", u"target"_s, targetRatio)
        .add("all_members_s", *direct, 2)
        .add("follower_s", *indirect, 2)
        .print();
    return *indirect <= targetRatio * *direct ? 0 : 1;
}
