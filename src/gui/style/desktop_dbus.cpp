// SPDX-License-Identifier: MIT
#include "gui/style/desktop.h"

#include "gui/style/motion_dbus.h"

#include <QCoreApplication>
#include <QDBusMessage>
#include <QDBusMetaType>
#include <QDBusPendingCallWatcher>
#include <QDBusPendingReply>
#include <QDBusVariant>

namespace EtcdRegistry::Desktop {

using namespace Qt::StringLiterals;

/// Follows the `color-scheme` setting of the desktop portal.
class ColorSchemeWatcher : public QObject
{
    Q_OBJECT
public:
    ColorSchemeWatcher(QObject *parent, std::function<void(ColorScheme)> report)
        : QObject(parent)
        , m_report(std::move(report))
    {}

    void start(QDBusConnection bus)
    {
        constexpr int patience = 100;      // ms
        qRegisterMetaType<QDBusVariant>(); // the slot is found by the names of its types
        qDBusRegisterMetaType<Motion::Settings>();
        auto call = QDBusMessage::createMethodCall(
            u"org.freedesktop.portal.Desktop"_s, u"/org/freedesktop/portal/desktop"_s,
            u"org.freedesktop.portal.Settings"_s, u"ReadAll"_s);
        call << QStringList(m_group);
        // clang-format off
        bus.connect(call.service(), call.path(), call.interface(), u"SettingChanged"_s, this,
                    SLOT(applySetting(QString,QString,QDBusVariant)));
        // clang-format on
        // A running portal replies at once, so that a dark window does not open light. One that
        // has yet to start is not waited for.
        call.setAutoStartService(false);
        if (applyReply(bus.call(call, QDBus::Block, patience)))
            return;
        call.setAutoStartService(true);
        connect(new QDBusPendingCallWatcher(bus.asyncCall(call), this),
                &QDBusPendingCallWatcher::finished, this,
                [this](const QDBusPendingCallWatcher *late) { applyReply(late->reply()); });
    }

private Q_SLOTS:
    void applySetting(const QString &group, const QString &key, const QDBusVariant &value)
    {
        if (group == m_group && key == m_key)
            applyValue(value.variant().toUInt());
    }

private:
    bool applyReply(const QDBusPendingReply<Motion::Settings> &reply)
    {
        if (!reply.isError())
            applyValue(reply.value().value(m_group).value(m_key).toUInt());
        return !reply.isError();
    }

    void applyValue(uint value)
    {
        using enum ColorScheme;
        m_report(value == 1 ? Dark : value == 2 ? Light : NoPreference);
    }

    const QString m_group = u"org.freedesktop.appearance"_s;
    const QString m_key = u"color-scheme"_s;
    const std::function<void(ColorScheme)> m_report;
};

void watchColorScheme(QObject *context, const std::function<void(ColorScheme)> &report)
{
    if (QDBusConnection::sessionBus().isConnected())
        (new ColorSchemeWatcher(context, report))->start(QDBusConnection::sessionBus());
}

static QDBusPendingCall callScreenSaver(const QString &method, const QVariantList &arguments)
{
    const QString service = u"org.freedesktop.ScreenSaver"_s;
    auto call =
        QDBusMessage::createMethodCall(service, u"/org/freedesktop/ScreenSaver"_s, service, method);
    call.setArguments(arguments);
    // No timeout, because only the reply has the cookie that ends the request.
    return QDBusConnection::sessionBus().asyncCall(call, std::numeric_limits<int>::max());
}

std::unique_ptr<QObject> keepScreenAwake(const QString &reason)
{
    auto request = std::make_unique<QObject>();
    if (!QDBusConnection::sessionBus().isConnected())
        return request;
    const QDBusPendingReply<uint> cookie =
        callScreenSaver(u"Inhibit"_s, {u"etcd-registry-browser"_s, reason});
    // The reply may still be under way. If the program ends first, the desktop ends the request.
    QObject::connect(request.get(), &QObject::destroyed, qApp, [cookie] {
        auto *watcher = new QDBusPendingCallWatcher(cookie, qApp);
        QObject::connect(watcher, &QDBusPendingCallWatcher::finished, watcher, [watcher, cookie] {
            watcher->deleteLater();
            if (!cookie.isError())
                callScreenSaver(u"UnInhibit"_s, {cookie.value()});
        });
    });
    return request;
}

} // namespace EtcdRegistry::Desktop

#include "desktop_dbus.moc"
