// SPDX-License-Identifier: MIT
#include "demo/democluster.h"

#include <QFile>
#include <QJsonDocument>
#include <QNetworkProxy>
#include <QNetworkReply>
#include <QRegularExpression>

#include <algorithm>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

int defaultDemoNodes(const QString &memory)
{
    constexpr qint64 enough = 512 * 1024; // three nodes take about 150 MB, and the window some, too
    static const QRegularExpression available(u"MemAvailable: *(\\d+) kB"_s);
    QFile file(memory);
    if (!file.open(QIODevice::ReadOnly))
        return 3;
    const QRegularExpressionMatch match = available.match(QString::fromLatin1(file.readAll()));
    return match.hasMatch() && match.captured(1).toLongLong() < enough ? 1 : 3;
}

DemoCluster::DemoCluster(const DemoOptions &options, QObject *parent)
    : QObject(parent)
    , m_options(options)
    , m_size(options.nodes)
{
    m_network.setProxy(QNetworkProxy::NoProxy);
}

void DemoCluster::start()
{
    m_nodes.clear();
    m_nodes.resize(size_t(m_size));
    QList<quint16> ports; // each node must know those of all others before it starts
    while (ports.size() < 2 * m_size) {
        if (const quint16 port = freePort(); !ports.contains(port))
            ports += port;
    }
    QStringList peers;
    for (int i = 0; i < m_size; ++i)
        peers += u"node%1=http://127.0.0.1:%2"_s.arg(i + 1).arg(ports[m_size + i]);

    for (int i = 0; i < m_size; ++i) {
        Node *const node = &m_nodes[size_t(i)];
        node->etcd = std::make_unique<LocalEtcd>(LocalEtcdOptions{
            .name = u"node%1"_s.arg(i + 1),
            .program = m_options.etcd,
            .v2 = m_options.api != Api::V3,
            .clientPort = ports[i],
            .peerPort = ports[m_size + i],
            .initialCluster = peers.join(u','),
            .predecessor = i > 0 ? m_nodes[size_t(i) - 1].etcd->peerUrl() : QUrl(),
            // A leader is found sooner than by default, and the store is full after a few writes
            .arguments = {u"--heartbeat-interval"_s, u"50"_s, u"--election-timeout"_s, u"500"_s,
                          u"--quota-backend-bytes"_s, u"16777216"_s,
                          u"--auto-compaction-retention"_s, u"1h"_s}});
        const LocalEtcd *etcd = node->etcd.get();
        connect(etcd, &LocalEtcd::started, this, [this, node] { answers(*node); });
        connect(etcd, &LocalEtcd::ended, this, [this, node] { ended(*node); });
        connect(etcd, &LocalEtcd::failed, this,
                [this, node](const QString &message) { fail(*node, message); });
        node->etcd->start();
    }
}

void DemoCluster::answers(Node &node)
{
    node.state = State::Running;
    tellWhenWhole();
}

void DemoCluster::tellWhenWhole()
{
    if (running().size() < m_size)
        return;
    if (!std::exchange(m_isStarted, true)) {
        if (m_options.api == Api::V2 && !m_nodes.front().etcd->servesV2())
            Q_EMIT failed(tr("This etcd version has no v2 API. Select v3 for the demo session."));
        else
            Q_EMIT started();
    } else if (std::exchange(m_isRestoring, false)) {
        Q_EMIT restored();
    }
}

void DemoCluster::ended(Node &node)
{
    if (node.state != State::Running && node.state != State::Hung)
        return;
    node.state = State::Down;
    if (m_isRestoring)
        restore(); // with the others
    else
        Q_EMIT died();
}

void DemoCluster::fail(Node &node, const QString &message)
{
    node.state = State::Down;
    m_etcdIsMissing = node.etcd->isMissing();
    m_isRestoring = false;
    if (m_isStarted) {
        Q_EMIT failed(message);
        return;
    }
    for (const Node &each : m_nodes)
        each.etcd->disconnect(this); // one reason is enough
    if (m_retriesLeft > 0 && message.contains("address already in use"_L1)) {
        --m_retriesLeft;
        // Queued, as it deletes the node that emits this signal
        QMetaObject::invokeMethod(this, &DemoCluster::start, Qt::QueuedConnection);
    } else {
        Q_EMIT failed(message);
    }
}

QList<int> DemoCluster::running() const
{
    QList<int> list;
    for (int i = 0; i < int(m_nodes.size()); ++i) {
        if (m_nodes[size_t(i)].state == State::Running)
            list += i;
    }
    return list;
}

Api DemoCluster::api() const
{
    return m_options.api.value_or(m_nodes.front().etcd->servesV2() ? Api::V2 : Api::V3);
}

QString DemoCluster::connectionString() const
{
    QStringList hosts;
    for (const Node &node : m_nodes)
        hosts += node.etcd->clientUrl().authority();
    return u"http://"_s + hosts.join(u',');
}

