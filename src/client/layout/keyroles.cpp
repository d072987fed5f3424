// SPDX-License-Identifier: MIT
#include "layout/keyroles.h"

#include "base/jsonpath.h"
#include "layout/lockkeys.h"

#include <QRegularExpression>
#include <QUuid>

#include <array>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {
namespace {

using KeyRole = KeyRoles::Role;
using KeySegments = QList<KeyRoles::Segment>;

constexpr auto registryWords =
    "(?:micro)?services?|svcs?|srv|reg|registry|register|registrations?|discovery|naming"_L1;
constexpr auto idForms =
    R"(\d+|[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}|(?=.*\d)[\da-f]{8,}|)"
    R"((?=(?:[a-z]*\d){3})[a-z\d]{16,}|(?:\d+\.){3}\d+(?::\d+)?|localhost:\d+)"_L1;
constexpr auto versionForms =
    R"(v\d+(?:\.\d+)*(?:-\w+)?|\d+(?:\.\d+){1,2}(?:-[a-z]\w*)?|latest|stable|canary)"_L1;

QRegularExpression fullMatch(const QString &pattern)
{
    return QRegularExpression(QRegularExpression::anchoredPattern(pattern),
                              QRegularExpression::CaseInsensitiveOption);
}

enum class SegmentKind { Registry, Group, Attribute, Environment, Version, Id, Name };

SegmentKind segmentKind(const QString &text)
{
    // One group for each kind, in their order
    static const QRegularExpression kinds = fullMatch(
        uR"((%1)|((?:node|instance|endpoint|provider|member|server|host|peer|replica|upstream)s?|)"
        uR"(backends|workers|apps|online|alive|list|g?rpc|https?|tcp|)|(addr|address|url|ip|info|meta|data)|)"
        uR"((prod|production|dev|development|test|testing|stage|staging|qa|uat|local|default)|)"
        uR"((%2)|(%3|.*:\d+|.*://.*))"_s.arg(registryWords, versionForms, idForms));
    const QRegularExpressionMatch match = kinds.match(text);
    return match.hasMatch() ? SegmentKind(match.lastCapturedIndex() - 1) : SegmentKind::Name;
}

KeySegments keySegments(const QString &key)
{
    static const QRegularExpression finalUrl(uR"(/\w+://[^/]+:\d+)"_s);
    static const QRegularExpression flat = fullMatch(u"(%1)([-_:.])([^/]+)"_s.arg(registryWords));
    static const QRegularExpression dotted =
        fullMatch(uR"(([a-z][\w-]*)\.([a-z][\w-]*)\.((?!v\d)[a-z][a-z_-]*\d+(?:\.[a-z]+)?))"_s);
    if (const QRegularExpressionMatch match = dotted.match(key); match.hasMatch())
        return {{{}, match.captured(1)}, {u"."_s, match.captured(2)}, {u"."_s, match.captured(3)}};
    if (const QRegularExpressionMatch match = flat.match(key); match.hasMatch())
        return {{{}, match.captured(1)}, {match.captured(2), match.captured(3)}};
    const qsizetype url = key.indexOf(finalUrl);
    QStringList texts = key.left(url).split(u'/');
    if (url >= 0)
        texts += key.sliced(url + 1);
    KeySegments segments;
    for (const QString &text : std::as_const(texts))
        segments.append({segments.isEmpty() ? QString() : u"/"_s, text});
    return segments;
}

/// Splits "orders:1.0", or "orders-7" at the end of a key, into name, separator and the rest.
QRegularExpressionMatch nameAndSuffix(const QString &text, bool isLast)
{
    static const QRegularExpression id = fullMatch(u"(.+?)([-_.:@#|])(%1)"_s.arg(idForms));
    static const QRegularExpression version = fullMatch(u"(.+?)([:@#])(%1)"_s.arg(versionForms));
    static const QRegularExpression bare = fullMatch(idForms + uR"(|[a-z][\w.-]*[a-z]:\d{4,5})"_s);
    static const QRegularExpression joined = fullMatch(uR"((.*[a-z])()((?:\d+\.){3}\d+:\d+))"_s);
    if (const QRegularExpressionMatch match = joined.match(text); isLast && match.hasMatch())
        return match;
    return text.contains(bare) ? QRegularExpressionMatch() : (isLast ? id : version).match(text);
}

/// Such as i-1 or pod7.
bool isNumberedNode(const QString &text)
{
    static const QRegularExpression node =
        fullMatch(uR"((?:n|i|id|node|host|instance|server|pod)[-_]?\d+)"_s);
    return text.contains(node);
}

/// Whether the key ends like n1/orders or 10.0.0.1/orders, directly below its root.
bool hasInstanceFirst(const KeySegments &segments, qsizetype last)
{
    static const QRegularExpression word = fullMatch(u"[a-z][a-z_.-]{2,}"_s);
    const QString before = segments.value(last - 1).text;
    return (isNumberedNode(before) || isGeneratedId(before)) && segments[last].text.contains(word)
           && segmentKind(segments[last].text) == SegmentKind::Name
           && hasRegistryWord(segments.value(last - 2).text)
           && !hasRegistryWord(segments.value(last - 3).text);
}

/// The segment with the service's name, up to `last`; -1: only the value has it. `isExplicit`: the
/// field that has `declared` says that it is the service's name.
qsizetype serviceSegment(const KeySegments &segments, qsizetype last, const QString &declared,
                         bool isExplicit, const QString &host)
{
    using enum SegmentKind;
    const auto nameAt = [&](qsizetype i) {
        const QRegularExpressionMatch match = nameAndSuffix(segments[i].text, i == last);
        return match.hasMatch() ? match.captured(1) : segments[i].text;
    };
    const auto hasDigit = [](const QString &text) {
        return std::ranges::any_of(text, [](QChar c) { return c.isDigit(); });
    };
    const qsizetype first = segments.first().text.isEmpty() ? 1 : 0;
    qsizetype parent = -1;
    for (qsizetype i = last - 1; i >= first; --i) {
        if (!declared.isEmpty() && nameAt(i) == declared)
            return i;
        // In services/test/1, the service is "test".
        const bool isOnlyChoice = i > 0 && i == last - 1 && segmentKind(nameAt(i - 1)) == Registry
                                  && hasDigit(segments[last].text);
        if (parent < 0 && (segmentKind(nameAt(i)) == Name || isOnlyChoice)
            && (nameAt(i) != host || !hasDigit(host)))
            parent = i;
    }
    const SegmentKind before = last > first ? segmentKind(nameAt(last - 1)) : Registry;
    const QString name = nameAt(last);
    constexpr qsizetype minIdLength = 8; // "web-1" may be a host, but "web-10.0.0.1:80" is not
    const bool isLikeService = !hasDigit(segments[last].text)
                               || (parent < 0 && segments[last].text.contains(u'@'))
                               || segments[last].text.size() > name.size() + minIdLength;
    const bool parentMayBeRoot = parent < 0 || (parent == first && before != Group);
    if (segmentKind(name) == Name && (parent < 0 || name != nameAt(parent))
        && !(isExplicit && name != declared && isNumberedNode(segments[last].text))
        && (before == Registry || (isLikeService && (parentMayBeRoot || name == declared))))
        return last;
    if (!declared.isEmpty() && (before == Registry || (parentMayBeRoot && !hasDigit(declared))))
        return -1;
    if (!declared.isEmpty() && segments[last].text.startsWith(declared + u'-'))
        return -1;
    return parent >= 0 ? parent : std::min(last, std::max(first, last - 1));
}

KeyRoles::Rivalry rivalryOf(const QString &segment, const QString &declared)
{
    using enum KeyRoles::Rivalry;
    if (segment == declared)
        return None;
    const auto folded = [](const QString &text) {
        return text.toLower().removeIf([](QChar c) { return !c.isLetterOrNumber(); });
    };
    const QString a = folded(segment), b = folded(declared);
    constexpr qsizetype stemSize = 4;
    if (a.contains(b) || b.contains(a) || isStructuralWord(declared))
        return Alias;
    return b.contains(a.left(stemSize)) ? Similar : Unrelated;
}

/// The index of the first segment below the root.
qsizetype rootSegments(const KeySegments &segments)
{
    qsizetype count = 0;
    while (count + 1 < segments.size() && segments[count].role == KeyRole::Fixed
           && segments[count + 1].separator == u'/')
        ++count;
    return count;
}

} // namespace

