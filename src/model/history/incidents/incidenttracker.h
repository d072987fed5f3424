// SPDX-License-Identifier: MIT
#pragma once

#include "model/rows/verdict.h"

namespace EtcdRegistry {

/// Follows the results of formIncidents() through time. Better evidence can regroup losses, but
/// recovery cannot: a host that has returned stays the cause of its losses. The caller numbers the
/// processes. Pure logic; one thread.
class IncidentTracker
{
public:
    struct Incident
    {
        Cause cause{};              ///< as it was last formed with a new member
        QList<qsizetype> members{}; ///< empty: other incidents have taken them
    };
    using RecoveryTest = std::function<bool(qsizetype member)>;

    void note(const Cause &cause, const QList<qsizetype> &members,
              const RecoveryTest &hasRecovered);
    qsizetype incidentOf(qsizetype member) const { return m_owners.value(member, -1); }
    const QList<Incident> &incidents() const { return m_incidents; }

private:
    QList<Incident> m_incidents;
    QHash<qsizetype, qsizetype> m_owners;
};

} // namespace EtcdRegistry
