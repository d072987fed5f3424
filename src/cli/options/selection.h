// SPDX-License-Identifier: MIT
#pragma once

#include "cli/options/options.h"
#include "model/rows/serviceid.h"

/// Which instances a command means by NAME, its namespace and --url. Pure functions; any thread.
namespace EtcdRegistry::Cli {

/// The connection with which a RegistryList shows the registries that the command covers.
ConnectionString scopeOf(const Options &options);

/// Whether NAME, which may be a path such as Kratos/cart, and the namespace select it for reading.
bool isSelected(const Instance &instance, const Options &options);
bool isSelected(const ServiceId &service, const Options &options);
bool hasUrl(const Instance &instance, const Options &options); ///< or there is no --url

/// For writing, similar names and the DNS records below a name do not count.
bool isNamedExactly(const Instance &instance, const Options &options);
/// Whether it is in the connection's namespace, or without one in its layout's usual namespace.
bool isInOwnNamespace(const Instance &instance, const Options &options);
/// Drops those of other namespaces, unless the connection has none and their registry has no
/// choice.
QList<Instance> preferOwnNamespace(QList<Instance> instances, const Options &options);

} // namespace EtcdRegistry::Cli
