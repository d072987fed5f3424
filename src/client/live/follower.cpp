// SPDX-License-Identifier: MIT
#include "live/follower.h"

#include "base/errordetails.h"
#include "cluster/pastbudget.h"

using namespace std::chrono_literals;

namespace EtcdRegistry {

constexpr auto recentListing = 5s;
constexpr auto toBeRefused = 1s; ///< a watch that is open for longer works
/// The events that a watch has missed come without a pause: after this one all have come.
constexpr auto caughtUpAfter = 250ms;
/// etcd drops a v2 watcher that has so many undelivered events. It still sends those, so the last
/// that a dropped stream delivers is a burst of this size.
constexpr size_t maxV2Backlog = 100;
constexpr auto maxBurstTime = 3s;
constexpr auto silenceAfterBurst = 500ms;

Follower::Follower(Connection &connection, KeyScope &scope, const LiveTable &table)
    : m_connection(connection)
    , m_scope(scope)
    , m_table(table)
{
    connect(&m_laterTimer, &QTimer::timeout, this, &Follower::follow);
    connect(&connection.transport(), &Transport::spareSearchEnded, this, [this] {
        if (m_awaitsSpare)
            follow();
    });
    m_silenceTimer.setSingleShot(true);
    connect(&m_silenceTimer, &QTimer::timeout, this, &Follower::mayBeDropped);
    m_unopenedTimer.setSingleShot(true);
    connect(&m_unopenedTimer, &QTimer::timeout, this, [this] {
        end({.code = Error::Code::Timeout,
             .endpoint = endpoint().toString(),
             .detail = tr("the watch did not start in time")});
    });
    m_caughtUpTimer.setSingleShot(true);
    connect(&m_caughtUpTimer, &QTimer::timeout, this, [this] {
        const qsizetype pending = m_watch->pendingBytes();
        if (std::exchange(m_pendingBytes, pending) < pending) // missed events are still arriving
            m_caughtUpTimer.start(4 * caughtUpAfter);
        else
            Q_EMIT caughtUp();
    });
}

QList<QUrl> Follower::untried() const
{
    QList<QUrl> nodes = m_connection.transport().pool().order();
    nodes.removeIf([this](const QUrl &node) { return m_attempts.tried.contains(node); });
    return nodes;
}

void Follower::follow()
{
    m_awaitsSpare = false;
    const QList<QUrl> nodes = untried();
    if (nodes.isEmpty())
        return awaitSpareOrGiveUp();
    m_requested = Clock::now();
    m_revision = 0;
    m_hasTold = false;
    const std::optional<Clock::time_point> listed = std::exchange(m_listed, std::nullopt);
    if (isV2() || m_replaysAll || (listed && since(*listed) < recentListing))
        watchOn(nodes.first());
    else
        checkBacklog(nodes.first());
}

/// A watch from now on reports the node's revision at no cost, and fails as the real one would.
void Follower::checkBacklog(const QUrl &node)
{
    const KeyRange range = m_scope.ranges().first();
    m_watch = m_connection.storeV3()->watch(node, range, PastBudget::farFuture);
    m_unopenedTimer.start(2 * m_connection.transport().timeout(node));
    const auto decide = [this, node, probe = m_watch.get()](bool mayResume) {
        if (m_watch.get() != probe)
            return;
        if (mayResume)
            return watchOn(node);
        ended({WatchEnd::Reason::Compacted,
               {.code = Error::Code::NotFound,
                .endpoint = node.toString(),
                .detail = tr("reading the missed events would put too much load on etcd")}});
    };
    connect(m_watch.get(), &Watch::opened, this, [=, this](qint64 revision) {
        m_unopenedTimer.stop();
        m_connection.pastBudget().mayResume(range.begin, node, m_table.revision(), revision)
            | then(m_watch.get(), decide);
    });
    connect(m_watch.get(), &Watch::ended, this, &Follower::ended);
}

void Follower::watchOn(const QUrl &node)
{
    m_watch = m_scope.watch(node, isV2() ? 0 : m_table.revision() + 1);
    m_pendingBytes = 0;
    // The head of the answer comes in time, or the stream ends by itself.
    m_unopenedTimer.start(2 * m_connection.transport().timeout(node));
    connect(m_watch.get(), &Watch::opened, this, [this](qint64 revision) {
        m_isOpen = true;
        m_opened = m_received = Clock::now();
        m_openedAtRevision = revision;
        m_unopenedTimer.stop();
        if (revision > m_table.revision()) // events were missed, if any are below our prefix
            m_caughtUpTimer.start(caughtUpAfter);
        Q_EMIT opened(revision);
    });
    connect(m_watch.get(), &Watch::events, this, [this](const QList<Event> &news, qint64 revision) {
        m_received = Clock::now();
        m_pendingBytes = 0;
        m_revision = std::max(m_revision, revision);
        if (!news.isEmpty()) {
            m_hasTold = true;
            m_laterTimer.reset(); // no proxy holds events back
        }
        // Only missed events: in a busy registry the new ones never pause.
        if (isCatchingUp() && !news.isEmpty() && news.last().entry.modRevision < m_openedAtRevision)
            m_caughtUpTimer.start(caughtUpAfter);
        Q_EMIT events(news, revision);
        if (isV2() && m_isOpen)
            noteV2Events(news.size());
    });
    connect(m_watch.get(), &Watch::ended, this, &Follower::ended);
}

void Follower::followLater()
{
    m_laterTimer.begin();
    m_laterTimer.lengthen();
}

void Follower::noteV2Events(qsizetype count)
{
    m_arrivals.insert(m_arrivals.end(), std::min(size_t(count), maxV2Backlog), m_received);
    while (m_arrivals.size() > maxV2Backlog)
        m_arrivals.pop_front();
    const auto hasReceived = [this](size_t events, Clock::duration within) {
        return m_arrivals.size() >= events
               && m_received - m_arrivals[m_arrivals.size() - events] <= within;
    };
    hasReceived(maxV2Backlog, maxBurstTime) ? m_silenceTimer.start(silenceAfterBurst)
                                            : m_silenceTimer.stop();
    if (hasReceived(maxV2Backlog / 2 + 1, 1s))
        Q_EMIT flooded();
}

void Follower::end(const Error &error)
{
    m_connection.transport().grpc().retireStreams(endpoint(), m_requested);
    ended({.error = error});
}

void Follower::leaveFor(const Error &error)
{
    QList<QUrl> others = untried();
    others.removeOne(endpoint());
    if (others.isEmpty())
        m_connection.transport().requestSpare(); // for the next call
    else
        end(error);
}

void Follower::drop()
{
    m_attempts = {};
    m_awaitsSpare = false;
    m_laterTimer.stop();
    release();
}

void Follower::release()
{
    m_isOpen = false;
    m_unopenedTimer.stop();
    m_caughtUpTimer.stop();
    m_silenceTimer.stop();
    m_arrivals.clear();
    if (m_watch) {
        m_watch->disconnect(this); // the watch may be what called us
        m_watch->setParent(this);  // it must not outlive the connection
        m_watch.release()->deleteLater();
    }
    Q_EMIT closed();
}

void Follower::ended(const WatchEnd &end)
{
    const bool hadWorked = m_isOpen && since(m_opened) > toBeRefused;
    if (hadWorked)
        m_attempts = {};
    if (!hadWorked || m_connection.transport().pool().order().size() > 1)
        m_attempts.tried.append(endpoint()); // also a node whose watches open, and end at once
    m_attempts.last = end.error;
    if (end.error.code == Error::Code::NoLeader)
        m_attempts.leaderless = end.error;
    else if (!m_isOpen && end.error.code == Error::Code::Timeout)
        m_attempts.silent = end.error;
    release();
    Q_EMIT interrupted(end.error);
    // A v2 stream needs no revision that the store still has, and sends its login each time.
    if (end.reason == WatchEnd::Reason::Broken
        || (isV2() && end.reason == WatchEnd::Reason::Compacted))
        follow();
    else if (isV2())
        Q_EMIT stuck(Obstacle::NoNode, end.error);
    else
        outdated(end.error);
}

/// A listing that has not helped is not asked for again.
void Follower::outdated(const Error &error)
{
    const bool isFirst = !m_attempts.wasOutdated;
    m_attempts = {.wasOutdated = isFirst};
    Q_EMIT stuck(isFirst ? Obstacle::Outdated : Obstacle::NoNode, error);
}

void Follower::awaitSpareOrGiveUp()
{
    Transport &transport = m_connection.transport();
    if (std::exchange(m_attempts.hasAwaitedSpare, true)
        || (m_attempts.last && m_attempts.last->detail == ErrorDetail::v2IsOffInCluster))
        return giveUp();
    if (!m_attempts.silent) // else a listing shows whether the node hangs, or only its watches
        transport.requestSpare();
    m_awaitsSpare = transport.isSearchingSpare();
    if (!m_awaitsSpare)
        giveUp();
}

/// Says why no node is left that could be tried.
void Follower::giveUp()
{
    const Attempts had = std::exchange(m_attempts, {});
    if (had.last && had.last->code == Error::Code::OtherCluster && !had.wasOutdated)
        outdated(*had.last); // a listing finds out whether the cluster was rebuilt
    else if (had.leaderless)
        Q_EMIT stuck(Obstacle::NoNode, *had.leaderless);
    else if (had.silent)
        Q_EMIT stuck(Obstacle::HeldBack, *had.silent);
    else
        Q_EMIT stuck(Obstacle::NoNode,
                     had.last.value_or(Error{.code = Error::Code::Unreachable,
                                             .detail = tr("no node is available")}));
}

} // namespace EtcdRegistry
