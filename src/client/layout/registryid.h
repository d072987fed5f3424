// SPDX-License-Identifier: MIT
#pragma once

#include "base/api.h"

#include <QHashFunctions>
#include <QMetaType>
#include <QString>

namespace EtcdRegistry {

/// Identifies one registry within a cluster: its store, its layout and the root of its keys. A
/// value the size of a pointer, which is cheap to copy, compare and hash; any thread.
class RegistryId
{
public:
    RegistryId() = default; ///< null: unknown
    /// `layout` and `root` are those of a ConnectionString; `root` is empty for the layout's
    /// default. Each distinct ID keeps its strings until the program ends.
    RegistryId(Api api, const QString &layout, const QString &root = {});

    bool isNull() const { return d == nullptr; }
    Api api() const;        ///< v3 for a null ID
    QString layout() const; ///< empty for a null ID
    QString root() const;

    /// "v3:kratos" or "v2:patroni:/db", for files; empty for a null ID.
    QString toString() const;
    static RegistryId fromString(const QString &text); ///< null if the text is not valid

    bool operator==(const RegistryId &) const = default;
    bool operator<(RegistryId other) const; ///< by layout, root and API; a null ID first
    friend size_t qHash(RegistryId id, size_t seed = 0) { return qHashMulti(seed, id.d); }

private:
    struct Data;
    const Data *d = nullptr;
};

/// Identifies one instance within a cluster, whose two stores can have the same key. A value; any
/// thread.
struct InstanceId
{
    RegistryId registry;
    QString key;

    bool operator==(const InstanceId &) const = default;
    friend size_t qHash(const InstanceId &id, size_t seed = 0)
    {
        return qHashMulti(seed, id.registry, id.key);
    }
};

} // namespace EtcdRegistry

Q_DECLARE_METATYPE(EtcdRegistry::RegistryId)
