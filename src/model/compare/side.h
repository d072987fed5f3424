// SPDX-License-Identifier: MIT
#pragma once

#include "layout/packedinstance.h"

#include <QSet>
#include <QStringList>

namespace EtcdRegistry {

/// The part of a cluster or file that is compared. A value; any thread.
struct CompareScope
{
    QString layout{};              ///< empty: all registries
    std::optional<QString> root{}; ///< of that layout, as in a RegistryId; no value: any
    QString nameSpace{};           ///< with those below it; services are named relative to it

    bool contains(const PackedInstance &instance) const;
    bool operator==(const CompareScope &) const = default;
};

/// One side of a comparison. A value; any thread.
struct CompareSide
{
    QString title{};
    /// Identifies the cluster, see addressesOf(). Sides that share an address are of one cluster.
    QSet<QString> addresses{};
    CompareScope scope{};
    PackedInstances instances{}; ///< in any order; may include some outside the scope
    QStringList gaps{};          ///< sentences about what is missing or out of date
    QStringList notes{};         ///< other sentences for the user
    bool isFile = false;         ///< it does not say what it covers
    bool hasSiblings = true;     ///< false: Instance::siblings are not known
    /// Set if some registries could not be read: only these are compared.
    std::optional<QList<RegistryId>> knownRegistries{};
};

/// A root without its leading slash, which only the v2 store always has.
QString comparableRoot(const QString &root);

/// The side with the parts of `scope` that are set, which its title then names.
CompareSide narrowed(CompareSide side, const CompareScope &scope);

/// Gives a file without a scope the one that makes it comparable with the other side.
void alignScopes(CompareSide &a, CompareSide &b);

/// Whether both sides are the same part of the same cluster, and so differ only in time.
bool isSamePlace(const CompareSide &a, const CompareSide &b);

/// The registries and then the namespaces that the side could be narrowed to.
QList<CompareScope> scopesOf(const CompareSide &side);
QString scopeText(const CompareScope &scope); ///< "Kratos", "namespace shop"; empty: everything

} // namespace EtcdRegistry
