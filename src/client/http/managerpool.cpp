// SPDX-License-Identifier: MIT
#include "http/managerpool.h"

#include "base/duration.h"
#include "http/idlesockets.h"

#include <QNetworkProxyFactory>

#include <algorithm>

namespace EtcdRegistry {

namespace {

/// Unlike QNetworkAccessManager::setProxy(), a factory can pass DefaultProxy on to the socket.
class FixedProxy : public QNetworkProxyFactory
{
public:
    explicit FixedProxy(const QNetworkProxy &proxy)
        : m_proxy(proxy)
    {}

    QList<QNetworkProxy> queryProxy(const QNetworkProxyQuery & /*query*/) override
    {
        return {m_proxy};
    }

private:
    QNetworkProxy m_proxy;
};

} // namespace

Manager::Manager(const Route::Destination &target)
    : destination(target)
{
    network.setProxyFactory(new FixedProxy(target.proxy));
}

ManagerPool::ManagerPool(Use use)
    : m_use(use)
{
    connect(&m_idleTimer, &QTimer::timeout, this, &ManagerPool::removeIdle);
}

std::shared_ptr<Manager> ManagerPool::firstWithRoom()
{
    for (const std::shared_ptr<Manager> &manager : m_managers) {
        const auto next = size_t(manager->running);
        const bool isStale = next < manager->lastUsed.size()
                             && since(manager->lastUsed[next]) > IdleSockets::maxIdleTime;
        manager->isRetired |= m_use == Use::Streams ? manager->hasFinished : isStale;
        const int capacity = manager->destination.needsOwnManager ? 1 : maxRequests;
        if (!manager->isRetired && manager->running < capacity)
            return manager;
    }
    return {};
}

bool ManagerPool::isWarm()
{
    return m_use == Use::Calls && firstWithRoom() != nullptr;
}

std::shared_ptr<Manager> ManagerPool::managerFor(const Route::Destination &destination)
{
    std::erase_if(m_managers, [&](const std::shared_ptr<Manager> &manager) {
        return manager->isRetired || manager->destination != destination;
    });
    if (std::shared_ptr<Manager> manager = firstWithRoom())
        return manager;
    if (!m_idleTimer.isActive())
        m_idleTimer.start(IdleSockets::maxSurplusTime);
    return m_managers.emplace_back(std::make_shared<Manager>(destination));
}

void ManagerPool::removeIdle()
{
    const Manager *first = m_managers.empty() ? nullptr : m_managers.front().get();
    std::erase_if(m_managers, [first](const std::shared_ptr<Manager> &manager) {
        const auto limit =
            manager.get() == first ? IdleSockets::maxIdleTime : IdleSockets::maxSurplusTime;
        const bool isIdle = manager->running == 0
                            && (manager->lastUsed.empty() || since(manager->lastUsed[0]) >= limit);
        return manager->isRetired || isIdle;
    });
    if (m_managers.empty())
        m_idleTimer.stop();
}

} // namespace EtcdRegistry
