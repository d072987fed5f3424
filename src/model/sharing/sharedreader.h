// SPDX-License-Identifier: MIT
#pragma once

#include "model/history/history.h"
#include "model/sharing/answercache.h"
#include "model/sharing/segmentcache.h"
#include "model/sharing/sharedkeys.h"

#include <QTimer>

namespace EtcdRegistry {

/// Keeps the shared history and the shared answers of a session up to date. Without the keys or the
/// permission it reports nothing. Lives in the session's thread; the connection and the history
/// must outlive it.
class SharedReader : public QObject
{
    Q_OBJECT
public:
    /// What the session knows when a reading begins.
    struct Scope
    {
        QMap<RegistryId, bool> shown{}; ///< see History::setRegistries()
        std::function<bool(RegistryId)> covers{};
        std::function<bool(const ServiceId &)> isOutside{}; ///< of the connection's namespace
        QList<Node> nodes{};
        QString cacheFolder{}; ///< see SegmentCache
    };

    SharedReader(Connection &first, History &history, std::function<Scope()> scope);

    void start();          ///< further calls do nothing
    void readNow();        ///< or right after the reading that is under way
    void expectTestMark(); ///< reads within seconds, if a history is shared

    /// Whether the session sees each event as it happens. The shared history then adds no event.
    void setWatching(bool isWatching);

    /// For a session that shows no history: while it is watching, it keeps only the answers.
    void forgetEventsWhileWatching() { m_forgetsEvents = true; }

    qint64 clockAhead() const { return m_clockAhead; } ///< of etcd against this machine, in ms
    const AnswerCache &answers() const { return m_answers; }

Q_SIGNALS:
    // Both precede History::setShared().

    /// They have had instances or have a minimum, and may have no keys now to be found by.
    void registriesFound(const QList<EtcdRegistry::RegistryId> &registries);
    void recordsChanged(const EtcdRegistry::TeamRecords &records);

private:
    struct Reading;
    using ReadingPtr = std::shared_ptr<Reading>;

    void read(int attempt = 0);
    void select(Reading &reading, SharedListing listed);
    void fetch(const ReadingPtr &reading);
    void update(const ReadingPtr &reading, qint64 lease);
    void publishRecords(Reading &reading, SharedStatus &status);
    void finish(const SharedStatus &status, bool hasNews, std::chrono::seconds pause);
    void fail(const Error &error);

    History &m_history;
    const std::function<Scope()> m_scope;
    SharedKeys m_keys;
    const std::shared_ptr<SegmentCache> m_cache; ///< used in the store's thread
    AnswerCache m_answers;
    TeamRecords m_records;
    SharedStatus m_status;
    QList<RegistryId> m_found;
    QTimer m_timer;
    bool m_isStarted = false;
    bool m_hasKeys = false; ///< segments or answers
    bool m_hasSegments = false;
    bool m_forgetsEvents = false;
    bool m_mayBeRestored = false; ///< so that an answer's revision may have been used again
    std::optional<std::chrono::milliseconds> m_wantedPause; ///< after the reading under way
    qint64 m_clockAhead = 0;
    qint64 m_liveLease = 0;
    EpochMs m_watchedSince = HealthClock::never;
    EpochMs m_lastRead = 0;
};

} // namespace EtcdRegistry
