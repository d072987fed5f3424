// SPDX-License-Identifier: MIT
#pragma once

#include "live/liveregistry.h"
#include "model/edit/writeguard.h"
#include "model/journal/journalmodel.h"
#include "model/rows/row.h"
#include "model/session/membersurvey.h"
#include "model/session/registrylist.h"
#include "model/session/registrymodel.h"
#include "model/session/sessionhealth.h"

#include <QThread>
#include <QTimer>

#include <optional>

namespace EtcdRegistry {

class History;
class HistoryStore;
class Journal;
class RowKeeper;
class SessionEdits;
class SessionTeam;

/// An open connection to a cluster. It owns the RegistryModel and the threads, and feeds the model
/// from a LiveCluster. When no node answers, the rows stay and the session goes on trying. Needs an
/// event loop; uses no network before start().
class Session : public QObject
{
    Q_OBJECT
public:
    using Clock = Instance::Clock;
    using Freshness = LiveStatus::Freshness;

    explicit Session(const ConnectionString &connection, QObject *parent = nullptr);
    ~Session() override; ///< waits for its threads

    RegistryModel &model() { return m_model; }
    const RegistryModel &model() const { return m_model; }

    // Shorthands for what the model has.
    Registry &registry() { return m_model.client(); }
    const ConnectionString &connection() const { return m_model.client().connection(); }
    const QList<Node> &nodes() const { return m_model.client().nodes(); }
    /// All members, as they were when the cluster was identified; see MemberSurvey.
    const QList<Node> &firstMembers() const { return m_members; }
    MemberSurvey &memberSurvey(); ///< created on first use, so that commands never survey
    const RowsUpdatePtr &update() const { return m_model.update(); } ///< the last update
    /// The registered instances; update() also has the last instances of down services.
    const Rows &rows() const { return update()->registered; }
    const StateCounts &counts() const { return update()->counts; }
    const QList<ServiceCounts> &services() const { return update()->services; }
    bool usesBothApis() const; ///< whether a service is in another store than the connection's

    RegistryList &registries() { return m_registries; }
    const RegistryList &registries() const { return m_registries; }

    /// Loads down services and minimums from a folder and, unless read-only, keeps them there.
    /// Edits and drains are stored below it in any case. Call it before start().
    void storeServicesIn(const QString &folder, ServiceFile::Access access);
    SessionHealth &health() const { return *m_health; }
    SessionTeam &team() const { return *m_team; }
    /// Finishes when rows() has all that was received so far; status() can be ahead of it.
    QFuture<void> flush();
    bool isComplete() const { return health().readiness() != SessionHealth::Readiness::Loading; }
    bool knowsPast() const { return health().readiness() == SessionHealth::Readiness::Ready; }
    /// Sentences about what is missing or out of date although the session is live.
    QStringList errors() const { return m_registries.errors() + health().errors(); }

    const LiveStatus &status() const { return m_registries.status(); }
    Freshness freshness() const { return status().freshness; }
    const std::optional<Cluster> &cluster() const { return status().cluster; }
    /// The time for which states and countdowns hold. It stands still while the view is paused or
    /// no node is heard, so that instances don't seem late just because we hear nothing.
    Clock::time_point now() const;
    /// Since when the cluster is not heard: what is shown was so then. No value: it is heard.
    std::optional<QDateTime> silentSince() const;
    bool isSilent() const { return m_isSilent; } ///< whether it had a value when it last ticked

    /// When each registry was last found in a cluster that had been rebuilt or restored.
    const QHash<RegistryId, EpochMs> &rebuilds() const { return m_rebuilds; }

    /// If nothing is registered here: sentences that say where else something is.
    const QString &elsewhere() const { return m_elsewhere; }

    /// The file to which all instances were last saved; empty: none. See saveSnapshot().
    const QString &lastSnapshot() const { return m_lastSnapshot; }
    void setLastSnapshot(const QString &path) { m_lastSnapshot = path; }

