// SPDX-License-Identifier: MIT
#include "base/connectionstring.h"

#include "base/address.h"
#include "base/connectionoptions.h"
#include "base/pastedconnection.h"
#include "base/percent.h"
#include "base/readonlyspelling.h"

#include <QCoreApplication>
#include <QRegularExpression>

#include <algorithm>
#include <optional>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {
namespace {

/// True if the user probably meant a host.
bool looksLikeHost(const QString &segment)
{
    static const QRegularExpression host(u"^(?:[^:]+:\\d{1,5}|\\d{1,3}(?:\\.\\d{1,3}){3}"
                                         "|\\[[0-9A-Fa-f.]*:[0-9A-Fa-f:.]*\\](?::\\d*)?"
                                         "|[0-9A-Fa-f.]*::[0-9A-Fa-f:.]*)$"_s);
    return host.match(segment).hasMatch();
}

QString encodedNameSpace(const QString &nameSpace)
{
    QStringList segments = Percent::encoded(nameSpace, u"?@,").split(u'/');
    for (QString &segment : segments) {
        if (looksLikeHost(segment))
            segment.replace(u':', "%3A"_L1).replace(u'.', "%2E"_L1);
    }
    if (nameSpace.startsWith(u';')) // after "host/", it would separate a pasted list
        segments.first().replace(0, 1, "%3B"_L1);
    return segments.join(u'/');
}

/// Parses a connection string in steps. Each step reads its part of the text, or fails and leaves
/// the reason in m_error. Reasons quote no text that could be a part of a password.
class Parser
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::ConnectionString)
public:
    Result<ConnectionString> parse(const QString &text, const QStringList &warnings)
    {
        m_result.warnings = warnings;
        if (split(text.trimmed())
            && (m_isDiscovery                    ? readDiscovery()
                : m_scheme.startsWith("unix"_L1) ? readSockets()
                                                 : readHosts())
            && readNameSpace()) {
            // A discovery service may name https nodes even if its own URL is http.
            const bool mayHaveTls =
                m_scheme == "https"_L1 || m_scheme == "unixs"_L1 || m_isDiscovery;
            m_error = readOptions(m_query, mayHaveTls, m_result);
            const QString hosts = m_hosts.section(u'@', -1).section(u'/', 0, 0);
            if (hidesReadOnly(hosts) || hidesReadOnly(m_result.nameSpace)
                || hidesReadOnly(m_result.discovery.path()))
                assumeReadOnly(m_result);
        }
        if (!m_error.isEmpty())
            return Error{.code = Error::Code::InvalidArgument, .detail = m_error};
        return m_result;
    }

