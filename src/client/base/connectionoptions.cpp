// SPDX-License-Identifier: MIT
#include "base/connectionoptions.h"

#include "base/address.h"
#include "base/duration.h"
#include "base/percent.h"
#include "base/readonlyspelling.h"

#include <QCoreApplication>
#include <QMap>
#include <QRegularExpression>

#include <algorithm>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using std::chrono::milliseconds;

namespace EtcdRegistry {
namespace {

QString seconds(milliseconds time)
{
    return QString::number(double(time.count()) / 1000, 'g', 15);
}

/// Reads option after option. Each step fails as the parser's steps in connectionstring.cpp do.
class OptionsReader
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::ConnectionString)
public:
    OptionsReader(const QString &query, bool mayHaveTls, ConnectionString &result)
        : m_mayHaveTls(mayHaveTls)
        , m_result(result)
    {
        const QList<ConnectionOption> known = connectionOptions();
        const auto items = query.split(u'&', Qt::SkipEmptyParts);
        for (const auto &item : items) {
            const QString name = Percent::decoded(item.section(u'=', 0, 0));
            const QString value = Percent::decoded(item.section(u'=', 1));
            if (spellsReadOnly(name))
                m_readOnlyValues += value;
            else if (std::ranges::find(known, name, &ConnectionOption::name) == known.end())
                m_unknown.insert(name, value);
            else
                m_options.insert(name, value);
            m_suggestsReadOnly |= hidesReadOnly(value);
        }
    }

    bool read()
    {
        if (!readRefresh() || !readReadOnly() || !readApi() || !readWire() || !readTimes()
            || !readTls() || !readProxy() || !readTunnel() || !readKubernetes() || !readPath()
            || !readSocketOptions())
            return false;
        const auto cache = m_options.take(u"cache"_s);
        bool isNumber = false;
        m_result.cache = cache.toInt(&isNumber);
        if (!cache.isEmpty() && !isNumber)
            m_result.warnings += tr("The option cache is ignored: it is not a number.");
        const QString history = m_options.take(u"history"_s).toLower();
        m_result.hasLocalHistory = history == "local"_L1;
        if (!history.isEmpty() && history != "shared"_L1 && !m_result.hasLocalHistory)
            m_result.warnings += tr("The option history is ignored: use shared or local.");
        const auto layout = m_options.take(u"layout"_s);
        if (!layout.isEmpty())
            m_result.layout = layout;
        m_result.isNativeOnly = layout == "native"_L1;
        m_result.root = m_options.take(u"root"_s);
        if (!m_result.root.isEmpty() && m_result.layout == "native"_L1)
            return fail(tr("The option root needs a layout other than native, whose key prefix is "
                           "always services/."));
        return readUnknown();
    }

    QString error() const { return m_error; }

private:
    bool fail(const QString &reason)
    {
        m_error = reason;
        return false;
    }

    /// Unknown options are ignored, unless they look like an attempt to set a guard.
    bool readUnknown()
    {
        static const QRegularExpression certificate(
            uR"(^\W*(tls|ssl)?[-_]?(ca|cert|ca[-_]?cert)([-_]?file)?\s*$)"_s,
            QRegularExpression::CaseInsensitiveOption);
        static const QRegularExpression tlsName(
            uR"(tls|ssl|secur|https|crypt|cert|verif|plain[-_]?text|x509)"
            uR"(|trust|key[-_.]?(file|store)|(?<![a-z])(ca(file|path)?|root_?cas?|sni|pem|tsl)(?![a-z]))"_s,
            QRegularExpression::CaseInsensitiveOption);
        static const QRegularExpression tlsValue(uR"(^\s*(m?tls|ssl|https|grpcs|etcds)\W*$)"_s,
                                                 QRegularExpression::CaseInsensitiveOption);
        for (auto option = m_unknown.cbegin(); option != m_unknown.cend(); ++option) {
            const bool isEncrypted = m_result.requiresTls() || usesTls(m_result.endpoints.value(0));
            const QString name = option.key().normalized(QString::NormalizationForm_KC);
            if (!isEncrypted && option.key().contains(certificate))
                return fail(
                    tr("Unknown option %1: use ca, cert and key for TLS.").arg(option.key()));
            if (!isEncrypted && (name.contains(tlsName) || option.value().contains(tlsValue))) {
                return fail((m_result.discovery.isEmpty()
                                 ? tr("Unknown option %1: for TLS, write https:// before the host. "
                                      "Otherwise remove the option.")
                                 : tr("Unknown option %1: to use only https nodes, set ca or "
                                      "servername. Otherwise remove the option."))
                                .arg(option.key()));
            }
            if (resemblesReadOnly(option.key()) || resemblesReadOnly(option.value()))
                m_suggestsReadOnly = true;
            else
                m_result.warnings += tr("The unknown option %1 is ignored.").arg(option.key());
        }
        if (m_suggestsReadOnly)
            assumeReadOnly(m_result);
        return true;
    }

