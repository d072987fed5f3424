// SPDX-License-Identifier: MIT
// A program written against the installed headers of release 056c473:  frozen CONNECTION
// Do not adapt it to the library. If it no longer builds or runs, the library broke its users.
#include <EtcdRegistry/base/api.h>
#include <EtcdRegistry/base/bootclock.h>
#include <EtcdRegistry/base/connectionstring.h>
#include <EtcdRegistry/base/credentials.h>
#include <EtcdRegistry/base/error.h>
#include <EtcdRegistry/base/ready.h>
#include <EtcdRegistry/base/result.h>
#include <EtcdRegistry/cluster/cluster.h>
#include <EtcdRegistry/cluster/node.h>
#include <EtcdRegistry/etcd/whenthere.h>
#include <EtcdRegistry/holding/registration.h>
#include <EtcdRegistry/layout/instance.h>
#include <EtcdRegistry/layout/service.h>
#include <EtcdRegistry/layout/snapshot.h>
#include <EtcdRegistry/live/liveinstance.h>
#include <EtcdRegistry/live/liveregistry.h>
#include <EtcdRegistry/live/livestatus.h>
#include <EtcdRegistry/registry.h>

#include <QCoreApplication>
#include <QEventLoop>
#include <QSet>

#include <concepts>

using namespace EtcdRegistry;
using std::chrono::microseconds;
using std::chrono::milliseconds;
using Time = Instance::Clock::time_point;

template <typename... T>
void use(const T &...)
{}

template <std::regular T>
void useValue(const T &value)
{
    use(value == T());
}

template <typename T>
void returns(const std::same_as<T> auto &)
{}

/// Initializes a field of type T, and of no other type.
template <typename T>
struct Exactly
{
    template <std::same_as<T> Field>
    operator Field() const
    {
        return {};
    }
};

// The use...() functions are compiled and linked, but never called.

void useEnumerators()
{
    {
        using enum Api;
        use(V2, V3);
    }
    {
        using enum Wire;
        use(Grpc, Gateway);
    }
    {
        using enum WhenThere;
        use(Replace, Refuse);
    }
    {
        using enum FreshnessEvent;
        use(Listed, Doubted, CutOff, CaughtUp);
    }
    {
        using enum Error::Code;
        use(InvalidArgument, NotFound, Conflict, Taken, LoginRequired, LoginRefused,
            PermissionDenied, Unreachable, Timeout, Unavailable, NoLeader, Tls, OutOfSpace,
            TooLarge, NotServed, OtherCluster, Unidentified, Protocol, ReadOnly);
    }
    {
        using enum Node::Kind;
        use(Etcd, PeerPort, GrpcOnly, WantsHttps, WantsHttp, WebServer, Foreign);
    }
    {
        using enum Registration::State;
        use(Joining, Alive, Late, Lost, Rejoining, Paused, Leaving, Left, Failed);
    }
    {
        using enum Registration::Cause;
        use(Asked, Beat, BeatFailed, Overdue, Expired, KeyGone, LeaseGone, DirectoryGone, Refused);
    }
    {
        using enum Instance::Problem;
        use(None, NotAnObject, KeyShape, KeyMismatch, Unfit);
    }
    {
        using enum Service::WhenTaken;
        use(Rejoin, LetGo);
    }
    {
        using enum Change::Kind;
        use(Joined, Changed, Renewed, DeadlineRead, Left, Expired, Gone, Forgotten);
    }
    {
        using enum LiveStatus::Freshness;
        use(Connecting, CatchingUp, Live, Stale);
    }
    {
        using enum LiveStatus::Means;
        use(Watch, Stream, Listings, Polls);
    }
    {
        using enum LiveEvent::Kind;
        use(Connected, Moved, Resynchronised, Repaired, CutOff, Recovered, Paced, Streaming,
            HeldBack, NoLeader, Led, Replaced);
    }
}

