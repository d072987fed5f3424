// SPDX-License-Identifier: MIT
#include "idlesession.h"

#include "conditions.h"
#include "referencecluster.h"
#include "waiting.h"

#include <QTest>

#include <algorithm>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace EtcdRegistry {

ClusterCost ClusterCost::of(EtcdCluster &etcd)
{
    ClusterCost cost{.members = int(etcd.endpoints().size())};
    for (int member = 0; member < cost.members; ++member) {
        const QByteArray metrics = etcd.request(Api::V3, "GET", u"/metrics"_s, {}, member).body;
        cost.metricsSize = std::max(cost.metricsSize, metrics.size());
        const QByteArrayList lines = metrics.split('\n');
        for (const QByteArray &line : lines) {
            const double value = line.sliced(line.lastIndexOf(' ') + 1).toDouble();
            if (line.startsWith("grpc_server_started_total")) {
                cost.calls += int(value);
            } else if (line.startsWith("grpc_server_handled_total") && !line.contains("\"OK\"")
                       && value > 0) {
                cost.failedCalls += int(value);
                cost.failures += line + '\n';
            } else if (line.startsWith("etcd_network_client_grpc_")) {
                cost.grpcBytes += value;
            } else if (line.startsWith("promhttp_metric_handler_requests_total")) {
                cost.metricsFetches += int(value);
            }
        }
    }
    return cost;
}

int ClusterCost::metricsFetchesSince(const ClusterCost &before) const
{
    return metricsFetches - before.metricsFetches - members;
}

double ClusterCost::bytesPerSecondSince(const ClusterCost &before) const
{
    return (grpcBytes - before.grpcBytes + double(metricsFetchesSince(before) * metricsSize))
           / ((at - before.at) / 1.0s);
}

IdleSession::IdleSession(ReferenceCluster &cluster, const QString &options)
    : Session(*ConnectionString::parse(cluster.connectionString(options)))
    , m_etcd(cluster.etcd())
{}

bool IdleSession::settle()
{
    start();
    if (!eventually([this] { return isComplete() && freshness() == Freshness::Live; }))
        return false;
    QList<Service> services;
    for (int port = 1; port <= registrationCount; ++port)
        services.append({.name = u"idle"_s, .hostname = u"10.0.0.1"_s, .port = port});
    model().join(services, registries().own());
    const auto isKnown = [](const Node &node) {
        return !node.name.isEmpty() && node.limits.serverCertificate.until.isValid();
    };
    if (!eventually([&] {
            return rows().size() == 3 * ReferenceCluster::instancesPerLayout + registrationCount
                   && std::ranges::none_of(rows(), &Row::isUnchecked)
                   && std::ranges::all_of(nodes(), isKnown)
                   && registry().registrations().value(0).beatsSent > 1;
        }))
        return false;
    QList<InstanceId> onScreen;
    for (const Row &row : rows().first(30))
        onScreen.append(row.instance->id());
    setOnScreen(onScreen);
    // Before its first list of leases, the lease checker asks every member once who leads.
    return eventually([this] {
        QTest::qWait(250); // each reading costs every member its metrics
        return callsOf(m_etcd, "LeaseLeases") > 0;
    });
}

} // namespace EtcdRegistry
