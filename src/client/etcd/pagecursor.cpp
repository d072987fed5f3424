// SPDX-License-Identifier: MIT
#include "etcd/pagecursor.h"

#include "etcd/keyranges.h"

#include <algorithm>

namespace EtcdRegistry {

constexpr int maxMisses = 4; ///< each costs a round trip; the page ahead is not widened
constexpr qint64 maxWidening = 16;

PageCursor::PageCursor(QList<KeyRange> ranges)
    : m_ranges(std::move(ranges))
{}

KeyRange PageCursor::range() const
{
    const KeyRange &rest = m_ranges.constFirst();
    return {rest.begin, m_end.isEmpty() ? rest.end : m_end};
}

std::optional<KeyRange> PageCursor::rangeAhead() const
{
    return m_ahead ? std::optional(KeyRange{m_ahead->begin, m_ahead->end.key()}) : std::nullopt;
}

bool PageCursor::advance(const Page &page)
{
    const QByteArray end = std::exchange(m_end, {});
    const bool wasRest = std::exchange(m_isRest, false);
    m_received += page.size;
    m_remaining = std::max<qint64>((end.isEmpty() ? page.count : m_remaining) - page.size, 0);
    QByteArray &begin = m_ranges.first().begin;
    if (page.more && page.size > 0) {
        if (page.lastKey < begin)
            return false;
        begin = page.lastKey + '\0';
        if (m_ahead && (page.count > 2 * page.size || begin >= m_ahead->begin))
            m_ahead.reset();
        extrapolate(page);
    } else if (!end.isEmpty()) {
        begin = end;
        if (page.size > 0)
            m_lastKey = page.lastKey;
        m_misses = wasRest || 2 * page.size > m_pageSize ? 0 : m_misses + 1;
        if (m_ahead && m_ahead->begin == end) {
            moveEnd(m_ahead->end);
            m_ahead.reset();
        } else if (m_misses == 0) {
            moveEnd(nextGuess(1));
        } else if (m_misses <= maxMisses) {
            moveEnd(nextGuess(std::clamp<qint64>(m_pageSize / (page.size + 1), 2, maxWidening)));
        }
    } else {
        m_ranges.removeFirst();
        m_remaining = 0;
        m_lastKey.clear();
    }
    lookAhead();
    return true;
}

/// The step includes the gap before the page, as services are often spaced evenly.
void PageCursor::extrapolate(const Page &page)
{
    const QByteArray from = m_lastKey.isEmpty() ? page.firstKey : m_lastKey;
    const KeyScale scale(from, page.lastKey);
    const quint64 position = scale.positionOf(page.lastKey);
    const quint64 step = position - scale.positionOf(from);
    m_lastKey = page.lastKey;
    m_guess = {scale, position, step - step / 16}; // an overfull page needs another request
    m_pageSize = page.size;
    m_misses = 0;
    if (page.nextLimit == 0)
        return moveEnd(nextGuess(1));
    // A probe predicts poorly. It bounds one page, generously, and that page predicts the others.
    if (m_remaining > 4 * page.nextLimit)
        moveEnd(nextGuess(2 * page.nextLimit / page.size + 1));
    m_guess.step = 0;
}

std::optional<PageCursor::Guess> PageCursor::nextGuess(quint64 factor) const
{
    const quint64 room = m_guess.scale.maxPosition() - m_guess.position;
    if (m_remaining <= 2 * m_pageSize || m_guess.step == 0 || m_guess.step > room / factor)
        return {};
    const quint64 step = m_guess.step * factor;
    const Guess guess{m_guess.scale, m_guess.position + step, step};
    const QByteArray end = guess.key();
    if (intersected({m_ranges.constFirst()}, {end, end + '\0'}).isEmpty())
        return {};
    return guess;
}

void PageCursor::moveEnd(const std::optional<Guess> &guess)
{
    if (!guess)
        return;
    m_guess = *guess;
    m_end = guess->key();
}

void PageCursor::lookAhead()
{
    if (m_ahead) {
        m_isRest = m_end.isEmpty() || m_end >= m_ahead->begin;
        if (m_isRest)
            m_end = m_ahead->begin;
    } else if (!m_end.isEmpty() && m_misses == 0) {
        if (const std::optional<Guess> guess = nextGuess(1))
            m_ahead = {m_end, *guess};
    }
}

} // namespace EtcdRegistry
