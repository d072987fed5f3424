// SPDX-License-Identifier: MIT
#pragma once

#include "gui/actions/palette.h"

namespace EtcdRegistry {

class Actions;
class Settings;

/// All that can be found from the window: the actions that are enabled, the services, hosts and
/// namespaces of all pages, saved and recent connections, and the settings by name.
QList<PaletteEntry> paletteEntries(const Actions &actions, const QList<SessionPage *> &pages,
                                   const Settings &settings, const QStringList &settingNames);

} // namespace EtcdRegistry
