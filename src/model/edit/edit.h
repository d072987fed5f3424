// SPDX-License-Identifier: MIT
#pragma once

#include "layout/instance.h"

#include <QDateTime>
#include <QStringList>

namespace EtcdRegistry {

/// One write to another client's instance, with what is needed to take it back. A value; any
/// thread.
struct Edit
{
    enum class Action { Edit, Weight, Drain, Undrain, Delete, Undo };
    enum class State {
        Pending, ///< recorded before the write, which may or may not have been applied
        Done,
        Closed,      ///< undone, undrained, or no longer relevant
        Overwritten, ///< by its owner or another client
    };

    /// A move to another key is two edits, whose IDs differ only in these suffixes: the deletion of
    /// the old key, followed by the creation of the new one.
    static constexpr QLatin1StringView departureSuffix{"/from"};
    static constexpr QLatin1StringView arrivalSuffix{"/to"};

    QString id; ///< "ACTION/UUID", or only a UUID if it is an action of its own
    Action action = Action::Edit;
    State state = State::Pending;
    QDateTime time;
    Instance instance;                ///< before the write
    QString key;                      ///< that is written: the instance's, or a sibling's
    std::optional<QByteArray> before; ///< no value: the key was absent
    std::optional<QByteArray> after;  ///< no value: the key is deleted
    QDateTime expires;     ///< when the key would have expired; invalid: never, or unknown
    bool isDrain = false;  ///< it takes the instance out of traffic, until it is undrained
    qint64 term = 0;       ///< v3: the raft term in which `expires` was read
    qint64 revision = 0;   ///< of the store before a drain or a restore; 0: unknown
    QStringList digests{}; ///< of all keys of its service at `revision`; empty: unknown

    /// Shared by the edits that the user confirmed together.
    QString actionId() const { return id.section(u'/', 0, 0); }
    bool isOpen() const { return state == State::Pending || state == State::Done; }
    bool isOpenDrain() const { return isDrain && isOpen(); }
    bool deletesInstance() const { return !after && key == instance.key; }
    bool isDeparture() const { return id.endsWith(departureSuffix); }
    bool isArrival() const { return id.endsWith(arrivalSuffix); }
};

using Edits = QList<Edit>; ///< the oldest first

QString actionWord(Edit::Action action); ///< for files and JSON: "edit", "drain", ...

} // namespace EtcdRegistry
