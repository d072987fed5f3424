// SPDX-License-Identifier: MIT
#include "leasekeeper.h"

#include <QEventLoop>
#include <QJsonDocument>
#include <QNetworkAccessManager>
#include <QNetworkProxy>
#include <QNetworkReply>

#include <algorithm>
#include <memory>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

LeaseKeeper::LeaseKeeper(QList<QUrl> nodes, const QSslConfiguration &tls, const QString &user,
                         const QString &password)
    : m_tls(tls)
    , m_credentials{{u"name"_s, user}, {u"password"_s, password}}
    , m_nodes(std::move(nodes))
{
    start();
}

LeaseKeeper::~LeaseKeeper()
{
    requestInterruption();
    wait();
}

void LeaseKeeper::keep(qint64 lease, std::chrono::milliseconds ttl)
{
    const QMutexLocker lock(&m_mutex);
    m_leases.insert(lease, {ttl / 3, QDeadlineTimer(ttl / 3)});
}

void LeaseKeeper::drop(qint64 lease)
{
    const QMutexLocker lock(&m_mutex);
    m_leases.remove(lease);
}

void LeaseKeeper::run()
{
    QNetworkAccessManager network;
    network.setProxy(QNetworkProxy::NoProxy);
    while (!isInterruptionRequested()) {
        const std::optional<qint64> lease = mostOverdue();
        if (!lease || !renew(network, *lease))
            msleep(50);
    }
}

std::optional<qint64> LeaseKeeper::mostOverdue() const
{
    const QMutexLocker lock(&m_mutex);
    const auto next = std::ranges::min_element(m_leases, {}, &Schedule::due);
    return next != m_leases.end() && next->due.hasExpired() ? std::optional(next.key())
                                                            : std::nullopt;
}

/// After a failure the next call authenticates again, on the next node.
bool LeaseKeeper::renew(QNetworkAccessManager &network, qint64 lease)
{
    const bool needsToken = !m_credentials["name"_L1].toString().isEmpty();
    if (needsToken && m_token.isEmpty())
        m_token = post(network, u"/v3/auth/authenticate"_s, m_credentials)
                      .value("token"_L1)
                      .toString()
                      .toUtf8();
    const QJsonObject renewal{{u"ID"_s, QString::number(lease)}};
    if ((needsToken && m_token.isEmpty())
        || !post(network, u"/v3/lease/keepalive"_s, renewal).contains("result"_L1)) {
        m_token.clear();
        m_nodes.append(m_nodes.takeFirst());
        return false;
    }
    const QMutexLocker lock(&m_mutex);
    if (const auto kept = m_leases.find(lease); kept != m_leases.end())
        kept->due = QDeadlineTimer(kept->interval);
    return true;
}

QJsonObject LeaseKeeper::post(QNetworkAccessManager &network, const QString &path,
                              const QJsonObject &body) const
{
    QNetworkRequest request(m_nodes.first().resolved(QUrl(path)));
    request.setSslConfiguration(m_tls);
    request.setAttribute(QNetworkRequest::Http2AllowedAttribute, false);
    request.setHeader(QNetworkRequest::ContentTypeHeader, u"application/json"_s);
    request.setTransferTimeout(1000);
    if (!m_token.isEmpty())
        request.setRawHeader("Authorization", m_token);
    const std::unique_ptr<QNetworkReply> reply(
        network.post(request, QJsonDocument(body).toJson(QJsonDocument::Compact)));
    QEventLoop loop;
    connect(reply.get(), &QNetworkReply::finished, &loop, &QEventLoop::quit);
    loop.exec();
    return reply->error() == QNetworkReply::NoError
               ? QJsonDocument::fromJson(reply->readLine()).object()
               : QJsonObject();
}

} // namespace EtcdRegistry
