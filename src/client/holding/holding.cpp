// SPDX-License-Identifier: MIT
#include "holding/holding.h"

#include "base/continuation.h"
#include "layout/layouts.h"

namespace EtcdRegistry {

Holding::Holding(Connection &connection)
    : m_connection(connection)
    , m_keepAlive(connection, m_table)
    , m_joining(connection, m_table, m_keepAlive, m_lateWrites)
    , m_pausing(connection, m_table, m_keepAlive)
    , m_leaving(connection, m_table, m_keepAlive, m_lateWrites)
{
    connect(&m_table, &HeldTable::changed, this, &Holding::reportCount);
    connect(&m_table, &HeldTable::removed, this, &Holding::reportCount);
    connect(&m_table, &HeldTable::changed, this, &Holding::changed);
    connect(&m_table, &HeldTable::removed, this, &Holding::removed);
    connect(&m_joining, &Joining::registered, &m_pausing, &Pausing::applyPendingPause);
    connect(&m_joining, &Joining::registered, this, &Holding::registered);
    connect(&m_lateWrites, &LateWrites::leftAgain, this, &Holding::leftAgain);
    connect(&m_lateWrites, &LateWrites::unseen, &m_keepAlive, &KeepAlive::moveFrom);
}

void Holding::reportCount()
{
    const qsizetype count = m_table.size();
    m_connection.transport().countRegistrations(count - std::exchange(m_reportedCount, count));
}

void Holding::close()
{
    m_joining.close();
    m_table.clear();
}

Registration Holding::adopt(Registration registration, bool isWithheld)
{
    registration.service.api = m_connection.cluster().api;
    registration.service.abandonedRevision = 0;
    registration.createRevision = 0;
    const Service &service = registration.service;
    const bool isPaused = registration.state == Registration::State::Paused;
    const std::shared_ptr<Heartbeat> heartbeat =
        isPaused ? m_keepAlive.newHeartbeat(service) : m_keepAlive.heartbeatFor(service);
    m_table.insert(registration).heartbeat = heartbeat;
    heartbeat->holdMissing(registration.key, unwritten(registration));
    if (isWithheld)
        heartbeat->withhold(registration.key);
    heartbeat->setPaused(isPaused);
    if (!isPaused)
        m_keepAlive.begin(*heartbeat);
    m_keepAlive.startReviews();
    return registration;
}

Error Holding::notHeld()
{
    return {.code = Error::Code::NotFound,
            .detail = tr("This client no longer keeps the registration alive.")};
}

QFuture<Result<void>> Holding::change(qint64 id, const QByteArray &document)
{
    const auto later = [this](const Result<void> &result) {
        return m_connection.transport().later(result);
    };
    HeldRegistration *held = m_table.find(id);
    if (!held || held->registration.state == Registration::State::Leaving)
        return later(notHeld());
    Registration &registration = held->registration;
    Service service = registration.service;
    service.document = document;
    const Result<Layout::Record> record = layoutOf(m_connection.text()).encode(service);
    if (!record)
        return later(record.error());
    if (record->key != registration.key) {
        return later(Error{.code = Error::Code::InvalidArgument,
                           .detail = tr("This edit would change the URL of %1, and therefore its "
                                        "key. Deregister the instance and register a new one.")
                                         .arg(service.name)});
    }
    registration.service = service;
    registration.document = record->value;
    const std::shared_ptr<Heartbeat> heartbeat = held->heartbeat;
    const bool now = heartbeat && heartbeat->change(record->key, record->value);
    Q_EMIT m_table.changed({registration});
    return now ? heartbeat->hold(record->key, heartbeat->kept(record->key)) : later(Result<void>());
}

QFuture<Result<Swapped>> Holding::swap(const Swap &swap)
{
    const HeldRegistration *held = m_table.find(swap.seen.key);
    if (!held || !held->heartbeat || held->registration.state == Registration::State::Leaving)
        return m_connection.withStore<Swapped>(
            [this, swap] { return m_connection.store().swap(swap); });
    const auto adopt = [this, swap, id = held->registration.id](const Result<Swapped> &swapped) {
        HeldRegistration *edited = m_table.find(id);
        if (edited && swap.value && swapped && swapped->outcome == Swapped::Outcome::Done) {
            const QString &key = swap.seen.key;
            if (edited->registration.state == Registration::State::Paused
                && edited->heartbeat->kept(key).value != *swap.value)
                edited->heartbeat->change(key, *swap.value); // it has moved to another lease
            edited->registration.document = *swap.value;
            Q_EMIT m_table.changed({edited->registration});
        }
        return swapped;
    };
    return held->heartbeat->swap(swap) | then(this, adopt);
}

} // namespace EtcdRegistry
