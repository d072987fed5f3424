// SPDX-License-Identifier: MIT
#include "cli/commands/exportatcommand.h"

#include "base/continuation.h"
#include "cli/commands/transfercommands.h"
#include "cli/output/output.h"
#include "cluster/connection.h"
#include "model/history/store/historyevent.h"
#include "registryaccess.h"

namespace EtcdRegistry::Cli {

/// Past revisions have no TTLs, but etcd knows those of the leases that still exist.
void ExportAtCommand::report(PastState state)
{
    QList<QFuture<bool>> queries;
    for (const Instance &instance : std::as_const(state.instances)) {
        const qint64 lease = instance.lease;
        if (lease == 0 || m_ttls.contains(lease) || !isSelected(instance, m_options)
            || m_session.status().error)
            continue;
        m_ttls.insert(lease, {});
        Connection &source = RegistryAccess::connectionTo(m_session.registry(), instance.registry);
        const auto query = [&source, lease] { return source.store().timeToLive(lease); };
        queries += source.withStore<LeaseTime>(query)
                   | then(this, [this, lease](const Result<LeaseTime> &time) {
                         if (time)
                             m_ttls[lease] = time->granted;
                         return time.has_value();
                     });
    }
    if (queries.isEmpty())
        return ListAtCommand::report(state);
    whenAll(queries, this)
        | then(this, [this, state](const QList<bool> &) { ListAtCommand::report(state); });
}

QByteArray ExportAtCommand::output(const QList<Instance> &instances) const
{
    QList<RegistryId> registries;
    QHash<RegistryId, Snapshot> snapshots;
    for (Instance instance : instances) {
        instance.ttl = m_ttls.value(instance.lease);
        if (instance.api == Api::V2)
            instance.hasTtl = !instance.mayBePermanent;
        if (!snapshots.contains(instance.registry))
            registries += instance.registry;
        snapshots[instance.registry].instances += instance;
    }
    if (std::ranges::count(instances, Api::V2, &Instance::api) > 0)
        complain(tr("The history does not record which v2 keys were permanent. They are exported "
                    "as is usual in their layout."));
    QByteArray lines;
    for (const RegistryId registry : std::as_const(registries))
        lines += exportLines(snapshots[registry], m_session.model().connectionOf(registry));
    return lines;
}

} // namespace EtcdRegistry::Cli
