// SPDX-License-Identifier: MIT
#include "live/storecheck.h"

#include "base/continuation.h"
#include "etcd/keysapi.h"
#include "etcd/storev2.h"
#include "live/lostevents.h"

#include <algorithm>

using namespace std::chrono_literals;

namespace EtcdRegistry {

using std::chrono::milliseconds;

constexpr auto usualCheckInterval = 5000ms;
constexpr auto longestCheckInterval = 60000ms;
/// A watch that has received something within this time is connected.
constexpr auto recentSignOfLife = 1s;
/// etcd reports a quiet watch's progress every 10 to 11 minutes. If it does not, a proxy that
/// responds on our connection may have lost its own.
constexpr auto progressOverdue = 12min;
constexpr int restFactor = 50; ///< the pause after a check, in multiples of the time that it took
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
    connect(&lister, &Lister::listed, this, [this](const Result<Listing> &listing) {
        m_searched = m_agreed = 0; // it may be another store
        if (!listing && m_isQuiet && !m_isSmall)
            Q_EMIT unanswered();
    });
}

void StoreCheck::start(bool byPolling)
{
    m_byPolling = byPolling;
    schedule();
}

void StoreCheck::schedule()
{
    if (m_isQuiet && !m_byPolling)
        return m_timer.stop();
    // Where the watch cannot notice that it is dead, the check has to do so in time.
    const milliseconds paced = m_follower.detectsSilence() ? std::clamp<milliseconds>(
                                   restFactor * m_took, usualCheckInterval, longestCheckInterval)
                                                           : usualCheckInterval;
    m_timer.start(m_byPolling        ? std::max<milliseconds>(pollInterval, 4 * m_lister.took())
                  : m_interval > 0ms ? m_interval
                                     : paced);
}

void StoreCheck::checkIfRested()
{
    const milliseconds took = isV2() ? m_lister.took() : m_took;
    if (!m_isSmall && since(m_lastCheck) < std::min(restFactor * took, longestCheckInterval))
        return;
    m_lastCheck = BootClock::now();
    check();
}

void StoreCheck::check()
{
    if (!m_report.hasBegun() || m_report.isStale() || m_lister.isListing()
        || std::exchange(m_isChecking, true))
        return;
    if (m_isQuiet && isV2() && !m_byPolling) {
        m_isChecking = m_isSmall;
        return m_isSmall ? compareListing() : m_lister.list();
    }
    const auto take = [this, from = m_table.revision(),
                       asked = BootClock::now()](const Result<Fingerprint> &fingerprint) {
        m_isChecking = false;
        m_took = since(asked);
        if (fingerprint)
            return checked(*fingerprint, from);
        const Error::Code code = fingerprint.error().code;
        if (code == Error::Code::PermissionDenied || code == Error::Code::LoginRequired
            || code == Error::Code::LoginRefused)
            Q_EMIT denied();
        else if (m_byPolling)
            Q_EMIT failed(fingerprint.error());
        else if (m_isQuiet)
            Q_EMIT unanswered();
        else // pulses and listings will say what is wrong
            m_timer.start(LostEvents::grace);
    };
    if (m_isSmall) {
        m_scope.fingerprint(m_table.revision(), true) | then(this, take);
        return;
    }
    m_scope.fingerprint(m_table.revision(), false)
        | then(this,
               [this](const Result<Fingerprint> &counted) { return searchIfUnexplained(counted); })
        | then(this, take);
}

/// The index of v2 moves with the heartbeats of all services, so only the keys can be compared. A
/// read through raft also shows that the node has a leader.
void StoreCheck::compareListing()
{
    const auto compare = [this](const Result<HttpReply> &reply) {
        m_isChecking = false;
        const Result<Listing> listing = reply ? StoreV2::decode(*reply) : reply.error();
        if (!listing)
            Q_EMIT unanswered();
        if (!listing || !m_table.agreesWith(*listing))
            m_lister.list();
    };
    m_connection.transport().send(
        {.path = KeysApi::keyPath(m_scope.prefix()) + "?recursive=true&quorum=true",
         .effect = Effect::Read})
        | then(this, compare);
}

QFuture<Result<Fingerprint>> StoreCheck::searchIfUnexplained(const Result<Fingerprint> &counted)
{
    const bool isConnected =
        m_follower.isOpen()
        && m_follower.silence()
               < (m_follower.detectsSilence() ? progressOverdue : recentSignOfLife);
    const qint64 known = m_table.revision();
    if (!counted || isV2() || isConnected || counted->count != m_table.keyCount()
        || counted->revision <= std::max(known, m_searched))
        return ready(counted);
    return m_scope.fingerprint(known, true) | then(this, [this](const Result<Fingerprint> &found) {
               if (found && found->newest <= m_table.revision())
                   m_searched = found->revision;
               return found;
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
    const qint64 surplus = fingerprint.count - m_table.keyCount();
    const bool isSame = isV2() ? fingerprint.revision <= m_table.revision()
                               : fingerprint.newest <= m_table.revision() && surplus == 0;
    if (isSame && !isV2())
        m_agreed = fingerprint.revision;
    if (m_byPolling) {
        if (isSame)
            Q_EMIT agrees(fingerprint);
        else
            m_lister.list();
    } else if (isV2()) { // only a listing can tell more, and it has its price
        const bool isConnected = m_follower.silence() < recentSignOfLife;
        const auto price = std::max<milliseconds>(isConnected ? 2 * m_timer.intervalAsDuration()
                                                              : recentSignOfLife,
                                                  20 * m_lister.took());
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