    /// It stores the journal too, once it has options.
    History &history() const { return *m_history; }
    LiveCluster &live() const { return *m_live; } ///< in another thread
    JournalModel &journal() { return m_journalModel; }

    void start(const RegistryList::Choices &choices = {});
    void refresh();     ///< lists everything now, or tries again to reach a node; asks all nodes
    void learnSpares(); ///< for a session that stays connected: see Spares

    /// While paused, changes are still collected, and wait to be shown.
    void setPaused(bool paused);
    bool isPaused() const { return m_paused; }
    int waitingChanges() const { return m_waitingChanges; } ///< instances joined, left or changed

    // See LiveCluster.
    void setOnScreen(const QList<InstanceId> &instances);
    void setLeaseBudget(int queriesPerSecond);
    void setBackground(bool isBackground); ///< out of sight: it also ticks only once a second

    WriteGuard &writeGuard() { return m_writeGuard; }
    const Guards &guards() const { return m_writeGuard.guards(); }
    /// Read-only pauses the heartbeats of our registrations, which then expire.
    void setGuards(const Guards &guards) { m_writeGuard.setGuards(guards); }
    bool isReadOnly() const { return m_writeGuard.isReadOnly(); }
    QString accessRefusal() const { return m_writeGuard.refusal(); }

    SessionEdits &edits() const { return *m_edits; }

Q_SIGNALS:
    void aboutToWrite(); ///< the last moment for setGuards()
    void guardsChanged();
    void ticked(); ///< only now() has changed
    /// The current state of the services, also while the view is paused.
    void servicesAssessed(const EtcdRegistry::RowsUpdatePtr &update);
    void freshnessChanged();            ///< or the registries, the pause or health()
    void silenceChanged(bool isSilent); ///< see isSilent()
    void rebuilt();                     ///< see rebuilds(); the cluster ID may be the same
    void nodesChanged();
    void nodeSeen(const EtcdRegistry::Node &node); ///< for each node, when one has changed

private:
    void startLiveThread();
    void connectModel();
    void connectHistory();
    void tick();
    void identifyCluster();
    void apply(const RowsUpdatePtr &update);
    void updateStatus();
    void lookElsewhere();
    void lookForElection();
    void setWaiting(int changes);

    WriteGuard m_writeGuard;
    JournalModel m_journalModel;
    QThread m_thread;
    QThread m_journalThread; ///< the journal's own, as it waits for the disk
    LiveCluster *m_live;     ///< in m_thread, as is m_keeper
    RowKeeper *m_keeper;
    Journal *m_journal;
    HistoryStore *m_historyStore; ///< in m_journalThread, as is m_journal
    std::unique_ptr<History> m_history;
    ServiceFile *m_serviceFile = nullptr; ///< in m_journalThread
    RegistryList m_registries;
    RegistryModel m_model;
    std::unique_ptr<SessionEdits> m_edits;
    std::unique_ptr<SessionHealth> m_health;
    std::unique_ptr<MemberSurvey> m_memberSurvey;
    std::unique_ptr<SessionTeam> m_team;
    QList<Node> m_members;        ///< when the cluster was identified
    QString m_cacheFolder;        ///< of the shared history; empty until then
    bool m_isIdentifying = false; ///< it stays set when that has succeeded
    bool m_learnsSpares = false;
    bool m_hasError = false; ///< status() had one

    QHash<RegistryId, EpochMs> m_rebuilds;
    QString m_lastSnapshot;
    QString m_elsewhere;
    bool m_lookedElsewhere = false;
    Clock::time_point m_pausedAt;
    int m_waitingChanges = 0;
    bool m_paused = false;
    bool m_isSilent = false;
    QTimer m_tickTimer;
    QTimer m_electionTimer;
    int m_electionPolls = 0; ///< that are left
};

} // namespace EtcdRegistry
