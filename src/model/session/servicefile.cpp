// SPDX-License-Identifier: MIT
#include "model/session/servicefile.h"

#include "base/plaintext.h"
#include "layout/layouts.h"
#include "model/base/clusterfile.h"
#include "model/base/savefile.h"
#include "model/session/ownrecords.h"
#include "model/sharing/answerformat.h"

#include <QDir>
#include <QFileInfo>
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
        if ((entry.contains("minimum"_L1) && entry["minimum"_L1].toInt(-1) < 0)
            || (entry.contains("optional"_L1) && !entry["optional"_L1].isBool()))
            return failure(invalidClusterFile(
                path,
                ServiceFile::tr("%1: minimum must be a whole number, and optional true or false")
                    .arg(quotable(id.name))));
        stored.services[id] = entry;
    }
    return stored;
}

QByteArray storedServicesJson(const StoredServices &stored)
{
    QJsonArray services;
    for (const auto &[id, fields] : stored.services) {
        QJsonObject entry = fields;
        const std::array contents{"down"_L1,      "missing"_L1,   "minimum"_L1,  "optional"_L1,
                                  "dismissed"_L1, "monitored"_L1, "permanent"_L1};
        if (std::ranges::none_of(contents,
                                 [&](QLatin1StringView name) { return entry.contains(name); }))
            continue;
        entry.insert("registry"_L1, id.registry.toString());
        entry.insert("namespace"_L1, id.nameSpace);
        entry.insert("name"_L1, id.name);
        services.append(entry);
    }
    return clusterFileJson(ServiceFile::formatVersion, stored.addresses, "services"_L1, services);
}

constexpr std::array exitWords{"running"_L1, "left"_L1, "expired"_L1, "gone"_L1, "failed"_L1};

/// Undefined removes a field.
QJsonValue valueIf(bool isSet, const QJsonValue &value)
{
    return isSet ? value : QJsonValue(QJsonValue::Undefined);
}

QJsonValue shortageJson(const Shortage &shortage)
{
    const auto stampJson = [](const Stamp &stamp) {
        return QJsonArray{stamp.revision, stamp.earliest, stamp.latest};
    };
    QJsonArray instances;
    qsizetype bytes = 0;
    for (auto each = shortage.departures.rbegin();
         each != shortage.departures.rend() && bytes <= maxBytesPerOutage; ++each) {
        const PackedInstance &instance = *each->instance;
        bytes += instance.documentView().size();
        instances.prepend(
            QJsonObject{{u"key"_s, instance.key()},
                        {u"value"_s, QString::fromLatin1(instance.document().toBase64())},
                        {u"createRevision"_s, instance.createRevision},
                        {u"modRevision"_s, instance.modRevision},
                        {u"lease"_s, QString::number(instance.lease)},
                        {u"hasTtl"_s, instance.hasTtl},
                        {u"ttl"_s, inMs(instance.ttl.value_or(0ms))},
                        {u"began"_s, stampJson(each->began)},
                        {u"ended"_s, stampJson(each->ended)},
                        {u"exit"_s, exitWords.at(size_t(each->exit))},
                        {u"missingAt"_s, each->checkpoint}});
    }
    return valueIf(!instances.isEmpty(),
                   QJsonObject{{u"was"_s, shortage.expected}, {u"instances"_s, instances}});
}

/// Damaged numbers must not overflow the arithmetic on them.
qint64 storedNumber(const QJsonValue &value)
{
    return std::clamp<qint64>(value.toInteger(), -1, qint64(1) << 53);
}

/// Version 1 has one time for all instances, and not the revisions at which they went.
void completeFormerOutage(Shortage &shortage, const QJsonObject &json)
{
    const auto timeOf = [&](QLatin1StringView name) {
        return QDateTime::fromString(json[name].toString(), Qt::ISODateWithMs);
    };
    qint64 revision = 0;
    for (const Lifetime &each : std::as_const(shortage.departures))
        revision = std::max(revision, each.instance->modRevision + 1);
    for (Lifetime &each : shortage.departures) {
        each.began.revision = each.instance->createRevision;
        each.ended =
            Stamp::of(revision, {timeOf(json.contains("after"_L1) ? "after"_L1 : "since"_L1),
                                 timeOf("since"_L1)});
        each.checkpoint = revision;
    }
}

