// SPDX-License-Identifier: MIT
#include "gui/edit/selection.h"

#include "base/plaintext.h"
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
        selection.groupName = RegistryTitles().registry(scope.registry);
    else
        selection.groupName = plainLine(*scope.nameSpace).trimmed();
    if (selection.services.isEmpty() && selection.groupName.isEmpty()) // a name of blanks
        selection.groupName = RegistryTitles().registry(scope.registry);
    return selection;
}

Rows Selection::registered() const
{
    Rows present = rows;
    present.removeIf([](const Row &row) { return row.state == InstanceState::Down; });
    return present;
}

} // namespace EtcdRegistry
