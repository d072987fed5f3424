// SPDX-License-Identifier: MIT
#pragma once

#include "model/rows/instancestate.h"
#include "model/rows/scope.h"

namespace EtcdRegistry {

class Session;

/// A service, host, namespace or registry that the user can find by name, and open.
struct NamedPlace
{
    QString name;
    QString context;              ///< a service's namespace; for others, what they are
    std::optional<Scope> scope{}; ///< no value: it is a host
    QString status{};             ///< its trouble, or else its number of instances
    std::optional<InstanceState> sign{};
};

/// The session's services and then its hosts, each the worst first, and then its namespaces and
/// registries. No filter applies. Main thread.
QList<NamedPlace> placesOf(const Session &session);

} // namespace EtcdRegistry
