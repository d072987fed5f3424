// SPDX-License-Identifier: MIT
#include "model/health/incidents.h"

#include "model/health/loopcauses.h"
#include "model/rows/servicestate.h"

#include <set>

namespace EtcdRegistry {

static void addAffected(Cause &cause, const ServiceCounts &service)
{
    (releasedStateOf(service) == ServiceState::Down ? cause.down : cause.degraded) += service.id();
}

/// A cause counts for as long as it explains an alarm or a question.
static QList<Cause> sharedCauses(QList<Cause> causes, const QList<ServiceCounts> &services,
                                 const std::function<Cause(const ServiceId &)> &loopOf)
{
    QList<Cause> loops;
    QSet<const PackedInstance *> alarming;
    for (const ServiceCounts &service : services) {
        if (service.reasons.testFlag(Reason::Restarting))
            loops.emplaceBack(loopOf(service.id())).isConfirmed = !service.isDevelopment;
        if (!service.reasons.testFlag(Reason::Lost))
            continue;
        for (const Lifetime &each : service.missing)
            alarming.insert(each.instance.get());
    }
    causes += mergeLoops(loops);
    for (Cause &cause : causes) {
        std::set<ServiceId> affected;
        for (const Lifetime &each : std::as_const(cause.members)) {
            if (cause.isLoop() || each.exit == Exit::Running
                || alarming.contains(each.instance.get()))
                affected.insert(ServiceId::of(*each.instance));
        }
        for (const ServiceId &id : affected) {
            if (const ServiceCounts *service = findService(services, id))
                addAffected(cause, *service);
        }
    }
    causes.removeIf(
        [](const Cause &each) { return each.down.isEmpty() && each.degraded.isEmpty(); });
    std::ranges::stable_sort(causes, {}, [](const Cause &each) {
        return std::pair(!each.isConfirmed, each.down.isEmpty());
    });
    return causes;
}

Reasons conditionsOf(const ServiceCounts &service)
{
    using enum Reason;
    Reasons reasons = service.reasons & Reasons{Failed, Broken, Busy, PartlyUsable};
    return reasons.setFlag(
        Unusable, service.reasons.testFlag(Unusable)
                      && (reasons || service.lacksWeight || service.symptoms.unusable > 0));
}

void addTroubled(Fleet &fleet, const ServiceReview &review)
{
    for (const Process &each : review.notable) {
        if ((each.isLate || each.hasFailed()) && !each.isLooping && !each.isJobRun && !each.isOurs
            && !each.isPlaceUnknown
            && (each.isStored
                || fleet.clock.now - each.ended.latest < inMs(HealthRules::lossLifetime)))
            fleet.troubled.push_back(&each);
        else if (each.exit == Exit::Clean && each.ended.isExact() && !each.isOurs)
            fleet.stopped.push_back(&each);
    }
}

void addHealthy(Fleet &fleet, std::span<const Row> rows)
{
    for (const Row &row : rows) {
        // A permanent key says nothing about its host.
        if (row.instance->hasTtl && !row.ours && !row.isTest && !row.isReplaced
            && row.state != InstanceState::Late && row.state != InstanceState::Expiring)
            fleet.healthy.push_back(row.instance.get());
    }
}

QList<Cause> formIncidents(const Explanation &explanation, const QList<ServiceCounts> &services,
                           const std::function<Cause(const ServiceId &)> &loopOf)
{
    QList<Cause> incidents = sharedCauses(explanation.causes, services, loopOf);
    QSet<const PackedInstance *> shared;
    for (const Cause &cause : std::as_const(incidents)) {
        for (const Lifetime &each : cause.members)
            shared.insert(each.instance.get());
    }
    for (const ServiceCounts &service : services) {
        const bool isDown = service.counts.downServices > 0;
        if (!isDown && !service.reasons.testAnyFlags({Reason::Lost, Reason::Stopped}))
            continue;
        Cause own{.kind = Cause::Kind::Service,
                  .members = service.missing,
                  .isConfirmed = service.counts.questions == 0};
        own.members.removeIf(
            [&shared](const Lifetime &each) { return shared.contains(each.instance.get()); });
        // The evidence for the alarm may all belong to a cause.
        EpochMs lastEnd = 0;
        for (const Lifetime &each : service.missing)
            lastEnd = std::max(lastEnd, each.ended.latest);
        const auto raisesAlarm = [&](const Lifetime &lost) {
            return lost.exit == Exit::Clean
                       ? isDown && lost.ended.isExact() && lost.ended.latest == lastEnd
                       : lost.isEvidence();
        };
        own.isConfirmed &= service.expectation.minimum > 0
                           || own.members.size() == service.missing.size()
                           || std::ranges::any_of(std::as_const(own.members), raisesAlarm);
        addAffected(own, service);
        // An alarm for other losses does not make these a question.
        if (!own.isConfirmed && service.counts.questions == 0)
            continue;
        if (!own.members.isEmpty() || (isDown && service.missing.isEmpty()))
            incidents += own;
    }
    return incidents;
}

} // namespace EtcdRegistry
