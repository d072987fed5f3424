// SPDX-License-Identifier: MIT
#include "model/base/changequeue.h"

#include <utility>

namespace EtcdRegistry {

void ChangeQueue::run(const std::function<void()> &change)
{
    const bool isNested = std::exchange(m_isChanging, true);
    change();
    if (isNested)
        return;
    while (!m_requests.empty()) {
        const std::function<void()> next = std::move(m_requests.front());
        m_requests.pop_front();
        next();
    }
    m_isChanging = false;
    Q_EMIT finished();
}

void ChangeQueue::request(std::function<void()> change)
{
    if (m_isChanging)
        m_requests.push_back(std::move(change));
    else
        run(change);
}

} // namespace EtcdRegistry
