// SPDX-License-Identifier: MIT
#include "resolver.h"

#include "base/exithook.h"
#include "base/log.h"
#include "base/published.h"
#include "layout/layouts.h"
#include "layout/weightedchoice.h"
#include "resolving/resolverconnection.h"
#include "resolving/servicewatch.h"

#include <QAbstractEventDispatcher>
#include <QCoreApplication>
#include <QRandomGenerator>

using namespace std::chrono_literals;

namespace EtcdRegistry {

namespace {

/// A watch that moves to another node within this time misses nothing, and is no outage.
constexpr auto maxFailoverTime = 5s;

/// SplitMix64 on an atomic counter. Qt's shared generator takes a lock.
quint64 nextRandom(std::atomic<quint64> &state)
{
    quint64 bits = state.fetch_add(0x9e3779b97f4a7c15, std::memory_order_relaxed);
    bits = (bits ^ (bits >> 30)) * 0xbf58476d1ce4e5b9;
    bits = (bits ^ (bits >> 27)) * 0x94d049bb133111eb;
    return bits ^ (bits >> 31);
}

Error misuse(const QString &detail)
{
    return {.code = Error::Code::InvalidArgument, .detail = detail};
}

} // namespace

class Resolver::Private : public QObject
{
public:
    struct Staleness
    {
        bool isStale = true;
        std::optional<Error> error{};
    };

    Private(Resolver *resolver, QString name)
        : q(resolver)
        , service(std::move(name))
    {
        for (QTimer *timer : {&updateTimer, &failoverTimer})
            timer->setSingleShot(true);
        connect(&updateTimer, &QTimer::timeout, this, &Private::update);
        connect(&failoverTimer, &QTimer::timeout, this, [this] {
            latest.isStale = true;
            update();
        });
    }

    void startSoon(const Result<ConnectionString> &connection);
    void start(const Result<ConnectionString> &connection);
    void close();
    void takeStatus(LiveStatus::Freshness freshness, const std::optional<Error> &error);
    bool publishInstances();
    bool publishStaleness();
    void logFailure(const Error &error);
    void update();

    Resolver *q;
    const QString service;
    Published<WeightedChoice> choice;
    Published<Staleness> staleness;
    std::atomic<quint64> random = QRandomGenerator::global()->generate64();

