// SPDX-License-Identifier: MIT
#include "layout/keypattern.h"

#include <QCoreApplication>
#include <QRegularExpression>
#include <QUrl>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

struct KeyPatternText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::KeyPattern)
};

static const auto nameSpacePart = "namespace"_L1;
constexpr qsizetype uuidLength = 36;

static QString reversed(QStringView path, QChar from, QChar to)
{
    QStringList labels = path.toString().split(from, Qt::SkipEmptyParts);
    std::ranges::reverse(labels);
    return labels.join(to);
}

Result<KeyPattern> KeyPattern::parse(const QString &whole, Qt::CaseSensitivity sensitivity,
                                     bool needsService)
{
    QString pattern = whole;
    const bool mayLackLast = pattern.endsWith(u']');
    if (mayLackLast)
        pattern.remove(u'[').chop(1);
    static const QHash<QString, Kind> kinds{{{}, Kind::Any},
                                            {u"number"_s, Kind::Number},
                                            {u"hex"_s, Kind::Hex},
                                            {u"uuid"_s, Kind::Uuid},
                                            {u"address"_s, Kind::Address},
                                            {u"encoded"_s, Kind::Encoded},
                                            {u"dashed"_s, Kind::Dashed},
                                            {u"domain"_s, Kind::Domain}};
    static const QRegularExpression part(u"\\{([a-z]+)(\\*?)(?::([a-z]+))?\\}"_s);
    const auto fail = [&](const QString &why) {
        return Error{.code = Error::Code::InvalidArgument, .detail = why.arg(pattern)};
    };
    KeyPattern result;
    result.m_mayLackLast = mayLackLast;
    result.m_sensitivity = sensitivity;
    qsizetype end = 0;
    for (auto match = part.match(pattern); match.hasMatch(); match = part.match(pattern, end)) {
        const auto kind = kinds.constFind(match.captured(3));
        if (kind == kinds.cend())
            return fail(KeyPatternText::tr("%1: the kind of a part must be number, hex, uuid, "
                                           "address, encoded, dashed or domain"));
        const QString before = pattern.sliced(end, match.capturedStart() - end);
        if (before.isEmpty() && !result.m_parts.isEmpty()
            && !(result.m_parts.constLast().isMany && match.capturedEnd() == pattern.size()))
            return fail(KeyPatternText::tr("%1: adjacent parts need a separator"));
        result.m_parts.append({.before = before,
                               .name = match.captured(1),
                               .kind = *kind,
                               .isMany = !match.captured(2).isEmpty() || *kind == Kind::Domain});
        end = match.capturedEnd();
    }
    result.m_behind = pattern.sliced(end);
    if (std::ranges::count(result.m_parts, true, &Part::isMany) > 1)
        return fail(KeyPatternText::tr("%1: only one part may have several segments"));
    if (needsService && result.indexOf(u"service") < 0)
        return fail(KeyPatternText::tr("%1: the part {service} is missing"));
    const auto isGarbled = [](const QString &between) {
        return between.contains(u'{') || between.contains(u'}');
    };
    if (isGarbled(result.m_behind) || std::ranges::any_of(result.m_parts, isGarbled, &Part::before))
        return fail(KeyPatternText::tr("%1: a part must be {name}, {name*} or {name:kind}"));
    return result;
}

qsizetype KeyPattern::indexOf(QStringView name) const
{
    const auto found = std::ranges::find(m_parts, name, &Part::name);
    return found == m_parts.cend() ? -1 : found - m_parts.cbegin();
}

bool KeyPattern::fits(const Part &part, QStringView value)
{
    if (value.isEmpty())
        return part.isMany && part.name == nameSpacePart;
    if (!part.isMany && value.contains(u'/'))
        return false;
    const auto isDigit = [](QChar c) { return c >= u'0' && c <= u'9'; };
    const auto isHex = [&](QChar c) { return isDigit(c) || (c >= u'a' && c <= u'f'); };
    switch (part.kind) {
    case Kind::Number:
        return std::all_of(value.begin(), value.end(), isDigit);
    case Kind::Hex:
        return std::all_of(value.begin(), value.end(), isHex);
    case Kind::Uuid:
        return value.size() == uuidLength && value.count(u'-') == 4;
    case Kind::Address: {
        const auto port = value.sliced(value.lastIndexOf(u':') + 1);
        return port.size() < value.size() - 1 && !port.isEmpty()
               && std::all_of(port.begin(), port.end(), isDigit);
    }
    case Kind::Any:
    case Kind::Encoded:
    case Kind::Dashed:
    case Kind::Domain:
        return true;
    }
    return true;
}

