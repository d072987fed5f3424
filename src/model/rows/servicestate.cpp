// SPDX-License-Identifier: MIT
#include "model/rows/servicestate.h"

#include "layout/layouts.h"
#include "model/base/durationtext.h"
#include "model/base/naturalorder.h"
#include "model/rows/rowoverlay.h"

#include <QCoreApplication>
#include <QLocale>

#include <algorithm>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

namespace {

struct ServiceStateText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::ServiceState)
};

} // namespace

ServiceState stateOf(const ServiceCounts &service)
{
    const StateCounts &counts = service.counts;
    if (service.isFinished)
        return ServiceState::Finished;
    if (counts.downServices > 0)
        return ServiceState::Down;
    if (severityOf(counts.worst()) >= severityOf(InstanceState::Late))
        return ServiceState::Degraded;
    return counts[InstanceState::Unchecked] > 0 || counts.total() == 0 ? ServiceState::Unknown
                                                                       : ServiceState::Healthy;
}

InstanceState signOf(ServiceState state)
{
    using enum InstanceState;
    return std::array{Drained, Alive, Unchecked, Late, Down}[size_t(state)];
}

QString stateWord(ServiceState state)
{
    static constexpr std::array words{"finished"_L1, "healthy"_L1, "unknown"_L1, "degraded"_L1,
                                      "down"_L1};
    return words[size_t(state)];
}

QStringList reasonWords(Reasons reasons)
{
    static constexpr std::array words{
        "lost"_L1,   "stopped"_L1,       "unusable"_L1,  "absent"_L1,    "restarting"_L1, "late"_L1,
        "broken"_L1, "below-minimum"_L1, "no-leader"_L1, "unchecked"_L1, "stale"_L1};
    QStringList set;
    for (size_t bit = 0; bit < words.size(); ++bit) {
        if (reasons.testFlag(Reason(1U << bit)))
            set += words.at(bit);
    }
    return set;
}

static QString lossText(const ServiceCounts &service)
{
    return ServiceStateText::tr("%L1 up, was %L2")
        .arg(service.inTraffic)
        .arg(service.inTraffic + service.lost);
}

QStringList noteTexts(const ServiceCounts &service, const QDateTime &now)
{
    QStringList notes;
    if (service.isFinished)
        notes += ServiceStateText::tr("Finished");
    if (service.lost > 0 && service.inTraffic > 0
        && service.counts.shortServices + service.counts.downServices == 0)
        notes += lossText(service);
    if (service.isRolloutStalled) {
        const QMap<QString, int> &versions = service.stats.versions;
        const auto newest = std::max_element(
            versions.keyBegin(), versions.keyEnd(),
            [](const QString &a, const QString &b) { return compareNames(a, b) < 0; });
        const std::chrono::milliseconds age(now.toMSecsSinceEpoch()
                                            - service.stats.lastChange.latest);
        notes += ServiceStateText::tr("Rollout at %L1 of %L2 for %3")
                     .arg(versions[*newest])
                     .arg(service.counts.total())
                     .arg(wholeDurationText(age));
    }
    return notes;
}

QStringList shortageTexts(const ServiceCounts &service, const QDateTime &now)
{
    const QLocale locale;
    const QString lost = locale.toString(service.lost), up = locale.toString(service.inTraffic);
    if (service.counts.downServices > 0) {
        const QString down = stateName(InstanceState::Down);
        const LayoutDescription *layout = descriptionOf(service.registry);
        if (service.lacksWeight)
            return {ServiceStateText::tr("Down, weights add up to 0 or less"), down};
        if (service.reasons.testFlag(Reason::Absent))
            return {ServiceStateText::tr("Down, not registered"), down};
        if (!service.downSince.isValid() && service.counts[InstanceState::Drained] == 0)
            return {ServiceStateText::tr("Down, no usable instance"), down};
        if (!service.downSince.isValid() && service.counts.total() > 0 && layout
            && layout->keepsLastInstances)
            return {ServiceStateText::tr("Down, but running clients may still call it"), down};
        if (!service.downSince.isValid())
            return {ServiceStateText::tr("Down, no traffic"), down};
        if (service.wentDown)
            return {ServiceStateText::tr("Down before %1, was %2")
                        .arg(recentTimeText(service.downSince), lost),
                    ServiceStateText::tr("Down, was %1").arg(lost), down};
        const QString time = wholeDurationText(std::chrono::seconds(service.downSince.secsTo(now)));
        return {(service.reasons.testFlag(Reason::Stopped)
                     ? ServiceStateText::tr("Stopped %1 ago, was %2")
                     : ServiceStateText::tr("Down for %1, was %2"))
                    .arg(time, lost),
                ServiceStateText::tr("Down %1").arg(time), down};
    }
    if (service.counts.shortServices == 0)
        return {};
    if (service.reasons.testFlag(Reason::Restarting))
        return {ServiceStateText::tr("Restarting, %L1 times").arg(service.restarts),
                ServiceStateText::tr("Restarting")};
    if (service.reasons.testFlag(Reason::NoLeader))
        return {ServiceStateText::tr("No leader")};
    if (!service.reasons.testFlag(Reason::BelowMinimum))
        return {lossText(service)};
    const QString minimum = locale.toString(service.expectation.minimum);
    return {ServiceStateText::tr("%1 up, minimum %2").arg(up, minimum),
            ServiceStateText::tr("%1 up, min. %2").arg(up, minimum)};
}

QString shortageText(const ServiceCounts &service, const QDateTime &now)
{
    return shortageTexts(service, now).value(0);
}

QString serviceSummary(const ServiceCounts &service)
{
    QStringList parts{shortageTexts(service).value(0, instancesText(service.counts.total()))};
    parts += stateCountTexts(service.counts) + noteTexts(service);
    return parts.join(u" · ");
}

QString lostAddressesText(const ServiceCounts &service)
{
    constexpr qsizetype maxAddresses = 3;
    QStringList addresses;
    for (const Lifetime &each :
         service.missing.last(std::min(maxAddresses, service.missing.size())))
        addresses += addressText(*each.instance);
    if (const qsizetype more = service.missing.size() - maxAddresses; more > 0)
        return ServiceStateText::tr("Lost: %1 and %2 more.")
            .arg(addresses.join(u", "), QString::number(more));
    return addresses.isEmpty() ? QString()
                               : ServiceStateText::tr("Lost: %1.").arg(addresses.join(u", "));
}

bool canDismiss(const ServiceCounts &service)
{
    return service.lost > 0 || service.restarts > 0 || service.isFinished
           || (service.counts.downServices > 0 && service.counts.total() == 0
               && !service.expectation.isFromFile);
}

const ServiceCounts *findService(const QList<ServiceCounts> &services, const ServiceId &id)
{
    const auto found = std::ranges::lower_bound(services, id, std::less(), &ServiceCounts::id);
    return found != services.end() && found->id() == id ? &*found : nullptr;
}

} // namespace EtcdRegistry
