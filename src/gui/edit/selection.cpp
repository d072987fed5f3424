// SPDX-License-Identifier: MIT
#include "gui/edit/selection.h"

#include "base/plaintext.h"
#include "model/health/review.h"
#include "model/rows/registrytitles.h"

#include <algorithm>

namespace EtcdRegistry {

Selection Selection::ofTreeRow(const Scope &scope, const RowsUpdate &update)
{
    Selection selection{.place = scope, .isInTree = true};
    if (!scope.nameSpace) // never the whole cluster
        return selection;
    std::ranges::copy_if(update.rows, std::back_inserter(selection.rows),
                         [&](const Row &row) { return scope.contains(*row.instance); });
    if (!scope.service.isNull())
        selection.services = {scope.serviceId()};
    else if (scope.isRegistry())
        selection.groupName = RegistryTitles().label(scope.registry);
    else
        selection.groupName = plainLine(*scope.nameSpace).trimmed();
    if (selection.services.isEmpty() && selection.groupName.isEmpty()) // a name of blanks
        selection.groupName = RegistryTitles().label(scope.registry);
    return selection;
}

static void addIfShown(Selection &selection, const Row &row, bool isShown)
{
    if (isShown)
        selection.rows += row;
    else if (row.state != InstanceState::Down)
        ++selection.hiddenInstances;
}

Selection Selection::ofServices(const QList<ServiceId> &services, const Scope &scope,
                                const FilteredRows &source)
{
    Selection selection{.services = services,
                        .place = services.size() == 1 ? Scope::of(services.constFirst()) : scope};
    if (services.isEmpty())
        return selection;
    const std::vector<char> isShown = source.matches(scope);
    for (const ServiceId &id : services) {
        for (const Row &row : rowsOfService(source.rows(), id))
            addIfShown(selection, row, isShown[size_t(&row - source.rows().constData())] != 0);
    }
    return selection;
}

Selection Selection::ofHosts(const QSet<QString> &hosts, const Scope &scope,
                             const FilteredRows &source)
{
    Selection selection{.place = scope, .areHosts = true};
    if (hosts.isEmpty())
        return selection;
    const std::vector<char> isShown = source.matches(scope);
    for (qsizetype i = 0; i < source.rows().size(); ++i) {
        if (const Row &row = source.rows()[i]; hosts.contains(row.instance->hostname()))
            addIfShown(selection, row, isShown[size_t(i)] != 0);
    }
    return selection;
}

bool Selection::hasSeveralServices() const
{
    const auto differ = [](const Row &a, const Row &b) {
        return ServiceId::of(*a.instance) != ServiceId::of(*b.instance);
    };
    return std::ranges::adjacent_find(rows, differ) != rows.end();
}

Rows Selection::registered() const
{
    Rows present = rows;
    present.removeIf([](const Row &row) { return row.state == InstanceState::Down; });
    return present;
}

} // namespace EtcdRegistry
