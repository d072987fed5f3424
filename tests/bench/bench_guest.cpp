// SPDX-License-Identifier: MIT
#include "idlesession.h"
#include "measure.h"
#include "referencecluster.h"

#include <QCoreApplication>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

/// bench_guest [OPTIONS], with options of the connection string such as "?wire=gateway"
int main(int argc, char *argv[])
{
    constexpr double targetKb = 10;
    const QCoreApplication application(argc, argv);
    const QString options = QCoreApplication::arguments().value(1);
    ReferenceCluster cluster;
    if (!cluster.start())
        return fail(cluster.error());
    const ClusterCost unopened = ClusterCost::of(cluster.etcd());
    IdleSession session(cluster, options);
    if (!session.settle())
        return fail(u"The session did not load the cluster."_s);

    const ClusterCost before = ClusterCost::of(cluster.etcd());
    run(5min);
    const ClusterCost after = ClusterCost::of(cluster.etcd());
    const double kb = after.bytesPerSecondSince(before) / 1000;
    const int failed = after.failedCalls - before.failedCalls;
    Line(u"idle-guest"_s)
        .value(kb, "kB/s", u"target"_s, targetKb)
        .add("options", options)
        .add("calls", after.calls - before.calls, 0)
        .add("failed_calls", failed, 0)
        .add("failed_calls_at_start", before.failedCalls - unopened.failedCalls, 0)
        .add("metrics_fetches", after.metricsFetchesSince(before), 0)
        .add("metrics_kb", double(after.metricsSize) / 1000, 0)
        .print();
    return failed == 0 && kb < targetKb ? 0 : 1;
}
