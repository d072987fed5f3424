// SPDX-License-Identifier: MIT
#pragma once

#include "base/workers.h"
#include "cluster/connection.h"
#include "cluster/keyscope.h"
#include "cluster/members.h"
#include "doctor/diagnosis.h"
#include "keys/keyspacev3.h"

#include <QDeadlineTimer>
#include <QHash>
#include <QObject>
#include <QPromise>
#include <QTimer>

#include <memory>

namespace EtcdRegistry {

/// Finds out what is wrong with a cluster, with the registrations below the connection's namespace
/// and with the connection itself. It asks each node for its state, lists the registry in both of
/// etcd's stores (v2 and v3), and tries whether the user may write and watch it. If keys have been
/// overwritten, it watches for some seconds whether two owners overwrite them in turns. It changes
/// nothing in the cluster. Each request ends within the connection's deadline, except for large
/// listings and that watch.
///
/// Lives in the thread that made it. Destroying it cancels a pending future.
class Doctor : public QObject
{
    Q_OBJECT
public:
    explicit Doctor(const ConnectionString &connection, QObject *parent = nullptr);
    ~Doctor() override;

    struct Report
    {
        Findings findings; ///< see diagnose()
        bool isReached = false;
    };

    /// Asks the cluster, and returns what is wrong. To be called once.
    QFuture<Report> examine();

private:
    template <typename T, typename Take>
    void question(QFuture<T> answer, Take take);
    void answered();
    void askNodes();
    void askHosts(const Error &membersUnseen);
    void takeNodes(const QList<Node> &nodes);
    void askStore();
    void askOtherStore();
    void take(const Result<Listing> &listing);
    void findOtherNamespaces();
    void findLeadingSlash();
    void countKeylessLeases(const QList<Entry> &entries);
    void findDirectoryTtls();
    void tryToWatch(QDeadlineTimer deadline);
    void lookForTurns(const QList<Entry> &entries);
    void take(const QList<Event> &events);

    Connection m_connection;
    std::unique_ptr<Connection> m_other; ///< the same cluster through the other API
    Members m_members;
    std::unique_ptr<KeyScope> m_scope;
    std::unique_ptr<KeyspaceV3> m_leases;
    std::unique_ptr<Watch> m_watch;
    QHash<QString, QByteArrayList> m_values; ///< the last three of each key, oldest first
    QTimer m_lookTimer;
    QDeadlineTimer m_longestLook; ///< however many documents change meanwhile
    QPromise<bool> m_looked;
    Workers m_workers;
    Observations m_seen;
    int m_open = 0; ///< questions without an answer yet
    QPromise<Report> m_promise;
};

} // namespace EtcdRegistry
