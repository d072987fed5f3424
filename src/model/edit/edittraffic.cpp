// SPDX-License-Identifier: MIT
#include "model/edit/edittraffic.h"

#include "base/plaintext.h"
#include "layout/layouts.h"
#include "layout/semantics.h"
#include "layout/valuerules.h"
#include "model/edit/edittexts.h"
#include "model/rows/instancestate.h"
#include "model/rows/serviceid.h"

#include <QCoreApplication>

#include <algorithm>
#include <map>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

namespace {

struct EditTrafficText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::EditPlan)
};

/// A service's instances for the clients of one protocol; with an empty protocol, for all clients.
using TrafficPool = std::pair<ServiceId, QString>;

QList<TrafficPool> poolsOf(const Instance &instance)
{
    QList<TrafficPool> pools{{ServiceId::of(instance), QString()}};
    const LayoutDescription *about = descriptionOf(instance.registry);
    const QStringList urls =
        about && about->isPerProtocol ? endpointsOf(instance).filter(u"://"_s) : QStringList();
    for (const QString &url : urls)
        pools.append({ServiceId::of(instance), url.section(u':', 0, 0)});
    return pools;
}

/// The total weight of each pool that has an instance in traffic. A default weight counts as 1.
std::map<TrafficPool, qint64> trafficPools(const QHash<InstanceId, Instance> &instances)
{
    std::map<TrafficPool, qint64> pools;
    for (const Instance &instance : instances) {
        const LayoutDescription *about = descriptionOf(instance.registry);
        if (!isInTraffic(instance) || (about && about->dns && instance.url.isEmpty()))
            continue;
        bool isSet = false;
        const int weight = about && about->weight.allowsZero ? weightOf(instance).toInt(&isSet) : 0;
        for (const QList<TrafficPool> all = poolsOf(instance); const TrafficPool &pool : all)
            pools[pool] += isSet ? weight : 1;
    }
    return pools;
}

/// The window can act on namesakes in several places at once, so it also names the place.
QString serviceNameIn(const EditRequest &request, const ServiceId &service)
{
    return request.countsTraffic ? request.titles.placeAndName(service) : service.name;
}

} // namespace

