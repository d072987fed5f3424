// SPDX-License-Identifier: MIT
#include "gui/actions/paletteentries.h"

#include "gui/actions/actions.h"
#include "model/connections/profiles.h"
#include "model/rows/registrytitles.h"
#include "model/session/session.h"
#include "model/session/settings.h"

#include <QAction>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

QList<PaletteEntry> paletteEntries(const Actions &actions, const Session *session,
                                   const Settings &settings, const QStringList &settingNames)
{
    QList<PaletteEntry> entries;
    for (QAction *action : actions.all()) {
        if (action->isEnabled() && !action->menu() && action->objectName() != "findAction"_L1)
            entries.append(
                {Palette::tr("%1: %2").arg(Actions::menuOf(*action), Actions::nameOf(*action)),
                 Actions::keysOf(*action), action});
    }
    Scope group;
    const QList<ServiceCounts> services = session ? session->services() : QList<ServiceCounts>();
    const RegistryTitles titles(services);
    for (const ServiceCounts &each : services) {
        const Scope scope = Scope::of(each.id());
        if (std::exchange(group, scope.group()) != group
            && (!each.nameSpace.isEmpty() || titles.registries().size() > 1))
            entries.append(
                {titles.group(each.registry, each.nameSpace),
                 each.nameSpace.isEmpty() ? Palette::tr("registry") : Palette::tr("namespace"),
                 group});
        entries.append({titles.service(each.id()), Palette::tr("service"), scope});
    }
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
