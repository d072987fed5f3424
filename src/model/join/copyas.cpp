// SPDX-License-Identifier: MIT
#include "model/join/copyas.h"

#include "base/json.h"
#include "base/plaintext.h"
#include "base/userfile.h"
#include "layout/layouts.h"
#include "live/beattimes.h"
#include "live/liveinstance.h"
#include "model/base/shellword.h"
#include "platform/shell.h"

#include <QCoreApplication>
#include <QRegularExpression>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {
namespace {

struct CopyFormatText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::CopyFormat)
};

/// Whether the text can be an argument of a command: no NUL, and valid Unicode.
bool isArgument(const QString &text)
{
    return !text.contains(QChar(0)) && QString::fromUtf8(text.toUtf8()) == text;
}

/// " --option 'value'" where there is a value.
QString shellOption(const QString &option, const QString &value)
{
    return value.isEmpty() ? QString() : u' ' + option + u' ' + shellQuoted(value);
}

/// The document in one line: a line break or a tab pasted into a shell acts like a pressed key.
QByteArray document(const Instance &instance)
{
    return instance.isText ? instance.document : plainJson(Json::compact(instance.document));
}

/// Whether the instance can be written down: a document, or one line of text.
bool isWhole(const Instance &instance)
{
    const QString text = QString::fromUtf8(instance.document);
    const bool isLine = instance.isText && text.toUtf8() == instance.document && isArgument(text)
                        && !text.contains(u'\n');
    return (instance.isObject() || isLine) && instance.key.isValidUtf16();
}

/// The key that the same instance has in this store; empty: its registry is not there.
QString keyIn(Api api, const Instance &instance, const ConnectionString &connection)
{
    const LayoutDescription *description = descriptionOf(connection);
    if (description && description->api.value_or(api) != api)
        return {};
    const auto root = [&connection](Api api) {
        ConnectionString text = connection;
        text.api = api;
        return layoutOf(text).prefix({});
    };
    const QString here = root(instance.api);
    return instance.key.startsWith(here) ? root(api) + instance.key.sliced(here.size())
                                         : instance.key;
}

/// One of the connection's nodes; the default address if discovery has yet to find them.
QString endpoint(const ConnectionString &connection)
{
    return connection.endpoints.isEmpty() ? u"http://127.0.0.1:2379"_s
                                          : connection.endpoints.first().toString();
}

/// curl and etcdctl have the same flags for them.
QString tlsFlags(const ConnectionString &connection)
{
    const bool isCombined = connection.keyFile.isEmpty()
                            && !connection.certFile.endsWith(".p12"_L1, Qt::CaseInsensitive)
                            && !connection.certFile.endsWith(".pfx"_L1, Qt::CaseInsensitive);
    return shellOption(u"--cacert"_s, expandedPath(connection.caFile))
           + shellOption(u"--cert"_s, expandedPath(connection.certFile))
           + shellOption(u"--key"_s,
                         expandedPath(isCombined ? connection.certFile : connection.keyFile));
}

QString curl(const ConnectionString &connection)
{
    return u"curl -sS"_s + tlsFlags(connection);
}

QString curlV2(const Instance &instance, const ConnectionString &connection)
{
    const QString login = connection.user.isEmpty()
                              ? QString()
                              : u" -u %1:\"$PASSWORD\""_s.arg(shellQuoted(connection.user));
    const QString key = keyIn(Api::V2, instance, connection);
    if (key.isEmpty())
        return {};
    const QString url = endpoint(connection) + u"/v2/keys/"_s
                        + QString::fromLatin1(QUrl::toPercentEncoding(key, "/"));
    const QRegularExpression dots(u"(^|/)\\.\\.?(/|$)"_s); // which curl would resolve
    const QString asItIs = key.contains(dots) ? u" --path-as-is"_s : QString();
    const QString ttl =
        instance.hasTtl ? u" -d ttl=%1"_s.arg(ttlOf(instance, connection).count()) : QString();
    return curl(connection) + login + asItIs + u" -X PUT "_s + shellQuoted(url)
           + u" \\\n  --data-urlencode "_s
           + shellQuoted(u"value="_s + QString::fromUtf8(document(instance))) + ttl + u'\n';
}

