// SPDX-License-Identifier: MIT
#pragma once

#include "base/connectionstring.h"
#include "doctor/addressfaults.h"
#include "doctor/finding.h"
#include "etcd/values.h"

#include <QHash>
#include <QMap>
#include <QSet>

namespace EtcdRegistry {

// Checks of the registrations. Instances of one service that have the same fault share a finding.
// Pure functions; any thread.

/// `accepted`: see acceptedPermanent().
Findings withoutTtl(const PackedInstances &registry, const QSet<InstanceId> &accepted = {});
bool isAboutMissingTtl(const Finding &finding); ///< whether withoutTtl() made it
/// For findings that were made before the accepted keys were known.
Findings exceptAccepted(const Findings &findings, const QSet<InstanceId> &accepted);

Findings brokenDocuments(const PackedInstances &registry);
Findings weightlessServices(const PackedInstances &registry); ///< see lacksWeight()
Findings orphanedSiblings(const QStringList &keys);           ///< see SiblingKeys::orphans()
/// The first keys of a listing that look like registrations, but miss the layout's pattern.
Findings misshapenKeys(RegistryId registry, const QList<Entry> &entries);

Findings keylessLeases(qsizetype count, const QString &where); ///< none for a usual number

/// Names that share a key prefix, and DNS records that are hidden by keys under them.
Findings nameCollisions(const PackedInstances &registry, const ConnectionString &connection);

/// Finds the AddressFaults of one registry. Loopback addresses are no fault if all endpoints and
/// all instances have them. Parsing is slow, so a run reuses the results of the previous one. One
/// thread at a time.
class AddressCheck
{
public:
    Findings run(const PackedInstances &registry, const ConnectionString &connection);

private:
    QHash<size_t, AddressFaults> m_cache;
};

/// Directories of v2 that expire. `ttls`: the seconds left of each.
Findings mortalDirectories(const QMap<QString, int> &ttls);

/// Keys whose values two owners write in turns, or see findTakenKeys().
Findings contestedKeys(const QStringList &keys);

// These describe what the caller has found by watching.
Findings expiringWithDirectory(const PackedInstances &instances);
Finding lateHeartbeats(const PackedInstances &late,
                       const QString &where); ///< at least one instance
Finding uncheckedLeases(int unchecked, int total, const QString &where);

} // namespace EtcdRegistry
