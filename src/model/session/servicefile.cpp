// SPDX-License-Identifier: MIT
#include "model/session/servicefile.h"

#include "layout/layouts.h"
#include "model/base/clusterfile.h"
#include "model/base/savefile.h"

#include <QDir>
#include <QJsonArray>
#include <QJsonObject>
#include <QStandardPaths>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr qsizetype maxBytesPerOutage = 1 << 20; ///< of documents; the last one is always stored

/// The entries of a file stay JSON, so that saving keeps all that it does not change.
struct StoredServices
{
    QSet<QString> addresses;
    std::map<ServiceId, QJsonObject> services;
};

Result<StoredServices> readStoredServices(const QString &path)
{
    const auto failure = [](Error error) {
        error.detail = ServiceFile::tr("%1 Down services and minimums are not loaded or saved. Fix "
                                       "or remove the file.")
                           .arg(error.detail);
        return error;
    };
    const Result<QJsonObject> root =
        readClusterFile(path, ServiceFile::formatVersion, "services"_L1);
    if (!root)
        return failure(root.error());
    StoredServices stored{.addresses = addressesIn(*root)};
    const QJsonArray services = root->value("services"_L1).toArray();
    for (const auto &each : services) {
        const QJsonObject entry = each.toObject();
        const ServiceId id{RegistryId::fromString(entry["registry"_L1].toString()),
                           entry["namespace"_L1].toString(), entry["name"_L1].toString()};
        if (id.registry.isNull())
            return failure(
                invalidClusterFile(path, ServiceFile::tr("a service has no valid registry")));
        stored.services[id] = entry;
    }
    return stored;
}

QByteArray storedServicesJson(const StoredServices &stored)
{
    QJsonArray services;
    for (const auto &[id, fields] : stored.services) {
        QJsonObject entry = fields;
        if (!entry.contains("down"_L1) && !entry.contains("minimum"_L1))
            continue;
        entry.insert("registry"_L1, id.registry.toString());
        entry.insert("namespace"_L1, id.nameSpace);
        entry.insert("name"_L1, id.name);
        services.append(entry);
    }
    return clusterFileJson(ServiceFile::formatVersion, stored.addresses, "services"_L1, services);
}

/// Undefined, which removes the field, if there is no outage.
QJsonValue outageJson(const Outage &outage)
{
    if (!outage.since.isValid())
        return QJsonValue::Undefined;
    QJsonArray instances;
    qsizetype bytes = 0;
    for (const InstancePtr &each : outage.instances) {
        if (bytes > maxBytesPerOutage)
            break;
        bytes += each->document.size();
        instances.append(QJsonObject{{u"key"_s, each->key},
                                     {u"value"_s, QString::fromLatin1(each->document.toBase64())},
                                     {u"createRevision"_s, each->createRevision},
                                     {u"modRevision"_s, each->modRevision},
                                     {u"lease"_s, QString::number(each->lease)},
                                     {u"hasTtl"_s, each->hasTtl}});
    }
    QJsonObject json{{u"since"_s, outage.since.toString(Qt::ISODateWithMs)},
                     {u"was"_s, outage.was},
                     {u"instances"_s, instances}};
    if (outage.unobserved)
        json.insert("after"_L1, outage.unobserved->earliest.toString(Qt::ISODateWithMs));
    return json;
}

Outage outageFromJson(const ServiceId &id, const QJsonObject &json)
{
    Outage outage{.since = QDateTime::fromString(json["since"_L1].toString(), Qt::ISODateWithMs),
                  .was = json["was"_L1].toInt()};
    if (const QJsonValue after = json["after"_L1]; after.isString())
        outage.unobserved =
            TimeBounds{QDateTime::fromString(after.toString(), Qt::ISODateWithMs), outage.since};
    const QJsonArray instances = json["instances"_L1].toArray();
    for (const auto &each : instances) {
        const QJsonObject fields = each.toObject();
        const Entry entry{.key = fields["key"_L1].toString(),
                          .value = QByteArray::fromBase64(fields["value"_L1].toString().toLatin1()),
                          .createRevision = fields["createRevision"_L1].toInteger(),
                          .modRevision = fields["modRevision"_L1].toInteger(),
                          .lease = fields["lease"_L1].toString().toLongLong(),
                          .hasTtl = fields["hasTtl"_L1].toBool()};
        Instance instance = layoutOf(id.registry).decode(entry, id.registry.api(), {});
        // The layout file may have changed since.
        instance.registry = id.registry;
        instance.nameSpace = id.nameSpace;
        instance.service = id.name;
        outage.instances.append(std::make_shared<const Instance>(std::move(instance)));
    }
    return outage;
}

} // namespace

ServiceFile::ServiceFile(QString folder, Access access)
    : m_folder(std::move(folder))
    , m_access(access)
    , m_timer(this)
{
    m_timer.setSingleShot(true);
    connect(&m_timer, &QTimer::timeout, this, &ServiceFile::flush);
}

ServiceFile::~ServiceFile()
{
    flush();
}

QString ServiceFile::defaultFolder()
{
    return QStandardPaths::writableLocation(QStandardPaths::GenericDataLocation)
           + "/etcd-registry-browser/services"_L1;
}

void ServiceFile::open(const ClusterIdentity &cluster, const ConnectionString &connection)
{
    flush();
    m_clusterId = cluster.id;
    m_addresses = cluster.addressesVia(connection);
    ServiceRecords records;
    const Result<StoredServices> stored =
        readStoredServices(findClusterFile(m_folder, *m_clusterId, m_addresses));
    setError(stored ? QString() : stored.error().detail);
    if (stored) {
        for (const auto &[id, entry] : stored->services) {
            if (const Outage outage = outageFromJson(id, entry["down"_L1].toObject());
                outage.since.isValid())
                records.outages[id] = outage;
            if (const int minimum = entry["minimum"_L1].toInt(); minimum > 0)
                records.minimums[id] = minimum;
        }
    }
    Q_EMIT loaded(records);
    flush();
}

void ServiceFile::store(const ServiceRecords &changes)
{
    if (m_access == Access::ReadOnly)
        return;
    for (const auto &[id, outage] : changes.outages)
        m_unsaved.outages[id] = outage;
    for (const auto &[id, minimum] : changes.minimums)
        m_unsaved.minimums[id] = minimum;
    if (!m_timer.isActive())
        m_timer.start(500ms);
}

void ServiceFile::flush()
{
    if (m_unsaved.isEmpty() || !m_clusterId)
        return;
    const QString path = findClusterFile(m_folder, *m_clusterId, m_addresses);
    setError(withFileLock(path, [&] {
        const Result<StoredServices> current = readStoredServices(path);
        if (!current)
            return current.error().detail;
        StoredServices stored = *current;
        stored.addresses += m_addresses;
        for (const auto &[id, outage] : m_unsaved.outages)
            stored.services[id].insert("down"_L1, outageJson(outage));
        for (const auto &[id, minimum] : m_unsaved.minimums)
            stored.services[id].insert("minimum"_L1, minimum > 0
                                                         ? QJsonValue(minimum)
                                                         : QJsonValue(QJsonValue::Undefined));
        return saveFile(path, storedServicesJson(stored));
    }));
    if (m_error.isEmpty())
        m_unsaved = {};
    else
        m_timer.start(10s);
}

void ServiceFile::setError(const QString &error)
{
    if (std::exchange(m_error, error) != error)
        Q_EMIT errorChanged(error);
}

} // namespace EtcdRegistry
