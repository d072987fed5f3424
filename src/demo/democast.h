// SPDX-License-Identifier: MIT
#pragma once

#include "demo/democluster.h"
#include "layout/layout.h"
#include "scenario/scenariorunner.h"

#include <map>

namespace EtcdRegistry {

class FrameworkOwner;

/// Who is registered in a demo session. The services of cast.json are held by a client of their
/// own, as those of any other program are, and survive what happens to the nodes. Each
/// one of frameworks.json has a FrameworkOwner. Guests come by
/// scenarios, and have another client. The cluster has to be started before, and to outlive this
/// object.
class DemoCast : public QObject
{
    Q_OBJECT
public:
    explicit DemoCast(DemoCluster &cluster, QObject *parent = nullptr);
    ~DemoCast() override;

    void enter(); ///< entered() or failed() follows

    // What can happen to services. Where it can't, noted() says why.
    void crash();
    void crashAll(); ///< every instance of one service; v3 only
    void killHost();
    void crashLoop(); ///< until putRight()
    void leave();
    void rollOut();
    void takeAway(); ///< deletes a key whose owner puts it back
    /// Joins the services of the scenario of this name, as guests, until putRight().
    void invite(const QString &scenario);
    void writeZombie();
    void writeBroken();
    void writeBadEntries(); ///< both of them
    /// Writes an entry twice that no client holds.
    void changeForgotten(const std::function<void(bool done)> &done);

    void putRight(); ///< as enter() left it; righted() or failed() follows
    /// Whether the keys include all that enter() registered, and none that an effect has added.
    bool isInitial(QSet<QString> keys) const;

Q_SIGNALS:
    void entered();
    void righted();
    void failed(const QString &message);
    void noted(const QString &message); ///< nothing happened, and why

private:
    std::optional<Registration> one(const QString &nameSpace, const QString &name);
    void write(const Layout::Record &record, int attempts = 3);
    void remove(const Instance &instance);
    void crashWhere(QString Service::*field, const QString &value);
    void startAndCrash(const Service &service);
    void compare();
    bool repair(const QList<Instance> &listed);

    DemoCluster &m_cluster;
    const ConnectionString m_connection;
    Registry m_registry;
    Registry m_guests;
    QList<Service> m_frameworks;
    std::vector<std::unique_ptr<FrameworkOwner>> m_owners; ///< of those
    bool m_isLooping = false;
    QList<Service> m_services;                                    ///< of the beginning
    QSet<QString> m_added;                                        ///< keys that have come since
    std::map<QString, std::unique_ptr<ScenarioRunner>> m_invited; ///< by the scenario's name
    /// Context of what takes a while
    std::unique_ptr<QObject> m_goingOn = std::make_unique<QObject>();
    int m_roundsLeft = 0; ///< until it is given up to put everything right
};

} // namespace EtcdRegistry
