// SPDX-License-Identifier: MIT
#include "cli/commands/skippedregistries.h"

#include "cli/commands/scope.h"
#include "layout/nativelayout.h"

#include <QTimer>

#include <algorithm>

namespace EtcdRegistry::Cli {

SkippedRegistries::SkippedRegistries(Registry &native)
    : m_connection(RegistryAccess::connectionTo(native, {}))
    , m_strays(std::make_shared<QMap<QString, Entry>>())
{
    m_connection.open() | then(this, [this](const Result<Cluster> &opened) {
        if (opened)
            search();
    });
}

void SkippedRegistries::search()
{
    const QuickSearch outside{.excluded = nativeLayout().prefix({})};
    const bool isV2 = m_connection.cluster().api == Api::V2;
    if (isV2)
        m_searches +=
            m_v2.emplace(m_connection, outside).look()
            | then(this, [this](const QList<FoundRegistry> &found) { return add(found); });
    if (m_connection.text().api != Api::V2)
        m_searches += m_v3.emplace(m_connection, isV2 ? QuickSearch() : outside).look()
                      | then(this, [this](const Result<Detection::Found> &found) {
                            return add(found ? found->registries : QList<FoundRegistry>());
                        });
}

RegistryAccess::InspectPage SkippedRegistries::inspector() const
{
    return [strays = m_strays](const QList<Entry> &page) {
        constexpr qsizetype maxStrays = 100'000;
        for (const Entry &entry : page) {
            if (!NativeLayout::isInstanceKey(entry.key) && strays->size() < maxStrays)
                strays->insert(entry.key, entry);
        }
    };
}

QFuture<void> SkippedRegistries::add(QList<FoundRegistry> found)
{
    found.removeIf([](const FoundRegistry &each) { return each.layout == u"native"; });
    const auto merge = [this](const QList<FoundRegistry> &kept) {
        for (FoundRegistry each : kept) {
            // A registry without a root may have keys both inside and outside services/.
            FoundRegistry &known = m_found[each.id()];
            each.instances += known.instances;
            each.services += known.services;
            each.hasMoreServices |= known.hasMoreServices;
            known = each;
        }
    };
    return keepInNamespace(found, m_connection.text(), this) | then(this, merge);
}

void SkippedRegistries::report(const std::function<void()> &next)
{
    constexpr qsizetype maxSamples = 64;
    const QList<Entry> strays = m_strays->values();
    const QList<CandidatePtr> candidates =
        candidatesFor(spreadOf(strays, maxSamples), m_connection.cluster().api);
    for (const CandidatePtr &each : candidates)
        m_searches += add({countedIn(strays, *each, seemsToOwnAll(*each->layout, strays))});
    const auto finish = [this, next] {
        if (std::exchange(m_isReported, true))
            return;
        QList<FoundRegistry> found = m_found.values();
        std::ranges::stable_sort(found, std::greater(), &FoundRegistry::instances);
        printSkipped(found);
        next();
    };
    whenAll(m_searches, this) | then(this, finish);
    QTimer::singleShot(std::chrono::seconds(2), this, finish);
}

} // namespace EtcdRegistry::Cli
