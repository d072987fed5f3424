// SPDX-License-Identifier: MIT
#pragma once

#include <QObject>

#include <functional>
#include <optional>

namespace EtcdRegistry {

struct Notification
{
    QString title; ///< plain text, like the next one
    QString text;
    bool isCritical = false;       ///< it should stay until it is dismissed
    std::function<void()> clicked; ///< it may be called for as long as the context lives
};

/// Shows a desktop notification, in place of the one with the ID `replaced` unless that is 0. Calls
/// `done`, possibly at once, with the new ID, or without one if the desktop has not accepted it.
/// GUI thread.
void showNotification(const Notification &notification, uint replaced, QObject *context,
                      const std::function<void(std::optional<uint> id)> &done);

} // namespace EtcdRegistry
