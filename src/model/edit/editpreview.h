// SPDX-License-Identifier: MIT
#pragma once

#include "layout/valuerules.h"

namespace EtcdRegistry {

/// What saving an edited value would do; see SessionEdits::preview(). A value; any thread.
struct EditPreview
{
    std::optional<ValueFault> fault{}; ///< it can't be saved; the offset is into the given value
    QStringList followingFields{};     ///< dotted paths that the save also changes
    QString movesTo{};      ///< the new address as a plain line if the key changes; else empty
    QStringList warnings{}; ///< other consequences, as sentences
};

} // namespace EtcdRegistry