private:
    bool fail(const QString &reason)
    {
        m_error = reason;
        return false;
    }

    /// Splits `[discovery+]scheme://hosts?query` or `srv://domain?query`.
    bool split(const QString &text)
    {
        if (text.isEmpty())
            return fail(tr("Enter the address of a node, such as %1.").arg(u"127.0.0.1:2379"_s));
        static const QRegularExpression control(u"[\\x00-\\x1f\\x7f]"_s);
        if (text.contains(control))
            return fail(
                tr("The connection string contains a line break or another control character."));
        static const QRegularExpression badEscape(u"%(?![0-9A-Fa-f]{2})"_s);
        if (text.contains(badEscape))
            return fail(
                tr("Write %25 for a percent sign: % must be followed by two hexadecimal digits."));

        // etcd also takes unix:PATH. With a port or a password, "unix" is a host or a user.
        static const QRegularExpression scheme(
            uR"(^(?|([^:/?@,]*)://|(unixs?):(?![\d\s]*(?:[/?,]|$)(?<!:/)|[^?]*@)))"_s);
        const auto schemeMatch = scheme.match(text);
        const QString rest = text.sliced(schemeMatch.capturedLength());
        m_scheme = schemeMatch.hasMatch() ? schemeMatch.captured(1).toLower() : u"http"_s;
        const bool isDns = m_scheme == "srv"_L1;
        m_isDiscovery = isDns || m_scheme.startsWith("discovery+"_L1);
        if (m_isDiscovery && !isDns)
            m_scheme.remove(0, "discovery+"_L1.size());
        const bool isSocket = !m_isDiscovery && (m_scheme == "unix"_L1 || m_scheme == "unixs"_L1);
        if (m_scheme != "http"_L1 && m_scheme != "https"_L1 && !isDns && !isSocket)
            return fail(tr("Unknown protocol %1: use http, https, unix or unixs.").arg(m_scheme));

        m_query = rest.section(u'?', 1);
        // Who names a certificate and no protocol means the one that has certificates, as for
        // etcdctl.
        static const QRegularExpression certificate(u"(^|&)(ca|cert|key|servername|pin)=[^&]"_s);
        if (!schemeMatch.hasMatch() && m_query.contains(certificate))
            m_scheme = u"https"_s;
        m_hosts = rest.section(u'?', 0, 0);
        if (!m_hosts.contains(u'@') && m_query.section(u'=', 0, 0).contains(u'@'))
            return fail(badLogin());
        if (m_scheme == "https"_L1
            && m_hosts.section(u'/', 0, 0).toLower() == "discovery.etcd.io"_L1)
            m_isDiscovery = true;
        return true;
    }

    static QString badLogin()
    {
        return tr("In a user name or password, write / as %2F and ? as %3F. Write @ as %40, except "
                  "directly before the host.");
    }

    static QString userInTheMiddle()
    {
        return tr("Write the user only once, before the first host. In a password, write @ as %40 "
                  "and a comma as %2C.");
    }

    /// Reads the login, `user:password@`, before the first host and removes it from `hosts`. The
    /// same login may be repeated before each of the other hosts.
    bool readUser(QString &hosts)
    {
        const auto at = hosts.indexOf(u'@');
        if (at < 0)
            return true;
        const auto login = hosts.first(at);
        const auto user = login.section(u':', 0, 0);
        // Matches where another host and its port stand before the user: a:2379,user:password@b.
        static const QRegularExpression host(u"^[^:]*:\\d{1,5}[/\\s]*,"_s);
        const bool isOther = !m_login.isEmpty() && login != m_login;
        if (isOther || user.contains(u',') || host.match(login).hasMatch())
            return fail(userInTheMiddle());
        if (login.contains(u'/'))
            return fail(badLogin());
        if (user.isEmpty())
            return fail(tr("The user name is missing: write user:password@ before the host."));
        m_login = login;
        m_result.user = Percent::decoded(user);
        if (login.contains(u':'))
            m_result.credentials =
                std::make_shared<KnownSecrets>(Percent::decoded(login.section(u':', 1)));
        hosts.remove(0, at + 1);
        static const QString again = u",\\s*%1@"_s;
        hosts.replace(QRegularExpression(again.arg(QRegularExpression::escape(login))), u","_s);
        return true;
    }

    bool readDiscovery()
    {
        if (!readUser(m_hosts))
            return false;
        if (m_scheme == "srv"_L1) {
            const QString domain = m_hosts.section(u'/', 0, 0);
            m_path = m_hosts.sliced(domain.size());
            m_result.discovery = QUrl("srv://"_L1 + domain, QUrl::StrictMode);
            return (!m_result.discovery.host().isEmpty() && m_result.discovery.port() < 0)
                   || fail(
                       tr("%1 must be followed by one domain, without a port.").arg(u"srv://"_s));
        }
        const auto path = m_hosts.indexOf(u'/');
        m_result.discovery = QUrl(m_scheme + "://"_L1 + m_hosts, QUrl::StrictMode);
        return (m_result.discovery.isValid() && !m_result.discovery.host().isEmpty() && path >= 0
                && path + 1 < m_hosts.size() && !m_result.discovery.hasFragment())
               || fail(tr("A discovery address must be a single URL with a token, such as %1.")
                           .arg(u"https://discovery.etcd.io/3e86b59982e49066c5d813af1c2e2579"_s));
    }

    /// Reads `user@/run/a.sock,unix:///run/b.sock`. As for etcd, a path may be relative.
    bool readSockets()
    {
        if (m_hosts.section(u'/', 0, 0).contains(u'@') && !readUser(m_hosts))
            return false;
        if (m_hosts.contains(u'@'))
            return fail(badLogin());
        for (const QString &each : m_hosts.split(u',')) {
            QString path = each.trimmed();
            if (path.startsWith(m_scheme + "://"_L1, Qt::CaseInsensitive))
                path.remove(0, m_scheme.size() + 3);
            QUrl endpoint;
            endpoint.setScheme(m_scheme);
            endpoint.setPath(Percent::decoded(path));
            if (path.isEmpty() || path.contains("://"_L1) || !endpoint.isValid())
                return fail(tr("%1:// must be followed by the path of a socket, such as %2.")
                                .arg(m_scheme, u"/run/etcd.sock"_s));
            if (!m_result.endpoints.contains(endpoint))
                m_result.endpoints.append(endpoint);
        }
        return true;
    }

    /// Reads `host1,host2/namespace`. As with etcdctl, each host may have the protocol and the user
    /// before it, and a slash behind it.
    bool readHosts()
    {
        static const QRegularExpression next(u"[/\\s]*[,，、]\\s*([^:/?@,\\s]*)://"_s);
        qsizetype begin = 0;
        for (auto match = next.match(m_hosts); match.hasMatch();
             match = next.match(m_hosts, begin)) {
            if (match.captured(1).trimmed().toLower() != m_scheme) {
                return fail(tr("All hosts must use the same protocol, http or https. Write it "
                               "before the first host or before every host."));
            }
            if (!readPart(m_hosts.sliced(begin, match.capturedStart() - begin)))
                return false;
            begin = match.capturedEnd();
        }
        return readPart(m_hosts.sliced(begin));
    }

    /// Reads hosts up to the next one that has a protocol, and the namespace behind the last host.
    bool readPart(QString hosts)
    {
        if (!m_path.isEmpty())
            return fail(tr("Write the namespace only once, after the last host."));
        if (!readUser(hosts))
            return false;
        static const QRegularExpression comma(u"[/\\s]*[,，、]\\s*"_s);
        static const QRegularExpression pathStart(u"/(?![/\\s]*[,，、])|$"_s);
        QString authority = hosts.first(hosts.indexOf(pathStart));
        m_path = hosts.sliced(authority.size());

        authority.replace(comma, u","_s);
        if (authority.endsWith(u':') && m_path.startsWith("//"_L1)) {
            return fail(tr("Misplaced protocol: write it directly before a host, and separate "
                           "hosts with commas."));
        }
        if (authority.size() > 1 && authority.endsWith(u',')) // etcdctl takes "http://a:2379/,"
            authority.chop(1);
        static const QRegularExpression nothing(u"^[/\\s]*$"_s);
        if (m_path.contains(nothing))
            m_path.clear();
        // The @ may end a password, which must not be shown as a namespace.
        if (m_path.contains(u'@') && (m_login.isEmpty() || m_path.contains(u':')))
            return fail(badLogin());
        if (authority.contains(u'@'))
            return fail(userInTheMiddle());
        for (const auto &host : authority.split(u',')) {
            const auto endpoint = readHost(host.trimmed());
            if (!endpoint)
                return false;
            if (!m_result.endpoints.contains(*endpoint))
                m_result.endpoints.append(*endpoint);
        }
        return true;
    }

    std::optional<QUrl> readHost(const QString &text)
    {
        static const QRegularExpression parts(u"^(\\[.*\\]|[^:\\[\\]]*)(?::([^:]*))?$"_s);
        const auto match = parts.match(text);
        if (!match.hasMatch()) {
            static const QRegularExpression separator(u"[\\s;；]"_s);
            fail(text.contains(separator)
                     ? tr("Separate hosts with commas.")
                     : tr("Write an IPv6 address in brackets, such as %1.").arg(u"[::1]:2379"_s));
            return {};
        }
        const auto host = match.captured(1);
        if (host.isEmpty()) {
            fail(tr("A host is missing: check the commas and slashes."));
            return {};
        }
        QUrl endpoint;
        endpoint.setScheme(m_scheme);
        endpoint.setHost(host, QUrl::StrictMode);
        if (endpoint.host().isEmpty()) {
            fail(tr("%1 is not a valid host name or IP address.").arg(host));
            return {};
        }
        endpoint.setPort(match.hasCaptured(2) ? match.captured(2).toUShort()
                                              : ConnectionString::legacyPort);
        if (!match.hasCaptured(2) && !m_result.endpoints.contains(endpoint))
            m_result.portlessHosts.append(endpoint.host());
        if (endpoint.port() == 0) {
            fail(tr("The port of %1 must be a number from 1 to 65535.").arg(host));
            return {};
        }
        return endpoint;
    }

    bool readNameSpace()
    {
        const auto segments = Percent::decoded(m_path).split(u'/', Qt::SkipEmptyParts);
        if (segments.contains("."_L1) || segments.contains(".."_L1))
            return fail(tr("A namespace segment can't be \".\" or \"..\"."));
        m_result.nameSpace = segments.join(u'/');
        static const QRegularExpression ofHosts(u"[,@]|://"_s), option(u"[&;]\\w+="_s);
        if (m_path.contains(ofHosts) || std::ranges::any_of(m_path.split(u'/'), looksLikeHost)) {
            m_result.warnings +=
                tr("The namespace looks like a host or a list of hosts. Hosts go before the first "
                   "slash, separated by commas. If the namespace is correct, write it as /%1.")
                    .arg(encodedNameSpace(m_result.nameSpace));
        } else if (m_path.contains(option)) {
            m_result.warnings +=
                tr("The namespace seems to contain an option. Write ? before the first option.");
        } else {
            hintAt(segments);
        }
        return true;
    }

    /// Warns where the user may have taken the path of an etcd URL, or a key, for the namespace.
    void hintAt(QStringList segments)
    {
        static const QRegularExpression api(u"^v[23](alpha|beta)?$"_s);
        if (segments.value(0).contains(api)) {
            segments.removeFirst();
            if (segments.value(0) == "keys"_L1 || segments.value(0) == "kv"_L1)
                segments.removeFirst();
        }
        if (segments.value(0) == "services"_L1)
            segments.removeFirst();
        const QString meant = segments.join(u'/');
        if (meant == m_result.nameSpace)
            return;
        const QString keys = tr("The prefix services/ is added automatically, so the namespace %1 "
                                "selects keys under services/%1/.")
                                 .arg(m_result.nameSpace);
        m_result.warnings +=
            keys + u' '
            + (meant.isEmpty()
                   ? tr("If that is not intended, omit the namespace.")
                   : tr("If that is not intended, write /%1 after the hosts.").arg(meant));
    }

    ConnectionString m_result;
    QString m_error;
    QString m_scheme;
    QString m_hosts;
    QString m_login; ///< user and password, still percent-encoded
    QString m_path;
    QString m_query;
    bool m_isDiscovery = false;
};

} // namespace

