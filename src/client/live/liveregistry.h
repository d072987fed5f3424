// SPDX-License-Identifier: MIT
#pragma once

#include "base/connectionstring.h"
#include "live/liveinstance.h"
#include "live/livestatus.h"

#include <QObject>
#include <QStringList>

#include <memory>

namespace EtcdRegistry {

class LiveCluster;

/// Tells what is registered below the connection's namespace, and keeps that up to date: lists
/// everything once, then follows the store's events. Notices when events stop coming or are
/// missing, and catches up by itself. What is known stays when no node answers. When api=auto
/// moves to the other API, the former instances are Forgotten, and the new ones have Joined.
///
/// Has its own connection, so that it can live in its own thread, away from heartbeats and from the
/// GUI: move it there before start(), which makes that connection, and then use it from there only.
/// Signals come from the event loop, in the order of what happened.
///
/// It may be static, or never destroyed: it stops when a Registry in its thread would close.
class LiveRegistry : public QObject
{
    Q_OBJECT
public:
    explicit LiveRegistry(const ConnectionString &connection, QObject *parent = nullptr);
    ~LiveRegistry() override;

    /// How often what is known is compared with the store; to be set before start(). By default it
    /// is 5 s, or over gRPC up to 60 s if a check is slow.
    void setCheckInterval(std::chrono::milliseconds interval);

    void start();
    void refresh(); ///< lists everything now and repairs what differs

    /// The keys of the instances on screen. In v3 all leases are checked, but only for these
    /// instances is each new deadline reported.
    void setOnScreen(const QStringList &keys);

Q_SIGNALS:
    /// The first listing, sorted by namespace, service and key; once, before any changed().
    void began(const QList<EtcdRegistry::LiveInstance> &instances);
    void changed(const QList<EtcdRegistry::Change> &changes); ///< in the order of what happened
    /// v2: all deadlines were looked at; an instance without a beat until then was not renewed.
    void deadlinesRead(EtcdRegistry::Instance::Clock::time_point at);
    void statusChanged(const EtcdRegistry::LiveStatus &status);
    void happened(const EtcdRegistry::LiveEvent &event);

private:
    void follow(RegistryId registry);

    ConnectionString m_connection;
    std::chrono::milliseconds m_checkInterval{0}; ///< 0: the default
    RegistryId m_registry;                        ///< null until the connection is open
    RegistryId m_listed; ///< whose instances were reported; null until began()
    QStringList m_onScreen;
    std::unique_ptr<LiveCluster> m_cluster; ///< null until start(), and once it has stopped
};

} // namespace EtcdRegistry
