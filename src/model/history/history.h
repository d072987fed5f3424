// SPDX-License-Identifier: MIT
#pragma once

#include "base/connectionstring.h"
#include "base/continuation.h"
#include "cluster/node.h"
#include "model/history/recorder.h"
#include "model/history/timeline.h"

#include <QMap>

namespace EtcdRegistry {

/// A session's history: records the registries that it follows, and answers questions about their
/// past. It does nothing before setOptions() and setOwner(). Lives in the session's thread, where
/// its futures finish; their errors are whole sentences.
class History : public QObject
{
    Q_OBJECT
public:
    /// `live` and `store` are in other threads, and must exist whenever a function is called.
    History(ConnectionString connection, LiveCluster &live, HistoryStore &store);

    /// Blocks until the live thread has handed the waiting changes to the store.
    void close();

    void setOptions(const HistoryOptions &options);
    void setOwner(const HistoryOwner &owner);
    void setEditLog(const std::shared_ptr<EditLog> &log) { m_editLog = log; } ///< see OwnChanges
    bool isEnabled() const { return m_options.has_value(); }
    bool isRecording() const { return m_options && m_options->mode == Database::Mode::ReadWrite; }
    bool isScratch() const { return m_options && m_options->isScratch; }
    bool mayUseDisk() const { return m_options && !m_options->folder.isEmpty(); }
    bool isOnDisk() const { return m_isOnDisk; }
    /// The registries that queries cover, and whether the user may read only some of their keys.
    void setRegistries(const QMap<RegistryId, bool> &isPartial);
    /// Leaves out the other registries, whose past is costly to read. Null: none is left out.
    void keepTo(std::function<bool(RegistryId)> isWanted);

    bool isOpen() const { return m_isOpen; }
    bool isSettled() const;      ///< open, and no registry is waiting for a baseline or a backfill
    bool hasStoreFailed() const; ///< the events of some registry do not reach the disk
    bool hasRecorderFailed() const; ///< the same, or a registry is waiting for another attempt
    const QStringList &warnings() const { return m_warnings; } ///< from opening it; sentences
    const QString &error() const { return m_error; }           ///< of the database; empty: none
    /// A sentence for each thing that is not recorded, error() first. Null `isWanted`: of all.
    QStringList problems(const std::function<bool(RegistryId)> &isWanted = {}) const;

    /// The history is not settled until the next setShared().
    void awaitShared();
    /// Call it when the store's SharedHistory was updated, with the result of that.
    void setShared(const SharedStatus &status, bool hasNews);
    SharedStatus shared() const; ///< of the sources()
    QList<HistorySource> sources() const;
    HistoryStore &store() const { return m_store; } ///< in another thread

    /// Calls the function in the store's thread with the own database and the sources, after the
    /// changes that the recorders are holding back. Returns a future of HistoryStore::read().
    template <typename Function>
    auto read(Function function)
    {
        return flush() | then(this, [this, function] {
                   return m_store.run([function, sources = sources()](HistoryStore &store) {
                       return store.read(
                           [&](Database &database) { return function(database, sources); });
                   });
               });
    }

    /// What a replay of the skipped events would cost etcd, in sentences; empty: none were skipped.
    QString fullReplayWarning() const;
    /// Starts that replay, unless the backlog has grown by more than half since. See isSettled().
    void replayAll();

    /// A revision of the current era is read from etcd if it is not compacted.
    QFuture<Result<PastState>> stateAt(const Moment &moment,
                                       PastDocuments documents = PastDocuments::Exact);
    QFuture<Result<HistorySpan>> span(HistoryQuery query);
    QFuture<Result<RecentPast>> recentPast();
    /// It says which incidents are ongoing. A development cluster has no outages to mark.
    void setVerdict(const RowsUpdate &update);
    void setNodes(const QList<Node> &nodes);                  ///< as they were last polled
    void setCutOff(bool isCutOff) { m_isCutOff = isCutOff; }  ///< see HistoryVerdict
    const RegistryTitles &titles() const { return m_titles; } ///< as of the last verdict
    QFuture<Result<Timeline>> timeline(HistoryQuery query);
    QFuture<std::optional<Instance>> lastVersion(const InstanceId &id);

Q_SIGNALS:
    void statusChanged();
    void eventsWritten();
    void sharedNews();     ///< recentPast() has something that this session has not seen
    void verdictChanged(); ///< in a way that queries show
    /// Those that had instances in an earlier session. They may have no keys now to be found by.
    void registriesFound(const EtcdRegistry::RegistryMoves &registries);
    /// Emitted just before registriesFound(); see recordedInferences().
    void registriesInferred(const QList<EtcdRegistry::RegistryId> &registries);

private:
    class LiveSide;

    void open();
    qint64 skippedBytes() const;
    void record();
    void restartRecorders();
    void complete(HistoryQuery &query) const;
    QFuture<void> flush();

    const ConnectionString m_connection;
    HistoryStore &m_store;
    LiveSide *m_liveSide; ///< in the live thread
    std::optional<HistoryOptions> m_options;
    std::optional<HistoryOwner> m_owner;
    QMap<RegistryId, bool> m_offered; ///< to setRegistries()
    std::function<bool(RegistryId)> m_isWanted;
    QMap<RegistryId, bool> m_isPartial;
    QMap<RegistryId, RecorderStatus> m_statuses;
    RegistryTitles m_titles;
    HistoryVerdict m_verdict;
    std::shared_ptr<EditLog> m_editLog;
    SharedStatus m_shared;
    bool m_awaitsShared = false;
    bool m_isCutOff = false;
    QStringList m_unreachable;
    QHash<QString, QString> m_memberNames;
    bool m_isOpen = false;
    bool m_isOnDisk = false;
    bool m_hasWriteFailed = false;
    QString m_error;
    QStringList m_warnings;
};

} // namespace EtcdRegistry
