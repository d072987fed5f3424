// SPDX-License-Identifier: MIT
#include "live/instanceindex.h"

#include "base/parallel.h"

#include <bit>

namespace EtcdRegistry {

static quint32 hashOfKey(const QString &key)
{
    static const size_t seed = QHashSeed::globalSeed();
    return quint32(qHash(key, seed));
}

InstanceIndex::InstanceIndex(QList<PackedLiveInstance> instances)
    : m_instances(std::move(instances))
{
    makeRoom(size());
    std::vector<quint32> hashes(size());
    inParallel(size(),
               [&](qsizetype i) { hashes[i] = hashOfKey(m_instances.at(i).instance->key()); });
    for (qsizetype i = size() - 1; i >= 0; --i) {
        Slot &slot = m_slots[slotOf(keyView(*m_instances.at(i).instance), hashes[i])];
        if (slot.index < 0) {
            slot = {hashes[i], qint32(i)};
        } else { // the last instance, which has its slot already, takes the duplicate's place
            m_slots[slotOf(m_instances.constLast().instance->key())].index = qint32(i);
            m_instances.swapItemsAt(i, size() - 1);
            m_instances.removeLast();
        }
    }
}

size_t InstanceIndex::slotOf(QAnyStringView key, quint32 hash) const
{
    const size_t mask = m_slots.size() - 1;
    for (size_t at = hash & mask;; at = (at + 1) & mask) {
        const Slot &slot = m_slots[at];
        if (slot.index < 0
            || (slot.hash == hash && keyView(*m_instances[slot.index].instance) == key))
            return at;
    }
}

size_t InstanceIndex::slotOf(const QString &key) const
{
    return slotOf(key, hashOfKey(key));
}

void InstanceIndex::makeRoom(qsizetype count)
{
    const size_t needed = std::bit_ceil(size_t(count + count / 3 + 1));
    if (needed <= m_slots.size())
        return;
    for (const Slot &slot : std::exchange(m_slots, std::vector<Slot>(needed))) {
        if (slot.index >= 0)
            m_slots[slotOf(keyView(*m_instances.at(slot.index).instance), slot.hash)] = slot;
    }
}

const PackedLiveInstance *InstanceIndex::find(const QString &key) const
{
    const qint32 index = m_slots[slotOf(key)].index;
    return index < 0 ? nullptr : &m_instances[index];
}

PackedLiveInstance *InstanceIndex::find(const QString &key)
{
    const qint32 index = m_slots[slotOf(key)].index;
    return index < 0 ? nullptr : &m_instances[index];
}

void InstanceIndex::insert(PackedLiveInstance live)
{
    makeRoom(size() + 1);
    const quint32 hash = hashOfKey(live.instance->key());
    m_slots[slotOf(keyView(*live.instance), hash)] = {hash, qint32(size())};
    m_instances.append(std::move(live));
}

PackedLiveInstance InstanceIndex::take(const QString &key)
{
    size_t gap = slotOf(key);
    const qint32 index = m_slots[gap].index;
    m_slots[slotOf(m_instances.constLast().instance->key())].index = index;
    m_instances.swapItemsAt(index, size() - 1);
    // Moves back each later slot that a search would no longer reach across the gap.
    const size_t mask = m_slots.size() - 1;
    for (size_t at = (gap + 1) & mask; m_slots[at].index >= 0; at = (at + 1) & mask) {
        if (((at - m_slots[at].hash) & mask) >= ((at - gap) & mask))
            m_slots[std::exchange(gap, at)] = m_slots[at];
    }
    m_slots[gap] = {};
    return m_instances.takeLast();
}

} // namespace EtcdRegistry
