// SPDX-License-Identifier: MIT
#pragma once

#include "live/liveinstance.h"
#include "model/edit/edit.h"

#include <QDeadlineTimer>
#include <QSet>

namespace EtcdRegistry {

class EditLog;

/// What a window or command on this machine did to another client's instance.
enum class OwnChange : quint8 { None, Edited, Drained, Restored, Deregistered };

QString ownChangeWord(OwnChange change); ///< for files and JSON: "drained"; None: empty
OwnChange ownChangeFrom(const QString &word);
QString ownChangeText(OwnChange change, const QString &subject); ///< "SUBJECT drained by this app"

/// The instance is registered afterwards, so a key that went by this change has only moved.
inline bool keepsInstance(OwnChange change)
{
    return change == OwnChange::Edited || change == OwnChange::Restored;
}

/// Recognises the events that the edits in an EditLog caused. etcd does not record who wrote a key,
/// but each edit is stored before it is sent, with the revision that it replaces. Use one object
/// for one sequence of events, in one thread.
class OwnChanges
{
public:
    explicit OwnChanges(std::shared_ptr<EditLog> log = {}); ///< null: nothing is recognised

    /// Call it when events have arrived. Waits for the disk, and ignores an unreadable log.
    void reload();

    /// Each edit explains one event at most. `earliest` is invalid if the time is unknown.
    OwnChange match(Change::Kind kind, const Instance &instance, const Instance *before,
                    qint64 revision, const QDateTime &earliest);
    OwnChange match(const Change &change); ///< one that has just happened

private:
    std::shared_ptr<EditLog> m_log;
    Edits m_edits;
    QMultiHash<InstanceId, qsizetype> m_indexes; ///< into m_edits, the latest first
    QSet<QString> m_matched;                     ///< edit IDs
    QDeadlineTimer m_retry;                      ///< after the log could not be read
};

} // namespace EtcdRegistry
