// SPDX-License-Identifier: MIT
#include "referencecluster.h"

#include "leasekeeper.h"

#include <QCryptographicHash>
#include <QJsonArray>
#include <QJsonDocument>
#include <QUuid>

#include <algorithm>
#include <array>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

constexpr std::array<QLatin1StringView, ReferenceCluster::servicesPerLayout> referenceServices{
    "account"_L1, "cart"_L1, "catalog"_L1, "mail"_L1, "orders"_L1, "payment"_L1};

/// Sets key and value as the instance's framework does, without the layouts under test.
static void encodeAsItsFramework(ReferenceCluster::Instance &instance)
{
    const QString address = instance.host + u':' + QString::number(instance.port);
    const QString url = "http://"_L1 + address;
    const QString zone = !instance.zone.isEmpty() ? instance.zone
                         : instance.port % 2 == 0 ? u"eu-1"_s
                                                  : u"eu-2"_s;
    if (instance.layout == "go-zero"_L1) {
        instance.key = instance.service + u'/' + QString::number(instance.lease);
        instance.value = address.toUtf8();
        return;
    }
    QJsonObject document{{u"name"_s, instance.service}, {u"version"_s, u"v1.4.2"_s}};
    if (instance.layout == "kratos"_L1) {
        const QString id = QUuid::createUuidV5({}, address).toString(QUuid::WithoutBraces);
        instance.key = u"/microservices/%1/%2"_s.arg(instance.service, id);
        document.insert("id"_L1, id);
        document.insert("metadata"_L1, QJsonObject{{u"zone"_s, zone}});
        document.insert("endpoints"_L1, QJsonArray{QString("grpc://"_L1 + address), url});
    } else {
        const QByteArray hash = QCryptographicHash::hash(
            QString(instance.service + u'-' + url).toUtf8(), QCryptographicHash::Sha1);
        instance.key = u"services/%1/%2"_s.arg(instance.service, QString::fromLatin1(hash.toHex()));
        document.insert("zone"_L1, zone);
        document.insert("hostname"_L1, instance.host);
        document.insert("port"_L1, instance.port);
        document.insert("host"_L1, address);
        document.insert("url"_L1, url);
    }
    instance.value = QJsonDocument(document).toJson(QJsonDocument::Compact);
}

ReferenceCluster::ReferenceCluster(const EtcdClusterOptions::PeerRoute &peerRoute)
    : m_etcd({.members = 3,
              .v2 = false,
              .tls = true,
              .arguments = {u"--bcrypt-cost=4"_s}, // the default takes 80 ms per authentication
              .program = newestEtcd(),
              .peerRoute = peerRoute})
{}

ReferenceCluster::~ReferenceCluster() = default;

bool ReferenceCluster::start(const std::function<void(Instance &)> &place)
{
    if (!m_etcd.start())
        m_error = m_etcd.error();
    else if (!createUser())
        m_error = u"Could not enable authentication on the reference cluster"_s;
    else if (!populate(place))
        m_error = u"Could not write the keys of the reference cluster"_s;
    return m_error.isEmpty();
}

bool ReferenceCluster::createUser()
{
    using Access = EtcdCluster::Access;
    return m_etcd.enableAuth(Api::V3, user, password) && m_etcd.permit(Access::Read, {})
           && m_etcd.permit(Access::ReadWrite, u"/microservices/"_s)
           && std::ranges::all_of(referenceServices, [this](const QString &service) {
                  return m_etcd.permit(Access::ReadWrite, service + ".rpc/"_L1);
              });
}

bool ReferenceCluster::populate(const std::function<void(Instance &)> &place)
{
    m_keeper = std::make_unique<LeaseKeeper>(
        m_etcd.endpoints(), m_etcd.certificates().clientConfiguration(), user, password);
    int port = 9000;
    for (const QString &layout : {u"native"_s, u"kratos"_s, u"go-zero"_s}) {
        const QString suffix = layout == "go-zero"_L1 ? u".rpc"_s : QString();
        for (const QLatin1StringView service : referenceServices) {
            for (int i = 0; i < instancesPerService; ++i) {
                m_instances.append({.layout = layout, .service = service + suffix, .port = port++});
                if (place)
                    place(m_instances.last());
                if (!restartInstance(m_instances.size() - 1))
                    return false;
            }
        }
    }
    return m_etcd.put(Api::V3, u"/config/shop/features"_s, R"({"checkout":true})")
           && m_etcd.put(Api::V3, u"/registry/pods/default/web"_s, "k8s\0\n\t\xff"_ba)
           && m_etcd.put(Api::V3, u"locks/migration"_s, {})
           && m_etcd.put(Api::V3, u"schema-version"_s, "42");
}

QString ReferenceCluster::connectionString(const QString &suffix) const
{
    return m_etcd.connectionString(suffix).insert("https://"_L1.size(),
                                                  u"%1:%2@"_s.arg(user, password));
}

int ReferenceCluster::killLeader()
{
    const int leader = m_etcd.waitForLeader();
    return leader >= 0 && m_etcd.kill(leader) && m_etcd.waitForLeader(leader) >= 0 ? leader : -1;
}

void ReferenceCluster::crashInstance(qsizetype index)
{
    m_keeper->drop(m_instances.at(index).lease);
}

bool ReferenceCluster::stopInstance(qsizetype index)
{
    crashInstance(index);
    const QJsonObject lease{{u"ID"_s, QString::number(m_instances.at(index).lease)}};
    return m_etcd.post(u"/v3/lease/revoke"_s, lease).status == 200;
}

bool ReferenceCluster::restartInstance(qsizetype index, std::chrono::seconds ttl)
{
    crashInstance(index);
    const QJsonValue lease =
        m_etcd.post(u"/v3/lease/grant"_s, {{u"TTL"_s, qint64(ttl.count())}}).json().value("ID"_L1);
    if (!lease.isString())
        return false;
    Instance &instance = m_instances[index];
    instance.lease = lease.toString().toLongLong();
    encodeAsItsFramework(instance);
    m_keeper->keep(instance.lease, ttl);
    const QJsonObject put{{u"key"_s, QString::fromLatin1(instance.key.toUtf8().toBase64())},
                          {u"value"_s, QString::fromLatin1(instance.value.toBase64())},
                          {u"lease"_s, lease}};
    return m_etcd.post(u"/v3/kv/put"_s, put).status == 200;
}

} // namespace EtcdRegistry
