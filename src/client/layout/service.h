// SPDX-License-Identifier: MIT
#pragma once

#include "base/api.h"
#include "etcd/whenthere.h"

#include <QByteArray>
#include <QString>

#include <chrono>
#include <optional>

namespace EtcdRegistry {

/// A service to be registered. `hostname`, `port` and `protocol` count if they are set, else the
/// document's fields of these names, else defaults. `host` and `url` are the document's, or else
/// made of the others. A `hostname` such as "10.0.0.1:80" or "https://web:443" is split. Parts that
/// give no usable URL are InvalidArgument, unless a native document has its own `url`, or the
/// service has a `key` or `restores`.
struct Service
{
    QString name;
    QString nameSpace;          ///< whole ("shop/eu"); empty: no namespace
    QByteArray document = "{}"; ///< a JSON object, the caller's fields
    QString hostname;
    int port = 0;     ///< 0: none
    QString protocol; ///< of the URL; empty: http
    std::chrono::milliseconds ttl{10000};
    std::chrono::milliseconds heartbeat{5000};
    bool ownLease = false; ///< v3: never share a lease with other services
    /// What to do if somebody else deletes or replaces the key: put it again, or hold it no longer.
    /// Where the layout's drain deletes the key, Rejoin accepts that: see Registration::Cause.
    enum class WhenTaken { Rejoin, LetGo } whenTaken = WhenTaken::Rejoin;
    /// What to do if the key exists (Registration::found). Only TakeOver destroys what would not
    /// come back. Otherwise a permanent entry stays as it is, and Registry::join() waits until it
    /// has gone. If the layout's clients do not re-register, Registry::write() refuses a key on
    /// another client's lease, and leaving gives the key back if its former owner has renewed it
    /// meanwhile. Without read permission, every existing key counts as permanent.
    WhenThere whenThere = WhenThere::Replace;
    /// The registry that keeps it, on the cluster of the connection: see ConnectionString. Empty:
    /// the connection's own.
    QString layout;
    QString root;
    std::optional<Api> api; ///< the store that has the registry, where it may be in either
    /// Where it stands there, if `document` is the whole value, as of a service that was exported.
    /// Empty: key and value are made of the rest.
    QString key;
    bool isPermanent = false; ///< Registry::write() gives it no TTL; join() ignores this
    /// Leaves an existing key to its owner; WhenThere::TakeOver replaces only a permanent one. That
    /// is not an error: Registry::join() returns a registration that is not held and has `found`,
    /// and Registry::write() sets `skipped`. A held key is given up when another owner registers
    /// it.
    bool restores = false;
    /// With `restores`: join() takes over a key that still has this modRevision, because the caller
    /// has found that its owner is gone.
    qint64 abandonedRevision = 0;
    /// An equal document does not make a key ours. With WhenThere::Refuse, any existing key is
    /// Error::Code::Taken. Once another client keeps the key alive or makes it permanent, the
    /// registration is given up, and leaving does not delete the key. Since 1.4.0.
    bool yieldsToOwner = false;
    /// With `restores`, in v3: no real service stands behind it, as in a scenario. Its lease says
    /// so, and its departure is then no loss unless it was seen to expire. Since 1.5.0.
    bool isSimulated = false;
    /// It is only a test, so its end raises no alarm, and it makes up for no lost instance. In v3
    /// its lease says so; in v2 this library marks nothing. Since 2.0.0.
    bool isTest = false;

    bool operator==(const Service &) const = default;
};

} // namespace EtcdRegistry
