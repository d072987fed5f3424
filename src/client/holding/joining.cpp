// SPDX-License-Identifier: MIT
#include "holding/joining.h"

#include "base/continuation.h"
#include "base/errordetails.h"
#include "base/log.h"
#include "base/ready.h"
#include "cluster/deniedkeys.h"
#include "layout/layouts.h"
#include "layout/serviceaddress.h"

#include <QJsonDocument>
#include <QRandomGenerator>

using namespace std::chrono_literals;

namespace EtcdRegistry {

constexpr int atOnce = 500;

static bool isSameDocument(const QByteArray &a, const QByteArray &b)
{
    const QJsonDocument parsed = QJsonDocument::fromJson(a);
    return a == b || (parsed.isObject() && parsed == QJsonDocument::fromJson(b));
}

bool isSkipped(const Service &service, const QByteArray &value, const Instance &found)
{
    const bool isSame = isSameDocument(found.document, value);
    if (service.restores)
        return isSame || service.whenThere != WhenThere::Refuse;
    return isSame && !service.yieldsToOwner && !(service.isPermanent && found.hasTtl);
}

Joining::Joining(Connection &connection, HeldTable &table, KeepAlive &keepAlive,
                 LateWrites &lateWrites)
    : m_connection(connection)
    , m_table(table)
    , m_keepAlive(keepAlive)
    , m_lateWrites(lateWrites)
{}

QFuture<Result<Registration>> Joining::join(const Service &given, WhenUnavailable whenUnavailable)
{
    const auto refuse = [this](const Error &error) {
        return m_connection.transport().later(Result<Registration>(error));
    };
    const Result<Service> checked = withCheckedAddress(given, layoutOf(m_connection.text()));
    if (!checked)
        return refuse(checked.error());
    const Service &service = *checked;
    const Result<Layout::Record> record = layoutOf(m_connection.text()).encode(service);
    if (!record)
        return refuse(record.error());
    if (service.ttl <= 0ms) {
        return refuse({.code = Error::Code::InvalidArgument,
                       .detail = tr("%1 needs a TTL of at least 1 second.").arg(service.name)});
    }
    if (m_table.contains(record->key)) {
        return refuse({.code = Error::Code::InvalidArgument,
                       .detail = tr("This client has already registered %1 with this URL. "
                                    "Deregister it first, or choose another port.")
                                     .arg(service.name)});
    }

    const Registration joining = m_table.add(service, record->key, record->value);
    m_lateWrites.forget(joining.key);
    m_keepAlive.startReviews();
    Q_EMIT m_table.changed({joining});

    Waiting waiting{.id = joining.id, .promise = {}, .whenUnavailable = whenUnavailable};
    waiting.promise.start();
    const auto future = waiting.promise.future();
    m_waiting.push_back(std::move(waiting));
    next();
    return future;
}

void Joining::close()
{
    m_waiting.clear();
    m_resting.clear();
}

void Joining::next()
{
    while (m_underWay < atOnce && !m_waiting.empty()) {
        ++m_underWay;
        auto one = std::make_shared<Waiting>(std::move(m_waiting.front()));
        m_waiting.pop_front();
        m_connection.withStore<void>([this, id = one->id] { return putUnlessWaiting(id); })
            | then(this, [this, one](const Result<void> &put) {
                  --m_underWay;
                  if (put || !retry(*one, put.error())) {
                      one->promise.addResult(joined(one->id, put));
                      one->promise.finish();
                  }
                  next();
              });
    }
}

/// While the permanent entry stays, a read is enough. A write would grant a lease each time.
QFuture<Result<void>> Joining::putUnlessWaiting(qint64 id)
{
    const HeldRegistration *held = m_table.find(id);
    if (!held || held->registration.cause != Registration::Cause::Permanent)
        return put(id);
    return m_connection.store().find(held->registration.key)
           | then(this, [this, id](const Result<std::optional<Entry>> &found) {
                 if (found && *found && !(*found)->hasTtl)
                     return ready(Result<void>(Error{.code = Error::Code::Taken}));
                 return put(id);
             });
}

QFuture<Result<void>> Joining::put(qint64 id)
{
    HeldRegistration *held = m_table.find(id);
    if (!held || held->registration.state != Registration::State::Joining) // left meanwhile
        return m_connection.transport().later(Result<void>());
    Registration &registration = held->registration;
    registration.found.reset();
    m_lateWrites.forget(registration.key); // of an earlier try
    held->heartbeat = m_keepAlive.heartbeatFor(registration.service);
    return held->heartbeat->hold(registration.key, unwritten(registration),
                                 registration.service.whenThere);
}

static bool mustWait(const Registration &registration, const Error &error)
{
    const Service &service = registration.service;
    return error.code == Error::Code::Taken && !service.restores && !service.yieldsToOwner
           && !registration.found->hasTtl
           && (service.whenThere != WhenThere::Refuse
               || isSameDocument(registration.found->document, registration.document));
}

/// Takes the join over if it is to be tried again.
bool Joining::retry(Waiting &join, const Error &error)
{
    HeldRegistration *held = m_table.find(join.id);
    if (!held || held->registration.state != Registration::State::Joining)
        return false;
    Registration &registration = held->registration;
    const bool waits = mustWait(registration, error);
    if (waits) // the wait may be long, so an outage of etcd must not end it
        join.whenUnavailable = WhenUnavailable::Retry;
    // Until etcd has responded, a 404 may be from a proxy that has no route to it yet.
    const bool mayPass =
        error.retryable()
        || (error.code == Error::Code::NotServed && m_connection.cluster().version.isEmpty())
        || (!m_connection.text().api && ErrorDetail::saysV2IsOff(error.detail));
    if (join.whenUnavailable == WhenUnavailable::Fail || !(mayPass || waits))
        return false;
    abandonWrite(*held);
    held->heartbeat.reset();
    const bool isNews = !registration.lastError || registration.lastError->code != error.code;
    registration.lastError = error;
    registration.cause = waits ? Registration::Cause::Permanent : Registration::Cause::Refused;
    if (isNews && waits) {
        logWaiting(registration);
    } else if (isNews) {
        qCWarning(logRegistry).noquote()
            << tr("%1 is not registered yet, and is waiting for etcd. %2")
                   .arg(registration.service.name, error.message());
    }

    const auto longest = 250ms * (1 << std::min(join.failures++, 3));
    const auto pause = longest - longest * QRandomGenerator::global()->bounded(25) / 100;
    QTimer::singleShot(pause, this, [this, id = join.id] {
        if (auto resting = m_resting.extract(id))
            m_waiting.push_back(std::move(resting.mapped()));
        next();
    });
    m_resting.emplace(registration.id, std::move(join));
    Q_EMIT m_table.changed({registration});
    return true;
}

/// After a failed write, which etcd may still carry out.
void Joining::abandonWrite(HeldRegistration &held)
{
    if (!held.heartbeat)
        return;
    const Heartbeat &heartbeat = *held.heartbeat;
    const QString &key = held.registration.key;
    if (heartbeat.hasLease() && heartbeat.isUncertain(key)) {
        m_lateWrites.expect(m_connection.store(), held.registration, heartbeat.kept(key),
                            heartbeat.lease());
    }
    m_keepAlive.release(held);
}

Result<Registration> Joining::joined(qint64 id, const Result<void> &put)
{
    HeldRegistration *held = m_table.find(id);
    if (!held || held->registration.state != Registration::State::Joining) {
        return Error{.code = Error::Code::InvalidArgument,
                     .detail =
                         tr("The instance was deregistered before its registration completed.")};
    }
    Registration &registration = held->registration;
    if (!put) {
        const Error error =
            withDeniedKeys(put.error(), m_connection.text(), registration.service.nameSpace,
                           registration.service.name);
        registration.lastError = error;
        held->happen(RegistrationEvent::Refused, Registration::Cause::Refused);
        abandonWrite(*held);
        const Registration ended = registration;
        Q_EMIT m_table.changed({ended});
        m_table.forget({id});
        if (error.code == Error::Code::Taken
            && isSkipped(ended.service, ended.document, *ended.found))
            return ended;
        return error;
    }
    held->happen(RegistrationEvent::Written, Registration::Cause::Beat);
    registration.lastError.reset();
    registration.joinedAt = registration.lastBeat = QDateTime::currentDateTimeUtc();
    registration.lease = held->heartbeat->lease().id;
    registration.createRevision = held->heartbeat->kept(registration.key).createRevision;
    m_keepAlive.begin(*held->heartbeat);
    const Registration now = registration;
    Q_EMIT m_table.changed({now});
    Q_EMIT registered(id);
    return now;
}

} // namespace EtcdRegistry
