// SPDX-License-Identifier: MIT
#pragma once

#include "model/base/callin.h"
#include "model/history/shared/sharedhistory.h"
#include "model/history/store/feedwriter.h"
#include "model/history/store/journaltable.h"
#include "model/rows/past.h"

#include <QFuture>
#include <QObject>
#include <QPromise>
#include <QSet>
#include <QTimer>

#include <memory>

namespace EtcdRegistry {

struct HistoryOptions
{
    static constexpr qint64 defaultMaxBytes = 500 << 20;

    QString folder{}; ///< empty: in memory, until the session ends
    qint64 maxBytes = defaultMaxBytes;
    int maxDays = 0; ///< 0: no limit
    Database::Mode mode = Database::Mode::ReadWrite;
    /// It only reads the file in `folder`, and records in memory from where that ends.
    bool isScratch = false;

    bool operator==(const HistoryOptions &) const = default;
};

/// Which cluster a history belongs to; see findHistoryFile().
struct HistoryOwner
{
    quint64 clusterId = 0;
    QSet<QString> addresses{};
    QStringList journalFiles{}; ///< the names of those to import
};

/// One session's connection to a cluster's history database. It waits for the disk, so it lives in
/// a thread of its own. If the file can't be opened, it reports that and keeps a history in memory.
class HistoryStore : public QObject
{
    Q_OBJECT
public:
    enum class Outcome { Written, NeedsBaseline, TooLarge, Failed };

    HistoryStore();

    template <typename Function>
    auto run(Function function) ///< see callIn()
    {
        return callIn(this, [this, function = std::move(function)] { return function(*this); });
    }

    /// Keeps the database if only the limits differ.
    void open(const HistoryOptions &options, const HistoryOwner &owner);
    void append(const QList<EtcdRegistry::JournalEntry> &entries); ///< they wait for open()

    /// What a recorder compares with etcd before it begins. The source may inherit a feed first.
    Result<HistoryProbe> probe(const HistorySource &source);
    /// `time` is 0 for a past revision. `restoredEra`: the era whose probe etcd contradicted.
    Outcome write(const HistorySource &source, const Baseline &baseline, qint64 time, GapReason gap,
                  qint64 restoredEra = 0);
    Outcome write(const HistorySource &source, const QList<HistoryStep> &steps);
    Outcome write(const HistorySource &source, const std::function<Outcome(FeedWriter &)> &work);

    /// Returns what the function returns for one snapshot of the database, or why it has failed.
    template <typename Function>
    auto read(Function function) -> Result<std::invoke_result_t<Function, Database &>>
    {
        std::invoke_result_t<Function, Database &> value;
        if (const Result<void> done = inSnapshot([&] { value = function(*m_database); }); !done)
            return done.error();
        return value;
    }

    SharedHistory &shared() { return m_shared; }
    /// Returns what the function returns for the SharedView of the sources. Call it within read().
    template <typename Function>
    auto withShared(const QList<HistorySource> &sources, Function function)
    {
        std::invoke_result_t<Function, const SharedView &> value;
        m_shared.read(*m_database, m_original.get(), sources,
                      [&](const SharedView &view) { value = function(view); });
        return value;
    }

    /// With that of the shared history. Call it within read().
    RecentPast recentPast(const QList<HistorySource> &sources);

Q_SIGNALS:
    /// Another database is in use. `registries` had instances at some time.
    void opened(const EtcdRegistry::RegistryMoves &registries, bool isOnDisk,
                const QList<EtcdRegistry::RegistryId> &inferred);
    void entriesLoaded(const QList<EtcdRegistry::JournalEntry> &entries); ///< the last ones, once
    void warned(const QString &warning);                                  ///< before opened()
    /// In the user's language; empty: it works again.
    void errorChanged(const QString &error, bool isWriteError);

private:
    RecentPast ownRecentPast(const QList<HistorySource> &sources, EpochMs now);
    void connectDatabase();
    void continueFrom(const QString &path);
    Result<void> inSnapshot(const std::function<void()> &work);
    bool transact(const std::function<void()> &work);
    void applyLimits();
    void importJournals();
    void loadEntries();
    qint64 maxBytes() const;
    void setError(const QString &error);

    HistoryOptions m_options;
    HistoryOwner m_owner;
    std::shared_ptr<Database> m_database;
    std::shared_ptr<Database> m_original; ///< of a scratch history; may be null
    SharedHistory m_shared;
    JournalTable m_journal;
    QList<JournalEntry> m_unwritten;
    bool m_hasLoaded = false;
    QDate m_agedOn; ///< the age limit applies once a day
    QString m_openError;
    QString m_error;
    QTimer m_retryTimer;
    QTimer m_idleTimer;
};

} // namespace EtcdRegistry
