// SPDX-License-Identifier: MIT
#pragma once

#include "model/history/history.h"
#include "model/sharing/segmentcache.h"
#include "model/sharing/sharedkeys.h"

namespace EtcdRegistry {

/// Keeps the shared history of a session up to date. Without the keys or the permission it reports
/// nothing. Lives in the session's thread; the connection and the history must outlive it.
class SharedReader : public QObject
{
    Q_OBJECT
public:
    /// What the session knows when a reading begins.
    struct Scope
    {
        QMap<RegistryId, bool> shown{}; ///< see History::setRegistries()
        std::function<bool(RegistryId)> covers{};
        QList<Node> nodes{};
        QString cacheFolder{}; ///< see SegmentCache
    };

    SharedReader(Connection &first, History &history, std::function<Scope()> scope);

    void start(); ///< further calls do nothing
    /// Whether the session sees each event as it happens. The shared history then adds no event.
    void setWatching(bool isWatching);

Q_SIGNALS:
    /// They have had instances, and may have no keys now to be found by. Precedes setShared().
    void registriesFound(const QList<EtcdRegistry::RegistryId> &registries);

private:
    void read(int attempt = 0);
    void fetch(const QList<Entry> &listed, const Scope &scope, int attempt);
    void update(const Scope &scope, qint64 lease);
    void finish(const SharedStatus &status, bool hasNews, std::chrono::seconds pause);
    void fail(const Error &error);

    History &m_history;
    const std::function<Scope()> m_scope;
    SharedKeys m_keys;
    const std::shared_ptr<SegmentCache> m_cache; ///< used in the store's thread
    QTimer m_timer;
    bool m_isStarted = false;
    bool m_hasSegments = false;
    qint64 m_clockAhead = 0;
    EpochMs m_watchedSince = HealthClock::never;
    EpochMs m_lastRead = 0;
};

} // namespace EtcdRegistry