/// Designated initializers also depend on the order of the fields.
void useFields()
{
    useValue(ConnectionString{.endpoints = Exactly<QList<QUrl>>(),
                              .discovery = Exactly<QUrl>(),
                              .user = Exactly<QString>(),
                              .credentials = Exactly<std::shared_ptr<Credentials>>(),
                              .nameSpace = Exactly<QString>(),
                              .api = Exactly<std::optional<Api>>(),
                              .wire = Exactly<std::optional<Wire>>(),
                              .refresh = Exactly<bool>(),
                              .cache = Exactly<int>(),
                              .layout = Exactly<QString>(),
                              .root = Exactly<QString>(),
                              .title = Exactly<QString>(),
                              .caFile = Exactly<QString>(),
                              .certFile = Exactly<QString>(),
                              .keyFile = Exactly<QString>(),
                              .serverName = Exactly<QString>(),
                              .pin = Exactly<QByteArray>(),
                              .proxy = Exactly<QString>(),
                              .tunnel = Exactly<QString>(),
                              .readOnly = Exactly<bool>(),
                              .timeout = Exactly<milliseconds>(),
                              .deadline = Exactly<milliseconds>(),
                              .ttl = Exactly<milliseconds>(),
                              .heartbeat = Exactly<milliseconds>(),
                              .warnings = Exactly<QStringList>()});
    useValue(Error{.code = Exactly<Error::Code>(),
                   .httpStatus = Exactly<int>(),
                   .etcdCode = Exactly<int>(),
                   .endpoint = Exactly<QString>(),
                   .detail = Exactly<QString>(),
                   .nameSpace = Exactly<QString>()});
    useValue(Cluster{.api = Exactly<Api>(), .version = Exactly<QString>()});
    useValue(Node{.endpoint = Exactly<QUrl>(),
                  .id = Exactly<QString>(),
                  .name = Exactly<QString>(),
                  .asked = Exactly<bool>(),
                  .reachable = Exactly<bool>(),
                  .latency = Exactly<microseconds>(),
                  .leader = Exactly<bool>(),
                  .learner = Exactly<bool>(),
                  .hasLeader = Exactly<std::optional<bool>>(),
                  .clusterId = Exactly<quint64>(),
                  .version = Exactly<QString>(),
                  .kind = Exactly<Node::Kind>(),
                  .server = Exactly<QString>(),
                  .servesV2 = Exactly<std::optional<bool>>(),
                  .servesV3 = Exactly<std::optional<bool>>(),
                  .wire = Exactly<std::optional<Wire>>(),
                  .whyNotGrpc = Exactly<QString>(),
                  .clockAhead = Exactly<std::optional<milliseconds>>(),
                  .troubles = Exactly<QStringList>(),
                  .unseen = Exactly<std::optional<Error>>(),
                  .lastError = Exactly<std::optional<Error>>(),
                  .lastErrorAt = Exactly<QDateTime>()});
    useValue(Registration{.id = Exactly<qint64>(),
                          .service = Exactly<Service>(),
                          .key = Exactly<QString>(),
                          .document = Exactly<QByteArray>(),
                          .state = Exactly<Registration::State>(),
                          .cause = Exactly<Registration::Cause>(),
                          .joinedAt = Exactly<QDateTime>(),
                          .lastBeat = Exactly<QDateTime>(),
                          .beatsSent = Exactly<int>(),
                          .beatsMissed = Exactly<int>(),
                          .rejoins = Exactly<int>(),
                          .lease = Exactly<qint64>(),
                          .lastError = Exactly<std::optional<Error>>(),
                          .found = Exactly<InstancePtr>(),
                          .contested = Exactly<bool>()});
    useValue(Instance{.nameSpace = Exactly<QString>(),
                      .service = Exactly<QString>(),
                      .key = Exactly<QString>(),
                      .hostname = Exactly<QString>(),
                      .host = Exactly<QString>(),
                      .port = Exactly<QString>(),
                      .url = Exactly<QString>(),
                      .document = Exactly<QByteArray>(),
                      .problem = Exactly<Instance::Problem>(),
                      .isText = Exactly<bool>(),
                      .api = Exactly<Api>(),
                      .createRevision = Exactly<qint64>(),
                      .modRevision = Exactly<qint64>(),
                      .lease = Exactly<qint64>(),
                      .hasTtl = Exactly<bool>(),
                      .ttl = Exactly<std::optional<milliseconds>>(),
                      .ttlTold = Exactly<bool>(),
                      .expires = Exactly<std::optional<Time>>(),
                      .cutShort = Exactly<milliseconds>(),
                      .observed = Exactly<Time>()});
    useValue(Service{.name = Exactly<QString>(),
                     .nameSpace = Exactly<QString>(),
                     .document = Exactly<QByteArray>(),
                     .hostname = Exactly<QString>(),
                     .port = Exactly<int>(),
                     .protocol = Exactly<QString>(),
                     .ttl = Exactly<milliseconds>(),
                     .heartbeat = Exactly<milliseconds>(),
                     .ownLease = Exactly<bool>(),
                     .whenTaken = Exactly<Service::WhenTaken>(),
                     .whenThere = Exactly<WhenThere>(),
                     .layout = Exactly<QString>(),
                     .root = Exactly<QString>(),
                     .api = Exactly<std::optional<Api>>(),
                     .key = Exactly<QString>()});
    useValue(Snapshot{.instances = Exactly<QList<Instance>>(),
                      .api = Exactly<Api>(),
                      .revision = Exactly<qint64>(),
                      .endpoint = Exactly<QString>(),
                      .observed = Exactly<Time>(),
                      .hasLeader = Exactly<bool>()});
    useValue(LiveInstance{.instance = Exactly<InstancePtr>(),
                          .firstSeen = Exactly<Time>(),
                          .older = Exactly<bool>(),
                          .changed = Exactly<Time>(),
                          .beats = Exactly<int>(),
                          .cadence = Exactly<milliseconds>(),
                          .ttlAtLeast = Exactly<milliseconds>()});
    use(Continuation{.wellSince = Exactly<Time>(), .looked = Exactly<Time>()});
    useValue(Change{.kind = Exactly<Change::Kind>(),
                    .live = Exactly<LiveInstance>(),
                    .before = Exactly<InstancePtr>(),
                    .at = Exactly<Time>(),
                    .away = Exactly<std::optional<milliseconds>>()});
    useValue(LiveStatus{.freshness = Exactly<LiveStatus::Freshness>(),
                        .means = Exactly<LiveStatus::Means>(),
                        .error = Exactly<std::optional<Error>>(),
                        .cluster = Exactly<std::optional<Cluster>>(),
                        .endpoint = Exactly<QString>(),
                        .heard = Exactly<Time>(),
                        .heardAt = Exactly<QDateTime>()});
    useValue(LiveEvent{.kind = Exactly<LiveEvent::Kind>(),
                       .endpoint = Exactly<QString>(),
                       .error = Exactly<std::optional<Error>>(),
                       .count = Exactly<int>(),
                       .at = Exactly<Time>()});
    use(Registry::WrittenOnce{.key = Exactly<QString>(),
                              .replaced = Exactly<std::shared_ptr<const Instance>>()});
}

