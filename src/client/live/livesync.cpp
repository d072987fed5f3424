// SPDX-License-Identifier: MIT
#include "live/livesync.h"

#include "base/continuation.h"
#include "base/errordetails.h"
#include "cluster/deniedkeys.h"
#include "etcd/etcderror.h"
#include "layout/layouts.h"
#include "live/changekinds.h"
using namespace std::chrono_literals;

namespace EtcdRegistry {

using std::chrono::milliseconds;

constexpr auto longestWait = 1000ms; ///< until the next try, while nodes answer but have no leader
constexpr auto catchingUpTime = 2s;  ///< after a pause, unless the watch is replaced
constexpr auto calmBeforeStream = 10s;
constexpr int changesFewAgain = 10; ///< a second; with more of them no stream is tried

/// Whether changes that arrive now may have happened long ago.
static bool isInterrupted(const LiveStatus &status)
{
    return status.error || status.isSilent(Instance::Clock::now());
}

LiveSync::LiveSync(const ConnectionString &connection, Connection &first, PulseSource &pulses,
                   milliseconds checkInterval)
    : m_connection(connection, first)
    , m_scope(m_connection, layoutOf(m_connection.text()).prefix(connection.nameSpace))
    , m_lister(m_connection, m_scope, m_table)
    , m_follower(m_connection, m_scope, m_table)
    , m_pulse(m_connection, pulses, m_follower)
    , m_lostEvents(m_follower)
    , m_storeCheck(m_connection, m_scope, m_table, m_lister, m_follower, m_report)
    , m_renewals(m_table, m_lister, m_follower, [this] { return mayQuery(); })
{
    m_storeCheck.setInterval(checkInterval);
    connect(&m_connection.transport(), &Transport::clusterReplaced, this, &LiveSync::rebuilt);
    connect(&m_connection.transport(), &Transport::namedHostReturned, this, [this] {
        if (m_report.status().isOnSpare)
            restartWatch();
    });
    connect(&m_lister, &Lister::listed, this, &LiveSync::listed);
    connect(&m_lister, &Lister::progressed, this, &LiveSync::loading);
    connect(&m_lister, &Lister::late, this, &LiveSync::listingLate);
    connect(&m_follower, &Follower::opened, this, &LiveSync::watchOpened);
    connect(&m_follower, &Follower::events, this, &LiveSync::apply);
    connect(&m_follower, &Follower::caughtUp, this, &LiveSync::live);
    connect(&m_follower, &Follower::flooded, this, [this] {
        if (!m_isQuiet)
            followByListings();
    });
    connect(&m_follower, &Follower::mayBeDropped, this, &LiveSync::replaceDroppedWatch);
    m_replacementTimer.setSingleShot(true);
    connect(&m_replacementTimer, &QTimer::timeout, this, [this] {
        m_report.cutOff(
            failure(Error::Code::Timeout, tr("the listing after a burst of events is overdue")));
    });
    connect(&m_follower, &Follower::interrupted, this, &LiveSync::watchEnded);
    connect(&m_follower, &Follower::stuck, this, &LiveSync::goOnWithoutWatch);
    connect(&m_pulse, &Pulse::alive, this, &LiveSync::alive);
    connect(&m_pulse, &Pulse::leaderless, this, &LiveSync::leaderless);
    connect(&m_pulse, &Pulse::awoke, this, &LiveSync::awoke);
    connect(&m_lostEvents, &LostEvents::lost, this, &LiveSync::repaired);
    connect(&m_storeCheck, &StoreCheck::agrees, this, &LiveSync::nothingChanged);
    connect(&m_storeCheck, &StoreCheck::anotherStore, this, &LiveSync::rebuilt);
    connect(&m_storeCheck, &StoreCheck::denied, this, &LiveSync::resynchronise);
    connect(&m_scope, &KeyScope::permissionsChanged, this, &LiveSync::resynchronise);
    connect(&m_scope, &KeyScope::outdated, this, [this] {
        if (!m_follower.isFollowing() && !byPolling())
            return;
        m_follower.drop();
        resynchronise();
    });
    connect(&m_storeCheck, &StoreCheck::failed, this, &LiveSync::cutOff);
    connect(&m_storeCheck, &StoreCheck::unanswered, &m_pulse, &Pulse::ask);
    connect(&m_retryTimer, &QTimer::timeout, this, &LiveSync::retry);
}

void LiveSync::followQuietly(const QString &service)
{
    const ConnectionString &text = m_connection.text();
    m_scope.narrowTo(layoutOf(text).prefix(text.nameSpace, service));
    m_fallbackService = service;
    m_isQuiet = true;
    m_pulse.beQuiet();
    m_storeCheck.beQuiet(service.isEmpty() ? StoreCheck::Scope::Registry
                                           : StoreCheck::Scope::Service);
}

void LiveSync::start()
{
    m_connection.open() | then(this, [this](const Result<Cluster> &cluster) {
        if (!cluster)
            return cutOff(cluster.error());
        m_report.setCluster(*cluster);
        m_report.setMeans(watching());
        m_report.tellStatus();
        m_storeCheck.start(false);
        if (!isV2())
            return m_lister.list();
        if (!m_isQuiet)
            m_renewals.start();
        m_follower.follow(); // the stream comes first, so that nothing is lost before the listing
    });
}

void LiveSync::refresh()
{
    m_scope.searchAgain();
    const std::optional<Error> &error = m_report.status().error;
    if (m_report.isLive())
        m_lister.list();
    else if (m_retryTimer.isActive() || (error && isOversized(*error)))
        retry();
}

void LiveSync::tell(const QList<Change> &changes)
{
    if (!changes.isEmpty())
        Q_EMIT changed(changes);
}

bool LiveSync::isCurrent() const
{
    return m_report.isLive() && !m_behindSince && !m_report.status().isSilent(Clock::now());
}

/// Call it before a sign of life is noted. What arrives after a pause has waited in the sockets.
void LiveSync::notePause()
{
    const auto now = Clock::now();
    if (const LiveStatus &status = m_report.status();
        !m_isQuiet && m_report.isLive() && m_follower.isOpen()
        && now - std::max(status.heard, m_listingApplied) >= milliseconds(Observation::maxPauseMs))
        m_behindSince = now;
}

void LiveSync::confirmRevision()
{
    if (isCurrent())
        observe(Observation::Source::Events, {}, true);
}

/// With several ranges the table's revision is that of the quietest, which etcd confirms only every
/// ten minutes. While all watches are current, the latest event holds for all of them.
void LiveSync::observe(Observation::Source source, const QList<Change> &changes, bool isCurrent)
{
    const qint64 from = m_observed;
    if (source == Observation::Source::Reset)
        m_observed = m_latestEvent = 0;
    m_observed = std::max({m_observed, m_table.revision(), isCurrent ? m_latestEvent : 0});
    const bool skipsEvents = source == Observation::Source::Listing && m_observed > from && !isV2()
                             && !m_follower.isOpen() && !byPolling();
    Q_EMIT observed({source, from, m_observed, changes, isCurrent,
                     source == Observation::Source::Events ? m_storeCheck.agreedRevision() : 0,
                     skipsEvents});
}

/// What is wrong with the node whose events or listings are used.
Error LiveSync::failure(Error::Code code, const QString &detail) const
{
    return {.code = code, .endpoint = m_report.status().endpoint, .detail = detail};
}

/// All is known, if the followed node has a leader: its pulse will tell.
void LiveSync::live()
{
    if (m_follower.isOpen() && m_pulse.leader() != Pulse::Leader::Found)
        return;
    if (m_hasGap) // after the missed events, which tell more than a listing
        return resynchronise();
    m_wasSilent = false;
    m_behindSince.reset();
    const bool wasStale = m_report.isStale();
    if (wasStale)
        m_table.disturb(Clock::now());
    m_report.caughtUp();
    confirmRevision();
    if (wasStale) // the nodes may have been set up anew meanwhile
        m_storeCheck.check();
}

/// No node answers, or none as needed. What is known stays, and the nodes are tried again for ever.
void LiveSync::cutOff(const Error &error)
{
    m_wasSilent = false;
    m_replacementTimer.stop();
    m_follower.drop();
    m_early.clear();
    const ConnectionString &text = m_connection.text();
    if (!m_report.hasBegun() && isDenial(error) && !m_fallbackService.isEmpty()
        && m_scope.narrowTo(layoutOf(text).prefix(text.nameSpace, m_fallbackService)))
        return start();
    m_hasGap = true;
    m_lister.stop();
    if (byPolling()) // the next try begins with a watch, as these may work again
        endPolling();
    m_table.disturb(Clock::now());
    m_report.cutOff(withDeniedKeys(error, text, text.nameSpace, m_fallbackService));
    if (isOversized(error)) // each attempt costs etcd as much, so only refresh() makes another
        return m_retryTimer.stop();
    m_retryTimer.begin(error.code == Error::Code::NoLeader ? std::optional(longestWait)
                                                           : std::nullopt);
    m_retryTimer.lengthen();
    if (isDenial(error) && m_denialPause)
        m_retryTimer.start(std::max(m_retryTimer.intervalAsDuration(), m_denialPause()));
}

void LiveSync::retry()
{
    m_retryTimer.stop();
    if (!m_report.hasBegun())
        start();
    else if (byListings() || m_isRebuilt)
        m_lister.list();
    else if (!m_follower.isFollowing() && !m_lister.isListing())
        m_follower.follow();
}

// ---- listing

/// Lists everything, as no event tells what has changed.
void LiveSync::resynchronise()
{
    m_isListingNecessary = true;
    m_lister.list();
}

void LiveSync::listed(const Result<Listing> &listing, milliseconds sinceLast)
{
    const std::shared_ptr<FirstListing> first = m_lister.takeFirst();
    if (!listing && first)
        Q_EMIT loadingEnded();
    // Only listings show that a v2 stream has died, so it cannot be trusted without them.
    if (!listing && m_follower.isOpen() && !m_isListingNecessary && !isOversized(listing.error())
        && !(isV2() && isDenial(listing.error())))
        return; // the listing was only a check of a watch that works
    if (!listing)
        return cutOff(listing.error());

    m_report.setPartial(m_scope.isPartial());
    if (!m_follower.isFollowing() || byListings())
        setEndpoint(listing->endpoint);
    if (!m_report.hasBegun())
        begin(*listing, first.get());
    else if (!listing->noLeader) // without a leader the listing may be out of date
        reconcile(*listing, sinceLast);
    if (listing->noLeader)
        return m_follower.isOpen() ? m_pulse.missLeader(*listing->noLeader)
                                   : cutOff(*listing->noLeader);
    m_report.heard(listing->observed);
    if (m_lister.isWantedAgain())
        return m_lister.list();
    m_isListingNecessary = m_hasGap = false;
    if (m_follower.isOpen() || byListings())
        m_replacementTimer.stop();
    m_listingApplied = Clock::now();
    if (!m_follower.isFollowing())
        m_follower.setListed(m_lister.began());
    if (byListings())
        goOnByListings();
    else if (m_follower.isOpen())
        live();
    else if (!m_follower.isFollowing() && !m_retryTimer.isActive())
        m_follower.follow();
}

void LiveSync::begin(const Listing &listing, FirstListing *decoded)
{
    m_report.heard(listing.observed);
    m_observed = listing.revision;
    m_table.begin(
        listing, m_connection.cluster().api, layoutOf(m_connection.text()),
        [this](const QList<PackedLiveInstance> &all) { Q_EMIT began(all); }, decoded);
    Q_EMIT loadingEnded();
    reportLeftovers();
    m_report.happen(LiveEvent::Kind::Connected, int(m_table.size()));
    m_report.listed();
    if (isV2())
        Q_EMIT deadlinesRead(listing.observed);
    for (const auto &[events, revision] : std::exchange(m_early, {}))
        apply(events, revision);
}

void LiveSync::reportLeftovers()
{
    if (const QList<Instance> all = m_table.leftovers(); std::exchange(m_leftovers, all) != all)
        Q_EMIT leftoversChanged(all);
}

void LiveSync::reconcile(const Listing &listing, milliseconds sinceLast)
{
    if (listing.revision < m_lister.revisionBefore() && !m_isRebuilt) {
        if (isV2()) { // the node may lag behind, or the store be another one
            m_storeCheck.check();
        } else { // v3 listings never lag behind
            m_isRebuilt = true;
            m_follower.drop(); // it waits for a revision of the former store
        }
    }
    const bool isRebuilt = std::exchange(m_isRebuilt, false);
    const qint64 from = m_table.revision();
    QList<Change> changes = m_table.reconcile(listing, isRebuilt);
    if (isInterrupted(m_report.status()))
        m_table.forgetAbsences(changes);
    bool isReset = isRebuilt;
    for (Change &change : changes) {
        if (isGone(change.kind) && !m_scope.mayRead(change.live.instance->key))
            change.kind = Change::Kind::Forgotten;
        // Other permissions, or a restored store that has reached our revision again
        isReset |= change.kind == Change::Kind::Forgotten
                   || (!isV2() && change.revision > 0 && change.revision <= from);
    }
    if (isV2())
        Q_EMIT deadlinesRead(listing.observed);
    reportLeftovers();
    tell(changes);
    // In v2 listings are a regular way to follow, and no watch could show more.
    using Source = Observation::Source;
    const Source source = isReset                 ? Source::Reset
                          : isV2() && isCurrent() ? Source::Events
                                                  : Source::Listing;
    observe(source, changes, true);
    const int news = newsIn(changes);
    if (isRebuilt) {
        m_report.countNews(
            news + int(std::ranges::count(changes, Change::Kind::Forgotten, &Change::kind)));
        return m_report.happen(LiveEvent::Kind::Replaced, int(m_table.size()));
    }
    if (m_report.isStale())
        m_report.countNews(news);
    else if (m_isListingNecessary && (news > 0 || (!isV2() && !m_hasGap)))
        m_report.happen(LiveEvent::Kind::Resynchronised, news, m_report.status().error);
    else if (news > 0 && m_follower.isOpen())
        m_lostEvents.suspect(changes);
    if (changes.size() * 1000 > changesFewAgain * sinceLast.count())
        m_busy = Clock::now();
}

// ---- following events

void LiveSync::watchOpened(qint64 revision)
{
    const QString endpoint = m_follower.endpoint().toString();
    const bool hasReturned =
        m_report.status().isOnSpare && m_connection.transport().pool().spare().isEmpty();
    const bool moved = m_report.hasBegun() && !m_report.status().endpoint.isEmpty()
                       && m_report.status().endpoint != endpoint;
    setEndpoint(endpoint);
    if (byPolling()) {
        endPolling();
        m_report.happen(LiveEvent::Kind::Streaming);
        m_report.tellStatus();
    } else if (moved && (m_report.status().error || hasReturned)) {
        const std::optional<Error> &reason = m_report.status().error;
        if (!reason || reason->detail != ErrorDetail::v2IsOffInCluster) // else v2 has returned
            m_report.happen(LiveEvent::Kind::Moved, 0, reason);
    }
    if (isV2())
        return resynchronise(); // for what was written before the stream opened
    const auto now = Clock::now();
    LiveStatus status = m_report.status();
    // Applying a large listing keeps this thread busy for seconds, which is no gap.
    status.heard = std::max(status.heard, m_listingApplied);
    m_hasGap |= status.time(now) < now; // as after a suspend
    if (!m_follower.isCatchingUp())
        live();
    // The node lags behind, or the watch waits for a revision that another store reaches in years.
    if (revision < m_table.revision())
        m_storeCheck.check();
}

void LiveSync::apply(const QList<Event> &events, qint64 revision)
{
    if (!m_report.hasBegun())
        return m_early.append({events, revision});
    const auto now = Clock::now();
    notePause();
    const bool wasCurrent = isCurrent();
    const bool wasInterrupted = isInterrupted(m_report.status());
    if (!events.isEmpty())
        m_latestEvent = std::max(m_latestEvent, events.last().entry.modRevision);
    m_report.heard(now);
    if (!isV2())
        m_connection.transport().pool().noteProgress(0, revision);
    QList<Change> changes = m_table.apply(events, revision, now);
    if (const QList<Entry> others = m_table.takeNewOthers(); !others.isEmpty())
        Q_EMIT othersAdded(others);
    if (wasInterrupted)
        m_table.forgetAbsences(changes);
    m_report.countNews(newsIn(changes));
    if (!events.isEmpty())
        reportLeftovers();
    tell(changes);
    observe(Observation::Source::Events, changes, wasCurrent);
    if (m_table.size() > Listing::mostEntries)
        return cutOff(Listing{.endpoint = m_report.status().endpoint}.tooMuch());
    if (m_table.removed() > Listing::mostEntries)
        m_lister.list(); // after which removed keys need not be remembered
}

/// A new v2 stream is followed by a listing. If that takes long, the table no longer counts as
/// current.
void LiveSync::replaceDroppedWatch()
{
    constexpr auto maxReplacementTime = 2s;
    if (m_report.isLive() && !m_replacementTimer.isActive())
        m_replacementTimer.start(maxReplacementTime);
    restartWatch();
}

void LiveSync::restartWatch()
{
    if (!m_follower.isFollowing())
        return;
    m_follower.drop();
    m_follower.follow();
}

void LiveSync::setEndpoint(const QString &endpoint)
{
    const bool isNamed = m_connection.transport().pool().namedHosts().contains(QUrl(endpoint));
    m_report.setEndpoint(endpoint, !isNamed && !m_connection.text().refresh);
}

void LiveSync::watchEnded(const Error &error)
{
    if (!byPolling()) // else it was only a trial whether watches work again
        m_report.doubted(error);
}

// ---- without a watch

void LiveSync::goOnWithoutWatch(Follower::Obstacle obstacle, const Error &error)
{
    if (byPolling())
        return m_follower.followLater();
    switch (obstacle) {
    case Follower::Obstacle::Outdated:
        return resynchronise();
    case Follower::Obstacle::HeldBack:
        // A node that hangs or starts opens no watch either. What is silent again after it has
        // answered a listing is taken for a proxy that holds back events.
        return std::exchange(m_wasSilent, true) ? followByPolling(error) : m_lister.list();
    case Follower::Obstacle::NoNode:
        return cutOff(error);
    }
}

/// v2: lists again and again, as there are too many events for a stream.
void LiveSync::followByListings()
{
    m_follower.drop();
    m_report.setMeans(Means::Listings);
    m_busy = Clock::now();
    m_report.happen(LiveEvent::Kind::Paced);
    m_report.tellStatus();
    m_lister.list();
}

/// Looks for changes now and then, as no node opens a watch or tells events on one, though reads
/// may work: something between here and etcd holds back answers that have not ended.
void LiveSync::followByPolling(const Error &error)
{
    m_follower.drop();
    m_report.setMeans(Means::Polls);
    m_report.doubted(error);
    m_follower.followLater();
    m_lister.list();
}

void LiveSync::endPolling()
{
    m_report.setMeans(watching());
    m_storeCheck.start(false);
}

/// By listings or polling: everything was listed.
void LiveSync::goOnByListings()
{
    m_retryTimer.reset();
    if (byPolling() && !m_storeCheck.isPolling())
        m_report.happen(LiveEvent::Kind::HeldBack, 0, m_report.status().error);
    live();
    if (byPolling()) {
        m_storeCheck.start(true);
        m_pulse.follow(QUrl(m_report.status().endpoint));
    } else if (since(m_busy) > calmBeforeStream) {
        m_report.setMeans(Means::Stream);
        m_report.happen(LiveEvent::Kind::Streaming);
        m_follower.follow();
    } else {
        m_lister.listAfterPause();
    }
}

/// By polling: nothing has changed since the last look.
void LiveSync::nothingChanged(const Fingerprint &fingerprint)
{
    setEndpoint(fingerprint.endpoint);
    m_report.heard(fingerprint.observed);
    live();
    m_pulse.follow(QUrl(fingerprint.endpoint));
    if (!isV2())
        return;
    m_table.deadlinesRead(fingerprint.observed);
    Q_EMIT deadlinesRead(fingerprint.observed);
}

void LiveSync::listingLate()
{
    if (m_report.status().means == Means::Listings)
        m_report.doubted(failure(Error::Code::Timeout, tr("the latest poll is overdue")));
}

// ---- checking

/// The followed node is alive, and has a leader.
void LiveSync::alive(Pulse::Leader before)
{
    if (!m_follower.isOpen()) // by polling: the checks tell the same
        return;
    m_retryTimer.reset();
    if (before == Pulse::Leader::Missing && isV2())
        return resynchronise();
    if (m_behindSince && since(*m_behindSince) > catchingUpTime)
        m_behindSince.reset();
    notePause();
    m_report.heard();
    m_report.tellStatus();
    if (before != Pulse::Leader::Found && m_report.hasBegun() && !m_lister.isListing()
        && !m_follower.isCatchingUp())
        live();
    else
        confirmRevision();
}

/// Elections take a moment, so the end of one is awaited. Then another node may have a leader.
void LiveSync::leaderless(const Error &error, bool isElection)
{
    if (byPolling())
        return cutOff(error);
    m_table.disturb(Clock::now());
    if (isElection)
        return m_report.doubted(error);
    m_report.cutOff(error);
    m_follower.leaveFor(error);
}

void LiveSync::awoke()
{
    if (m_report.hasBegun() && !m_lister.isListing())
        retry();
}

/// Events were lost, and a listing has made up for them.
void LiveSync::repaired(int news, bool neverTells)
{
    m_report.happen(LiveEvent::Kind::Repaired, news);
    if (neverTells)
        followByPolling(failure(Error::Code::Timeout, tr("watches deliver no events")));
    else
        m_follower.end(failure(Error::Code::Protocol, tr("watch events were missing")));
}

/// The cluster was rebuilt: revisions and instances of the old one mean nothing there.
void LiveSync::rebuilt()
{
    m_isRebuilt = true;
    m_follower.drop();
    if (m_report.hasBegun() && !m_lister.isListing())
        resynchronise();
}

} // namespace EtcdRegistry
