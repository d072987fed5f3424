// SPDX-License-Identifier: MIT
#pragma once

#include "cluster/nodes.h"
#include "live/livesync.h"
#include "live/passwordguard.h"

namespace EtcdRegistry {

/// Keeps the instances of one service up to date at the least cost to etcd: one watch, no lease
/// queries, and one request in 6 s while all is well. Lives in the thread that made it.
class ServiceWatch : public QObject
{
    Q_OBJECT
public:
    ServiceWatch(const ConnectionString &connection, QString service); ///< starts it

    QList<Instance> candidates(); ///< see lookupCandidates()

Q_SIGNALS:
    void changed(); ///< after the first listing too; not for heartbeats
    void statusChanged(const EtcdRegistry::LiveStatus &status);

private:
    void checkNext();

    const QString m_service;
    const std::shared_ptr<PasswordGuard> m_password;
    Connection m_connection;
    Nodes m_nodes{m_connection};
    PulseSource m_pulses;
    LiveSync m_sync;
    QTimer m_checkTimer;
    bool m_checksMembersNext = false;
};

} // namespace EtcdRegistry
