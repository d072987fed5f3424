// SPDX-License-Identifier: MIT
#pragma once

#include "holding/keepalive.h"
#include "holding/latewrites.h"

#include <QTimer>

namespace EtcdRegistry {

/// Leaves registrations: ends their beats, and deletes their keys unless other clients replaced
/// them or get them back (see FormerOwners). They are no longer held then, even if a key could not
/// be deleted: see LateWrites.
class Leaving : public QObject
{
    Q_OBJECT
public:
    Leaving(Connection &connection, HeldTable &table, KeepAlive &keepAlive, LateWrites &lateWrites);

    /// The registrations in their final state: Left or Failed.
    using Ended = QFuture<QList<Registration>>;

    /// Registrations that are not held, or are being left already, are skipped. With a `failure`,
    /// a FailureReport precedes each deletion.
    Ended leave(const QList<qint64> &ids, FailureReason failure = FailureReason::None);
    /// Leaves all registrations. Returns those that could not be left, or not before the
    /// timer fires.
    Ended shutDown(const QTimer &limit);
    /// All that these futures return, in the thread of the context.
    static Ended together(const QList<Ended> &ends, QObject *context);

private:
    struct Leave;

    Leave begin(HeldRegistration &held, FailureReason failure);
    QFuture<Result<FormerOwners::Outcome>> giveBack(const Leave &leave);
    Ended giveBackAndDelete(const QList<Leave> &leaves, bool mayRevoke);
    Ended confirm(const Leave &leave, const Entry &unconfirmed);
    Ended reportAndDelete(const QList<Leave> &leaves, bool mayRevoke);
    QFuture<Result<FormerOwners::Outcome>> prepareDeletion(const Leave &leave);
    Ended revoke(const QList<Leave> &leaves);
    Ended remove(const QList<Leave> &leaves);
    Ended remove(const Leave &leave);
    QList<Registration> ended(const QList<Leave> &leaves, const Result<void> &result);

    Connection &m_connection;
    HeldTable &m_table;
    KeepAlive &m_keepAlive;
    LateWrites &m_lateWrites;
    bool m_isShuttingDown = false;
    QList<Registration> m_notLeft; ///< registrations that could not be left since shutDown()
};

} // namespace EtcdRegistry
