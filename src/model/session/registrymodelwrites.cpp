// SPDX-License-Identifier: MIT
// The members of RegistryModel that change the cluster.
#include "base/continuation.h"
#include "base/ready.h"
#include "holding/registrationtexts.h"
#include "layout/editrules.h"
#include "model/edit/deregistration.h"
#include "model/join/joinlike.h"
#include "model/session/batch.h"
#include "model/session/registrylist.h"
#include "model/session/registrymodel.h"
#include "model/session/sessionedits.h"
#include "model/sharing/testmarker.h"

namespace EtcdRegistry {

namespace {

template <typename T>
Result<void> withoutValue(const Result<T> &result)
{
    return result ? Result<void>() : Result<void>(result.error());
}

bool hasLeftKeyAlone(const Registration &joined)
{
    return !joined.isHeld();
}

bool hasLeftKeyAlone(const Registry::WrittenOnce &written)
{
    return written.skipped != nullptr;
}

/// `earlier`: our registrations before the action.
void recordJoin(UserAction &action, const Registration &joined, const QList<Registration> &earlier)
{
    if (joined.service.restores && joined.found) // the key was left to its owner
        return;
    action.joined += joined.id;
    if (joined.found || std::ranges::count(earlier, joined.id, &Registration::id) > 0)
        action.obstacle = RegistryModel::tr("Join replaced an existing registration.");
}

void recordJoin(UserAction &action, const Registry::WrittenOnce &, const QList<Registration> &)
{
    action.obstacle = RegistryModel::tr(
        "The instance was registered without heartbeats. To remove it, select it and press Leave.");
}

/// The record of a deletion, for the value that a heartbeat may have written since it was made.
Edit withDeleted(const Edit &planned, const Instance &deleted)
{
    Edit record = newEdit(planned.action, deleted);
    record.id = planned.id;
    record.time = planned.time;
    return record;
}

/// Ends once the registry is listed or has failed, so that a join after it is seen as an event.
QFuture<void> showAndList(RegistryList &registries, RegistryId registry)
{
    const bool wasComplete = registries.isComplete(); // else the wait could be long
    registries.offer(registry); // so that no choice is stored where none is needed
    registries.setShown(registry, true);
    const auto listed = std::make_shared<QPromise<void>>();
    listed->start();
    auto *waiter = new QObject(&registries);
    const auto check = [=, &registries] {
        if (!wasComplete || registries.isComplete()) {
            listed->finish();
            waiter->deleteLater();
        }
    };
    QObject::connect(&registries, &RegistryList::changed, waiter, check);
    check();
    return listed->future();
}

} // namespace

void RegistryModel::setTestMarker(TestMarker &marker)
{
    m_testMarker = &marker;
    connect(&marker, &TestMarker::failed, this, [this](const QString &warning, bool isShared) {
        if (isShared)
            Q_EMIT notMarkedAsTest(warning);
    });
}

QString RegistryModel::layoutRefusal(RegistryId registry) const
{
    return editRefusal(registry.isNull() ? RegistryId(Api::V3, m_client.connection().layout)
                                         : registry);
}

QString RegistryModel::writeRefusal(RegistryId registry) const
{
    return m_writeGuard.refusal(layoutRefusal(registry));
}

void RegistryModel::toggleBeats(const QList<InstanceId> &ids)
{
    m_writeGuard.announceWrite();
    if (m_writeGuard.isReadOnly())
        return;
    const bool isPaused = isAnyBeatPaused(ids);
    const QSet<InstanceId> wanted(ids.begin(), ids.end());
    const UserActionPtr action = m_edits->undoStack().add();
    for (const auto all = registrations(); const Registration &each : all) {
        if (wanted.contains(idOf(each))
            && (each.state == Registration::State::Paused) == isPaused) {
            isPaused ? m_client.resume(each.id) : m_client.pause(each.id);
            (isPaused ? action->resumed : action->paused) += each.id;
        }
    }
}

Batch *RegistryModel::join(QList<Service> services, RegistryId registry, Upkeep upkeep,
                           Consent consent)
{
    const bool isOwn = registry.isNull() || registry == m_registries.own();
    for (Service &service : services) {
        service.yieldsToOwner = true;
        if (!isOwn)
            assignRegistry(service, registry);
    }
    Registry &client = isOwn ? m_client : m_client.beside(connectionOf(registry));
    const UserActionPtr action = m_edits->undoStack().add();
    const auto write = [=, this, &client, earlier = m_client.registrations()](int i) {
        if (const Result<void> allowed = m_writeGuard.check(consent, layoutRefusal(registry));
            !allowed)
            return ready(allowed);
        const std::optional<Row> owner =
            services[i].whenThere != WhenThere::Refuse
                ? row(plannedInstance(services[i], isOwn ? m_registries.own() : registry))
                : std::nullopt;
        // A key that is taken over continues its owner's life, whose end must not be excused.
        Service service = services[i];
        service.isTest =
            (upkeep == Upkeep::Heartbeats || !service.isPermanent) && (!owner || owner->isTest);
        const EpochMs sent = QDateTime::currentMSecsSinceEpoch();
        const auto report = [=, this, name = services[i].name](const auto &written) {
            // v2 shows no end of the owner's process.
            if (written && owner && owner->instance->lease != 0 && !hasLeftKeyAlone(*written))
                Q_EMIT ended(owner->instance->key(), OwnExit::of(*owner->instance, sent));
            if (written)
                recordJoin(*action, *written, earlier);
            if (written && written->takenLease != 0)
                Q_EMIT tookOver(takenLeaseText(name, written->takenLease));
            return withoutValue(written);
        };
        if (upkeep == Upkeep::Heartbeats)
            return client.join(service) | then(this, report);
        return client.write(service)
               | then(this, [=, this](const Result<Registry::WrittenOnce> &written) {
                     if (written)
                         m_testMarker->markWritten(service, *written);
                     return report(written);
                 });
    };
    const auto step = [=, this](int i) {
        if (registry.isNull() || m_registries.isShown(registry)
            || !m_writeGuard.check(consent, layoutRefusal(registry)))
            return write(i);
        return showAndList(m_registries, registry) | then(this, [write, i] { return write(i); });
    };
    action->batch = new Batch(int(services.size()), step, this);
    return action->batch;
}

Batch *RegistryModel::leave(const QList<Instance> &instances, Consent consent)
{
    struct Deletions
    {
        Edits records;
        qsizetype done = 0;
        qsizetype uncertain = 0;
    };
    const auto deletions = std::make_shared<Deletions>();
    const UserActionPtr action = m_edits->undoStack().add();
    QHash<InstanceId, Registration> ours;
    for (const auto all = registrations(); const Registration &each : all)
        ours.insert(idOf(each), each);
    const auto remove = [this, consent, deletions, action, ours](const Instance &instance) {
        if (const Result<void> allowed =
                m_writeGuard.check(consent, layoutRefusal(instance.registry));
            !allowed)
            return ready(allowed);
        if (ours.contains(instance.id())) // its heartbeat stops even if the deletion fails
            action->left += ours.value(instance.id());
        const bool isOthers = !m_registered.contains(instance.id());
        const EpochMs sent = QDateTime::currentMSecsSinceEpoch();
        return deregister(m_client, instance)
               | then(this, [this, deletions, action, isOthers, sent,
                             id = instance.id()](const Result<std::optional<Instance>> &removed) {
                     if (isOthers && removed && *removed)
                         Q_EMIT ended(id.key, OwnExit::of(**removed, sent));
                     Edits &records = deletions->records;
                     if (records.value(deletions->done).instance.id()
                         != id) // one of our registrations
                         return withoutValue(removed);
                     if (removed ? removed->has_value() : removed.error().retryable())
                         action->edits += records.at(deletions->done).id;
                     if (!removed) {
                         deletions->uncertain = removed.error().retryable() ? 1 : 0;
                     } else if (*removed) {
                         Edit &record = records[deletions->done++];
                         record = withDeleted(record, **removed);
                     } else { // it had gone already
                         records.move(deletions->done, records.size() - 1);
                     }
                     return withoutValue(removed);
                 });
    };
    const auto step = [this, instances, consent, remove, deletions](int i) {
        if (i > 0 || !m_writeGuard.check(consent))
            return remove(instances[i]);
        QList<Instance> others = instances;
        others.removeIf([this](const Instance &each) { return m_registered.contains(each.id()); });
        const QString actionId = newActionId();
        for (const Instance &each : std::as_const(others)) {
            if (writeRefusal(each.registry).isEmpty())
                deletions->records += newEdit(Edit::Action::Delete, each, actionId);
        }
        if (deletions->records.isEmpty())
            return remove(instances[i]);
        return m_edits->editor().record(deletions->records)
               | then(this, [this, remove, first = instances[i]](const Result<void> &stored) {
                     if (!stored)
                         Q_EMIT cannotUndo(stored.error().message());
                     return remove(first);
                 });
    };
    const auto settle = [this, deletions] {
        if (!deletions->records.isEmpty())
            m_edits->editor().settle(deletions->records, deletions->done, deletions->uncertain);
    };
    auto *batch = new Batch(int(instances.size()), step, this);
    action->batch = batch;
    connect(batch, &Batch::finished, this, settle);
    connect(batch, &Batch::failed, this, settle);
    return batch;
}

void RegistryModel::leaveAll()
{
    Q_EMIT leaving();
    m_writeGuard.announceWrite();
    if (m_writeGuard.isReadOnly())
        return QTimer::singleShot(0, this, &RegistryModel::leftAll);
    m_client.shutDownFully() | then(this, [this](const QList<Registration> &notLeft) {
        if (notLeft.isEmpty()) {
            Q_EMIT leftAll();
            return;
        }
        QStringList names;
        for (const Registration &registration : notLeft)
            names.append(registration.service.name);
        names.removeDuplicates();
        const std::optional<Error> &error = notLeft.first().lastError;
        Q_EMIT leavingFailed(
            tr("%1 could not leave. %2 Remaining registrations will expire after their TTL.")
                .arg(names.join(tr(", ")),
                     error ? error->message() : tr("The request timed out.")));
    });
}

} // namespace EtcdRegistry