bool KeyPattern::match(QStringView key, Parts &parts) const
{
    if (!key.endsWith(m_behind, m_sensitivity))
        return false;
    QStringView rest = key.chopped(m_behind.size());
    parts.resize(m_parts.size());
    qsizetype first = 0;
    for (; first < m_parts.size() && !m_parts[first].isMany; ++first) {
        if (!rest.startsWith(m_parts[first].before, m_sensitivity))
            return false;
        rest = rest.sliced(m_parts[first].before.size());
        const bool isLast = first + 1 == m_parts.size();
        const auto end =
            isLast ? rest.size() : rest.indexOf(m_parts[first + 1].before, 0, m_sensitivity);
        if (end < 0 && m_mayLackLast && first + 2 == m_parts.size()) {
            parts.last() = {};
            parts[first] = rest;
            return fits(m_parts[first], rest);
        }
        if (end < 0 || !fits(m_parts[first], rest.first(end)))
            return false;
        parts[first] = rest.first(end);
        rest = rest.sliced(end);
    }
    if (first == m_parts.size())
        return rest.isEmpty();
    // What may have several segments is what the parts behind it leave.
    for (qsizetype last = m_parts.size() - 1; last > first; --last) {
        // Without the -1 Qt 6.4 may find what stands behind the view.
        const qsizetype skipped = m_parts[last].kind == Kind::Uuid ? uuidLength : 0;
        static const QRegularExpression digits(uR"((?<=[^\d.:])[\d.:]+$)"_s);
        const auto at =
            m_parts[last].before.isEmpty() ? rest.indexOf(digits)
            : rest.size() <= skipped
                ? -1
                : rest.chopped(skipped).lastIndexOf(m_parts[last].before, -1, m_sensitivity);
        const bool isWithoutNameSpace = at < 0 && last == first + 1 && first == 0;
        if (at < 0 && !isWithoutNameSpace)
            return false;
        parts[last] = isWithoutNameSpace ? rest : rest.sliced(at + m_parts[last].before.size());
        if (!fits(m_parts[last], parts[last]))
            return false;
        rest = rest.first(std::max<qsizetype>(at, 0));
    }
    if (!rest.isEmpty() && !rest.startsWith(m_parts[first].before, m_sensitivity))
        return false;
    parts[first] = rest.isEmpty() ? rest : rest.sliced(m_parts[first].before.size());
    return fits(m_parts[first], parts[first]);
}

QString KeyPattern::textOf(qsizetype part, QStringView inKey) const
{
    switch (m_parts[part].kind) {
    case Kind::Encoded:
        return QUrl::fromPercentEncoding(inKey.toUtf8());
    case Kind::Domain:
        return reversed(inKey, u'/', u'.');
    default:
        return inKey.toString();
    }
}

QString KeyPattern::make(const Values &values) const
{
    QString key;
    for (const Part &part : m_parts) {
        const QString value = values.value(part.name);
        if (!(key.isEmpty() && part.before == "/"_L1)) // behind a namespace that there is not
            key += part.before;
        if (value.isEmpty() && part.isMany && part.name == nameSpacePart
            && !values.value(u"service"_s).isEmpty())
            continue;
        if (value.isEmpty())
            return key;
        key += part.kind == Kind::Encoded  ? QString::fromLatin1(QUrl::toPercentEncoding(value))
               : part.kind == Kind::Dashed ? QString(value).replace(u'/', u'-')
               : part.kind == Kind::Domain ? reversed(value, u'.', u'/')
                                           : value;
    }
    return key + m_behind;
}

QString KeyPattern::shape() const
{
    QString shape;
    for (const Part &part : m_parts)
        shape += part.before + u'*';
    return shape + m_behind;
}

int KeyPattern::strictness() const
{
    const auto isWord = [](const QString &between) {
        return !between.isEmpty() && between != "/"_L1;
    };
    int strictness = isWord(m_behind);
    for (const Part &part : m_parts) // any segments may be a domain
        strictness +=
            isWord(part.before)
            + (part.kind != Kind::Any && part.kind != Kind::Dashed && part.kind != Kind::Domain);
    return strictness;
}

} // namespace EtcdRegistry