    /// The option is on if it has no value, and a repetition cannot turn it off.
    bool readReadOnly()
    {
        for (const QString &value : std::as_const(m_readOnlyValues)) {
            bool isOn = true;
            if (!value.isEmpty() && !readFlag(u"readonly"_s, value, isOn))
                return false;
            m_result.readOnly |= isOn;
        }
        return true;
    }

    bool readFlag(const QString &name, const QString &text, bool &flag)
    {
        const auto value = text.toLower();
        flag = value == "true"_L1 || value == "1"_L1;
        return flag || value.isEmpty() || value == "false"_L1 || value == "0"_L1
               || fail(tr("The option %1 must be true or false.").arg(name));
    }

    bool readRefresh()
    {
        const QString value = m_options.take(u"refresh"_s);
        const bool isValid = readFlag(u"refresh"_s, value, m_result.refresh);
        m_result.namedHostsOnly = !value.isEmpty() && !m_result.refresh;
        return isValid;
    }

    bool readApi()
    {
        const auto value = m_options.take(u"api"_s).toLower();
        if (value == "v2"_L1 || value == "2"_L1)
            m_result.api = Api::V2;
        else if (value == "v3"_L1 || value == "3"_L1)
            m_result.api = Api::V3;
        return value.isEmpty() || value == "auto"_L1 || m_result.api
               || fail(tr("Unknown API %1: use auto, v2 or v3.").arg(value));
    }

    bool readWire()
    {
        const auto value = m_options.take(u"wire"_s).toLower();
#ifdef ETCD_REGISTRY_WITHOUT_GRPC
        if (value == "grpc"_L1)
            return fail(tr("This program was built without gRPC: remove wire=grpc."));
#endif
        if (value == "grpc"_L1)
            m_result.wire = Wire::Grpc;
        else if (value == "gateway"_L1)
            m_result.wire = Wire::Gateway;
        return value.isEmpty() || value == "auto"_L1 || m_result.wire
               || fail(tr("Unknown wire %1: use auto, grpc or gateway.").arg(value));
    }

