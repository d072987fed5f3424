// SPDX-License-Identifier: MIT
#include "holding/handover.h"

#include "base/continuation.h"
#include "layout/layouts.h"

using namespace std::chrono_literals;

namespace EtcdRegistry {

Handover::Handover(Holding &holding, HoldingOf holdingOf)
    : m_holding(holding)
    , m_holdingOf(std::move(holdingOf))
{
    connect(&holding.m_connection, &Connection::apiChanged, this, &Handover::follow);
    // A join that was under way has written to the former store.
    const auto moveLatecomers = [this] {
        if (std::exchange(m_awaitsJoins, false))
            follow(m_holding.m_connection.cluster().api);
    };
    connect(&holding, &Holding::registered, this, moveLatecomers, Qt::QueuedConnection);
    connect(&holding, &Holding::changed, this, &Handover::deleteFormerKeys);
    connect(&m_renewalTimer, &QTimer::timeout, this, &Handover::renewFormerKeys);
}

void Handover::follow(Api api)
{
    if (!m_holding.m_connection.text().api)
        move(m_holding, m_holding, m_holding.table().ids());
    else if (api == Api::V3)
        lend();
    else if (m_borrower)
        move(*m_borrower, m_holding, std::exchange(m_lent, {}));
}

void Handover::lend()
{
    ConnectionString text = m_holding.m_connection.text();
    const LayoutDescription *about = descriptionOf(text);
    if (text.api != Api::V2 || (about && about->api == Api::V2) || m_holding.table().isEmpty())
        return;
    text.api = Api::V3;
    m_borrower = &m_holdingOf(text);
    m_borrower->m_connection.open() | then(this, [this](const Result<Cluster> &opened) {
        if (opened)
            m_lent += move(m_holding, *m_borrower, m_holding.table().ids());
    });
}

/// The registrations keep their IDs, documents and states, and the next heartbeat writes them. One
/// stays if `to` has its key already. Returns those that have moved.
QList<qint64> Handover::move(Holding &from, Holding &to, const QList<qint64> &ids)
{
    using State = Registration::State;
    const Api api = to.m_connection.cluster().api;
    QList<Registration> moved;
    QList<qint64> movedIds;
    for (const qint64 id : ids) {
        HeldRegistration *held = from.m_table.find(id);
        if (!held)
            continue;
        Registration registration = held->registration;
        const auto record = layoutOf(to.m_connection.text()).encode(registration.service);
        m_awaitsJoins |= registration.state == State::Joining && &from == &to;
        if (registration.state == State::Joining || registration.state == State::Leaving || !record
            || held->heartbeat->store().api() == api
            || to.m_table.idOf(record->key).value_or(id) != id)
            continue;
        const Heartbeat &former = *held->heartbeat;
        if (former.lease().id != 0 && !former.isWithheld(registration.key)) {
            m_formerKeys.insert(id, {&former.store(), registration.key,
                                     former.kept(registration.key), former.lease()});
            if (!m_renewalTimer.isActive()
                || former.interval() / 2 < m_renewalTimer.intervalAsDuration())
                m_renewalTimer.start(former.interval() / 2);
        }
        const bool isWithheld = former.isWithheld(registration.key);
        from.m_keepAlive.release(*held);
        from.m_table.erase(id);
        registration.key = record->key; // a layout may have a leading slash only in v3
        moved += to.adopt(registration, isWithheld);
        movedIds += id;
    }
    if (moved.isEmpty())
        return {};
    from.reportCount();
    to.beatNow();
    Q_EMIT to.m_table.changed(moved);
    return movedIds;
}

void Handover::deleteFormerKeys()
{
    QList<FormerKey> moved;
    m_formerKeys.removeIf([&](const auto &each) {
        using enum Registration::State;
        const HeldRegistration *held = m_holding.m_table.find(each.key());
        const Registration::State state = held ? held->registration.state : Left;
        const bool isWanted = state != Paused && state != Leaving && state != Left;
        if (isWanted && held->heartbeat->isMissing(held->registration.key))
            return false;
        const FormerKey &former = each.value();
        if (isWanted && held->heartbeat->store().api() == Api::V2)
            moved += former;
        else
            former.store->removeOwn(former.key, {}, former.lease); // or else it expires
        return true;
    });
    if (!moved.isEmpty())
        deleteAsMoved(moved);
    if (m_formerKeys.isEmpty())
        m_renewalTimer.stop();
}

/// The keys end on a marked lease, from which any reader can tell that their services have not
/// stopped. After a failure they expire.
void Handover::deleteAsMoved(const QList<FormerKey> &keys)
{
    Store *store = keys.constFirst().store;
    const auto moveAndRevoke = [=, this](const Result<Lease> &marked) {
        if (!marked)
            return;
        QList<QFuture<Result<Written>>> puts;
        for (const FormerKey &each : keys)
            puts += store->put(each.key, each.kept, *marked, WhenThere::Refuse);
        whenAll(puts, this)
            | then(this, [=](const QList<Result<Written>> &) { store->revoke(*marked); });
    };
    store->grant(keys.constFirst().lease.ttl, {.isHandedOver = true}) | then(this, moveAndRevoke);
}

void Handover::renewFormerKeys()
{
    deleteFormerKeys();
    QSet<qint64> renewed;
    for (const FormerKey &former : std::as_const(m_formerKeys)) {
        if (!renewed.contains(former.lease.id))
            former.store->keepAlive(former.lease, {}, [](const Result<Renewal> &) {});
        renewed += former.lease.id;
    }
}

} // namespace EtcdRegistry
