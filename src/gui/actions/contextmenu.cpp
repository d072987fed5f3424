// SPDX-License-Identifier: MIT
#include "gui/actions/contextmenu.h"

#include "gui/actions/actions.h"
#include "layout/editrules.h"
#include "model/session/session.h"

#include <QAction>
#include <QMenu>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

QList<QAction *> drainActions(const Actions &actions)
{
    QAction *drain = actions["drain"_L1];
    QAction *undrain = actions["undrain"_L1];
    if (!undrain->isEnabled())
        return {drain};
    return drain->isEnabled() ? QList{drain, undrain} : QList{undrain};
}

/// Those of the selected rows, or else that of the place.
static QSet<RegistryId> registriesOf(const Selection &selection)
{
    QSet<RegistryId> registries;
    for (const Row &row : selection.rows)
        registries.insert(row.instance->registry);
    if (registries.isEmpty() && !selection.place.registry.isNull())
        registries.insert(selection.place.registry);
    return registries;
}

QList<QAction *> contextMenu(const Actions &actions, const SessionPage &page)
{
    constexpr qsizetype maxEntries = 12;
    const Selection selection = page.selection();
    if (selection.isInTree && !selection.place.nameSpace) // nothing acts on the whole cluster
        return {actions["join"_L1]};
    const QSet<RegistryId> registries = registriesOf(selection);
    const auto isPossible = [&registries](const auto &refusalOf) {
        return registries.isEmpty() || std::ranges::any_of(registries, [&](RegistryId each) {
                   return refusalOf(each).isEmpty();
               });
    };
    const bool isWritable = isPossible(
        [&page](RegistryId each) { return page.session()->model().layoutRefusal(each); });
    const auto only = [&actions](bool isWanted, QLatin1StringView id) {
        return isWanted ? QList{actions[id]} : QList<QAction *>();
    };
    const bool isGroup = selection.areHosts || !selection.groupName.isEmpty();
    QList<QList<QAction *>> groups{
        only(!isGroup, "inspect"_L1) + only(!isGroup && isPossible(editRefusal), "edit"_L1)
            + only(isPossible(weightRefusal), "weight"_L1)
            + (isPossible(drainRefusal) ? drainActions(actions) : QList<QAction *>())
            + only(page.offers().testFlag(SessionPage::Offer::Held), "beat"_L1)
            + only(isWritable, "leave"_L1),
        only(isWritable, "join"_L1) + only(isWritable && !isGroup, "joinLike"_L1),
        only(!isGroup, "monitoring"_L1) + only(!isGroup, "notifyService"_L1)
            + only(selection.isInTree && selection.place.isRegistry(), "hideRegistry"_L1),
        only(!isGroup, "showKey"_L1) + only(true, "probe"_L1)
            + QList{actions.menu("copy"_L1)->menuAction()}
            + only(!isGroup && actions["openUrl"_L1]->isEnabled(), "openUrl"_L1)
            // After Copy, which has the same letter and so keeps it.
            + only(!isGroup && selection.services.size() == 1, "showHistory"_L1)};
    if (isGroup) // what takes many instances out of traffic must not be right under the pointer
        groups.append(groups.takeFirst());

    qsizetype excess = -maxEntries;
    for (const QList<QAction *> &group : std::as_const(groups))
        excess += group.size();
    for (const QLatin1StringView id :
         {"notifyService"_L1, "openUrl"_L1, "showKey"_L1, "joinLike"_L1}) {
        for (QList<QAction *> &group : groups)
            excess -= excess > 0 ? group.removeAll(actions[id]) : 0;
    }

    QList<QAction *> separators = actions.menu("edit"_L1)->actions();
    separators.removeIf(std::not_fn(&QAction::isSeparator));
    QList<QAction *> entries;
    for (const QList<QAction *> &group : std::as_const(groups)) {
        if (!entries.isEmpty() && !group.isEmpty() && !separators.isEmpty())
            entries += separators.takeFirst();
        entries += group;
    }
    return entries;
}

} // namespace EtcdRegistry