class OwnCredentials : public Credentials
{
public:
    QFuture<Result<QString>> ask(Secret) override { return ready(Result<QString>(Error())); }
};

void useBase(const QString &text, const ConnectionString &connection, const Error &error)
{
    use(BootClock::duration(), BootClock::rep(), BootClock::period(), BootClock::is_steady,
        mostRounds);
    returns<BootClock::time_point>(LiveInstance::Clock::now());
    returns<milliseconds>(since(BootClock::now()));
    returns<bool>(isPkcs12(text));
    returns<bool>(connection.isPlain());
    returns<QString>(connection.toString());
    returns<Result<ConnectionString>>(ConnectionString::parse(text));
    use(OwnCredentials(), KnownSecrets(text).ask(Credentials::Secret::Password),
        KnownSecrets(text, text).ask(Credentials::Secret::Passphrase));
    returns<bool>(error.retryable());
    use<QString, QString, QString, QString>(error.reason(), error.message(), quotable(text),
                                            quotable(text, 1));

    const Result<QString> result(text);
    use(result.has_value(), bool(result), result.value(), *result, result->size(), result.error());
    use(Result<QString>(text).value(), *Result<QString>(error));
    use(Result<void>().has_value(), bool(Result<void>()), Result<void>(error).error());
}

void useCluster(const QString &text, const Node &node, const Registration &registration)
{
    use<bool, bool, bool>(tellsNoLeader(text), tellsNoSpace(text), registration.isHeld());
    use<QString, QString, QString>(conditionOf(node), wireOf(node), whyUnseen(node));
    returns<QString>(causeText(registration));
}

void useInstances(const Instance &instance, const LiveInstance &live, const LiveStatus &status,
                  Time now)
{
    use<bool, bool, bool>(instance.isObject(), instanceLess(instance, instance), hasCadence(live));
    returns<int>(compareShared(instance.key, instance.key));
    returns<std::optional<milliseconds>>(grantedTtl(instance));
    returns<std::optional<milliseconds>>(grantedTtl(instance, milliseconds(1), now));
    returns<std::optional<Time>>(lastBeat(instance));
    returns<milliseconds>(beatInterval(live));
    returns<std::optional<Time>>(beatDue(live));
    returns<Time>(lookedAt(instance, now));
    returns<LiveInstance>(continued(live, instance, now));
    returns<LiveInstance>(continued(live, instance, now, true, Continuation()));
    use<bool, bool>(isNews(Change::Kind::Left), isGone(Change::Kind::Left));
    returns<int>(newsIn(QList<Change>()));
    returns<Time>(status.time(now));
    returns<bool>(status.isSilent(now));
    returns<std::optional<LiveStatus::Freshness>>(
        freshnessAfter(status.freshness, FreshnessEvent::Listed));
}

