// SPDX-License-Identifier: MIT
#pragma once

#include "etcd/keyscale.h"
#include "etcd/values.h"

#include <optional>

namespace EtcdRegistry {

/// Chooses the key range of each page of a v3 listing. Pure logic; any thread.
///
/// etcd visits every key of a requested range to count them, whatever the limit. If each page ended
/// where the listing does, the server's work would grow with the square of the number of keys. So a
/// page of a long listing ends at a key that is extrapolated from the previous page. A wrong guess
/// only costs time: the pages always cover the ranges without gaps.
class PageCursor
{
public:
    /// What etcd returned for range().
    struct Page
    {
        QByteArray firstKey;
        QByteArray lastKey;
        qint64 size = 0;      ///< keys in the page
        qint64 count = 0;     ///< keys in the range
        bool more = false;    ///< the limit has cut the page short
        qint64 nextLimit = 0; ///< of the following pages, if this one is only a short probe
    };

    explicit PageCursor(QList<KeyRange> ranges); ///< sorted and disjoint

    bool atEnd() const { return m_ranges.isEmpty(); }
    KeyRange range() const; ///< of the next page; not atEnd()
    /// A later range() that is known already, so that etcd can prepare two pages at once. The
    /// cursor gives it up if many pages turn out to lie before it.
    std::optional<KeyRange> rangeAhead() const;
    /// Returns false if the page has not moved past the beginning of its range.
    bool advance(const Page &page);

    qint64 received() const { return m_received; }
    /// received(), and the keys that are left in the current one of the listing's ranges.
    qint64 total() const { return m_received + m_remaining; }

private:
    struct Guess
    {
        KeyScale scale;
        quint64 position = 0;
        quint64 step = 0;

        QByteArray key() const { return scale.keyAt(position); }
    };
    struct Ahead
    {
        QByteArray begin;
        Guess end;
    };

    void extrapolate(const Page &page);
    std::optional<Guess> nextGuess(quint64 factor) const;
    void moveEnd(const std::optional<Guess> &guess);
    void lookAhead();

    QList<KeyRange> m_ranges; ///< what is left to read
    qint64 m_received = 0;
    qint64 m_remaining = 0;
    qint64 m_pageSize = 0; ///< of the last full page
    int m_misses = 0;      ///< pages in a row that were at most half as large
    bool m_isRest = false; ///< the next page only fills the gap before m_ahead

    QByteArray m_lastKey; ///< empty: the current range has had no key yet
    Guess m_guess;
    QByteArray m_end; ///< of the next page; empty: that of the range
    std::optional<Ahead> m_ahead;
};

} // namespace EtcdRegistry
