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

/// So that the gateway reads a request at once: it stops reading when it starts to respond.
constexpr qsizetype renewalsPerRequest = 16;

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
        const QList<qint64> leases = mostOverdue();
        if (leases.isEmpty() || !renew(network, leases) || leases.size() < renewalsPerRequest)
            msleep(100);
    }
}

QList<qint64> LeaseKeeper::mostOverdue() const
{
    const QMutexLocker lock(&m_mutex);
    const QDeadlineTimer now = QDeadlineTimer::current();
    QMultiMap<QDeadlineTimer, qint64> overdue;
    for (auto each = m_leases.cbegin(); each != m_leases.cend(); ++each) {
        if (each->due <= now)
            overdue.insert(each->due, each.key());
    }
    return overdue.values().mid(0, renewalsPerRequest);
}

/// After a failure the next call authenticates again, on the next node.
bool LeaseKeeper::renew(QNetworkAccessManager &network, const QList<qint64> &leases)
{
    const bool needsToken = !m_credentials["name"_L1].toString().isEmpty();
    if (needsToken && m_token.isEmpty())
        m_token = QJsonDocument::fromJson(post(network, u"/v3/auth/authenticate"_s,
                                               QJsonDocument(m_credentials).toJson()))
                      .object()
                      .value("token"_L1)
                      .toString()
                      .toUtf8();
    QByteArray renewals;
    for (const qint64 lease : leases)
        renewals += R"({"ID":")" + QByteArray::number(lease) + "\"}";
    if ((needsToken && m_token.isEmpty())
        || post(network, u"/v3/lease/keepalive"_s, renewals).count("\"result\"") < leases.size()) {
        m_token.clear();
        m_nodes.append(m_nodes.takeFirst());
        return false;
    }
    const QMutexLocker lock(&m_mutex);
    for (const qint64 lease : leases) {
        if (const auto kept = m_leases.find(lease); kept != m_leases.end())
            kept->due = QDeadlineTimer(kept->interval);
    }
    return true;
}

QByteArray LeaseKeeper::post(QNetworkAccessManager &network, const QString &path,
                             const QByteArray &body) const
{
    QNetworkRequest request(m_nodes.first().resolved(QUrl(path)));
    request.setSslConfiguration(m_tls);
    request.setAttribute(QNetworkRequest::Http2AllowedAttribute, false);
    request.setHeader(QNetworkRequest::ContentTypeHeader, u"application/json"_s);
    request.setTransferTimeout(1000);
    if (!m_token.isEmpty())
        request.setRawHeader("Authorization", m_token);
    const std::unique_ptr<QNetworkReply> reply(network.post(request, body));
    QEventLoop loop;
    connect(reply.get(), &QNetworkReply::finished, &loop, &QEventLoop::quit);
    loop.exec();
    return reply->error() == QNetworkReply::NoError ? reply->readAll() : QByteArray();
}

} // namespace EtcdRegistry
