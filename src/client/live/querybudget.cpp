// SPDX-License-Identifier: MIT
#include "live/querybudget.h"

#include <algorithm>

using namespace std::chrono_literals;

namespace EtcdRegistry {

bool QueryBudget::take(BootClock::time_point now, Urgency urgency)
{
    constexpr auto burst = 500ms;
    while (!m_sent.empty() && now - m_sent.front() > 1s)
        m_sent.pop_front();
    if (std::ssize(m_sent) >= m_limit || (urgency == Urgency::Ordinary && m_paidUntil > now))
        return false;
    m_sent.push_back(now);
    m_paidUntil = std::max(m_paidUntil, now - burst) + BootClock::duration(1100ms) / m_limit;
    return true;
}

} // namespace EtcdRegistry
