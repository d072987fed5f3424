// SPDX-License-Identifier: MIT
#include "etcd/pagecursor.h"

#include "etcd/keyranges.h"

#include <QtEndian>

#include <algorithm>
#include <limits>

namespace EtcdRegistry {

constexpr qsizetype positionSize = sizeof(quint64);
constexpr qsizetype carryBytes = 3; ///< of a position, before the byte in which two keys differ
constexpr int maxMisses = 3;        ///< each costs a round trip
constexpr qint64 maxWidening = 16;

static quint64 positionOf(const QByteArray &key, qsizetype stemSize)
{
    const QByteArray bytes = key.mid(stemSize, positionSize).leftJustified(positionSize, '\0');
    return qFromBigEndian<quint64>(bytes.constData());
}

PageCursor::PageCursor(QList<KeyRange> ranges)
    : m_ranges(std::move(ranges))
{}

KeyRange PageCursor::range() const
{
    const KeyRange &rest = m_ranges.constFirst();
    return {rest.begin, m_end.isEmpty() ? rest.end : m_end};
}

bool PageCursor::advance(const Page &page)
{
    const QByteArray end = std::exchange(m_end, {});
    m_received += page.size;
    m_remaining = std::max<qint64>((end.isEmpty() ? page.count : m_remaining) - page.size, 0);
    QByteArray &begin = m_ranges.first().begin;
    if (page.more && page.size > 0) {
        if (page.lastKey < begin)
            return false;
        begin = page.lastKey + '\0';
        extrapolate(page);
    } else if (!end.isEmpty()) {
        begin = end;
        if (page.size > 0)
            m_lastKey = page.lastKey;
        m_misses = 2 * page.size > m_pageSize ? 0 : m_misses + 1;
        if (m_misses == 0)
            moveEnd(1);
        else if (m_misses <= maxMisses)
            moveEnd(std::clamp<qint64>(m_pageSize / (page.size + 1), 2, maxWidening));
    } else {
        m_ranges.removeFirst();
        m_remaining = 0;
        m_lastKey.clear();
    }
    return true;
}

/// The step includes the gap before the page, as services are often spaced evenly.
void PageCursor::extrapolate(const Page &page)
{
    const QByteArray from = m_lastKey.isEmpty() ? page.firstKey : m_lastKey;
    const qsizetype common = std::ranges::mismatch(from, page.lastKey).in1 - from.begin();
    m_lastKey = page.lastKey;
    m_stemSize = int(std::max<qsizetype>(common - carryBytes, 0));
    m_position = positionOf(m_lastKey, m_stemSize);
    m_step = m_position - positionOf(from, m_stemSize);
    m_pageSize = page.size;
    m_misses = 0;
    moveEnd(1);
}

void PageCursor::moveEnd(quint64 factor)
{
    const quint64 room = std::numeric_limits<quint64>::max() - m_position;
    if (m_remaining <= 2 * m_pageSize || m_step == 0 || m_step > room / factor)
        return;
    m_step *= factor;
    m_position += m_step;
    QByteArray bytes(positionSize, '\0');
    qToBigEndian(m_position, bytes.data());
    if (const QByteArray end = m_lastKey.left(m_stemSize) + bytes;
        !intersected({m_ranges.constFirst()}, {end, end + '\0'}).isEmpty())
        m_end = end;
}

} // namespace EtcdRegistry
