// SPDX-License-Identifier: MIT
#include "gui/actions/paletteentries.h"

#include "gui/actions/actions.h"
#include "gui/browser/browser.h"
#include "model/connections/profiles.h"
#include "model/rows/registrytitles.h"
#include "model/session/session.h"
#include "model/session/settings.h"

#include <QAction>
#include <QMenu>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

/// `namesCluster`: other clusters are open too.
static void addPageEntries(QList<PaletteEntry> &entries, SessionPage *page, bool namesCluster)
{
    const QString cluster = page->title();
    const auto add = [&](const QString &text, const QString &kind, const Scope &scope) {
        entries.append({text, namesCluster ? cluster : kind, PageScope{page, scope}});
    };
    if (namesCluster)
        entries.append({cluster, Palette::tr("open tab"), PageScope{page, {}}});
    QSet<ServiceId> groups;
    const QList<ServiceCounts> &services = page->session()->services();
    const RegistryTitles titles(services);
    for (const ServiceCounts &each : services) {
        const Scope scope = Scope::of(each.id());
        for (Scope group = scope.parent(); group.nameSpace && !groups.contains(group.serviceId());
             group = group.parent()) {
            groups.insert(group.serviceId());
            if (!group.isRegistry() || titles.registries().size() > 1)
                add(group.isRegistry() ? titles.label(group.registry)
                                       : titles.briefPlace(group.serviceId()),
                    group.isRegistry() ? Palette::tr("registry") : Palette::tr("namespace"), group);
        }
        add(titles.placeAndName(each.id()), Palette::tr("service"), scope);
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
        QString text =
            Palette::tr("%1: %2").arg(Actions::menuOf(*action), Actions::nameOf(*action));
        if (!synonyms.isEmpty())
            text = Palette::tr("%1 / %2").arg(text, synonyms.first());
        const QString obstacle = action->toolTip().section(u'\n', 0, 0);
        entries.append(
            {text, action->isEnabled() ? Actions::keysOf(*action) : obstacle, action, synonyms});
    }
    QList<SessionPage *> ordered = pages;
    std::stable_partition(ordered.begin(), ordered.end(), std::mem_fn(&SessionPage::isCurrent));
    for (SessionPage *page : std::as_const(ordered))
        addPageEntries(entries, page, pages.size() > 1);
    Profiles profiles;
    profiles.load(); // if it is broken, the start page says so
    for (const Profile &profile : profiles.all())
        entries.append({profile.name, Palette::tr("saved connection"), profile});
    for (const QString &connection : settings.recent.value())
        entries.append({connection, Palette::tr("connection"), Profile{.connection = connection}});
    for (const QString &name : settingNames)
        entries.append({name, Palette::tr("setting"), SettingName{name}});
    return entries;
}

} // namespace EtcdRegistry
