// SPDX-License-Identifier: MIT
#pragma once

#include "etcd/store.h"

#include <memory>

namespace EtcdRegistry {

class LeadersV2;
class Transport;
struct HttpReply;
struct HttpRequest;

/// Writes keys with a TTL in the v2 store, renews their TTL and deletes them.
///
/// A node that hung may carry out requests late. So each write names the index at which we last saw
/// the key, and a late one fails and changes nothing. If the key has another index it is read, as
/// that may come from our own write, by an attempt that was given up. After a write the index of
/// the key is the one in the header of the answer (in any other answer that is the store's).
class WritesV2 : public QObject
{
    Q_OBJECT
public:
    WritesV2(Transport &transport, LeadersV2 &leaders);

    void setEditCheck(EditCheck check) { m_editCheck = std::move(check); }

    // See Store.
    QFuture<Result<std::optional<Entry>>> find(const QString &key,
                                               std::chrono::milliseconds within = {});
    QFuture<Result<Written>> put(const QString &key, const Kept &own, const Lease &lease,
                                 WhenThere whenThere);
    void keepAlive(const QString &key, const Kept &own, const Lease &lease, Store::KeptAlive done);
    QFuture<Result<std::optional<Entry>>> remove(const Entry &seen, int round = 0);
    QFuture<Result<bool>> removeOwn(const QString &key, const Kept &own);
    QFuture<Result<Swapped>> swap(const Swap &swap, int round = 1);

private:
    QFuture<Result<HttpReply>> send(const HttpRequest &request);

    struct Put;
    struct Beat;

    void notePut(Put &put, qint64 revision, qint64 createRevision);
    QFuture<Result<Written>> sendPut(const std::shared_ptr<Put> &put);
    QFuture<Result<Written>> putOver(const std::shared_ptr<Put> &put);
    void sendBeat(const std::shared_ptr<Beat> &beat);
    void findAndBeat(const std::shared_ptr<Beat> &beat, std::chrono::milliseconds within);
    QFuture<Result<Swapped>> sendSwap(const Swap &swap, int round);
    QFuture<Result<bool>> removeAt(const QString &key, qint64 revision);
    QFuture<Result<bool>> findAndRemove(const QString &key, const Kept &own, int round = 1);

    /// Sends a write of the key, and notes its outcome if the key is one of m_ownWrites.
    QFuture<Result<HttpReply>> sendWrite(const QString &key, const HttpRequest &request);
    void noteSending(const QString &key);
    void noteReply(const QString &key, const Result<HttpReply> &reply);
    /// find() of a key that we hold. An edit that m_editCheck knows counts as a write of ours.
    QFuture<Result<std::optional<Entry>>> findOwn(const QString &key, const Kept &own,
                                                  std::chrono::milliseconds within = {});
    bool hasOurValue(const Kept &own, const Entry &found) const;
    /// Whether the key must be left to another client, which has written or renewed it, or made it
    /// permanent.
    bool mustYield(const Kept &own, const Entry &found) const;

    /// v2 has no leases, so only its indexes show that another client has written a key.
    struct OwnWrites
    {
        qint64 put = 0;  ///< the index of our last put
        qint64 last = 0; ///< that of our last write of any kind
        int underWay = 0;
        bool isUncertain = false; ///< a write since then may be applied at any later index
        std::optional<QByteArray> edited{}; ///< the value of the last edit since our put
    };

    QHash<QString, OwnWrites> m_ownWrites; ///< of the keys that yield to their owner
    EditCheck m_editCheck;
    Transport &m_transport;
    LeadersV2 &m_leaders;
};

} // namespace EtcdRegistry
