// SPDX-License-Identifier: MIT
#pragma once

#include "live/follower.h"
#include "live/lister.h"
#include "live/livereport.h"
#include "live/lostevents.h"
#include "live/observation.h"
#include "live/pulse.h"
#include "live/renewals.h"
#include "live/storecheck.h"

namespace EtcdRegistry {

/// Keeps a table of instances in step with the store: decides what to do next by what the lister,
/// the follower and the checks report. Where a watch does not do, other means have to:
///
///     Watch, Stream -> Polls      no watch opens, or none tells events; until one opens
///     Stream -> Listings          there are too many events; until few things change
///
/// When no node answers, what is known stays, and the nodes are tried again for ever. Lives in the
/// thread that made it; see LiveRegistry for its signals, and LiveStatus for means and freshness.
class LiveSync : public QObject
{
    Q_OBJECT
public:
    /// Shares the connection `first` and the pulses, which must outlive it.
    LiveSync(const ConnectionString &connection, Connection &first, PulseSource &pulses,
             std::chrono::milliseconds checkInterval);

    /// Before start(): follows no heartbeats, and only the keys of this service unless the name is
    /// empty. While all is well it then sends no request, so the caller has to call check()
    /// regularly.
    void followQuietly(const QString &service);
    void check() { m_storeCheck.checkIfRested(); }
    /// After etcd has denied access, the next attempt waits for at least the time that this
    /// returns.
    void setDenialPause(std::function<std::chrono::milliseconds()> pause)
    {
        m_denialPause = std::move(pause);
    }
    void start();
    void setReplaysAll(bool replaysAll) { m_follower.setReplaysAll(replaysAll); }
    void setFallbackService(const QString &name) { m_fallbackService = name; } ///< see LiveCluster
    void refresh(); ///< lists now, or tries again now if it is cut off

    /// Whether the cluster is healthy enough for queries about heartbeats.
    bool mayQuery() const
    {
        return m_report.hasBegun() && !m_report.isStale()
               && m_pulse.leader() != Pulse::Leader::Missing;
    }
    LiveTable &table() { return m_table; }
    const LiveReport &report() const { return m_report; }
    KeyScope &scope() { return m_scope; }
    const KeyScope &scope() const { return m_scope; }
    qint64 revision() const { return m_observed; } ///< of the last Observation
    bool isCurrent() const;                        ///< see Observation

Q_SIGNALS:
    void loading(const EtcdRegistry::LoadProgress &progress); ///< see LiveCluster
    void loadingEnded();
    void began(const QList<EtcdRegistry::PackedLiveInstance> &instances);
    void changed(const QList<EtcdRegistry::Change> &changes);
    void deadlinesRead(EtcdRegistry::Instance::Clock::time_point at);
    void othersAdded(const QList<EtcdRegistry::Entry> &entries);     ///< see LiveTable
    void leftoversChanged(const QList<EtcdRegistry::Instance> &all); ///< see SiblingKeys
    void observed(const EtcdRegistry::Observation &observation);

private:
    using Clock = Instance::Clock;
    using Means = LiveStatus::Means;

    bool isV2() const { return m_connection.cluster().api == Api::V2; }
    Means watching() const { return isV2() ? Means::Stream : Means::Watch; }
    bool byPolling() const { return m_report.status().means == Means::Polls; }
    bool byListings() const { return byPolling() || m_report.status().means == Means::Listings; }

    Error failure(Error::Code code, const QString &detail) const;
    void retry();
    void cutOff(const Error &error);
    void live();
    void tell(const QList<Change> &changes);
    void confirmRevision();
    void notePause();
    void observe(Observation::Source source, const QList<Change> &changes, bool isCurrent);

    void resynchronise();
    void listed(const Result<Listing> &listing, std::chrono::milliseconds sinceLast);
    void begin(const Listing &listing, FirstListing *decoded);
    void reportLeftovers();
    void reconcile(const Listing &listing, std::chrono::milliseconds sinceLast);

    void watchOpened(qint64 revision);
    void apply(const QList<Event> &events, qint64 revision);
    void watchEnded(const Error &error);
    void replaceDroppedWatch();
    void restartWatch();
    void setEndpoint(const QString &endpoint);

    void goOnWithoutWatch(Follower::Obstacle obstacle, const Error &error);
    void followByListings();
    void followByPolling(const Error &error);
    void endPolling();
    void goOnByListings();
    void nothingChanged(const Fingerprint &fingerprint);
    void listingLate();

    void alive(Pulse::Leader before);
    void leaderless(const Error &error, bool isElection);
    void awoke();
    void repaired(int news, bool neverTells);
    void rebuilt();

    Connection m_connection;
    KeyScope m_scope;
    LiveTable m_table;
    QList<Instance> m_leftovers; ///< as last reported
    Lister m_lister;
    Follower m_follower;
    Pulse m_pulse;
    LostEvents m_lostEvents;
    StoreCheck m_storeCheck;
    Renewals m_renewals;
    LiveReport m_report;

    QString m_fallbackService;
    std::function<std::chrono::milliseconds()> m_denialPause;
    bool m_isQuiet = false; ///< see followQuietly()
    qint64 m_observed = 0;
    qint64 m_latestEvent = 0;
    /// Whether the cluster was out of sight since the last listing. It may have been restored from
    /// a backup meanwhile, which no event or revision shows.
    bool m_hasGap = false;
    Clock::time_point m_listingApplied; ///< when the table last took a current listing
    bool m_isRebuilt = false;           ///< whether what is known is of a cluster that is no more
    bool m_isListingNecessary = false;  ///< whether nothing goes on without the current listing
    bool m_wasSilent = false; ///< whether nodes opened no watch in time before the last listing
    QList<std::pair<QList<Event>, qint64>> m_early; ///< v2: events before the first listing
    Clock::time_point m_busy;                       ///< v2: when listings last showed many changes
    QTimer m_replacementTimer;
    BackOffTimer m_retryTimer{std::chrono::milliseconds(250), std::chrono::seconds(5)};
    std::optional<Clock::time_point> m_behindSince; ///< see notePause()
};

} // namespace EtcdRegistry