/// This and etcdctl() assign no variables, because fish has another syntax for that.
QString curlV3(const Instance &instance, const ConnectionString &connection)
{
    const QString key = keyIn(Api::V3, instance, connection);
    if (key.isEmpty())
        return {};
    QString token;
    const auto post = [&](const QString &path, const QString &body) {
        return curl(connection) + token + u' ' + shellQuoted(endpoint(connection) + path)
               + u" \\\n  -d "_s + body;
    };
    const auto fieldOf = [](const QString &command, const QString &field) {
        return u"\"$(%1 |\n  sed 's/.*\"%2\":\"\\([^\"]*\\)\".*/\\1/')\""_s.arg(command, field);
    };
    if (!connection.user.isEmpty()) {
        const QString name = QString::fromUtf8(Json::quoted(connection.user));
        const QString login = shellQuoted(u"{\"name\":%1,\"password\":\""_s.arg(name))
                              + u"\"$PASSWORD\""_s + shellQuoted(u"\"}"_s);
        token = u" -H 'Authorization: '"_s
                + fieldOf(post(u"/v3/auth/authenticate"_s, login), u"token"_s);
    }
    const auto base64 = [](const QByteArray &bytes) {
        return QString::fromLatin1(bytes.toBase64());
    };
    const QString put =
        u"{\"key\":\"%1\",\"value\":\"%2\""_s.arg(base64(key.toUtf8()), base64(instance.document));
    if (!instance.hasTtl)
        return post(u"/v3/kv/put"_s, shellQuoted(put + u'}')) + u'\n';
    const QString grant =
        post(u"/v3/lease/grant"_s,
             shellQuoted(u"{\"TTL\":%1}"_s.arg(ttlOf(instance, connection).count())));
    return post(u"/v3/kv/put"_s, shellQuoted(put + u",\"lease\":\""_s) + fieldOf(grant, u"ID"_s)
                                     + shellQuoted(u"\"}"_s))
           + u'\n';
}

QString etcdctl(const Instance &instance, const ConnectionString &connection)
{
    const QString key = keyIn(Api::V3, instance, connection);
    if (key.isEmpty() || !isArgument(key))
        return {};
    QStringList endpoints;
    for (const QUrl &each : connection.endpoints)
        endpoints += each.toString();
    const QString login = connection.user.isEmpty()
                              ? QString()
                              : u" --user %1:\"$PASSWORD\""_s.arg(shellQuoted(connection.user));
    const QString command = u"ETCDCTL_API=3 etcdctl"_s
                            + shellOption(u"--endpoints"_s, endpoints.join(u','))
                            + tlsFlags(connection) + login;
    // "--" ends the options, as a value may begin with a dash
    const QString put = u"-- "_s + shellQuoted(key) + u" \\\n  "_s
                        + shellQuoted(QString::fromUtf8(document(instance))) + u'\n';
    if (!instance.hasTtl)
        return command + u" put "_s + put;
    return u"%1 put \\\n  --lease=\"$(%1 lease grant %2 | cut -d' ' -f2)\" \\\n  "_s.arg(
               command, QString::number(ttlOf(instance, connection).count()))
           + put;
}

/// A connection string with the connection's nodes and the instance's own namespace.
QString registryOf(const Instance &instance, const ConnectionString &connection)
{
    ConnectionString own;
    own.endpoints = connection.endpoints;
    own.discovery = connection.discovery;
    own.nameSpace = instance.nameSpace;
    return own.toString();
}

QString javaScript(const Instance &instance, const ConnectionString &connection)
{
    if (descriptionOf(connection)) // the npm package knows its own registry only
        return {};
    // The code may be pasted into a web page, so < is escaped.
    const auto literal = [](const QByteArray &json) {
        return QString::fromUtf8(plainJson(json)).replace(u'<', u"\\u003c"_s);
    };
    const auto quoted = [&](const QString &text) { return literal(Json::quoted(text)); };
    const QByteArray json = document(instance);
    // JSON is valid JavaScript except for this name, which may have an escaped underscore.
    const bool isLiteral = !json.contains("__proto__") && !json.contains("\\u005");
    return u"const registry = require('etcd-registry')(%1)\n\nregistry.join(%2, %3, err => {\n"
           "  if (err) throw err\n})\n"_s.arg(
               quoted(registryOf(instance, connection)), quoted(instance.service),
               isLiteral ? literal(json)
                         : u"JSON.parse(%1)"_s.arg(quoted(QString::fromUtf8(json))));
}

