// SPDX-License-Identifier: MIT
#include "model/history/store/spans.h"

#include <algorithm>

namespace EtcdRegistry {

QStringList spanPrefixes(Database &database, qint64 feed)
{
    QStringList prefixes;
    for (;;) { // DISTINCT would read every span
        auto row = database.query(
            "SELECT prefix FROM spans WHERE feed = ? AND prefix >= ? ORDER BY prefix LIMIT 1",
            {feed, prefixes.isEmpty() ? notNull({}) : QString(prefixes.last() + u'\1')});
        if (!row.next())
            return prefixes;
        prefixes += notNull(row.text(0));
    }
}

QList<CoveredSpan> loadSpans(Database &database, qint64 feed, const QString &prefix, qint64 since)
{
    constexpr qsizetype minLoaded = 300;
    QList<CoveredSpan> spans;
    const auto add = [&spans](const Database::Cursor &row) {
        spans.append({row.integer(0), row.integer(1), row.integer(2), row.integer(3),
                      row.integer(4), GapReason(row.integer(5))});
    };
    qint64 horizon = 0;
    for (auto row = database.query("SELECT id, first, last, began, ended, gap FROM spans WHERE "
                                   "feed = ? AND prefix = ? AND ended > 0 ORDER BY ended DESC",
                                   {feed, prefix});
         horizon == 0 && row.next();) {
        if (spans.size() >= minLoaded && spans.last().ended < since)
            horizon = std::ranges::min(std::as_const(spans), {}, &CoveredSpan::first).first;
        else
            add(row);
    }
    for (auto row = database.query("SELECT id, first, last, began, ended, gap FROM spans WHERE "
                                   "feed = ? AND prefix = ? AND ended = 0 AND last >= ?",
                                   {feed, prefix, horizon});
         row.next();)
        add(row);
    if (horizon == 0)
        return spans;
    if (auto row = database.query(
            "SELECT -1, first, ?, 0, 0, gap FROM (SELECT * FROM (SELECT first, gap FROM spans "
            "WHERE "
            "feed = ? AND prefix = ? ORDER BY ended, last LIMIT 1) UNION ALL SELECT * FROM (SELECT "
            "first, gap FROM spans WHERE feed = ? AND prefix = ? AND ended > 0 ORDER BY ended "
            "LIMIT 1)) WHERE first <= ? ORDER BY first",
            {horizon, feed, prefix, feed, prefix, horizon});
        row.next())
        add(row);
    return spans;
}

RevisionTimes::RevisionTimes(const QList<CoveredSpan> &spans)
{
    for (const CoveredSpan &span : spans) {
        if (span.began != 0)
            m_points.insert(m_points.end(), {{span.first, span.began, span.began},
                                             {span.last, span.ended, span.ended}});
    }
    std::ranges::sort(m_points, {}, &Point::revision);
    for (size_t i = 1, size = m_points.size(); i < size; ++i) {
        qint64 &upTo = m_points[i].lastTimeUpTo;
        upTo = std::max(upTo, m_points[i - 1].lastTimeUpTo);
        qint64 &from = m_points[size - i - 1].firstTimeFrom;
        from = std::min(from, m_points[size - i].firstTimeFrom);
    }
}

std::pair<qint64, qint64> RevisionTimes::around(qint64 revision) const
{
    const auto next = std::ranges::lower_bound(m_points, revision, {}, &Point::revision);
    const qint64 earliest = next == m_points.begin() ? 0 : std::prev(next)->lastTimeUpTo;
    const qint64 latest = next == m_points.end() ? 0 : next->firstTimeFrom;
    // If the clock was set back in between, the earlier time means nothing.
    return {latest != 0 && earliest > latest ? 0 : earliest, latest};
}

} // namespace EtcdRegistry
