// SPDX-License-Identifier: MIT
#pragma once

#include "holding/keepalive.h"

namespace EtcdRegistry {

/// Stops the beats of a registration, so that it expires by itself, and resumes them. A paused
/// registration that shares a lease with others is moved to a lease that nobody renews.
class Pausing : public QObject
{
    Q_OBJECT
public:
    Pausing(Connection &connection, HeldTable &table, KeepAlive &keepAlive);

    void pause(qint64 id);
    void resume(qint64 id);
    /// Carries out a pause that was requested before the join had finished, if there is one.
    void applyPendingPause(qint64 id);

private:
    void stopBeats(HeldRegistration &held);
    void moveAway(qint64 id, QFuture<Result<void>> put);

    Connection &m_connection;
    HeldTable &m_table;
    KeepAlive &m_keepAlive;
};

} // namespace EtcdRegistry