Result<ConnectionString> ConnectionString::parse(const QString &text)
{
    const Result<UnwrappedConnection> unwrapped = unwrapConnection(text);
    if (!unwrapped)
        return unwrapped.error();
    return Parser().parse(unwrapped->text, unwrapped->warnings);
}

bool ConnectionString::usesKubernetes() const
{
    return !kubeContext.isEmpty() || !kubeNamespace.isEmpty() || !kubeTarget.isEmpty();
}

QString ConnectionString::kubeName() const
{
    return kubeContext + u'/' + kubeNamespace + u'/' + kubeTarget;
}

bool ConnectionString::isPlain() const
{
    return discovery.isEmpty() && originOf(endpoints.value(0)).scheme() == "http"_L1;
}

bool ConnectionString::lacksPort(const QUrl &endpoint) const
{
    return endpoint.port() == legacyPort && portlessHosts.contains(endpoint.host());
}

QList<QUrl> ConnectionString::possibleEndpoints() const
{
    QList<QUrl> all = endpoints;
    for (QUrl endpoint : endpoints) {
        if (lacksPort(endpoint)) {
            endpoint.setPort(standardPort);
            all.append(endpoint);
        }
    }
    return all;
}

bool ConnectionString::requiresTls() const
{
    return !caFile.isEmpty() || !certFile.isEmpty() || !keyFile.isEmpty() || !serverName.isEmpty()
           || !pin.isEmpty();
}

QString ConnectionString::toString() const
{
    QStringList hosts;
    for (const auto &endpoint : endpoints) {
        const QUrl written = lacksPort(endpoint) ? endpoint.adjusted(QUrl::RemovePort) : endpoint;
        hosts += isUnixSocket(endpoint)
                     ? Percent::encoded(endpoint.path(), u"?@,").replace("://"_L1, "%3A//"_L1)
                     : written.authority(QUrl::FullyEncoded);
    }
    const auto login = user.isEmpty() ? QString() : Percent::encoded(user, u":@/?,") + u'@';
    const auto first = discovery.isValid() ? discovery : endpoints.value(0);
    QString result = first.scheme() + "://"_L1 + login;
    if (discovery.isValid())
        result = (first.scheme() == "srv"_L1 ? ""_L1 : "discovery+"_L1) + result
                 + discovery.authority(QUrl::FullyEncoded) + discovery.path(QUrl::FullyEncoded);
    else
        result += hosts.join(u',');
    if (!nameSpace.isEmpty() && !isUnixSocket(first))
        result += u'/' + encodedNameSpace(nameSpace);
    if (const QString options = optionsOf(*this); !options.isEmpty())
        result += u'?' + options;
    return result;
}

} // namespace EtcdRegistry
