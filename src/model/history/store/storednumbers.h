// SPDX-License-Identifier: MIT
#pragma once

#include <QString>

namespace EtcdRegistry {

// History files and shared histories store these numbers. Never change or reuse one.

/// Why the revisions before a span are missing, if they are.
enum class GapReason : quint8 {
    Pending = 0,
    Compacted = 1,
    Restored = 2,
    NotReplayable = 3,
    TooOld = 4,
    Unreadable = 5,
    Deleted = 6,
    Thinned = 7,         ///< only changes of documents are missing; see Feed::thinned
    Unshared = 8,        ///< the shared history lacks them; never in a history file
    UnsharedChanges = 9, ///< it lacks only changes of documents; never in a history file
};

/// How a version of a key began.
enum class Beginning : quint8 {
    Listed = 0, ///< it was there at the first listing, which is no event
    Joined = 1,
    Changed = 2,
    Renewed = 3,
    JoinedUnseen = 4,  ///< only a listing showed that it had joined
    ChangedUnseen = 5, ///< only a listing showed that it had changed
};

/// How a version of a key ended. From Left on, the values are departures.
enum class Ending : quint8 {
    Open = 0,
    Unknown = 1, ///< its end is only an upper bound
    Replaced = 2,
    Left = 3,
    Expired = 4,
    Gone = 5,
    Vanished = 6, ///< only a listing showed that it had gone
    CheckFailed = 7,
    CommandFailed = 8,
};

/// Replaces names such as Ending::Left by their numbers. Database does so in every statement. An
/// unknown name stays, and is a syntax error in SQL. Pure; any thread.
QString withStoredNumbers(QString sql);

} // namespace EtcdRegistry
