// SPDX-License-Identifier: MIT
#include "layout/allowlist.h"

#include "base/secrets.h"
#include "layout/addresssearch.h"
#include "layout/entryreader.h"
#include "layout/layouts.h"
#include "layout/semantics.h"

#include <QUrl>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

constexpr int maxLocationDepth = 8; ///< that of Json::flattened()

static bool isContainerType(LayoutDescription::Type type)
{
    using enum LayoutDescription::Type;
    return type == Object || type == Array || type == Strings || type == Texts;
}

AllowList::AllowList(RegistryId registry, const QStringList &further)
    : m_about(descriptionOf(registry))
    // A recorder can take over the history of a layout whose file it lacks.
    , m_searchesAddress(m_about ? m_about->searchesAddress() || m_about->isMinimal
                                : registry.layout() != "native"_L1)
{
    if (m_about) {
        allowFieldsOf(*m_about);
    } else {
        for (const QString &name : {u"name"_s, u"port"_s, u"protocol"_s})
            allow(name, false, Qt::CaseSensitive);
        for (const QString &name : {u"hostname"_s, u"host"_s, u"url"_s})
            allow(name, true, Qt::CaseSensitive);
    }
    for (const QString &path : further) {
        allow(path, false, Qt::CaseInsensitive);
        allow(path + ".*"_L1, false, Qt::CaseInsensitive);
    }
}

void AllowList::allow(const QString &path, bool isAddress, Qt::CaseSensitivity sensitivity)
{
    if (!path.isEmpty())
        m_rules.append({path.split(u'.'), isAddress, sensitivity});
}

void AllowList::allowFieldsOf(const LayoutDescription &about)
{
    const auto pathOf = [&about](qsizetype field) {
        return field < 0 ? QString() : about.fields[field].dottedPath();
    };
    for (const auto *each : {&about.url, &about.address, &about.host, &about.http})
        allow(pathOf(each->field), true, about.sensitivity());
    QStringList read = about.siblings + about.maxLag.keys();
    read << about.weight.path << about.drain.path << about.signOfLife << about.leader
         << pathOf(about.port.field) << pathOf(about.protocol.field) << pathOf(about.markerField)
         << pathOf(about.servicesField) << pathOf(about.dns ? about.dns->strip.field : -1);
    if (const QString list = pathOf(about.endpoints.field); !list.isEmpty()) {
        allow(list, true, about.sensitivity());
        allow(list + ".*"_L1, true, about.sensitivity());
        read << list + ".*.port"_L1 << list + ".*.protocol"_L1;
    }
    for (const auto &[name, source] : about.keyFields)
        read += name;
    for (const LayoutDescription::Rule &rule : about.drained) {
        for (const LayoutDescription::Rule::Condition &condition : rule.conditions)
            read += pathOf(condition.field);
        read += rule.present;
    }
    QStringList columns = about.columns.value_or(about.commonFields());
    for (const LayoutDescription::Field &field : about.fields) {
        // What is in a field of any type is the application's, and the layout does not read it.
        if (isContainerType(field.type))
            columns.removeAll(field.dottedPath());
        else if (field.type != LayoutDescription::Type::Any || field.samePart >= 0)
            read += field.dottedPath();
    }
    for (const QString &path : std::as_const(read))
        allow(path, false, about.sensitivity());
    for (const QString &path : std::as_const(columns))
        allow(path, false, Qt::CaseInsensitive);
}

/// What is allowed of the value at a path. Null: nothing.
QByteArray AllowList::kept(QByteArrayView json, const QStringList &path, int depth,
                           bool isInList) const
{
    bool isAllowed = false, isAddress = false, hasAllowedParts = false;
    for (const Rule &rule : m_rules) {
        const auto matches = [&rule](const QString &step, const QString &wanted) {
            return wanted == u'*' ? std::ranges::all_of(step, [](QChar c) { return c.isDigit(); })
                                  : step.compare(wanted, rule.sensitivity) == 0;
        };
        if (rule.path.size() < path.size()
            || !std::equal(path.begin(), path.end(), rule.path.begin(), matches))
            continue;
        (rule.path.size() > path.size() ? hasAllowedParts : isAllowed) = true;
        isAddress |= rule.isAddress && rule.path.size() == path.size();
    }
    if (json.startsWith('{')) {
        Json::Fields fields;
        const auto add = [&](QByteArrayView literal, QByteArrayView each) {
            const QString name = Json::text(literal);
            if (const QByteArray value = kept(each, path + name.split(u'.'), depth + 1, isInList);
                !value.isNull())
                fields.append({name, value});
        };
        const bool opens = hasAllowedParts || (!isInList && depth < maxLocationDepth);
        return opens && Json::forEachField(json, add) && !fields.isEmpty() ? Json::object(fields)
                                                                           : QByteArray();
    }
    if (json.startsWith('[')) {
        if (!hasAllowedParts)
            return {};
        QByteArrayList elements;
        int index = 0;
        Json::forEachElement(json, [&](QByteArrayView each) {
            const QByteArray value =
                kept(each, path + QStringList{QString::number(index++)}, depth + 1, true);
            if (!value.isNull()) // at the same index
                elements << QByteArrayList(index - 1 - elements.size(), "null") << value;
        });
        return elements.isEmpty() && index > 0 ? QByteArray()
                                               : QByteArray('[' + elements.join(',') + ']');
    }
    const QString name = path.constLast().toLower();
    if (!isAllowed && (isInList || (locationRank(name) < 0 && name != "version"_L1)))
        return {};
    const QString text = Json::text(json);
    if (!isSingleValue(json)) { // such as Dubbo's list of endpoints
        const QByteArray inner = kept(text.trimmed().toUtf8(), path, depth, true);
        return inner.isNull() ? inner : Json::quoted(QString::fromUtf8(inner));
    }
    return json.startsWith('"') && (isAddress || text.contains("://"_L1))
               ? Json::quoted(publicAddress(text))
               : json.toByteArray();
}

