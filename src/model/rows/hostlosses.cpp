// SPDX-License-Identifier: MIT
#include "model/rows/hostlosses.h"

#include <algorithm>

namespace EtcdRegistry {

void HostLosses::record(const Change &change)
{
    const InstancePtr &instance = change.live.instance;
    const auto key = [&] { return std::pair(ServiceId::of(*instance), instance->hostname); };
    if (change.kind == Change::Kind::Joined)
        m_losses.take(key());
    else if (change.kind == Change::Kind::Expired || change.kind == Change::Kind::Gone)
        m_losses.insert(key(), {instance, change.at});
    if (m_losses.size() <= maxLosses)
        return;
    QList<Loss> all = std::exchange(m_losses, {}).values();
    std::ranges::sort(all, std::greater(), &Loss::time);
    all.resize(maxLosses / 2);
    for (const Loss &loss : std::as_const(all))
        m_losses.insert({ServiceId::of(*loss.instance), loss.instance->hostname}, loss);
}

void HostLosses::dismiss(const ServiceId &service)
{
    m_losses.removeIf([&](Losses::iterator each) { return each.key().first == service; });
}

void HostLosses::hide(RegistryId registry)
{
    m_losses.removeIf([=](Losses::iterator each) { return each.key().first.registry == registry; });
}

QList<HostLosses::Loss> HostLosses::recent(Instance::Clock::time_point now) const
{
    QList<Loss> losses = m_losses.values();
    losses.removeIf([=](const Loss &loss) { return now - loss.time > window; });
    return losses;
}

} // namespace EtcdRegistry
