// SPDX-License-Identifier: MIT
#pragma once

#include "gui/actions/palette.h"

namespace EtcdRegistry {

class Actions;
class Settings;
class Workers;

/// The actions that are enabled, the tabs, saved and recent connections, and the settings by name.
QList<PaletteEntry> paletteEntries(const Actions &actions, const QList<SessionPage *> &pages,
                                   const Settings &settings, const QStringList &settingNames);
/// Adds the services, hosts and namespaces of the pages. `workers` lists those of a large cluster.
void addPlaces(Palette &palette, QList<SessionPage *> pages, Workers &workers);

} // namespace EtcdRegistry
