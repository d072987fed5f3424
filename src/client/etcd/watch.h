// SPDX-License-Identifier: MIT
#pragma once

#include "etcd/values.h"

#include <QObject>
#include <QUrl>

namespace EtcdRegistry {

/// A change to a key, as a store tells it.
struct Event
{
    enum class Kind {
        Put,    ///< written, even if with the same value
        Delete, ///< v3: also when its lease ended
        Expire, ///< v2: its TTL ran out
    };

    Kind kind = Kind::Put;
    Entry entry;            ///< if the key has gone: its key and modRevision only
    bool directory = false; ///< v2: it is a directory; if it has gone, so has all below it

    bool operator==(const Event &) const = default;
};

/// Why a watch ended, which tells how to go on.
struct WatchEnd
{
    enum class Reason {
        Broken,    ///< connection, node or leader lost: follow another node from the last revision
        Compacted, ///< what comes next is forgotten, or too large to receive: list again
        Refused,   ///< login or request refused: list again, which logs in or tells the reason
    };

    static Reason reasonOf(const Error &error);

    Reason reason = Reason::Broken;
    Error error;
    qint64 compactRevision = 0; ///< v3, after a compaction: the oldest revision that is left
};

/// Tells the events of the keys below a prefix, from one node and in their order. Made by
/// Store::watch(); delete it to end the watch. Emits opened() once, then events(), and at last one
/// ended(), all from the event loop of the thread that made it. That no events come does not prove
/// that nothing changes.
class Watch : public QObject
{
    Q_OBJECT
public:
    using QObject::QObject;

    virtual QUrl endpoint() const = 0;
    /// Whether the watch ends by itself when its connection goes silent. HTTP/1.1 has no way to
    /// request a sign of life during a response.
    virtual bool detectsSilence() const { return false; }
    /// How much has arrived of a response that is not complete yet (v3).
    virtual qsizetype pendingBytes() const { return 0; }

Q_SIGNALS:
    void opened(qint64 revision); ///< the store's current one; v2: 0
    /// New events, of whole revisions. By then all events up to and including `revision` have been
    /// told; an empty list tells only that.
    void events(const QList<EtcdRegistry::Event> &events, qint64 revision);
    void ended(const EtcdRegistry::WatchEnd &end);
};

} // namespace EtcdRegistry
