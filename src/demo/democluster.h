// SPDX-License-Identifier: MIT
#pragma once

#include "base/api.h"
#include "process/localetcd.h"

#include <QJsonObject>

#include <functional>
#include <optional>
#include <vector>

namespace EtcdRegistry {

/// Three, or one where the memory that this file tells of is short.
int defaultDemoNodes(const QString &memory = QStringLiteral("/proc/meminfo"));

struct DemoOptions
{
    int nodes = defaultDemoNodes();
    std::optional<Api> api = Api::V3; ///< unset: v2 where that etcd serves it, else v3
    QString etcd = {};                ///< path of the program; empty: the one in PATH
};

/// The nodes of a demo session: real etcd processes on the loopback address, each of which can be
/// killed, hung and brought back. They end with this object, and with our program however it ends.
class DemoCluster : public QObject
{
    Q_OBJECT
public:
    /// Called with etcd's answer; without a value if there was none, or the request was refused.
    using Answered = std::function<void(const std::optional<QJsonObject> &answer)>;

    explicit DemoCluster(const DemoOptions &options, QObject *parent = nullptr);

    void start();                                          ///< started() or failed() follows
    bool etcdIsMissing() const { return m_etcdIsMissing; } ///< that is why it failed

    int size() const { return m_size; }
    int majority() const { return m_size / 2 + 1; }
    QList<int> running() const; ///< those that are neither killed nor hung
    Api api() const;            ///< of the services' store; from started() on
    QString connectionString() const;

    void kill(int node);
    void hang(int node); ///< its connections stay open, and nothing is answered
    void restore(); ///< brings back all that were killed or hung; restored() or failed() follows

    /// Tells which node leads; -1: none does.
    void findLeader(const std::function<void(int node)> &found);
    /// Tells which node has most watches of the v3 store, if any runs.
    void findWatched(const std::function<void(int node)> &found);
    /// Sends a request to the gateway of the v3 API, such as "kv/put".
    void ask(int node, const QString &what, const QJsonObject &request, const Answered &answered);
    /// Writes a value that never expires into the services' store, by a node that runs.
    void put(const QString &key, const QByteArray &value, const std::function<void(bool)> &done);

Q_SIGNALS:
    void started();
    void failed(const QString &message); ///< in the user's language: what, and what to do
    void restored();                     ///< all nodes answer
    void died();                         ///< a node has ended, and nobody asked for that

private:
    enum class State { Starting, Running, Hung, Down };
    struct Node
    {
        std::unique_ptr<LocalEtcd> etcd;
        State state = State::Starting;
    };

    void answers(Node &node);
    void ended(Node &node);
    void fail(Node &node, const QString &message);
    void tellWhenWhole();
    void send(QNetworkRequest request, const QByteArray &method, const QByteArray &body,
              const std::function<void(QNetworkReply &)> &done);

    const DemoOptions m_options;
    const int m_size;
    std::vector<Node> m_nodes;
    QNetworkAccessManager m_network;
    int m_retriesLeft = 5; ///< with other ports, if others took the free ones first
    bool m_isStarted = false;
    bool m_isRestoring = false;
    bool m_etcdIsMissing = false;
};

} // namespace EtcdRegistry
