// SPDX-License-Identifier: MIT
#include "gui/window/notification.h"

#include <QDBusConnection>
#include <QDBusMessage>
#include <QDBusPendingCallWatcher>
#include <QDBusPendingReply>
#include <QGuiApplication>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

void showNotification(const QString &title, const QString &text, uint replaced, QObject *context,
                      const std::function<void(std::optional<uint>)> &done)
{
    if (!QDBusConnection::sessionBus().isConnected())
        return done({});
    const QString service = u"org.freedesktop.Notifications"_s,
                  program = u"etcd-registry-browser"_s;
    auto message = QDBusMessage::createMethodCall(service, u"/org/freedesktop/Notifications"_s,
                                                  service, u"Notify"_s);
    constexpr int defaultTimeout = -1;
    // Desktops show the title as plain text, but interpret markup in the body.
    message.setArguments({QGuiApplication::applicationDisplayName(), replaced, program, title,
                          text.toHtmlEscaped(), QStringList(),
                          QVariantMap{{u"desktop-entry"_s, program}}, defaultTimeout});
    auto *call =
        new QDBusPendingCallWatcher(QDBusConnection::sessionBus().asyncCall(message), context);
    QObject::connect(call, &QDBusPendingCallWatcher::finished, context, [call, done] {
        call->deleteLater();
        const QDBusPendingReply<uint> reply = *call;
        done(reply.isError() ? std::nullopt : std::optional(reply.value()));
    });
}

} // namespace EtcdRegistry