    Staleness latest; ///< until update() publishes it
    bool hasChanges = false;
    bool hasListed = false;
    QTimer updateTimer; ///< merges changes, and keeps our signals off the watch's stack
    QTimer failoverTimer;
    std::unique_ptr<ServiceWatch> watch;
    std::shared_ptr<ResolverConnection::Outage> outage; ///< while it is part of one
    bool isClosed = false;
    std::optional<ExitHook> exitHook{std::in_place, [this] { close(); }};
};

/// Timers can start only once the thread has an event dispatcher. A static resolver may be created
/// before the application, or by a std::thread that never gets one.
void Resolver::Private::startSoon(const Result<ConnectionString> &connection)
{
    const bool hasDispatcher = QAbstractEventDispatcher::instance() != nullptr;
    // Later versions of Qt delete the dispatcher before the static objects.
    if (ExitHook::isTooLate() && (hasDispatcher || QCoreApplication::instance())) {
        exitHook.reset(); // another thread may still create resolvers during the exit
        return close();
    }
    if (hasDispatcher)
        return start(connection);
    const Error error = misuse(Resolver::tr("The resolver of %1 was created in a thread without an "
                                            "event loop. Create it in the main thread.")
                                   .arg(service));
    staleness.publish({.error = error});
    if (QCoreApplication::instance())
        qCWarning(logRegistry).noquote() << error.message();
    const auto startNow = [this, connection] {
        if (isClosed)
            return;
        staleness.publish({});
        start(connection);
    };
    QMetaObject::invokeMethod(this, startNow, Qt::QueuedConnection);
}

void Resolver::Private::close()
{
    isClosed = true;
    updateTimer.stop();
    failoverTimer.stop();
    if (!watch && staleness.current().error) // that says more
        return;
    watch.reset();
    staleness.publish({.error = misuse(Resolver::tr(
                           "This Resolver is closed, because its thread or the application has "
                           "ended."))});
}

void Resolver::Private::start(const Result<ConnectionString> &connection)
{
    const Result<void> valid = !connection ? connection.error()
                               : service.isEmpty()
                                   ? misuse(Resolver::tr("A service name is required."))
                                   : checkLayout(withLayout(*connection));
    if (!valid) {
        latest.error = valid.error();
        return updateTimer.start(0ms);
    }
    watch = std::make_unique<ServiceWatch>(*connection, service);
    connect(watch.get(), &ServiceWatch::freshnessChanged, this, &Private::takeStatus);
    connect(watch.get(), &ServiceWatch::changed, this, [this] {
        if (!std::exchange(hasChanges, true))
            updateTimer.start(0ms);
        if (!hasListed) // the listing is current, although the watch has yet to open
            latest = {.isStale = false};
    });
}

void Resolver::Private::takeStatus(LiveStatus::Freshness freshness,
                                   const std::optional<Error> &error)
{
    if (freshness == LiveStatus::Freshness::CatchingUp) {
        latest.error = error ? error : latest.error;
        latest.isStale |= error && !hasListed; // a first listing without a leader
        if (!failoverTimer.isActive())
            failoverTimer.start(maxFailoverTime);
        return;
    }
    failoverTimer.stop();
    latest = {freshness != LiveStatus::Freshness::Live, error};
    if (!updateTimer.isActive())
        updateTimer.start(0ms);
}

bool Resolver::Private::publishInstances()
{
    if (!std::exchange(hasChanges, false))
        return false;
    hasListed = true;
    choice.publish(WeightedChoice(watch->candidates()));
    return true;
}

bool Resolver::Private::publishStaleness()
{
    Staleness now{latest.isStale, latest.isStale ? latest.error : std::nullopt};
    if (now.isStale && !now.error && hasListed)
        now.error = Error{.code = Error::Code::Timeout,
                          .detail = Resolver::tr("the watch did not start in time")};
    const auto codeOf = [](const Staleness &each) {
        return each.error ? std::optional(each.error->code) : std::nullopt;
    };
    const Staleness before = staleness.current();
    staleness.publish(now);
    if (!now.error)
        outage.reset();
    else if (!before.error)
        logFailure(*now.error);
    return now.isStale != before.isStale || codeOf(now) != codeOf(before);
}

/// One resolver logs an outage for all of its connection.
void Resolver::Private::logFailure(const Error &error)
{
    const bool isOwn = !watch || error.code == Error::Code::PermissionDenied;
    if (!isOwn) {
        outage = watch->connection().outage(error);
        if (std::exchange(outage->isLogged, true))
            return;
    }
    qCWarning(logRegistry).noquote()
        << (hasListed ? Resolver::tr("The instances of %1 may be out of date. %2")
                      : Resolver::tr("The instances of %1 are not known yet. %2"))
               .arg(service, error.message());
}

void Resolver::Private::update()
{
    const bool hasNewInstances = publishInstances();
    const bool hasNewStatus = publishStaleness();
    const QPointer<Resolver> resolver = q; // a receiver may delete it
    if (hasNewInstances)
        Q_EMIT resolver->changed();
    if (hasNewStatus && resolver)
        Q_EMIT resolver->statusChanged();
}

Resolver::Resolver(const ConnectionString &connection, QAnyStringView service, QObject *parent)
    : QObject(parent)
    , d(std::make_unique<Private>(this, service.toString()))
{
    d->startSoon(connection);
}

Resolver::Resolver(QObject *parent, const Result<ConnectionString> &parsed, QAnyStringView service)
    : QObject(parent)
    , d(std::make_unique<Private>(this, service.toString()))
{
    for (const QString &warning : parsed ? parsed->warnings : QStringList())
        qCWarning(logRegistry).noquote() << warning;
    d->startSoon(parsed);
}

Resolver::~Resolver() = default;

QList<Instance> Resolver::instances() const
{
    return d->choice.read([](const WeightedChoice &choice) { return choice.instances(); });
}

InstancePtr Resolver::pick() const
{
    const quint64 random = nextRandom(d->random);
    return d->choice.read([random](const WeightedChoice &choice) { return choice.at(random); });
}

bool Resolver::isStale() const
{
    return d->staleness.read([](const Private::Staleness &now) { return now.isStale; });
}

std::optional<Error> Resolver::error() const
{
    return d->staleness.read([](const Private::Staleness &now) { return now.error; });
}

} // namespace EtcdRegistry
