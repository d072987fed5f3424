// SPDX-License-Identifier: MIT
#pragma once

#include <QDBusConnection>
#include <QMap>
#include <QVariantMap>

#include <functional>

/// On Linux the desktop portal knows the settings of all desktops.
namespace EtcdRegistry::Motion {

using Settings = QMap<QString, QVariantMap>; ///< of the desktop, by the portal's groups

/// True if one of the settings of freedesktop.org, GNOME or KDE asks for less motion.
bool isReduced(const Settings &settings);

/// Asks the portal on this bus, and calls `answer` from the event loop; never if there is no bus or
/// no portal.
void ask(const QDBusConnection &bus, QObject *context,
         const std::function<void(bool isReduced)> &answer);

} // namespace EtcdRegistry::Motion
