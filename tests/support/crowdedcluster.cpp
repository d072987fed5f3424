// SPDX-License-Identifier: MIT
#include "crowdedcluster.h"

#include "leasekeeper.h"
#include "model/session/session.h"
#include "waiting.h"

#include <QCryptographicHash>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QNetworkProxy>
#include <QNetworkReply>
#include <QUuid>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace EtcdRegistry {

namespace {

using Member = CrowdedCluster::Instance;

constexpr auto crashingService = "shop/eu/orders"_L1;
constexpr int v2TtlSeconds = 300;

enum class Hosts : quint8 { Ipv4, Ipv6, Dns };

struct CrowdedService
{
    const char *registry = nullptr;
    const char *path = nullptr;
    int count = 0;
    const char *version = "";
    Hosts hosts = Hosts::Ipv4;
};

constexpr auto crowdedServices = std::to_array<CrowdedService>({
    {"v3", "platform/auth", 3, "4.7.2"},
    {"v3", "platform/gateway", 2, "1.27.3", Hosts::Dns},
    {"v3", "platform/scheduler", 1, "0.8.0"},
    {"v3", "platform/feature-flags", 2, "3.0.1"},
    {"v3", "platform/observability/metrics-collector", 2, "2.2.0", Hosts::Ipv6},
    {"v3", "platform/observability/tracing/collector", 3, "0.96.0"},
    {"v3", "platform/observability/tracing/query", 2},
    {"v3", "shop/orders", 4, "2.14.1"},
    {"v3", "shop/cart", 3, "3.2.0"},
    {"v3", "shop/catalog", 3, "1.4.0"},
    {"v3", "shop/search", 1, "0.9.4"},
    {"v3", "shop/recommendations", 2, "9f2c4e7a1b8d3f6e5a0c9b2d7e4f1a8c3b6d5e0f"},
    {"v3", "shop/eu/orders", 2, "2.14.1"},
    {"v3", "shop/eu/ledger", 2, "1.8.0"},
    {"v3", "shop/eu/vat-invoice-rendering-and-archiving-worker-primary", 4, "1.4.0"},
    {"v3", "shop/eu/vat-invoice-rendering-and-archiving-worker-standby", 3, "1.4.0"},
    {"v3", "shop/us/orders", 2, "2.14.1"},
    {"v3", "shop/us/sales-tax", 2, "5.1.0"},
    {"v3", "warehouse/picking", 3, "7.0.2"},
    {"v3", "warehouse/packing", 3, "7.0.2"},
    {"v3", "warehouse/returns", 3, "6.3.0"},
    {"v3", "warehouse/shard-1", 1},
    {"v3", "warehouse/shard-2", 1},
    {"v3", "warehouse/shard-10", 1},
    {"v3", "status-page", 1},
    {"v2", "legacy/billing", 2, "0.12.7"},
    {"v2", "legacy/mailer", 2},
    {"v2", "legacy/image-resizer", 2, "1.0.0"},
    {"v2", "legacy/newsletter-sender", 1},
    {"v2", "shop/cart", 1, "2.9.9"},
    {"v2", "intranet", 1},
    {"kratos", "account", 5, "v2.8.0"},
    {"kratos", "checkout", 6, "v1.42.0"},
    {"kratos", "customer.loyalty.rewards.europe.calculation.service", 3, "v7.0.1", Hosts::Dns},
    {"kratos", "customer.loyalty.rewards.africa.calculation.service", 3, "v7.0.1", Hosts::Dns},
    {"kratos", "inventory", 3, "v3.0.1", Hosts::Ipv6},
    {"kratos", "monthly-report", 1, "v1.0.2"},
    {"kratos", "notification", 2},
    {"kratos", "payment.service", 4, "v1.5.0"},
    {"kratos", "pricing", 6, "v1.6.2"},
    {"kratos", "risk-scoring", 2, "4d1e8b7c2a9f6e3d0c5b8a7f4e1d2c9b6a3f0e5d"},
    {"kratos", "shipping", 3, "v2.0.0"},
    {"kratos", "订单履约服务", 2, "v1.1.0"},
    {"go-zero", "user.rpc", 3},
    {"go-zero", "coupon.rpc", 2},
    {"go-zero", "geo.rpc", 2},
    {"go-zero", "media.rpc", 2},
    {"go-zero", "review.rpc", 2},
    {"go-zero", "session.rpc", 3},
    {"go-zero", "sms.rpc", 1},
    {"go-zero", "wallet.rpc", 2},
    {"acme", "blue/ledger", 4},
    {"acme", "blue/billing", 3},
    {"acme", "blue/fraud", 2},
    {"acme", "blue/reports", 2},
    {"acme", "green/ledger", 4},
    {"acme", "green/billing", 3},
    {"acme", "green/fraud", 2},
    {"acme", "green/reports", 2},
});

QString hostOf(const CrowdedService &service, int number, int index)
{
    const QString path = QString::fromUtf8(service.path);
    if (index == 0 && (path == "shop/search"_L1 || path == "checkout"_L1 || path == "user.rpc"_L1))
        return CrowdedCluster::doomedHost;
    if (service.hosts == Hosts::Ipv6)
        return u"[2001:db8:85a3:8d3:1319:8a2e:370:%1]"_s.arg(7340 + index);
    if (service.hosts == Hosts::Dns)
        return u"application-pool-worker-%1.eu-west-1.compute.internal.example"_s.arg(index + 1);
    return u"10.4.%1.%2"_s.arg(1 + (number + index) % 3).arg(21 + (number + index) % 4);
}

QList<Member> crowdedInstances()
{
    QList<Member> instances;
    int number = 0;
    for (const CrowdedService &service : crowdedServices) {
        for (int i = 0; i < service.count; ++i) {
            Member &instance = instances.emplaceBack(
                Member{QString::fromUtf8(service.registry), QString::fromUtf8(service.path),
                       hostOf(service, number, i), 8000 + 10 * number,
                       QString::fromUtf8(service.version)});
            if (i == 3 && instance.path == "shop/orders"_L1) // a canary
                instance.version = u"2.15.0"_s;
        }
        ++number;
    }
    return instances;
}

bool changesEverySecond(const Member &instance)
{
    return instance.path == "platform/scheduler"_L1 || instance.path == "platform/feature-flags"_L1
           || instance.registry == "patroni"_L1;
}

QJsonObject nativeDocument(const Member &instance, const QString &name, const QString &address)
{
    QJsonObject document{{u"name"_s, name},
                         {u"hostname"_s, instance.host},
                         {u"port"_s, instance.port},
                         {u"host"_s, address},
                         {u"url"_s, QString("http://"_L1 + address)}};
    if (!instance.version.isEmpty())
        document.insert("version"_L1, instance.version);
    if (instance.path.startsWith("shop/"_L1))
        document.insert("zone"_L1, instance.host.endsWith(u'1') ? u"eu-1a"_s : u"eu-1b"_s);
    if (changesEverySecond(instance))
        document.insert("last_heartbeat"_L1, QDateTime::currentSecsSinceEpoch());
    if (name == "feature-flags"_L1) {
        QJsonObject flags;
        for (int i = 0; i < 290; ++i)
            flags.insert(u"experiment-%1"_s.arg(i, 3, 10, QChar(u'0')), i % 3 == 0);
        document.insert("flags"_L1, flags);
        document.insert("api_token"_L1, CrowdedCluster::secret);
    }
    if (instance.path == "shop/orders"_L1)
        document.insert("cache"_L1,
                        QJsonObject{{u"entries"_s, instance.host.endsWith(u'2') ? 1000 : 250'000},
                                    {u"policy"_s, u"lru"_s}});
    return document;
}

/// Sets key and value as the instance's framework does, without the layouts under test.
void encodeCrowded(Member &instance)
{
    const QString address = instance.host + u':' + QString::number(instance.port);
    const QString name = instance.path.section(u'/', -1);
    QJsonObject document;
    if (instance.registry == "go-zero"_L1) {
        instance.key = name + u'/' + QString::number(instance.lease);
        instance.value = address.toUtf8();
        return;
    }
    if (instance.registry == "kratos"_L1) {
        const QString id = QUuid::createUuidV5({}, address).toString(QUuid::WithoutBraces);
        instance.key = u"/microservices/%1/%2"_s.arg(name, id);
        const QString grpc = u"grpc://%1:%2"_s.arg(instance.host).arg(instance.port + 1000);
        document = {{u"id"_s, id},
                    {u"name"_s, name},
                    {u"version"_s, instance.version},
                    {u"metadata"_s, QJsonObject()},
                    {u"endpoints"_s, QJsonArray{QString("http://"_L1 + address), grpc}}};
    } else if (instance.registry == "patroni"_L1) {
        const bool isPrimary = instance.host.endsWith(u'1');
        instance.key = u"/service/%1/members/pg-%2"_s.arg(name, instance.host.right(1));
        document = {{u"conn_url"_s, u"postgres://%1/postgres"_s.arg(address)},
                    {u"api_url"_s, u"http://%1:8008/patroni"_s.arg(instance.host)},
                    {u"state"_s, isPrimary ? u"running"_s : u"streaming"_s},
                    {u"role"_s, isPrimary ? u"primary"_s : u"replica"_s},
                    {u"version"_s, instance.version},
                    {u"xlog_location"_s, QDateTime::currentSecsSinceEpoch() * 4096}};
    } else if (instance.registry == "acme"_L1) {
        instance.key = u"/acme/discovery/%1/%2"_s.arg(instance.path, address);
        document = {{u"name"_s, name}, {u"host"_s, instance.host}, {u"port"_s, instance.port}};
    } else {
        const QByteArray hash = QCryptographicHash::hash(
            u"%1-http://%2"_s.arg(name, address).toUtf8(), QCryptographicHash::Sha1);
        instance.key = u"services/%1/%2"_s.arg(instance.path, QString::fromLatin1(hash.toHex()));
        document = nativeDocument(instance, name, address);
    }
    instance.value = QJsonDocument(document).toJson(QJsonDocument::Compact);
}

QJsonObject putRequest(const Member &instance)
{
    return {{u"key"_s, QString::fromLatin1(instance.key.toUtf8().toBase64())},
            {u"value"_s, QString::fromLatin1(instance.value.toBase64())},
            {u"lease"_s, QString::number(instance.lease)}};
}

} // namespace

CrowdedCluster::CrowdedCluster(const EtcdClusterOptions &options)
    : m_etcd(options)
    , m_instances(crowdedInstances())
{
    m_network.setProxy(QNetworkProxy::NoProxy);
    m_network.setAutoDeleteReplies(true);
    m_heartbeats.callOnTimeout(&m_heartbeats, [this] { sendHeartbeats(); });
}

CrowdedCluster::~CrowdedCluster() = default;

bool CrowdedCluster::start()
{
    if (!m_etcd.start()) {
        m_error = m_etcd.error();
        return false;
    }
    if (!m_etcd.servesV2()) // etcd 3.6 and later
        m_instances.removeIf([](const Instance &each) { return each.registry == "v2"_L1; });
    m_keeper = std::make_unique<LeaseKeeper>(m_etcd.endpoints(), QSslConfiguration(), QString(),
                                             QString());
    for (Instance &instance : m_instances) {
        if (!registerInstance(instance)) {
            m_error = u"Could not register %1 in the crowded cluster"_s.arg(instance.path);
            return false;
        }
    }
    m_heartbeats.start(1s);
    return true;
}

bool CrowdedCluster::registerInstance(Instance &instance)
{
    if (instance.registry == "v2"_L1) {
        encodeCrowded(instance);
        return m_etcd.put(Api::V2, instance.key, instance.value, v2TtlSeconds);
    }
    const bool isDoomed = instance.path == crashingService || instance.host == doomedHost;
    const std::chrono::seconds ttl = instance.ttl > 0s ? instance.ttl : isDoomed ? 5s : 30s;
    const EtcdCluster::Reply grant =
        m_etcd.post(u"/v3/lease/grant"_s, {{u"TTL"_s, qint64(ttl.count())}});
    instance.lease = grant.json().value("ID"_L1).toString().toLongLong();
    if (instance.lease == 0)
        return false;
    encodeCrowded(instance);
    m_keeper->keep(instance.lease, ttl);
    return m_etcd.post(u"/v3/kv/put"_s, putRequest(instance)).status == 200;
}

/// It does not wait for responses, because a test may be waiting for one of its own.
void CrowdedCluster::sendHeartbeats()
{
    const bool isV2Due = ++m_seconds % (v2TtlSeconds / 10) == 0;
    const QUrl node = m_etcd.endpoints().constFirst();
    for (Instance &instance : m_instances) {
        if (instance.registry == "v2"_L1 && isV2Due) {
            QNetworkRequest request(node.resolved(QUrl("/v2/keys/"_L1 + instance.key)));
            request.setHeader(QNetworkRequest::ContentTypeHeader,
                              u"application/x-www-form-urlencoded"_s);
            m_network.put(request, "prevExist=true&ttl=" + QByteArray::number(v2TtlSeconds)
                                       + "&value=" + instance.value.toPercentEncoding());
        } else if (changesEverySecond(instance)) {
            encodeCrowded(instance);
            QNetworkRequest request(node.resolved(QUrl(u"/v3/kv/put"_s)));
            request.setHeader(QNetworkRequest::ContentTypeHeader, u"application/json"_s);
            m_network.post(request, QJsonDocument(putRequest(instance)).toJson());
        }
    }
}

bool CrowdedCluster::add(const Instance &instance)
{
    return registerInstance(m_instances.emplaceBack(instance));
}

void CrowdedCluster::crash(const InstanceTest &isMeant)
{
    for (Instance &instance : m_instances) {
        if (isMeant(instance)) {
            m_keeper->drop(instance.lease);
            instance.isRunning = false;
        }
    }
}

bool CrowdedCluster::restart(const InstanceTest &isMeant)
{
    return std::ranges::all_of(m_instances, [&](Instance &instance) {
        return !isMeant(instance) || std::exchange(instance.isRunning, true)
               || registerInstance(instance);
    });
}

bool CrowdedCluster::stop(const InstanceTest &isMeant)
{
    return std::ranges::all_of(m_instances, [&](Instance &instance) {
        if (!instance.isRunning || !isMeant(instance))
            return true;
        m_keeper->drop(instance.lease);
        instance.isRunning = false;
        return m_etcd.post(u"/v3/lease/revoke"_s, {{u"ID"_s, QString::number(instance.lease)}})
                   .status
               == 200;
    });
}

void CrowdedCluster::crashService()
{
    crash([](const Instance &each) { return each.path == crashingService; });
}

QString CrowdedCluster::busiestHost() const
{
    const auto weightOf = [this](const Instance &each) {
        return each.registry == "acme"_L1
                   ? std::ranges::count(m_instances, each.host, &Instance::host)
                   : 0;
    };
    return std::ranges::max_element(m_instances, {}, weightOf)->host;
}

void CrowdedCluster::killHost()
{
    crash([](const Instance &each) { return each.host == doomedHost; });
}

bool CrowdedCluster::stop(const QString &registry, const QString &path, int count)
{
    return stop([&](const Instance &each) {
        return each.registry == registry && each.path == path && count-- > 0;
    });
}

bool CrowdedCluster::causeQuestion()
{
    return stop(u"v3"_s, u"warehouse/returns"_s, 3);
}

bool CrowdedCluster::causeNote()
{
    return stop(u"kratos"_s, u"account"_s, 1);
}

bool CrowdedCluster::joinAndPause(Session &session)
{
    RegistryModel &model = session.model();
    model.join({{.name = u"orders"_s,
                 .nameSpace = u"shop"_s,
                 .hostname = u"10.9.0.5"_s,
                 .port = 8080,
                 .ttl = 2s,
                 .heartbeat = 500ms}},
               model.mainRegistry());
    InstanceId joined;
    const auto isListed = [&] {
        for (const Row &row : session.rows()) {
            if (row.ours && row.instance->hostname() == "10.9.0.5"_L1)
                joined = row.instance->id();
        }
        const QList<Registration> all = model.registrations();
        return !joined.key.isEmpty()
               && std::ranges::count(all, Registration::State::Joining, &Registration::state) == 0;
    };
    if (!eventually(isListed))
        return false;
    model.toggleBeats({joined});
    return model.isAnyBeatPaused({joined});
}

} // namespace EtcdRegistry
