// SPDX-License-Identifier: MIT
#pragma once

#include "base/result.h"
#include "cluster/node.h"
#include "http/http.h"

#include <QDeadlineTimer>
#include <QFuture>
#include <QHash>
#include <QObject>

namespace EtcdRegistry {

class Connection;

/// Queries a node's status and, for users to whom etcd refuses that, its metrics.
///
/// etcd counts each refusal as a failed call, and the metrics have about 200 kB. So both are
/// remembered until a small request shows that the leader may have changed. The metrics are also
/// fetched again every five minutes, for the size of the database.
class StatusQueries : public QObject
{
public:
    using Reply = QFuture<Result<HttpReply>>;
    using AskV3 = std::function<Reply(const QUrl &, const HttpRequest &)>;

    StatusQueries(Connection &connection, AskV3 askV3);

    Reply status(const Node &node);
    /// Remembered metrics lack the raft indexes, which would look like lag.
    Reply metrics(const QUrl &endpoint);

private:
    /// What has to stay the same for a refusal and the metrics to hold.
    struct Circumstances
    {
        QByteArray leadership;
        QString version;
        bool hasToken = false;

        bool operator==(const Circumstances &) const = default;
    };
    struct Refusal
    {
        Circumstances circumstances;
        HttpReply status;
        HttpReply metrics{};
        QDeadlineTimer metricsDue{0};
    };

    Reply queryStatus(const Node &node);
    QFuture<std::optional<Circumstances>> circumstancesOf(const Node &node);

    Connection &m_connection;
    AskV3 m_askV3;
    QHash<QUrl, Refusal> m_refusals;
};

} // namespace EtcdRegistry
