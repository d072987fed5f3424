// SPDX-License-Identifier: MIT
#pragma once

#include "base/connectionstring.h"
#include "etcd/store.h"
#include "layout/service.h"

namespace EtcdRegistry {

/// Whether a client that loses its key to this service would stay unregistered, and the caller has
/// not accepted that.
bool mustGiveBack(const Service &service, const ConnectionString &connection);

/// The entries that a registration has taken its key from. When it leaves, the latest owner that
/// has renewed meanwhile gets its entry back. A crashed predecessor does not. A value.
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

    bool isEmpty() const { return m_entries.isEmpty(); }
    void add(const Entry &displaced);
    /// Another client has deleted or overwritten the key. A deletion may be the owner's shutdown,
    /// so earlier renewals no longer count, unless add() then shows that it was an overwrite.
    void noteKeyGone() { m_sinceIfOverwritten = std::exchange(m_since, BootClock::now()); }

    /// Returns whether the key was given back. It is not if another client has deleted or written
    /// it. Takes up to a second longer if etcd's rounding hides whether a lease was renewed.
    QFuture<Result<bool>> giveBack(Store &store, const Ours &ours) const;

private:
    QList<Entry> m_entries; ///< the latest last; one for each lease
    BootClock::time_point m_since = BootClock::now();
    BootClock::time_point m_sinceIfOverwritten = m_since;
};

} // namespace EtcdRegistry
