// SPDX-License-Identifier: MIT
#pragma once

#include "etcd/values.h"
#include "layout/instance.h"

namespace EtcdRegistry {

/// What a key belongs to.
struct KeyOwner
{
    QString program{};       ///< of a labelled subtree, such as "Kubernetes"; else empty
    RegistryId registry{};   ///< null: none
    bool isInstance = false; ///< else it is only among the registry's keys

    QString title() const; ///< of the program or the layout; empty: the key has no owner
    QString label() const; ///< the same as the window spells it
    /// Why the key must not be changed by hand, for the user; empty: it may be.
    QString refusal() const;
};

/// Finds the owners of the keys of one store. Read-only layouts are recognised even where their
/// registry was not detected. A value; any thread.
class KeyOwners
{
public:
    /// `registries`: those that are known to exist, in any store.
    KeyOwners(Api api, const QList<RegistryId> &registries);

    KeyOwner of(const Entry &entry) const;
    KeyOwner ofPrefix(const QString &prefix) const; ///< that of all keys below it
    QStringList prefixes() const;                   ///< of the known registries

    /// The entry as its layout reads it; no value: it is not an instance.
    static std::optional<Instance> instanceOf(const Entry &entry, const KeyOwner &owner);

    bool operator==(const KeyOwners &) const = default;

private:
    struct Known
    {
        RegistryId id;
        QString prefix;

        bool operator==(const Known &) const = default;
    };

    QString programOf(const QString &key) const;
    RegistryId readOnlyLayoutOf(const QString &key) const;

    Api m_api;
    QList<Known> m_known; ///< the longest prefix first
};

} // namespace EtcdRegistry
