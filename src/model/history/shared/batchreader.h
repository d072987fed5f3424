// SPDX-License-Identifier: MIT
#pragma once

#include "model/history/shared/sharedbatch.h"
#include "model/history/store/changerater.h"
#include "model/journal/journalentry.h"

namespace EtcdRegistry {

// Reads a machine's own history as batches. Call these in a transaction.

constexpr std::chrono::days sharedHistoryAge{7};
constexpr std::chrono::days baselineInterval{1};

constexpr EpochMs maxClockSkew = 10'000; ///< between two recorders that both follow etcd's clock

struct BatchRequest
{
    const SharedBatch *last = nullptr; ///< that the batch follows; null: it is the first
    bool mayBeFarBehind = true;        ///< so that the oldest events may have to be skipped
    bool wantsBaseline = false;
    bool hasRoom = true; ///< for minor changes
    EpochMs now = 0;
    qint64 lastSkippedEntry =
        0; ///< the journal entries up to this ID have times of a clock that was ahead
};

/// The next events, stripped and without noise. It is a baseline if one is wanted
/// or due, or if the feed does not continue the last batch. No value: the feed is not that far yet.
std::optional<SharedBatch> readBatch(const Feed &feed, const BatchRequest &request,
                                     ChangeRater &rater);

QList<SharedEvent> storedVersionsAt(const Feed &feed, qint64 revision); ///< whole

JournalEntry journalEntryOf(const SharedNote &note); ///< without its service

} // namespace EtcdRegistry
