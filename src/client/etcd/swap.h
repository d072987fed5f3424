// SPDX-License-Identifier: MIT
#pragma once

#include "etcd/values.h"

namespace EtcdRegistry {

/// A compare-and-swap of one key. It keeps the lease (v2: the remaining TTL) of the key.
struct Swap
{
    /// The key as it was read. With a modRevision of 0 the key must be absent, and is created on
    /// this `lease` (v2: with this `timeLeft`, if it `hasTtl`).
    Entry seen;
    std::optional<QByteArray> value; ///< no value: delete the key
    /// v3: another key that must still have its modRevision, such as the one that this key belongs
    /// to.
    std::optional<Entry> anchor{};
    qint64 newLease = 0; ///< v3: moves the key to this lease instead; 0: none
};

struct Swapped
{
    enum class Outcome {
        Done,     ///< the key has the new value, possibly from an attempt whose reply was lost
        Conflict, ///< the key or its anchor was written since it was read
        Gone,     ///< the key, its anchor or the lease no longer exists
    };

    Outcome outcome = Outcome::Done;
    std::optional<Entry> current{}; ///< after a Conflict; no value: the key is absent

    /// The result of a swap whose comparison failed, given what is at the key now.
    static Swapped after(const Swap &swap, const std::optional<Entry> &current)
    {
        if (swap.value == (current ? std::optional(current->value) : std::nullopt))
            return {};
        const bool isGone = !current && swap.seen.modRevision != 0;
        return {isGone ? Outcome::Gone : Outcome::Conflict, current};
    }
};

} // namespace EtcdRegistry
