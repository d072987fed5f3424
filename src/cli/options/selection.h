// SPDX-License-Identifier: MIT
#pragma once

#include "cli/options/options.h"
#include "model/rows/serviceid.h"

/// Which instances a command means by NAME, its namespace and --url. Pure functions; any thread.
namespace EtcdRegistry::Cli {

/// The connection with which a RegistryList shows the registries that the command covers.
ConnectionString scopeOf(const Options &options);

/// The value for Options::fit among these services; None: NAME means none of them.
NameFit resolveName(const QList<ServiceId> &services, const Options &options);
/// What to type to select each of them, as one line.
QString fullNames(const QList<ServiceId> &services);
/// A sentence with the candidates if these are different services; otherwise empty.
QString ambiguity(const QList<ServiceId> &services, const Options &options);
QList<ServiceId> servicesOf(const QList<Instance> &instances); ///< each once, if they are sorted

/// For a NAME that selected nothing: a few of these services that it fits in any way, or else
/// those whose name differs by one typing mistake. Sorted.
QList<ServiceId> resembling(QList<ServiceId> services, const Options &options);
/// Sentences that say what to type for these services.
QStringList suggestions(const QList<ServiceId> &services, const Options &options);

/// Whether NAME, which may be a path such as Kratos/cart, and the namespace select it for reading.
bool isSelected(const Instance &instance, const Options &options);
bool isSelected(const ServiceId &service, const Options &options);
bool hasUrl(const Instance &instance, const Options &options);        ///< or there is no --url
bool matchesFilter(const Instance &instance, const Options &options); ///< as one listing shows it

/// For writing, similar names and the DNS records below a name do not count.
bool isNamedExactly(const Instance &instance, const Options &options);
/// Whether it is in the connection's namespace, or without one in its layout's usual namespace.
bool isInOwnNamespace(const Instance &instance, const Options &options);
/// Whether NAME is only its bare name, and it is in another namespace than the connection's.
bool isNamesakeElsewhere(const Instance &instance, const Options &options);
/// A sentence that names those of the services that are such namesakes; empty for none.
QString namesakeNote(QList<ServiceId> services, const Options &options);
/// Drops those of other namespaces, unless the connection has none and their registry has no
/// choice, or NAME is a path to them.
QList<Instance> preferOwnNamespace(QList<Instance> instances, const Options &options);

} // namespace EtcdRegistry::Cli
