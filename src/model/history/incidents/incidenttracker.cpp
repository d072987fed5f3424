// SPDX-License-Identifier: MIT
#include "model/history/incidents/incidenttracker.h"

#include "base/keyvalues.h"
#include "model/health/rules.h"

namespace EtcdRegistry {

static bool continues(const Cause &former, const Cause &cause)
{
    if (former.isLoop() || cause.isLoop())
        return former.isLoop() && cause.isLoop();
    return former.kind == cause.kind && former.where == cause.where;
}

/// Whether `cause` explains `shared` members of an earlier incident better.
static bool supersedes(const Cause &cause, bool hasNews, const IncidentTracker::Incident &former,
                       qsizetype shared, const IncidentTracker::RecoveryTest &hasRecovered)
{
    using enum Cause::Kind;
    // Two crashes are no longer a place's if its other keys have proved to live meanwhile.
    if (cause.kind == Service)
        return former.cause.placeSize > former.cause.members.size()
               && former.cause.members.size() < HealthRules::minCauseProcesses
               && std::ranges::none_of(former.members, hasRecovered);
    if (former.cause.isLoop())
        return false;
    if (former.cause.kind == Service)
        return true;
    // An election that cost only this service its keys was the start of the loop.
    if (former.cause.kind == Etcd)
        return !cause.isLoop() || shared == former.members.size();
    // "All instances on this host" must stay true.
    return shared == former.members.size() && (hasNews || cause.isLoop())
           && (cause.kind != Etcd || std::ranges::none_of(former.members, hasRecovered));
}

void IncidentTracker::note(const Cause &cause, const QList<qsizetype> &members,
                           const RecoveryTest &hasRecovered)
{
    const bool isShared = cause.kind != Cause::Kind::Service;
    QMap<qsizetype, qsizetype> overlaps;
    bool hasNews = false;
    for (const qsizetype member : members) {
        const qsizetype owner = incidentOf(member);
        hasNews |=
            owner < 0 || (isShared && m_incidents.at(owner).cause.kind == Cause::Kind::Service);
        if (owner >= 0)
            ++overlaps[owner];
    }
    qsizetype target = -1;
    QList<qsizetype> taken;
    QSet<qsizetype> donors{-1};
    for (const auto &[index, shared] : keyValues(overlaps)) {
        Incident &former = m_incidents[index];
        if (!continues(former.cause, cause)) {
            if (supersedes(cause, hasNews, former, shared, hasRecovered))
                donors.insert(index);
            continue;
        }
        former.cause.isConfirmed |= cause.isConfirmed;
        if (target < 0)
            target = index;
        else if (hasNews)
            taken += std::exchange(former.members, {});
    }
    for (const qsizetype member : members) {
        if (donors.contains(incidentOf(member)))
            taken += member;
    }
    if (taken.isEmpty())
        return;
    if (target < 0) {
        target = m_incidents.size();
        m_incidents.append({.cause = cause});
    }
    Incident &incident = m_incidents[target];
    // One service may restart more often than the others of its host.
    if (incident.cause.kind != Cause::Kind::Host || cause.kind == Cause::Kind::Host) {
        const bool wasConfirmed = std::exchange(incident.cause, cause).isConfirmed;
        incident.cause.isConfirmed |= wasConfirmed;
    }
    for (const qsizetype member : std::as_const(taken)) {
        if (incidentOf(member) != target)
            incident.members += member;
        m_owners.insert(member, target);
    }
    donors.remove(-1);
    for (const qsizetype index : std::as_const(donors))
        m_incidents[index].members.removeIf(
            [&](qsizetype each) { return incidentOf(each) != index; });
}

} // namespace EtcdRegistry
