// SPDX-License-Identifier: MIT
#include "model/session/ownrecords.h"

#include "base/keyvalues.h"
#include "model/base/clusterfile.h"
#include "model/base/savefile.h"

#include <QJsonArray>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

constexpr int ownRecordsVersion = 1;
constexpr qsizetype maxOwnRecords = 10'000;

static QString ownRecordsPath(const QString &folder, QLatin1StringView list)
{
    return folder + "/own-"_L1 + list + ".json"_L1;
}

/// Each record is an array that begins with its key, its lease and its time.
/// `recordOf` returns no value for one that is to be left out.
template <typename Record, typename Parse>
static Result<QMultiHash<QString, Record>> readOwnRecords(const QString &folder,
                                                          QLatin1StringView list, Parse recordOf)
{
    const auto file = readClusterFile(ownRecordsPath(folder, list), ownRecordsVersion, list);
    if (!file)
        return file.error();
    QMultiHash<QString, Record> records;
    for (const QJsonArray all = file->value(list).toArray(); const auto &each : all) {
        std::optional<Record> record = recordOf(each);
        if (!record)
            continue;
        record->lease = each[1].toString().toLongLong();
        record->time = each[2].toInteger();
        records.insert(each[0].toString(), *record);
    }
    return records;
}

/// The latest come first.
static QString addOwnRecords(const QString &folder, QLatin1StringView list, QJsonArray records)
{
    const QString path = ownRecordsPath(folder, list);
    return records.isEmpty() ? QString() : withFileLock(path, [&] {
        const auto file = readClusterFile(path, ownRecordsVersion, list);
        if (!file)
            return file.error().detail;
        const QJsonArray known = file->value(list).toArray();
        for (qsizetype i = 0; i < known.size() && records.size() < maxOwnRecords; ++i)
            records.append(known[i]);
        return saveFile(path, clusterFileJson(ownRecordsVersion, {}, list, records));
    });
}

Result<KeyClaims> readClaims(const QString &folder)
{
    return readOwnRecords<KeyClaim>(folder, "keys"_L1, [](const QJsonValue &each) {
        return KeyClaim{.createRevision = each[3].toInteger(),
                        .kind = KeyClaim::Kind(each[4].toInt(int(KeyClaim::Kind::Released)))};
    });
}

QString addClaims(const QString &folder, const KeyClaims &keys)
{
    QJsonArray records;
    for (const auto &[key, own] : keyValues(keys))
        records.append(QJsonArray{key, QString::number(own.lease), own.time, own.createRevision,
                                  int(own.kind)});
    return addOwnRecords(folder, "keys"_L1, records);
}

static bool isAt(const QJsonObject &deletion, const ExitSite &site)
{
    const quint64 id = deletion["cluster"_L1].toString().toULongLong(nullptr, 16);
    const QStringList addresses = deletion["addresses"_L1].toVariant().toStringList();
    const auto isOfSite = [&site](const QString &each) { return site.addresses.contains(each); };
    return (id == 0 || site.clusterId == 0 || id == site.clusterId)
           && (addresses.isEmpty() || std::ranges::any_of(addresses, isOfSite));
}

Result<OwnExits> readOwnExits(const QString &folder, const ExitSite &site)
{
    const auto exitOf = [&site](const QJsonValue &each) -> std::optional<OwnExit> {
        OwnExit exit{.wasHeld = each[3].toBool(), .movedTo = each[4].toString()};
        if (!each[5].isObject())
            return exit;
        const QJsonObject deletion = each[5].toObject();
        exit.deletion = OwnExit::Deletion{deletion["api"_L1] == 2 ? Api::V2 : Api::V3,
                                          deletion["createRevision"_L1].toInteger(),
                                          deletion["ownerReturned"_L1].toBool()};
        return isAt(deletion, site) ? std::optional(exit) : std::nullopt;
    };
    return readOwnRecords<OwnExit>(folder, "exits"_L1, exitOf);
}

static QJsonObject deletionJson(const OwnExit::Deletion &deletion, qint64 lease,
                                const ExitSite &site)
{
    QJsonObject json{{u"cluster"_s, QString::number(site.clusterId, 16)},
                     {u"api"_s, deletion.api == Api::V2 ? 2 : 3},
                     {u"createRevision"_s, deletion.createRevision}};
    if (lease == 0) // a lease does not recur in another cluster, but a revision does
        json.insert("addresses"_L1, QJsonArray::fromStringList(site.addresses.values()));
    if (deletion.hasOwnerReturned)
        json.insert("ownerReturned"_L1, true);
    return json;
}

QString addOwnExits(const QString &folder, const OwnExits &exits, const ExitSite &site)
{
    QJsonArray records;
    for (auto each = exits.cbegin(); each != exits.cend() && records.size() < maxOwnRecords;
         ++each) {
        QJsonArray exit{each.key(), QString::number(each->lease), each->time, each->wasHeld,
                        each->movedTo};
        if (each->deletion)
            exit.append(deletionJson(*each->deletion, each->lease, site));
        records.append(exit);
    }
    return addOwnRecords(folder, "exits"_L1, records);
}

} // namespace EtcdRegistry
