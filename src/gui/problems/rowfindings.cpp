// SPDX-License-Identifier: MIT
#include "gui/problems/rowfindings.h"

#include "base/plaintext.h"
#include "base/sentence.h"
#include "doctor/healthfindings.h"
#include "holding/registrationtexts.h"
#include "layout/layouts.h"
#include "model/rows/headline.h"
#include "model/rows/permanentkeys.h"
#include "model/rows/rowoverlay.h"
#include "model/rows/servicestate.h"
#include "model/session/reachability.h"

#include <map>

namespace EtcdRegistry {

QString ListedFinding::subject() const
{
    return !finding.service.isEmpty() ? finding.service
           : finding.where.isEmpty()  ? RowFindings::tr("Cluster")
                                      : finding.where;
}

QList<InstanceId> ListedFinding::instanceIds() const
{
    QList<InstanceId> ids;
    ids.reserve(finding.instances.size());
    for (const PackedInstancePtr &instance : finding.instances)
        ids.append(instance->id());
    return ids;
}

QList<ListedFinding> RowFindings::ofInstances(const RowsUpdate &update,
                                              const ConnectionString &connection)
{
    QHash<RegistryId, PackedInstances> registries;
    QHash<RegistryId, PackedInstances> cutShort;
    std::map<ServiceId, PackedInstances> late;
    PackedInstances unchecked;
    for (const Row &row : update.registered) {
        const PackedInstancePtr &instance = row.instance;
        registries[instance->registry] += instance;
        if (row.state == InstanceState::Expiring && instance->cutShort.count() > 0)
            cutShort[instance->registry] += instance;
        else if (row.state == InstanceState::Late || row.state == InstanceState::Expiring)
            late[ServiceId::of(*instance)] += instance;
        else if (row.state == InstanceState::Unchecked)
            unchecked += instance;
    }

    QList<ListedFinding> all = ofProbes(update);
    const QSet<InstanceId> accepted = acceptedPermanent(update.registered);
    auto previous = std::exchange(m_addressChecks, {});
    for (auto each = registries.cbegin(); each != registries.cend(); ++each) {
        const RegistryId id = each.key();
        const ConnectionString its = connectionFor(id, connection);
        m_addressChecks.insert(id, previous.take(id));
        const Findings found = withoutTtl(*each, accepted)
                               + expiringWithDirectory(cutShort.value(id)) + brokenDocuments(*each)
                               + nameCollisions(*each, its) + m_addressChecks[id].run(*each, its);
        for (const Finding &finding : found)
            all.append({finding, id});
    }
    for (const auto &[service, instances] : late)
        all.append({lateHeartbeats(instances, {}), service.registry});
    if (!unchecked.isEmpty()) {
        all.append({uncheckedLeases(int(unchecked.size()), int(update.registered.size()), {})});
        all.last().finding.instances = unchecked;
    }
    return all;
}

QList<ListedFinding> RowFindings::ofProbes(const RowsUpdate &update)
{
    std::map<ServiceId, PackedInstances> failed;
    PackedInstances unanswered;
    for (const Row &row : update.registered) {
        if (row.concern == Concern::Service)
            failed[ServiceId::of(*row.instance)] += row.instance;
        else if (row.concern == Concern::Note)
            unanswered += row.instance;
    }
    const auto failure = [](const PackedInstances &instances) {
        return tr("%1 failed the reachability check.")
            .arg(instances.size() == 1 ? addressText(*instances.constFirst())
                                       : instancesText(int(instances.size())));
    };
    QList<ListedFinding> all;
    for (const auto &[id, instances] : failed) {
        const Finding finding{
            .check = Finding::Check::Degraded,
            .severity = Finding::Severity::Warning,
            .what = failure(instances),
            .advice = tr("Restart or stop the process. While it sends heartbeats, it may register "
                         "again after Leave. The check repeats every minute."),
            .instances = instances,
            .nameSpace = id.nameSpace,
            .service = id.name};
        all.append({.finding = finding, .registry = id.registry, .isProbed = true});
    }
    if (unanswered.isEmpty())
        return all;
    const Finding note{
        .check = Finding::Check::Degraded,
        .severity = Finding::Severity::Unknown,
        .what = failure(unanswered) + u' ' + Reachability::noResponseText(),
        .advice = tr("Check reachability from inside the services' network, or through a tunnel."),
        .instances = unanswered};
    all.append({.finding = note, .isNote = true, .isProbed = true});
    return all;
}

QList<ListedFinding> RowFindings::ofServices(const RowsUpdate &update)
{
    QList<ListedFinding> all;
    const auto add = [&all](const ServiceCounts &service, Finding::Severity severity,
                            const QString &what) {
        all.append({{.check = Finding::Check::Degraded,
                     .severity = severity,
                     .what = what,
                     .nameSpace = service.nameSpace,
                     .service = service.service},
                    service.registry});
    };
    const RegistryTitles titles(update.services);
    for (const Cause &cause : update.causes) {
        if (!cause.isConfirmed && cause.kind == Cause::Kind::Restarts) // its service is a question
            continue;
        Finding finding = causeFinding(cause);
        finding.what = causeText(cause, titles);
        if (!cause.isConfirmed)
            finding.severity = Finding::Severity::Unknown;
        const QList<ServiceId> services = cause.down + cause.degraded;
        all.append({finding, services.constFirst().registry});
    }
    for (const ServiceCounts &service : update.services) {
        if (const std::optional<Finding> finding = serviceFinding(service);
            finding && finding->isConfirmed)
            all.append({*finding, service.registry});
        else if (stateOf(service) == ServiceState::Degraded && service.counts.unreachable == 0)
            add(service, Finding::Severity::Warning, withFullStop(serviceSummary(service)));
    }
    for (const QList<ServiceCounts> changes = changesOf(update);
         const ServiceCounts &each : changes)
        add(each, Finding::Severity::Unknown, whatHappenedTo(each, plainLine(each.service)));
    return all;
}

} // namespace EtcdRegistry
