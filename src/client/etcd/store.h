// SPDX-License-Identifier: MIT
#pragma once

#include "base/api.h"
#include "base/result.h"
#include "etcd/leaseid.h"
#include "etcd/swap.h"
#include "etcd/whenthere.h"

#include <QFuture>
#include <QMap>
#include <QObject>
#include <QUrl>

#include <functional>
#include <memory>

namespace EtcdRegistry {

class Watch;

/// Whether the last write of a v2 key that we hold was an edit by its user, and so not that of a
/// new owner. It must say so only once for each edit.
using EditCheck = std::function<QFuture<bool>(const Entry &found)>;

/// One of etcd's two stores, v2 or v3: reads, writes and watches keys, and knows nothing of
/// services. Every operation is idempotent, tries all nodes unless it names one, and ends by the
/// connection's deadline; only a listing may take longer (see HttpRequest::large). Futures finish
/// from the event loop of the thread that made the store; Transport::cancelAll() cancels them, and
/// has to be called before a store is destroyed.
class Store : public QObject
{
    Q_OBJECT
public:
    using QObject::QObject;

    virtual Api api() const = 0;

    /// Every key below the prefix; an empty list if there is none. If no node has a leader, the
    /// listing is what one of them has (see Listing::noLeader).
    virtual QFuture<Result<Listing>> list(const QString &prefix) = 0;
    /// One key, as a quorum has it; no value: it is absent. With a revision, as it was then, which
    /// only v3 can tell, and only until that revision is compacted.
    virtual QFuture<Result<std::optional<Entry>>> find(const QString &key, qint64 revision = 0) = 0;

    /// Makes the lease that put() attaches keys to. v2: no request, as keys have their own TTL.
    virtual QFuture<Result<Lease>> grant(std::chrono::milliseconds ttl,
                                         const LeaseMark &mark = {}) = 0;
    /// Writes own.value at the key, to be kept alive by the lease; with Lease(), permanently. A
    /// permanent entry is refused unless Kept::replacesPermanent().
    virtual QFuture<Result<Written>> put(const QString &key, const Kept &own, const Lease &lease,
                                         WhenThere whenThere = WhenThere::Replace) = 0;

    /// Sends one heartbeat for all keys of a lease; it ends well before they expire. NotFound: the
    /// lease itself has gone. v2: one key only. Takes a callback, as it is called thousands of
    /// times a second and a future would be a tenth of its cost.
    using KeptAlive = std::function<void(const Result<Renewal> &)>;
    virtual void keepAlive(const Lease &lease, const QMap<QString, Kept> &keys, KeptAlive done) = 0;

    /// Which of the keys a v3 lease does not keep alive (any more): they have gone or have another
    /// lease, and are to be put again. v2: none.
    virtual QFuture<Result<QStringList>> lost(const Lease &lease, const QStringList &keys) = 0;

    /// Deletes a key, whoever wrote it, as it was seen. Conflict: it has been written again since
    /// (v2: with another value, as each beat of an owner writes it). Returns the version that was
    /// deleted; no value: there was no such key.
    virtual QFuture<Result<std::optional<Entry>>> remove(const Entry &seen) = 0;

    /// Changes, creates or deletes a key if it is as it was seen, at most once. In v2, heartbeats
    /// that leave the value as it is are no conflict. After an error it may have been applied.
    virtual QFuture<Result<Swapped>> swap(const Swap &swap) = 0;
    QFuture<Result<Swapped>> replace(const Entry &seen, const QByteArray &value)
    {
        return swap({seen, value});
    }

    /// Deletes a key that put() wrote, unless somebody else has replaced it: it must still have
    /// this lease (v3) or value (v2). False: there was no such key. v3: who may not read the key
    /// can't know whose it is; `unseen` tells whether it is deleted then, or PermissionDenied.
    virtual QFuture<Result<bool>> removeOwn(const QString &key, const Kept &own, const Lease &lease,
                                            WhenThere unseen = WhenThere::Replace) = 0;

    /// Ends a lease, which deletes the keys that are still on it. v2: no request.
    virtual QFuture<Result<void>> revoke(const Lease &lease) = 0;

    /// The time left of a v3 lease. NotFound: the lease has gone. v2: InvalidArgument.
    virtual QFuture<Result<LeaseTime>> timeToLive(qint64 lease) = 0;

    /// Watches the keys below the prefix on one node. v3: from `revision` on, or from now on if it
    /// is 0; v2: always from now on.
    virtual std::unique_ptr<Watch> watch(const QUrl &endpoint, const QString &prefix,
                                         qint64 revision) = 0;

    /// The store's revision and, in v3, the number of keys below the prefix. No value is read, so
    /// Fingerprint::newest stays 0. A revision below `sinceRevision` never comes from a node
    /// that merely lags behind.
    virtual QFuture<Result<Fingerprint>> fingerprint(const QString &prefix,
                                                     qint64 sinceRevision) = 0;

    /// The first keys, `most` of them, from one on and before another, in their order; with their
    /// values if these are wanted. v2, which has directories instead: what is in the directory
    /// `from` itself, with values; the keys of further directories end in a slash.
    virtual QFuture<Result<Listing>> peek(const QByteArray &from, const QByteArray &end, int most,
                                          bool withValues) = 0;

    /// The keys that the connection's user may read, where that is told: v2 names none.
    virtual QFuture<Result<QList<KeyRange>>> readable() = 0;

    /// Whether this node is alive and has a leader (if not: NoLeader), by a request that the node
    /// answers by itself.
    virtual QFuture<Result<void>> pulse(const QUrl &endpoint) = 0;

    /// Whether we may write keys below the prefix. Sends a write whose condition is never met, so
    /// that nothing changes.
    virtual QFuture<Result<void>> mayWrite(const QString &prefix) = 0;
};

} // namespace EtcdRegistry
