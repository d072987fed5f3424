// SPDX-License-Identifier: MIT
#pragma once

#include "model/rows/row.h"
#include "model/rows/scope.h"

namespace EtcdRegistry {

/// What the toolbar, the menus, the shortcuts and the palette act on: the highlighted rows of the
/// current table, or the row of the tree whose context menu is open. A value.
struct Selection
{
    Rows rows{};                 ///< instances, including the lost ones that are shown
    QList<ServiceId> services{}; ///< that an answer applies to
    QList<Lifetime> losses{};    ///< the departures that it applies to; empty: all of theirs
    Scope place{};               ///< where a new instance would join
    QString groupName{};         ///< of a whole namespace or registry, which the user must type
    /// Registered instances of the highlighted services or hosts that the open place or the filter
    /// hides. They are not among `rows`.
    int hiddenInstances = 0;
    bool areHosts = false;
    bool isInTree = false;

    static Selection ofTreeRow(const Scope &scope, const RowsUpdate &update);
    Rows registered() const;
};

} // namespace EtcdRegistry