Shortage shortageFromJson(const ServiceId &id, const QJsonObject &json)
{
    const auto stampOf = [](const QJsonValue &stamp) {
        return Stamp{storedNumber(stamp[0]), storedNumber(stamp[1]), storedNumber(stamp[2])};
    };
    Shortage shortage{.expected = json["was"_L1].toInt()};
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
        if (const qint64 ttl = storedNumber(fields["ttl"_L1]); ttl > 0)
            instance.ttl = 1ms * ttl;
        const auto *const word =
            std::find(&exitWords[1], exitWords.end(), fields["exit"_L1].toString());
        const Exit exit = word == exitWords.end() ? Exit::Unknown : Exit(word - exitWords.data());
        shortage.departures.append({PackedInstancePtr(instance), stampOf(fields["began"_L1]),
                                    stampOf(fields["ended"_L1]), exit, 0,
                                    storedNumber(fields["missingAt"_L1])});
    }
    if (json.contains("since"_L1))
        completeFormerOutage(shortage, json);
    return shortage;
}

/// Up to version 2, one revision stands for all departures.
AcceptedDepartures acceptedIn(const QJsonValue &dismissed)
{
    AcceptedDepartures accepted =
        departuresFromJson(dismissed["departures"_L1]).value_or(AcceptedDepartures());
    for (const QJsonArray keys = dismissed["keys"_L1].toArray(); const auto &each : keys)
        accepted.add({.fingerprint = each.toString(),
                      .revision = std::max<qint64>(storedNumber(dismissed["revision"_L1]), 0),
                      .isApproximate = true});
    return accepted;
}

/// Returns the entries that differ, with a default value for those that are gone.
template <typename Value>
std::map<ServiceId, Value> replaceEntries(std::map<ServiceId, Value> &known,
                                          const std::map<ServiceId, Value> &current)
{
    std::map<ServiceId, Value> changes = current;
    for (const auto &entry : known)
        changes.try_emplace(entry.first);
    std::erase_if(changes, [&](const auto &entry) { return known[entry.first] == entry.second; });
    known = current;
    return changes;
}

} // namespace

ServiceFile::ServiceFile(QString folder, Access access)
    : m_folder(std::move(folder))
    , m_access(access)
    , m_timer(this)
    , m_pollTimer(this)
{
    connect(&m_pollTimer, &QTimer::timeout, this, [this] {
        // Saving replaces the file, which changes its folder.
        const QDateTime changed = QFileInfo(m_folder).lastModified();
        if (std::exchange(m_folderChanged, changed) == changed)
            return;
        if (const ServiceRecords changes = load(false); !changes.isEmpty())
            Q_EMIT loaded(changes);
    });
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
    m_loaded = {};
    if (m_access == Access::OnlyDrains) {
        Q_EMIT loaded({});
        return;
    }
    Q_EMIT loaded(load(true));
    m_pollTimer.start(1s);
}

