// SPDX-License-Identifier: MIT
#include "model/health/healthmonitor.h"

#include "model/rows/permanentkeys.h"
#include "model/rows/servicestate.h"

namespace EtcdRegistry {

// How the monitor takes the user's answers and expectations.

constexpr qsizetype maxFingerprints = 5000;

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
    if (only.isEmpty() && dismissal.fingerprints.size() > maxFingerprints)
        dismissal = {.permanentKeys = dismissal.permanentKeys};
    for (const Lifetime &each :
         only.isEmpty() || isAbsent ? std::as_const(service.past.departures) : only) {
        if (each.exit != Exit::Running && ServiceId::of(*each.instance) == id)
            dismissal.add(each);
    }
    if (isAbsent && only.isEmpty() && !keepsMinimum && service.expectation.minimum > 0) {
        dismissal.removedMinimum = service.expectation.minimum;
        dismissal.revision = std::max<qint64>(dismissal.revision, 1);
        expect(id, {});
    }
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

void HealthMonitor::setRecorderAnswers(const std::map<ServiceId, RecorderAnswer> &answers)
{
    for (auto &[id, service] : m_services) {
        const auto found = answers.find(id);
        const RecorderAnswer answer = found == answers.end() ? RecorderAnswer() : found->second;
        if (service.recorderAnswer != answer)
            touch(id).recorderAnswer = answer;
    }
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

/// `rows` has the order of m_rows.
void HealthMonitor::markPermanent(Rows &rows, const ServiceId &id, const QSet<QString> &keys) const
{
    using enum InstanceState;
    for (const Row &registered : rowsOfService(m_rows, id)) {
        if (!lacksTtl(*registered.instance) || !keys.contains(registered.instance->key()))
            continue;
        Row &row = rows[&registered - m_rows.constData()];
        row.isAcceptedPermanent = true;
        if (row.state == NoTtl)
            row.state = m_stale.contains(id.registry) ? Unchecked : Alive;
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
    }
    if (entries.isEmpty())
        return {};
    QList<ServiceId> departed;
    for (const auto &[id, service] : m_services) {
        const bool isKnown =
            !service.past.departures.isEmpty() || service.expectation != Expectation();
        if (isKnown && !service.expectation.isPattern && m_listed.contains(id.registry)
            && !findService(registered, id))
            departed += id;
    }
    ResolvedExpectations resolved = resolveExpectations(entries, registered, departed);
    std::erase_if(resolved.services, [this](const auto &each) { // a name wins over a pattern
        const auto own = m_services.find(each.first);
        return !each.second.isFromFile && own != m_services.end()
               && own->second.expectation.minimum > 0;
    });
    for (const auto &entry : resolved.services)
        m_services.try_emplace(entry.first);
    return resolved;
}

} // namespace EtcdRegistry