QByteArray AllowList::keptOf(const Instance &instance, const QByteArray &object) const
{
    AllowList list = *this;
    if (m_searchesAddress) {
        const FoundAddress found = findAddress(
            m_about ? keyBelowRoot(*m_about, instance) : QStringView(), instance.document);
        if (!m_about || found.text == instance.url) {
            list.allow(found.hostField.mid(1).replace(u'/', u'.'), true, Qt::CaseSensitive);
            list.allow(found.portField.mid(1).replace(u'/', u'.'), false, Qt::CaseSensitive);
        }
    }
    const Result<Json::Fields> all = Json::fields(object);
    const QByteArray allowed = all ? list.kept(Json::object(*all), {}, 0, false) : QByteArray();
    return allowed.isNull() ? "{}"_ba : maskValue(allowed);
}

QByteArray AllowList::fields(const Instance &instance) const
{
    return keptOf(instance, fieldsOf(instance));
}

QByteArray AllowList::value(const Instance &instance) const
{
    if (instance.isObject())
        return keptOf(instance, instance.document);
    if (!m_about)
        return m_searchesAddress ? publicAddress(findAddress({}, instance.document).text).toUtf8()
                                 : QByteArray();
    if (m_about->value == LayoutDescription::Value::Query) {
        QByteArrayList items;
        for (const Json::Fields allowed = Json::fields(fields(instance)).value();
             const auto &[name, value] : allowed) {
            if (std::ranges::count(m_about->keyFields, name,
                                   [](const auto &each) { return each.first; })
                == 0)
                items += QUrl::toPercentEncoding(name) + '='
                         + QUrl::toPercentEncoding(Json::text(value), "*");
        }
        return items.join('&');
    }
    // Of any other value only the address is read, and not even that if the key has it.
    if (instance.problem != Instance::Problem::None
        || layoutOf(instance.registry).decode({.key = instance.key}, instance.api, {}).url
               == instance.url)
        return {};
    const QString address = m_searchesAddress ? instance.url : QString::fromUtf8(instance.document);
    return maskValue(publicAddress(address).toUtf8());
}

qsizetype locationRank(const QString &name)
{
    static const QStringList locations{u"node"_s,       u"nodename"_s, u"node_name"_s, u"rack"_s,
                                       u"zone"_s,       u"az"_s,       u"dc"_s,        u"idc"_s,
                                       u"datacenter"_s, u"region"_s};
    return locations.indexOf(name);
}

bool isSingleValue(QByteArrayView json)
{
    const auto opens = [](QByteArrayView text) {
        return text.startsWith('{') || text.startsWith('[');
    };
    if (!json.startsWith('"'))
        return !opens(json);
    const QByteArray inner = Json::unescaped(json).trimmed();
    return !opens(inner) || Json::fault(inner);
}

QString publicAddress(const QString &address)
{
    // A password may contain anything, so an @ ends a login unless a complete host precedes it.
    static const QRegularExpression login(
        uR"(^((?:[\w+.:-]+://)?+)(?!unix:|(?:tcp[46]?|udp|unix|https?|grpc|quic|kcp|wss?)@|)"
        uR"((?:\[[^\]]*\]|[\w.-]*)(?::\d+)?[/?#;,]).*@)"_s,
        QRegularExpression::DotMatchesEverythingOption);
    static const QRegularExpression rest(uR"([?#;\s]|%3[Ff])"_s);
    const auto bare = [](const QString &text) {
        return withoutLogin(text).replace(login, u"\\1"_s);
    };
    const QString list = bare(address.trimmed());
    const QStringList all = list.left(list.indexOf(rest)).split(u',');
    QString result = all.first();
    for (const QString &each : all.sliced(1)) {
        if (const FoundAddress further = parsedAddress(bare(each)); !further.port.isEmpty())
            result += u',' + further.text;
    }
    return result;
}

QString publicKey(const QString &key, Api api, qint64 createRevision)
{
    static const QRegularExpression query(uR"((?i)(\?|%3F)[^/]*)"_s);
    static const QRegularExpression pair(u"(?i)=|%3D"_s);
    static const QRegularExpression login(uR"((?i)(://|%3A%2F%2F)[^/]*(?:@|%40))"_s);
    const QRegularExpressionMatch match = query.match(key);
    if (!match.captured().contains(pair))
        return key;
    return key.first(match.capturedStart()).replace(login, u"\\1"_s) + match.captured(1)
           + (match.captured(1) == u'?' ? "created="_L1 : "created%3D"_L1)
           + QString::number(api == Api::V3 ? createRevision : 0) + key.sliced(match.capturedEnd());
}

} // namespace EtcdRegistry
