// SPDX-License-Identifier: MIT
#include "model/rows/servicestate.h"

#include "layout/layouts.h"
#include "model/base/durationtext.h"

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
    return std::array{Alive, Unchecked, Late, Down}[size_t(state)];
}

QString stateWord(ServiceState state)
{
    static constexpr std::array words{"healthy"_L1, "unknown"_L1, "degraded"_L1, "down"_L1};
    return words[size_t(state)];
}

QStringList shortageTexts(const ServiceCounts &service, const QDateTime &now)
{
    const QLocale locale;
    const QString lost = locale.toString(service.lost), up = locale.toString(service.inTraffic);
    if (service.counts.downServices > 0) {
        const QString down = stateName(InstanceState::Down);
        const LayoutDescription *layout = descriptionOf(service.registry);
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
        return {ServiceStateText::tr("Down for %1, was %2").arg(time, lost),
                ServiceStateText::tr("Down %1").arg(time), down};
    }
    if (service.counts.shortServices == 0)
        return {};
    if (service.lacksWeight)
        return {ServiceStateText::tr("Weights add up to 0 or less"),
                ServiceStateText::tr("No weight")};
    if (service.lost > 0)
        return {ServiceStateText::tr("%1 up, %2 lost").arg(up, lost)};
    const QString minimum = locale.toString(service.minimum);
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
    parts += stateCountTexts(service.counts);
    return parts.join(u" · ");
}

bool canDismiss(const ServiceCounts &service)
{
    return service.lost > 0 || (service.counts.downServices > 0 && service.counts.total() == 0);
}

const ServiceCounts *findService(const QList<ServiceCounts> &services, const ServiceId &id)
{
    const auto found = std::ranges::lower_bound(services, id, std::less(), &ServiceCounts::id);
    return found != services.end() && found->id() == id ? &*found : nullptr;
}

} // namespace EtcdRegistry
