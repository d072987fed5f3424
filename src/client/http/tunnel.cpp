// SPDX-License-Identifier: MIT
#include "http/tunnel.h"

#include "base/continuation.h"
#include "http/tunnelprocess.h"

#include <QHash>
#include <QMutex>
#include <QTcpServer>

namespace EtcdRegistry {

/// A port on which nothing listens now.
static quint16 freePort()
{
    QTcpServer server;
    server.listen(QHostAddress::LocalHost);
    return server.serverPort();
}

std::shared_ptr<Tunnel> Tunnel::of(const ConnectionString &connection)
{
    const QString key =
        connection.usesKubernetes()
            ? QString(connection.kubeName() + u' ' + connection.endpoints.value(0).toString())
            : connection.tunnel;
    if (key.isEmpty())
        return nullptr;
    static QMutex mutex;
    static QHash<QString, std::weak_ptr<Tunnel>> all;
    const QMutexLocker lock(&mutex);
    if (auto known = all.value(key).lock())
        return known;
    std::shared_ptr<Tunnel> tunnel(new Tunnel(connection));
    all.insert(key, tunnel);
    return tunnel;
}

Tunnel::Tunnel(const ConnectionString &connection)
    : m_socksPort(connection.usesKubernetes() ? 0 : freePort())
    , m_process(connection.usesKubernetes() ? newPortForward(connection)
                                            : newSshTunnel(connection.tunnel, m_socksPort))
{
    m_thread.setObjectName("tunnel");
    m_process->moveToThread(&m_thread);
    QObject::connect(&m_thread, &QThread::finished, m_process, &QObject::deleteLater);
    m_thread.start();
}

Tunnel::~Tunnel()
{
    m_thread.quit();
    m_thread.wait();
}

QFuture<Result<quint16>> Tunnel::open(std::chrono::milliseconds limit)
{
    return request(limit, true);
}

QFuture<Result<quint16>> Tunnel::port(std::chrono::milliseconds limit)
{
    return request(limit, false);
}

QFuture<Result<quint16>> Tunnel::request(std::chrono::milliseconds limit, bool retriesNow)
{
    auto promise = std::make_shared<QPromise<Result<quint16>>>();
    promise->start();
    QMetaObject::invokeMethod(m_process, [=, process = m_process] {
        process->open(limit, retriesNow) | then(process, [promise](const Result<quint16> &port) {
            promise->addResult(port);
            promise->finish();
        });
    });
    return promise->future();
}

void Tunnel::check(std::chrono::milliseconds limit)
{
    QMetaObject::invokeMethod(m_process, [limit, process = m_process] { process->check(limit); });
}

} // namespace EtcdRegistry
