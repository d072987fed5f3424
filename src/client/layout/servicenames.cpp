// SPDX-License-Identifier: MIT
#include "layout/servicenames.h"

#include "base/json.h"
#include "base/jsonpath.h"
#include "base/plaintext.h"
#include "layout/layouts.h"
#include "layout/nativelayout.h"
#include "layout/usability.h"

#include <QCoreApplication>
#include <QUrl>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

static bool isDnsRecord(const Instance &instance)
{
    const LayoutDescription *about = descriptionOf(instance.registry);
    return about && about->dns;
}

QString canonicalDnsName(const QString &name)
{
    QStringList labels = name.toLower().chopped(name.endsWith(u'.') ? 1 : 0).split(u'.');
    for (QString &label : labels) {
        if (std::ranges::all_of(label, [](QChar c) { return c.unicode() < 128; }))
            continue;
        if (const QByteArray encoded = QUrl::toAce(label); !encoded.isEmpty())
            label = QString::fromLatin1(encoded);
    }
    return labels.join(u'.');
}

QString dnsPathOf(const QString &name)
{
    QStringList labels = canonicalDnsName(name).split(u'.');
    std::ranges::reverse(labels);
    return labels.join(u'/');
}

QString dnsNameOf(QStringView path, const QRegularExpression &instanceLabel, int strip)
{
    // Queries are converted to lower case, so other segments are reached only through their parent.
    static const QRegularExpression queryable(uR"(\A[a-z0-9_*-]{1,63}\z)"_s);
    QStringList labels = path.toString().split(u'/');
    qsizetype count = 0;
    while (count < labels.size() && queryable.match(labels.at(count)).hasMatch())
        ++count;
    if (count == labels.size() && (strip > 0 || instanceLabel.match(labels.constLast()).hasMatch()))
        --count;
    if (count > 0)
        labels.resize(count);
    std::ranges::reverse(labels);
    return labels.join(u'.');
}

bool hasExactName(const Instance &instance, const QString &name)
{
    return instance.service == name
           || (isDnsRecord(instance) && instance.service == canonicalDnsName(name));
}

bool hasName(const Instance &instance, const QString &name)
{
    if (instance.service == name)
        return true;
    const LayoutDescription *about = descriptionOf(instance.registry);
    if (about && about->dns)
        return QString(instance.key + u'/')
            .startsWith(layoutOf(instance.registry).prefix({}, name) + u'/');
    return about && about->servicesField >= 0
           && instance.service.split(serviceSeparator).contains(name);
}

bool isListedAs(const Instance &instance, const QString &nameSpace, const QString &name)
{
    if (descriptionOf(instance.registry)) {
        QStringList inner = nameSpace.split(u'/', Qt::SkipEmptyParts);
        inner += name + u'/';
        const bool isInner = QString(instance.nameSpace + u'/').startsWith(inner.join(u'/'));
        return hasName(instance, name)
               && (!isInner
                   || instance.nameSpace
                          == descriptionOf(instance.registry)->usualParts.value(u"namespace"_s));
    }
    if (instance.key.indexOf(u'/', nativeLayout().prefix(nameSpace, name).size()) < 0)
        return mayHaveNativeName(instance, name);
    // A key that was written by hand may have further segments after the name.
    return instance.problem == Instance::Problem::KeyShape
           && Json::valueAt(instance.document, u"name") == Json::quoted(name);
}

bool mayBeNamed(const Instance &instance, const QString &name)
{
    const Layout &layout = layoutOf(instance.registry);
    if (descriptionOf(instance.registry))
        return hasName(instance, name);
    return layout.prefix({}, instance.service) == layout.prefix({}, name)
           && mayHaveNativeName(instance, name);
}

bool mayHaveNativeName(const Instance &instance, const QString &name)
{
    // Keys have a dash for each character outside ASCII, and a document may have no other name.
    const auto mayBe = [](QChar stored, QChar wanted) {
        return stored == wanted || stored == u'-' || wanted == u'-'
               || (stored.unicode() < 128 && wanted.unicode() < 128);
    };
    return instance.service.size() != name.size()
           || std::ranges::equal(instance.service, name, mayBe);
}

QList<Instance> lookupCandidates(QList<Instance> listed, const QString &name)
{
    const auto prefer = [&listed](const auto &isPreferred) {
        if (std::ranges::any_of(listed, isPreferred))
            listed.removeIf([&](const Instance &each) { return !isPreferred(each); });
    };
    if (listed.isEmpty())
        return listed;
    const RegistryId registry = listed.constFirst().registry;
    const LayoutDescription *about = descriptionOf(registry);
    if (about && about->dns) { // the key at the name itself counts only if none is below it
        const QString exact = layoutOf(registry).prefix({}, name);
        prefer([&](const Instance &each) { return each.key != exact; });
        listed.removeIf([](const Instance &each) { return each.url.isEmpty(); }); // TXT records
    }
    listed.removeIf([](const Instance &each) {
        return each.isDrained || lacksSignOfLife(each)
               || each.problem == Instance::Problem::NotAnObject
               || each.problem == Instance::Problem::Unfit;
    });
    if (about)
        prefer([](const Instance &each) { return !each.url.isEmpty(); });
    else // several names may have the same slug
        prefer([&](const Instance &each) { return each.service == name; });
    return listed;
}

QString hidingWarning(const QString &key, const Instance &existing)
{
    if (!key.startsWith(existing.key + u'/') || !isDnsRecord(existing))
        return {};
    return QCoreApplication::translate("EtcdRegistry::ServiceNames",
                                       "This registration hides the record %1: DNS queries for %2 "
                                       "return only the keys under it.")
        .arg(quotable(existing.key), quotable(existing.service));
}

} // namespace EtcdRegistry
