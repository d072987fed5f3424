// SPDX-License-Identifier: MIT
#include "etcd/readonlystore.h"

#include "base/continuation.h"

namespace EtcdRegistry {

ReadOnlyStore::ReadOnlyStore(Transport &transport, Store &store, Error refusal,
                             QStringList writableNames)
    : m_transport(transport)
    , m_store(&store)
    , m_refusal(std::move(refusal))
    , m_writableNames(std::move(writableNames))
{}

QFuture<Result<Lease>> ReadOnlyStore::grant(std::chrono::milliseconds, const LeaseMark &)
{
    return refuse<Lease>();
}

QFuture<Result<Written>> ReadOnlyStore::put(const QString &, const Kept &, const Lease &, WhenThere)
{
    return refuse<Written>();
}

void ReadOnlyStore::keepAlive(const Lease &, const QMap<QString, Kept> &, KeptAlive done)
{
    refuse<Renewal>() | then(this, std::move(done));
}

QFuture<Result<std::optional<Entry>>> ReadOnlyStore::remove(const Entry &)
{
    return refuse<std::optional<Entry>>();
}

QFuture<Result<Swapped>> ReadOnlyStore::swap(const Swap &swap)
{
    return m_writableNames.contains(swap.seen.key.section(u'/', -1), Qt::CaseInsensitive)
               ? m_store->swap(swap)
               : refuse<Swapped>();
}

QFuture<Result<bool>> ReadOnlyStore::removeOwn(const QString &, const Kept &, const Lease &,
                                               WhenThere)
{
    return refuse<bool>();
}

QFuture<Result<void>> ReadOnlyStore::revoke(const Lease &)
{
    return refuse<void>();
}

QFuture<Result<void>> ReadOnlyStore::mayWrite(const QString &)
{
    return refuse<void>();
}

} // namespace EtcdRegistry
