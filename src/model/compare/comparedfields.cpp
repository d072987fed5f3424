// SPDX-License-Identifier: MIT
#include "model/compare/comparedfields.h"

#include "base/json.h"
#include "layout/layouts.h"
#include "layout/semantics.h"
#include "model/base/documentdifference.h"

#include <QRegularExpression>

#include <algorithm>
#include <cctype>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {
namespace {

constexpr int maxFlattenedDepth = 12;
constexpr QByteArrayView addressMask("{address}");

bool isPathAtOrBelow(const QString &path, const QString &above, Qt::CaseSensitivity sensitivity)
{
    return path.startsWith(above, sensitivity)
           && (path.size() == above.size() || path[above.size()] == u'.');
}

QStringList declaredAddresses(const LayoutDescription &about)
{
    QList<qsizetype> parts;
    for (const QStringView name : {u"instance", u"address", u"host", u"port", u"url"})
        parts += about.key.indexOf(name);
    parts.removeAll(-1);
    const QList<qsizetype> sources{about.url.field, about.address.field, about.host.field,
                                   about.port.field, about.endpoints.field};
    QStringList paths;
    for (qsizetype i = 0; i < about.fields.size(); ++i) {
        if (sources.contains(i) || parts.contains(about.fields[i].samePart))
            paths += about.fields[i].dottedPath();
    }
    for (const auto &[name, source] : about.keyFields) {
        if (parts.contains(source.part))
            paths += name;
    }
    return paths;
}

QByteArray canonicalScalar(QByteArrayView json)
{
    return json.startsWith('"') && json.contains('\\') ? Json::quoted(Json::text(json))
                                                       : json.toByteArray();
}

/// Keeps the schemes and paths of URLs, and whether a list is empty. Null: nothing is left.
QByteArray withoutAuthorities(QByteArray json)
{
    qsizetype at = json.indexOf("://");
    if (at < 0)
        return json == "[]" ? json : QByteArray();
    for (; at >= 0; at = json.indexOf("://", at)) {
        at += 3;
        qsizetype end = at;
        while (end < json.size() && !QByteArrayView("/?\"\\").contains(json.at(end)))
            ++end;
        json.replace(at, end - at, addressMask);
    }
    return json;
}

/// Replaces each occurrence of `own` that is not part of a longer name or number, with any port.
QByteArray withoutOwn(QByteArray json, QByteArrayView own, QByteArrayView mask)
{
    const auto is = [&json](qsizetype at, int (*test)(int)) {
        return at >= 0 && at < json.size() && test(uchar(json.at(at))) != 0;
    };
    if (own.isEmpty() || json.size() < own.size() || !json.contains('"'))
        return json;
    for (qsizetype at = json.indexOf(own); at >= 0; at = json.indexOf(own, at + 1)) {
        qsizetype end = at + own.size();
        if (is(at - 1, std::isalnum) || is(end, std::isalnum))
            continue;
        if (is(end + 1, std::isdigit) && json.at(end) == ':') {
            for (++end; is(end, std::isdigit);)
                ++end;
        }
        json.replace(at, end - at, mask);
        at += mask.size() - 1;
    }
    return json;
}

/// Empty unless the text is too distinctive to be an ordinary word or number in another field.
QByteArray ifDistinctive(QStringView text, qsizetype minSize)
{
    const bool isName = std::ranges::all_of(
        text, [](QChar c) { return c.isLetterOrNumber() || QStringView(u".:-_[]").contains(c); });
    const bool hasDigit = std::ranges::any_of(text, [](QChar c) { return c.isDigit(); });
    const bool isNumber = std::ranges::all_of(text, [](QChar c) { return c.isDigit(); });
    return isName && !isNumber && text.size() >= minSize && (hasDigit || text.contains(u'.'))
               ? text.toUtf8()
               : QByteArray();
}

} // namespace

ComparedFields::ComparedFields(RegistryId registry, const QStringList &ignored)
    : m_about(descriptionOf(registry))
    , m_sensitivity(m_about ? m_about->sensitivity() : Qt::CaseSensitive)
    , m_ignored(m_about ? ignored + m_about->noise : ignored)
    , m_addresses(m_about ? declaredAddresses(*m_about) : QStringList())
{}

bool ComparedFields::isVersion(int field) const
{
    return name(field).compare("version"_L1, m_sensitivity) == 0;
}

bool ComparedFields::isNestedAddress(int field) const
{
    const QString &path = name(field);
    const auto declares = [&](const QString &address) {
        return isPathAtOrBelow(path, address, m_sensitivity)
               || isPathAtOrBelow(address, path, m_sensitivity);
    };
    return m_fields[size_t(field)].role == Role::Address && path.contains(u'.')
           && !path.endsWith("id"_L1, Qt::CaseInsensitive)
           && std::ranges::none_of(m_addresses, declares);
}

bool ComparedFields::hasSeen(const QString &path) const
{
    return std::ranges::any_of(m_fields, [&](const Field &field) {
        return isPathAtOrBelow(field.name, path, m_sensitivity);
    });
}

