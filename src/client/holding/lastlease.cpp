// SPDX-License-Identifier: MIT
#include "holding/lastlease.h"

#include "base/continuation.h"
#include "base/pacing.h"
#include "base/ready.h"
#include "etcd/etcderror.h"
#include "etcd/gatewayjson.h"

#include <numeric>

namespace EtcdRegistry {

namespace {

struct DeletionSearch
{
    QString key;
    qint64 lease = 0;   ///< of the latest version that was read
    qint64 present = 0; ///< a revision that has the key, or that is compacted
    qint64 absent = 0;  ///< a later revision without the key; 0: not read yet
};

QFuture<qint64> searchDeletion(Store &store, DeletionSearch search, QObject *context)
{
    const auto afterError = [&store, search, context](const Error &error) {
        if (!error.retryable() || isFutureRevision(error))
            return ready(search.lease);
        return finishAfter(std::chrono::seconds(1), context)
               | then(context, [=, &store] { return searchDeletion(store, search, context); });
    };
    if (search.absent == 0) {
        const QByteArray key = GatewayJson::bytesOf(search.key);
        return store.peek(key, key + '\0', 1, false)
               | then(context, [=, &store](const Result<Listing> &now) mutable {
                     if (!now)
                         return afterError(now.error());
                     search.absent = now->revision;
                     return now->entries.isEmpty() && search.absent > 0
                                ? searchDeletion(store, search, context)
                                : ready(search.lease);
                 });
    }
    if (search.absent - search.present <= 1)
        return ready(search.lease);
    const qint64 middle = std::midpoint(search.present, search.absent);
    return store.find(search.key, middle)
           | then(context, [=, &store](const Result<std::optional<Entry>> &found) mutable {
                 if (!found && !isCompacted(found.error()))
                     return afterError(found.error());
                 if (found && *found)
                     search.lease = (*found)->lease;
                 (found && !*found ? search.absent : search.present) = middle;
                 return searchDeletion(store, search, context);
             });
}

} // namespace

QFuture<qint64> lastLeaseOf(Store &store, const QString &key, const Kept &written, QObject *context)
{
    return written.revision == 0
               ? ready(written.lease)
               : searchDeletion(store, {key, written.lease, written.revision}, context);
}

} // namespace EtcdRegistry
