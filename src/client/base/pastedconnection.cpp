// SPDX-License-Identifier: MIT
#include "base/pastedconnection.h"

#include "base/pastedsettings.h"
#include "base/percent.h"
#include "base/readonlyspelling.h"

#include <QCoreApplication>
#include <QMap>
#include <QRegularExpression>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {
namespace {

class Unwrapper
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::ConnectionString)
public:
    Result<UnwrappedConnection> read(const QString &text)
    {
        if (text.size() > maxConnectionLength) {
            return refusal(tr("The connection string exceeds the limit of %1 characters.")
                               .arg(maxConnectionLength));
        }
        const auto settings = pastedSettings(text);
        if (!settings)
            return settings.error();
        if (settings->isEmpty())
            return UnwrappedConnection{withOurProtocol(text), m_warnings};
        for (const PastedSetting &setting : withoutForeign(*settings)) {
            if (const Result<void> added = add(setting); !added)
                return added.error();
        }
        return compose();
    }

private:
    using Role = PastedSetting::Role;
    using Syntax = PastedSetting::Syntax;

    static Error refusal(const QString &sentence)
    {
        return {.code = Error::Code::InvalidArgument, .detail = sentence};
    }

    /// Marks the settings as unknown whose names only resemble ours.
    static QList<PastedSetting> withoutForeign(QList<PastedSetting> settings)
    {
        QString names;
        for (const PastedSetting &each : std::as_const(settings))
            names += each.name.toLower() + u' ';
        const auto count = [&](Role role) {
            return std::ranges::count(settings, role, &PastedSetting::role);
        };
        for (PastedSetting &each : settings) {
            // Among ETCD_ variables, USER and PASSWORD belong to another program.
            const bool isOthers = each.syntax == Syntax::Assignment && each.name.isUpper()
                                  && !each.name.contains("ETCD"_L1) && names.contains("etcd"_L1);
            // In go-zero, Key is the name of the service.
            const bool isServiceKey = each.syntax == Syntax::Field && each.name.size() == 3
                                      && each.role == Role::Key
                                      && (count(Role::Cert) == 0 || count(Role::Key) > 1);
            const bool listens = each.name.contains("listen"_L1, Qt::CaseInsensitive);
            if (isOthers || isServiceKey || (listens && names.contains("advertise"_L1)))
                each.role = Role::Unknown;
        }
        return settings;
    }

    Result<void> add(const PastedSetting &setting)
    {
        if (setting.role == Role::Unknown)
            return ignore(setting);
        if (setting.values.join(QString()).isEmpty())
            return {};
        if (setting.hasVariable && !setting.name.isEmpty()) {
            return refusal(
                tr("The value of %1 contains a variable. Replace it with its value. In a "
                   "shell command, put single quotes around a literal $.")
                    .arg(setting.name));
        }
        const PastedSetting known = std::exchange(m_known[setting.role], setting);
        if (known.name == setting.name && known.name == "--endpoints"_L1) // as in etcdctl
            m_known[setting.role].values = known.values + setting.values;
        else if (!known.values.isEmpty() && known.values != setting.values)
            return refusal(tr("%1 contradicts an earlier setting in the text. Keep only one.")
                               .arg(setting.name));
        return {};
    }

    /// Unknown settings are ignored, unless that could remove a guard or misdirect a password.
    Result<void> ignore(const PastedSetting &setting)
    {
        static const QRegularExpression ourSection(
            u"(?i)etcd|registry|discovery|tls|ssl|auth|dubbo|client|config|providers"_s);
        static const QRegularExpression tls(u"(?i)tls|ssl|cert|secure|https|(\\b|_)ca(\\b|_)"_s);
        if (resemblesReadOnly(setting.name)) {
            m_options += "readonly="_L1 + Percent::encoded(setting.values.value(0), u"&");
            return {};
        }
        if (std::ranges::any_of(setting.values, spellsReadOnly))
            m_options += u"readonly"_s;
        if (setting.name.isEmpty())
            return {};
        if (setting.name.contains(tls))
            m_tlsName = setting.name;
        if (setting.syntax != Syntax::Field || !setting.values.isEmpty()) {
            m_ignored += setting.name;
        } else if (!setting.name.contains(ourSection)) {
            return refusal(tr("The section %1 is not about etcd. Paste only the etcd settings.")
                               .arg(setting.name));
        }
        return {};
    }

    QString value(Role role) const { return m_known.value(role).values.value(0); }

    QString hosts() const
    {
        static const QRegularExpression withoutPort(uR"(^(\w+://)?[\w.-]+$)"_s);
        static const QRegularExpression semicolon(uR"(;(?![^@]*@))"_s);
        QStringList hosts = m_known.value(Role::Hosts).values;
        for (QString &host : hosts) {
            host = host.trimmed();
            if (!host.contains(u'?'))
                host.replace(semicolon, u","_s);
            if (m_known.contains(Role::Port) && host.contains(withoutPort))
                host += u':' + value(Role::Port);
        }
        return hosts.join(u',');
    }

    QString login()
    {
        const QString user = value(Role::User);
        if (user.isEmpty()) {
            if (m_known.contains(Role::Password))
                m_ignored += m_known.value(Role::Password).name;
            return {};
        }
        // As in etcdctl, a colon ends the name only if there is no separate password.
        const bool isPair = !m_known.contains(Role::Password) && user.contains(u':');
        const QString password = isPair ? user.section(u':', 1) : value(Role::Password);
        const auto encoded = [](const QString &text) { return Percent::encoded(text, u":@/?,"); };
        return encoded(isPair ? user.section(u':', 0, 0) : user)
               + (password.isEmpty() ? QString() : u':' + encoded(password)) + u'@';
    }

    Result<UnwrappedConnection> compose()
    {
        if (m_known.contains(Role::Hosts) == m_known.contains(Role::Srv)) {
            return refusal(
                m_known.contains(Role::Srv)
                    ? tr("The text has both hosts and a discovery domain. Keep only one.")
                    : tr("The text names no hosts. Include a setting such as "
                         "--endpoints, ETCDCTL_ENDPOINTS or hosts."));
        }
        QString text =
            m_known.contains(Role::Srv) ? "srv://"_L1 + value(Role::Srv) : withOurProtocol(hosts());
        static const QRegularExpression protocol(u"^[^:/?@,]*://"_s);
        if (!text.contains(protocol) && value(Role::Protocol).startsWith("http"_L1))
            text.prepend(value(Role::Protocol) + "://"_L1);
        if (!m_tlsName.isEmpty() && !text.contains(protocol) && !m_known.contains(Role::Ca)
            && !m_known.contains(Role::Cert)) {
            return refusal(
                tr("%1 is not supported, and may be meant to turn on TLS. Write https:// "
                   "or http:// before the host.")
                    .arg(m_tlsName));
        }
        text.insert(protocol.match(text).capturedLength(), login());
        for (const auto &[role, name] :
             {std::pair(Role::Ca, "ca="_L1), std::pair(Role::Cert, "cert="_L1),
              std::pair(Role::Key, "key="_L1), std::pair(Role::ServerName, "servername="_L1),
              std::pair(Role::Api, "api="_L1), std::pair(Role::Deadline, "deadline="_L1)}) {
            if (m_known.contains(role))
                m_options += name + Percent::encoded(value(role), u"&");
        }
        if (!m_options.isEmpty())
            text += (text.contains(u'?') ? u'&' : u'?') + m_options.join(u'&');
        if (!m_ignored.isEmpty())
            m_warnings += tr("These settings are ignored: %1.").arg(m_ignored.join(u", "_s));
        return UnwrappedConnection{text, m_warnings};
    }

    /// Replaces the protocols that frameworks use for etcd. They don't say whether it has TLS.
    QString withOurProtocol(const QString &text)
    {
        static const QRegularExpression plain(uR"((?i)(^|,)\s*(etcd(v?3)?|grpc|tcp)://)"_s);
        static const QRegularExpression secure(uR"((?i)(^|,)\s*(etcds|grpcs)://)"_s);
        static const QRegularExpression backup(u"(^|&)backup=([^&]*)"_s); // Dubbo's further hosts
        static const QRegularExpression path(u"(?<![:/])/+([^/,@]+)[^,@]*$"_s);
        if (text.indexOf(plain) != 0 && text.indexOf(secure) != 0)
            return text;
        QString hosts = text.section(u'?', 0, 0), query = text.section(u'?', 1);
        hosts.replace(plain, uR"(\1)"_s).replace(secure, uR"(\1https://)"_s);
        const QRegularExpressionMatch nameSpace = path.match(hosts);
        if (nameSpace.hasMatch()) {
            m_warnings += tr("The path after the hosts is used as a namespace. Remove it if it is "
                             "the name of a service.");
        }
        if (const auto more = backup.match(query); more.hasMatch()) {
            hosts.insert(hosts.size() - nameSpace.capturedLength(), u',' + more.captured(2));
            query.remove(backup);
        }
        return query.isEmpty() ? hosts : hosts + u'?' + query;
    }

    QMap<Role, PastedSetting> m_known;
    QStringList m_options;
    QStringList m_ignored;
    QString m_tlsName; ///< of an ignored setting
    QStringList m_warnings;
};

} // namespace

Result<UnwrappedConnection> unwrapConnection(const QString &text)
{
    // A byte order mark comes along with $(cat FILE).
    return Unwrapper().read(text.mid(text.startsWith(QChar::ByteOrderMark) ? 1 : 0).trimmed());
}

} // namespace EtcdRegistry
