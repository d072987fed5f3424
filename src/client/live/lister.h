// SPDX-License-Identifier: MIT
#pragma once

#include "cluster/keyscope.h"
#include "live/firstlisting.h"
#include "live/livetable.h"

#include <QTimer>

namespace EtcdRegistry {

/// Lists everything that is registered, one listing at a time, and knows how long that takes.
class Lister : public QObject
{
    Q_OBJECT
public:
    using Clock = Instance::Clock;

    Lister(Connection &connection, KeyScope &scope, LiveTable &table);

    void list();                    ///< now; while a listing is under way, see isWantedAgain()
    void listAfterPause();          ///< listings take a third of the time at most
    void stop() { m_timer.stop(); } ///< cancels listAfterPause()

    bool isListing() const { return m_isListing; }
    /// Whether list() was called during the last listing, which may be too old for that caller.
    bool isWantedAgain() const { return m_isWantedAgain; }
    /// The revision that was known when the last listing began.
    qint64 revisionBefore() const { return m_revisionBefore; }
    Clock::time_point began() const { return m_began; } ///< when the last listing was requested
    Clock::time_point ended() const { return m_ended; } ///< when the last listing ended
    std::chrono::milliseconds took() const { return m_took; }

    /// Until the table has begun, listings are decoded as they arrive, and lack those entries.
    /// Returns them; call it from listed().
    std::shared_ptr<FirstListing> takeFirst() { return std::exchange(m_first, {}); }

Q_SIGNALS:
    void progressed(const EtcdRegistry::LoadProgress &progress); ///< of the first listing
    void late(); ///< a listing takes much longer than the one before
    /// sinceLast: the time since the end of the listing before.
    void listed(const EtcdRegistry::Result<EtcdRegistry::Listing> &listing,
                std::chrono::milliseconds sinceLast);

private:
    Connection &m_connection;
    KeyScope &m_scope;
    LiveTable &m_table;
    std::shared_ptr<FirstListing> m_first;
    bool m_isListing = false;
    bool m_isWantedAgain = false;
    qint64 m_revisionBefore = 0;
    Clock::time_point m_began;
    Clock::time_point m_ended;
    std::chrono::milliseconds m_took{0};
    QTimer m_timer;
    QTimer m_lateTimer;
};

} // namespace EtcdRegistry
