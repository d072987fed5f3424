// SPDX-License-Identifier: MIT
#if defined(_WIN32) || defined(__APPLE__)
#include "gui/window/notification.h"

#include <QGuiApplication>
#include <QSystemTrayIcon>

namespace EtcdRegistry {

/// A notification needs a tray icon, which appears with the first one. Each replaces the last.
void showNotification(const QString &title, const QString &text, uint, QObject *context,
                      const std::function<void(std::optional<uint>)> &done)
{
    if (!QSystemTrayIcon::isSystemTrayAvailable() || !QSystemTrayIcon::supportsMessages())
        return done({});
    auto *tray = context->findChild<QSystemTrayIcon *>();
    if (!tray) {
        tray = new QSystemTrayIcon(QGuiApplication::windowIcon(), context);
        tray->setToolTip(QGuiApplication::applicationDisplayName());
        tray->show();
    }
    tray->showMessage(title, text, QSystemTrayIcon::Warning);
    done(1);
}

} // namespace EtcdRegistry

#endif