    bool readTimes()
    {
        const bool hasTimeout = m_options.contains(u"timeout"_s);
        const bool hasDeadline = m_options.contains(u"deadline"_s);
        const bool hasHeartbeat = m_options.contains(u"heartbeat"_s);
        const bool hasTtl = m_options.contains(u"ttl"_s);
        constexpr milliseconds maxWait{1'000'000'000}; // 11 days; timers add to it
        if (!readTime({u"timeout"_s, 1ms, 1ms, maxWait}, m_result.timeout)
            || !readTime({u"deadline"_s, 1ms, 1ms, maxWait}, m_result.deadline)
            || !readTime({u"ttl"_s, 1s, 1s}, m_result.ttl)
            || !readTime({u"heartbeat"_s, 1s, 1ms}, m_result.heartbeat))
            return false;

        if (hasTimeout && hasDeadline && m_result.deadline < m_result.timeout)
            return fail(tr("The deadline must not be shorter than the timeout."));
        if (hasDeadline)
            m_result.timeout = std::min(m_result.timeout, m_result.deadline);
        else
            m_result.deadline = std::max(m_result.timeout, m_result.deadline);

        m_result.hasTimeout = hasTimeout || m_result.timeout != ConnectionString().timeout;
        m_result.hasDeadline = hasDeadline || m_result.deadline != ConnectionString().deadline;
        const auto longest = m_result.ttl / 2;
        if (hasHeartbeat && m_result.heartbeat > longest)
            m_result.warnings += tr("The heartbeat interval is reduced to half the ttl, %1 s.")
                                     .arg(seconds(longest));
        if (!hasHeartbeat || m_result.heartbeat > longest)
            m_result.heartbeat = longest;
        // Any other heartbeat than the default is recognised by its value.
        m_result.hasOwnTtl = hasTtl || (hasHeartbeat && m_result.heartbeat == longest);
        return true;
    }

    bool readTime(DurationRules rules, milliseconds &time)
    {
        if (!m_options.contains(rules.name))
            return true;
        const QString text = m_options.take(rules.name);
        rules.name = tr("The option %1").arg(rules.name);
        const Result<milliseconds> parsed = parseDuration(text, rules);
        if (parsed)
            time = *parsed;
        return parsed || fail(parsed.error().detail);
    }

    bool readTls()
    {
        QString pin;
        for (const auto &[name, option] :
             {std::pair(u"ca"_s, &m_result.caFile), std::pair(u"cert"_s, &m_result.certFile),
              std::pair(u"key"_s, &m_result.keyFile),
              std::pair(u"servername"_s, &m_result.serverName), std::pair(u"pin"_s, &pin)}) {
            *option = m_options.take(name);
            if (!m_mayHaveTls && !option->isEmpty())
                return fail(tr("The option %1 needs https: write https:// before the host, or "
                               "remove the option.")
                                .arg(name));
        }
        static const QRegularExpression fingerprint(u"^([0-9A-Fa-f]{2}:?){32}$"_s);
        if (!pin.isEmpty() && !pin.contains(fingerprint))
            return fail(tr("The pin must be a SHA-256 fingerprint: 64 hexadecimal digits."));
        m_result.pin = QByteArray::fromHex(pin.toLatin1());
        return m_result.keyFile.isEmpty() || !m_result.certFile.isEmpty()
               || fail(tr("The options cert and key must be set together."));
    }

    bool readProxy()
    {
        const auto value = m_options.take(u"proxy"_s);
        m_result.isDirect = value == "none"_L1;
        m_result.proxy = m_result.isDirect ? QString() : value;
        const QUrl url(m_result.proxy, QUrl::StrictMode);
        return m_result.proxy.isEmpty() || m_result.proxy == "system"_L1
               || ((url.scheme() == "http"_L1 || url.scheme() == "socks5"_L1)
                   && !url.host().isEmpty() && url.port() > 0 && url.userInfo().isEmpty()
                   && (url.path().isEmpty() || url.path() == "/"_L1))
               || fail(tr("The proxy must be system, http://host:port or socks5://host:port, "
                          "without credentials."));
    }

    bool readTunnel()
    {
        m_result.tunnel = m_options.take(u"tunnel"_s);
        static const QRegularExpression host(u"^[^-:/\\s][^:/\\s]*(:\\d{1,5})?$"_s);
        if (!m_result.tunnel.isEmpty() && !m_result.proxy.isEmpty())
            return fail(tr("Use either a proxy or a tunnel, not both."));
        return m_result.tunnel.isEmpty() || m_result.tunnel.contains(host)
               || fail(
                   tr("The tunnel must be an ssh destination, such as %1.").arg(u"ops@bastion"_s));
    }

    /// No option has a default, because kubectl's current context may be another cluster tomorrow.
    bool readKubernetes()
    {
        const qsizetype unread = m_options.size();
        m_result.kubeContext = m_options.take(u"kubecontext"_s);
        m_result.kubeNamespace = m_options.take(u"kubenamespace"_s);
        m_result.kubeTarget = m_options.take(u"kubetarget"_s).replace("service/"_L1, "svc/"_L1);
        const bool isUsed = m_options.size() != unread;
        // Ignoring these could lead to another cluster.
        const QRegularExpression misspelt(
            isUsed ? u"^(kube|k8s)"_s : u"^(kube(rnetes)?|k8s)[-_.]?(context|namespace|target)$"_s,
            QRegularExpression::CaseInsensitiveOption);
        if (const QStringList unknown =
                QStringList(m_unknown.keyBegin(), m_unknown.keyEnd()).filter(misspelt);
            !unknown.isEmpty())
            return fail(tr("Unknown option %1: use kubecontext, kubenamespace and kubetarget.")
                            .arg(unknown.first()));
        if (!isUsed)
            return true;
        // Before it parses its arguments, kubectl searches them for texts such as "--kuberc=".
        static const QRegularExpression context(uR"(^(?!-)[^=\p{C}]+\z)"_s);
        static const QRegularExpression nameSpace(uR"(^[a-z0-9][a-z0-9-]*\z)"_s);
        static const QRegularExpression target(uR"(^(svc|pod)/[a-z0-9][a-z0-9.-]*\z)"_s);
        if (!m_result.kubeContext.contains(context))
            return fail(tr("Set kubecontext to a context in your kubeconfig. It can't begin with - "
                           "or contain =."));
        if (!m_result.kubeNamespace.contains(nameSpace))
            return fail(tr("Set kubenamespace to a Kubernetes namespace, such as default."));
        if (!m_result.kubeTarget.contains(target))
            return fail(tr("Set kubetarget to a service or pod, such as svc/etcd or pod/etcd-0."));
        if (m_result.endpoints.size() != 1 || isUnixSocket(m_result.endpoints.first())
            || m_result.refresh || !m_result.proxy.isEmpty() || !m_result.tunnel.isEmpty())
            return fail(tr("With Kubernetes, write one host, such as etcd:2379, and no proxy, "
                           "tunnel or refresh."));
        if (!std::exchange(m_result.portlessHosts, {}).isEmpty())
            m_result.endpoints.first().setPort(ConnectionString::standardPort);
        return true;
    }

    /// Reads an option whose value is segments between slashes.
    bool readSegments(const QString &name, const QString &value, QString &joined)
    {
        const QStringList segments = value.split(u'/', Qt::SkipEmptyParts);
        joined = segments.join(u'/');
        return (!segments.contains("."_L1) && !segments.contains(".."_L1))
               || fail(tr("A segment of the option %1 can't be \".\" or \"..\".").arg(name));
    }

    bool readPath()
    {
        if (!readSegments(u"path"_s, m_options.take(u"path"_s), m_result.path))
            return false;
        if (m_result.path.isEmpty())
            return true;
        m_result.path.prepend(u'/');
        return m_result.discovery.isEmpty()
               || fail(tr("The option path needs the host of a reverse proxy, not discovery."));
    }

    bool readSocketOptions()
    {
        const QString nameSpace = m_options.take(u"namespace"_s);
        if (!isUnixSocket(m_result.endpoints.value(0))) {
            return nameSpace.isEmpty()
                   || fail(tr("The option namespace is for Unix sockets. Write the namespace "
                              "after the hosts: host:2379/shop."));
        }
        if (!m_result.proxy.isEmpty() || !m_result.tunnel.isEmpty())
            return fail(tr("A Unix socket can't be reached through a proxy or a tunnel."));
        return readSegments(u"namespace"_s, nameSpace, m_result.nameSpace);
    }

    const bool m_mayHaveTls;
    ConnectionString &m_result;
    QMap<QString, QString> m_options; ///< those that have not been read yet
    QMap<QString, QString> m_unknown;
    QStringList m_readOnlyValues;
    bool m_suggestsReadOnly = false;
    QString m_error;
};

} // namespace

