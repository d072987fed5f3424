// SPDX-License-Identifier: MIT
#pragma once

#include "base/connectionstring.h"
#include "model/rows/serviceid.h"

#include <QHash>

namespace EtcdRegistry {

/// Decides which services a plain name can mean: those in the connection's namespace, below the
/// connection's root or else their layout's usual prefix. Any other service of that name is a
/// namesake. It does not choose between layouts or stores. A value; any thread.
class NameContext
{
public:
    NameContext() = default;                        ///< no namespace, and the usual prefixes
    NameContext(QString nameSpace, RegistryId own); ///< those of a connection; see namedRegistry()

    /// Gives each layout without a usual prefix its only registry among these. A layout keeps the
    /// first result, so that a name does not change its meaning while a program runs.
    void learn(const QList<ServiceId> &services, QList<RegistryId> registries = {});

    const QString &nameSpace() const { return m_nameSpace; }
    bool hasRoot(RegistryId registry) const;
    /// Whether the service's root or namespace counts only because learn() found no other in its
    /// layout. It may be another environment's, if all keys of the user's own have gone.
    bool isOnlyRegistry(const ServiceId &service) const;
    bool hasNameSpace(const ServiceId &service) const;
    bool contains(const ServiceId &id) const { return hasRoot(id.registry) && hasNameSpace(id); }
    /// The service that `name` means in the layout and store of `like`. It need not exist.
    ServiceId meaning(const QString &name, RegistryId like) const;
    /// Whether the result for this registry depends on which namespaces it has, and so on learn().
    bool needsServices(RegistryId registry) const;
    /// Whether the key prefix of a name in this registry has no namesakes below it.
    bool isNarrowedByPrefix(RegistryId registry) const;

    /// What to type for each service, such as native/staging/db, without shell quoting. A path
    /// names the store only if `services` has the registry in both.
    QStringList paths(const QList<ServiceId> &services) const;

private:
    QString m_nameSpace;
    QString m_layout;                     ///< the connection's
    QHash<QString, QString> m_roots;      ///< by layout; as in RegistryId
    QHash<QString, QString> m_nameSpaces; ///< by layout; see needsServices()
};

/// The registry that a connection names; in v3 unless it names the store too.
RegistryId namedRegistry(const ConnectionString &connection);

} // namespace EtcdRegistry
