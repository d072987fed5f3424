// SPDX-License-Identifier: MIT
#include "live/renewals.h"

#include "base/continuation.h"

#include <algorithm>

using namespace std::chrono_literals;

namespace EtcdRegistry {

using std::chrono::milliseconds;

constexpr auto intervalV2 = 1000ms;
constexpr auto intervalV3 = 2000ms;
constexpr auto minRenewalInterval = 500ms;
constexpr int leasesAtOnce = 64;

Renewals::Renewals(Connection &connection, LiveTable &table, Lister &lister,
                   const Follower &follower, std::function<bool()> mayAsk)
    : m_connection(connection)
    , m_table(table)
    , m_lister(lister)
    , m_follower(follower)
    , m_mayAsk(std::move(mayAsk))
{
    m_overdueTimer.setSingleShot(true);
    connect(&m_overdueTimer, &QTimer::timeout, this, &Renewals::look);
    connect(&m_timer, &QTimer::timeout, this, [this] { isV2() ? look() : ask(); });
}

void Renewals::start()
{
    m_timer.start(isV2() ? intervalV2 : intervalV3);
}

void Renewals::setOnScreen(const QStringList &keys)
{
    m_onScreen = keys;
    const bool isAnyUnknown = std::ranges::any_of(keys, [this](const QString &key) {
        const LiveInstance *live = m_table.find(key);
        return live && live->instance->lease != 0 && !live->instance->expires;
    });
    if (isAnyUnknown && since(m_asked) > minRenewalInterval)
        ask();
}

void Renewals::look()
{
    if (!m_follower.isOpen() || m_lister.isListing() || !m_mayAsk())
        return;
    const LiveTable::Overdue overdue = m_table.overdue(Clock::now());
    const auto allowed = isV2()
                             ? m_lister.ended() + std::max<milliseconds>(1s, 10 * m_lister.took())
                             : m_asked + minRenewalInterval;
    if (!overdue.keys.isEmpty() && Clock::now() > allowed)
        return isV2() ? m_lister.list() : ask();
    const auto next = std::max(overdue.keys.isEmpty() ? overdue.next : allowed, allowed);
    if (const auto wait = next - Clock::now(); wait < m_timer.intervalAsDuration())
        m_overdueTimer.start(std::max(std::chrono::ceil<milliseconds>(wait), 1ms));
}

void Renewals::ask()
{
    if (isV2() || m_underWay > 0 || !m_mayAsk())
        return;
    m_asked = Clock::now();
    QHash<qint64, QStringList> keysOfLeases;
    const auto add = [&](const QString &key) {
        const LiveInstance *live = m_table.find(key);
        if (live && live->instance->lease != 0)
            keysOfLeases[live->instance->lease].append(key);
    };
    std::ranges::for_each(m_onScreen, add);
    for (const QString &key : m_table.overdue(Clock::now()).keys.mid(0, leasesAtOnce)) {
        if (!m_onScreen.contains(key))
            add(key);
    }
    m_underWay = int(keysOfLeases.size());
    if (m_underWay == 0)
        return look();
    for (auto asked = keysOfLeases.cbegin(); asked != keysOfLeases.cend(); ++asked) {
        const qint64 lease = asked.key();
        m_connection.store().timeToLive(lease)
            | then(this, [this, lease, keys = asked.value()](const Result<LeaseTime> &time) {
                  --m_underWay;
                  if (time)
                      Q_EMIT changed(m_table.look(keys, lease, *time, time->observed));
                  if (m_underWay == 0)
                      look(); // to set the timer for the next late instance
              });
    }
}

} // namespace EtcdRegistry
