// SPDX-License-Identifier: MIT
#include "model/base/clusterfile.h"

#include "base/json.h"
#include "base/userfile.h"

#include <QCoreApplication>
#include <QCryptographicHash>
#include <QDir>
#include <QJsonArray>
#include <QJsonDocument>

#include <limits>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

struct ClusterFileText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::ClusterFile)
};

static QStringList sortedAddresses(const QSet<QString> &addresses)
{
    QStringList list = addresses.values();
    list.sort();
    return list;
}

QString findClusterFile(const QString &folder, quint64 clusterId, const QSet<QString> &addresses)
{
    return findClusterFile(folder, clusterId, addresses, ".json"_L1, [](const QString &path) {
        const Result<QJsonObject> file =
            readClusterFile(path, std::numeric_limits<int>::max(), "addresses"_L1);
        return file ? std::optional(addressesIn(*file)) : std::nullopt;
    });
}

QString
findClusterFile(const QString &folder, quint64 clusterId, const QSet<QString> &addresses,
                QLatin1StringView suffix,
                const std::function<std::optional<QSet<QString>>(const QString &path)> &addressesOf)
{
    const QDir directory(folder);
    const QString id = QString::number(clusterId, 16);
    const QByteArray hash = QCryptographicHash::hash(sortedAddresses(addresses).join(u',').toUtf8(),
                                                     QCryptographicHash::Sha1);
    QString path =
        directory.filePath(u"%1-%2%3"_s.arg(id, QLatin1StringView(hash.toHex().first(12)), suffix));
    if (QFile::exists(path))
        return path;
    const QStringList names = directory.entryList({id + "-*"_L1 + suffix}, QDir::Files);
    for (const QString &name : names) {
        const std::optional<QSet<QString>> known = addressesOf(directory.filePath(name));
        if (!known)
            path = directory.filePath(name);
        else if (known->intersects(addresses))
            return directory.filePath(name);
    }
    return path;
}

Error invalidClusterFile(const QString &path, const QString &reason)
{
    return {
        .code = Error::Code::InvalidArgument,
        .detail =
            ClusterFileText::tr("Can't read %1: %2.").arg(QDir::toNativeSeparators(path), reason)};
}

Result<QJsonObject> readClusterFile(const QString &path, int maxVersion, QLatin1StringView list)
{
    const auto failure = [&path](const QString &reason) {
        return invalidClusterFile(path, reason);
    };
    if (!QFile::exists(path))
        return QJsonObject();
    const Result<QByteArray> text = readUserFile(path, FileKind::Services);
    if (!text)
        return text.error();
    QJsonParseError error;
    const QJsonObject root = QJsonDocument::fromJson(*text, &error).object();
    if (error.error != QJsonParseError::NoError) {
        const auto [line, column] =
            Json::position(*text, std::min<qsizetype>(error.offset, text->size()));
        return failure(
            ClusterFileText::tr("invalid JSON at line %1, column %2 (%3)")
                .arg(QString::number(line), QString::number(column), error.errorString()));
    }
    if (root["version"_L1].toInt() > maxVersion)
        return failure(ClusterFileText::tr("a newer release wrote it"));
    if (root["version"_L1].toInt() < 1 || !root[list].isArray())
        return failure(ClusterFileText::tr("it has no version or no list of %1").arg(list));
    return root;
}

QSet<QString> addressesIn(const QJsonObject &file)
{
    QSet<QString> addresses;
    const QJsonArray all = file["addresses"_L1].toArray();
    for (const auto &address : all)
        addresses.insert(address.toString());
    return addresses;
}

QByteArray clusterFileJson(int version, const QSet<QString> &addresses, QLatin1StringView list,
                           const QJsonArray &entries)
{
    return QJsonDocument(
               QJsonObject{{u"version"_s, version},
                           {u"addresses"_s, QJsonArray::fromStringList(sortedAddresses(addresses))},
                           {list, entries}})
        .toJson();
}

} // namespace EtcdRegistry
