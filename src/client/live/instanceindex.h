// SPDX-License-Identifier: MIT
#pragma once

#include "live/packedliveinstance.h"

#include <vector>

namespace EtcdRegistry {

/// Live instances by their keys, in no particular order. Unlike a QHash it takes over a listing
/// without a copy, and adds 16 bytes an instance instead of 130. Inserting and removing invalidate
/// pointers and iterators. A value; any thread.
class InstanceIndex
{
public:
    InstanceIndex() = default;
    /// Of two instances with one key, the last counts.
    explicit InstanceIndex(QList<PackedLiveInstance> instances);

    qsizetype size() const { return m_instances.size(); }
    const PackedLiveInstance *find(const QString &key) const; ///< null: there is none
    PackedLiveInstance *find(const QString &key);             ///< its key must stay the same
    void insert(PackedLiveInstance live);                     ///< its key must be new
    PackedLiveInstance take(const QString &key);              ///< which must be there

    auto begin() const { return m_instances.cbegin(); }
    auto end() const { return m_instances.cend(); }
    auto begin() { return m_instances.begin(); }
    auto end() { return m_instances.end(); }

private:
    /// Open addressing with linear probing.
    struct Slot
    {
        quint32 hash = 0;
        qint32 index = -1; ///< into m_instances; -1: the slot is free
    };

    size_t slotOf(QAnyStringView key, quint32 hash) const; ///< or the free one where it belongs
    size_t slotOf(const QString &key) const;
    void makeRoom(qsizetype count);

    QList<PackedLiveInstance> m_instances;
    std::vector<Slot> m_slots =
        std::vector<Slot>(2); ///< a power of two, at most three quarters used
};

} // namespace EtcdRegistry
