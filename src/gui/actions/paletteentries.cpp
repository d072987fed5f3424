// SPDX-License-Identifier: MIT
#include "gui/actions/paletteentries.h"

#include "gui/actions/actions.h"
#include "gui/browser/browser.h"
#include "model/connections/profiles.h"
#include "model/rows/registrytitles.h"
#include "model/session/places.h"
#include "model/session/settings.h"

#include <QAction>
#include <QMenu>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

/// `namesCluster`: other clusters are open too.
static void addPageEntries(QList<PaletteEntry> &entries, SessionPage *page, bool namesCluster)
{
    const auto within = [&](const QString &place) {
        return !namesCluster     ? place
               : place.isEmpty() ? page->title()
                                 : QString(page->title() + placeSeparator + place);
    };
    if (namesCluster)
        entries.append(
            {page->title(), Palette::tr("Open tab"), PageScope{page}, {}, page->health().sign});
    for (const auto places = placesOf(*page->session()); const NamedPlace &place : places)
        entries.append({place.name, within(place.context),
                        PageScope{page, place.scope, place.scope ? QString() : place.name},
                        place.status, place.sign});
}

QList<PaletteEntry> paletteEntries(const Actions &actions, const QList<SessionPage *> &pages,
                                   const Settings &settings, const QStringList &settingNames)
{
    QList<PaletteEntry> entries;
    const bool showsProblems = std::ranges::any_of(pages, [](const SessionPage *page) {
        return page->isCurrent() && page->browser()->page() == Browser::Page::Problems;
    });
    const QList<QAction *> answers{actions["accept"_L1], actions["optional"_L1],
                                   actions["required"_L1]};
    for (QAction *action : actions.all()) {
        if (answers.contains(action) && !showsProblems)
            continue;
        const QStringList synonyms = Actions::synonymsOf(*action);
        // A user who searches for "deregister" learns its name even before selecting a row.
        const bool isOffered =
            action->isEnabled() || (!synonyms.isEmpty() && actions["refresh"_L1]->isEnabled());
        if (!isOffered || action->menu() || action == actions["find"_L1])
            continue;
        entries.append({Actions::nameOf(*action),
                        Actions::menuOf(*action),
                        action,
                        Actions::keysOf(*action),
                        {},
                        synonyms,
                        action->isEnabled() ? QString() : action->toolTip().section(u'\n', 0, 0)});
    }
    QList<SessionPage *> ordered = pages;
    std::stable_partition(ordered.begin(), ordered.end(), std::mem_fn(&SessionPage::isCurrent));
    for (SessionPage *page : std::as_const(ordered))
        addPageEntries(entries, page, pages.size() > 1);
    Profiles profiles;
    profiles.load(); // if it is broken, the start page says so
    for (const Profile &profile : profiles.all())
        entries.append({profile.name, Palette::tr("Saved connection"), profile});
    for (const QString &connection : settings.recent.value())
        entries.append({connection, Palette::tr("Connection"), Profile{.connection = connection}});
    for (const QString &name : settingNames)
        entries.append({name, Palette::tr("Setting"), SettingName{name}});
    return entries;
}

} // namespace EtcdRegistry
