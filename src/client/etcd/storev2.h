// SPDX-License-Identifier: MIT
#pragma once

#include "base/workers.h"
#include "etcd/leadersv2.h"
#include "etcd/store.h"
#include "etcd/writesv2.h"

namespace EtcdRegistry {

class Transport;
struct HttpReply;

/// etcd's v2 store, through its keys API: off by default since 3.4, gone in 3.6. The npm package
/// uses this store.
class StoreV2 : public Store
{
    Q_OBJECT
public:
    explicit StoreV2(Transport &transport, QObject *parent = nullptr);

    void setEditCheck(EditCheck check) { m_writes.setEditCheck(std::move(check)); }

    Api api() const override { return Api::V2; }
    QFuture<Result<Listing>> list(const QString &prefix) override;
    QFuture<Result<std::optional<Entry>>> find(const QString &key, qint64 revision = 0) override;
    QFuture<Result<Lease>> grant(std::chrono::milliseconds ttl,
                                 const LeaseMark &mark = {}) override;
    QFuture<Result<Written>> put(const QString &key, const Kept &own, const Lease &lease,
                                 WhenThere whenThere = WhenThere::Replace) override;
    void keepAlive(const Lease &lease, const QMap<QString, Kept> &keys, KeptAlive done) override;
    QFuture<Result<QStringList>> lost(const Lease &lease, const QStringList &keys) override;
    QFuture<Result<std::optional<Entry>>> remove(const Entry &seen) override;
    QFuture<Result<Swapped>> swap(const Swap &swap) override;
    QFuture<Result<bool>> removeOwn(const QString &key, const Kept &own, const Lease &lease,
                                    WhenThere unseen = WhenThere::Replace) override;
    QFuture<Result<void>> revoke(const Lease &lease) override;
    QFuture<Result<LeaseTime>> timeToLive(qint64 lease) override;
    QFuture<Result<Listing>> peek(const QByteArray &from, const QByteArray &end, int most,
                                  bool withValues) override;
    QFuture<Result<QList<KeyRange>>> readable() override;
    std::unique_ptr<Watch> watch(const QUrl &endpoint, const QString &prefix,
                                 qint64 revision) override;
    QFuture<Result<Fingerprint>> fingerprint(const QString &prefix, qint64 sinceRevision) override;
    QFuture<Result<void>> pulse(const QUrl &endpoint) override;
    QFuture<Result<void>> mayWrite(const QString &prefix) override;

    /// Decodes the answer to a recursive GET; the entries are keys only, no directories. Keys whose
    /// time is up are listed for as long as etcd lists them: without a leader nothing expires. Any
    /// thread.
    static Result<Listing> decode(const HttpReply &reply);

private:
    /// decode() in a thread of its own.
    QFuture<Result<Listing>> decodeAside(const Result<HttpReply> &reply);
    /// The listing itself if its node has a leader, else one from a node that has. If there is
    /// none, the listing with noLeader set.
    QFuture<Result<Listing>> fromNodeWithLeader(const QString &prefix, const Listing &listing);

    /// The listing with the directories above the prefix that expire, and take all below along.
    QFuture<Result<Listing>> withDirectoriesAbove(const QString &prefix, const Listing &listing);

    Transport &m_transport;
    LeadersV2 m_leaders;
    WritesV2 m_writes;
    Workers m_decoders{1}; ///< a long listing is decoded in parallel anyway
    QHash<QString, BootClock::time_point> m_expiring;   ///< directories above, and when they expire
    QHash<QString, BootClock::time_point> m_askedAbove; ///< when they were last queried, by parent
};

} // namespace EtcdRegistry
