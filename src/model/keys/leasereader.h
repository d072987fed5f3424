// SPDX-License-Identifier: MIT
#pragma once

#include "model/keys/clusterkeys.h"

#include <QTimer>

namespace EtcdRegistry {

/// Lists the leases and then reads each one, at a limited rate. A user who may not list leases gets
/// those of the keys that it may read.
class LeaseReader : public QObject
{
    Q_OBJECT
public:
    LeaseReader(ClusterKeys &keys, int queriesPerSecond);

    void start(); ///< abandons a round that is under way
    void stop();
    void readFirst(const QList<qint64> &ids); ///< before the others, or after the round

    bool isRunning() const { return m_isRunning; }
    bool isRestricted() const { return m_isRestricted; }

Q_SIGNALS:
    void listed(const QList<qint64> &ids);
    void read(const EtcdRegistry::LeaseDetails &lease);
    void gone(qint64 id);
    void finished(const std::optional<EtcdRegistry::Error> &error); ///< the round

private:
    void scanKeys(QSet<qint64> found);
    void takeList(const QList<qint64> &ids);
    void dispatch();
    void finish(const std::optional<Error> &error);

    ClusterKeys &m_keys;
    std::unique_ptr<QObject> m_requests = std::make_unique<QObject>(); ///< their context
    std::unique_ptr<KeyPager> m_pager;
    QList<qint64> m_waiting;
    QList<qint64> m_urgent;
    QTimer m_tick;
    const int m_queriesPerTick;
    int m_allowance = 0;
    int m_inFlight = 0;
    bool m_isRunning = false;
    bool m_isListed = false;
    bool m_isRestricted = false;
};

} // namespace EtcdRegistry