QList<ConnectionOption> connectionOptions()
{
    return {
        {u"api"_s, u"auto|v2|v3"_s,
         OptionsReader::tr("etcd API. The default, auto, uses v2 where the cluster serves it, "
                           "unless the layout prefers v3.")},
        {u"wire"_s, u"auto|grpc|gateway"_s,
         OptionsReader::tr("Transport for v3. The default, auto, prefers gRPC.")},
        {u"refresh"_s, u"true|false"_s,
         OptionsReader::tr("Use all members of the cluster, or only the named hosts. By default, "
                           "other members are used while no named host works.")},
        {u"layout"_s, u"NAME"_s, OptionsReader::tr("Registry layout (default: native).")},
        {u"root"_s, u"PREFIX"_s,
         OptionsReader::tr("Key prefix of the registry (default: the layout's).")},
        {u"readonly"_s, u"true|false"_s, OptionsReader::tr("Refuse all writes (default: false).")},
        {u"history"_s, u"shared|local"_s,
         OptionsReader::tr("Read the history that a recorder shares in etcd (default), or only "
                           "this machine's.")},
        {u"ca"_s, u"FILE"_s, OptionsReader::tr("CA certificate, in PEM or DER format.")},
        {u"cert"_s, u"FILE"_s,
         OptionsReader::tr("Client certificate, in PEM, DER or PKCS#12 format.")},
        {u"key"_s, u"FILE"_s, OptionsReader::tr("Client key, unless it is in the file of cert.")},
        {u"servername"_s, u"NAME"_s, OptionsReader::tr("TLS server name (default: the host).")},
        {u"pin"_s, u"SHA256"_s,
         OptionsReader::tr("Fingerprint of a server certificate to trust without a CA.")},
        {u"proxy"_s, u"URL"_s,
         OptionsReader::tr("http://HOST:PORT, socks5://HOST:PORT, system or none (default).")},
        {u"tunnel"_s, u"[USER@]HOST[:PORT]"_s, OptionsReader::tr("Connect through this ssh host.")},
        {u"kubecontext"_s, u"NAME"_s,
         OptionsReader::tr("Connect through kubectl port-forward, in this context.")},
        {u"kubenamespace"_s, u"NAME"_s,
         OptionsReader::tr("Kubernetes namespace. Required with kubecontext.")},
        {u"kubetarget"_s, u"KIND/NAME"_s,
         OptionsReader::tr("svc/NAME or pod/NAME. Required with kubecontext.")},
        {u"path"_s, u"PREFIX"_s, OptionsReader::tr("URL path of etcd behind a reverse proxy.")},
        {u"namespace"_s, u"NAME"_s,
         OptionsReader::tr("Namespace, after the path of a Unix socket.")},
        {u"timeout"_s, u"MS"_s,
         OptionsReader::tr("Time limit for one attempt on one node (default: 1000, adaptive).")},
        {u"deadline"_s, u"MS"_s,
         OptionsReader::tr(
             "Time limit for an operation, including retries (default: 5000, adaptive).")},
        {u"ttl"_s, u"SECONDS"_s, OptionsReader::tr("TTL of new registrations (default: 10).")},
        {u"heartbeat"_s, u"SECONDS"_s,
         OptionsReader::tr("Heartbeat interval (default and maximum: half the TTL).")},
        {u"cache"_s, u"N"_s,
         OptionsReader::tr("No effect. Accepted for compatibility with the npm package.")},
    };
}

