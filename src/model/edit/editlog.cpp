// SPDX-License-Identifier: MIT
#include "model/edit/editlog.h"

#include "etcd/gatewayjson.h"
#include "layout/editrules.h"
#include "model/base/clusterfile.h"
#include "model/base/savefile.h"

#include <QCoreApplication>
#include <QDir>
#include <QJsonArray>
#include <QJsonDocument>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

namespace {

struct EditLogText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::EditLog)
};

// In the order of the enumerations. Files have these words: never change one.
const QStringList &editActionWords()
{
    static const QStringList words{u"edit"_s,    u"weight"_s, u"drain"_s,
                                   u"undrain"_s, u"delete"_s, u"undo"_s};
    return words;
}

const QStringList &editStateWords()
{
    static const QStringList words{u"pending"_s, u"done"_s, u"closed"_s, u"overwritten"_s};
    return words;
}

QJsonValue base64Json(const std::optional<QByteArray> &bytes)
{
    return bytes ? QJsonValue(QString::fromLatin1(bytes->toBase64())) : QJsonValue();
}

std::optional<QByteArray> base64Bytes(const QJsonValue &json)
{
    if (!json.isString())
        return {};
    return QByteArray::fromBase64(json.toString().toLatin1());
}

/// Keys are stored as bytes, because they need not be UTF-8.
QJsonObject editJson(const Edit &edit)
{
    const Instance &instance = edit.instance;
    return {{u"id"_s, edit.id},
            {u"action"_s, actionWord(edit.action)},
            {u"state"_s, editStateWords().at(int(edit.state))},
            {u"time"_s, edit.time.toString(Qt::ISODateWithMs)},
            {u"drain"_s, edit.isDrain},
            {u"key"_s, base64Json(GatewayJson::bytesOf(edit.key))},
            {u"before"_s, base64Json(edit.before)},
            {u"after"_s, base64Json(edit.after)},
            {u"expires"_s, edit.expires.toString(Qt::ISODateWithMs)},
            {u"instance"_s, QJsonObject{{u"registry"_s, instance.registry.toString()},
                                        {u"key"_s, base64Json(GatewayJson::bytesOf(instance.key))},
                                        {u"value"_s, base64Json(instance.document)},
                                        {u"siblings"_s, QString::fromUtf8(instance.siblings)},
                                        {u"createRevision"_s, instance.createRevision},
                                        {u"lease"_s, QString::number(instance.lease)},
                                        {u"hasTtl"_s, instance.hasTtl}}}};
}

std::optional<Edit> editFromJson(const QJsonObject &json)
{
    const QJsonObject fields = json["instance"_L1].toObject();
    const RegistryId registry = RegistryId::fromString(fields["registry"_L1].toString());
    const qsizetype action = editActionWords().indexOf(json["action"_L1].toString());
    const qsizetype state = editStateWords().indexOf(json["state"_L1].toString());
    const auto key = base64Bytes(json["key"_L1]), instanceKey = base64Bytes(fields["key"_L1]),
               value = base64Bytes(fields["value"_L1]);
    if (registry.isNull() || action < 0 || state < 0 || !key || !instanceKey || !value)
        return {};
    Instance instance = withValue({.key = GatewayJson::keyFrom(*instanceKey),
                                   .api = registry.api(),
                                   .createRevision = fields["createRevision"_L1].toInteger(),
                                   .lease = fields["lease"_L1].toString().toLongLong(),
                                   .hasTtl = fields["hasTtl"_L1].toBool(),
                                   .registry = registry,
                                   .siblings = fields["siblings"_L1].toString().toUtf8()},
                                  *value);
    instance.registry = registry; // even if its layout file is missing at present
    return Edit{.id = json["id"_L1].toString(),
                .action = Edit::Action(action),
                .state = Edit::State(state),
                .time = QDateTime::fromString(json["time"_L1].toString(), Qt::ISODateWithMs),
                .instance = instance,
                .key = GatewayJson::keyFrom(*key),
                .before = base64Bytes(json["before"_L1]),
                .after = base64Bytes(json["after"_L1]),
                .expires = QDateTime::fromString(json["expires"_L1].toString(), Qt::ISODateWithMs),
                .isDrain = json["drain"_L1].toBool()};
}

