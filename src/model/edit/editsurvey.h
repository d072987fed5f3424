// SPDX-License-Identifier: MIT
#pragma once

#include "base/address.h"
#include "base/result.h"
#include "etcd/values.h"
#include "model/edit/edit.h"

#include <QSet>

namespace EtcdRegistry {

/// The services of some instances as etcd has them now, and what was done to them. It judges
/// whether a stored edit may still be taken back. A value; any thread.
struct EditSurvey
{
    /// Where an edit was made. Clusters that were deployed alike can share an ID and an address,
    /// and so an EditLog; only their past tells them apart.
    enum class Origin { ThisCluster, OtherCluster, Unknown };
    enum class Owner {
        Renewing, ///< it has renewed its lease since the request and is on time, or need not renew
        Awaited,  ///< no renewal has been seen since then, but none is overdue
        Late,
    };

    QHash<InstanceId, Instance> instances;
    QMultiHash<QString, InstanceId> byHost; ///< the same, by their `host`
    QHash<InstanceId, Entry> entries;       ///< all keys, including siblings
    QHash<InstanceId, Listing> listings;    ///< by serviceKeysOf()
    QDateTime began;                        ///< before the first request
    // Of the open drains and deletions:
    QHash<qint64, LeaseTime> leases;
    QSet<qint64> endedLeases;
    QHash<QString, Result<Listing>> pastKeys; ///< v3: the key at pastRevisionOf(), by edit ID
    /// v3: the previous revision of a sibling key that drains its instance, by that instance.
    QHash<InstanceId, Result<Listing>> formerSiblings;
    Edits edits;
    QSet<QString> setAside; ///< the IDs of another cluster's edits, which are not in `edits`
    QString logError;       ///< why `edits` is empty

    void markOrigin(Edit &edit) const; ///< sets what originOf() needs later
    Origin originOf(const Edit &edit) const;
    Owner ownerOf(const Edit &edit, const QDateTime &requested) const;
    /// Whether a deleted instance's address has been registered since under another key.
    bool isSuperseded(const Edit &edit) const;
    /// Whether the sibling key that a drain wrote has outlived its instance.
    bool isLeftBehind(const Edit &edit) const;
};

/// A key prefix that covers the instance's whole service, with its siblings.
InstanceId serviceKeysOf(const Instance &instance);
qint64 pastRevisionOf(const Edit &edit); ///< one at which its instance was registered
/// Records the lease's deadline, so that EditSurvey::ownerOf() can recognise a later renewal.
void markLease(Edit &edit, const LeaseTime &time);

} // namespace EtcdRegistry
