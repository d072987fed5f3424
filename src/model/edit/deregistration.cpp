// SPDX-License-Identifier: MIT
#include "model/edit/deregistration.h"

#include "base/ready.h"
#include "cluster/connection.h"
#include "cluster/deniedkeys.h"
#include "layout/editrules.h"
#include "model/edit/rebase.h"
#include "registryaccess.h"

namespace EtcdRegistry {

namespace {

using FoundInstance = Result<std::optional<Instance>>;

QFuture<FoundInstance> attemptDeregistration(Registry &registry, const Instance &seen, int attempt)
{
    const auto retry = [&registry, seen, attempt](const Error &conflict) {
        return currentInstance(registry, seen)
               | then(&registry, [&registry, seen, attempt, conflict](const FoundInstance &found) {
                     if (!found || !*found)
                         return ready(found);
                     if (!isTolerated(seen, **found, Tolerance::OtherFields))
                         return ready(FoundInstance(conflict));
                     return attemptDeregistration(registry, **found, attempt + 1);
                 });
    };
    return RegistryAccess::remove(registry, seen)
           | then(&registry, [=](const Result<std::optional<Entry>> &removed) {
                 if (removed && !*removed)
                     return ready(FoundInstance(std::optional<Instance>()));
                 if (removed) {
                     Instance deleted = seen;
                     deleted.createRevision = (*removed)->createRevision;
                     deleted.modRevision = (*removed)->modRevision;
                     return ready(FoundInstance(std::optional(deleted)));
                 }
                 if (removed.error().code == Error::Code::Conflict && attempt < maxWriteAttempts)
                     return retry(removed.error());
                 return ready(FoundInstance(removed.error()));
             });
}

} // namespace

QFuture<FoundInstance> currentInstance(Registry &registry, const Instance &seen)
{
    using Found = std::optional<Entry>;
    Connection &target = RegistryAccess::connectionTo(registry, seen.registry);
    return target.withStore<Found>([&target, key = seen.key] { return target.store().find(key); })
           | then(&registry, [&target, seen](const Result<Found> &found) -> FoundInstance {
                 if (!found)
                     return withDeniedKeys(found.error(), target.text(), seen.nameSpace,
                                           seen.service);
                 if (!*found)
                     return std::optional<Instance>();
                 Instance current = seen;
                 current.observed = Instance::Clock::now();
                 return std::optional(withEntry(current, **found));
             });
}

QFuture<FoundInstance> deregister(Registry &registry, const Instance &seen)
{
    return attemptDeregistration(registry, seen, 1);
}

} // namespace EtcdRegistry
