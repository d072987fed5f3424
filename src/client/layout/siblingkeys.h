// SPDX-License-Identifier: MIT
#pragma once

#include "etcd/values.h"
#include "layout/instance.h"

#include <QHash>

namespace EtcdRegistry {

struct Event;
struct LayoutDescription;

/// The keys of a registry that hold a field of the instance beside them, such as the `weight`
/// beside a Traefik server's `url`. A layout's `signOfLife` and `leader` are such keys too.
/// A value; any thread.
class SiblingKeys
{
public:
    SiblingKeys() = default;
    SiblingKeys(RegistryId registry, const QList<Entry> &entries);

    /// Takes a later listing. Newer events still count, unless the store `isReplaced`.
    void take(const Listing &listing, bool isReplaced);
    void take(const Event &event);
    /// Whether a value may have changed since the last call.
    bool takeChanged() { return std::exchange(m_hasChanged, false); }

    QByteArray of(const QString &instanceKey) const; ///< see Instance::siblings
    /// The instance with its current siblings, and the state that follows from them.
    Instance attachedTo(Instance instance) const;

    /// The fields' keys that have no instance beside them and fail no request, sorted.
    QStringList orphans() const;
    /// For each weight that has outlived its instance: an instance without a document, which counts
    /// as drained until the weight is deleted. Its modRevision is the weight's. Sorted by key.
    QList<Instance> leftovers() const;

private:
    struct Sibling
    {
        QByteArray json; ///< empty: deleted
        qint64 revision = 0;
        QString key;
    };

    QString folded(const QString &key) const;
    void put(const Entry &entry, bool exists);
    QString instanceKeyOf(const Sibling &sibling) const;
    bool isOrphan(const Sibling &sibling) const;
    bool isWeight(const Sibling &sibling) const;

    RegistryId m_registry;
    const LayoutDescription *m_about = nullptr; ///< null: the layout has no siblings
    QHash<QString, Sibling> m_values;           ///< by folded() key, with the instances' own
    bool m_hasChanged = false;
};

/// Whether it is one of SiblingKeys::leftovers() whose weight is not 0. It is broken, because it
/// still gets its share of the requests, which fail.
bool isFailingLeftover(const auto &instance)
{
    return instance.isDrained && instance.problem != Instance::Problem::None;
}

} // namespace EtcdRegistry
