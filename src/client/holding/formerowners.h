// SPDX-License-Identifier: MIT
#pragma once

#include "base/connectionstring.h"
#include "etcd/store.h"
#include "layout/service.h"

namespace EtcdRegistry {

/// Whether a client that loses its key to this service may stay unregistered, and the caller has
/// not accepted that.
bool mustGiveBack(const Service &service, const ConnectionString &connection);

/// The entries that a registration has taken its key from. When it leaves, the latest owner that
/// is still running gets its entry back, but another program comes before a join of ours. A crashed
/// predecessor does not keep it. A value.
class FormerOwners
{
public:
    /// What the registration knew of the key when its heartbeat stopped.
    struct Ours
    {
        Kept kept;
        QList<Lease> leases;
        bool hasExpired = false; ///< so a missing key was not deleted by anyone
        bool isQuiet = true;     ///< v2: only another client can have changed kept.revision
    };

    struct Outcome
    {
        bool isGivenBack = false;
        /// Given back before its owner's next heartbeat was due: call confirm().
        std::optional<Entry> unconfirmed{};
    };
    /// A heartbeat that is due later than this is not waited for.
    static constexpr std::chrono::seconds maxWait{25};

    bool isEmpty() const { return m_entries.isEmpty(); }
    void add(const Entry &displaced);
    /// Another client has deleted or overwritten the key. A deletion may be the owner's shutdown,
    /// so earlier renewals no longer count, unless add() then shows that it was an overwrite.
    void noteKeyGone() { m_sinceIfOverwritten = std::exchange(m_since, BootClock::now()); }

    /// The key is not given back if another program has deleted or written it. Takes up to a second
    /// longer if etcd's rounding hides whether a lease was renewed.
    QFuture<Result<Outcome>> giveBack(Store &store, const Ours &ours) const;
    /// Waits for the owner's heartbeat. If that is overdue, the key goes to an earlier owner or is
    /// deleted. Returns whether it stays, which it does after any error. Calls `waiting` about
    /// twice a second.
    QFuture<bool> confirm(Store &store, const Entry &unconfirmed,
                          const std::function<void()> &waiting) const;

private:
    /// An owner that gets the key unless an earlier one has a better claim.
    struct Claim
    {
        Entry entry;
        bool isRenewed = false; ///< otherwise its heartbeat is due soon

        bool isBetterThan(const Claim &other) const;
    };

    QFuture<Result<Outcome>> giveBackToBest(Store &store, const Ours &ours) const;
    QFuture<Result<Outcome>> giveBackToPredecessor(Store &store, const Ours &ours) const;
    QFuture<bool> passOn(Store &store, const Entry &crashed,
                         const std::function<void()> &waiting) const;

    QList<Entry> m_entries; ///< the latest last; one for each lease
    Entry m_oldest;         ///< the oldest version of the key that is known
    int m_versionsRead = 0;
    std::optional<Claim> m_best;
    BootClock::time_point m_since = BootClock::now();
    BootClock::time_point m_sinceIfOverwritten = m_since;
};

} // namespace EtcdRegistry
