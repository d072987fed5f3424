// SPDX-License-Identifier: MIT
#include "layout/inference.h"

#include "layout/addresssearch.h"
#include "layout/keyroles.h"
#include "layout/layouts.h"
#include "layout/lockkeys.h"
#include "layout/nativelayout.h"

#include <QMutex>

#include <array>
#include <map>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {
namespace {

constexpr auto inferredName = "inferred"_L1;
constexpr auto usualPattern = "{service}/{instance}"_L1;
constexpr std::array<std::pair<const char *, char>, 10> patternCodes{{{"{service}", 'S'},
                                                                      {"{service*}", 'M'},
                                                                      {"{instance}", 'I'},
                                                                      {"{instance*}", 'R'},
                                                                      {"{instance:uuid}", 'U'},
                                                                      {"{namespace}", 'N'},
                                                                      {"{version}", 'V'},
                                                                      {"{other}", 'X'},
                                                                      {"/", '.'},
                                                                      {"\n", 'W'}}};

/// Has only characters that need no quoting in a shell, a URL or a path of a service.
QString inferredNameOf(const QString &pattern, const QString &nameField)
{
    if (pattern == usualPattern)
        return inferredName;
    const QString whole = pattern.contains("{service"_L1) ? pattern : pattern + u'\n' + nameField;
    QByteArray code = whole.toUtf8().toPercentEncoding("{}*:/\n", ".SMIRUNVXW", '~');
    for (const auto &[text, letter] : patternCodes)
        code.replace(text, QByteArray(1, letter));
    return inferredName + u'-' + QString::fromLatin1(code.replace(':', "~3A"));
}

/// See inferredClaim(). No value: the entry is other data, even beside registrations.
std::optional<int> inferredScore(const Entry &entry, const KeyRoles &roles,
                                 const FoundAddress &address)
{
    static const QRegularExpression holderField(
        uR"(^/(owner|holder|leader|lock|acquire|session|user|uid$|login|password))"_s,
        QRegularExpression::CaseInsensitiveOption);
    if (hasRegistryWord(roles.textOf(KeyRoles::Role::Fixed)))
        return 1;
    const Json::Fields fields = leafFields(entry.value);
    const bool isSentence = fields.isEmpty() && entry.value.count(' ') > 2;
    const bool mayBeCounter = entry.value == address.port.toLatin1();
    if (address.port.isEmpty() || isSentence || mayBeCounter
        || (isSessionKey(entry) && roles.nameField.isEmpty())
        || std::ranges::any_of(fields, [](auto &each) { return each.name.contains(holderField); }))
        return {};
    // "worker:4711" may be a process ID, and "order:17" the name of a lock.
    const bool isClearAddress =
        !fields.isEmpty() || address.host.contains(u'.') || address.text.contains(u'[')
        || address.text.contains(u'/') || address.host == "localhost"_L1
        || (entry.key.contains(address.host) && entry.value.contains(address.text.toUtf8()));
    const QString service = roles.textOf(KeyRoles::Role::Service);
    if (isClearAddress && (!namesOtherData(service) || hasRegistryWord(service)))
        return 1;
    if (roles.root().size() < 2) // its neighbours would be the whole store
        return {};
    return 0;
}

} // namespace

std::optional<Claim> inferredClaim(const Entry &entry, Api api)
{
    constexpr qsizetype maxKeySize = 500;
    constexpr qsizetype maxValueSize = 64 * 1024;
    const QString key = rootedKey(entry.key, api);
    if (!hasExpiry(entry) || key.size() > maxKeySize || entry.value.size() > maxValueSize
        || isCoordinationKey(key) || !programOf(Entry{.key = key, .hasTtl = true}).isEmpty()
        || entry.value.startsWith(QByteArrayView("k8s\0", 4))
        || (entry.value.startsWith('{') ? Json::fault(entry.value).has_value()
                                        : isSessionKey(entry)))
        return {};
    const FoundAddress address = findAddress(key, entry.value);
    const bool isMeantAsNative =
        NativeLayout::isInstanceKey(key.mid(1))
        || (entry.key.startsWith("services/"_L1) && entry.value.contains(R"("name")")
            && entry.value.contains(R"("url")"));
    if (address.text.isEmpty() || isMeantAsNative || isBelowFrameworkRoot(key))
        return {};
    const KeyRoles roles = KeyRoles::guess(key, entry.value, address.host);
    for (const KeyRoles::Segment &each : roles.segments) {
        using enum KeyRoles::Role;
        // An ID in the root would make a registry of each key.
        if (((each.role == Fixed || each.role == Service) && isGeneratedId(each.text))
            || (each.role != Service && each.role != Instance && namesOtherData(each.text)
                && !hasRegistryWord(roles.root().section(each.text, 1))))
            return {};
    }
    const std::optional<int> score = inferredScore(entry, roles, address);
    if (!score)
        return {};
    const LayoutDescription *about =
        inferredLayout(inferredNameOf(roles.pattern(), roles.nameField));
    if (!about)
        return {};
    return Claim{about, roles.root(), *score};
}

const LayoutDescription *inferredLayout(const QString &name)
{
    if (name.section(u'-', 0, 0) != inferredName)
        return nullptr;
    static QBasicMutex mutex;
    static auto *const made = new std::map<QString, LayoutDescription>;
    const QMutexLocker lock(&mutex);
    if (const auto known = made->find(name); known != made->end())
        return &known->second;
    QByteArray code = name.section(u'-', 1).toUtf8();
    for (const auto &[text, letter] : patternCodes)
        code.replace(letter, text);
    const QString whole =
        code.isEmpty() ? usualPattern : QString::fromUtf8(code.percentDecoded('~'));
    const Json::Fields head{{u"name"_s, Json::quoted(name)},
                            {u"title"_s, R"("Inferred")"},
                            {u"address"_s, R"("auto")"}};
    const Result<LayoutDescription> parsed = LayoutDescription::parse(
        Json::object(head + layoutFieldsFor(whole.section(u'\n', 0, 0), whole.section(u'\n', 1))));
    if (!parsed)
        return nullptr;
    LayoutDescription &added = (*made)[name] = *parsed;
    added.isInferred = added.isMinimal = added.mayLackValue = true;
    return &added;
}

Json::Fields layoutFieldsFor(const QString &pattern, const QString &nameField)
{
    // The clients' heartbeat is unknown, so an instance is late only just before it expires.
    Json::Fields fields{{u"key"_s, Json::quoted(pattern)},
                        {u"anyCase"_s, "true"},
                        {u"ttl"_s, "10"},
                        {u"heartbeat"_s, "9"},
                        {u"columns"_s, R"(["/version","/zone","/weight"])"}};
    if (pattern.contains("{version"_L1))
        fields.append({u"keyFields"_s, R"({"version":"version"})"});
    if (!pattern.contains("{service"_L1) && !nameField.isEmpty())
        fields.append({u"services"_s, Json::quoted(u'/' + nameField)});
    return fields;
}

} // namespace EtcdRegistry
