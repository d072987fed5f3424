// SPDX-License-Identifier: MIT
#pragma once

#include "doctor/registrychecks.h"
#include "model/rows/row.h"

#include <QCoreApplication>

namespace EtcdRegistry {

/// A finding, with what the window knows about its origin. A value; any thread.
struct ListedFinding
{
    Finding finding;
    RegistryId registry{}; ///< of its service or its instances
    bool isNote = false;
    bool isProbed = false; ///< its instances have failed a reachability check

    ServiceId serviceId() const { return {registry, finding.nameSpace, finding.service}; }
    QString subject() const; ///< the service, the node or the key
    QList<InstanceId> instanceIds() const;

    bool operator==(const ListedFinding &) const = default;
};

/// Applies the doctor's rules to a session's rows. Too slow for the GUI thread; one thread at a
/// time.
class RowFindings
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::RowFindings)
public:
    /// About keys, documents, addresses and heartbeats.
    QList<ListedFinding> ofInstances(const RowsUpdate &update, const ConnectionString &connection);
    /// The verdict's alarms, causes, questions and notes, for the exported table. Any thread.
    static QList<ListedFinding> ofServices(const RowsUpdate &update);

private:
    static QList<ListedFinding> ofProbes(const RowsUpdate &update);

    QHash<RegistryId, AddressCheck> m_addressChecks;
};

} // namespace EtcdRegistry
