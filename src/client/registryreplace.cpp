// SPDX-License-Identifier: MIT
#include "cluster/connection.h"
#include "cluster/deniedkeys.h"
#include "layout/editrules.h"
#include "layout/layouts.h"
#include "registryaccess.h"

namespace EtcdRegistry {

QFuture<Result<Registry::Replaced>> Registry::replace(const Instance &seen, const QByteArray &value)
{
    if (const auto error = threadError())
        return ready(Result<Replaced>(*error));
    Connection &target = RegistryAccess::connectionTo(*this, seen.registry);
    const auto refuse = [&target](const Error &error) {
        return target.transport().later(Result<Replaced>(error));
    };
    if (const Result<void> writable = checkWritable(target.text()); !writable)
        return refuse(writable.error());
    if (seen.modRevision == 0 || seen.registry.isNull()) {
        return refuse({.code = Error::Code::InvalidArgument,
                       .detail = tr("Only an instance from a listing can be replaced.")});
    }
    if (const std::optional<ValueFault> fault = checkEditedValue(seen, value))
        return refuse({.code = Error::Code::InvalidArgument, .detail = fault->message});
    const auto translate = [&target, seen](const Result<Swapped> &swapped) -> Result<Replaced> {
        if (!swapped)
            return withDeniedKeys(swapped.error(), target.text(), seen.nameSpace, seen.service);
        if (swapped->outcome == Swapped::Outcome::Done)
            return Replaced();
        if (!swapped->current)
            return Replaced{Replaced::Outcome::Gone};
        return Replaced{Replaced::Outcome::Conflict,
                        std::make_shared<const Instance>(
                            layoutOf(seen.registry)
                                .decode(*swapped->current, seen.api, Instance::Clock::now()))};
    };
    return RegistryAccess::swap(*this, seen.registry, {seenEntry(seen), value})
           | then(this, translate);
}

} // namespace EtcdRegistry