bool hasRegistryWord(const QString &text)
{
    static const QRegularExpression word(
        u"(?<![a-z])(?:%1|instances|backends|upstreams?)(?![a-z])"_s.arg(registryWords),
        QRegularExpression::CaseInsensitiveOption);
    return text.contains(word);
}

bool isStructuralWord(const QString &text)
{
    const SegmentKind kind = segmentKind(text);
    return kind == SegmentKind::Group || kind == SegmentKind::Version;
}

bool isGeneratedId(const QString &text)
{
    return segmentKind(text) == SegmentKind::Id;
}

KeyRoles KeyRoles::guess(const QString &key, const QByteArray &value, const QString &host)
{
    return guess(key, value, host, {}, NameSource::Likelier);
}

static KeyRoles rolesWithName(const QString &key, const QString &host, const QString &nameField,
                              const QString &declared, KeyRoles::NameSource source)
{
    using enum SegmentKind;
    using Role = KeyRoles::Role;
    KeyRoles roles{keySegments(key), nameField, declared};
    KeySegments &segments = roles.segments;
    const auto kindAt = [&](qsizetype i) { return segmentKind(segments.value(i).text); };
    qsizetype last = segments.size() - 1;
    if (last > 1 && kindAt(last - 1) != Registry
        && (kindAt(last) == Attribute || key.endsWith("/host"_L1) || key.endsWith(u'/')))
        --last;
    if (hasInstanceFirst(segments, last)) {
        segments[last - 1].role = Role::Instance;
        segments[last].role = Role::Service;
        return roles;
    }
    // These two fields may also identify the instance.
    const bool isExplicit =
        !declared.isEmpty() && nameField != "name"_L1
        && (nameField != KeyRoles::serviceIdField
            || std::ranges::none_of(declared, [](QChar c) { return c.isDigit(); }));
    const qsizetype service = serviceSegment(segments, last, declared, isExplicit, host);
    segments[last].role = Role::Instance;
    if (service < 0)
        return roles;
    const QRegularExpressionMatch split = nameAndSuffix(segments[service].text, service == last);
    // A segment is only a guess unless it follows a word such as "services".
    if (isExplicit && service < last && !segments.value(last - 2).text.isEmpty()
        && (service == 0 || kindAt(service - 1) != Registry)) {
        roles.rivalName = declared;
        roles.rivalry = rivalryOf(split.hasMatch() && segments[service].text != declared
                                      ? split.captured(1)
                                      : segments[service].text,
                                  declared);
        // As in /corp/instances/i-1, which must not be renamed when only one service is left
        const bool isFieldLikelier =
            roles.rivalry == KeyRoles::Rivalry::Unrelated && kindAt(last - 1) == Group;
        if (source == KeyRoles::NameSource::Field
            || (source == KeyRoles::NameSource::Likelier && isFieldLikelier))
            return roles;
    }
    segments[service].role = Role::Service;
    if (service > 1 && service < last && kindAt(service - 1) == Id
        && segments[service - 1].text.startsWith(host + u':')) { // /server/ADDRESS/user/v1
        segments[service - 1].role = Role::Instance;
        for (qsizetype i = service + 1; i <= last; ++i)
            segments[i].role = kindAt(i) == Version ? Role::Version : Role::Other;
        return roles;
    }
    if (split.hasMatch() && segments[service].text != declared) {
        segments[service].text = split.captured(1);
        segments.insert(service + 1, {split.captured(2), split.captured(3), Role::Instance});
        ++last;
    }
    // Without a root, the whole store would have to be searched.
    if (!segments.value(service - 2).text.isEmpty()
        && (kindAt(service - 1) == Environment
            || (kindAt(service - 1) == Name && kindAt(service - 2) == Registry)))
        segments[service - 1].role = Role::Namespace;
    for (qsizetype i = service + 1; i < last; ++i) {
        const bool isNamespace =
            kindAt(i) == Environment && roles.textOf(Role::Namespace).isEmpty();
        segments[i].role = kindAt(i) <= Attribute ? Role::Fixed
                           : kindAt(i) == Version ? Role::Version
                           : isNamespace          ? Role::Namespace
                                                  : Role::Other;
    }
    return roles;
}

