// SPDX-License-Identifier: MIT
#pragma once

#include "model/journal/journalentry.h"
#include "model/rows/past.h"

namespace EtcdRegistry {

// What the journal's notes say about etcd itself. They must be in order. Pure; any thread.

/// A time in which etcd did not respond, or had no leader.
struct Silence
{
    QDateTime began{}; ///< invalid: only its end was noted
    QDateTime ended{}; ///< invalid: it has not
    bool lacksLeader = false;
    bool isEndSeen = true; ///< else it had ended when the next session began
    bool isShared = false;
    bool isPause = false; ///< it was found by the observed times, and may be this machine's sleep
};

QList<Silence> silencesIn(const QList<JournalEntry> &notes); ///< of this machine and the recorder
EtcdOutages outagesIn(const QList<JournalEntry> &notes);

} // namespace EtcdRegistry
