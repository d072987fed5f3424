// SPDX-License-Identifier: MIT
#pragma once

#include "layout/registryid.h"
#include "model/base/timetext.h"
#include "model/history/store/moment.h"
#include "model/history/store/spans.h"

#include <memory>
#include <optional>

namespace EtcdRegistry {

/// The keys of one registry that a session follows.
struct HistorySource
{
    RegistryId registry;
    QString prefix{};
    /// Empty if the user may read all keys. Else it names the user, whose history is kept apart.
    QString viewer{};
};

/// The revisions after `from`, up to `to`, whose events are missing. `from` 0: all earlier ones.
struct RevisionGap
{
    qint64 from = 0;
    qint64 to = 0;
    GapReason reason = GapReason::Pending;

    bool lacksOnlyChanges() const
    {
        return reason == GapReason::Thinned || reason == GapReason::UnsharedChanges;
    }
};

/// Times that occurred twice, because the clock was set back between two spans.
struct ClockJump
{
    qint64 span = 0; ///< the ID of the first span after it
    qint64 to = 0;
    qint64 from = 0;

    static constexpr qint64 minMs = 60'000; ///< a writer may lag behind another by less
};

/// What is stored about one source in one era: which revisions are covered, and when.
struct Feed
{
    struct Bounds
    {
        qint64 low = 0;        ///< 0: before all that is stored
        qint64 high = openEnd; ///< openEnd: after it
    };

    qint64 id = 0; ///< 0: nothing is stored
    qint64 era = 0;
    bool isCurrent = true; ///< of the latest era, and not inherited
    HistorySource source;
    /// Of an inherited feed: the source under which some keys of `source` were recorded. It is
    /// only read.
    std::optional<HistorySource> former{};
    bool wasCurrent = false; ///< an inherited feed is of the latest era
    qint64 floor = 0;        ///< events up to this revision were deleted
    qint64 thinned = 0; ///< changes that are not ChangeWeight::Major were deleted up to this one
    qint64 restoredAfter = 0;   ///< the last time of the previous era; 0: there is none
    QList<CoveredSpan> spans{}; ///< by their first revision; they may overlap
    mutable std::shared_ptr<const RevisionTimes> times{}; ///< of the spans; made by timeOf()
    bool hasKeyTtls = false;                              ///< its database has that table
    QList<ClockJump> jumps{};                             ///< set by all()
    Database *database = nullptr;                         ///< that has it

    bool isShared = false;  ///< it is from a recorder, and only read; see markedValue()
    bool isPartial = false; ///< a shared feed lacks some of the source's keys
    /// The shared feed of the same registry and era, or of a shared feed the own one. It narrows
    /// boundsAt() and timeOf(), and closes gaps().
    std::shared_ptr<const Feed> partner{};

    // Call these in a transaction. `since`: see loadSpans().
    static Feed current(Database &database, const HistorySource &source, qint64 since = 0);
    /// One for each era in which the source has spans, the oldest first. For reading: a span of a
    /// quiet registry is extended to the revision that the store reached meanwhile.
    static QList<Feed> all(Database &database, const HistorySource &source, qint64 since = 0);
    /// The revisions between which the source was at a moment.
    Bounds boundsAt(const Moment &moment) const;

    /// The jump that makes this time ambiguous; null: none.
    const ClockJump *jumpAt(qint64 time) const;
    bool covers(qint64 from, qint64 to) const;
    qint64 lastRevision() const;
    qint64 lastTime() const;
    QList<RevisionGap> gaps() const; ///< the oldest first
    /// Those that a full replay could fill, also among the spans that were not loaded.
    QList<RevisionGap> skippedGaps() const;
    TimeBounds timeOf(qint64 revision, qint64 time = 0) const; ///< of an event; 0: it has no time
};

/// For the column `hash` of a version. It is the same in every process, unlike qHash().
qint64 storedKeyHash(qint64 feed, const QByteArray &key);

} // namespace EtcdRegistry
