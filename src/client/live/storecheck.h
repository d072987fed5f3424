// SPDX-License-Identifier: MIT
#pragma once

#include "live/follower.h"
#include "live/lister.h"
#include "live/livereport.h"

#include <QTimer>

namespace EtcdRegistry {

/// Compares what is known with the store every few seconds, as a watch may lose events unnoticed,
/// and lists everything where they differ. By polling (see LiveStatus::Means), where no watch
/// works, these checks are the only way to notice changes.
///
/// In v3 a check reads only the revision and the number of keys. The search for the latest write
/// makes etcd read every value, and follows only if the store has changed while nothing proves that
/// the watch is connected.
class StoreCheck : public QObject
{
    Q_OBJECT
public:
    StoreCheck(Connection &connection, KeyScope &scope, LiveTable &table, Lister &lister,
               const Follower &follower, const LiveReport &report);

    void setInterval(std::chrono::milliseconds interval) { m_interval = interval; } ///< 0: default
    enum class Scope : quint8 {
        Service,  ///< few keys: each check is one request that reads all values
        Registry, ///< any number of keys
    };
    /// From now on, checks follow only check() unless something is wrong.
    void beQuiet(Scope scope)
    {
        m_isQuiet = true;
        m_isSmall = scope == Scope::Service;
    }
    void start(bool byPolling);
    bool isPolling() const { return m_byPolling; }
    qint64 agreedRevision() const { return m_agreed; } ///< v3, since the last listing; 0: none
    void check();         ///< now, unless something else is about to tell what is there
    void checkIfRested(); ///< the same, but spares etcd after a slow check of a whole registry

Q_SIGNALS:
    void agrees(const EtcdRegistry::Fingerprint &fingerprint); ///< by polling only
    void anotherStore();                                       ///< its revisions are smaller
    void denied();                                 ///< the credentials or permissions have changed
    void failed(const EtcdRegistry::Error &error); ///< by polling only
    void unanswered();                             ///< otherwise

private:
    bool isV2() const { return m_connection.cluster().api == Api::V2; }
    void schedule();
    QFuture<Result<Fingerprint>> searchIfUnexplained(const Result<Fingerprint> &counted);
    void compareListing();
    void checked(const Fingerprint &fingerprint, qint64 from);

    Connection &m_connection;
    KeyScope &m_scope;
    LiveTable &m_table;
    Lister &m_lister;
    const Follower &m_follower;
    const LiveReport &m_report;
    std::chrono::milliseconds m_interval{0};
    std::chrono::milliseconds m_took{0};
    BootClock::time_point m_lastCheck; ///< by checkIfRested()
    bool m_isQuiet = false;
    bool m_isSmall = false;
    bool m_byPolling = false;
    bool m_isChecking = false;
    bool m_isSuspicious = false; ///< the last check did not agree
    bool m_hadEvents = false;    ///< since that check
    qint64 m_surplus = 0;        ///< how many more keys the store had in that check
    qint64 m_searched = 0;       ///< the store's revision when a search last found no missed write
    qint64 m_agreed = 0;
    QTimer m_timer;
};

} // namespace EtcdRegistry