KeyRoles KeyRoles::guess(const QString &key, const QByteArray &value, const QString &host,
                         const QString &name, NameSource source)
{
    const auto nameIn = [&](const QString &field) {
        const QByteArrayView text = Json::valueAt(value, field, Qt::CaseInsensitive);
        return text.startsWith('"') ? withName(Json::text(text), name, ordinaryName) : QString();
    };
    for (const QString &field : {u"servicename"_s, u"service_name"_s, u"service"_s, u"name"_s}) {
        if (const QString declared = nameIn(field); !declared.isEmpty())
            return rolesWithName(key, host, field, declared, source);
    }
    const QString id = nameIn(serviceIdField);
    if (id.isEmpty() || isGeneratedId(id))
        return rolesWithName(key, host, {}, {}, source);
    KeyRoles withId = rolesWithName(key, host, serviceIdField, id, source);
    if (withId.textOf(Role::Service).isEmpty())
        return withId;
    KeyRoles roles = rolesWithName(key, host, {}, {}, source);
    roles.rivalry = withId.rivalry;
    roles.rivalName = withId.rivalName;
    return roles;
}

QString KeyRoles::root() const
{
    const qsizetype count = rootSegments(segments);
    QString root;
    for (qsizetype i = 0; i < count; ++i)
        root += segments[i].separator + segments[i].text;
    return count > 0 && segments[count - 1].text.isEmpty() ? root + u'/' : root;
}

