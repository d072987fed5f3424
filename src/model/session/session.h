// SPDX-License-Identifier: MIT
#pragma once

#include "live/liveregistry.h"
#include "model/journal/journalmodel.h"
#include "model/journal/presence.h"
#include "model/rows/row.h"
#include "model/session/guards.h"
#include "registry.h"

#include <QHash>
#include <QThread>
#include <QTimer>

#include <optional>

namespace EtcdRegistry {

class Batch;
class Journal;
class RowKeeper;

/// An open connection to a cluster: the registry client, which holds our own registrations, and a
/// live registry in a thread of its own, whose rows are kept here. When no node answers, the rows
/// stay and the session goes on trying. Needs an event loop; uses no network before start().
class Session : public QObject
{
    Q_OBJECT
public:
    using Clock = Instance::Clock;
    using Freshness = LiveStatus::Freshness;

    /// `journalFolder`: see Journal; empty: the journal is not written to disk.
    explicit Session(const ConnectionString &connection, const QString &journalFolder = {},
                     QObject *parent = nullptr);
    ~Session() override; ///< waits for its threads

    Registry &registry() { return m_registry; }
    const ConnectionString &connection() const { return m_registry.connection(); }
    const QList<Node> &nodes() const { return m_registry.nodes(); }

    /// Shows another registry of the cluster beside that of the connection, in namespaces that
    /// begin with its `title`. To be called once the connection's own is listed. If the other one
    /// can't be listed, it is hidden again, and addingFailed() tells why.
    void add(ConnectionString registry);
    void hide(const QString &title);               ///< what is held there stays held
    bool isHidden(const QString &nameSpace) const; ///< with its registry
    QList<ConnectionString> shown() const; ///< to the registries: the own one, and those added
    /// Those that were added and not hidden since, even if they can't be listed now.
    QList<ConnectionString> added() const;
    /// How to reach the registry that has this namespace: connection(), or that of an added one.
    const ConnectionString &connectionOf(const QString &nameSpace) const;
    ConnectionString connectionOf(const Service &service) const; ///< of one that we hold
    /// Which added registry is no longer up to date, and why; empty: none, or the own one neither.
    QString addedTrouble() const;

    const Rows &rows() const { return m_update->rows; }
    const StateCounts &counts() const { return m_update->counts; }
    const QList<ServiceCounts> &services() const { return m_update->services; }
    const RowsUpdatePtr &update() const { return m_update; } ///< the last update
    /// The current row of this instance; no value: it has gone.
    std::optional<Row> row(const Instance &instance) const;

    const LiveStatus &status() const { return m_status; }
    Freshness freshness() const { return m_status.freshness; }
    const std::optional<Cluster> &cluster() const { return m_status.cluster; }
    /// The time for which states and countdowns hold. It stands still while the view is paused or
    /// no node is heard, so that instances don't seem late just because we hear nothing.
    Clock::time_point now() const;
    /// Since when the cluster is not heard: what is shown was so then. No value: it is heard.
    std::optional<QDateTime> silentSince() const;
    bool isSilent() const { return m_isSilent; } ///< whether it had a value when it last ticked

    /// How the instance with this key went last; no value: it has not gone, or too long ago.
    std::optional<Change::Kind> howItWent(const QString &key) const;

    /// If nothing is registered here: sentences that say where else something is.
    const QString &elsewhere() const { return m_elsewhere; }

    /// Has the journal written to another folder, or with an empty one to none. `limit`: of a
    /// cluster's files, in bytes.
    void moveJournal(const QString &folder, qint64 limit, int days = 0);
    JournalModel &journal() { return m_journalModel; }
    const Presence &presence() const { return m_presence; }

    QSet<QString> ourKeys() const;
    bool isAnyBeatPaused(const QStringList &keys) const; ///< of our registrations with these keys
    /// Resumes the beats of our registrations with these keys if one is paused, else pauses them.
    void toggleBeats(const QStringList &keys);

    /// Our registration as a listing would show it, whether or not its key is there at this moment.
    Instance instanceOf(const Registration &registration) const;

    void start();
    void refresh(); ///< lists everything now, or tries again to reach a node; asks all nodes

    /// While paused, changes are still collected, and wait to be shown.
    void setPaused(bool paused);
    bool isPaused() const { return m_paused; }
    int waitingChanges() const { return m_waitingChanges; } ///< instances joined, left or changed

    /// The keys of the instances on screen: see LiveRegistry::setOnScreen().
    void setVisibleKeys(const QStringList &keys);

    const Guards &guards() const { return m_guards; }
    /// Read-only pauses the heartbeats of our registrations, which then expire.
    void setGuards(const Guards &guards);
    bool isReadOnly() const; ///< by its connection or by its guards
    /// Why the registry that has this namespace can't be changed, for the user; empty: it can.
    QString writeRefusal(const QString &nameSpace = {}) const;
    /// The same as an error, after aboutToWrite(). join() and leave() call it for each key.
    Result<void> checkWrite(const QString &nameSpace = {});

    /// `title`: of the registry, if it is an added one.
    Batch *join(QList<Service> services, const QString &title = {});
    /// Leaves those instances that are our registrations, and deletes the others as they were seen.
    Batch *leave(const QList<Instance> &instances);
    /// Leaves all our registrations, unless it is read-only. Within about three seconds it emits
    /// leftAll() or leavingFailed().
    void leaveAll();

Q_SIGNALS:
    void leaving();      ///< leaveAll() begins: join nothing from now on
    void aboutToWrite(); ///< the last moment for setGuards()
    void guardsChanged();
    void leftAll();
    void leavingFailed(const QString &message); ///< which services remain, and what becomes of them
    void addingFailed(const EtcdRegistry::ConnectionString &registry, const QString &message);
    void updated(const EtcdRegistry::RowsUpdatePtr &update); ///< rows have changed
    void ticked();                                           ///< only now() has changed
    void freshnessChanged();
    void silenceChanged(bool isSilent); ///< see isSilent()
    void registrationsChanged();
    void nodesChanged();
    void nodeSeen(const EtcdRegistry::Node &node); ///< for each node, when one has changed

private:
    struct Added;

    void startLiveThread();
    void tick();
    void follow(LiveRegistry *live);
    Added *addedWith(const QString &title) const;
    void follow(Added &added, const LiveStatus &status);
    void apply(const RowsUpdatePtr &update);
    void setStatus(const LiveStatus &status);
    void lookElsewhere();
    void setWaiting(int changes);
    void updateRegistrations();
    void remember(const QList<Change> &changes);

    Registry m_registry;
    std::vector<std::unique_ptr<Added>> m_added;
    JournalModel m_journalModel;
    Presence m_presence;
    QThread m_thread;
    QThread m_journalThread; ///< the journal's own, as it waits for the disk
    LiveRegistry *m_live;    ///< in m_thread, as are those of m_added, and m_keeper
    RowKeeper *m_keeper;
    Journal *m_journal;

    RowsUpdatePtr m_update = std::make_shared<const RowsUpdate>();
    Guards m_guards;
    LiveStatus m_status;
    QHash<QString, Change::Kind> m_gone; ///< how keys went last; some may be back
    QString m_elsewhere;
    bool m_lookedElsewhere = false;
    QHash<QString, qint64> m_ours; ///< by key
    Clock::time_point m_pausedAt;
    int m_waitingChanges = 0;
    bool m_paused = false;
    bool m_isSilent = false;
    QTimer m_tickTimer;
    QTimer m_registrationsTimer;
};

} // namespace EtcdRegistry
