// SPDX-License-Identifier: MIT
#pragma once

#include "model/rows/filteredrows.h"
#include "model/rows/row.h"
#include "model/rows/scope.h"

namespace EtcdRegistry {

/// What the toolbar, the menus, the shortcuts and the palette act on: the highlighted rows of the
/// current table, or the row of the tree whose context menu is open. A value.
struct Selection
{
    Rows rows{};                     ///< instances, including the lost ones that are shown
    QList<ServiceId> services{};     ///< that an answer applies to
    QList<Lifetime> losses{};        ///< the departures that it applies to; empty: all of theirs
    QList<InstanceId> withoutTtl{};  ///< keys that an answer accepts as permanent
    QList<InstanceId> unreachable{}; ///< whose failed checks an answer dismisses
    Scope place{};                   ///< where a new instance would join
    QString groupName{};             ///< of a whole namespace or registry, which the user must type
    /// Registered instances of the highlighted services or hosts that the open place or the filter
    /// hides. They are not among `rows`.
    int hiddenInstances = 0;
    bool areHosts = false;
    bool isInTree = false;

    static Selection ofTreeRow(const Scope &scope, const RowsUpdate &update);
    /// The instances of these services, or on these hosts, that the scope and the filters show.
    static Selection ofServices(const QList<ServiceId> &services, const Scope &scope,
                                const FilteredRows &source);
    static Selection ofHosts(const QSet<QString> &hosts, const Scope &scope,
                             const FilteredRows &source);
    Rows registered() const;
    bool hasSeveralServices() const; ///< among its rows, whose documents are then not comparable
};

} // namespace EtcdRegistry
