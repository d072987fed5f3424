// SPDX-License-Identifier: MIT
#pragma once

#include <functional>
#include <memory>

class QObject;
class QString;

/// Services of the desktop that Qt 6.4 does not offer. GUI thread only.
namespace EtcdRegistry::Desktop {

enum class ColorScheme : unsigned char { NoPreference, Dark, Light };

/// Reports the user's preference and each change of it, for as long as `context` lives. The first
/// report may come before this returns. There is none if the desktop has no such service.
void watchColorScheme(QObject *context, const std::function<void(ColorScheme)> &report);

/// Asks the desktop not to blank or lock the screen until the result is deleted.
[[nodiscard]] std::unique_ptr<QObject> keepScreenAwake(const QString &reason);

} // namespace EtcdRegistry::Desktop
