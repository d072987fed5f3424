// SPDX-License-Identifier: MIT
#include "live/renewals.h"

#include <algorithm>

using namespace std::chrono_literals;

namespace EtcdRegistry {

using std::chrono::milliseconds;

constexpr auto intervalV2 = 1000ms;

Renewals::Renewals(const LiveTable &table, Lister &lister, const Follower &follower,
                   std::function<bool()> mayAsk)
    : m_table(table)
    , m_lister(lister)
    , m_follower(follower)
    , m_mayAsk(std::move(mayAsk))
{
    m_overdueTimer.setSingleShot(true);
    connect(&m_overdueTimer, &QTimer::timeout, this, &Renewals::look);
    connect(&m_timer, &QTimer::timeout, this, &Renewals::look);
}

void Renewals::start()
{
    m_timer.start(intervalV2);
}

void Renewals::look()
{
    if (!m_follower.isOpen() || m_lister.isListing() || !m_mayAsk())
        return;
    const LiveTable::Overdue overdue = m_table.overdue(Clock::now());
    const auto allowed = m_lister.ended() + std::max<milliseconds>(1s, 10 * m_lister.took());
    if (!overdue.keys.isEmpty() && Clock::now() > allowed)
        return m_lister.list();
    const auto next = std::max(overdue.keys.isEmpty() ? overdue.next : allowed, allowed);
    if (const auto wait = next - Clock::now(); wait < m_timer.intervalAsDuration())
        m_overdueTimer.start(std::max(std::chrono::ceil<milliseconds>(wait), 1ms));
}

} // namespace EtcdRegistry
