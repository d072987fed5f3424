// SPDX-License-Identifier: MIT
// What the installed headers have gained since frozen.cpp. It is linked, not run. Only add to it.
#include <EtcdRegistry/base/continuation.h>
#include <EtcdRegistry/layout/registryid.h>
#include <EtcdRegistry/live/liveregistry.h>
#include <EtcdRegistry/registry.h>
#include <EtcdRegistry/resolver.h>

#include <concepts>

using namespace EtcdRegistry;

static_assert(std::same_as<decltype(ConnectionString::isNativeOnly), bool>);
static_assert(std::same_as<decltype(ConnectionString::isExclusive), bool>);
static_assert(std::same_as<decltype(ConnectionString::hasOwnTtl), bool>);
static_assert(std::same_as<decltype(ConnectionString::hasTimeout), bool>);
static_assert(std::same_as<decltype(ConnectionString::hasDeadline), bool>);
static_assert(std::same_as<decltype(ConnectionString::path), QString>);
static_assert(std::same_as<decltype(ConnectionString::portlessHosts), QStringList>);
static_assert(std::same_as<decltype(ConnectionString::kubeContext), QString>);
static_assert(std::same_as<decltype(ConnectionString::kubeNamespace), QString>);
static_assert(std::same_as<decltype(ConnectionString::kubeTarget), QString>);
static_assert(std::same_as<decltype(ConnectionString::legacyPort), const int>);
static_assert(std::same_as<decltype(ConnectionString::standardPort), const int>);
static_assert(std::same_as<decltype(ConnectionString::namedHostsOnly), bool>);
static_assert(std::same_as<decltype(ConnectionString::isDirect), bool>);
static_assert(std::same_as<decltype(Node::isSpare), bool>);
static_assert(std::same_as<decltype(LiveStatus::isOnSpare), bool>);
static_assert(std::same_as<decltype(CertificateValidity::from), QDateTime>);
static_assert(std::same_as<decltype(CertificateValidity::until), QDateTime>);
static_assert(std::same_as<decltype(NodeLimits::quota), qint64>);
static_assert(std::same_as<decltype(NodeLimits::serverCertificate), CertificateValidity>);
static_assert(std::same_as<decltype(NodeLimits::clientCertificate), CertificateValidity>);
static_assert(std::same_as<decltype(Node::databaseSize), qint64>);
static_assert(std::same_as<decltype(Node::committedIndex), qint64>);
static_assert(std::same_as<decltype(Node::appliedIndex), qint64>);
static_assert(std::same_as<decltype(Node::raftLag), std::optional<qint64>>);
static_assert(std::same_as<decltype(Node::limits), NodeLimits>);
static_assert(std::same_as<decltype(Node::isOutOfReach), bool>);
static_assert(std::same_as<decltype(Node::leaderId), QString>);
static_assert(std::same_as<decltype(Node::revision), qint64>);
static_assert(std::same_as<decltype(Node::advertised), QList<QUrl>>);
static_assert(std::same_as<decltype(Node::isAdvertisedUnreachable), bool>);
static_assert(std::same_as<decltype(Registration::takenLease), qint64>);
static_assert(std::same_as<decltype(Registration::createRevision), qint64>);
static_assert(std::same_as<decltype(Instance::registry), RegistryId>);
static_assert(std::same_as<decltype(Instance::heartbeatPercent), quint8>);
static_assert(std::same_as<decltype(Instance::isDrained), bool>);
static_assert(std::same_as<decltype(Instance::mayBePermanent), bool>);
static_assert(std::same_as<decltype(Instance::siblings), QByteArray>);
static_assert(std::same_as<decltype(InstanceId::registry), RegistryId>);
static_assert(std::same_as<decltype(InstanceId::key), QString>);
static_assert(std::same_as<decltype(Service::isPermanent), bool>);
static_assert(std::same_as<decltype(Service::restores), bool>);
static_assert(std::same_as<decltype(Service::yieldsToOwner), bool>);
static_assert(std::same_as<decltype(Service::abandonedRevision), qint64>);
static_assert(std::same_as<decltype(Service::isSimulated), bool>);
static_assert(std::same_as<decltype(ConnectionString::hasLocalHistory), bool>);
static_assert(std::same_as<decltype(Snapshot::hasLeader), bool>);
static_assert(std::same_as<decltype(Snapshot::isPartial), bool>);
static_assert(std::same_as<decltype(LiveInstance::isUnchecked), bool>);
static_assert(std::same_as<decltype(Change::revision), qint64>);
static_assert(std::same_as<decltype(LiveStatus::isPartial), bool>);
static_assert(std::same_as<decltype(Registry::Replaced::outcome), Registry::Replaced::Outcome>);
static_assert(std::same_as<decltype(Registry::Replaced::current), InstancePtr>);
static_assert(std::same_as<decltype(Registry::WrittenOnce::skipped), InstancePtr>);
static_assert(std::same_as<decltype(Registry::WrittenOnce::takenLease), qint64>);
static_assert(std::regular<RegistryId> && std::regular<InstanceId> && std::regular<NodeLimits>);

