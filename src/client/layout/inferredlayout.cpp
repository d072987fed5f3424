// SPDX-License-Identifier: MIT
#include "layout/inferredlayout.h"

#include "layout/trafficrules.h"

#include <QMutex>

#include <array>
#include <map>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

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

QString inferredNameOf(const KeyRoles &roles)
{
    const QString pattern = roles.pattern();
    if (pattern == usualPattern)
        return inferredName;
    const QString whole =
        pattern.contains("{service"_L1) ? pattern : pattern + u'\n' + roles.nameField;
    QByteArray code = whole.toUtf8().toPercentEncoding("{}*:/\n", ".SMIRUNVXW", '~');
    for (const auto &[text, letter] : patternCodes)
        code.replace(text, QByteArray(1, letter));
    return inferredName + u'-' + QString::fromLatin1(code.replace(':', "~3A"));
}

bool isInferredName(const QString &name)
{
    return name.section(u'-', 0, 0) == inferredName;
}

/// The pattern, and in a second line the field with the service.
static QString decodedName(const QString &name)
{
    QByteArray code = name.section(u'-', 1).toUtf8();
    for (const auto &[text, letter] : patternCodes)
        code.replace(letter, text);
    return code.isEmpty() ? usualPattern : QString::fromUtf8(code.percentDecoded('~'));
}

QString inferredPatternOf(const QString &name)
{
    return decodedName(name).replace(u'\n', u' ');
}

const LayoutDescription *inferredLayout(const QString &name)
{
    if (!isInferredName(name))
        return nullptr;
    static QBasicMutex mutex;
    static auto *const made = new std::map<QString, LayoutDescription>;
    const QMutexLocker lock(&mutex);
    if (const auto known = made->find(name); known != made->end())
        return &known->second;
    const QString whole = decodedName(name);
    const Json::Fields head{{u"name"_s, Json::quoted(name)},
                            {u"title"_s, R"("Inferred")"},
                            {u"address"_s, R"("auto")"}};
    const Result<LayoutDescription> parsed = LayoutDescription::parse(
        Json::object(head + layoutFieldsFor(whole.section(u'\n', 0, 0), whole.section(u'\n', 1))));
    if (!parsed)
        return nullptr;
    LayoutDescription &added = (*made)[name] = *parsed;
    added.isInferred = added.isMinimal = added.mayLackValue = true;
    addUsualTrafficRules(added);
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