ComparedFields::Role ComparedFields::roleOf(const QString &name) const
{
    static const QRegularExpression usualAddress(
        u"(^|\\.)((instance|server|node)?[-_]?id|uuid|pid|sender|host(name)?|ip(list)?|port|"
        "addr(ess)?|url)$"_s,
        QRegularExpression::CaseInsensitiveOption);
    const auto covers = [&](const QString &path) {
        return isPathAtOrBelow(name, path, m_sensitivity);
    };
    const auto overlaps = [&](const QString &path) {
        return covers(path) || isPathAtOrBelow(path, name, m_sensitivity);
    };
    if (std::ranges::any_of(m_ignored, covers))
        return Role::Ignored;
    if (std::ranges::any_of(m_addresses, overlaps) || name.contains(usualAddress))
        return Role::Address;
    return name == "namespace"_L1 || name.endsWith(".namespace"_L1) ? Role::NameSpace : Role::Plain;
}

void ComparedFields::add(Values &values, const QByteArray &path, QByteArray json)
{
    auto found = m_indexes.constFind(path);
    if (found == m_indexes.cend()) {
        const QString name = QString::fromUtf8(path);
        found = decltype(found)(m_indexes.insert(path, count()));
        m_fields.push_back({name, roleOf(name)});
    }
    if (m_fields[size_t(*found)].role != Role::Ignored)
        values.push_back({*found, std::move(json)});
}

void ComparedFields::flatten(Values &values, QByteArray &path, QByteArrayView json, int depth)
{
    const auto descend = [&](QByteArrayView name, QByteArrayView value) {
        const qsizetype size = path.size();
        path.append(depth > 0 ? "." : "").append(name);
        flatten(values, path, value, depth + 1);
        path.truncate(size);
    };
    if (!json.startsWith('{') && !json.startsWith('[')) {
        if (json != "null")
            add(values, path, canonicalScalar(json));
    } else if (depth == maxFlattenedDepth || (depth > 0 && isNamedSecret(json))) {
        add(values, path, Json::compact(json));
    } else if (json.startsWith('{')) {
        std::ignore = Json::forEachField(json, [&](QByteArrayView name, QByteArrayView value) {
            if (name.contains('\\'))
                descend(Json::unescaped(name), value);
            else
                descend(name.sliced(1).chopped(1), value);
        });
    } else {
        QVarLengthArray<QByteArrayView, 8> elements;
        Json::forEachElement(json, [&](QByteArrayView each) { elements.append(each); });
        const bool isNested = std::ranges::any_of(elements, [](QByteArrayView each) {
            return each.startsWith('{') || each.startsWith('[');
        });
        QByteArray list = "["_ba;
        for (qsizetype i = 0; i < elements.size(); ++i) {
            if (isNested)
                descend(QByteArray::number(i), elements[i]);
            else
                list.append(i > 0 ? "," : "").append(canonicalScalar(elements[i]));
        }
        if (!isNested)
            add(values, path, list + ']');
    }
}

ComparedFields::Values ComparedFields::of(const Instance &instance)
{
    constexpr qsizetype usualCount = 12;
    Values values;
    values.reserve(usualCount);
    QByteArray path;
    flatten(values, path, fieldsOf(instance).trimmed(), 0);
    const bool isBroken = instance.problem != Instance::Problem::None;
    if (isBroken || instance.isDrained)
        add(values, stateField, isBroken ? R"("broken")"_ba : R"("drained")"_ba);
    if (isBroken && !instance.isObject())
        add(values, "(value)"_ba, Json::quoted(QString::fromUtf8(instance.document)));
    else if (m_about && m_about->value == LayoutDescription::Value::Text)
        add(values, "url"_ba, Json::quoted(instance.url));

    // A repeated name, or "a.b" beside "a":{"b":...}, gives one field with a list of the values.
    std::ranges::stable_sort(values, {}, &Value::field);
    auto kept = values.begin();
    for (auto each = values.begin(); each != values.end(); ++kept) {
        const auto end =
            std::ranges::upper_bound(each, values.end(), each->field, {}, &Value::field);
        if (end - each > 1) {
            QByteArrayList all;
            std::transform(each, end, std::back_inserter(all), std::mem_fn(&Value::json));
            each->json = '[' + all.join(',') + ']';
        }
        std::iter_swap(kept, std::exchange(each, end));
    }
    values.erase(kept, values.end());
    return values;
}

void ComparedFields::mask(Values &values, const Instance &instance) const
{
    constexpr qsizetype minHostSize = 4, minIdSize = 8;
    const QByteArray host = ifDistinctive(instance.hostname, minHostSize);
    const QByteArray id = ifDistinctive(
        QStringView(instance.key).sliced(instance.key.lastIndexOf(u'/') + 1), minIdSize);
    for (Value &value : values) {
        const Role role = m_fields[size_t(value.field)].role;
        if (role == Role::Address)
            value.masked = withoutAuthorities(value.json);
        else if (role != Role::NameSpace || Json::text(value.json) != instance.nameSpace)
            value.masked = value.json;
        value.masked = withoutOwn(withoutOwn(value.masked, id, "{id}"), host, addressMask);
    }
}

} // namespace EtcdRegistry
