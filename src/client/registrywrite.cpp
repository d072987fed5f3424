// SPDX-License-Identifier: MIT
#include "registrywrite.h"

#include "base/continuation.h"
#include "base/ready.h"
#include "cluster/deniedkeys.h"
#include "holding/joining.h"
#include "layout/layouts.h"

namespace EtcdRegistry {

static QString whyItStays(const Instance &found)
{
    return found.modRevision == 0 ? Registry::tr("read permission is needed to see who owns it")
           : found.hasTtl ? Registry::tr("its owner may be running, and would not register again")
                          : Registry::tr("it is a permanent entry with a different document");
}

QFuture<Result<Registry::WrittenOnce>> writeOnce(Connection &connection, const Service &service,
                                                 QObject *context)
{
    using WrittenOnce = Registry::WrittenOnce;
    const Result<Layout::Record> record = layoutOf(connection.text()).encode(service);
    if (!record)
        return connection.transport().later(Result<WrittenOnce>(record.error()));
    const WriteMode mode = service.restores ? WriteMode::RestoreOnce : WriteMode::JoinOnce;
    // A single write can't give a key back, so it spares an owner as a restore does.
    const Kept own{.value = record->value,
                   .mode = mustGiveBack(service, connection.text()) ? WriteMode::RestoreOnce : mode,
                   .yields = service.yieldsToOwner,
                   .takesOver = service.whenThere == WhenThere::TakeOver};
    const auto put = [=, &connection](const Result<Lease> &lease) {
        if (!lease)
            return ready(Result<Written>(lease.error()));
        const auto revokeIfUnused = [=, &connection](const Result<Written> &written) {
            if (!written || !written->refused || lease->id == 0)
                return ready(written);
            return connection.store().revoke(*lease)
                   | then(context, [written](const Result<void> &) { return written; });
        };
        return connection.store().put(record->key, own, *lease, service.whenThere)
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
            return WrittenOnce{.key = record->key,
                               .replaced = found,
                               .takenLease = written->takenLease(),
                               .createRevision = written->createRevision};
        if (isSkipped(service, record->value, *found))
            return WrittenOnce{.key = record->key, .skipped = found};
        return Error{.code = Error::Code::Taken,
                     .detail =
                         service.whenThere == WhenThere::Refuse ? QString() : whyItStays(*found)};
    };
    return connection.withStore<WrittenOnce>([=, &connection] {
        return (service.isPermanent ? ready(Result<Lease>(Lease()))
                                    : connection.store().grant(
                                        service.ttl, {.mode = mode, .isTest = service.isTest}))
               | then(context, put) | then(context, describe);
    });
}

} // namespace EtcdRegistry
