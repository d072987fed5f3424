// SPDX-License-Identifier: MIT
#pragma once

#include "holding/keepalive.h"
#include "holding/latewrites.h"

#include <QPromise>

#include <deque>
#include <map>

namespace EtcdRegistry {

/// Whether a write of `value` that was refused because of `found` is skipped, instead of failing.
bool isSkipped(const Service &service, const QByteArray &value, const Instance &found);

/// What a join does after an error that may pass, such as an etcd that has not started yet.
enum class WhenUnavailable { Fail, Retry };

/// Joins services, a few hundred at a time: joining a registration takes several times the
/// resources that holding it takes.
class Joining : public QObject
{
    Q_OBJECT
public:
    Joining(Connection &connection, HeldTable &table, KeepAlive &keepAlive, LateWrites &lateWrites);

    /// Returns the registration once its key is written, or the error. Until then the registration
    /// is held already, in the state Joining, and may be left. While it is retried, it has a
    /// `lastError`. A join that waits at a permanent entry is retried too.
    QFuture<Result<Registration>> join(const Service &given, WhenUnavailable whenUnavailable);
    void close(); ///< cancels joins that wait for their turn or for a retry

Q_SIGNALS:
    /// The key is written, and the table has reported that. The join's future finishes next.
    void registered(qint64 id);

private:
    struct Waiting
    {
        qint64 id;
        QPromise<Result<Registration>> promise;
        WhenUnavailable whenUnavailable;
        int failures = 0;
    };

    void next();
    QFuture<Result<void>> putUnlessWaiting(qint64 id);
    QFuture<Result<void>> put(qint64 id);
    bool retry(Waiting &join, const Error &error);
    void abandonWrite(HeldRegistration &held);
    Result<Registration> joined(qint64 id, const Result<void> &put);

    Connection &m_connection;
    HeldTable &m_table;
    KeepAlive &m_keepAlive;
    LateWrites &m_lateWrites;
    std::deque<Waiting> m_waiting;
    std::map<qint64, Waiting> m_resting; ///< until their retry, by registration
    int m_underWay = 0;
};

} // namespace EtcdRegistry