void useLiveRegistry(const ConnectionString &connection, QObject *parent)
{
    LiveRegistry live(connection, parent);
    live.setCheckInterval(milliseconds(1));
    live.refresh();
    live.setOnScreen(QStringList());
    QObject::connect(&live, &LiveRegistry::changed, parent, [](const QList<Change> &) {});
    QObject::connect(&live, &LiveRegistry::deadlinesRead, parent, [](Time) {});
    QObject::connect(&live, &LiveRegistry::statusChanged, parent, [](const LiveStatus &) {});
    QObject::connect(&live, &LiveRegistry::happened, parent, [](const LiveEvent &) {});
}

void useRegistry(const ConnectionString &connection, QObject *parent, const QString &name,
                 qint64 id)
{
    Registry registry(connection, parent);
    returns<ConnectionString>(registry.beside(connection).connection());
    returns<QFuture<Result<Cluster>>>(registry.open());
    returns<QFuture<Result<Registration>>>(registry.join(Service()));
    returns<QFuture<Result<void>>>(registry.change(id, QByteArray()));
    returns<QFuture<Result<void>>>(registry.leave(id));
    returns<QFuture<Result<void>>>(registry.leave(QList{id}));
    returns<QFuture<Result<void>>>(registry.leave(name));
    returns<QFuture<Result<void>>>(registry.leaveAll());
    returns<QFuture<QList<Registration>>>(registry.shutDown());
    returns<QFuture<QList<Registration>>>(registry.shutDown(Registry::shutDownLimit));
    returns<QFuture<Result<bool>>>(registry.remove(Instance()));
    returns<QFuture<Result<Registry::WrittenOnce>>>(registry.write(Service()));
    returns<QFuture<Result<Snapshot>>>(registry.list());
    returns<QFuture<Result<Snapshot>>>(registry.list(name));
    returns<QFuture<Result<Snapshot>>>(registry.listWithTtls());
    returns<QFuture<Result<Snapshot>>>(registry.listWithTtls(name, 1));
    returns<QFuture<Result<std::optional<Instance>>>>(registry.lookup(name));
    returns<QFuture<std::optional<Api>>>(registry.otherStore(QSet{name}));
    returns<QFuture<std::optional<Api>>>(registry.otherStore(QSet{name}, name));
    returns<QFuture<QStringList>>(registry.elsewhere());
    returns<QFuture<QStringList>>(registry.elsewhere(name));
    returns<QFuture<Result<QList<Node>>>>(registry.members());
    returns<QFuture<Error>>(registry.explained(Error()));
    returns<QList<Registration>>(registry.registrations());
    returns<QList<Node>>(registry.nodes());
    registry.pause(id);
    registry.resume(id);
    registry.setNodesInterval(milliseconds(1));
    QObject::connect(&registry, &Registry::registrationsChanged, parent,
                     [](const QList<Registration> &) {});
    QObject::connect(&registry, &Registry::registrationRemoved, parent, [](qint64) {});
    QObject::connect(&registry, &Registry::leftAgain, parent, [](const Registration &) {});
    QObject::connect(&registry, &Registry::nodesChanged, parent, [] {});
    QObject::connect(&registry, &Registry::clusterReplaced, parent, [] {});
    QObject::connect(&registry, &Registry::strangerFound, parent, [](const Error &) {});
    QObject::connect(&registry, &Registry::noLeader, parent, [](const Error &) {});
}

/// Consumes the future as the released headers prescribe. Ends the program on an error.
template <typename T>
Result<T> resultOf(QFuture<Result<T>> future)
{
    QEventLoop loop;
    Result<T> result = Error();
    future.then(qApp, [&](const Result<T> &finished) {
        result = finished;
        loop.quit();
    });
    loop.exec();
    if (!result)
        qFatal("%s", qPrintable(result.error().message()));
    return result;
}

int main(int argc, char **argv)
{
    QCoreApplication app(argc, argv);
    const ConnectionString connection = *ConnectionString::parse(app.arguments().value(1));
    Registry registry(connection);
    const Registration joined =
        *resultOf(registry.join({.name = "frozen", .hostname = "10.0.0.1", .port = 80}));
    qInfo("joined %s", joined.document.constData());
    qInfo("found %s", qPrintable(resultOf(registry.lookup("frozen"))->value().url));

    LiveRegistry live(connection);
    QEventLoop loop;
    QObject::connect(&live, &LiveRegistry::began, &loop, [&](const QList<LiveInstance> &instances) {
        qInfo("watching %d", int(instances.size()));
        loop.quit();
    });
    live.start();
    loop.exec();

    use(resultOf(registry.leave(joined.id)));
    qInfo("remaining %d", int(resultOf(registry.list())->instances.size()));
}
