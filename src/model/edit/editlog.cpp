// SPDX-License-Identifier: MIT
#include "model/edit/editlog.h"

#include "etcd/gatewayjson.h"
#include "layout/editrules.h"
#include "model/base/clusterfile.h"
#include "model/base/savefile.h"

#include <QCoreApplication>
#include <QFileInfo>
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
            {u"term"_s, edit.term},
            {u"revision"_s, edit.revision},
            {u"digests"_s, edit.digests.join(u' ')},
            {u"instance"_s, QJsonObject{{u"registry"_s, instance.registry.toString()},
                                        {u"key"_s, base64Json(GatewayJson::bytesOf(instance.key))},
                                        {u"value"_s, base64Json(instance.document)},
                                        {u"siblings"_s, QString::fromUtf8(instance.siblings)},
                                        {u"createRevision"_s, instance.createRevision},
                                        {u"modRevision"_s, instance.modRevision},
                                        {u"lease"_s, QString::number(instance.lease)},
                                        {u"hasTtl"_s, instance.hasTtl}}}};
}

/// Reads what editJson() writes. It accepts no other spelling and has no defaults, because a guess
/// would be written to etcd: a missing lease, for example, would restore a key that never expires.
class EditReader
{
public:
    EditReader(QJsonObject json, int version)
        : m_json(std::move(json))
        , m_version(version)
    {}

    QLatin1StringView invalidField() const { return m_invalidField; } ///< the first one

    std::optional<Edit> read()
    {
        Edit edit{.id = text(m_json, "id"_L1),
                  .action = Edit::Action(choice("action"_L1, editActionWords())),
                  .state = Edit::State(choice("state"_L1, editStateWords())),
                  .time = time("time"_L1),
                  .instance = instance(field(m_json, "instance"_L1, QJsonValue::Object).toObject()),
                  .key = GatewayJson::keyFrom(bytes(m_json, "key"_L1)),
                  .before = bytesOrNull("before"_L1),
                  .after = bytesOrNull("after"_L1),
                  .expires =
                      text(m_json, "expires"_L1).isEmpty() ? QDateTime() : time("expires"_L1),
                  .isDrain = field(m_json, "drain"_L1, QJsonValue::Bool).toBool()};
        if (m_version >= 2) {
            edit.term = counter(m_json, "term"_L1);
            edit.revision = counter(m_json, "revision"_L1);
            edit.digests = text(m_json, "digests"_L1).split(u' ', Qt::SkipEmptyParts);
            edit.instance.modRevision = counter(m_json["instance"_L1].toObject(), "modRevision"_L1);
        }
        require(!edit.id.isEmpty(), "id"_L1);
        require(!edit.key.isEmpty() && !edit.instance.key.isEmpty(), "key"_L1);
        return m_invalidField.isEmpty() ? std::optional(edit) : std::nullopt;
    }

private:
    void require(bool isValid, QLatin1StringView name)
    {
        if (!isValid && m_invalidField.isEmpty())
            m_invalidField = name;
    }

    QJsonValue field(const QJsonObject &object, QLatin1StringView name, QJsonValue::Type type)
    {
        require(object[name].type() == type, name);
        return object[name];
    }

    QString text(const QJsonObject &object, QLatin1StringView name)
    {
        return field(object, name, QJsonValue::String).toString();
    }

    qint64 counter(const QJsonObject &object, QLatin1StringView name)
    {
        const qint64 number = object[name].toInteger(-1);
        require(number >= 0, name);
        return number;
    }

    QByteArray bytes(const QJsonObject &object, QLatin1StringView name)
    {
        const QByteArray encoded = text(object, name).toLatin1();
        QByteArray decoded = QByteArray::fromBase64(encoded);
        require(decoded.toBase64() == encoded, name);
        return decoded;
    }

    std::optional<QByteArray> bytesOrNull(QLatin1StringView name)
    {
        return m_json[name].isNull() ? std::nullopt : std::optional(bytes(m_json, name));
    }

    qsizetype choice(QLatin1StringView name, const QStringList &words)
    {
        const qsizetype index = words.indexOf(text(m_json, name));
        require(index >= 0, name);
        return std::max<qsizetype>(index, 0);
    }

    QDateTime time(QLatin1StringView name)
    {
        QDateTime parsed = QDateTime::fromString(text(m_json, name), Qt::ISODateWithMs);
        require(parsed.isValid(), name);
        return parsed;
    }

    Instance instance(const QJsonObject &json)
    {
        const RegistryId registry = RegistryId::fromString(text(json, "registry"_L1));
        require(!registry.isNull(), "registry"_L1);
        bool isLease = false;
        const Instance stored{.key = GatewayJson::keyFrom(bytes(json, "key"_L1)),
                              .api = registry.api(),
                              .createRevision = counter(json, "createRevision"_L1),
                              .lease = text(json, "lease"_L1).toLongLong(&isLease),
                              .hasTtl = field(json, "hasTtl"_L1, QJsonValue::Bool).toBool(),
                              .registry = registry,
                              .siblings = text(json, "siblings"_L1).toUtf8()};
        require(isLease, "lease"_L1);
        const QByteArray value = bytes(json, "value"_L1);
        if (!m_invalidField.isEmpty())
            return {};
        Instance decoded = withValue(stored, value);
        decoded.registry = registry; // even if its layout file is missing at present
        return decoded;
    }

    const QJsonObject m_json;
    const int m_version;
    QLatin1StringView m_invalidField;
};

void pruneEdits(Edits &edits)
{
    constexpr qsizetype bytesPerEdit = 500;
    const QDateTime oldest = QDateTime::currentDateTimeUtc().addDays(-EditLog::maxDays);
    qsizetype bytes = 0;
    std::ranges::reverse(edits);
    edits.removeIf([&](const Edit &edit) {
        if (edit.isOpenDrain())
            return false;
        bytes += bytesPerEdit + 3 * edit.instance.document.size() + edit.digests.join(u' ').size();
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
    const auto failure = [](Error error) {
        error.detail = EditLogText::tr("%1 The file stores this cluster's edits and drains. Repair "
                                       "it if you can: without it, instances that are drained now "
                                       "may not be restorable. Otherwise move it away.")
                           .arg(error.detail);
        return error;
    };
    const auto stamp = stampOf(path);
    const Result<QJsonObject> root = readClusterFile(path, formatVersion, "edits"_L1);
    if (!root)
        return failure(root.error());
    Edits edits;
    const QJsonArray all = root->value("edits"_L1).toArray();
    for (const auto &each : all) {
        EditReader reader(each.toObject(), root->value("version"_L1).toInt());
        const std::optional<Edit> edit = reader.read();
        if (!edit) {
            return failure(invalidClusterFile(
                path, EditLogText::tr("the field \"%1\" of entry %2 is missing or invalid")
                          .arg(reader.invalidField(), QString::number(edits.size() + 1))));
        }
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
    const QMutexLocker lock(&m_mutex);
    const bool isCurrent = m_loadedStamp.first.isValid() && stampOf(m_loadedPath) == m_loadedStamp;
    if (m_folder.isEmpty() || isCurrent)
        return m_edits;
    const Result<void> loaded = load(path());
    return loaded ? Result<Edits>(m_edits) : loaded.error();
}

Result<Edits> EditLog::change(const std::function<void(Edits &)> &change)
{
    const QMutexLocker lock(&m_mutex);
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
