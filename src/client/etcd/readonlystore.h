// SPDX-License-Identifier: MIT
#pragma once

#include "etcd/store.h"
#include "etcd/watch.h"
#include "http/transport.h"

namespace EtcdRegistry {

/// Another store without its writes: each is refused (ReadOnly) before a request is made. The
/// transport of a read-only connection is a second lock, for requests that no store makes. The
/// other store must outlive this one.
class ReadOnlyStore : public Store
{
    Q_OBJECT
public:
    /// swap() is allowed for keys whose last segment is one of `writableNames`, in any letter case.
    ReadOnlyStore(Transport &transport, Store &store, Error refusal,
                  QStringList writableNames = {});

    Api api() const override { return m_store->api(); }
    QFuture<Result<Listing>> list(const QString &prefix) override { return m_store->list(prefix); }
    QFuture<Result<std::optional<Entry>>> find(const QString &key, qint64 revision = 0) override
    {
        return m_store->find(key, revision);
    }
    QFuture<Result<QStringList>> lost(const Lease &lease, const QStringList &keys) override
    {
        return m_store->lost(lease, keys);
    }
    QFuture<Result<LeaseTime>> timeToLive(qint64 lease) override
    {
        return m_store->timeToLive(lease);
    }
    QFuture<Result<Listing>> peek(const QByteArray &from, const QByteArray &end, int most,
                                  bool withValues) override
    {
        return m_store->peek(from, end, most, withValues);
    }
    QFuture<Result<QList<KeyRange>>> readable() override { return m_store->readable(); }
    std::unique_ptr<Watch> watch(const QUrl &endpoint, const QString &prefix,
                                 qint64 revision) override
    {
        return m_store->watch(endpoint, prefix, revision);
    }
    QFuture<Result<Fingerprint>> fingerprint(const QString &prefix, qint64 sinceRevision) override
    {
        return m_store->fingerprint(prefix, sinceRevision);
    }
    QFuture<Result<void>> pulse(const QUrl &endpoint) override { return m_store->pulse(endpoint); }

    QFuture<Result<Lease>> grant(std::chrono::milliseconds ttl,
                                 const LeaseMark &mark = {}) override;
    QFuture<Result<Written>> put(const QString &key, const Kept &own, const Lease &lease,
                                 WhenThere whenThere = WhenThere::Replace) override;
    void keepAlive(const Lease &lease, const QMap<QString, Kept> &keys, KeptAlive done) override;
    QFuture<Result<std::optional<Entry>>> remove(const Entry &seen) override;
    QFuture<Result<Swapped>> swap(const Swap &swap) override;
    QFuture<Result<bool>> removeOwn(const QString &key, const Kept &own, const Lease &lease,
                                    WhenThere unseen = WhenThere::Replace) override;
    QFuture<Result<void>> revoke(const Lease &lease) override;
    QFuture<Result<void>> mayWrite(const QString &prefix) override;

private:
    template <typename T>
    QFuture<Result<T>> refuse()
    {
        return m_transport.later(Result<T>(m_refusal));
    }

    Transport &m_transport;
    Store *m_store;
    const Error m_refusal;
    const QStringList m_writableNames;
};

} // namespace EtcdRegistry
