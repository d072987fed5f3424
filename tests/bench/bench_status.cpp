// SPDX-License-Identifier: MIT
#include "cli.h"
#include "etcdcluster.h"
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

int main(int argc, char *argv[])
{
    constexpr int leases = 4000;
    constexpr double queriesPerSecond = 2000; // through a follower, each lease takes one
    const QCoreApplication application(argc, argv);
    const QTemporaryDir home;
    qputenv("XDG_DATA_HOME", home.path().toUtf8());
    qputenv("XDG_CONFIG_HOME", home.path().toUtf8());
    EtcdCluster etcd({.members = 3, .v2 = false});
    if (!etcd.start())
        return fail(etcd.error());
    LeaseFleet fleet(etcd, leases, {60s});
    if (!fleet.start())
        return fail(u"The instances were not registered."_s);

    const QUrl follower = etcd.endpoints().at((etcd.waitForLeader() + 1) % 3);
    const auto direct = medianSeconds(etcd.connectionString());
    const auto indirect = medianSeconds(follower.toString() + u"?refresh=false"_s);
    if (!direct || !indirect)
        return fail(u"status did not report a healthy cluster."_s);
    Line(u"status-follower"_s)
        .value(*indirect, "s", u"the lease budget"_s, leases / queriesPerSecond)
        .add("all_members_s", *direct, 2)
        .print();
    return 0;
}
