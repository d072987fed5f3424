// SPDX-License-Identifier: MIT
#include "model/session/previousregistrations.h"

#include "base/continuation.h"
#include "base/keyvalues.h"
#include "base/plaintext.h"
#include "layout/layouts.h"
#include "model/base/clusterfile.h"
#include "model/base/savefile.h"
#include "model/session/batch.h"
#include "model/session/clusteridentity.h"
#include "model/session/session.h"
#include "model/session/sessionedits.h"

#include <QHash>
#include <QJsonArray>
#include <QUuid>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

namespace {

constexpr int previousVersion = 1;
constexpr auto previousList = "registrations"_L1;

QString previousPath(const QString &folder, const ConnectionString &connection)
{
    const QString name = addressKey(connection) + u'/' + connection.nameSpace;
    return u"%1/registrations/%2.json"_s.arg(
        folder, QUuid::createUuidV5(QUuid(), name).toString(QUuid::Id128));
}

QJsonObject previousRecord(const Registration &registration, const QString &owner)
{
    const Service &service = registration.service;
    return {{u"owner"_s, owner},
            {u"registry"_s, idOf(registration).registry.toString()},
            {u"name"_s, service.name},
            {u"namespace"_s, service.nameSpace},
            {u"key"_s, registration.key},
            {u"value"_s, QString::fromUtf8(registration.document)},
            {u"lease"_s, QString::number(registration.lease)},
            {u"createRevision"_s, registration.createRevision},
            {u"ttlMs"_s, qint64(service.ttl.count())},
            {u"heartbeatMs"_s, qint64(service.heartbeat.count())},
            {u"rejoins"_s, service.whenTaken == Service::WhenTaken::Rejoin}};
}

Service previousService(const QJsonObject &record)
{
    using enum Service::WhenTaken;
    return {.name = record["name"_L1].toString(),
            .nameSpace = record["namespace"_L1].toString(),
            .document = record["value"_L1].toString().toUtf8(),
            .ttl = std::chrono::milliseconds(record["ttlMs"_L1].toInteger()),
            .heartbeat = std::chrono::milliseconds(record["heartbeatMs"_L1].toInteger()),
            .whenTaken = record["rejoins"_L1].toBool() ? Rejoin : LetGo,
            .whenThere = WhenThere::Refuse,
            .key = record["key"_L1].toString(),
            .restores = true};
}

RegistryId previousRegistry(const QJsonObject &record)
{
    return RegistryId::fromString(record["registry"_L1].toString());
}

Instance previousInstance(const QJsonObject &record)
{
    const Service service = previousService(record);
    const RegistryId registry = previousRegistry(record);
    return layoutOf(registry).decode({.key = service.key, .value = service.document},
                                     registry.api(), {});
}

void addPrevious(QMap<QString, QJsonObject> &records, const QJsonObject &record)
{
    records.insert(record["registry"_L1].toString() + u' ' + record["key"_L1].toString(), record);
}

} // namespace

PreviousRegistrations::PreviousRegistrations(Session &session, const QString &servicesFolder,
                                             QObject *parent)
    : QObject(parent)
    , m_session(session)
    , m_path(previousPath(servicesFolder, session.connection()))
    , m_owner(QUuid::createUuid().toString())
    , m_running(m_path + m_owner)
{
    connect(&session, &Session::guardsChanged, this, &PreviousRegistrations::changed);
    connect(&session.model(), &RegistryModel::registrationsChanged, this,
            &PreviousRegistrations::update);
    connect(&session.model(), &RegistryModel::leaving, this, [this] {
        update();
        m_stored.clear(); // so that they stay in the file when they leave with the session
    });
    const auto readEnded = [this]() -> Result<Records> {
        const Result<Records> all = read();
        if (!all)
            return all;
        Records ended;
        QHash<QUuid, bool> hasEnded;
        for (const QJsonObject &record : *all) {
            const QUuid owner(record["owner"_L1].toString());
            if (!hasEnded.contains(owner))
                hasEnded.insert(owner, QLockFile(m_path + owner.toString()).tryLock(0));
            if (hasEnded.value(owner))
                addPrevious(ended, record);
        }
        return ended;
    };
    m_worker.run(readEnded) | then(this, [this](const Result<Records> &ended) {
        if (ended)
            m_offered = *ended;
        else
            m_error = ended.error().detail;
        Q_EMIT changed();
    });
}

PreviousRegistrations::~PreviousRegistrations()
{
    blockSignals(true);
    update(); // the session reports changes with a delay
}

