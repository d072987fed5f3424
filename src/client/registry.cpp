// SPDX-License-Identifier: MIT
#include "registry.h"

#include "base/continuation.h"
#include "base/duration.h"
#include "base/exithook.h"
#include "base/log.h"
#include "base/ready.h"
#include "base/workers.h"
#include "cluster/connection.h"
#include "cluster/deniedkeys.h"
#include "cluster/elsewhere.h"
#include "cluster/keyscope.h"
#include "cluster/nodes.h"
#include "cluster/v2availability.h"
#include "holding/handover.h"
#include "layout/decodedpages.h"
#include "layout/editrules.h"
#include "layout/layouts.h"
#include "layout/serviceaddress.h"
#include "layout/servicenames.h"
#include "registryaccess.h"
#include "registrywrite.h"

#include <QJsonDocument>
#include <QRandomGenerator>
#include <QThread>

#include <algorithm>
#include <cstdio>

using namespace std::chrono_literals;

namespace EtcdRegistry {

class Registry::Private
{
public:
    Private(Registry *registry, const ConnectionString &connectionString)
        : q(registry)
        , connection(connectionString, StoreChoice::Need::Always)
        , nodes(std::make_shared<Nodes>(connection))
        , v2(std::make_shared<V2Availability>(connection))
        , holding(connection)
        , handover(holding, holdingsOf(*this))
        , decoders(std::make_shared<Workers>(1))
    {}

    Private(Registry *registry, const ConnectionString &connectionString, Private &first)
        : q(registry)
        , connection(connectionString, first.connection)
        , nodes(connection.isBorrowed() ? first.nodes : std::make_shared<Nodes>(connection))
        , v2(connection.isBorrowed() ? first.v2 : std::make_shared<V2Availability>(connection))
        , holding(connection)
        , handover(holding, holdingsOf(first))
        , decoders(first.decoders)
    {}

    ~Private()
    {
        others.clear();
        // Closed here, while everything that waits for an answer still exists: the context of a
        // future must not be deleted before the future ends.
        connection.transport().cancelAll();
        holding.close();
        connection.close();
        decoders->cancelAll();
    }

    void forwardSignals();
    void noteRequest();
    void stayConnected();
    static Handover::HoldingOf holdingsOf(Private &first)
    {
        return [&first](const ConnectionString &text) -> Holding & {
            return first.q->beside(text).d->holding;
        };
    }
    Api api() const { return connection.text().api.value_or(connection.cluster().api); }
    Registry *otherFor(const Service &service);
    Registry *otherWith(qint64 id) const;
    QList<Holding *> holdersOf(const InstanceId &id);
    QFuture<Result<void>> leave(const QList<qint64> &ids, FailureReason failure = {});
    Leaving::Ended shutDown(QTimer *limit); ///< deletes the timer
    QFuture<Result<Snapshot>> list(const QString &name, const RegistryAccess::TakePage &take,
                                   const RegistryAccess::InspectPage &inspect);
    QFuture<Result<Snapshot>> withTtls(const Snapshot &snapshot, qsizetype mostLeases);