QString readOptions(const QString &query, bool mayHaveTls, ConnectionString &connection)
{
    OptionsReader reader(query, mayHaveTls, connection);
    reader.read();
    return reader.error();
}

void assumeReadOnly(ConnectionString &connection)
{
    if (!std::exchange(connection.readOnly, true)) {
        connection.warnings += OptionsReader::tr(
            "The option readonly seems misspelt or misplaced, so the connection is read-only. "
            "Write ?readonly=true after the namespace, or &readonly=true after another option.");
    }
}

QString optionsOf(const ConnectionString &connection)
{
    const ConnectionString defaults;
    QStringList options;
    const auto add = [&](const QString &name, const QString &value) {
        options += name + u'=' + Percent::encoded(value, u"&");
    };
    if (connection.refresh || connection.namedHostsOnly)
        add(u"refresh"_s, connection.refresh ? u"true"_s : u"false"_s);
    if (connection.cache != defaults.cache)
        add(u"cache"_s, QString::number(connection.cache));
    if (connection.api != defaults.api)
        add(u"api"_s, connection.api == Api::V2 ? u"v2"_s : u"v3"_s);
    if (connection.wire != defaults.wire)
        add(u"wire"_s, connection.wire == Wire::Grpc ? u"grpc"_s : u"gateway"_s);
    if (connection.layout != defaults.layout || connection.isNativeOnly)
        add(u"layout"_s, connection.layout);
    if (!connection.root.isEmpty())
        add(u"root"_s, connection.root);
    for (const auto &[name, option] :
         {std::pair(u"ca"_s, connection.caFile), std::pair(u"cert"_s, connection.certFile),
          std::pair(u"key"_s, connection.keyFile),
          std::pair(u"servername"_s, connection.serverName),
          std::pair(u"pin"_s, QString::fromLatin1(connection.pin.toHex())),
          std::pair(u"proxy"_s, connection.proxy), std::pair(u"tunnel"_s, connection.tunnel),
          std::pair(u"kubecontext"_s, connection.kubeContext),
          std::pair(u"kubenamespace"_s, connection.kubeNamespace),
          std::pair(u"kubetarget"_s, connection.kubeTarget),
          std::pair(u"path"_s, connection.path)}) {
        if (!option.isEmpty())
            add(name, option);
    }
    if (connection.isDirect && connection.proxy.isEmpty())
        add(u"proxy"_s, u"none"_s);
    if (isUnixSocket(connection.endpoints.value(0)) && !connection.nameSpace.isEmpty())
        add(u"namespace"_s, connection.nameSpace);
    if (connection.readOnly)
        add(u"readonly"_s, u"true"_s);
    if (connection.hasLocalHistory)
        add(u"history"_s, u"local"_s);
    if (connection.hasTimeout || connection.timeout != defaults.timeout)
        add(u"timeout"_s, QString::number(connection.timeout.count()));
    if (connection.hasDeadline || connection.deadline != defaults.deadline)
        add(u"deadline"_s, QString::number(connection.deadline.count()));
    if (connection.ttl != defaults.ttl || connection.hasOwnTtl)
        add(u"ttl"_s, seconds(connection.ttl));
    if (connection.heartbeat != connection.ttl / 2)
        add(u"heartbeat"_s, seconds(connection.heartbeat));
    return options.join(u'&');
}

} // namespace EtcdRegistry
