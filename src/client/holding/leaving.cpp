// SPDX-License-Identifier: MIT
#include "holding/leaving.h"

#include "base/continuation.h"
#include "base/ready.h"
#include "cluster/deniedkeys.h"
#include "holding/failurereport.h"
#include "layout/failuremark.h"
#include "layout/layouts.h"

#include <QPointer>

#include <algorithm>

namespace EtcdRegistry {

using Cause = Registration::Cause;

/// A registration that is being left, and what its heartbeat knew of the key when it released it.
struct Leaving::Leave
{
    qint64 id;
    QString key;
    Kept kept{};
    QList<QFuture<void>> underWay{}; ///< writes of the key
    QList<Lease> leases{};           ///< the key is on one of them; none: it was never written
    Applied writes = Applied::Once;  ///< whether an earlier write may still come late
    FormerOwners formerOwners{};
    bool hasExpired = false;
    bool isQuiet = true; ///< no request of ours can have changed the key since `kept`
    bool isGivenBack = false;
    std::optional<FailureReport> report{};
};

Leaving::Leaving(Connection &connection, HeldTable &table, KeepAlive &keepAlive,
                 LateWrites &lateWrites)
    : m_connection(connection)
    , m_table(table)
    , m_keepAlive(keepAlive)
    , m_lateWrites(lateWrites)
{}

Leaving::Ended Leaving::together(const QList<Ended> &ends, QObject *context)
{
    return whenAll(ends, context) | then(context, [](const QList<QList<Registration>> &done) {
               QList<Registration> all;
               for (const QList<Registration> &one : done)
                   all += one;
               return all;
           });
}

Leaving::Ended Leaving::leave(const QList<qint64> &ids, FailureReason failure)
{
    std::map<std::shared_ptr<Heartbeat>, QList<qint64>> idsOfHeartbeats;
    QList<Registration> news;
    for (const qint64 id : ids) {
        HeldRegistration *held = m_table.find(id);
        if (!held || !held->happen(RegistrationEvent::Leave, Cause::Asked))
            continue;
        idsOfHeartbeats[held->heartbeat].append(id);
        news.append(held->registration);
    }
    if (news.isEmpty())
        return m_connection.transport().later(QList<Registration>());
    Q_EMIT m_table.changed(news);

    QList<Ended> ends;
    for (const auto &[heartbeat, those] : idsOfHeartbeats) {
        QList<Leave> leaves;
        for (const qint64 id : those)
            leaves.append(begin(*m_table.find(id), failure));
        // Revoking a lease deletes all its keys, and no late write can bring them back.
        const bool isLast = heartbeat && heartbeat->isEmpty() && heartbeat->lease().id != 0;
        const bool onOneLease = std::ranges::all_of(
            leaves, [](const Leave &leave) { return leave.leases.size() == 1; });
        ends.append(giveBackAndDelete(leaves, isLast && onOneLease));
    }
    return together(ends, this);
}

/// Takes the registration from its heartbeat.
Leaving::Leave Leaving::begin(HeldRegistration &held, FailureReason failure)
{
    const QString &key = held.registration.key;
    Leave leave{.id = held.registration.id, .key = key};
    if (!held.heartbeat)
        return leave;
    const Heartbeat &heartbeat = *held.heartbeat;
    leave.kept = heartbeat.kept(key);
    leave.underWay = heartbeat.writesUnderWay(key);
    if (heartbeat.isUncertain(key))
        leave.writes = Applied::MaybeAgain;
    leave.formerOwners = held.formerOwners;
    leave.hasExpired = heartbeat.expires() < Heartbeat::Clock::now();
    leave.isQuiet = !heartbeat.isBeating() && !heartbeat.isUncertain(key);
    if (heartbeat.hasLease())
        leave.leases.append(heartbeat.lease());
    if (const auto former = heartbeat.formerLease(); former && *former != heartbeat.lease())
        leave.leases.append(*former);
    if (held.former)
        leave.leases.append(held.former->lease());
    if (failure != FailureReason::None && !leave.leases.isEmpty()
        && !held.registration.service.isTest) {
        leave.report = {key, leave.kept, leave.leases, failure};
        if (heartbeat.store().api() == Api::V2) {
            leave.report->markedValue =
                withFailureMark(leave.kept.value, failure, descriptionOf(m_connection.text()));
            leave.kept.sent = leave.report->markedValue.value_or(leave.kept.sent);
        }
    }
    m_keepAlive.release(held);
    return leave;
}

QFuture<Result<FormerOwners::Outcome>> Leaving::giveBack(const Leave &leave)
{
    return leave.formerOwners.giveBack(m_connection.store(),
                                       {leave.kept, leave.leases, leave.hasExpired, leave.isQuiet});
}

Leaving::Ended Leaving::giveBackAndDelete(const QList<Leave> &leaves, bool mayRevoke)
{
    if (std::ranges::all_of(leaves, &FormerOwners::isEmpty, &Leave::formerOwners))
        return reportAndDelete(leaves, mayRevoke);
    using Outcome = Result<FormerOwners::Outcome>;
    QList<QFuture<Outcome>> returns;
    for (const Leave &leave : leaves) {
        returns += whenAll(leave.underWay, this) | then(this, [this, current = leave]() mutable {
                       // Such a write shows whether the key had been deleted or only overwritten.
                       if (const HeldRegistration *held = m_table.find(current.id))
                           current.formerOwners = held->formerOwners;
                       return giveBack(current);
                   });
    }
    return whenAll(returns, this) | then(this, [=, this](const QList<Outcome> &done) {
               QList<Ended> ends;
               QList<Leave> rest;
               bool revokes = mayRevoke;
               for (qsizetype i = 0; i < leaves.size(); ++i) {
                   if (!done[i]) {
                       ends += ready(ended({leaves[i]}, done[i].error()));
                       revokes = false;
                   } else if (const std::optional<Entry> &entry = done[i]->unconfirmed) {
                       ends += confirm(leaves[i], *entry);
                   } else {
                       rest.emplaceBack(leaves[i]).isGivenBack = done[i]->isGivenBack;
                   }
               }
               if (revokes && rest.isEmpty()) // it has no key left, so a failure does no harm
                   m_connection.store().revoke(leaves.first().leases.first());
               ends += reportAndDelete(rest, revokes && !rest.isEmpty());
               return together(ends, this);
           });
}

/// The key is given back already, so a program that ends during this wait harms no owner.
Leaving::Ended Leaving::confirm(const Leave &leave, const Entry &unconfirmed)
{
    const auto waiting = [self = QPointer(this), id = leave.id] {
        if (HeldRegistration *held = self ? self->m_table.find(id) : nullptr) {
            held->registration.cause = Cause::GivenBack;
            Q_EMIT self->m_table.changed({held->registration});
        }
    };
    waiting();
    return leave.formerOwners.confirm(m_connection.store(), unconfirmed, waiting)
           | then(this, [this, leave](bool stays) {
                 Leave done = leave;
                 done.isGivenBack = stays;
                 return ended({done}, {});
             });
}

/// If etcd cannot be reached for a report, LateWrites repeats both steps, because the deletion
/// alone would look like a planned stop. Any other error does not hold up the deletion.
Leaving::Ended Leaving::reportAndDelete(const QList<Leave> &leaves, bool mayRevoke)
{
    const auto deleteKeys = [=, this] { return mayRevoke ? revoke(leaves) : remove(leaves); };
    QList<QFuture<Result<void>>> reports;
    for (const Leave &leave : leaves) {
        if (leave.report && !leave.isGivenBack) {
            reports += whenAll(leave.underWay, this) | then(this, [this, report = *leave.report] {
                           return report.send(m_connection.store());
                       });
        }
    }
    if (reports.isEmpty())
        return deleteKeys();
    return whenAll(reports, this) | then(this, [=, this](const QList<Result<void>> &sent) {
               const auto unsent = std::ranges::find_if(sent, [](const Result<void> &each) {
                   return !each && each.error().retryable();
               });
               return unsent == sent.end() ? deleteKeys() : ready(ended(leaves, *unsent));
           });
}

/// Repeats what precedes the deletion, after a leave has failed.
QFuture<Result<FormerOwners::Outcome>> Leaving::prepareDeletion(const Leave &leave)
{
    using Outcome = Result<FormerOwners::Outcome>;
    return (leave.formerOwners.isEmpty() ? ready(Outcome(FormerOwners::Outcome()))
                                         : giveBack(leave))
           | then(this, [this, report = leave.report](const Outcome &outcome) {
                 if (!report || !outcome || outcome->isGivenBack)
                     return ready(outcome);
                 return report->send(m_connection.store())
                        | then(this, [outcome](const Result<void> &sent) {
                              return sent ? outcome : sent.error();
                          });
             });
}

/// Revokes the one lease that all these keys are on.
Leaving::Ended Leaving::revoke(const QList<Leave> &leaves)
{
    return m_connection.store().revoke(leaves.first().leases.first())
           | then(this, [this, leaves](const Result<void> &revoked) {
                 if (!revoked && !revoked.error().retryable()) // another client's key may be on it
                     return remove(leaves);
                 QList<Leave> done = leaves;
                 for (Leave &leave : done)
                     leave.writes = Applied::Once;
                 return ready(ended(done, revoked));
             });
}

Leaving::Ended Leaving::remove(const QList<Leave> &leaves)
{
    QList<Ended> ends;
    for (const Leave &leave : leaves) {
        // A write that the deletion overtook would create the key again.
        ends.append(leave.underWay.isEmpty()
                        ? remove(leave)
                        : whenAll(leave.underWay, this)
                              | then(this, [this, leave] { return remove(leave); }));
    }
    return together(ends, this);
}

/// Deletes the key, unless another client has replaced it.
Leaving::Ended Leaving::remove(const Leave &leave)
{
    if (leave.leases.isEmpty() || leave.isGivenBack)
        return m_connection.transport().later(ended({leave}, {}));
    QList<QFuture<Result<bool>>> removals;
    for (const Lease &lease : leave.leases)
        removals.append(m_connection.store().removeOwn(leave.key, leave.kept, lease));
    return whenAll(removals, this) | then(this, [this, leave](const QList<Result<bool>> &done) {
               Result<void> result;
               for (const Result<bool> &one : done) {
                   if (!one)
                       result = one.error();
               }
               return ended({leave}, result);
           });
}

QList<Registration> Leaving::ended(const QList<Leave> &leaves, const Result<void> &result)
{
    QList<Registration> ended;
    QList<qint64> ids;
    for (const Leave &leave : leaves) {
        HeldRegistration *held = m_table.find(leave.id);
        if (!held)
            continue;
        Registration &registration = held->registration;
        const bool isDone = result || leave.isGivenBack;
        if (!isDone) {
            registration.lastError =
                withDeniedKeys(result.error(), m_connection.text(), registration.service.nameSpace,
                               registration.service.name);
        }
        held->happen(isDone ? RegistrationEvent::Removed : RegistrationEvent::NotRemoved,
                     leave.isGivenBack ? Cause::GivenBack
                     : isDone          ? Cause::Asked
                                       : Cause::Refused);
        if (!leave.leases.isEmpty() && !leave.isGivenBack
            && (!result || leave.writes == Applied::MaybeAgain)) {
            LateWrites::GiveBack retry;
            if (!result && (leave.report || !leave.formerOwners.isEmpty()))
                retry = [this, leave] { return prepareDeletion(leave); };
            m_lateWrites.expect(m_connection.store(), registration, leave.kept,
                                leave.leases.first(), retry);
        }
        ended.append(registration);
        ids.append(leave.id);
        if (!isDone && m_isShuttingDown)
            m_notLeft.append(registration);
    }
    if (!ended.isEmpty())
        Q_EMIT m_table.changed(ended);
    m_table.forget(ids);
    return ended;
}

Leaving::Ended Leaving::shutDown(const QTimer &limit)
{
    m_isShuttingDown = true;
    m_notLeft.clear();
    auto promise = std::make_shared<QPromise<QList<Registration>>>();
    promise->start();
    auto *waiting = new QObject(this); // waits for registrations that were being left already, too
    const auto end = [this, promise, waiting] {
        if (promise->future().isFinished())
            return;
        waiting->deleteLater();
        QList<Registration> notLeft = m_notLeft + m_table.registrations();
        notLeft.removeIf([](const Registration &each) { return each.cause == Cause::GivenBack; });
        promise->addResult(notLeft);
        promise->finish();
    };
    const auto look = [this, end] {
        if (!m_table.isEmpty())
            return;
        // A write that was given up may have been applied after the deletion.
        m_lateWrites.undo() | then(this, [end] { end(); });
    };
    connect(&m_table, &HeldTable::removed, waiting, look);
    QTimer::singleShot(0, waiting, look);
    connect(&limit, &QTimer::timeout, waiting, end);
    leave(m_table.ids());
    return promise->future();
}

} // namespace EtcdRegistry
