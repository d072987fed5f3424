// SPDX-License-Identifier: MIT
#include "model/facts/places.h"

#include "model/items/summarymodel.h"

#include <QCoreApplication>

#include <numeric>

namespace EtcdRegistry {

namespace {

struct PlaceKindText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::Palette)
};

QList<NamedPlace> summaryPlaces(const RowsUpdate &update, bool isSilent, Summary::Kind kind,
                                const RegistryTitles &titles)
{
    SummaryRequest request{.kind = kind,
                           .rows = update.rows,
                           .services = update.services,
                           .causes = update.causes,
                           .shown = std::vector<int>(size_t(update.rows.size()))};
    std::iota(request.shown.begin(), request.shown.end(), 0);
    const QString host = PlaceKindText::tr("Host");
    const bool areHosts = kind == Summary::Kind::Host;
    QList<NamedPlace> places;
    for (const SummaryTable table = summarize(request, {}); const Summary &summary : table.rows) {
        const ServiceCounts &totals = summary.totals;
        if (totals.service.isEmpty())
            continue;
        const QString trouble = SummaryModel::shownStatus(totals, kind, isSilent);
        places.append({totals.service, areHosts ? host : titles.place(totals.id()),
                       areHosts ? std::nullopt : std::optional(Scope::of(totals.id())),
                       trouble.isEmpty() ? instancesText(totals.counts.total()) : trouble,
                       SummaryModel::shownSign(totals, isSilent)});
    }
    return places;
}

} // namespace

QList<NamedPlace> placesOf(const RowsUpdate &update, bool isSilent)
{
    const RegistryTitles titles(update.services);
    QList<NamedPlace> places = summaryPlaces(update, isSilent, Summary::Kind::Service, titles)
                               + summaryPlaces(update, isSilent, Summary::Kind::Host, titles);
    QSet<ServiceId> groups;
    for (const ServiceCounts &each : update.services) {
        for (Scope group = Scope::of(each.id()).parent();
             group.nameSpace && !groups.contains(group.serviceId()); group = group.parent()) {
            groups.insert(group.serviceId());
            if (!group.isRegistry())
                places.append(
                    {titles.briefPlace(group.serviceId()), PlaceKindText::tr("Namespace"), group});
            else if (titles.registries().size() > 1)
                places.append({titles.label(group.registry), PlaceKindText::tr("Registry"), group});
        }
    }
    return places;
}

} // namespace EtcdRegistry
