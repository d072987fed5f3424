// SPDX-License-Identifier: MIT
#pragma once

#include <QObject>

#include <functional>
#include <optional>

namespace EtcdRegistry {

/// Shows plain text as a desktop notification, in place of the one with the ID `replaced` unless
/// that is 0. Calls `done`, possibly at once, with the new ID, or without one if the desktop has
/// not accepted it. GUI thread.
void showNotification(const QString &title, const QString &text, uint replaced, QObject *context,
                      const std::function<void(std::optional<uint> id)> &done);

} // namespace EtcdRegistry
