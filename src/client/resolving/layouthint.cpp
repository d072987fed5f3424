// SPDX-License-Identifier: MIT
#include "resolving/layouthint.h"

#include "etcd/keyranges.h"
#include "layout/layouts.h"
#include "layout/servicenames.h"

#include <algorithm>

namespace EtcdRegistry {

LayoutHint::LayoutHint(Connection &first)
    : m_connection(Api::V3, first)
{}

std::chrono::milliseconds LayoutHint::reserveTurn()
{
    constexpr std::chrono::milliseconds spacing(100);
    const std::chrono::milliseconds wait(m_nextTurn.remainingTime());
    m_nextTurn.setRemainingTime(wait + spacing);
    return wait;
}

QFuture<QList<FoundRegistry>> LayoutHint::registries()
{
    if (!m_cached.hasExpired())
        return ready(m_registries);
    return m_waiters.wait([this] {
        m_detection = std::make_unique<DetectionV3>(m_connection, QuickSearch());
        m_detection->skipNativeInstances();
        m_detection->look() | then(this, [this](const Result<Detection::Found> &found) {
            m_registries = found ? found->registries : QList<FoundRegistry>();
            m_registries.removeIf(
                [](const FoundRegistry &each) { return !descriptionOf(each.id()); });
            m_cached.setRemainingTime(cacheTime);
            m_waiters.tell(m_registries);
        });
    });
}

QFuture<bool> LayoutHint::has(const FoundRegistry &registry, const QString &service)
{
    constexpr int sampleSize = 8;
    const Layout &layout = layoutOf(registry.id());
    const auto peek = [this, range = rangeOf(layout.prefix({}, service))] {
        return m_connection.store().peek(range.begin, range.end, sampleSize, true);
    };
    return m_connection.withStore<Listing>(peek)
           | then(this, [&layout, service](const Result<Listing> &sample) {
                 return sample
                        && std::ranges::any_of(
                            layout.decodeAll(sample->entries, Api::V3, sample->observed),
                            [&](const Instance &each) { return isListedAs(each, {}, service); });
             });
}

QFuture<std::optional<FoundRegistry>> LayoutHint::registryWith(const QString &service)
{
    return registries() | then(this, [this, service](const QList<FoundRegistry> &all) {
               QList<QFuture<bool>> results;
               for (const FoundRegistry &each : all)
                   results += has(each, service);
               return whenAll(results, this) | then(this, [all](const QList<bool> &found) {
                          const qsizetype index = found.indexOf(true);
                          return index < 0 ? std::nullopt : std::optional(all.at(index));
                      });
           });
}

} // namespace EtcdRegistry