QStringList compareTraffic(EditPlan &plan, const EditRequest &request,
                           QHash<InstanceId, Instance> present, QHash<InstanceId, Instance> planned)
{
    for (const InstanceId &id : request.leaving) {
        present.remove(id);
        planned.remove(id);
    }
    std::map<ServiceId, TrafficChange> changes;
    for (const Instance &each : std::as_const(present)) {
        TrafficChange &change = changes[ServiceId::of(each)];
        change.before += isInTraffic(each);
        change.affected += plan.steps.isEmpty() && !planned.contains(each.id());
    }
    for (const Instance &each : std::as_const(planned))
        changes[ServiceId::of(each)].after += isInTraffic(each);
    for (const EditStep &step : std::as_const(plan.steps)) {
        TrafficChange &change = changes[ServiceId::of(step.edit.instance)];
        // A step that is planned is among `planned` already.
        change.after += step.awaitsOwner && step.status != EditStep::Status::Planned
                        && isInTraffic(step.edit.instance);
        change.affected += step.awaitsOwner || step.status == EditStep::Status::Planned;
    }
    // A service whose instances are all drained or broken can be emptied by leaving too.
    QSet<ServiceId> kept;
    for (const Instance &each : std::as_const(planned))
        kept.insert(ServiceId::of(each));
    for (auto &[service, change] : changes) {
        change.service = service;
        change.minimum = request.minimums.value(service);
        change.place = request.titles.briefPlace(service);
        change.isEmptied = (change.before > 0 && change.after == 0)
                           || (plan.steps.isEmpty() && !kept.contains(service));
        if (change.isEmptied)
            plan.harm = Harm::EmptiesService;
        if (request.countsTraffic
            && (change.before != change.after || (plan.steps.isEmpty() && change.affected > 0)))
            plan.traffic += change;
    }
    std::ranges::stable_sort(plan.traffic, std::greater(), &TrafficChange::isEmptied);

    const auto before = trafficPools(present), after = trafficPools(planned);
    for (const EditStep &step : std::as_const(plan.steps)) {
        const Instance &instance = step.edit.instance;
        const LayoutDescription *about = descriptionOf(instance.registry);
        const auto isEmpty = [&after](const TrafficPool &pool) { return !after.contains(pool); };
        if (about && about->keepsLastInstances && step.status <= EditStep::Status::Unchanged
            && std::ranges::any_of(poolsOf(instance), isEmpty)
            && !plan.stillCalled.contains(ServiceId::of(instance)))
            plan.stillCalled += ServiceId::of(instance);
    }
    auto pools = before;
    pools.insert(after.begin(), after.end());
    QStringList warnings;
    std::optional<ServiceId> reported; // as a whole, which covers its protocols
    for (const auto &[pool, weight] : pools) {
        const auto &[service, protocol] = pool;
        const bool isEmpty = !after.contains(pool);
        const bool hadNoWeight = before.contains(pool) && weight <= 0;
        if (service == reported || (!isEmpty && (hadNoWeight || after.at(pool) > 0)))
            continue;
        if (protocol.isEmpty())
            reported = service;
        const QString title = serviceNameIn(request, service);
        const QString name =
            plainLine(protocol.isEmpty() ? title : u"%1 (%2)"_s.arg(title, protocol));
        QString warning;
        if (!isEmpty)
            warning =
                EditTrafficText::tr("This leaves %1 without a positive total weight.").arg(name);
        else if (!request.countsTraffic || !protocol.isEmpty())
            warning =
                EditTrafficText::tr("This takes the last instance of %1 out of traffic.").arg(name);
        if (const LayoutDescription *about = descriptionOf(service.registry))
            warning +=
                u' '
                + LayoutDescription::translated(isEmpty ? about->ifEmpty : about->weight.ifAllZero);
        const bool namesNothing = warning.startsWith(u' ') && !warning.trimmed().isEmpty();
        warnings += namesNothing && request.titles.registries().size() > 1
                        ? aboutServices({request.titles.label(service.registry)}, warning.trimmed())
                        : warning.trimmed();
        plan.harm = Harm::EmptiesService;
    }
    warnings.removeAll(QString());
    warnings.removeDuplicates();
    return warnings;
}

EditPlan planLeave(const EditRequest &request, const QHash<InstanceId, Instance> &registered)
{
    QHash<InstanceId, Instance> remaining = registered;
    QMap<QString, QStringList> warnings, notes; // the services that each applies to
    for (const Instance &instance : request.instances) {
        remaining.remove(instance.id());
        const QString name = serviceNameIn(request, ServiceId::of(instance));
        if (request.ours.contains(instance.id()))
            notes[EditTrafficText::tr("This app will stop sending heartbeats.")] += name;
        else if (!instance.hasTtl)
            notes[EditTrafficText::tr(
                "An instance without a heartbeat will not join again by itself.")] += name;
        else if (!isNative(instance.registry))
            warnings[deleteConsequence(instance.registry)] +=
                request.countsTraffic ? request.titles.label(instance.registry) : name;
        else
            notes[EditTrafficText::tr(
                "A process that still runs will join again at its next heartbeat.")] += name;
    }
    const auto texts = [&request](const QMap<QString, QStringList> &services) {
        QStringList all;
        for (auto each = services.cbegin(); each != services.cend(); ++each)
            all += request.instances.size() == each->size() ? each.key()
                                                            : aboutServices(*each, each.key());
        return all;
    };
    EditPlan plan{.notes = texts(notes), .harm = Harm::Deletes};
    plan.warnings = compareTraffic(plan, request, registered, remaining);
    if (warnings.size() > 1) { // a host has many frameworks, whose rules would bury the table
        plan.warnings += EditTrafficText::tr("A running instance may not re-register until its "
                                             "process restarts. See Details for each framework.");
        plan.notes = texts(warnings) + plan.notes;
    } else {
        plan.warnings += texts(warnings);
    }
    return plan;
}

} // namespace EtcdRegistry
