// SPDX-License-Identifier: MIT
#include "resolving/resolverconnection.h"

#include "base/log.h"
#include "layout/layouts.h"
#include "resolving/watchrouter.h"

#include <QMutex>

#include <typeinfo>

using namespace std::chrono_literals;

namespace EtcdRegistry {

namespace {

constexpr auto roundInterval = 6s;
/// Between the checks of two watches, and between attempts that etcd denies. v2 hashes the password
/// of each request, which takes it 76 ms.
constexpr auto requestSpacing = 250ms;
constexpr auto wholeRegistryDenialPause = 30s; ///< its services have their own watches meanwhile

/// Those of all threads. Never destroyed, because resolvers may be static.
struct OpenConnections
{
    static OpenConnections &instance()
    {
        static auto *const connections = new OpenConnections;
        return *connections;
    }

    QMutex mutex;
    QList<ResolverConnection *> all;
};

/// The connection without what only selects a registry or concerns registrations.
ConnectionString accessIn(const ConnectionString &text)
{
    const ConnectionString defaults;
    ConnectionString access = withLayout(text);
    access.nameSpace.clear();
    access.layout = defaults.layout;
    access.root.clear();
    access.isNativeOnly = false;
    access.ttl = defaults.ttl;
    access.heartbeat = defaults.heartbeat;
    access.hasOwnTtl = false;
    access.warnings.clear();
    return access;
}

/// Any class but KnownSecrets may prompt, or give another answer later.
bool areEqual(const std::shared_ptr<Credentials> &a, const std::shared_ptr<Credentials> &b)
{
    const auto isKnown = [](const Credentials *each) {
        return each != nullptr && typeid(*each) == typeid(KnownSecrets);
    };
    const auto agreeOn = [&](Credentials::Secret secret) {
        return *a->ask(secret).result() == *b->ask(secret).result();
    };
    return a == b
           || (isKnown(a.get()) && isKnown(b.get()) && agreeOn(Credentials::Secret::Password)
               && agreeOn(Credentials::Secret::Passphrase));
}

bool isSameAccess(ConnectionString a, const ConnectionString &b)
{
    const std::shared_ptr<Credentials> credentials = std::exchange(a.credentials, b.credentials);
    return a == b && areEqual(credentials, b.credentials);
}

} // namespace

std::shared_ptr<ResolverConnection> ResolverConnection::of(const ConnectionString &text)
{
    const ConnectionString access = accessIn(text);
    OpenConnections &open = OpenConnections::instance();
    QMutexLocker lock(&open.mutex);
    for (ResolverConnection *each : std::as_const(open.all)) {
        if (each->m_thread == QThread::currentThread() && isSameAccess(access, each->m_access))
            return each->shared_from_this();
    }
    lock.unlock();
    std::shared_ptr<ResolverConnection> added(new ResolverConnection(access));
    lock.relock();
    open.all += added.get();
    return added;
}

ResolverConnection::ResolverConnection(ConnectionString access)
    : m_access(std::move(access))
    , m_connection(withoutWrites(m_access), StoreChoice::Need::Always)
{
    m_nodes.setMembershipInterval(3 * roundInterval); // beginRound() comes first
    m_startTimer.setSingleShot(true);
    m_roundTimer.setTimerType(Qt::PreciseTimer);
    connect(&m_openTimer, &QTimer::timeout, this, &ResolverConnection::open);
    connect(&m_startTimer, &QTimer::timeout, this, &ResolverConnection::startWatches);
    connect(&m_roundTimer, &QTimer::timeout, this, &ResolverConnection::beginRound);
    connect(&m_checkTimer, &QTimer::timeout, this, &ResolverConnection::checkNext);
    connect(&m_connection, &Connection::apiChanged, this, [this](Api api) {
        qCWarning(logRegistry).noquote()
            << (api == Api::V3 ? tr(
                    "All members of the cluster have turned off the v2 API. Each resolver keeps "
                    "its last list until its service has an instance in v3, and then uses v3.")
                               : tr("The cluster now serves the v2 API, so the resolvers use it."));
        m_api = api;
        Q_EMIT changed();
    });
    open();
}

ResolverConnection::~ResolverConnection()
{
    {
        OpenConnections &open = OpenConnections::instance();
        const QMutexLocker lock(&open.mutex);
        open.all.removeOne(this);
    }
    m_connection.transport().cancelAll();
}

void ResolverConnection::open()
{
    m_connection.open() | then(this, [this](const Result<Cluster> &cluster) {
        m_openError.reset();
        if (cluster) {
            m_api = cluster->api;
        } else {
            m_openError = cluster.error();
            m_openTimer.begin(cluster.error().code == Error::Code::NoLeader ? 1s : 5s);
            m_openTimer.lengthen();
        }
        Q_EMIT changed();
    });
}

std::shared_ptr<WatchRouter> ResolverConnection::routerFor(const ConnectionString &registry)
{
    const QStringList key{registry.layout, registry.root, registry.nameSpace};
    if (std::shared_ptr<WatchRouter> known = m_routers.value(key).lock())
        return known;
    auto router = std::make_shared<WatchRouter>(*this, registry);
    connect(router.get(), &QObject::destroyed, this, [this, key] { m_routers.remove(key); });
    m_routers.insert(key, router);
    return router;
}

std::shared_ptr<ResolverConnection::Outage> ResolverConnection::outage(const Error &error)
{
    // A lasting refusal of one resolver must not hide a later outage of all.
    const bool isLasting = !error.retryable() || error.code == Error::Code::NotServed;
    std::weak_ptr<Outage> &known = m_outages[isLasting ? error.code : Error::Code::Unavailable];
    std::shared_ptr<Outage> current = known.lock();
    if (!current)
        known = current = std::make_shared<Outage>();
    return current;
}

std::shared_ptr<PrefixWatch> ResolverConnection::watch(ConnectionString registry,
                                                       const QString &service)
{
    registry.api = m_api;
    auto watch =
        std::make_shared<PrefixWatch>(withoutWrites(registry), service, m_connection, m_pulses);
    PrefixWatch *added = watch.get();
    added->sync().setDenialPause(
        [this, isWhole = service.isEmpty()]() -> std::chrono::milliseconds {
            return isWhole ? wholeRegistryDenialPause : requestSpacing * m_denied.size();
        });
    connect(added, &PrefixWatch::statusChanged, this, [this, added] { noteStatus(*added); });
    connect(added, &QObject::destroyed, this, [this, added] {
        m_denied.remove(added);
        m_startTimer.start(0ms);
    });
    if (service.isEmpty()) // it may make those in the queue unnecessary
        m_unstarted.emplace_front(added);
    else
        m_unstarted.emplace_back(added);
    m_startTimer.start(0ms);
    return watch;
}

void ResolverConnection::noteStatus(PrefixWatch &watch)
{
    if (watch.isDenied())
        m_denied += &watch;
    else
        m_denied -= &watch;
    if (!m_unstarted.empty())
        m_startTimer.start(0ms);
    if (watch.hasBegun() && !m_roundTimer.isActive()) {
        m_nodes.learnSpares();
        m_v2.watchForReturn();
        m_roundTimer.start(roundInterval);
    }
}

void ResolverConnection::startWatches()
{
    m_starting.removeIf(
        [](const QPointer<PrefixWatch> &each) { return !each || each->isSettled(); });
    m_started.removeAll(nullptr);
    const qsizetype maxStarting = m_api == Api::V2 && !m_access.user.isEmpty() ? 2 : 8;
    for (; !m_unstarted.empty() && m_starting.size() < maxStarting; m_unstarted.pop_front()) {
        if (PrefixWatch *next = m_unstarted.front()) {
            m_starting += next;
            m_started += next;
            next->sync().start();
        }
    }
}

void ResolverConnection::beginRound()
{
    if (std::exchange(m_listsMembersNext, !m_listsMembersNext) && m_nodes.followsMembership())
        return m_nodes.followMembership();
    if (m_checkTimer.isActive())
        return;
    m_unchecked = m_started;
    m_checkTimer.start(requestSpacing);
    checkNext();
}

void ResolverConnection::checkNext()
{
    m_unchecked.removeIf(
        [](const QPointer<PrefixWatch> &each) { return !each || !each->hasBegun(); });
    if (!m_unchecked.isEmpty())
        m_unchecked.takeFirst()->sync().check();
    if (m_unchecked.isEmpty())
        m_checkTimer.stop();
}

} // namespace EtcdRegistry