void pruneEdits(Edits &edits)
{
    constexpr qsizetype bytesPerEdit = 500;
    const QDateTime oldest = QDateTime::currentDateTimeUtc().addDays(-EditLog::maxDays);
    qsizetype bytes = 0;
    std::ranges::reverse(edits);
    edits.removeIf([&](const Edit &edit) {
        if (edit.isOpenDrain())
            return false;
        bytes += bytesPerEdit + 3 * edit.instance.document.size();
        return edit.time < oldest || bytes > EditLog::maxBytes;
    });
    std::ranges::reverse(edits);
}

std::pair<QDateTime, qint64> stampOf(const QString &path)
{
    const QFileInfo file(path);
    return {file.lastModified(), file.size()};
}

} // namespace

QString actionWord(Edit::Action action)
{
    return editActionWords().at(int(action));
}

EditLog::EditLog(QString folder, quint64 clusterId, QSet<QString> addresses)
    : m_folder(std::move(folder))
    , m_clusterId(clusterId)
    , m_addresses(std::move(addresses))
{}

QString EditLog::path() const
{
    return findClusterFile(m_folder, m_clusterId, m_addresses);
}

Result<void> EditLog::load(const QString &path)
{
    const auto failure = [&path](const QString &reason) {
        return Error{
            .code = Error::Code::InvalidArgument,
            .detail = EditLogText::tr("The stored edits and drains in %1 can't be read: %2. "
                                      "Repair the file if you can: without it, instances that are "
                                      "drained now may not be restorable. Otherwise move it away.")
                          .arg(QDir::toNativeSeparators(path), reason)};
    };
    const auto stamp = stampOf(path);
    const Result<QJsonObject> root = readClusterFile(path, formatVersion, "edits"_L1);
    if (!root)
        return failure(root.error().detail);
    Edits edits;
    const QJsonArray all = root->value("edits"_L1).toArray();
    for (const auto &each : all) {
        const std::optional<Edit> edit = editFromJson(each.toObject());
        if (!edit)
            return failure(EditLogText::tr("entry %1 is invalid").arg(edits.size() + 1));
        edits.append(*edit);
    }
    m_edits = edits;
    m_storedAddresses = addressesIn(*root);
    m_loadedPath = path;
    m_loadedStamp = stamp;
    return {};
}

Result<Edits> EditLog::read()
{
    const bool isCurrent = m_loadedStamp.first.isValid() && stampOf(m_loadedPath) == m_loadedStamp;
    if (m_folder.isEmpty() || isCurrent)
        return m_edits;
    const Result<void> loaded = load(path());
    return loaded ? Result<Edits>(m_edits) : loaded.error();
}

Result<Edits> EditLog::change(const std::function<void(Edits &)> &change)
{
    if (m_folder.isEmpty()) {
        change(m_edits);
        pruneEdits(m_edits);
        return m_edits;
    }
    const QString file = path();
    const QString error = withFileLock(file, [&] {
        if (const Result<void> loaded = load(file); !loaded)
            return loaded.error().detail;
        m_loadedStamp = {};
        change(m_edits);
        pruneEdits(m_edits);
        QJsonArray all;
        for (const Edit &edit : std::as_const(m_edits))
            all.append(editJson(edit));
        return saveFile(
            file, clusterFileJson(formatVersion, m_storedAddresses + m_addresses, "edits"_L1, all));
    });
    if (!error.isEmpty())
        return Error{.code = Error::Code::InvalidArgument, .detail = error};
    return m_edits;
}

} // namespace EtcdRegistry
