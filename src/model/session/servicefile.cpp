// SPDX-License-Identifier: MIT
#include "model/session/servicefile.h"

#include "base/userfile.h"
#include "layout/layouts.h"
#include "model/base/savefile.h"

#include <QCryptographicHash>
#include <QDir>
#include <QJsonArray>
#include <QJsonDocument>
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
    const auto failure = [&path](const QString &reason) {
        return Error{.code = Error::Code::InvalidArgument,
                     .detail =
                         ServiceFile::tr("Down services and minimums are not loaded or saved, "
                                         "because %1 can't be read: %2. Fix or remove the file.")
                             .arg(QDir::toNativeSeparators(path), reason)};
    };
    if (!QFile::exists(path))
        return StoredServices();
    const Result<QByteArray> text = readUserFile(path, FileKind::Services);
    if (!text) {
        return Error{.code = Error::Code::InvalidArgument,
                     .detail =
                         ServiceFile::tr("Down services and minimums are not loaded or saved. "
                                         "%1 Fix or remove the file.")
                             .arg(text.error().detail)};
    }
    QJsonParseError error;
    const QJsonObject root = QJsonDocument::fromJson(*text, &error).object();
    if (error.error != QJsonParseError::NoError)
        return failure(ServiceFile::tr("%1 at byte %2").arg(error.errorString()).arg(error.offset));
    if (root["version"_L1].toInt() > ServiceFile::formatVersion)
        return failure(ServiceFile::tr("a newer release wrote it"));
    if (root["version"_L1].toInt() < 1 || !root["services"_L1].isArray())
        return failure(ServiceFile::tr("it has no version or no list of services"));
    StoredServices stored;
    const QJsonArray addresses = root["addresses"_L1].toArray(),
                     services = root["services"_L1].toArray();
    for (const auto &address : addresses)
        stored.addresses.insert(address.toString());
    for (const auto &each : services) {
        const QJsonObject entry = each.toObject();
        const ServiceId id{RegistryId::fromString(entry["registry"_L1].toString()),
                           entry["namespace"_L1].toString(), entry["name"_L1].toString()};
        if (id.registry.isNull())
            return failure(ServiceFile::tr("a service has no valid registry"));
        stored.services[id] = entry;
    }
    return stored;
}

QStringList sortedAddresses(const QSet<QString> &addresses)
{
    QStringList list = addresses.values();
    list.sort();
    return list;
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
    return QJsonDocument(QJsonObject{{u"version"_s, ServiceFile::formatVersion},
                                     {u"addresses"_s, QJsonArray::fromStringList(
                                                          sortedAddresses(stored.addresses))},
                                     {u"services"_s, services}})
        .toJson();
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
    return QJsonObject{{u"since"_s, outage.since.toString(Qt::ISODateWithMs)},
                       {u"was"_s, outage.was},
                       {u"instances"_s, instances}};
}

Outage outageFromJson(const ServiceId &id, const QJsonObject &json)
{
    Outage outage{.since = QDateTime::fromString(json["since"_L1].toString(), Qt::ISODateWithMs),
                  .was = json["was"_L1].toInt()};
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

/// The file that has one of the addresses; else an unreadable one, which may; else a new one.
QString ServiceFile::findFile() const
{
    const QDir folder(m_folder);
    const QByteArray hash = QCryptographicHash::hash(
        sortedAddresses(m_addresses).join(u',').toUtf8(), QCryptographicHash::Sha1);
    QString path = folder.filePath(
        u"%1-%2.json"_s.arg(m_clusterId, QLatin1StringView(hash.toHex().first(12))));
    if (QFile::exists(path))
        return path;
    const QStringList names = folder.entryList({m_clusterId + "-*.json"_L1}, QDir::Files);
    for (const QString &name : names) {
        const Result<StoredServices> stored = readStoredServices(folder.filePath(name));
        if (!stored)
            path = folder.filePath(name);
        else if (stored->addresses.intersects(m_addresses))
            return folder.filePath(name);
    }
    return path;
}

void ServiceFile::open(const ClusterIdentity &cluster, const ConnectionString &connection)
{
    flush();
    m_clusterId = QString::number(cluster.id, 16);
    m_addresses = cluster.addressesVia(connection);
    ServiceRecords records;
    const Result<StoredServices> stored = readStoredServices(findFile());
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
    if (m_unsaved.isEmpty() || m_clusterId.isEmpty())
        return;
    const QString path = findFile();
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