Result<PreviousRegistrations::Records> PreviousRegistrations::read() const
{
    const auto withAdvice = [](Error error) {
        error.detail =
            tr("%1 Fix or delete the file to keep your test registrations.").arg(error.detail);
        return error;
    };
    const Result<QJsonObject> file = readClusterFile(m_path, previousVersion, previousList);
    if (!file)
        return withAdvice(file.error());
    Records records;
    for (const QJsonArray all = file->value(previousList).toArray(); const auto &each : all) {
        const QJsonObject record = each.toObject();
        if (previousRegistry(record).isNull() || record["key"_L1].toString().isEmpty()
            || !record["ttlMs"_L1].isDouble())
            return withAdvice(
                invalidClusterFile(m_path, tr("an entry has no registry, key or TTL")));
        addPrevious(records, record);
    }
    return records;
}

void PreviousRegistrations::update()
{
    using enum Registration::State;
    Records current;
    for (const auto all = m_session.model().registrations(); const Registration &each : all) {
        if (each.state != Joining && each.state != Leaving
            && (!each.service.restores || each.service.whenThere == WhenThere::Refuse))
            addPrevious(current, previousRecord(each, m_owner));
    }
    if (current == m_stored)
        return;
    write(std::exchange(m_stored, current), current);
    m_offered.removeIf([this](Records::iterator each) { return m_stored.contains(each.key()); });
    Q_EMIT changed();
}

/// Other sessions share the file, so their records are kept.
void PreviousRegistrations::write(const Records &removed, const Records &added)
{
    const auto merge = [this, removed, added]() -> QString {
        const Result<Records> known = read();
        if (!known)
            return known.error().detail;
        if (!m_running.isLocked())
            m_running.tryLock(0);
        QJsonArray records;
        for (const auto &[id, record] : keyValues(*known)) {
            if (removed.value(id) != record && !added.contains(id))
                records.append(record);
        }
        for (const QJsonObject &record : added)
            records.append(record);
        return saveFile(m_path, clusterFileJson(previousVersion, {}, previousList, records));
    };
    const auto report = [this](const QString &error) {
        if (!error.isEmpty()) {
            m_error = error;
            Q_EMIT changed();
        }
    };
    m_worker.run([this, merge] { return withFileLock(m_path, merge); }) | then(this, report);
}

QString PreviousRegistrations::names() const
{
    constexpr qsizetype maxNames = 3;
    constexpr qsizetype maxLength = 60;
    QStringList names;
    for (const QJsonObject &record : m_offered) {
        if (names.size() == maxNames)
            return tr("%1 and %2 more")
                .arg(names.join(tr(", ")), QString::number(m_offered.size() - maxNames));
        const Instance instance = previousInstance(record);
        names += plainText(u"%1 %2"_s.arg(instance.service, instance.host).simplified(), maxLength);
    }
    return names.join(tr(", "));
}

QString PreviousRegistrations::text() const
{
    if (!isOffering())
        return m_error;
    return tr("Your previous test registrations: %1. %2")
        .arg(names(), m_session.isReadOnly() ? m_session.accessRefusal() : m_error)
        .trimmed();
}

void PreviousRegistrations::restore(Consent consent)
{
    UndoStack &undoStack = m_session.edits().undoStack();
    const auto finish = [this, all = undoStack.add()](UserAction &one) {
        all->joined += std::exchange(one, {}).joined; // so that one Undo takes back all
        if (--m_joining > 0)
            return;
        update();
        Q_EMIT changed();
    };
    m_error.clear();
    for (const QJsonObject &record : std::as_const(m_offered)) {
        Service service = previousService(record);
        const KeyClaim earlier{record["lease"_L1].toString().toLongLong(),
                               record["createRevision"_L1].toInteger()};
        if (const std::optional<Row> row = m_session.model().row(previousInstance(record));
            row && row->instance->document() == service.document && earlier.covers(*row->instance))
            service.abandonedRevision = row->instance->modRevision;
        const Batch *batch = m_session.model().join({service}, previousRegistry(record),
                                                    RegistryModel::Upkeep::Heartbeats, consent);
        const UserActionPtr action = undoStack.last();
        ++m_joining;
        connect(batch, &Batch::finished, this, [=, this] {
            if (action->joined.isEmpty())
                m_error = tr("%1 was skipped, because its key is registered already.")
                              .arg(plainLine(service.name));
            finish(*action);
        });
        connect(batch, &Batch::failed, this, [=, this](const Error &error) {
            m_error = tr("Could not register %1. %2").arg(plainLine(service.name), error.message());
            finish(*action);
        });
    }
    Q_EMIT changed();
}

void PreviousRegistrations::forget()
{
    if (isOffering())
        write(std::exchange(m_offered, {}), {});
    m_error.clear();
    Q_EMIT changed();
}

} // namespace EtcdRegistry
