// SPDX-License-Identifier: MIT
#include "layout/addresssearch.h"

#include "layout/layout.h"

#include <QHostAddress>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {
namespace {

bool hasIpHost(const FoundAddress &address)
{
    return address.text.startsWith(u'[')
           || (address.host.count(u'.') == 3 && !QHostAddress(address.host).isNull());
}

FoundAddress withFoundPort(const FoundAddress &address, const QString &port)
{
    const bool lacksPort = address.port.isEmpty() && !address.host.isEmpty()
                           && (address.text.endsWith(address.host) || address.text.endsWith(u']'));
    return lacksPort && port.toUShort() > 0
               ? FoundAddress{address.text + u':' + port, address.host, port}
               : address;
}

/// Whether a field is the first in a list of ports for one protocol, as in /ports/tcp/0.
bool isListedPort(const QString &path)
{
    static const QRegularExpression listed(u"/ports/[^/]+/0$"_s,
                                           QRegularExpression::CaseInsensitiveOption);
    return path.contains(listed);
}

/// The port beside a field, or else any. A field that is named just "port" wins, and a list loses.
Json::Field portBeside(const QString &path, const Json::Fields &fields)
{
    static const QRegularExpression portName(u"port$|/ports?/[^/]+$"_s,
                                             QRegularExpression::CaseInsensitiveOption);
    const QString parent = path.first(path.lastIndexOf(u'/') + 1);
    Json::Field port;
    int best = -1;
    for (const Json::Field &field : fields) {
        if (Json::text(field.value).remove(u':').toUShort() == 0)
            continue;
        const bool isNamedPort = field.name.endsWith("/port"_L1, Qt::CaseInsensitive);
        const int rank = field.name.contains(portName)
                             ? 1 + (field.name.startsWith(parent) ? 2 : 0) + (isNamedPort ? 1 : 0)
                         : isListedPort(field.name) ? 0
                                                    : -1;
        if (rank > best) {
            best = rank;
            port = field;
        }
    }
    return port;
}

/// The address that the fields advertise to clients, completed from `found`; else `found`.
FoundAddress advertisedOr(const FoundAddress &found, const Json::Fields &fields)
{
    static const QRegularExpression name(
        uR"(/(?:(?:g?rpc|http|service)[-_]?)?advertised?[-_./]?(?:(?:client|g?rpc|http)[-_]?)?)"
        uR"((?:(port)|(addr|address|addresse|host|host_?name|ip|ur[li]|endpoint|listener))?s?(?:/0)?$)"_s,
        QRegularExpression::CaseInsensitiveOption);
    FoundAddress address;
    Json::Field port;
    for (const Json::Field &field : fields) {
        // The first match compiles the expression, which a short command would notice.
        if (!field.name.contains("advertise"_L1, Qt::CaseInsensitive))
            continue;
        const QRegularExpressionMatch match = name.match(field.name);
        if (!match.hasMatch())
            continue;
        const FoundAddress each = parsedAddress(Json::text(field.value));
        // A field that is only called "advertise" may be a switch.
        const bool isHost =
            match.hasCaptured(2) || each.text != each.host || each.host.contains(u'.');
        if (match.hasCaptured(1) && Json::text(field.value).toUShort() > 0)
            port = field;
        else if (isHost && address.text.isEmpty() && !each.host.isEmpty()
                 && each.host != "0.0.0.0"_L1 && each.host != "[::]"_L1)
            address = {each.text, each.host, each.port, field.name};
    }
    if (address.text.isEmpty())
        return found;
    if (!address.port.isEmpty() || address.text.contains("://"_L1))
        return address;
    if (port.name.isEmpty())
        port = {found.portField.isEmpty() ? found.hostField : found.portField,
                found.port.toLatin1()};
    const FoundAddress whole = withFoundPort(address, Json::text(port.value));
    const qsizetype scheme = found.text.indexOf("://"_L1);
    return {found.text.first(scheme < 0 ? 0 : scheme + 3) + whole.text, whole.host, whole.port,
            address.hostField, whole.port.isEmpty() ? QString() : port.name};
}

Json::Fields leavesOf(const QByteArray &json, bool wantsAll)
{
    const qsizetype maxFields = wantsAll ? 2000 : 200;
    const qsizetype maxDepth = wantsAll ? 16 : 5;
    Json::Fields all{{{}, json.trimmed()}};
    Json::Fields leaves;
    for (qsizetype i = 0; i < std::min(all.size(), maxFields); ++i) {
        const Json::Field each = all.at(i);
        if (each.name.count(u'/') > maxDepth)
            break;
        if (i == 0 || each.value.startsWith('{')) {
            const Result<Json::Fields> inner = Json::fields(each.value);
            for (qsizetype j = 0; inner && j < inner->size(); ++j) {
                const auto &[name, value] = inner->at(j);
                all.append(
                    {each.name + (wantsAll ? pointerStep(name) : QString(u'/' + name)), value});
            }
        } else if (each.value.startsWith('[')) {
            Json::forEachElement(each.value, [&, first = all.size()](QByteArrayView element) {
                if (const qsizetype index = all.size() - first; wantsAll || index == 0)
                    all.append({each.name + u'/' + QString::number(index), element.toByteArray()});
            });
        } else if (each.value != "null" && each.value != "true" && each.value != "false") {
            leaves += each;
        }
    }
    return leaves;
}

} // namespace

