// SPDX-License-Identifier: MIT
#pragma once

#include "model/rows/row.h"
#include "model/rows/scope.h"

namespace EtcdRegistry {

bool isNative(RegistryId registry); ///< also true for a null ID

/// "shop/orders" or "Kratos/payment", whatever other registries there are. Not a plain line yet.
QString servicePath(const ServiceId &id);
/// The same without the name: "shop", "Kratos" or "etcd-registry". A plain line.
QString registryPath(const ServiceId &id);

/// What the keys of an inferred registry begin with: "/myco/svc" or "discovery.". May be empty.
QString inferredPrefix(RegistryId registry);
/// What tells inferred registries with one prefix apart: "/myco/svc/{service}/{instance}".
QString inferredKeys(RegistryId registry);

/// Separates the parts of a place in the window.
inline constexpr QLatin1StringView placeSeparator(" / ");

/// Names registries, namespaces and services for users, as briefly as the other registries allow.
/// All results are plain lines. A value; any thread.
class RegistryTitles
{
public:
    RegistryTitles() = default;
    explicit RegistryTitles(QList<RegistryId> registries);
    explicit RegistryTitles(const QList<ServiceCounts> &services); ///< sorted by registry

    const QList<RegistryId> &registries() const { return m_registries; }

    QString registry(RegistryId id) const; ///< "Kratos", "Kratos (/staging)", "Patroni (v2)"
    QString layout(RegistryId id) const;   ///< the same with the name that --layout takes
    /// The same for people: "inferred (/myco/svc)", without the code in such a layout's name.
    QString readableLayout(RegistryId id) const;
    /// "shop", "Kratos", "go-zero / shop", or "(no namespace)" in a native registry that is alone.
    QString group(RegistryId id, const QString &nameSpace) const;
    /// The same for a column titled Registry, in which a namespace never stands alone.
    QString location(RegistryId id, const QString &nameSpace) const;
    QString
    service(const ServiceId &id) const; ///< "Kratos / payment", or "payment" if that is clear

    // How the window spells places. The functions above are for commands and exported tables.

    /// As in the tree: an inferred registry has its prefix as its title.
    QString label(RegistryId id) const;
    /// "etcd-registry / shop / eu", without what `open` has in common with it. The title of a
    /// single registry is left out.
    QString place(const ServiceId &id, const Scope &open = {}) const;
    /// The same without the title of the native registry, unless the cluster has two.
    QString briefPlace(const ServiceId &id) const;
    QString placeAndName(const ServiceId &id) const; ///< "shop / eu / orders", for sentences

private:
    QString prefixOrTitle(RegistryId id) const;
    QString qualified(const QString &title, RegistryId id, const QString &place) const;
    bool isInBothStores(RegistryId id) const;

    QList<RegistryId> m_registries;
};

} // namespace EtcdRegistry
