// SPDX-License-Identifier: MIT
#pragma once

#include "layout/valuerules.h"

namespace EtcdRegistry {

// An entry can state its address several times, in fields and in its key. These functions keep an
// edit from making them disagree. Sentences are in the user's language. Pure; any thread.

/// An edited value, completed so that the entry agrees with itself.
struct ConsistentEdit
{
    /// Why it must not be written, including what checkEditedValue() finds. The offset is into the
    /// value as the user edited it. The other members are void then.
    std::optional<ValueFault> fault{};
    Instance result{};             ///< it has another key if the instance must move
    QStringList followingFields{}; ///< dotted paths of the fields that were changed to agree
};

/// Makes the other fields and the key follow the address fields that the user changed. For another
/// client's live instance, an edit that would need this is a fault. A contradiction that the entry
/// has already does not prevent its repair, or an edit of other fields. `isOurs`: this app keeps
/// the instance alive.
ConsistentEdit consistentEdit(const Instance &seen, const QByteArray &value, bool isOurs);

/// For a write of exactly this value to this key: nothing can follow, so needing it is a fault.
std::optional<ValueFault> checkExactValue(const Instance &seen, const QByteArray &value,
                                          bool isOurs = false);

} // namespace EtcdRegistry