void DemoCluster::kill(int node)
{
    m_nodes[size_t(node)].state = State::Down;
    m_nodes[size_t(node)].etcd->kill();
}

void DemoCluster::hang(int node)
{
    m_nodes[size_t(node)].state = State::Hung;
    m_nodes[size_t(node)].etcd->suspend();
}

void DemoCluster::restore()
{
    m_isRestoring = true;
    for (Node &node : m_nodes) {
        if (node.state == State::Down) {
            node.state = State::Starting;
            node.etcd->restart(); // it may not have ended yet
        } else if (node.state == State::Hung) {
            node.etcd->resumeProcess();
            node.state = State::Running;
        }
    }
    QMetaObject::invokeMethod(this, &DemoCluster::tellWhenWhole, Qt::QueuedConnection);
}

void DemoCluster::findLeader(const std::function<void(int node)> &found)
{
    struct Search
    {
        qsizetype pending;
        int leader = -1;
    };
    const QList<int> nodes = running();
    const auto search = std::make_shared<Search>(Search{.pending = nodes.size()});
    for (const int node : nodes) {
        ask(node, u"maintenance/status"_s, {}, [=](const std::optional<QJsonObject> &answer) {
            const QJsonObject status = answer.value_or(QJsonObject());
            const QString leader = status["leader"_L1].toString();
            if (!leader.isEmpty() && leader == status["header"_L1]["member_id"_L1].toString())
                search->leader = node;
            if (--search->pending == 0)
                found(search->leader);
        });
    }
    if (nodes.isEmpty())
        found(-1);
}

void DemoCluster::findWatched(const std::function<void(int node)> &found)
{
    struct Search
    {
        qsizetype pending;
        int node = -1;
        int watches = -1;
    };
    const QList<int> nodes = running();
    const auto search = std::make_shared<Search>(Search{.pending = nodes.size()});
    for (const int node : nodes) {
        const QUrl url = m_nodes[size_t(node)].etcd->clientUrl().resolved(QUrl(u"/metrics"_s));
        send(QNetworkRequest(url), "GET", {}, [=](QNetworkReply &reply) {
            static const QRegularExpression count(u"\netcd_debugging_mvcc_watcher_total (\\d+)"_s);
            const QString metrics = QString::fromLatin1(reply.readAll());
            const int watches = count.match(metrics).captured(1).toInt();
            if (watches > search->watches) {
                search->watches = watches;
                search->node = node;
            }
            if (--search->pending == 0)
                found(search->node);
        });
    }
}

void DemoCluster::ask(int node, const QString &what, const QJsonObject &request,
                      const Answered &answered)
{
    QUrl url = m_nodes[size_t(node)].etcd->clientUrl();
    url.setPath(u"/v3/"_s + what);
    QNetworkRequest call(url);
    call.setHeader(QNetworkRequest::ContentTypeHeader, u"application/json"_s);
    send(call, "POST", QJsonDocument(request).toJson(QJsonDocument::Compact),
         [answered](QNetworkReply &reply) {
             if (reply.error() == QNetworkReply::NoError)
                 answered(QJsonDocument::fromJson(reply.readAll()).object());
             else
                 answered({});
         });
}

void DemoCluster::put(const QString &key, const QByteArray &value,
                      const std::function<void(bool)> &done)
{
    const QList<int> nodes = running();
    if (nodes.isEmpty())
        return done(false);
    if (api() == Api::V3) {
        const QJsonObject request{{u"key"_s, QString::fromLatin1(key.toUtf8().toBase64())},
                                  {u"value"_s, QString::fromLatin1(value.toBase64())}};
        return ask(nodes.first(), u"kv/put"_s, request,
                   [done](const std::optional<QJsonObject> &answer) { done(answer.has_value()); });
    }
    QUrl url = m_nodes[size_t(nodes.first())].etcd->clientUrl();
    url.setPath(u"/v2/keys/"_s + key, QUrl::DecodedMode);
    QNetworkRequest request(url);
    request.setHeader(QNetworkRequest::ContentTypeHeader, u"application/x-www-form-urlencoded"_s);
    send(request, "PUT", "value=" + value.toPercentEncoding(),
         [done](const QNetworkReply &reply) { done(reply.error() == QNetworkReply::NoError); });
}

void DemoCluster::send(QNetworkRequest request, const QByteArray &method, const QByteArray &body,
                       const std::function<void(QNetworkReply &)> &done)
{
    request.setTransferTimeout(10000);
    QNetworkReply *reply = m_network.sendCustomRequest(request, method, body);
    connect(reply, &QNetworkReply::finished, this, [reply, done] {
        reply->deleteLater();
        done(*reply);
    });
}

} // namespace EtcdRegistry
