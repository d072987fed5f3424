// SPDX-License-Identifier: MIT
#pragma once

#include "live/liveregistry.h"
#include "model/edit/writeguard.h"
#include "model/journal/journalmodel.h"
#include "model/rows/row.h"
#include "model/session/expectationsfile.h"
#include "model/session/registrylist.h"
#include "model/session/registrymodel.h"
#include "model/session/servicefile.h"

#include <QThread>
#include <QTimer>

#include <optional>

namespace EtcdRegistry {

class History;
class HistoryStore;
class Journal;
class PastDetection;
class RowKeeper;
class SessionEdits;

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
    /// Sets the expectation; without one, dismisses. See HealthMonitor. It is journalled.
    void answer(const QList<ServiceId> &services,
                const std::optional<Expectation> &expectation = {},
                const QList<Lifetime> &only = {}, bool keepsMinimum = false);
    void dismiss(const ServiceId &service) { answer({service}); }
    void expect(const ServiceId &service, const Expectation &expected)
    {
        answer({service}, expected);
    }
    /// Accepts that these keys have no TTL, and ignores those for which canAcceptPermanent() is
    /// false. It is journalled, and can be undone like answer().
    void acceptPermanent(const QList<InstanceId> &instances);
    void setDevelopment(std::optional<bool> isDevelopment); ///< see HealthMonitor
    void forget(const ServiceId &service);                  ///< dismisses it without a trace
    /// Forgets all dismissals and accepted keys of a service, also those of other programs.
    void undismiss(const ServiceId &service);
    /// Writes what the answers have changed now. The result is an error in sentences, or empty.
    QFuture<QString> saveServices();
    /// Applies the file, and reads it again when it changes. Its faults are among errors().
    void setExpectations(const ExpectationsFile &file);
    /// Finishes when rows() has all that was received so far; status() can be ahead of it.
    QFuture<void> flush();
    /// Also shows the registries that had keys at a v3 revision; see PastDetection::run().
    QFuture<Result<void>> detectAt(qint64 revision);
    /// Whether services() reflect the recent past, as far as it could be read.
    bool knowsPast() const;
    QStringList pastProblems() const; ///< a sentence for each part that could not
    QString pastWarning() const;      ///< what those mean for the verdict; empty: there are none
    /// Whether rows() and services() cover all registries and what was stored, except for errors().
    bool isComplete() const;
    /// Sentences about what is missing or out of date although the session is live.
    QStringList errors() const;

    const LiveStatus &status() const { return m_status; }
    Freshness freshness() const { return m_status.freshness; }
    const std::optional<Cluster> &cluster() const { return m_status.cluster; }
    /// The time for which states and countdowns hold. It stands still while the view is paused or
    /// no node is heard, so that instances don't seem late just because we hear nothing.
    Clock::time_point now() const;
    /// Since when the cluster is not heard: what is shown was so then. No value: it is heard.
    std::optional<QDateTime> silentSince() const;
    bool isSilent() const { return m_isSilent; } ///< whether it had a value when it last ticked

    /// If nothing is registered here: sentences that say where else something is.
    const QString &elsewhere() const { return m_elsewhere; }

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
    void freshnessChanged();            ///< or the registries, isComplete() or errors()
    void silenceChanged(bool isSilent); ///< see isSilent()
    void nodesChanged();
    void nodeSeen(const EtcdRegistry::Node &node); ///< for each node, when one has changed

private:
    enum class Stored { Unused, Waiting, Loading, Loaded };

    void startLiveThread();
    void connectModel();
    void connectHistory();
    void loadPast();
    void noteKnownInstances(const RowsUpdatePtr &update);
    void keepMonitoring();
    void rereadExpectations();
    void applyExpectations();
    void tick();
    void identifyCluster();
    void restore(ServiceRecords records);
    void apply(const RowsUpdatePtr &update);
    void updateStatus();
    void lookElsewhere();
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
    Stored m_stored = Stored::Unused;
    bool m_isIdentifying = false; ///< it stays set when that has succeeded
    bool m_learnsSpares = false;
    QString m_storeError;
    ExpectationsFile m_expectations;
    std::optional<QList<RegistryId>> m_expectedIn; ///< the readable registries when it was applied
    bool m_awaitsExpectations = false;
    QTimer m_expectationsTimer;

    LiveStatus m_status;
    Stored m_past = Stored::Waiting;
    Stored m_pastRegistries = Stored::Waiting;
    int m_pastReads = 0;
    QString m_pastError;
    std::vector<std::unique_ptr<PastDetection>> m_detections;
    QString m_elsewhere;
    bool m_lookedElsewhere = false;
    Clock::time_point m_pausedAt;
    int m_waitingChanges = 0;
    bool m_paused = false;
    bool m_isSilent = false;
    QTimer m_tickTimer;
};

} // namespace EtcdRegistry
