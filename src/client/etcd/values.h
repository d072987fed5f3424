// SPDX-License-Identifier: MIT
// The parameters and results of a store's operations: plain values, for any thread. Times left are
// as of `observed`, when the answer came.
#pragma once

#include "base/bootclock.h"
#include "base/error.h"
#include "http/grpc.h"

#include <QHash>
#include <QList>
#include <QStringList>

#include <algorithm>
#include <chrono>
#include <optional>

namespace EtcdRegistry {

/// A key and what etcd knows of it.
struct Entry
{
    QString key; ///< without a leading slash
    QByteArray value;
    qint64 createRevision = 0;
    qint64 modRevision = 0;
    qint64 lease = 0; ///< v3 only
    bool hasTtl = false;
    /// Time left when the node answered; v3 listings don't tell it. It may be negative, as nothing
    /// expires without a leader.
    std::optional<std::chrono::milliseconds> timeLeft;
    /// v2: the TTL that was granted, if an event told it; listings tell only what is left.
    std::optional<std::chrono::milliseconds> granted;
    /// v2: time left of the directory above the key that expires first, if any does.
    std::optional<std::chrono::milliseconds> directoryLeft;

    bool operator==(const Entry &) const = default;
};

/// Some keys of the v3 store, as its requests name them.
struct KeyRange
{
    QByteArray begin;
    QByteArray end; ///< the first key behind them; empty: there is one key; a NUL: all further ones

    bool operator==(const KeyRange &) const = default;
};

struct Listing
{
    /// A longer listing is refused. This is ten times what the client is made for; each entry takes
    /// a kilobyte of memory, and a tiny one ten times its size in the answer.
    static constexpr qsizetype mostEntries = 1'000'000;

    QList<Entry> entries; ///< in no particular order
    qint64 revision = 0;  ///< of the store
    qint64 count = 0;     ///< v3: of all keys in the range, of which only the first may be here
    QString endpoint;
    BootClock::time_point observed;
    /// v2: time left of each directory that has a TTL, by its key. When it expires, so does
    /// everything below it.
    QHash<QString, std::chrono::milliseconds> directories;
    /// Set if no node that answers has a leader: the listing may be outdated, and nothing expires.
    std::optional<Error> noLeader;

    Error tooMuch() const
    {
        return {.code = Error::Code::Protocol,
                .etcdCode = Grpc::resourceExhausted,
                .endpoint = endpoint,
                .detail = QStringLiteral("the listing exceeds a million keys or 256 MiB")};
    }
};

/// How the keys below a prefix have changed since a revision: enough to find out whether a watch
/// has missed events.
struct Fingerprint
{
    qint64 revision = 0; ///< of the store, when it was asked
    qint64 count = 0;    ///< how many keys there are; v2: not told
    qint64 newest = 0;   ///< the latest revision at which a key was written since; 0: none was
    QString endpoint;
    BootClock::time_point observed;
};

/// The seconds that a node tells; a century at most, as clocks in nanoseconds end after three.
inline std::chrono::seconds ttlOf(qint64 seconds)
{
    constexpr std::chrono::seconds longest = std::chrono::years(100);
    return std::clamp(std::chrono::seconds(seconds), -longest, longest);
}

/// What keeps keys alive: a lease in v3; in v2, which has none, the TTL that each key carries.
struct Lease
{
    qint64 id = 0;                    ///< 0 in v2
    std::chrono::milliseconds ttl{0}; ///< as granted: a cluster may give more than was asked for
    qint64 term = 0; ///< raft term of the grant: each new leader has a higher one; 0: not known

    bool operator==(const Lease &) const = default;
};

/// Why a key is written. The numbers are part of our lease IDs.
enum class WriteMode : quint8 {
    Join = 0,
    JoinOnce = 1, ///< without heartbeats
    Restore = 2,  ///< see Service::restores
    RestoreOnce = 3,
};

/// The value that we keep at a key, and what we know of our last write.
struct Kept
{
    QByteArray value;
    QByteArray confirmed{}; ///< of our last successful write, which may still be there
    QByteArray sent{};      ///< of our last write, which may be there even if it failed
    /// The revision of our last write. The next write has it as a condition, so that one that is
    /// carried out late, as by a node that hung, changes nothing. 0: not known, or the key has
    /// gone.
    qint64 revision = 0;
    WriteMode mode = WriteMode::Join;
    qint64 lease = 0;          ///< v3: of our last successful write
    qint64 createRevision = 0; ///< v2: of the key, as of that write
    bool yields = false;       ///< see Service::yieldsToOwner
    bool takesOver = false;    ///< see WhenThere::TakeOver
    /// v2: when a heartbeat last found that another client had renewed the key.
    std::optional<BootClock::time_point> renewedByOther{};

    bool wasWritten() const { return lease != 0 || createRevision != 0; }
    /// Whether a write must leave a key alone that another client keeps alive.
    bool sparesOwner() const { return restores() || (yields && wasWritten()); }
    bool replacesPermanent() const { return takesOver && !(yields && wasWritten()); }
    bool restores() const { return mode == WriteMode::Restore || mode == WriteMode::RestoreOnce; }
    bool isOurs(const QByteArray &found) const
    {
        return found == value || (!found.isEmpty() && (found == confirmed || found == sent));
    }
};

/// The result of a heartbeat.
struct Renewal
{
    /// v2: the key, if it has gone or has another value, and is to be put again. v3: see
    /// Store::lost().
    QStringList lost{};
    bool directoryGone = false; ///< v2: the key's directory has gone, too, or the whole store
    qint64 revision = 0;        ///< v2: of the key after the heartbeat
    qint64 term = 0;            ///< v3: see Lease
    /// When the attempt began that got through: the TTL counts from then, or a little later.
    BootClock::time_point sent{};
    bool needsNewLease = false; ///< v3: this one is alive, but a proxy cannot renew it
    bool hadOtherIndex = false; ///< v2: the key had been written or renewed since our last write
};

struct LeaseTime
{
    std::chrono::milliseconds left{0}; ///< at the time `observed`
    std::chrono::milliseconds granted{0};
    qint64 term = 0; ///< see Lease
    BootClock::time_point observed{};
    BootClock::duration roundTrip{0}; ///< etcd read the lease at most this long before `observed`
};

/// How often a write that succeeded is carried out.
enum class Applied {
    Once,
    MaybeAgain, ///< an earlier attempt was given up: etcd may still carry it out, even later
};

/// The result of a write that was not answered with an error.
struct Written
{
    Applied applied = Applied::Once;
    qint64 revision = 0;          ///< of the key after the write
    std::optional<Entry> found{}; ///< somebody else's value that was at the key
    bool refused = false;         ///< nothing was written because of that
    bool wasThere = false;        ///< v2: our value was, so that only its TTL was renewed
    BootClock::time_point sent{}; ///< see Renewal
    /// The entry that the write has taken from a client that may still keep it alive.
    std::optional<Entry> displaced{};
    qint64 createRevision = 0; ///< v2: of the key after the write

    qint64 takenLease() const { return displaced ? displaced->lease : 0; }
};

/// Attempts at a write, while somebody else keeps changing the key.
inline constexpr int mostRounds = 5;

} // namespace EtcdRegistry

Q_DECLARE_TYPEINFO(EtcdRegistry::Entry, Q_RELOCATABLE_TYPE); // lists of 100,000 grow faster
