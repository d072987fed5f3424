// SPDX-License-Identifier: MIT
#include "live/storecheck.h"

#include "base/continuation.h"
#include "live/lostevents.h"

#include <algorithm>

using namespace std::chrono_literals;

namespace EtcdRegistry {

using std::chrono::milliseconds;

constexpr auto checkIntervalV2 = 5000ms;
constexpr auto checkIntervalV3 = 60000ms;
constexpr auto pollInterval = 2000ms;

StoreCheck::StoreCheck(Connection &connection, KeyScope &scope, LiveTable &table, Lister &lister,
                       const Follower &follower, const LiveReport &report)
    : m_connection(connection)
    , m_scope(scope)
    , m_table(table)
    , m_lister(lister)
    , m_follower(follower)
    , m_report(report)
{
    connect(&m_timer, &QTimer::timeout, this, &StoreCheck::check);
    connect(&follower, &Follower::events, this,
            [this](const QList<Event> &events) { m_hadEvents |= !events.isEmpty(); });
}

void StoreCheck::start(bool byPolling)
{
    m_byPolling = byPolling;
    schedule();
}

void StoreCheck::schedule()
{
    // A watch that has told nothing yet may be held back, so the store is checked more often.
    const milliseconds untold = std::max<milliseconds>(checkIntervalV2, 50 * m_took);
    const bool isV2 = m_connection.cluster().api == Api::V2;
    m_timer.start(m_byPolling            ? std::max<milliseconds>(pollInterval, 4 * m_lister.took())
                  : m_interval > 0ms     ? m_interval
                  : isV2                 ? checkIntervalV2
                  : m_follower.hasTold() ? checkIntervalV3
                                         : std::min(checkIntervalV3, untold));
}

void StoreCheck::check()
{
    if (!m_report.hasBegun() || m_report.isStale() || m_lister.isListing()
        || std::exchange(m_isChecking, true))
        return;
    const qint64 from = m_table.revision();
    m_scope.fingerprint(from)
        | then(this,
               [this, from, asked = BootClock::now()](const Result<Fingerprint> &fingerprint) {
                   m_isChecking = false;
                   m_took = since(asked);
                   if (fingerprint)
                       checked(*fingerprint, from);
                   else if (m_byPolling)
                       Q_EMIT failed(fingerprint.error());
                   else // pulses and listings will say what is wrong
                       m_timer.start(LostEvents::grace);
               });
}

/// from: the revision that was known as the fingerprint was asked for.
void StoreCheck::checked(const Fingerprint &fingerprint, qint64 from)
{
    schedule();
    if (fingerprint.revision < from) { // not because a node lags behind
        Q_EMIT anotherStore();
        return;
    }
    // The v2 index moves with each write, whatever its key is.
    const bool isV2 = m_connection.cluster().api == Api::V2;
    const qint64 surplus = fingerprint.count - m_table.keyCount();
    const bool isSame = isV2 ? fingerprint.revision <= m_table.revision()
                             : fingerprint.newest <= m_table.revision() && surplus == 0;
    if (m_byPolling) {
        if (isSame)
            Q_EMIT agrees(fingerprint);
        else
            m_lister.list();
    } else if (isV2) { // only a listing can tell more, and it has its price
        const auto price =
            std::max<milliseconds>(2 * m_timer.intervalAsDuration(), 20 * m_lister.took());
        if (!isSame && since(m_lister.ended()) > price)
            m_lister.list();
    } else if (isSame) {
        m_isSuspicious = false;
        if (!m_lister.isListing()) // a current one may show keys that have gone since
            m_table.forgetRemoved();
    } else if (std::exchange(m_isSuspicious, !m_isSuspicious)) {
        // In a busy store some events are always under way, but only a loss leaves a constant gap.
        if (!m_hadEvents || (surplus != 0 && surplus == m_surplus))
            m_lister.list();
    } else {
        m_hadEvents = false;
        m_surplus = surplus;
        m_timer.start(LostEvents::grace); // events may be under way
    }
}

} // namespace EtcdRegistry
