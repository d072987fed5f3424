// SPDX-License-Identifier: MIT
#pragma once

#include "model/rows/instancestate.h"
#include "model/rows/scope.h"

namespace EtcdRegistry {

struct RowsUpdate;

/// A service, host, namespace or registry that the user can find by name, and open.
struct NamedPlace
{
    QString name;
    QString context;              ///< a service's namespace; for others, what they are
    std::optional<Scope> scope{}; ///< no value: it is a host
    QString status{};             ///< its trouble, or else its number of instances
    std::optional<InstanceState> sign{};
};

/// The services and then the hosts, each the worst first, and then the namespaces and registries.
/// `isSilent`: see Session. It takes time linear in the number of instances. Pure; any thread.
QList<NamedPlace> placesOf(const RowsUpdate &update, bool isSilent);

} // namespace EtcdRegistry
