// SPDX-License-Identifier: MIT
#if defined(_WIN32) || defined(__APPLE__)
#include "gui/window/notification.h"

#include <QGuiApplication>
#include <QSystemTrayIcon>

namespace EtcdRegistry {

/// A notification needs a tray icon, which appears with the first one. Each replaces the last.
void showNotification(const Notification &notification, uint, QObject *context,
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
    QObject::disconnect(tray, &QSystemTrayIcon::messageClicked, context, nullptr);
    QObject::connect(tray, &QSystemTrayIcon::messageClicked, context, notification.clicked);
    tray->showMessage(notification.title, notification.text,
                      notification.isCritical ? QSystemTrayIcon::Critical
                                              : QSystemTrayIcon::Information);
    done(1);
}

} // namespace EtcdRegistry

#endif
