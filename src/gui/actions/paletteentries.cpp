// SPDX-License-Identifier: MIT
#include "gui/actions/paletteentries.h"

#include "base/continuation.h"
#include "gui/actions/actions.h"
#include "gui/browser/browser.h"
#include "gui/edit/editcommands.h"
#include "gui/widgets/mnemonic.h"
#include "model/connections/profiles.h"
#include "model/facts/places.h"
#include "model/rows/registrytitles.h"
#include "model/session/session.h"
#include "model/session/settings.h"

#include <QAction>
#include <QMenu>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

/// `cluster`: empty if no other is open.
static QList<PaletteEntry> placeEntries(const QList<NamedPlace> &places,
                                        const QPointer<SessionPage> &page, const QString &cluster)
{
    QList<PaletteEntry> entries;
    for (const NamedPlace &place : places) {
        const QString separator =
            cluster.isEmpty() || place.context.isEmpty() ? QString() : placeSeparator;
        entries.append({place.name, cluster + separator + place.context,
                        PageScope{page, place.scope, place.scope ? QString() : place.name},
                        place.status, place.sign});
    }
    return entries;
}

void addPlaces(Palette &palette, QList<SessionPage *> pages, Workers &workers)
{
    std::stable_partition(pages.begin(), pages.end(), std::mem_fn(&SessionPage::isCurrent));
    for (SessionPage *page : std::as_const(pages)) {
        const Session &session = *page->session();
        const auto list = [update = session.update(), isSilent = session.isSilent(),
                           page = QPointer(page),
                           cluster = pages.size() > 1 ? page->title() : QString()] {
            return placeEntries(placesOf(*update, isSilent), page, cluster);
        };
        const bool isSmall = size_t(session.update()->rows.size()) <= RowJob::maxInlineRows;
        palette.addEntries(isSmall ? ready(list()) : workers.run(list));
    }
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
                        action->isEnabled() ? QString() : action->toolTip().section(u'\n', 0, 0),
                        action == actions["undo"_L1]
                            ? withoutMnemonic(EditCommands::undoText(nullptr))
                            : QString(),
                        Actions::writes(*action)});
    }
    for (SessionPage *page : pages) {
        if (pages.size() > 1)
            entries.append(
                {page->title(), Palette::tr("Open tab"), PageScope{page}, {}, page->health().sign});
    }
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
