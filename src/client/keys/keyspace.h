// SPDX-License-Identifier: MIT
#pragma once

#include "base/workers.h"
#include "cluster/connection.h"

#include <memory>

namespace EtcdRegistry {

/// A key, or all keys with a prefix that ends in a slash.
struct KeyItem
{
    Entry entry; ///< of a directory only the key is set
    bool isDirectory = false;
    qint64 count = -1; ///< of the keys in a directory, at any depth; -1: unknown
};

struct KeyPage
{
    QList<KeyItem> items; ///< sorted; may be empty although more follow
    bool isLast = false;
    qint64 total = 0;          ///< keys on all pages; not set for KeyPager::Mode::Children
    qint64 revision = 0;       ///< of the first page
    bool isRestricted = false; ///< keys that the user may not read are left out
    bool isStale = false;      ///< there is no leader, so this is what one node has
};

/// Reads the keys with a prefix page by page, all at the revision of the first page. If that
/// revision is compacted meanwhile, it continues at the current one. Its Keyspace must outlive it.
class KeyPager : public QObject
{
public:
    enum class Mode {
        Children, ///< one level: keys without values, and directories
        Keys,     ///< all levels, without values
        Values,
    };

    /// One call at a time, and none after the last page. After an error it can be called again.
    virtual QFuture<Result<KeyPage>> next() = 0;
};

/// The cheapest mode in which this version of etcd reports the keys' leases. From 3.7 on it reads
/// keys without values from its index, which has none. Behind a proxy the version may be just "3".
KeyPager::Mode modeWithLeases(const QString &version);

/// Raw access to all keys of one store, within the user's permissions. Keys are those of Entry, and
/// can hold any bytes in v3 (see GatewayJson::keyFrom()). Writes fail with ReadOnly if the
/// connection is read-only; layouts are not checked here. Lives in the thread that made it.
class Keyspace : public QObject
{
public:
    /// Shares sockets and credentials with `first`, which must outlive it.
    Keyspace(Api api, Connection &first);

    Api api() const { return m_api; }
    /// Where to look for keys if the user may not read everything, and etcd does not report what.
    void setKnownPrefixes(const QStringList &prefixes) { m_knownPrefixes = prefixes; }
    const QStringList &knownPrefixes() const { return m_knownPrefixes; }

    virtual std::unique_ptr<KeyPager> list(const QString &prefix, KeyPager::Mode mode) = 0;
    /// The key now or, in v3, at an earlier revision. No value: it does not exist, or that revision
    /// is compacted.
    virtual QFuture<Result<std::optional<Entry>>> get(const QString &key, qint64 revision = 0) = 0;

    // See Store.
    QFuture<Result<Swapped>> swap(const Swap &swap);
    QFuture<Result<bool>> remove(const Entry &seen);

protected:
    /// Calls the operation once the connection is open, unless that is read-only.
    template <typename T, typename Operation>
    QFuture<Result<T>> write(Operation operation)
    {
        if (m_connection.text().readOnly)
            return m_connection.transport().later(Result<T>(Error{.code = Error::Code::ReadOnly}));
        return m_connection.withStore<T>(operation);
    }

    Connection m_connection;
    Workers m_decoders{1};

private:
    const Api m_api;
    QStringList m_knownPrefixes;
};

/// The directory directly below `prefix` that contains the key, with its slash; empty: the key is
/// at that level itself. A leading slash does not end a directory.
QString childDirectory(const QString &prefix, const QString &key);

} // namespace EtcdRegistry
