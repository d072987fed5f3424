// SPDX-License-Identifier: MIT
#pragma once

#include "model/rows/namecontext.h"

#include <functional>

/// Which services a typed [LAYOUT/][NAMESPACE/]NAME means. Each part may contain slashes, so the
/// text is compared with known services instead of being parsed. Pure functions; any thread.
namespace EtcdRegistry {

/// The readings of a name, the weakest first. Only the strongest that finds a service counts.
enum class NameFit {
    None,
    Namesake,     ///< the service's own name, but it is outside the NameContext
    AnyRoot,      ///< "kratos/web" for a registry with a root of its own
    AnyNamespace, ///< "go-zero/web" for a service that has a namespace
    AnyLayout,    ///< "prod/web"
    Full,         ///< "go-zero/prod/web", "kratos (/staging)/web" or "native//web"
    Widened,      ///< as Literal, in a registry that the connection covers only as a fallback
    Literal,      ///< the service's own name, or its servicePath()
};

/// For the forms of RegistryTitles, in any language: "kratos" or "Kratos (/staging, v3)".
NameFit registryFit(const QString &typed, RegistryId id);
/// The namespace in `typed` may be relative to that of `context`. Never returns Widened.
NameFit nameFit(const QString &typed, const ServiceId &service, const NameContext &context = {});
/// The same, also by the other names that its key or layout gives it: see hasName().
NameFit nameFit(const QString &typed, const Instance &instance, const NameContext &context);
Instance sampleInstanceOf(const ServiceId &service); ///< with its key prefix as its key
/// The strongest fit. AnyRoot counts only if that layout has no service at its default root.
NameFit bestFit(const QList<ServiceId> &services,
                const std::function<NameFit(const ServiceId &)> &fitOf);
/// Whether `typed` has selected its one service only through NameContext::isOnlyRegistry().
bool reliesOnOnlyRegistry(const QString &typed, const QList<ServiceId> &selected,
                          const NameContext &context);
/// The absent services that a path would name in the registries and namespaces of `known`.
QList<ServiceId> placesFor(const QString &path, const QList<ServiceId> &known);

/// The connection that reaches what a path names: without its namespace if the path spells out
/// another, and with the path's root if that is one of the connection's layout.
ConnectionString connectionForPath(const QString &path, ConnectionString connection);

/// The paths of these services, quoted for a shell: the first few, with `separator` between them.
QString typeablePaths(const QList<ServiceId> &services, const NameContext &context,
                      const QString &separator);

/// The name of the layout that has this name or title, in any letter case.
std::optional<QString> layoutNamed(const QString &text);
std::optional<QString> layoutInPath(const QString &path); ///< the one with which it begins

} // namespace EtcdRegistry