/// By import, as the values of other registries have what follows from the service.
QString imported(const Instance &instance, const ConnectionString &connection)
{
    const QString text = connection.toString();
    if (descriptionOf(connection)->written.isEmpty() || !isArgument(text))
        return {};
    const QByteArray ttl =
        instance.hasTtl ? QByteArray::number(qint64(ttlOf(instance, connection).count())) : "null";
    Json::Fields line{{u"layout"_s, Json::quoted(connection.layout)}};
    if (!connection.root.isEmpty())
        line.append({u"root"_s, Json::quoted(connection.root)});
    line += Json::Fields{{u"key"_s, Json::quoted(instance.key)},
                         {u"ttl"_s, ttl},
                         {u"document"_s, instance.isText
                                             ? Json::quoted(QString::fromUtf8(instance.document))
                                             : document(instance)}};
    return u"printf '%s\\n' %1 |\n  etcd-registry -e %2 import -\n"_s.arg(
        shellQuoted(QString::fromUtf8(plainJson(Json::object(line)))), shellQuoted(text));
}

QString etcdRegistry(const Instance &instance, const ConnectionString &connection)
{
    if (descriptionOf(connection))
        return imported(instance, connection);
    ConnectionString own = connection;
    own.nameSpace = instance.nameSpace;
    own.ttl = ttlOf(instance, connection);
    own.heartbeat = own.ttl / 2;
    const QString text = own.toString();
    const auto read = ConnectionString::parse(text);
    const bool canBeTold = read && read->nameSpace == own.nameSpace && isArgument(text)
                           && isArgument(instance.service)
                           && !instance.service.startsWith(u'-'); // join takes that for an option
    if (!canBeTold)
        return {};
    return u"printf '%s\\n' %1 |\n  etcd-registry -e %2 join %3 --doc -\n"_s.arg(
        shellQuoted(QString::fromUtf8(document(instance))), shellQuoted(text),
        shellQuoted(instance.service));
}

using TextOf = QString (*)(const Instance &instance, const ConnectionString &connection);

template <TextOf text>
QString unlessBroken(const Instance &instance, const ConnectionString &connection)
{
    return isWhole(instance) ? text(instance, connection) : QString();
}

} // namespace

std::chrono::seconds ttlOf(const Instance &instance, const ConnectionString &connection)
{
    return std::chrono::ceil<std::chrono::seconds>(
        grantedTtl(instance, connection.ttl).value_or(connection.ttl));
}

QString urlToCopy(const Instance &instance)
{
    const QString &url = instance.url;
    QString result;
    for (qsizetype i = 0, size = 0; i < url.size(); i += size) {
        const char32_t character = characterAt(url, i);
        size = QChar::requiresSurrogates(character) ? 2 : 1;
        const QString text = url.sliced(i, size);
        result += isPlain(character) ? text : QString::fromLatin1(QUrl::toPercentEncoding(text));
    }
    return clipboardValue(result);
}

QString keyToCopy(const Instance &instance)
{
    return clipboardValue(instance.key);
}

/// As its owner wrote it, but in one line: a terminal may carry out each line that is pasted,
/// and a tab begins a new cell in a spreadsheet.
QString documentToCopy(const Instance &instance)
{
    const bool isLine = !instance.document.contains('\n') && !instance.document.contains('\r')
                        && !instance.document.contains('\t');
    if (instance.isObject())
        return QString::fromUtf8(isLine ? plainJson(instance.document) : document(instance));
    const QString text = QString::fromUtf8(instance.document);
    return clipboardValue(isLine ? text : QString::fromUtf8(plainJson(Json::quoted(text))));
}

QList<CopyFormat> copyFormats()
{
    return {
        {u"curl-v2"_s, CopyFormatText::tr("curl, v2 API"), &unlessBroken<curlV2>},
        {u"curl-v3"_s, CopyFormatText::tr("curl, v3 API"), &unlessBroken<curlV3>},
        {u"etcdctl"_s, CopyFormatText::tr("etcdctl"), &unlessBroken<etcdctl>},
        {u"javascript"_s, CopyFormatText::tr("JavaScript"), &unlessBroken<javaScript>},
        {u"etcd-registry"_s, CopyFormatText::tr("etcd-registry"), &unlessBroken<etcdRegistry>},
    };
}

} // namespace EtcdRegistry