FoundAddress parsedAddress(const QString &text)
{
    static const QRegularExpression form(
        uR"(^(\w[\w+.-]*:///?(?:[^/\s]*@)?)?(\[[\w:.%]+\]|[\w.-]*)(?::(\d{2,5}))?(?(1)(?:[/?]\S*)?)$)"_s);
    const QRegularExpressionMatch match = form.match(text);
    if (!match.hasMatch())
        return QHostAddress(text).isNull() ? FoundAddress()
                                           : FoundAddress{Layout::addressOf(text, {}), text, {}};
    bool isNumber = false; // as in the time 12:30
    match.captured(2).toDouble(&isNumber);
    return isNumber || match.captured(3).toInt() > 65535
               ? FoundAddress()
               : FoundAddress{text, match.captured(2), match.captured(3)};
}

FoundAddress addressInKey(const QString &key)
{
    static const QRegularExpression ip(
        uR"((?<!\d)((?:\d{1,3}\.){3}\d{1,3}|localhost)(?:[-:_/](\d{2,5}))?(?![[:alnum:].]))"_s);
    static const QRegularExpression named(uR"((?:^|[/@])((?:\[[\w:.%]+\]|[\w.-]+):\d+)(?:/|$))"_s);
    const QRegularExpressionMatch match = ip.match(key);
    return match.hasMatch() ? withFoundPort(parsedAddress(match.captured(1)), match.captured(2))
                            : parsedAddress(named.match(key).captured(1));
}

FoundAddress withPort(const FoundAddress &address, const QString &port)
{
    const QString number = port.section(u':', -1);
    if (address.text.isEmpty() || number.toUShort() == 0)
        return address;
    // The host of a URL may also occur in its login or path.
    static const QRegularExpression authority(
        uR"(^((?:[^/]*://(?:[^/]*@)?)?(?:\[[^\]]*\]|[^:/?]*))(?::\d+)?)"_s);
    return {QString(address.text).replace(authority, "\\1:"_L1 + number), address.host, number};
}

QString pointerStep(const QString &name)
{
    return u'/' + QString(name).replace(u'~', "~0"_L1).replace(u'/', "~1"_L1);
}

QStringList pointerNames(const QString &pointer)
{
    QStringList names = pointer.section(u'/', 1).split(u'/');
    return names.replaceInStrings(u"~1", u"/").replaceInStrings(u"~0", u"~");
}

Json::Fields leafFields(const QByteArray &json)
{
    return leavesOf(json, false);
}

Json::Fields allLeafFields(const QByteArray &json)
{
    return leavesOf(json, true);
}

FoundAddress findAddress(QStringView key, const QByteArray &value)
{
    constexpr qsizetype maxTextSize = 500;
    static const QRegularExpression addressName(
        uR"((addr|address|addresse|ur[li]|endpoint|host|host_?(name|port)|ip|ip_?port|ipv[46]|)"
        uR"(server|target|listen|/grpc|/https?|/rpc)s?(/0)?$)"_s,
        QRegularExpression::CaseInsensitiveOption);
    static const QRegularExpression otherPurpose(
        u"health|check|metric|admin|debug|remote|callback|/db|database|redis|mysql|etcd|proxy"_s,
        QRegularExpression::CaseInsensitiveOption);
    static const QRegularExpression delimiter(uR"([\s,;|#"']+)"_s);

    FoundAddress found;
    // Of equal candidates the first counts. A host name is often only a label.
    auto consider = [&found, best = -1](const FoundAddress &bare, const QString &hostField,
                                        const Json::Field &port) mutable {
        const QString number = Json::text(port.value).remove(u':');
        const FoundAddress each = withFoundPort(bare, number);
        const bool hasPortField = each.port != bare.port;
        const bool isExplicit = hasIpHost(bare) || !bare.port.isEmpty();
        // Listed ports are those that the process has opened, and machines share external
        // addresses.
        const bool isInternal = hasPortField && isListedPort(port.name)
                                && hostField.contains("internal"_L1, Qt::CaseInsensitive);
        const int rank = (each.port.isEmpty() ? 0 : 8) + (each.host.isEmpty() ? 0 : 4)
                         + (isInternal ? 2 : 0) + (isExplicit ? 1 : 0);
        if (each.text.isEmpty() || rank <= best)
            return false;
        best = rank;
        found = {each.text, each.host, each.port, hostField, hasPortField ? port.name : QString()};
        return true;
    };
    Json::Fields fields = leafFields(value);
    if (fields.isEmpty() && value.size() <= maxTextSize) {
        static const QRegularExpression pair(uR"((?:^|[\s,;&])(\w+)=([^\s,;&]+))"_s);
        for (const QRegularExpressionMatch &match : pair.globalMatch(QString::fromUtf8(value)))
            fields.append({u'/' + match.captured(1), Json::quoted(match.captured(2))});
        if (value.toUShort() >= 80) // smaller numbers are more likely weights
            fields.append({u"/port"_s, value.trimmed()});
        const QStringList words = QString::fromUtf8(value).split(delimiter, Qt::SkipEmptyParts);
        for (const QString &word : words) {
            if (const FoundAddress each = parsedAddress(word);
                each.text != each.host || hasIpHost(each))
                consider(each, {},
                         {{}, words.size() == 2 ? Json::quoted(words.last()) : QByteArray()});
        }
    }
    fields.removeIf([](const Json::Field &field) { return field.name.contains(otherPurpose); });
    for (const Json::Field &field : std::as_const(fields)) {
        if (field.name.contains(addressName))
            consider(parsedAddress(Json::text(field.value)), field.name,
                     portBeside(field.name, fields));
    }
    if (consider(addressInKey(key.toString()), {}, portBeside({}, fields)))
        found.isInKey = true;
    for (qsizetype i = 0; i < fields.size() && found.text.isEmpty(); ++i) { // under any other name
        if (const FoundAddress each = parsedAddress(Json::text(fields.at(i).value));
            hasIpHost(each) && !each.port.isEmpty())
            found = {each.text, each.host, each.port, fields.at(i).name};
    }
    return advertisedOr(found, fields);
}

} // namespace EtcdRegistry
