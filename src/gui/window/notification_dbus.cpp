// SPDX-License-Identifier: MIT
#include "gui/window/notification.h"

#include <QDBusConnection>
#include <QDBusMessage>
#include <QDBusPendingCallWatcher>
#include <QDBusPendingReply>
#include <QGuiApplication>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

constexpr auto notificationService = "org.freedesktop.Notifications"_L1;
constexpr auto notificationPath = "/org/freedesktop/Notifications"_L1;

/// Passes on the clicks on our notifications. The desktop also reports those of other programs.
class NotificationClicks : public QObject
{
    Q_OBJECT
public:
    explicit NotificationClicks(QObject *parent)
        : QObject(parent)
    {
        const auto listen = [this](const QString &signal, const char *slot) {
            QDBusConnection::sessionBus().connect(notificationService, notificationPath,
                                                  notificationService, signal, this, slot);
        };
        listen(u"ActivationToken"_s, SLOT(keepToken(uint, QString)));
        listen(u"ActionInvoked"_s, SLOT(invoke(uint)));
        listen(u"NotificationClosed"_s, SLOT(forget(uint)));
    }

    void expect(uint id, const std::function<void()> &clicked) { m_handlers.insert(id, clicked); }

private Q_SLOTS:
    /// Wayland raises a window only with this token, which Qt takes from the environment.
    void keepToken(uint id, const QString &token)
    {
        if (m_handlers.contains(id))
            qputenv("XDG_ACTIVATION_TOKEN", token.toUtf8());
    }
    void invoke(uint id)
    {
        if (const std::function<void()> clicked = m_handlers.value(id))
            clicked();
    }
    void forget(uint id) { m_handlers.remove(id); }

private:
    QHash<uint, std::function<void()>> m_handlers;
};

template <typename Value, typename Take>
static void callNotifications(const QString &method, const QVariantList &arguments,
                              QObject *context, Take take)
{
    auto message = QDBusMessage::createMethodCall(notificationService, notificationPath,
                                                  notificationService, method);
    message.setArguments(arguments);
    auto *call =
        new QDBusPendingCallWatcher(QDBusConnection::sessionBus().asyncCall(message), context);
    QObject::connect(call, &QDBusPendingCallWatcher::finished, context, [call, take] {
        call->deleteLater();
        const QDBusPendingReply<Value> reply = *call;
        take(reply.isError() ? std::nullopt : std::optional(reply.value()));
    });
}

void showNotification(const Notification &notification, uint replaced, QObject *context,
                      const std::function<void(std::optional<uint>)> &done)
{
    if (!QDBusConnection::sessionBus().isConnected())
        return done({});
    auto *clicks = context->findChild<NotificationClicks *>();
    if (!clicks)
        clicks = new NotificationClicks(context);
    const auto take = [done, clicks, clicked = notification.clicked](std::optional<uint> id) {
        if (id)
            clicks->expect(*id, clicked);
        done(id);
    };
    const auto notify = [=](const std::optional<QStringList> &capabilities) {
        const QString program = u"etcd-registry-browser"_s;
        constexpr int defaultTimeout = -1;
        constexpr uchar normal = 1, critical = 2;
        const QVariantMap hints{
            {u"desktop-entry"_s, program},
            {u"urgency"_s, QVariant::fromValue(notification.isCritical ? critical : normal)}};
        // The title is always plain text. A server that did not respond may still read markup.
        const bool readsMarkup = !capabilities || capabilities->contains("body-markup"_L1);
        callNotifications<uint>(
            u"Notify"_s,
            {QGuiApplication::applicationDisplayName(), replaced, program, notification.title,
             readsMarkup ? notification.text.toHtmlEscaped() : notification.text,
             QStringList{u"default"_s, NotificationClicks::tr("Show")}, hints, defaultTimeout},
            context, take);
    };
    // Each time, because another server may have taken over.
    callNotifications<QStringList>(u"GetCapabilities"_s, {}, context, notify);
}

} // namespace EtcdRegistry

#include "notification_dbus.moc"
