// SPDX-License-Identifier: MIT
#include "model/session/places.h"

#include "model/items/summarymodel.h"
#include "model/session/session.h"

#include <QCoreApplication>

#include <numeric>

namespace EtcdRegistry {

namespace {

struct PlaceKindText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::Palette)
};

QList<NamedPlace> summaryPlaces(const Session &session, Summary::Kind kind,
                                const RegistryTitles &titles)
{
    SummaryRequest request{.rows = session.update()->rows,
                           .services = session.services(),
                           .causes = session.update()->causes,
                           .shown = std::vector<int>(size_t(session.update()->rows.size()))};
    request.kind = kind;
    std::iota(request.shown.begin(), request.shown.end(), 0);
    SummaryModel model(kind);
    model.setNow(session.now(), session.isSilent());
    model.apply(summarize(request, {}), titles, {});
    const QString host = PlaceKindText::tr("Host");
    const bool areHosts = kind == Summary::Kind::Host;
    QList<NamedPlace> places;
    for (int row = 0; row < model.rowCount(); ++row) {
        const ServiceCounts &totals = model.at(row).totals;
        if (totals.service.isEmpty())
            continue;
        const QString trouble =
            model.index(row, Summary::Status).data(TableModel::ShownRole).toString();
        places.append({totals.service, areHosts ? host : titles.place(totals.id()),
                       areHosts ? std::nullopt : std::optional(Scope::of(totals.id())),
                       trouble.isEmpty() ? instancesText(totals.counts.total()) : trouble,
                       model.sign(row)});
    }
    return places;
}

} // namespace

QList<NamedPlace> placesOf(const Session &session)
{
    const RegistryTitles titles(session.services());
    QList<NamedPlace> places = summaryPlaces(session, Summary::Kind::Service, titles)
                               + summaryPlaces(session, Summary::Kind::Host, titles);
    QSet<ServiceId> groups;
    for (const ServiceCounts &each : session.services()) {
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
