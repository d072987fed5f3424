// SPDX-License-Identifier: MIT
#pragma once

#include "cli/options/options.h"
#include "model/rows/registrytitles.h"
#include "model/rows/similarnames.h"

#include <cstdio>

/// Which instances a command means by NAME, its namespace and --url. Pure functions; any thread.
namespace EtcdRegistry::Cli {

/// The connection with which a RegistryList shows the registries that the command covers.
ConnectionString scopeOf(const Options &options);
/// See connectionForPath(). A change never leaves the connection's namespace or root.
ConnectionString connectionAlong(const QString &path, const Options &options);

/// The value for Options::fit among these services; None: NAME means none of them.
NameFit resolveName(const QList<ServiceId> &services, const Options &options);
/// What to type to select each of them, as one line.
QString fullNames(const QList<ServiceId> &services, const Options &options);
/// A sentence with the paths if NAME leaves open which of these services is meant; otherwise empty.
QString ambiguity(const QList<ServiceId> &services, const Options &options);
QList<ServiceId> servicesOf(const QList<Instance> &instances); ///< each once, if they are sorted

/// What a search has for a NAME that selected nothing.
struct NearMisses
{
    QList<ServiceId> services{};    ///< see resembling()
    QStringList hints{};            ///< further sentences
    std::optional<Error> refusal{}; ///< see Detection::Found
};
/// A sentence with their paths if these services have the plain NAME; otherwise empty.
QString namesakeText(const QList<ServiceId> &services, const Options &options);
/// Names the services if NAME omits a part of their path that is not the usual one; else empty.
QString choiceNote(const QList<ServiceId> &services, const Options &options);
QString suggestion(const QList<ServiceId> &services, const Options &options); ///< empty for none
/// Whether the user has given a password, and this is v3's refusal of it.
bool isWrongPassword(const std::optional<Error> &refusal, const Options &options);

/// Whether NAME, which may be a path such as Kratos/cart, and the namespace select it for reading.
bool isSelected(const Instance &instance, const Options &options);
bool isSelected(const ServiceId &service, const Options &options);
/// With or without a final slash; or there is no --url.
bool hasUrl(const Instance &instance, const Options &options);
/// Those for which hasUrl(), but only exact matches if there are any. For commands that write.
QList<Instance> withUrl(QList<Instance> instances, const Options &options);
QString urlsText(const QList<Instance> &instances); ///< names the first few, for a wrong --url
bool matchesFilter(const Instance &instance, const Options &options); ///< as one listing shows it

/// For writing, similar names and the DNS records below a name do not count.
bool isNamedExactly(const Instance &instance, const Options &options);

/// Scripts get the layout's name. A terminal shows an inferred registry by its prefix.
QString layoutText(const RegistryTitles &titles, RegistryId registry, std::FILE *stream);
QString layoutCell(RegistryId registry); ///< likewise, for tables that give scripts no root

} // namespace EtcdRegistry::Cli