QString KeyRoles::pattern() const
{
    constexpr std::array names{""_L1,        "namespace"_L1, "service"_L1,
                               "version"_L1, "instance"_L1,  "other"_L1};
    const qsizetype first = rootSegments(segments);
    QString pattern;
    for (qsizetype i = first; i < segments.size(); ++i) {
        const Segment &each = segments[i];
        pattern += i > first ? each.separator : QString();
        if (each.role == Role::Fixed || !each.part.isEmpty()) {
            pattern += each.part.isEmpty() ? each.text : each.part;
            continue;
        }
        const auto isUuid = [](const Segment &id) {
            return id.separator == u'-' && !QUuid::fromString(id.text).isNull();
        };
        bool isMany = each.text.contains(u'/');
        for (; each.role != Role::Other && segments.value(i + 1).role == each.role
               && segments[i + 1].part.isEmpty();
             ++i)
            isMany |= segments[i + 1].separator == u'/';
        // Other names may contain the separator, so the key is split from its end.
        const Segment next = segments.value(i + 1);
        isMany |= !next.separator.isEmpty() && u"-_."_s.contains(next.separator)
                  && (isUuid(next) || !next.text.contains(next.separator));
        isMany |= next.separator.isEmpty() && next.role == Role::Instance;
        pattern += u"{%1%2}"_s.arg(names.at(int(each.role)), isMany         ? "*"_L1
                                                             : isUuid(each) ? ":uuid"_L1
                                                                            : ""_L1);
    }
    return pattern;
}

QString KeyRoles::textOf(Role role) const
{
    QString text;
    for (const Segment &each : segments) {
        if (each.role == role)
            text += (text.isEmpty() ? QString() : each.separator) + each.text;
    }
    return text;
}

} // namespace EtcdRegistry
