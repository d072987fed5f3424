// SPDX-License-Identifier: MIT
#include "cluster/nodelimits.h"

#include "base/address.h"
#include "base/continuation.h"
#include "base/ready.h"
#include "cluster/connection.h"
#include "cluster/nodeanswers.h"

#include <QPromise>
#include <QSslSocket>
#include <QTimer>

#include <algorithm>
#include <memory>

namespace EtcdRegistry {

static CertificateValidity validityOf(const QSslCertificate &certificate)
{
    return {certificate.effectiveDate(), certificate.expiryDate()};
}

static QFuture<NodeLimits> queryCertificates(Connection &connection, const QUrl &endpoint,
                                             qint64 quota, QObject *context)
{
    if (!usesTls(endpoint))
        return ready(NodeLimits{.quota = quota});
    Route &route = connection.transport().route();
    auto *socket = qobject_cast<QSslSocket *>(route.newSocket(endpoint, context));
    const auto promise = std::make_shared<QPromise<NodeLimits>>();
    promise->start();
    const auto finish = [promise, socket, quota] {
        if (promise->future().isFinished())
            return;
        socket->deleteLater();
        promise->addResult(NodeLimits{quota, validityOf(socket->peerCertificate()),
                                      validityOf(socket->localCertificate())});
        promise->finish();
    };
    QObject::connect(socket, &QSslSocket::encrypted, socket, finish, Qt::QueuedConnection);
    QObject::connect(socket, &QSslSocket::errorOccurred, socket, finish, Qt::QueuedConnection);
    QTimer::singleShot(connection.transport().deadline(), socket, finish);
    route.connect(*socket, endpoint);
    return promise->future();
}

QFuture<NodeLimits> queryLimits(Connection &connection, const Node &node, QObject *context)
{
    if (node.limits.quota != 0 || node.databaseSize == 0)
        return queryCertificates(connection, node.endpoint, node.limits.quota, context);
    const auto metrics =
        connection.transport().ask(node.endpoint, {.path = "/metrics", .withLogin = false});
    return queryCertificates(connection, node.endpoint, 0, context)
           | then(context, [metrics, context](const NodeLimits &limits) {
                 return metrics | then(context, [limits](const Result<HttpReply> &reply) {
                            Node measured{.limits = limits};
                            if (reply && reply->status == 200)
                                readMetrics(measured, reply->body);
                            return measured.limits;
                        });
             });
}

bool expiresSoon(const CertificateValidity &validity)
{
    constexpr std::chrono::seconds maxNotice = std::chrono::days(30);
    return validity.until.isValid()
           && QDateTime::currentDateTimeUtc().secsTo(validity.until)
                  < std::min<qint64>(maxNotice.count(), validity.from.secsTo(validity.until) / 10);
}

bool isNearQuota(const Node &node)
{
    return node.limits.quota > 0 && node.databaseSize >= node.limits.quota / 5 * 4;
}

} // namespace EtcdRegistry
