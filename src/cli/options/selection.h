// SPDX-License-Identifier: MIT
#pragma once

#include "cli/options/options.h"
#include "model/rows/registrytitles.h"
#include "model/rows/serviceid.h"

#include <cstdio>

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

/// Whether at most one letter is added, missing, wrong or swapped with its neighbour.
bool isTypoOf(QStringView word, QStringView name);
/// For a NAME that selected nothing: a few of these services that it fits in any way, or else
/// those whose name differs by one typing mistake. Sorted.
QList<ServiceId> resembling(QList<ServiceId> services, const Options &options);
/// Sentences that say what to type for these services.
QStringList suggestions(const QList<ServiceId> &services, const Options &options);

/// Whether NAME, which may be a path such as Kratos/cart, and the namespace select it for reading.
bool isSelected(const Instance &instance, const Options &options);
bool isSelected(const ServiceId &service, const Options &options);
bool fitsName(const ServiceId &id, const Options &options); ///< however weakly, and anywhere
/// With or without a final slash; or there is no --url.
bool hasUrl(const Instance &instance, const Options &options);
/// Those for which hasUrl(), but only exact matches if there are any. For commands that write.
QList<Instance> withUrl(QList<Instance> instances, const Options &options);
QString urlsText(const QList<Instance> &instances); ///< names the first few, for a wrong --url
bool matchesFilter(const Instance &instance, const Options &options); ///< as one listing shows it

/// For writing, similar names and the DNS records below a name do not count.
bool isNamedExactly(const Instance &instance, const Options &options);
/// Whether it is in the connection's namespace, or without one in its layout's usual namespace.
bool isInOwnNamespace(const Instance &instance, const Options &options);
/// Whether NAME is only its bare name, and it is in another namespace than the connection's.
bool isNamesakeElsewhere(const Instance &instance, const Options &options);
/// Whether NAME is only its bare name, and its registry has a key prefix of its own while another
/// of `registries` has the same layout, as a staging copy does.
bool isBelowOtherRoot(const ServiceId &service, const QList<RegistryId> &registries,
                      const Options &options);
/// A sentence that names those of the services that a bare NAME found in another namespace, or
/// below a key prefix that the user did not choose; empty for none.
QString namesakeNote(QList<ServiceId> services, const Options &options);
/// Drops those of other namespaces, unless the connection has none and their registry has no
/// choice, or NAME is a path to them.
QList<Instance> preferOwnNamespace(QList<Instance> instances, const Options &options);

/// Scripts get the layout's name. A terminal shows an inferred registry by its prefix.
QString layoutText(const RegistryTitles &titles, RegistryId registry, std::FILE *stream);
QString layoutCell(RegistryId registry); ///< likewise, for tables that give scripts no root

} // namespace EtcdRegistry::Cli