ServiceRecords ServiceFile::load(bool withShortages)
{
    flush();
    const Result<StoredServices> stored =
        readStoredServices(findClusterFile(m_folder, m_clusterId.value_or(0), m_addresses));
    if (m_unsaved.isEmpty())
        setError(stored ? QString() : stored.error().detail);
    if (!stored)
        return {};
    ServiceRecords records;
    for (const auto &[id, entry] : stored->services) {
        if (entry["monitored"_L1].toBool() && !m_loaded.monitored.contains(id.registry))
            records.monitored += *m_loaded.monitored.insert(id.registry);
        const QJsonObject missing = entry["missing"_L1].toObject(entry["down"_L1].toObject());
        if (withShortages && !missing.isEmpty())
            records.shortages[id] = shortageFromJson(id, missing);
        records.expectations[id] = {std::max(entry["minimum"_L1].toInt(), 0),
                                    entry["optional"_L1].toBool()};
        records.expectations[id].isPattern =
            entry["optional"_L1].toBool() && entry["pattern"_L1].toBool();
        const QJsonValue dismissed = entry["dismissed"_L1];
        const QStringList permanent = entry["permanent"_L1].toVariant().toStringList();
        records.dismissals[id] = {acceptedIn(dismissed),
                                  std::max(dismissed["minimum"_L1].toInt(), 0),
                                  {permanent.begin(), permanent.end()}};
    }
    if (const Result<OwnExits> exits =
            readOwnExits(m_folder, {m_clusterId.value_or(0), m_addresses});
        !exits)
        setError(exits.error().detail);
    else if (*exits != m_loaded.ownExits.value_or(OwnExits()))
        records.ownExits = m_loaded.ownExits = *exits;
    if (const Result<KeyClaims> keys = readClaims(m_folder); !keys)
        setError(keys.error().detail);
    else if (*keys != m_loaded.claims)
        records.claims = m_loaded.claims = *keys;
    return {records.shortages,
            replaceEntries(m_loaded.expectations, records.expectations),
            replaceEntries(m_loaded.dismissals, records.dismissals),
            records.ownExits,
            records.monitored,
            records.claims};
}

void ServiceFile::store(const ServiceRecords &changes)
{
    if (m_access != Access::ReadWrite)
        return;
    for (const auto &[id, shortage] : changes.shortages)
        m_unsaved.shortages[id] = shortage;
    for (const auto &[id, expectation] : changes.expectations)
        m_unsaved.expectations[id] = expectation;
    for (const auto &[id, dismissal] : changes.dismissals)
        m_unsaved.dismissals[id] = dismissal;
    m_unsaved.monitored += changes.monitored;
    // At once, as a window may be killed. If that fails, its tests count like any other process.
    std::ignore = addClaims(m_folder, changes.claims);
    if (!m_timer.isActive())
        m_timer.start(500ms);
}

void ServiceFile::addExits(const OwnExits &exits)
{
    if (m_unsavedExits.isEmpty()) // soon, because they are questions until then
        m_timer.start(100ms);
    m_unsavedExits += exits;
}

void ServiceFile::flush()
{
    // If that fails, they stay questions.
    if (m_clusterId)
        std::ignore =
            addOwnExits(m_folder, std::exchange(m_unsavedExits, {}), {*m_clusterId, m_addresses});
    if (m_unsaved.isEmpty() || !m_clusterId)
        return;
    const QString path = findClusterFile(m_folder, *m_clusterId, m_addresses);
    setError(withFileLock(path, [&] {
        const Result<StoredServices> current = readStoredServices(path);
        if (!current)
            return current.error().detail;
        StoredServices stored = *current;
        stored.addresses += m_addresses;
        for (const auto &[id, shortage] : m_unsaved.shortages) {
            stored.services[id].remove("down"_L1);
            stored.services[id].insert("missing"_L1, shortageJson(shortage));
        }
        for (const auto &[id, expectation] : m_unsaved.expectations) {
            stored.services[id].insert("minimum"_L1,
                                       valueIf(expectation.minimum > 0, expectation.minimum));
            stored.services[id].insert("optional"_L1, valueIf(expectation.isOptional, true));
            stored.services[id].insert("pattern"_L1, valueIf(expectation.isPattern, true));
        }
        for (const auto &[id, dismissal] : m_unsaved.dismissals) {
            const QJsonObject json{{u"minimum"_s, dismissal.removedMinimum},
                                   {u"departures"_s, departuresJson(dismissal.departures)}};
            stored.services[id].insert(
                "dismissed"_L1,
                valueIf(!dismissal.departures.isEmpty() || dismissal.removedMinimum > 0, json));
            QStringList permanent = dismissal.permanentKeys.values();
            permanent.sort();
            stored.services[id].insert(
                "permanent"_L1,
                valueIf(!permanent.isEmpty(), QJsonArray::fromStringList(permanent)));
        }
        for (const RegistryId registry : std::as_const(m_unsaved.monitored))
            stored.services[{registry, {}, {}}].insert("monitored"_L1, true);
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
