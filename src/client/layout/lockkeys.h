// SPDX-License-Identifier: MIT
#pragma once

#include "etcd/values.h"

namespace EtcdRegistry {

// Recognises the keys of elections and locks, whose values are often addresses. Deleting one would
// give a cluster two leaders. Pure functions; any thread.

/// Whether the key ends with its own lease ID in hexadecimal, as those of etcd's concurrency
/// package and of `etcdctl elect` and `etcdctl lock` do.
bool isSessionKey(const Entry &entry);

/// Whether the key is `election/<name>/<number>` after any prefix, as the npm package etcd3 writes
/// it.
bool isElectionKey(QStringView key);

/// Whether the entry is a session key, an election key, or has a lease and no value, like the locks
/// of etcd3 and of etcd's recipes.
bool looksLikeLock(const Entry &entry);

bool hasLockWord(const QString &text);    ///< such as "lock", "election" or "leader"
bool namesOtherData(const QString &text); ///< the same, or such as "sessions" or "config"

/// Whether a whole segment of the key names a lock or an election, or the last one its holder.
bool isCoordinationKey(const QString &key);

/// The same, unless the word is only the name of the key's service, and the value repeats it or the
/// key ends like an instance's.
bool isLockOrLeader(const Entry &entry, const QString &service);

/// The key with another text for the segment, or the start of a segment, that is `name`.
QString withName(const QString &key, const QString &name, const QString &text);

inline bool hasExpiry(const Entry &entry)
{
    return entry.hasTtl || entry.lease != 0;
}

} // namespace EtcdRegistry
