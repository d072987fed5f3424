// SPDX-License-Identifier: MIT
#pragma once

#include "model/history/backfill.h"
#include "model/history/store/historyevent.h"

#include <QDeadlineTimer>

#include <unordered_set>

namespace EtcdRegistry {

class LiveCluster;

/// How far the history of a registry is. A value; any thread.
struct RecorderStatus
{
    enum class State { Starting, Backfilling, Recording, TooLarge, Failed };

    State state = State::Starting;
    QString error{};         ///< why the last backfill stopped, or the history can't start
    qint64 skippedBytes = 0; ///< see Backfill

    bool operator==(const RecorderStatus &) const = default;
};

/// Records one registry of a LiveCluster in a store: a baseline, then every change, and in the
/// background what happened before. Lives in the cluster's thread; both must outlive it.
class Recorder : public QObject
{
    Q_OBJECT
public:
    Recorder(LiveCluster &live, HistoryStore &store, RegistryId registry, QString user);
    ~Recorder() override; ///< hands the waiting changes to the store

    static QString viewerOf(const QString &user, bool isPartial); ///< see HistorySource

    void observe(const Observation &observation);
    void confirm(); ///< records that the registry is still being watched, if it is
    /// The store has opened a database, or another one. Changes wait for the first call.
    void useStore();
    void start(); ///< with a new baseline, as soon as the registry is up to date
    void flush();
    /// Replays what was skipped, if the backlog is at most this. statusChanged() always follows.
    void replayAll(qint64 approvedBytes);

Q_SIGNALS:
    void statusChanged(const EtcdRegistry::RecorderStatus &status);
    void written(); ///< events, not only the passing of time

private:
    using Outcome = HistoryStore::Outcome;
    enum class Phase { Idle, Probing, Writing };

    bool isWorthStoring(const Change &change);
    void flushWithin(std::chrono::milliseconds delay);
    void takeBaseline();
    void probe();
    QFuture<Result<qint64>> restoredEra(const HistoryProbe &probe);
    void writeBaseline(const Baseline &baseline, qint64 time, qint64 restoredEra);
    void stop(const RecorderStatus &status);
    void backfill(qint64 approvedBytes = 0);
    void endBackfill(const QString &error);
    void setStatus(const RecorderStatus &status);

    LiveCluster &m_live;
    HistoryStore &m_store;
    const QString m_user;
    HistorySource m_source;
    Phase m_phase = Phase::Idle;
    std::unordered_set<size_t> m_recreatedKeys; ///< their hashes
    RecorderStatus m_status;
    std::unique_ptr<QObject> m_attempt; ///< the context of all that start() abandons
    std::unique_ptr<Replay> m_prober;
    std::unique_ptr<Backfill> m_backfill;
    std::optional<Baseline> m_baseline; ///< until it is written
    qint64 m_baselineTime = 0;
    qsizetype m_instances = 0;
    QList<HistoryStep> m_steps;
    Observation m_unchanged; ///< repeats the last one
    qsizetype m_waitingChanges = 0;
    qint64 m_observedAt = 0; ///< when the registry was last known to be up to date; 0: it is not
    bool m_isStoreOpen = false;
    bool m_isFlushing = false;
    bool m_hasGap = false;
    QDeadlineTimer m_nextBaseline;
    QDeadlineTimer m_nextBackfill;
    QTimer m_flushTimer;
};

} // namespace EtcdRegistry

Q_DECLARE_METATYPE(EtcdRegistry::RecorderStatus)
