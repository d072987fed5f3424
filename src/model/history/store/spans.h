// SPDX-License-Identifier: MIT
#pragma once

#include "model/history/store/database.h"
#include "model/history/store/storednumbers.h"

#include <limits>
#include <vector>

namespace EtcdRegistry {

constexpr qint64 openEnd = std::numeric_limits<qint64>::max();

/// Revisions at each of which the stored state equals etcd's. Times are in ms since the epoch.
struct CoveredSpan
{
    qint64 id = 0;
    qint64 first = 0;
    qint64 last = 0;
    qint64 began = 0; ///< 0: it was replayed, not observed
    qint64 ended = 0;
    GapReason gap = GapReason::Pending;

    bool isStandIn() const { return id < 0; } ///< for older spans that were not loaded
};

/// The key prefixes for which a feed has spans, sorted. Call it in a transaction.
QStringList spanPrefixes(Database &database, qint64 feed);

/// The spans with exactly this prefix, in no order. Every recording adds one, so only those that
/// reach the time `since` are loaded, and at least the latest few hundred. One span stands in for
/// the others, without their times and gaps. Call it in a transaction.
QList<CoveredSpan> loadSpans(Database &database, qint64 feed, const QString &prefix, qint64 since);

/// The times between which each revision happened, by the observed spans. A value; any thread.
class RevisionTimes
{
public:
    explicit RevisionTimes(const QList<CoveredSpan> &spans);

    std::pair<qint64, qint64> around(qint64 revision) const; ///< earliest and latest; 0: not known

private:
    struct Point
    {
        qint64 revision = 0;
        qint64 lastTimeUpTo = 0;
        qint64 firstTimeFrom = 0;
    };
    std::vector<Point> m_points;
};

} // namespace EtcdRegistry
