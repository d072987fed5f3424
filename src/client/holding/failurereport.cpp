// SPDX-License-Identifier: MIT
#include "holding/failurereport.h"

#include "base/continuation.h"
#include "base/ready.h"

#include <algorithm>

namespace EtcdRegistry {

/// How long a key outlives a report that is interrupted.
constexpr std::chrono::seconds failureLeaseTtl{5};

static Result<void> withoutOutcome(const Result<Swapped> &swapped)
{
    return swapped ? Result<void>() : swapped.error();
}

static QFuture<Result<void>> moveAndRevoke(Store &store, const Entry &entry, const Lease &marked)
{
    return store.swap({.seen = entry, .value = entry.value, .newLease = marked.id})
           | then(&store, [&store, marked](const Result<Swapped> &moved) {
                 return store.revoke(marked) | then(&store, [moved](const Result<void> &revoked) {
                            return moved ? revoked : withoutOutcome(moved);
                        });
             });
}

QFuture<Result<void>> FailureReport::send(Store &store) const
{
    if (store.api() == Api::V2) {
        if (!markedValue)
            return ready(Result<void>());
        const Entry seen{
            .key = key, .value = own.value, .modRevision = std::max(own.revision, 1LL)};
        return store.swap({seen, markedValue}) | then(&store, withoutOutcome);
    }
    const auto move = [&store, leases = leases, reason = reason](const Entry &entry) {
        const auto lease = std::ranges::find(leases, entry.lease, &Lease::id);
        if (lease == leases.end())
            return ready(Result<void>());
        return store.grant(failureLeaseTtl, {.predecessor = lease->id, .failure = reason})
               | then(&store, [&store, entry](const Result<Lease> &marked) {
                     return marked ? moveAndRevoke(store, entry, *marked)
                                   : ready(Result<void>(marked.error()));
                 });
    };
    return store.find(key) | then(&store, [move](const Result<std::optional<Entry>> &found) {
               if (found && *found)
                   return move(**found);
               return ready(found ? Result<void>() : found.error());
           });
}

} // namespace EtcdRegistry
