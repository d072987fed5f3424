// SPDX-License-Identifier: MIT
#include "model/rows/similarnames.h"

#include "layout/layouts.h"
#include "layout/servicenames.h"
#include "layout/titledlayout.h"
#include "model/rows/registrytitles.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

bool isTypoOf(QStringView word, QStringView name)
{
    const qsizetype same = std::ranges::mismatch(word, name).in1 - word.begin();
    const QStringView a = word.sliced(same), b = name.sliced(same);
    return a.mid(1) == b || a == b.mid(1) || a.mid(1) == b.mid(1)
           || (a.size() > 1 && b.size() > 1 && a[0] == b[1] && a[1] == b[0]
               && a.mid(2) == b.mid(2));
}

bool fitsName(const QString &typed, const ServiceId &id, const NameContext &context)
{
    return nameFit(typed, id, context) != NameFit::None
           || (!typed.contains(u'/') && mayBeNamed(sampleInstanceOf(id), typed));
}

ServiceId withNameOfSlug(ServiceId id, const QString &typed)
{
    const Layout &layout = layoutOf(id.registry);
    if (const QString prefix = layout.prefix(id.nameSpace, typed);
        prefix == layout.prefix(id.nameSpace, id.name) && prefix != layout.prefix(id.nameSpace))
        id.name = typed;
    return id;
}

QList<ServiceId> resembling(const QString &typed, QList<ServiceId> services,
                            const NameContext &context)
{
    constexpr qsizetype maxSuggestions = 10;
    const auto fits = [&](const ServiceId &id) { return fitsName(typed, id, context); };
    const QString name = typed.section(u'/', -1).toLower();
    const bool isSpeltRight = std::ranges::any_of(services, fits);
    services.removeIf([&](const ServiceId &id) {
        return isSpeltRight ? !fits(id) : name.size() < 2 || !isTypoOf(name, id.name.toLower());
    });
    std::sort(services.begin(), services.end());
    const auto end = std::unique(services.begin(), services.end());
    return services.first(std::min<qsizetype>(end - services.begin(), maxSuggestions));
}

QList<ServiceId> mistakenFor(const QString &name, const QList<ServiceId> &services,
                             const QString &scope)
{
    static const QRegularExpression padding(uR"(^[\s/'"]+|[\s/'"]+$)"_s),
        separator(uR"([\s/.:_])"_s);
    const auto folded = [](const QString &text) {
        return text.toLower().replace(separator, u"-"_s);
    };
    const QString typed = name.toLower().remove(padding);
    // Wildcards and lists are not supported, so what they would select is still running.
    static const QRegularExpression listSeparator(uR"([\s,;|]+)"_s);
    QList<QRegularExpression> patterns;
    for (const QStringList parts =
             (typed.contains(u'/') ? typed.split(u',') : typed.split(listSeparator)) << typed;
         const QString &part : parts)
        patterns += QRegularExpression::fromWildcard(folded(part));
    const auto resembles = [&](const QString &text) {
        return std::ranges::any_of(patterns, [&](const QRegularExpression &each) {
            return each.isValid() && folded(text).contains(each);
        });
    };
    QList<ServiceId> similar;
    for (const ServiceId &each : services) {
        const ServiceId lower{each.registry, each.nameSpace.toLower(), each.name.toLower()};
        const QString path = servicePath({{}, lower.nameSpace, lower.name});
        const bool isInScope =
            name.contains(u'/') || scope.isEmpty() || isBelow(lower.nameSpace, scope.toLower());
        if (isInScope
            && (nameFit(typed, lower) > NameFit::AnyRoot || resembles(lower.name) || resembles(path)
                || resembles(each.registry.layout() + each.registry.root() + u'/' + path)))
            similar += each;
    }
    return similar;
}

} // namespace EtcdRegistry
