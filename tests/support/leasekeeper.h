// SPDX-License-Identifier: MIT
#pragma once

#include <QDeadlineTimer>
#include <QJsonObject>
#include <QMap>
#include <QMutex>
#include <QSslConfiguration>
#include <QThread>
#include <QUrl>

#include <chrono>

class QNetworkAccessManager;

namespace EtcdRegistry {

/// Renews v3 leases as their owners would, every third of their TTL, until it is destroyed. It
/// runs in a thread of its own, so a test may block; fails over between the nodes; and uses none of
/// the client under test. Its functions may be called from any thread.
class LeaseKeeper : private QThread
{
public:
    LeaseKeeper(QList<QUrl> nodes, const QSslConfiguration &tls, const QString &user,
                const QString &password);
    ~LeaseKeeper() override;

    void keep(qint64 lease, std::chrono::milliseconds ttl);
    void drop(qint64 lease); ///< a renewal that is already in flight still counts

private:
    struct Schedule
    {
        std::chrono::milliseconds interval{};
        QDeadlineTimer due;
    };

    void run() override;
    QList<qint64> mostOverdue() const;
    bool renew(QNetworkAccessManager &network, const QList<qint64> &leases);
    QByteArray post(QNetworkAccessManager &network, const QString &path,
                    const QByteArray &body) const;

    const QSslConfiguration m_tls;
    const QJsonObject m_credentials;
    QList<QUrl> m_nodes; ///< the first one is in use
    QByteArray m_token;
    mutable QMutex m_mutex; ///< guards m_leases
    QMap<qint64, Schedule> m_leases;
};

} // namespace EtcdRegistry
