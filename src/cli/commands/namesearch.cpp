// SPDX-License-Identifier: MIT
#include "cli/commands/namesearch.h"

#include "cluster/keyscope.h"
#include "layout/decodedpages.h"
#include "layout/layouts.h"
#include "layout/titledlayout.h"
#include "model/base/shellword.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace EtcdRegistry::Cli {

NameSearch::NameSearch(Registry &client, Options options)
    : m_client(client)
    , m_options(std::move(options))
    , m_search(client, RegistrySearch::Mode::NamesOnly)
{
    m_registries = m_search.result(m_options.connection.deadline)
                   | then(this, [this](const FoundRegistries &found) {
                         m_options.context.learn({}, withOwn(found.all));
                         return found;
                     });
    m_options.namesLayout &= !m_options.coversAll();
    m_options.widen();
}

/// The connection's own registry comes first.
QList<RegistryId> NameSearch::withOwn(const QList<FoundRegistry> &found) const
{
    const Connection &own = RegistryAccess::connectionTo(m_client, {});
    QList<RegistryId> all{layoutOf(own.text()).id(own.cluster().api)};
    for (const FoundRegistry &each : found) {
        if (!all.contains(each.id()))
            all += each.id();
    }
    return all;
}

/// Any part of a path may contain slashes, so each way to split it is tried.
QList<ServiceId> NameSearch::readingsIn(RegistryId registry) const
{
    const QString typed = m_options.name();
    const QString &own = m_options.connection.nameSpace;
    const LayoutDescription *about = descriptionOf(registry);
    QList<ServiceId> readings;
    const auto consider = [&](const QString &nameSpace, const QString &name) {
        const ServiceId id{registry, nameSpace, name};
        const NameFit fit = nameFit(typed, id, m_options.context);
        if (!name.isEmpty() && !readings.contains(id)
            && checkLayout({.nameSpace = nameSpace, .layout = registry.layout()})
            && (fit >= NameFit::AnyLayout || fit == NameFit::Namesake))
            readings += id;
    };
    consider(m_options.context.meaning(typed, registry).nameSpace, typed);
    const QStringList parts = QString(typed).replace(" / "_L1, "/"_L1).split(u'/');
    // Only the registry's title, with its root, can stand before the namespace.
    const qsizetype maxTitleParts =
        2 + layoutOf(registry).prefix({}).count(u'/')
        + (about ? QString(about->title + about->key.shape()).count(u'/') : 0);
    constexpr qsizetype maxParts = 16; // of the shorter one of place and name
    for (qsizetype nameAt = 1; nameAt < parts.size(); ++nameAt) {
        if (std::min(nameAt, parts.size() - nameAt) > maxParts)
            continue;
        const QString name = parts.sliced(nameAt).join(u'/');
        consider(own, name);
        for (qsizetype from = 0; from < std::min(nameAt, maxTitleParts + 1); ++from) {
            const QString nameSpace = parts.sliced(from, nameAt - from).join(u'/');
            consider(nameSpace, name);
            if (!own.isEmpty())
                consider(own + u'/' + nameSpace, name);
        }
    }
    return readings;
}

QFuture<Result<QList<Instance>>> NameSearch::list(const QList<ServiceId> &services)
{
    QList<QFuture<Result<QList<Instance>>>> listings;
    for (const ServiceId &id : services) {
        Connection &source = RegistryAccess::connectionTo(m_client, id.registry);
        const Layout &layout = layoutOf(source.text());
        const auto read = [this, &source, prefix = layout.prefix(id.nameSpace, id.name)] {
            return listOwnKeys(source, prefix, this);
        };
        const auto decode = [&layout, id](const Result<Listing> &keys) -> Result<QList<Instance>> {
            if (!keys)
                return keys.error();
            return instancesIn(*keys, layout, id.registry.api(), id.nameSpace, id.name);
        };
        listings += source.withStore<Listing>(read) | then(this, decode);
    }
    const auto merge = [](const QList<Result<QList<Instance>>> &all) -> Result<QList<Instance>> {
        QList<Instance> merged;
        for (const Result<QList<Instance>> &each : all) {
            if (!each)
                return each.error();
            merged += *each;
        }
        std::ranges::sort(merged, [](const auto &a, const auto &b) { return clusterLess(a, b); });
        const auto isSame = [](const auto &a, const auto &b) { return isSameRow(a, b); };
        const auto end = std::unique(merged.begin(), merged.end(), isSame);
        merged.resize(end - merged.begin());
        return merged;
    };
    return whenAll(listings, this) | then(this, merge);
}

QFuture<Result<QList<Instance>>> NameSearch::instances()
{
    const auto read = [this](FoundRegistries found) {
        if (!m_options.namesLayout && found.hasFailed && !found.isRestricted)
            return ready(Result<QList<Instance>>(Error{.code = Error::Code::Unavailable}));
        found.all.removeIf([this](const FoundRegistry &each) {
            return m_options.namesLayout || m_options.connection.api.value_or(each.api) != each.api;
        });
        QList<ServiceId> readings;
        for (const auto registries = withOwn(found.all); const RegistryId registry : registries)
            readings += readingsIn(registry);
        readings.removeIf([this](const ServiceId &id) { return !isSelected(id, m_options); });
        return list(readings);
    };
    const auto select = [this](const Result<QList<Instance>> &listed) -> Result<QList<Instance>> {
        if (!listed)
            return listed;
        QList<Instance> selected = *listed;
        selected.removeIf([this](const Instance &each) { return !isSelected(each, m_options); });
        return selected;
    };
    return m_registries | then(this, read) | then(this, select);
}

