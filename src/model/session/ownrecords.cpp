// SPDX-License-Identifier: MIT
#include "model/session/ownrecords.h"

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
template <typename Record>
static Result<QMultiHash<QString, Record>> readOwnRecords(const QString &folder,
                                                          QLatin1StringView list,
                                                          Record (*recordOf)(const QJsonValue &))
{
    const auto file = readClusterFile(ownRecordsPath(folder, list), ownRecordsVersion, list);
    if (!file)
        return file.error();
    QMultiHash<QString, Record> records;
    for (const QJsonArray all = file->value(list).toArray(); const auto &each : all) {
        Record &record = *records.insert(each[0].toString(), recordOf(each));
        record.lease = each[1].toString().toLongLong();
        record.time = each[2].toInteger();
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
    for (const auto &[key, own] : keys.asKeyValueRange())
        records.append(QJsonArray{key, QString::number(own.lease), own.time, own.createRevision,
                                  int(own.kind)});
    return addOwnRecords(folder, "keys"_L1, records);
}

Result<OwnExits> readOwnExits(const QString &folder)
{
    return readOwnRecords<OwnExit>(folder, "exits"_L1, [](const QJsonValue &each) {
        return OwnExit{.wasHeld = each[3].toBool(), .movedTo = each[4].toString()};
    });
}

QString addOwnExits(const QString &folder, const QList<Instance> &instances, EpochMs time,
                    bool wereHeld, const QStringList &movedTo)
{
    QJsonArray records;
    for (qsizetype i = 0; i < std::min(instances.size(), maxOwnRecords); ++i) {
        QJsonArray exit{instances[i].key, QString::number(instances[i].lease), time, wereHeld};
        if (i < movedTo.size())
            exit.append(movedTo[i]);
        records.append(exit);
    }
    return addOwnRecords(folder, "exits"_L1, records);
}

} // namespace EtcdRegistry
