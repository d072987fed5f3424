// SPDX-License-Identifier: MIT
#include "registrywrite.h"

#include "base/continuation.h"
#include "base/ready.h"
#include "cluster/deniedkeys.h"
#include "holding/joining.h"
#include "layout/layouts.h"

namespace EtcdRegistry {

QFuture<Result<Registry::WrittenOnce>> writeOnce(Connection &connection, const Service &service,
                                                 QObject *context)
{
    using WrittenOnce = Registry::WrittenOnce;
    const Result<Layout::Record> record = layoutOf(connection.text()).encode(service);
    if (!record)
        return connection.transport().later(Result<WrittenOnce>(record.error()));
    const WriteMode mode = service.restores ? WriteMode::RestoreOnce : WriteMode::JoinOnce;
    const auto put = [=, &connection](const Result<Lease> &lease) {
        if (!lease)
            return ready(Result<Written>(lease.error()));
        const auto revokeIfUnused = [=, &connection](const Result<Written> &written) {
            if (!written || !written->refused || lease->id == 0)
                return ready(written);
            return connection.store().revoke(*lease)
                   | then(context, [written](const Result<void> &) { return written; });
        };
        return connection.store().put(
                   record->key,
                   {.value = record->value, .mode = mode, .yields = service.yieldsToOwner}, *lease,
                   service.whenThere)
               | then(context, revokeIfUnused);
    };
    const auto describe = [=, &connection](const Result<Written> &written) -> Result<WrittenOnce> {
        if (!written)
            return withDeniedKeys(written.error(), connection.text(), service.nameSpace,
                                  service.name);
        InstancePtr found;
        if (written->found) {
            found = std::make_shared<const Instance>(
                layoutOf(connection.text())
                    .decode(*written->found, connection.cluster().api, Instance::Clock::now()));
        }
        if (!written->refused)
            return WrittenOnce{
                .key = record->key, .replaced = found, .takenLease = written->takenLease};
        if (isSkipped(service, record->value, *found))
            return WrittenOnce{.key = record->key, .skipped = found};
        return Error{.code = Error::Code::Taken};
    };
    return connection.withStore<WrittenOnce>([=, &connection] {
        return (service.isPermanent ? ready(Result<Lease>(Lease()))
                                    : connection.store().grant(service.ttl, {mode}))
               | then(context, put) | then(context, describe);
    });
}

} // namespace EtcdRegistry
