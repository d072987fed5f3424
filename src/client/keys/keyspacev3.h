// SPDX-License-Identifier: MIT
#pragma once

#include "keys/keyspace.h"

namespace EtcdRegistry {

class Message;
namespace ApiV3 {
struct Method;
}

struct LeaseDetails
{
    qint64 id = 0;
    LeaseTime time;
    std::optional<QStringList> keys; ///< sorted; no value: the user may not read all of them
};

/// The v3 keyspace and its leases.
class KeyspaceV3 : public Keyspace
{
public:
    explicit KeyspaceV3(Connection &first);

    std::unique_ptr<KeyPager> list(const QString &prefix, KeyPager::Mode mode) override;
    QFuture<Result<std::optional<Entry>>> get(const QString &key, qint64 revision = 0) override;
    /// How often the key was written since it was created; 0: unknown, or it has changed again.
    QFuture<qint64> versionOf(const Entry &current);
    /// Those of at most 128 keys that exist, with their values.
    QFuture<Result<QList<Entry>>> getAll(const QStringList &keys);
    QFuture<Result<qint64>> count(const QString &prefix); ///< of the readable keys

    /// Deletes all keys with the prefix at once, and returns their number. Conflict: one of them
    /// was written after `revision`, so nothing was deleted.
    QFuture<Result<qint64>> removePrefix(const QString &prefix, qint64 revision);

    /// All lease IDs. The leader, if it is given and responds, sorts them by remaining time.
    QFuture<Result<QList<qint64>>> leases(const QUrl &leader = {});
    QFuture<Result<LeaseDetails>> lease(qint64 id); ///< NotFound: it has expired
    QFuture<Result<void>> revoke(qint64 id);

private:
    friend class PagerV3;

    QFuture<Result<HttpReply>> read(const ApiV3::Method &method, const Message &message,
                                    bool hasFallback = false);
    /// One Range request. Without a leader it returns what one node has: see Listing::noLeader.
    QFuture<Result<Listing>> range(const KeyRange &range, const Message &options);
    /// The parts of the range that the user may read, as far as that is known.
    QFuture<QList<KeyRange>> readableIn(const KeyRange &range);
};

} // namespace EtcdRegistry