    Registry *q;
    Connection connection;
    std::shared_ptr<Nodes> nodes;
    Members members{connection};
    std::shared_ptr<V2Availability> v2;
    Holding holding;
    Handover handover;
    std::shared_ptr<Workers> decoders;
    std::optional<BootClock::time_point> firstRequest;
    QSet<QUrl> strangers; ///< nodes for which strangerFound() was emitted
    /// Clients of the cluster's other registries, for services that name one; made when needed.
    std::vector<std::unique_ptr<Registry>> others;
    ExitHook exitHook{[this] { q->closeAtExit(); }};
};

Registry::Registry(const ConnectionString &connection, QObject *parent)
    : QObject(parent)
    , d(std::make_unique<Private>(this, connection))
{
    d->forwardSignals();
}

Registry::Registry(const ConnectionString &connection, Registry &first)
    : d(std::make_unique<Private>(this, connection, *first.d))
{
    d->forwardSignals();
}

Registry::Registry(QObject *parent, const Result<ConnectionString> &parsed)
    : Registry(parsed ? *parsed : ConnectionString(), parent)
{
    if (!parsed)
        d->connection.setFault(parsed.error());
    for (const QString &warning : parsed ? parsed->warnings : QStringList{parsed.error().message()})
        qCWarning(logRegistry).noquote() << warning;
}

/// Does the destructor's work, but leaves an object that refuses every operation.
void Registry::closeAtExit()
{
    m_closedConnection = connection();
    // These have closed already, and the caller of beside() may still refer to them.
    for (std::unique_ptr<Registry> &other : d->others)
        other.release()->setParent(this);
    d.reset();
    qDeleteAll(findChildren<Elsewhere *>(Qt::FindDirectChildrenOnly));
    Detail::abandonTasks(this);
}

/// moveToThread() leaves the sockets and timers behind, so that no heartbeat would be sent.
std::optional<Error> Registry::threadError() const
{
    if (!d) {
        const QString reason =
            tr("This Registry is closed, because its thread or the application has ended.");
        // A static destructor may be calling, and Qt's logging uses static objects.
        std::fprintf(stderr, "%s\n", qPrintable(reason));
        return Error{.code = Error::Code::InvalidArgument, .detail = reason};
    }
    const QThread *home = d->connection.thread();
    if (QThread::currentThread() == home && thread() == home)
        return {};
    const Error error{.code = Error::Code::InvalidArgument,
                      .detail = tr("A Registry works only in the thread that created it. Create it "
                                   "in the thread that uses it, instead of moving it there.")};
    qCWarning(logRegistry).noquote() << error.message();
    return error;
}

/// The future of an operation that is refused without touching the client.
template <typename T>
static QFuture<Result<T>> refusal(const Error &error)
{
    return ready(Result<T>(error));
}

/// An empty list would mean that everything was deregistered.
static QFuture<QList<Registration>> refusedShutDown(const Error &error)
{
    return ready(QList{Registration{.state = Registration::State::Failed,
                                    .cause = Registration::Cause::Refused,
                                    .lastError = error}});
}

void Registry::Private::forwardSignals()
{
    connect(nodes.get(), &Nodes::changed, q, &Registry::nodesChanged);
    connect(&holding, &Holding::changed, q, &Registry::registrationsChanged);
    connect(&holding, &Holding::registered, q, [this] { stayConnected(); });
    connect(&holding, &Holding::removed, q, &Registry::registrationRemoved);
    connect(&holding, &Holding::leftAgain, q, &Registry::leftAgain);
    connect(&connection, &Connection::hostPassedOver, q, &Registry::strangerFound);
    connect(&connection, &Connection::apiChanged, q, [this](Api api) {
        if (connection.isBorrowed())
            return;
        qCWarning(logRegistry).noquote() << V2Availability::announcement(api);
        api == Api::V3 ? Q_EMIT q->movedToV3() : Q_EMIT q->movedToV2();
    });
    const Transport *transport = &connection.transport();
    connect(transport, &Transport::clusterReplaced, &holding, &Holding::beatNow);
    connect(transport, &Transport::clusterReplaced, q, &Registry::clusterReplaced);
    connect(transport, &Transport::strangerFound, q,
            [this](const QUrl &endpoint, const Error &error) {
                if (!strangers.contains(endpoint)) {
                    strangers.insert(endpoint);
                    Q_EMIT q->strangerFound(error);
                }
            });
}

/// A client that still sends requests after this time is no one-shot command.
void Registry::Private::noteRequest()
{
    constexpr auto oneShotTime = 10s;
    if (!firstRequest)
        firstRequest = BootClock::now();
    else if (since(*firstRequest) > oneShotTime)
        stayConnected();
}

void Registry::Private::stayConnected()
{
    nodes->learnSpares();
    v2->watchForReturn();
}

Registry::~Registry() = default;

const ConnectionString &Registry::connection() const
{
    return d ? d->connection.text() : *m_closedConnection;
}

Service Registry::makeService(const QString &name) const
{
    const ConnectionString &settings = connection();
    return {.name = name,
            .nameSpace = settings.nameSpace,
            .ttl = settings.ttl,
            .heartbeat = settings.heartbeat};
}

QFuture<Result<Cluster>> Registry::open()
{
    if (const auto error = threadError())
        return refusal<Cluster>(*error);
    return d->connection.open();
}

// ---- what we hold

static bool isSameRegistry(const ConnectionString &a, const ConnectionString &b)
{
    return a.layout == b.layout && a.root == b.root && a.api == b.api && a.title == b.title
           && a.readOnly == b.readOnly;
}

Registry &Registry::beside(const ConnectionString &text)
{
    if (threadError()) // whose operations fail
        return *this;
    ConnectionString wanted = withLayout(text);
    wanted.readOnly |= connection().readOnly;
    for (const auto &other : d->others) {
        if (isSameRegistry(other->connection(), wanted))
            return *other;
    }
    Registry &other = *d->others.emplace_back(std::unique_ptr<Registry>(new Registry(text, *this)));
    connect(&other, &Registry::registrationsChanged, this, &Registry::registrationsChanged);
    connect(&other, &Registry::registrationRemoved, this, &Registry::registrationRemoved);
    connect(&other, &Registry::leftAgain, this, &Registry::leftAgain);
    return other;
}

/// The client of the registry that the service names; null: it is this one.
Registry *Registry::Private::otherFor(const Service &service)
{
    const ConnectionString own = connectionFor(service, connection.text());
    return isSameRegistry(own, connection.text()) ? nullptr : &q->beside(own);
}

/// The one of them that holds this registration; null: none does.
Registry *Registry::Private::otherWith(qint64 id) const
{
    const auto found = std::ranges::find_if(
        others, [id](const auto &other) { return other->d->holding.table().contains(id); });
    return found == others.end() ? nullptr : found->get();
}

QFuture<Result<Registration>> Registry::join(const Service &service)
{
    if (const auto error = threadError())
        return refusal<Registration>(*error);
    if (Registry *other = d->otherFor(service))
        return other->join(service);
    return d->holding.join(service);
}

QFuture<Result<Registration>> Registry::join(QAnyStringView name, const QJsonObject &fields)
{
    if (const auto error = threadError())
        return refusal<Registration>(*error);
    Service service = makeService(name.toString());
    service.document = QJsonDocument(fields).toJson(QJsonDocument::Compact);
    return d->holding.join(service, WhenUnavailable::Retry)
           | then(this, [name = service.name](const Result<Registration> &joined) {
                 if (!joined) { // callers often drop the future
                     qCWarning(logRegistry).noquote()
                         << tr("%1 is not registered. %2").arg(name, joined.error().message());
                 }
                 return joined;
             });
}

QFuture<Result<void>> Registry::change(qint64 registration, const QByteArray &document)
{
    if (const auto error = threadError())
        return refusal<void>(*error);
    if (Registry *other = d->otherWith(registration))
        return other->change(registration, document);
    return d->holding.change(registration, document);
}

QFuture<Result<void>> Registry::Private::leave(const QList<qint64> &ids, FailureReason failure)
{
    QList<Leaving::Ended> ends{holding.leave(ids, failure)}; // each skips what it does not hold
    for (const auto &other : others)
        ends.append(other->d->holding.leave(ids, failure));
    return Leaving::together(ends, q) | then(q, [](const QList<Registration> &ended) {
               const auto failed =
                   std::ranges::find(ended, Registration::State::Failed, &Registration::state);
               return failed == ended.end() ? Result<void>() : Result<void>(*failed->lastError);
           });
}

QFuture<Result<void>> Registry::leave(qint64 registration)
{
    if (const auto error = threadError())
        return refusal<void>(*error);
    if (!d->holding.table().contains(registration) && !d->otherWith(registration)) {
        return d->connection.transport().later(Result<void>(Holding::notHeld()));
    }
    return d->leave({registration});
}

QFuture<Result<void>> Registry::leave(const QList<qint64> &registrations)
{
    if (const auto error = threadError())
        return refusal<void>(*error);
    return d->leave(registrations);
}

QFuture<Result<void>> Registry::leave(const QString &name)
{
    if (const auto error = threadError())
        return refusal<void>(*error);
    QList<qint64> ids = d->holding.table().idsOf(name);
    for (const auto &other : d->others)
        ids += other->d->holding.table().idsOf(name);
    return d->leave(ids);
}

QFuture<Result<void>> Registry::leaveAll()
{
    if (const auto error = threadError())
        return refusal<void>(*error);
    QList<qint64> ids = d->holding.table().ids();
    for (const auto &other : d->others)
        ids += other->d->holding.table().ids();
    return d->leave(ids);
}

Leaving::Ended Registry::Private::shutDown(QTimer *limit)
{
    QList<Leaving::Ended> ends{holding.shutDown(*limit)};
    for (const auto &other : others)
        ends.append(other->d->holding.shutDown(*limit));
    return Leaving::together(ends, q) | then(q, [limit](const QList<Registration> &notLeft) {
               limit->deleteLater();
               return notLeft;
           });
}

QFuture<QList<Registration>> Registry::shutDown(std::chrono::milliseconds limit)
{
    if (const auto error = threadError())
        return refusedShutDown(*error);
    auto *timer = new QTimer(this);
    timer->start(limit);
    return d->shutDown(timer);
}

QFuture<QList<Registration>> Registry::shutDownFully(std::chrono::milliseconds limit)
{
    if (const auto error = threadError())
        return refusedShutDown(*error);
    auto *timer = new QTimer(this);
    // Counted in ticks, which a busy event loop drops: our own delays are not the cluster's.
    constexpr auto tick = 100ms;
    auto *ticks = new QTimer(timer);
    ticks->setTimerType(Qt::PreciseTimer);
    ticks->start(tick);
    const auto waited = std::make_shared<std::chrono::milliseconds>(0);
    connect(ticks, &QTimer::timeout, timer, [=] {
        *waited += tick;
        if (*waited >= limit)
            timer->start(0ms);
    });
    connect(this, &Registry::registrationsChanged, timer, [waited](const QList<Registration> &all) {
        if (std::ranges::count(all, Registration::State::Left, &Registration::state) > 0
            || std::ranges::count(all, Registration::Cause::GivenBack, &Registration::cause) > 0)
            *waited = 0ms;
    });
    return d->shutDown(timer);
}

Connection &RegistryAccess::connectionTo(Registry &client, RegistryId registry)
{
    const ConnectionString text = connectionFor(registry, client.connection());
    return (isSameRegistry(text, client.connection()) ? client : client.beside(text)).d->connection;
}

ConnectionString RegistryAccess::withChosenPorts(Registry &client, ConnectionString text)
{
    const QList<QUrl> used = client.d->connection.transport().pool().order();
    for (QUrl &endpoint : text.endpoints) {
        if (text.lacksPort(endpoint) && !used.contains(endpoint))
            endpoint.setPort(ConnectionString::standardPort);
    }
    return text;
}

/// Several, if clients of one registry were asked for by different names.
QList<Holding *> Registry::Private::holdersOf(const InstanceId &id)
{
    QList<Holding *> holders;
    if (holding.table().contains(id.key) && (id.registry.isNull() || id.registry.api() == api()))
        holders += &holding;
    for (const auto &other : others)
        holders += other->d->holdersOf(id);
    return holders;
}

void RegistryAccess::allowReadsWithoutStoreChoice(Registry &client)
{
    client.d->connection.storeChoice().setNeed(StoreChoice::Need::ToWrite);
}

Nodes &RegistryAccess::nodesOf(Registry &client)
{
    return *client.d->nodes;
}

void RegistryAccess::learnSpares(Registry &client)
{
    client.d->stayConnected();
}

void RegistryAccess::pollNodes(Registry &client)
{
    client.d->nodes->ask();
}

QFuture<Result<void>> RegistryAccess::leaveFailed(Registry &client, FailureReason reason)
{
    QList<qint64> ids;
    for (const QList<Registration> all = client.registrations(); const Registration &each : all)
        ids += each.id;
    return client.d->leave(ids, reason);
}

bool RegistryAccess::holds(Registry &client, const InstanceId &id)
{
    return !client.d->holdersOf(id).isEmpty();
}

QFuture<Result<Swapped>> RegistryAccess::swap(Registry &client, RegistryId registry,
                                              const Swap &swap)
{
    if (Holding *holder = client.d->holdersOf({registry, swap.seen.key}).value(0))
        return holder->swap(swap);
    Connection &target = connectionTo(client, registry);
    return target.withStore<Swapped>([&target, swap] { return target.store().swap(swap); });
}

quint64 RegistryAccess::clusterId(Registry &client)
{
    return client.d->connection.transport().pool().clusterId();
}

QFuture<Result<std::optional<Entry>>> RegistryAccess::remove(Registry &client, const Instance &seen)
{
    using Deleted = Result<std::optional<Entry>>;
    const Entry entry = seenEntry(seen);
    QList<qint64> ids;
    for (const auto holders = client.d->holdersOf(seen.id()); const Holding *holder : holders)
        ids += *holder->table().idOf(seen.key);
    if (!ids.isEmpty()) {
        return client.leave(ids) | then(&client, [entry](const Result<void> &left) {
                   return left ? Deleted(std::optional(entry)) : Deleted(left.error());
               });
    }
    const ConnectionString text = connectionFor(seen.registry, client.connection());
    Connection &target = connectionTo(client, seen.registry);
    return target.withStore<std::optional<Entry>>([&target, entry] {
        return target.store().remove(entry);
    }) | then(&client, [text, seen](const Deleted &deleted) -> Deleted {
               if (!deleted)
                   return withDeniedKeys(deleted.error(), text, seen.nameSpace, seen.service);
               return deleted;
           });
}

QFuture<Result<bool>> Registry::remove(const Instance &seen)
{
    if (const auto error = threadError())
        return refusal<bool>(*error);
    return RegistryAccess::remove(*this, seen)
           | then(this, [](const Result<std::optional<Entry>> &deleted) {
                 return deleted ? Result<bool>(deleted->has_value()) : deleted.error();
             });
}

QFuture<Result<Registry::WrittenOnce>> Registry::write(const Service &service)
{
    if (const auto error = threadError())
        return refusal<Registry::WrittenOnce>(*error);
    if (Registry *other = d->otherFor(service))
        return other->write(service);
    const Result<Service> checked = withCheckedAddress(service, layoutOf(connection()));
    if (!checked)
        return d->connection.transport().later(Result<WrittenOnce>(checked.error()));
    d->noteRequest();
    return writeOnce(d->connection, *checked, this);
}

void Registry::pause(qint64 id)
{
    if (threadError())
        return;
    if (Registry *other = d->otherWith(id))
        other->pause(id);
    d->holding.pause(id);
}

void Registry::resume(qint64 id)
{
    if (threadError())
        return;
    if (Registry *other = d->otherWith(id))
        other->resume(id);
    d->holding.resume(id);
}

QList<Registration> Registry::registrations() const
{
    if (threadError())
        return {};
    QList<Registration> all = d->holding.table().registrations();
    for (const auto &other : d->others)
        all += other->registrations();
    if (!d->others.empty())
        std::ranges::sort(all, {}, &Registration::id);
    return all;
}

// ---- what is registered

QFuture<Result<Snapshot>> Registry::list(const QString &name)
{
    if (const auto error = threadError())
        return refusal<Snapshot>(*error);
    d->noteRequest();
    return d->list(name, {}, {});
}

QFuture<Result<Snapshot>> RegistryAccess::listByPages(Registry &client, const QString &name,
                                                      const TakePage &take,
                                                      const InspectPage &inspect)
{
    return client.d->list(name, take, inspect);
}

QFuture<Result<Snapshot>> Registry::Private::list(const QString &name,
                                                  const RegistryAccess::TakePage &take,
                                                  const RegistryAccess::InspectPage &inspect)
{
    const Layout &layout = layoutOf(connection.text());
    const auto scope =
        std::make_shared<KeyScope>(connection, layout.prefix(connection.text().nameSpace, name));
    const auto pages = take ? std::make_shared<DecodedPages>(layout, connection.text().nameSpace,
                                                             name, take, inspect)
                            : nullptr;
    const auto decode = [this, name, scope, pages, inspect](const Result<Listing> &listing) {
        const ConnectionString &text = connection.text();
        if (!listing)
            return ready(
                Result<Snapshot>(withDeniedKeys(listing.error(), text, text.nameSpace, name)));
        if (listing->noLeader)
            Q_EMIT q->noLeader(*listing->noLeader);
        if (scope->isPartial())
            Q_EMIT q->listedPartially();
        const Snapshot head{.api = connection.cluster().api,
                            .revision = listing->revision,
                            .endpoint = listing->endpoint,
                            .observed = listing->observed,
                            .hasLeader = !listing->noLeader,
                            .isPartial = scope->isPartial()};
        return decoders->run([listing, name, pages, inspect, head, nameSpace = text.nameSpace,
                              &layout = layoutOf(text)] {
            if (inspect)
                inspect(listing->entries);
            Snapshot snapshot = head;
            snapshot.instances = instancesIn(*listing, layout, head.api, nameSpace, name);
            if (pages) // the listing has entries if it did not come in pages
                pages->add(std::exchange(snapshot.instances, {}));
            return Result<Snapshot>(snapshot);
        });
    };
    return connection.withStore<Listing>([scope, pages] { return scope->list(pages); })
           | then(q, decode);
}

QFuture<Result<Snapshot>> Registry::listWithTtls(const QString &name, qsizetype mostLeases)
{
    if (const auto error = threadError())
        return refusal<Snapshot>(*error);
    return list(name) | then(this, [this, mostLeases](const Result<Snapshot> &snapshot) {
               // Leases are known to the leader only.
               const bool mayAsk = snapshot && snapshot->api == Api::V3 && snapshot->hasLeader;
               return mayAsk ? d->withTtls(*snapshot, mostLeases) : ready(snapshot);
           });
}

QFuture<Result<Snapshot>> RegistryAccess::withTtls(Registry &client, const Snapshot &snapshot,
                                                   qsizetype maxLeases)
{
    return client.d->connection.withStore<Snapshot>(
        [&client, snapshot, maxLeases] { return client.d->withTtls(snapshot, maxLeases); });
}

QFuture<Result<Snapshot>> Registry::Private::withTtls(const Snapshot &snapshot,
                                                      qsizetype mostLeases)
{
    QSet<qint64> different;
    for (const Instance &instance : snapshot.instances)
        different.insert(instance.lease);
    different.remove(0);
    if (different.size() > mostLeases)
        return ready(Result<Snapshot>(snapshot));
    const QList<qint64> leases = different.values();
    QList<QFuture<Result<LeaseTime>>> times;
    const auto count = [this, queried = std::make_shared<qsizetype>(0),
                        total = leases.size()](const Result<LeaseTime> &time) {
        Q_EMIT q->leasesQueried(++*queried, total);
        return time;
    };
    for (const qint64 lease : leases)
        times.append(connection.store().timeToLive(lease) | then(q, count));
    return whenAll(times, q) | then(q, [snapshot, leases](const QList<Result<LeaseTime>> &done) {
               QHash<qint64, LeaseTime> known;
               for (qsizetype i = 0; i < leases.size(); ++i) {
                   const Result<LeaseTime> &time = done[i];
                   if (time)
                       known.insert(leases[i], *time);
                   else if (time.error().code != Error::Code::NotFound)
                       return Result<Snapshot>(time.error());
               }
               Snapshot timed = snapshot;
               timed.instances.removeIf([&](const Instance &instance) { // its lease has expired
                   return instance.lease != 0 && !known.contains(instance.lease);
               });
               for (Instance &instance : timed.instances) {
                   if (instance.lease != 0) {
                       instance.ttl = known[instance.lease].granted;
                       instance.expires =
                           known[instance.lease].observed + known[instance.lease].left;
                   }
               }
               return Result<Snapshot>(timed);
           });
}

QFuture<Result<std::optional<Instance>>> Registry::lookup(const QString &name)
{
    if (const auto error = threadError())
        return refusal<std::optional<Instance>>(*error);
    return list(name)
           | then(this,
                  [name](const Result<Snapshot> &snapshot) -> Result<std::optional<Instance>> {
                      if (!snapshot)
                          return snapshot.error();
                      const QList<Instance> sound = lookupCandidates(snapshot->instances, name);
                      if (sound.isEmpty())
                          return std::optional<Instance>();
                      const auto chosen = QRandomGenerator::global()->bounded(sound.size());
                      return std::optional<Instance>(sound.at(chosen));
                  });
}

QFuture<std::optional<Api>> Registry::otherStore(const QSet<QString> &known, const QString &name)
{
    if (threadError())
        return ready(std::optional<Api>());
    const auto look = [=, this](const Result<Cluster> &cluster) {
        const LayoutDescription *description = descriptionOf(connection());
        if (!cluster || (description && description->api)) // its clients use one store only
            return ready(std::optional<Api>());
        ConnectionString text = connection();
        text.api = cluster->api == Api::V2 ? Api::V3 : Api::V2;
        if (text.api == Api::V2) // a login would ask for the password, and guests may read
            text.user.clear();
        auto *other = new Registry(text, this);
        const Layout &layout = layoutOf(text);
        return keysBelow(other->d->connection, layout.prefix(text.nameSpace, name))
               | then(other, [=, this, &layout](const Result<Listing> &listing) {
                     other->deleteLater();
                     const QString ours = layoutOf(connection()).prefix({}),
                                   theirs = layout.prefix({});
                     const bool hasMore =
                         listing && std::ranges::any_of(listing->entries, [&](auto &e) {
                             return layout.has(e.key) // before which one store may have a slash
                                    && !known.contains(ours + e.key.sliced(theirs.size()));
                         });
                     return hasMore ? text.api : std::nullopt;
                 });
    };
    return open() | then(this, look);
}

QFuture<QStringList> Registry::elsewhere(const QString &name)
{
    if (const auto error = threadError())
        return ready(QStringList{error->message()});
    return open() | then(this, [this, name](const Result<Cluster> &cluster) {
               if (!cluster)
                   return ready(QStringList());
               return (new Elsewhere(connection(), cluster->api, name, this))->look();
           });
}

const QList<Node> &Registry::nodes() const
{
    static const QList<Node> none;
    if (threadError())
        return none;
    return d->nodes->nodes();
}

QFuture<Result<QList<Node>>> Registry::members()
{
    if (const auto error = threadError())
        return refusal<QList<Node>>(*error);
    return d->connection.withStore<QList<Node>>([this] {
        if (connection().user.isEmpty())
            return d->members.survey();
        // Reports a wrong password even where the member list needs none, as before 3.4.42.
        return d->connection.store().fingerprint(
                   layoutOf(connection()).prefix(connection().nameSpace), 0)
               | then(this, [this](const Result<Fingerprint> &fingerprint) {
                     // v2 gives the same error for a missing right, and tells its members anyway.
                     const bool isRefused = !fingerprint
                                            && fingerprint.error().code == Error::Code::LoginRefused
                                            && d->connection.cluster().api == Api::V3;
                     return isRefused ? ready(Result<QList<Node>>(fingerprint.error()))
                                      : d->members.survey();
                 });
    });
}

QFuture<Error> Registry::explained(const Error &error)
{
    if (threadError())
        return ready(error);
    return d->members.explained(error);
}

void Registry::setNodesInterval(std::chrono::milliseconds interval)
{
    if (threadError())
        return;
    d->nodes->setInterval(interval);
}

} // namespace EtcdRegistry