QFuture<NearMisses> NameSearch::nearMisses()
{
    if (!m_nearMisses) {
        m_nearMisses =
            m_registries | then(this, [this](const FoundRegistries &found) { return scan(found); });
    }
    return *m_nearMisses;
}

/// In v3, detection has read the keys of small registries, and some of each large directory.
QFuture<ServiceScan> NameSearch::servicesOfRegistry(RegistryId registry,
                                                    const FoundRegistries &found)
{
    Connection &source = RegistryAccess::connectionTo(m_client, registry);
    if (registry.api() == Api::V2)
        return scanServices(source, m_options.name(), this);
    const QList<Instance> seen = servicesIn(found.keys, registry);
    const auto detected = std::ranges::find(found.all, registry, &FoundRegistry::id);
    const bool isRootless = KeyScope::isRootless(layoutOf(registry).prefix({}));
    if (isRootless && detected != found.all.end()) // a scan would read other programs' keys
        return ready(ServiceScan{seen, !detected->hasMoreServices});
    return scanServices(source, m_options.name(), this) | then(this, [seen](ServiceScan scanned) {
               if (!scanned.isComplete)
                   scanned.services += seen;
               return scanned;
           });
}

QFuture<NearMisses> NameSearch::scan(const FoundRegistries &found)
{
    QList<RegistryId> registries = withOwn(found.all);
    const RegistryId own = registries.constFirst();
    const LayoutDescription *about = descriptionOf(own);
    const RegistryId twin = layoutOf(own).id(own.api() == Api::V2 ? Api::V3 : Api::V2);
    const qsizetype knownToExist = registries.size();
    if (!registries.contains(twin) && !(about && about->api))
        registries += twin;
    QList<QFuture<ServiceScan>> scans;
    for (const RegistryId registry : std::as_const(registries))
        scans += servicesOfRegistry(registry, found);
    return whenAll(scans, this) | then(this, [=, this](const QList<ServiceScan> &all) {
               const QString &nameSpace = m_options.connection.nameSpace;
               NearMisses misses{.hints =
                                     namespaceHints(all[0].services, nameSpace, m_options.name()),
                                 .refusal = found.refusal};
               if (misses.hints.isEmpty() && registries.contains(twin)) {
                   misses.hints = namespaceHints(all[registries.indexOf(twin)].services, nameSpace,
                                                 m_options.name(), twin.api());
               }
               QList<ServiceId> scanned;
               QList<ServiceId> candidates;
               bool isComplete = true;
               for (qsizetype i = 0; i < all.size(); ++i) {
                   const RegistryId registry = registries[i];
                   isComplete &= all[i].isComplete || i >= knownToExist;
                   if (registry.layout() == own.layout() && registry.api() != own.api()
                       && (m_options.connection.api || i >= knownToExist))
                       continue; // no name or option selects it
                   for (const auto ids = servicesOf(all[i].services); const ServiceId &id : ids)
                       scanned += withNameOfSlug(id, m_options.name());
                   candidates += readingsIn(registry);
               }
               return confirm(candidates + resembling(m_options.name(), scanned, m_options.context),
                              found, misses, isComplete);
           });
}

bool NameSearch::isReachedByPath(const ServiceId &id) const
{
    const Api api = id.registry.api();
    const ConnectionString led =
        connectionAlong(m_options.context.paths({id}).constFirst(), m_options);
    return led.api.value_or(api) == api
           && (!m_options.namesLayout || layoutOf(led).id(api) == id.registry);
}

/// A key alone may belong to another program, so only services that can be listed are suggested.
QFuture<NearMisses> NameSearch::confirm(const QList<ServiceId> &candidates,
                                        const FoundRegistries &found, NearMisses misses,
                                        bool isComplete)
{
    QList<QFuture<Result<QList<Instance>>>> listings;
    for (const ServiceId &id : candidates)
        listings += list({id});
    const auto describe = [=, this](const QList<Result<QList<Instance>>> &all) mutable {
        for (const Result<QList<Instance>> &each : all)
            misses.services += servicesOf(each ? *each : QList<Instance>());
        misses.services = resembling(m_options.name(), misses.services, m_options.context);
        const bool hasAny = !misses.services.isEmpty();
        misses.services.removeIf([&](const ServiceId &id) {
            const auto registry = std::ranges::find(found.all, id.registry, &FoundRegistry::id);
            if (registry == found.all.end() || isReachedByPath(id))
                return false;
            misses.hints += tr("%1 is in a registry that was not selected. Use that name with %2.")
                                .arg(fullNames({id}, m_options), layoutOptions(*registry));
            return true;
        });
        if (!hasAny && misses.hints.isEmpty() && !isComplete) {
            misses.hints += tr("Other namespaces were searched only in part. To search them all, "
                               "run: etcd-registry status %1")
                                .arg(shellWord(m_options.name()));
        }
        if (m_options.connection.nameSpace.isEmpty() && !found.unrecognisedText.isEmpty())
            misses.hints += found.unrecognisedText;
        return misses;
    };
    return whenAll(listings, this) | then(this, describe);
}

} // namespace EtcdRegistry::Cli
