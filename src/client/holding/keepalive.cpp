// SPDX-License-Identifier: MIT
#include "holding/keepalive.h"

#include "base/log.h"
#include "cluster/deniedkeys.h"
#include "holding/registrationtexts.h"
#include "layout/layouts.h"

#include <QCoreApplication>

#include <algorithm>

using namespace std::chrono_literals;

namespace EtcdRegistry {

using State = Registration::State;

constexpr std::chrono::milliseconds shortestInterval = 10ms;
constexpr auto reviewInterval = 500ms;
constexpr auto slowReviewInterval = 1s; ///< if every heartbeat is at least five times as long
constexpr auto slept = 3s; ///< a review that is so late shows that the machine was asleep
/// For each write by a user other than root, etcd checks the permission on every key of the lease,
/// and applies nothing else meanwhile. A thousand keys on one lease stall the whole cluster.
constexpr qsizetype maxKeysPerAuthenticatedLease = 50;

void logWaiting(const Registration &registration)
{
    qCWarning(logRegistry).noquote()
        << QCoreApplication::translate(
               "EtcdRegistry::KeepAlive",
               "%1 is not registered. %2 To replace it, set Service::whenThere to "
               "WhenThere::TakeOver.")
               .arg(registration.service.name, causeText(registration));
}

KeepAlive::KeepAlive(Connection &connection, HeldTable &table)
    : m_connection(connection)
    , m_table(table)
{
    connect(&m_reviewTimer, &QTimer::timeout, this, &KeepAlive::review);
    connect(&m_table, &HeldTable::removed, this, [this] {
        if (m_table.isEmpty())
            m_reviewTimer.stop();
    });
}

std::shared_ptr<Heartbeat> KeepAlive::newHeartbeat(const Service &service)
{
    const auto most = service.ttl / 2;
    const auto interval = std::max(
        service.heartbeat > 0ms ? std::min(service.heartbeat, most) : most, shortestInterval);
    const LeaseMark mark{.mode = heldMode(service),
                         .interval = std::chrono::ceil<std::chrono::seconds>(interval),
                         .isSimulated = service.isSimulated,
                         .isTest = service.isTest};
    auto heartbeat = std::make_shared<Heartbeat>(m_connection.store(), service.ttl, interval,
                                                 service.whenTaken, mark);
    if (const LayoutDescription *about = descriptionOf(m_connection.text());
        about && about->drain.deletes && service.whenTaken == Service::WhenTaken::Rejoin)
        heartbeat->acceptDrains();
    const Heartbeat *beat = heartbeat.get();
    connect(beat, &Heartbeat::gotThrough, this, [this, beat] {
        QStringList there = beat->keys();
        if (beat->isAnyMissing())
            there.removeIf([beat](const QString &key) { return beat->isMissing(key); });
        beaten(*beat, there, RegistrationEvent::Beaten);
    });
    connect(beat, &Heartbeat::keysGone, this, &KeepAlive::keysGone);
    connect(beat, &Heartbeat::found, this, &KeepAlive::found);
    connect(beat, &Heartbeat::rejoined, this, [this, beat](const QStringList &keys) {
        beaten(*beat, keys, RegistrationEvent::Written);
    });
    connect(beat, &Heartbeat::ended, this,
            [this, beat](const std::optional<Error> &error, const QStringList &keys) {
                if (error)
                    beaten(*beat, keys.isEmpty() ? beat->keys() : keys,
                           RegistrationEvent::BeatFailed, error);
            });
    return heartbeat;
}

std::shared_ptr<Heartbeat> KeepAlive::heartbeatFor(const Service &service)
{
    if (m_connection.cluster().api == Api::V2 || service.ownLease)
        return newHeartbeat(service);
    const bool isAuthenticated =
        !m_connection.text().user.isEmpty() || m_connection.transport().route().hasCertificate();
    const Sharers sharers{service.nameSpace, service.ttl,       service.heartbeat,
                          service.whenTaken, heldMode(service), service.isSimulated,
                          service.isTest};
    std::erase_if(m_shared, [](const auto &shared) { return shared.second.expired(); });
    for (auto [shared, end] = m_shared.equal_range(sharers); shared != end; ++shared) {
        std::shared_ptr<Heartbeat> heartbeat = shared->second.lock();
        if (!isAuthenticated || heartbeat->keys().size() < maxKeysPerAuthenticatedLease)
            return heartbeat;
    }
    std::shared_ptr<Heartbeat> heartbeat = newHeartbeat(service);
    m_shared.emplace(sharers, heartbeat);
    return heartbeat;
}

void KeepAlive::release(HeldRegistration &held)
{
    Heartbeat &heartbeat = *held.heartbeat;
    heartbeat.release(held.registration.key);
    if (!heartbeat.isEmpty())
        return;
    m_heartbeats.remove(heartbeat);
    std::erase_if(m_shared,
                  [&](const auto &shared) { return shared.second.lock().get() == &heartbeat; });
}

void KeepAlive::moveFrom(const Lease &lease)
{
    for (const auto &[sharers, shared] : m_shared) {
        const std::shared_ptr<Heartbeat> heartbeat = shared.lock();
        if (heartbeat && heartbeat->lease() == lease && heartbeat->moveOn())
            beatNow(*heartbeat);
    }
}

// ---- what heartbeats tell

void KeepAlive::beaten(const Heartbeat &heartbeat, const QStringList &keys, RegistrationEvent what,
                       const std::optional<Error> &error)
{
    if (error)
        qCInfo(logRegistry) << "heartbeat failed:" << error->endpoint << error->detail;
    const QDateTime now = QDateTime::currentDateTimeUtc();
    const bool isToldAnyway = !m_beaten.isEmpty();
    for (const QString &key : keys) {
        HeldRegistration *held = m_table.find(key);
        if (!held || held->registration.state == State::Joining) // left or joined meanwhile
            continue;
        const Cause success = heartbeat.isWithheld(key) ? Cause::Drained : Cause::Beat;
        if (!held->happen(what, error ? Cause::BeatFailed : success))
            continue;
        Registration &registration = held->registration;
        ++registration.beatsSent;
        registration.beatsMissed += bool(error);
        registration.rejoins += what == RegistrationEvent::Written;
        if (error) {
            registration.lastError =
                withDeniedKeys(*error, m_connection.text(), registration.service.nameSpace,
                               registration.service.name);
        } else {
            registration.lastError.reset();
            registration.lastBeat = now;
            registration.lease = heartbeat.lease().id;
            if (registration.lease == 0)
                registration.createRevision = heartbeat.kept(key).createRevision;
        }
        m_beaten.append(registration.id);
    }
    if (!isToldAnyway && !m_beaten.isEmpty())
        QMetaObject::invokeMethod(this, &KeepAlive::tellBeaten, Qt::QueuedConnection);
}

/// Tells all beats of one turn of the event loop together, as there may be many.
void KeepAlive::tellBeaten()
{
    // In the order of the table, which is that of the memory: the caches miss most of 10,000
    // others.
    std::ranges::sort(m_beaten);
    QList<Registration> news;
    news.reserve(m_beaten.size());
    for (const qint64 id : std::exchange(m_beaten, {})) {
        if (const HeldRegistration *held = m_table.find(id))
            news.append(held->registration);
    }
    if (!news.isEmpty())
        Q_EMIT m_table.changed(news);
}

/// Another client's value was in the way of a write of ours. If one is there again later, two
/// owners fight over the key.
void KeepAlive::found(const QString &key, const Written &written)
{
    HeldRegistration *held = m_table.find(key);
    if (!held)
        return;
    Registration &registration = held->registration;
    const bool yields =
        written.refused && (registration.service.restores || registration.service.yieldsToOwner);
    const bool wasWaiting = registration.cause == Cause::Permanent;
    if (const std::optional<Entry> &entry = written.found) {
        registration.contested |= !written.refused && !wasWaiting && registration.found
                                  && registration.found->modRevision != entry->modRevision;
        registration.found = std::make_shared<const Instance>(
            layoutOf(m_connection.text())
                .decode(*entry, m_connection.cluster().api, Instance::Clock::now()));
    }
    if (!written.refused) {
        registration.takenLease = written.takenLease();
        if (written.displaced && mustGiveBack(registration.service, m_connection.text()))
            held->formerOwners.add(*written.displaced);
    } else if (!yields && !written.found->hasTtl
               && registration.service.whenTaken == Service::WhenTaken::Rejoin) {
        held->happen(RegistrationEvent::KeyGone, Cause::KeyGone);
        if (registration.state == State::Rejoining) {
            registration.cause = Cause::Permanent;
            if (!wasWaiting)
                logWaiting(registration);
        }
    }
    const qint64 id = registration.id;
    const bool isLetGo = yields && held->happen(RegistrationEvent::LetGo, Cause::KeyGone);
    if (isLetGo)
        release(*held);
    Q_EMIT m_table.changed({registration});
    if (isLetGo)
        m_table.forget({id});
}

void KeepAlive::keysGone(const QStringList &keys, Cause cause)
{
    QList<Registration> news;
    QList<qint64> letGo;
    for (const QString &key : keys) {
        HeldRegistration *held = m_table.find(key);
        if (!held)
            continue;
        const bool lets = held->registration.service.whenTaken == Service::WhenTaken::LetGo
                          && cause == Cause::KeyGone; // else nobody took this very key
        if (!held->happen(lets ? RegistrationEvent::LetGo : RegistrationEvent::KeyGone, cause))
            continue;
        if (cause == Cause::KeyGone)
            held->formerOwners.noteKeyGone();
        news.append(held->registration);
        if (lets)
            letGo.append(held->registration.id);
    }
    if (!news.isEmpty())
        Q_EMIT m_table.changed(news);
    for (const qint64 id : letGo) {
        if (HeldRegistration *held = m_table.find(id))
            release(*held);
    }
    m_table.forget(letGo);
}

// ---- what heartbeats cannot tell

void KeepAlive::startReviews()
{
    if (m_reviewTimer.isActive())
        return;
    m_reviewed = Heartbeat::Clock::now();
    m_reviewTimer.start(reviewInterval);
}

void KeepAlive::review()
{
    const auto now = Heartbeat::Clock::now();
    if (now - std::exchange(m_reviewed, now) > slept)
        m_heartbeats.look();
    QList<Registration> news;
    const QList<const Heartbeat *> heartbeats = m_heartbeats.all();
    // Waking up is most of what an idle client costs.
    const bool areSlow = std::ranges::all_of(heartbeats, [](const Heartbeat *each) {
        return each->interval() >= 5 * slowReviewInterval;
    });
    m_reviewTimer.setInterval(areSlow ? slowReviewInterval : reviewInterval);
    for (const Heartbeat *heartbeat : heartbeats) {
        const std::optional<RegistrationEvent> missed = missedBy(*heartbeat, now);
        if (!missed)
            continue;
        const QStringList keys = heartbeat->keys();
        for (const QString &key : keys) {
            HeldRegistration *held = m_table.find(key);
            if (held && miss(*held, *missed))
                news.append(held->registration);
        }
    }
    if (!news.isEmpty())
        Q_EMIT m_table.changed(news);
}

/// What it means for the registrations of a heartbeat that no beat got through in time; nothing if
/// one did.
std::optional<RegistrationEvent> KeepAlive::missedBy(const Heartbeat &heartbeat,
                                                     Heartbeat::Clock::time_point now) const
{
    if (now > heartbeat.expires())
        return RegistrationEvent::TtlOver;
    const auto grace = std::max<std::chrono::milliseconds>(500ms, heartbeat.interval() / 4);
    const auto last = std::max(heartbeat.renewed(), heartbeat.lastEnded());
    const bool mayBeat = m_heartbeats.trouble() || !m_heartbeats.isFull();
    if (heartbeat.isBeating() || !mayBeat || now <= last + heartbeat.interval() + grace)
        return {};
    return RegistrationEvent::Overdue;
}

/// Returns whether the registration has another state now.
bool KeepAlive::miss(HeldRegistration &held, RegistrationEvent missed)
{
    if (missed == RegistrationEvent::TtlOver)
        return held.happen(missed, Cause::Expired);
    const std::optional<Error> &trouble = m_heartbeats.trouble();
    if (!trouble || held.registration.state != State::Alive)
        return held.happen(missed, Cause::Overdue);
    held.registration.lastError = trouble; // other beats fail, and this one has to wait
    return held.happen(RegistrationEvent::BeatFailed, Cause::BeatFailed);
}

} // namespace EtcdRegistry
