// SPDX-License-Identifier: MIT
#include "model/session/ownexits.h"

#include "model/base/clusterfile.h"
#include "model/base/savefile.h"

#include <QJsonArray>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

constexpr int ownExitsVersion = 1;
constexpr qsizetype maxOwnExits = 10'000;
constexpr auto ownExitsFile = "/own-exits.json"_L1;

Result<OwnExits> readOwnExits(const QString &folder)
{
    const auto file = readClusterFile(folder + ownExitsFile, ownExitsVersion, "exits"_L1);
    if (!file)
        return file.error();
    OwnExits exits;
    for (const QJsonArray all = file->value("exits"_L1).toArray(); const auto &each : all)
        exits.insert(each[0].toString(), {each[1].toString().toLongLong(), each[2].toInteger(),
                                          each[3].toBool(), each[4].toString()});
    return exits;
}

QString addOwnExits(const QString &folder, const QList<Instance> &instances, EpochMs time,
                    bool wereHeld, const QStringList &movedTo)
{
    const QString path = folder + ownExitsFile;
    return instances.isEmpty() ? QString() : withFileLock(path, [&] {
        const auto file = readClusterFile(path, ownExitsVersion, "exits"_L1);
        if (!file)
            return file.error().detail;
        QJsonArray exits; // the latest first
        for (qsizetype i = 0; i < std::min(instances.size(), maxOwnExits); ++i) {
            QJsonArray exit{instances[i].key, QString::number(instances[i].lease), time, wereHeld};
            if (i < movedTo.size())
                exit.append(movedTo[i]);
            exits.append(exit);
        }
        const QJsonArray known = file->value("exits"_L1).toArray();
        for (qsizetype i = 0; i < known.size() && exits.size() < maxOwnExits; ++i)
            exits.append(known[i]);
        return saveFile(path, clusterFileJson(ownExitsVersion, {}, "exits"_L1, exits));
    });
}

} // namespace EtcdRegistry
