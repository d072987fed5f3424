// SPDX-License-Identifier: MIT
#include "cli/commands/registrysearch.h"

#include "cli/commands/command.h"
#include "cluster/elsewhere.h"
#include "layout/layouts.h"
#include "layout/nativelayout.h"
#include "model/base/shellword.h"
#include "model/rows/registrytitles.h"
#include "process/terminal.h"

#include <QTimer>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace EtcdRegistry::Cli {

QFuture<std::optional<bool>> hasKeysOf(const QString &name, ConnectionString text, QObject *context)
{
    text.deadline = std::min<std::chrono::milliseconds>(text.deadline, std::chrono::seconds(2));
    auto *registry = new Registry(text, context);
    RegistryAccess::allowReadsWithoutStoreChoice(*registry);
    return keysBelow(RegistryAccess::connectionTo(*registry, {}),
                     layoutOf(text).prefix(text.nameSpace, name))
           | then(context, [registry](const Result<Listing> &keys) {
                 registry->deleteLater();
                 return keys ? std::optional(!keys->entries.isEmpty()) : std::nullopt;
             });
}

RegistrySearch::RegistrySearch(Registry &client, Mode mode)
    : m_connection(RegistryAccess::connectionTo(client, {}))
    , m_mode(mode)
    , m_strays(std::make_shared<QMap<QString, Entry>>())
{
    m_search = m_connection.open() | then(this, [this](const Result<Cluster> &opened) {
                   m_found.isRestricted = !opened && !opened.error().retryable();
                   return opened ? search(opened->api) : whenAll(QList<QFuture<void>>(), this);
               });
}

QFuture<void> RegistrySearch::search(Api ownApi)
{
    const bool isBesideListing = m_mode == Mode::BesideListing;
    const auto quickIn = [&](Api api) -> std::optional<QuickSearch> {
        if (m_mode == Mode::Counted)
            return {};
        return QuickSearch{.excluded = isBesideListing && api == ownApi ? nativeLayout().prefix({})
                                                                        : QString(),
                           .withCounts = isBesideListing};
    };
    auto inV2 = ready(QList<FoundRegistry>());
    auto inV3 = ready(Result<Detection::Found>(Detection::Found()));
    if (ownApi == Api::V2 || (m_connection.text().api && !isBesideListing))
        inV2 = m_v2.emplace(m_connection, quickIn(Api::V2)).look();
    if (m_connection.text().api != Api::V2 || !isBesideListing)
        inV3 = m_v3.emplace(m_connection, quickIn(Api::V3)).look();
    // Each store is added by itself, because the time may be up before the other responds.
    const QList<QFuture<void>> added{
        inV2 | then(this, [this](const QList<FoundRegistry> &found) { return add(found); }),
        inV3 | then(this, [this](const Result<Detection::Found> &found) {
            return add(found ? found->registries : QList<FoundRegistry>());
        })};
    return whenAll(added, this) | then(this, [this, inV2, inV3] {
               const Result<Detection::Found> v3 = inV3.result();
               Detection::Found found = v3 ? *v3 : Detection::Found();
               found.add(inV2.result());
               if (m_v2)
                   found.addUnrecognised(m_v2->unclaimed(), Api::V2);
               m_found.all = found.registries;
               if (m_v3 && m_mode == Mode::NamesOnly)
                   m_found.keys = m_v3->takeOverview().keys.values();
               m_found.unrecognisedText = found.unrecognisedText();
               if (m_connection.text().api != Api::V2)
                   m_found.refusal = Detection::refusalIn(v3);
               m_found.hasFailed = !v3 && found.registries.isEmpty();
               m_found.isRestricted =
                   m_found.hasFailed ? !v3.error().retryable() : found.isPartial || found.hasMore;
           });
}

RegistryAccess::InspectPage RegistrySearch::inspector() const
{
    return [strays = m_strays](const QList<Entry> &page) {
        constexpr qsizetype maxStrays = 100'000;
        for (const Entry &entry : page) {
            if (!NativeLayout::isInstanceKey(entry.key) && strays->size() < maxStrays)
                strays->insert(entry.key, entry);
        }
    };
}

QFuture<void> RegistrySearch::add(QList<FoundRegistry> found)
{
    const ConnectionString &own = m_connection.text();
    found.removeIf([&own](const FoundRegistry &each) {
        return isNative(each.id()) || own.api.value_or(each.api) != each.api;
    });
    QList<QFuture<void>> checks;
    for (const FoundRegistry &each : std::as_const(found)) {
        ConnectionString text = connectionFor(each.id(), own);
        text.nameSpace = own.nameSpace;
        auto hasKeys = ready(std::optional(true));
        if (!own.nameSpace.isEmpty() && m_mode != Mode::NamesOnly)
            hasKeys = checkLayout(text) ? hasKeysOf({}, text, this) : ready(std::optional(false));
        checks += hasKeys | then(this, [this, registry = each](std::optional<bool> isKept) mutable {
                      if (!isKept.value_or(true))
                          return;
                      // A registry without a root may have keys both inside and outside services/.
                      FoundRegistry &known = m_others[registry.id()];
                      registry.instances += known.instances;
                      registry.services += known.services;
                      registry.hasMoreServices |= known.hasMoreServices;
                      known = registry;
                  });
    }
    return whenAll(checks, this);
}

QFuture<FoundRegistries> RegistrySearch::result(std::chrono::milliseconds limit)
{
    constexpr qsizetype maxSamples = 64;
    QList<QFuture<void>> searches{m_search};
    const QList<Entry> strays = m_strays->values();
    for (const auto candidates =
             candidatesFor(spreadOf(strays, maxSamples), m_connection.cluster().api);
         const CandidatePtr &each : candidates)
        searches += add({countedIn(strays, *each, seemsToOwnAll(*each->layout, strays))});
    const auto promise = std::make_shared<QPromise<FoundRegistries>>();
    promise->start();
    const auto finish = [this, promise] {
        if (promise->future().isFinished())
            return;
        m_found.others = m_others.values();
        std::ranges::stable_sort(m_found.others, std::greater(), &FoundRegistry::instances);
        promise->addResult(m_found);
        promise->finish();
    };
    whenAll(searches, this) | then(this, finish);
    QTimer::singleShot(limit, this, finish);
    return promise->future();
}

QString layoutOptions(const FoundRegistry &registry, const QList<FoundRegistry> &all)
{
    if (isInferred(registry.id()) && registry.layout != "inferred"_L1 && isTerminal(stderr)) {
        QList<RegistryId> others;
        for (const FoundRegistry &each : all)
            others += each.id();
        return "--layout "_L1 + shellWord(RegistryTitles(others).readableLayout(registry.id()));
    }
    QString options = "--layout "_L1 + shellWord(registry.layout);
    if (!registry.isUsualRoot() && !registry.root.isEmpty())
        options += " --root "_L1 + shellWord(registry.root);
    const LayoutDescription *about = descriptionOf(registry.id());
    if (registry.api == Api::V2 && about && !about->api)
        return Command::tr("%1 (with api=v2 in the connection string)").arg(options);
    return options;
}

QString skippedText(const QList<FoundRegistry> &registries)
{
    QStringList sentences;
    QStringList options;
    for (const FoundRegistry &each : registries) {
        sentences += Command::tr("Skipped %1.").arg(each.toString());
        options += layoutOptions(each, registries);
    }
    if (!registries.isEmpty())
        sentences +=
            Command::tr("To select a registry, use %1.").arg(options.join(Command::tr(" or ")));
    return sentences.join(u' ');
}

} // namespace EtcdRegistry::Cli
