// SPDX-License-Identifier: MIT
#include "model/health/healthmonitor.h"

#include "model/rows/permanentkeys.h"
#include "model/rows/servicestate.h"

namespace EtcdRegistry {

// How the monitor takes the user's answers and expectations.

constexpr qsizetype maxAcceptedDepartures = 5000;

ServiceRecords HealthMonitor::recordsOf(const QList<ServiceId> &services)
{
    ServiceRecords records;
    for (const ServiceId &id : services) {
        const Tracked &service = touch(id);
        records.shortages[id] = service.stored;
        records.expectations[id] = service.expectation;
        records.dismissals[id] = service.dismissal;
    }
    return records;
}

void HealthMonitor::undo(const ServiceRecords &before)
{
    for (const auto &[id, dismissal] : before.dismissals) {
        if (Tracked &service = touch(id); service.expectation == Expectation())
            service.expectation.minimum = service.dismissal.removedMinimum;
    }
    restore(before);
    for (const auto &[id, dismissal] : before.dismissals) {
        m_changes.shortages[id] = m_services[id].stored;
        m_changes.expectations[id] = m_services[id].expectation;
        m_changes.dismissals[id] = dismissal;
    }
}

void HealthMonitor::setDevelopment(std::optional<bool> isDevelopment)
{
    m_isDirty |= std::exchange(m_isDevelopment, isDevelopment) != isDevelopment;
}

void HealthMonitor::dismiss(const ServiceId &id, const QList<Lifetime> &only, bool keepsMinimum)
{
    Tracked &service = touch(id);
    Dismissal &dismissal = service.dismissal;
    const bool isAbsent = rowsOfService(m_rows, id).empty();
    dismissal.departures.keepLatest(maxAcceptedDepartures);
    for (const Lifetime &each :
         only.isEmpty() || isAbsent ? std::as_const(service.past.departures) : only) {
        if (each.exit != Exit::Running && ServiceId::of(*each.instance) == id)
            dismissal.departures.add(AcceptedDeparture::of(each));
    }
    if (isAbsent && only.isEmpty() && !keepsMinimum && service.expectation.minimum > 0) {
        dismissal.removedMinimum = service.expectation.minimum;
        expect(id, {});
    }
    m_changes.dismissals[id] = dismissal;
    m_explainedAt = 0;
}

void HealthMonitor::undismiss(const ServiceId &id, const QList<Lifetime> &departures)
{
    QHash<QString, qint64> revisions;
    for (const Lifetime &each : departures) {
        const AcceptedDeparture accepted = AcceptedDeparture::of(each);
        qint64 &latest = revisions[accepted.fingerprint];
        latest = std::max(latest, accepted.revision);
    }
    Dismissal &dismissal = touch(id).dismissal;
    AcceptedDepartures others;
    for (const AcceptedDeparture &each : dismissal.departures.all()) {
        if (each.revision > revisions.value(each.fingerprint))
            others.add(each);
    }
    if (std::exchange(dismissal.departures, others) != others)
        m_changes.dismissals[id] = dismissal;
    m_explainedAt = 0;
}

void HealthMonitor::expect(const ServiceId &id, const Expectation &expectation)
{
    m_changes.expectations[id] = touch(id).expectation = expectation;
}

void HealthMonitor::setPermanent(const KeysByService &keys, bool isAccepted)
{
    for (const auto &[id, changed] : keys) {
        Dismissal &dismissal = touch(id).dismissal;
        if (isAccepted)
            dismissal.permanentKeys += changed;
        else
            dismissal.permanentKeys -= changed;
        m_changes.dismissals[id] = dismissal;
    }
}

void HealthMonitor::setTeamRecords(const TeamRecords &records)
{
    const auto former = std::exchange(m_shared, std::make_shared<SharedAnswers>(records.answers));
    const auto assign = [this](const ServiceId &id, const SharedAnswer *answer) {
        Tracked &service = touch(id);
        service.shared = answer;
        service.acceptedByTeam = answer ? answer->accepted.value : AcceptedDepartures();
    };
    for (const auto &[id, answer] : *former)
        assign(id, nullptr);
    for (const auto &[id, answer] : *m_shared)
        assign(id, &answer);
    m_hasOwnNews |= std::exchange(m_cluster.sharedTests, records.tests) != records.tests;
    m_isDirty = true;
    m_explainedAt = 0;
}

/// The first that is set: a file, the user's minimum, the team's setting, and the optional marks.
Expectation HealthMonitor::settingOf(const ServiceId &id, const Tracked &service,
                                     const ResolvedExpectations &resolved) const
{
    const auto found = resolved.services.find(id); // or else by a pattern
    const bool isResolved = found != resolved.services.end();
    if (isResolved && found->second.isFromFile)
        return found->second;
    if (service.expectation.minimum > 0)
        return service.expectation;
    if (service.shared && service.shared->setting.isSet()) {
        Expectation setting = service.shared->setting.value;
        setting.sharedBy = service.shared->setting.by;
        return setting;
    }
    return isResolved ? found->second : service.expectation;
}

/// Evidence from a shared history is never stored as this machine's own.
ServiceRecords HealthMonitor::takeChanges()
{
    for (auto &[id, shortage] : m_changes.shortages)
        shortage.expected -=
            int(shortage.departures.removeIf([](const Lifetime &each) { return each.isShared; }));
    return std::exchange(m_changes, {});
}

void HealthMonitor::setStale(const QSet<RegistryId> &registries)
{
    m_isDirty |= std::exchange(m_stale, registries) != registries;
}

/// Marks the keys that are accepted as permanent, replaced or tests. `rows` has the order of
/// m_rows.
void HealthMonitor::markRows(Rows &rows, const ServiceId &id, Tracked &service) const
{
    using enum InstanceState;
    const ServiceReview &review = service.review;
    const QSet<QString> &permanent = service.dismissal.permanentKeys;
    const bool hasShared = service.shared && service.shared->permanent.isSet();
    service.hasSharedPermanent = false;
    if (!hasShared && permanent.size() + review.replacedKeys.size() + review.testKeys.size() == 0)
        return;
    for (const Row &registered : rowsOfService(m_rows, id)) {
        const QString key = registered.instance->key();
        const auto row = [&]() -> Row & { return rows[&registered - m_rows.constData()]; };
        if (lacksTtl(*registered.instance)
            && (permanent.contains(key)
                || (hasShared && service.shared->permanent.value.contains(keyDigest(key))))) {
            service.hasSharedPermanent |= !permanent.contains(key);
            row().isAcceptedPermanent = true;
            if (registered.state == NoTtl)
                row().state = m_stale.contains(id.registry) ? Unchecked : Alive;
        }
        if (review.replacedKeys.contains(key))
            row() = {registered, Alive, registered.ours, registered.reach, true};
        if (review.testKeys.contains(key)) {
            row().isTest = true;
            if (registered.state == Late || registered.state == Expiring)
                row().state = Paused;
        }
    }
}

void HealthMonitor::setExpected(const ExpectedServices &entries)
{
    m_expected = entries;
    m_isDirty = m_hasNewServices = true;
}

ResolvedExpectations HealthMonitor::trackExpected(const QList<ServiceCounts> &registered)
{
    ExpectedServices entries = m_expected;
    for (const auto &[id, service] : m_services) {
        if (service.expectation.isPattern)
            entries += patternEntry(id);
        if (service.shared && service.shared->setting.value.isPattern)
            entries.emplaceBack(patternEntry(id)).expectation.sharedBy = service.shared->setting.by;
    }
    if (entries.isEmpty())
        return {};
    QList<ServiceId> departed;
    for (const auto &[id, service] : m_services) {
        const Expectation shared = service.shared ? service.shared->setting.value : Expectation();
        const bool isKnown = !service.past.departures.isEmpty()
                             || service.expectation != Expectation() || shared != Expectation();
        if (isKnown && !service.expectation.isPattern && !shared.isPattern
            && m_listed.contains(id.registry) && !findService(registered, id))
            departed += id;
    }
    ResolvedExpectations resolved = resolveExpectations(entries, registered, departed);
    for (const auto &entry : resolved.services)
        m_services.try_emplace(entry.first);
    return resolved;
}

} // namespace EtcdRegistry
