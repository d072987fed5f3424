// SPDX-License-Identifier: MIT
#include "resolving/servicewatch.h"

#include "base/errordetails.h"
#include "base/log.h"
#include "base/plaintext.h"
#include "layout/layouts.h"
#include "layout/servicenames.h"
#include "resolving/resolverconnection.h"
#include "resolving/watchrouter.h"

#include <algorithm>

using namespace std::chrono_literals;

namespace EtcdRegistry {

/// npm waits 15 s after each refused heartbeat, and may meet two members without v2 in a row.
constexpr auto expiryMemory = 40s;
constexpr auto obstacleCheckInterval = 5s;
/// Owners notice that v2 has returned with their next heartbeat, or up to 10 s later.
constexpr auto maxMoveTime = 20s;

static bool isSameList(const QList<Instance> &a, const QList<Instance> &b)
{
    return std::ranges::equal(a, b, [](const Instance &x, const Instance &y) {
        return x.key == y.key && x.document == y.document && x.siblings == y.siblings
               && x.api == y.api;
    });
}

ServiceWatch::ServiceWatch(const ConnectionString &connection, QString name)
    : m_registry(withLayout(connection))
    , m_name(std::move(name))
    , m_prefix(layoutOf(m_registry).prefix(m_registry.nameSpace, m_name))
    , m_connection(ResolverConnection::of(m_registry))
    , m_router(m_connection->routerFor(m_registry))
    , m_mayLackLayout(!descriptionOf(m_registry) && !m_registry.isNativeOnly
                      && m_registry.api != Api::V2)
{
    m_timer.setSingleShot(true);
    connect(&m_timer, &QTimer::timeout, this, &ServiceWatch::update);
    connect(m_connection.get(), &ResolverConnection::changed, this, &ServiceWatch::statusChanged);
    m_router->add(*this);
    if (m_connection->openError())
        m_timer.start();
}

ServiceWatch::~ServiceWatch()
{
    m_router->remove(*this);
    for (const std::shared_ptr<PrefixWatch> &watch : {m_source, m_next}) {
        if (watch)
            watch->unsubscribe(*this);
    }
}

void ServiceWatch::replace(std::shared_ptr<PrefixWatch> &held, std::shared_ptr<PrefixWatch> watch)
{
    if (held)
        held->unsubscribe(*this);
    held = std::move(watch);
    if (held)
        held->subscribe(*this);
}

void ServiceWatch::follow(const std::shared_ptr<PrefixWatch> &watch)
{
    if (watch == (m_next ? m_next : m_source))
        return;
    replace(m_next, watch == m_source ? nullptr : watch);
    if (m_source && m_source->api() == Api::V3 && watch->api() == Api::V2) {
        m_moveLimit.setRemainingTime(maxMoveTime);
        QTimer::singleShot(maxMoveTime, Qt::PreciseTimer, this, &ServiceWatch::statusChanged);
    }
    instancesChanged();
}

void ServiceWatch::instancesChanged()
{
    m_hasChanges = true;
    if (!m_timer.isActive())
        m_timer.start();
}

void ServiceWatch::statusChanged()
{
    m_hasChanges |= !m_expired.isEmpty();
    m_timer.start();
}

void ServiceWatch::instanceExpired(const QString &key)
{
    const auto known = std::ranges::lower_bound(m_candidates, key, {}, &Instance::key);
    if (m_registry.api || known == m_candidates.end() || known->key != key || known->api != Api::V2)
        return;
    m_expired.insert(key, {*known, BootClock::now()});
}

QList<Instance> ServiceWatch::candidatesIn(PrefixWatch &watch) const
{
    QList<Instance> instances = watch.instancesBelow(m_prefix);
    instances.removeIf(
        [this](const Instance &each) { return !isListedAs(each, m_registry.nameSpace, m_name); });
    return lookupCandidates(instances, m_name);
}

bool ServiceWatch::isNextReady()
{
    if (!m_next || !m_next->covers(m_prefix))
        return false;
    if (!m_source || !m_source->hasBegun())
        return !m_hasListed || m_next->isLive() || m_next->status().error;
    if (m_source->api() != m_next->api()) {
        if (m_next->isLive() && !candidatesIn(*m_next).isEmpty())
            return true;
        // npm's services cannot move to v3, and may still be running.
        return m_next->api() == Api::V2 && (m_next->isLive() || m_next->status().error)
               && (m_moveLimit.hasExpired() || candidatesIn(*m_source).isEmpty());
    }
    if (!m_source->covers(m_prefix))
        return m_next->isLive() || m_next->status().error;
    // If both are live and differ, one of them is about to receive an event.
    return m_next->isLive()
           && (!m_source->isLive() || isSameList(candidatesIn(*m_source), candidatesIn(*m_next)));
}

void ServiceWatch::update()
{
    using enum LiveStatus::Freshness;
    if (isNextReady()) {
        const std::shared_ptr<PrefixWatch> next = m_next;
        replace(m_next, nullptr);
        replace(m_source, next);
        m_hasChanges = true;
    }
    if (!m_source)
        return report(Connecting, m_connection->openError());
    if (!m_source->covers(m_prefix)) // the router is about to find another watch
        return m_hasListed && m_reported.first == Live ? report(CatchingUp, {}) : void();
    if (m_source->hasBegun() && std::exchange(m_hasChanges, false))
        takeCandidates();
    if (m_obstacle && m_source->status().freshness != Stale)
        return report(Stale, m_obstacle);
    report(m_source->status().freshness, m_source->status().error);
}

void ServiceWatch::takeCandidates()
{
    QList<Instance> candidates = candidatesIn(*m_source);
    if (candidates.isEmpty() && awaitsV2()) {
        m_hasChanges = true;
        return;
    }
    if (m_returnCheck == ReturnCheck::Done)
        m_returnCheck = ReturnCheck::NotStarted;
    forgetSupersededExpiries(candidates);
    m_mayLackLayout &= candidates.isEmpty();
    if (!m_hasListed && m_mayLackLayout)
        suspectMissingLayout();
    const LiveStatus &status = m_source->status();
    const bool hasLostV2 = status.freshness == LiveStatus::Freshness::Stale && status.error
                           && ErrorDetail::saysV2IsOff(status.error->detail);
    if (!candidates.isEmpty() && !hasLostV2)
        m_obstacle.reset();
    if (!m_obstacle) {
        m_expired.removeIf([this](const auto &each) {
            return m_source->api() != Api::V2 || since(each.value().second) > expiryMemory;
        });
    }
    if (hasLostV2 && !m_expired.isEmpty())
        return keepExpired(*status.error);
    if (candidates.isEmpty() && !m_expired.isEmpty())
        return checkExpiry();
    m_obstacle.reset();
    publish(std::move(candidates));
}

/// The last instance may have left v3 because its owner has noticed first that v2 is back.
bool ServiceWatch::awaitsV2()
{
    if (m_candidates.isEmpty() || m_source->api() != Api::V3)
        return false;
    if (m_connection->api() == Api::V2)
        return true;
    if (m_returnCheck == ReturnCheck::NotStarted && m_connection->v2().mayReturn()) {
        m_returnCheck = ReturnCheck::Running;
        m_connection->v2().checkReturn() | then(this, [this](bool /*isBack*/) {
            m_returnCheck = ReturnCheck::Done;
            instancesChanged();
        });
    }
    return m_returnCheck == ReturnCheck::Running;
}

/// A new registration, or a clean leave of the last instance, shows that owners can write to v2.
void ServiceWatch::forgetSupersededExpiries(const QList<Instance> &candidates)
{
    if (m_expired.isEmpty())
        return;
    const auto wasLive = [this](const Instance &each) {
        return !m_expired.contains(each.key)
               && std::ranges::binary_search(m_candidates, each.key, {}, &Instance::key);
    };
    if (candidates.isEmpty() ? std::ranges::any_of(m_candidates, wasLive)
                             : !std::ranges::all_of(candidates, wasLive))
        m_expired.clear();
}

void ServiceWatch::checkExpiry()
{
    if (std::exchange(m_isCheckingExpiry, true))
        return;
    m_connection->v2().findObstacle() | then(this, [this](const std::optional<Error> &obstacle) {
        const bool isEmpty = !m_expired.isEmpty() && candidatesIn(*m_source).isEmpty();
        if (isEmpty && obstacle) {
            keepExpired(*obstacle);
            update();
        } else if (isEmpty) {
            m_expired.clear();
            m_obstacle.reset();
        }
        QTimer::singleShot(m_obstacle ? obstacleCheckInterval : 0s, this, [this] {
            m_isCheckingExpiry = false;
            instancesChanged();
        });
    });
}

void ServiceWatch::keepExpired(const Error &obstacle)
{
    m_obstacle = obstacle;
    QList<Instance> instances = candidatesIn(*m_source);
    for (auto &[instance, time] : m_expired) {
        instances += instance;
        time = BootClock::now();
    }
    std::ranges::sort(instances, {}, &Instance::key);
    publish(std::move(instances));
}

void ServiceWatch::publish(QList<Instance> candidates)
{
    if (std::exchange(m_hasListed, true) && isSameList(candidates, m_candidates))
        return;
    m_candidates = std::move(candidates);
    Q_EMIT changed();
}

void ServiceWatch::report(LiveStatus::Freshness freshness, std::optional<Error> error)
{
    if (error)
        error->nameSpace = m_registry.nameSpace; // the connection serves all
    const std::pair now(freshness, error);
    if (std::exchange(m_reported, now) != now)
        Q_EMIT freshnessChanged(freshness, error);
}

void ServiceWatch::suspectMissingLayout()
{
    // The service may start just after its consumer, or much later.
    for (const std::chrono::seconds delay : {2s, 2s + LayoutHint::cacheTime + 10s}) {
        QTimer::singleShot(delay, this, [this] {
            if (m_mayLackLayout)
                QTimer::singleShot(m_connection->layoutHint().reserveTurn(), this,
                                   &ServiceWatch::lookInOtherLayouts);
        });
    }
}

void ServiceWatch::lookInOtherLayouts()
{
    const auto warn = [this](const std::optional<FoundRegistry> &other) {
        if (!other || !std::exchange(m_mayLackLayout, false))
            return;
        qCWarning(logRegistry).noquote()
            << tr("%1 has no instances in the native layout, but is registered with %2. To resolve "
                  "those, add %3 to the connection string.")
                   .arg(m_name, plainLine(other->title), plainLine(other->options()));
    };
    if (m_mayLackLayout)
        m_connection->layoutHint().registryWith(m_name) | then(this, warn);
}

} // namespace EtcdRegistry
