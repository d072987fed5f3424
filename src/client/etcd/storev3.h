// SPDX-License-Identifier: MIT
#pragma once

#include "etcd/callsv3.h"
#include "etcd/listingv3.h"
#include "etcd/store.h"
#include "etcd/writesv3.h"

#include <QDeadlineTimer>

namespace EtcdRegistry {

/// All leases of a cluster. Only the leader sorts them by remaining time, shortest first.
struct LeaseList
{
    QList<qint64> ids;
    quint64 member = 0; ///< that responded
    qint64 term = 0;
};

/// Decodes a LeaseTimeToLive response. NotFound: the lease has expired. Any thread.
Result<LeaseTime> leaseTimeIn(const Result<HttpReply> &reply);
/// Decodes a LeaseLeases response. Any thread.
Result<LeaseList> leaseListIn(const Result<HttpReply> &reply);

/// etcd's v3 store, by gRPC or through its JSON gateway.
class StoreV3 : public Store
{
    Q_OBJECT
public:
    /// path: "/v3", or "/v3beta" before 3.4.
    StoreV3(Transport &transport, const QByteArray &path, const ConnectionString &connection,
            QObject *parent = nullptr);

    CallsV3 &calls() { return m_calls; }
    void setBehindProxy() { m_isBehindProxy = true; } ///< `etcd grpc-proxy`

    Api api() const override { return Api::V3; }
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

    // For ranges instead of a prefix. list() needs at least one.
    QFuture<Result<Listing>> list(const QList<KeyRange> &ranges,
                                  const std::shared_ptr<PageReader> &reader = {},
                                  qint64 revision = 0)
    {
        return m_listing.list(ranges, reader, revision);
    }
    std::unique_ptr<Watch> watch(const QUrl &endpoint, const KeyRange &range, qint64 revision);
    /// With `writtenSince` it finds Fingerprint::newest too, for which etcd reads every value.
    QFuture<Result<Fingerprint>> fingerprint(const KeyRange &range,
                                             std::optional<qint64> writtenSince);

    // One request to one node, without hedging or failover, for callers with a budget.
    QFuture<Result<LeaseTime>> timeToLive(const QUrl &endpoint, qint64 lease);
    QFuture<Result<LeaseList>> leases(const QUrl &endpoint);

private:
    /// `lease`: of the new value; no value: the one that the key has.
    QFuture<Result<Swapped>> sendSwap(const Swap &swap, std::optional<qint64> lease);
    template <typename T>
    QFuture<Result<T>> askMember(const QUrl &endpoint, const HttpRequest &request,
                                 Result<T> (*decode)(const Result<HttpReply> &));

    void replaceRenewal(const Lease &lease, KeptAlive done);

    bool m_isBehindProxy = false;
    QDeadlineTimer m_nextRenewal; ///< until then none is sent to a proxy that has dropped one
    const QString m_user;
    CallsV3 m_calls;
    ListingV3 m_listing;
    WritesV3 m_writes;
};

} // namespace EtcdRegistry