template <typename T>
void are(const std::same_as<T> auto &...)
{}

void useAdditions(Registry &registry, const ConnectionString &text, const Instance &instance)
{
    using Outcome = Registry::Replaced::Outcome;
    const QUrl url;
    const QString name;
    const RegistryId id(Api::V3, name, name);
    are<bool>(isUnixSocket(url), usesTls(url), text.lacksPort(url), text.requiresTls(), id.isNull(),
              id < RegistryId(id.api(), name));
    are<QUrl>(originOf(url));
    are<QList<QUrl>>(text.possibleEndpoints());
    are<QString>(takenLeaseText(name, 1), skippedText(instance), id.layout(), id.root(),
                 id.toString());
    are<size_t>(qHash(RegistryId::fromString(name)), qHash(instance.id()));
    are<Change::Kind>(Change::Kind::Forgotten);
    are<Outcome>(Outcome::Done, Outcome::Conflict, Outcome::Gone);
    are<Service>(registry.makeService(name));
    are<QFuture<QList<Registration>>>(registry.shutDownFully(),
                                      registry.shutDownFully(std::chrono::seconds(1)));
    const auto replaced = registry.replace(instance, QByteArray())
                          | then(&registry, [](const Result<Registry::Replaced> &) { return 1; });
    are<QFuture<QList<int>>>(whenAll(QList{replaced}, &registry));
    QObject::connect(&registry, &Registry::leasesQueried, &registry, [](qsizetype, qsizetype) {});
    QObject::connect(&registry, &Registry::listedPartially, &registry, [] {});
    are<bool>(text.usesKubernetes(), Error().isTokenRejected());
    are<QString>(text.kubeName());
    Registry fromLiteral("127.0.0.1:2379");
    Registry fromString(name, &registry);
    are<QFuture<Result<Registration>>>(fromLiteral.join("web", {{"port", 80}}),
                                       fromString.join(name, QJsonObject()));
    registry.leaveOnQuit();
    qDebug() << Error() << Error().code << instance << InstancePtr() << Registration()
             << Registration().state << LiveStatus() << LiveStatus().freshness << Change().kind;
    const Resolver resolver(text, name);
    const Resolver fromText("127.0.0.1:2379", "web", &registry);
    are<QList<Instance>>(resolver.instances());
    are<InstancePtr>(fromText.pick());
    are<bool>(resolver.isStale());
    are<std::optional<Error>>(resolver.error());
    QObject::connect(&resolver, &Resolver::changed, &registry, [] {});
    QObject::connect(&resolver, &Resolver::statusChanged, &registry, [] {});
    are<QUrl>(instance.endpoint("http"), instance.endpoint(name));
    QObject::connect(&registry, &Registry::movedToV3, &registry, [] {});
}
