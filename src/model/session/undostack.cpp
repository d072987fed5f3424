// SPDX-License-Identifier: MIT
#include "model/session/undostack.h"

#include "base/continuation.h"
#include "base/ready.h"
#include "layout/layouts.h"
#include "model/edit/edittexts.h"
#include "model/join/joinlike.h"
#include "model/rows/instancestate.h"
#include "model/session/session.h"
#include "model/session/sessionedits.h"

#include <QScopedValueRollback>

namespace EtcdRegistry {

bool UserAction::isEmpty() const
{
    return obstacle.isEmpty() && !undoAnswer && pending.isEmpty() && !batch && joined.isEmpty()
           && paused.isEmpty() && resumed.isEmpty() && left.isEmpty() && edits.isEmpty();
}

UndoStack::UndoStack(Session &session)
    : m_session(session)
{
    m_countdown.setSingleShot(true);
    m_countdown.setInterval(std::chrono::seconds(5));
    connect(&m_countdown, &QTimer::timeout, this, &UndoStack::startPendingLeaves);
}

UserActionPtr UndoStack::add(UserAction action)
{
    if (m_target)
        return m_target;
    QTimer::singleShot(0, this, &UndoStack::changed); // when the caller has filled it in
    return m_actions.emplaceBack(std::make_shared<UserAction>(std::move(action)));
}

void UndoStack::addStep(const EditStep &step)
{
    if (step.edit.action != Edit::Action::Undo) {
        const UserActionPtr action = last();
        const bool isSame = action && action->edits.value(0).startsWith(step.edit.actionId());
        (isSame ? action : add())->edits += step.edit.id;
    } else if (step.status == EditStep::Status::Done) {
        for (const UserActionPtr &action : std::as_const(m_actions))
            action->edits.removeOne(step.closes.value(0));
        if (step.arrival)
            Q_EMIT movedBack(step.arrival->instance);
    }
}

UserActionPtr UndoStack::last() const
{
    const auto found =
        std::find_if_not(m_actions.rbegin(), m_actions.rend(), std::mem_fn(&UserAction::isEmpty));
    return found == m_actions.rend() ? nullptr : *found;
}

void UndoStack::skip(const UserActionPtr &action)
{
    m_actions.removeOne(action);
    Q_EMIT changed();
}

QString UndoStack::refusal() const
{
    const UserActionPtr action = last();
    const bool writes =
        !action || action->undoShared || (!action->undoAnswer && action->pending.isEmpty());
    return writes ? m_session.accessRefusal() : QString();
}

QString UndoStack::lastTitle() const
{
    const UserActionPtr action = last();
    if (!action)
        return {};
    const RegistryTitles titles = m_session.edits().titles();
    if (action->undoAnswer) {
        if (action->answered.isEmpty())
            return tr("Accept as normal");
        return (action->setting ? tr("Monitoring (%1)") : tr("Accept as normal (%1)"))
            .arg(servicesTitle(action->answered));
    }
    if (action->movedFrom)
        return tr("address change (%1)").arg(instancesTitle({*action->movedFrom}, titles));
    if (!action->pending.isEmpty())
        return actionText(Edit::Action::Delete, instancesTitle(action->pending, titles));
    if (const qsizetype count = action->left.size() + action->edits.size(); !action->left.isEmpty())
        return actionText(
            Edit::Action::Delete,
            count > 1 ? instancesText(int(count))
                      : instancesTitle({m_session.model().instanceOf(action->left.constFirst())},
                                       titles));
    if (!action->joined.isEmpty())
        return tr("Join (%1)").arg(registrationsTitle(action->joined));
    if (!action->paused.isEmpty())
        return tr("Pause heartbeat (%1)").arg(registrationsTitle(action->paused));
    if (!action->resumed.isEmpty())
        return tr("Resume heartbeat (%1)").arg(registrationsTitle(action->resumed));
    return editsTitle(action->edits);
}

/// Several are only counted, because the title is needed after every update.
QString UndoStack::registrationsTitle(const QList<qint64> &ids) const
{
    if (ids.size() == 1) {
        const QList<Registration> all = m_session.model().registrations();
        if (const auto found = std::ranges::find(all, ids.constFirst(), &Registration::id);
            found != all.end())
            return instancesTitle({m_session.model().instanceOf(*found)},
                                  m_session.edits().titles());
    }
    return instancesText(int(ids.size()));
}

QString UndoStack::editsTitle(const QStringList &ids) const
{
    const Edits &edits = m_session.edits().editor().edits();
    const auto edit = std::ranges::find(edits.rbegin(), edits.rend(), ids.value(0), &Edit::id);
    if (edit == edits.rend())
        return {};
    const QString instances = ids.size() == 1
                                  ? instancesTitle({edit->instance}, m_session.edits().titles())
                                  : instancesText(int(ids.size()));
    if (edit->isDeparture())
        return tr("address change (%1)").arg(instances);
    switch (edit->action) {
    case Edit::Action::Delete:
        return actionText(edit->action, instances);
    case Edit::Action::Weight:
        return tr("Set weight (%1)").arg(instances);
    case Edit::Action::Drain:
        return tr("Drain (%1)").arg(instances);
    case Edit::Action::Undrain:
        return tr("Undrain (%1)").arg(instances);
    default:
        return tr("Edit (%1)").arg(instances);
    }
}

QString UndoStack::servicesTitle(const QList<ServiceId> &services) const
{
    return services.size() == 1 ? m_session.edits().titles().placeAndName(services.constFirst())
                                : tr("%L1 services").arg(services.size());
}

void UndoStack::undo()
{
    if (const UserActionPtr action = last(); action && !m_isUndoing)
        undo(action, Consent::Ordinary);
}

void UndoStack::undo(const UserActionPtr &action, Consent consent)
{
    m_isUndoing = !action->batch.isNull();
    if (action->batch) {
        action->batch->stop();
        connect(action->batch.data(), &QObject::destroyed, this,
                [=, this] { undo(action, consent); });
    } else if (action->undoAnswer) {
        undoAnswer(action, consent);
    } else if (!action->pending.isEmpty() || action->isEmpty()) {
        finish(action, tr("Cancelled. Nothing was changed."));
        Q_EMIT pendingLeavesChanged();
    } else if (!action->obstacle.isEmpty()) {
        Q_EMIT refused(action, action->obstacle);
    } else if (const auto allowed = m_session.writeGuard().check(Consent::Production); !allowed) {
        Q_EMIT refused(action, allowed.error().message());
    } else if (!action->left.isEmpty()) { // first, so that a move leaves no gap
        undoLeave(action, consent);
    } else if (!action->joined.isEmpty()) {
        undoJoin(action, consent);
    } else if (!action->edits.isEmpty()) {
        undoEdits(action);
    } else {
        undoHeartbeats(action);
    }
}

/// Undoing an acceptance or "comes and goes" can only bring alarms back. Any other setting may have
/// replaced one that raises fewer.
void UndoStack::undoAnswer(const UserActionPtr &action, Consent consent)
{
    if (consent == Consent::Ordinary && action->setting && !action->setting->isOptional) {
        Q_EMIT consentNeeded(
            action,
            tr("Restore the previous monitoring of %1 on %2?")
                .arg(servicesTitle(action->answered), m_session.writeGuard().title()),
            {.warnings = {
                 action->setting->minimum > 0
                     ? tr("This takes back the minimum of %L1, so an outage may no longer raise an "
                          "alarm.")
                           .arg(action->setting->minimum)
                     : tr("With the previous setting, an outage may no longer raise an alarm.")}});
        return;
    }
    const auto conclude = [this, action](const Result<void> &reverted) {
        m_isUndoing = false;
        if (!reverted)
            return Q_EMIT refused(action, reverted.error().message());
        skip(action);
        action->undoAnswer();
        Q_EMIT undone(action->undoShared ? tr("Undid the last change to monitoring, for everyone.")
                                         : tr("Undid the last change to monitoring."));
    };
    if (!action->undoShared)
        return conclude({});
    WriteGuard &guard = m_session.writeGuard();
    if (consent < guard.requiredConsent() && !guard.isReadOnly())
        return Q_EMIT consentNeeded(action,
                                    tr("Take back the answer for %1 on %2, for everyone?")
                                        .arg(servicesTitle(action->answered), guard.title()),
                                    {});
    const Result<void> allowed = guard.check(consent);
    m_isUndoing = true;
    (allowed ? action->undoShared() : ready(allowed)) | then(this, conclude);
}

void UndoStack::undoHeartbeats(const UserActionPtr &action)
{
    Registry &registry = m_session.registry();
    const bool resumes = !action->paused.isEmpty();
    QList<Instance> instances;
    for (const auto all = m_session.model().registrations(); const Registration &each : all) {
        if ((resumes ? action->paused : action->resumed).contains(each.id)) {
            resumes ? registry.resume(each.id) : registry.pause(each.id);
            instances += m_session.model().instanceOf(each);
        }
    }
    if (instances.isEmpty())
        Q_EMIT refused(action, tr("This app no longer keeps that registration alive."));
    else
        finish(action,
               (resumes ? tr("Resumed the heartbeat of %1.") : tr("Paused the heartbeat of %1."))
                   .arg(instancesTitle(instances, m_session.edits().titles())));
}

void UndoStack::undoJoin(const UserActionPtr &action, Consent consent)
{
    QList<Instance> instances;
    for (const auto all = m_session.model().registrations(); const Registration &each : all) {
        if (action->joined.contains(each.id))
            instances += m_session.model().instanceOf(each);
    }
    const QString title = instancesTitle(instances, m_session.edits().titles());
    if (instances.isEmpty()) {
        Q_EMIT refused(action, tr("This app no longer keeps that registration alive."));
    } else if (consent < m_session.writeGuard().requiredConsent()) {
        Q_EMIT consentNeeded(
            action, tr("Deregister %1 from %2?").arg(title, m_session.writeGuard().title()),
            m_session.edits().leavePlan(instances));
    } else {
        const QScopedValueRollback unrecorded(m_target, std::make_shared<UserAction>());
        follow(action, m_session.model().leave(instances, consent), [=, this] {
            if (!action->movedFrom)
                return finish(action, tr("Undid Join: %1 left.").arg(title));
            finish(action,
                   tr("Undid the address change: restored %1.")
                       .arg(instancesTitle({*action->movedFrom}, m_session.edits().titles())));
            Q_EMIT movedBack(*action->movedFrom);
        });
    }
}

/// One registration at a time, as they may be in different registries.
void UndoStack::undoLeave(const UserActionPtr &action, Consent consent)
{
    if (consent < m_session.writeGuard().requiredConsent()) {
        const QString question = action->movedFrom
                                     ? tr("Undo the address change, and register %1 on %2 again?")
                                     : tr("Register %1 on %2 again?");
        QList<Instance> instances;
        for (const Registration &each : std::as_const(action->left))
            instances += m_session.model().instanceOf(each);
        Q_EMIT consentNeeded(action,
                             question.arg(instancesTitle(instances, m_session.edits().titles()),
                                          m_session.writeGuard().title()),
                             {});
        return;
    }
    const Registration before = action->left.constFirst();
    const RegistryId registry = idOf(before).registry;
    Service service = before.service;
    service.whenThere = WhenThere::Refuse;
    service.restores = true; // another client may have registered the key meanwhile
    if (const auto record = layoutOf(registry).encode(service);
        !record || record->key != before.key || record->value != before.document) {
        service.key = before.key;
        service.document = before.document;
    }
    const QScopedValueRollback unrecorded(m_target, std::make_shared<UserAction>());
    Batch *batch =
        m_session.model().join({service}, registry, RegistryModel::Upkeep::Heartbeats, consent);
    follow(action, batch, [=, this, result = m_target] {
        if (result->joined.isEmpty()) {
            Q_EMIT refused(action, tr("Another client has registered that key meanwhile."));
            return;
        }
        const qint64 id = result->joined.constFirst();
        if (before.state == Registration::State::Paused)
            m_session.registry().pause(id);
        for (const UserActionPtr &each : std::as_const(m_actions)) {
            for (QList<qint64> *ids : {&each->joined, &each->paused, &each->resumed})
                std::replace(ids->begin(), ids->end(), before.id, id);
        }
        action->left.removeFirst();
        action->isEmpty() ? finish(action, tr("Undid Leave.")) : undo(action, consent);
    });
}

void UndoStack::undoEdits(const UserActionPtr &action)
{
    const Edits edits = m_session.edits().editor().edits();
    const auto edit = std::ranges::find(edits, action->edits.constLast(), &Edit::id);
    if (edit == edits.end())
        Q_EMIT refused(action, tr("The previous value is no longer stored."));
    else
        Q_EMIT planNeeded(action, *edit);
}

void UndoStack::follow(const UserActionPtr &action, Batch *batch, const std::function<void()> &next)
{
    m_isUndoing = true;
    connect(batch, &Batch::finished, this, [this, next] {
        m_isUndoing = false;
        next();
    });
    connect(batch, &Batch::failed, this, [this, action](const Error &error) {
        m_isUndoing = false;
        Q_EMIT refused(action, error.message());
    });
}

void UndoStack::finish(const UserActionPtr &action, const QString &message)
{
    skip(action);
    Q_EMIT undone(message);
}

void UndoStack::leaveSoon(const QList<Instance> &instances, Consent consent)
{
    add({.pending = instances, .consent = consent});
    holdCountdown(m_isCountdownHeld);
    Q_EMIT pendingLeavesChanged();
}

void UndoStack::holdCountdown(bool isHeld)
{
    m_isCountdownHeld = isHeld;
    isHeld ? m_countdown.stop() : m_countdown.start();
}

Batch *UndoStack::move(const Instance &from, const Service &service, Consent consent)
{
    if (const Instance to = plannedInstance(service, from.registry);
        m_session.edits().isKeyTaken(to)) {
        const Error taken{.code = Error::Code::InvalidArgument, .detail = takenKeyText(to)};
        return new Batch(
            1, [taken](int) { return ready(Result<void>(taken)); }, this);
    }
    const UserActionPtr action = add({.movedFrom = from});
    const QScopedValueRollback inPlace(m_target, action);
    Batch *batch = m_session.model().join({service}, from.registry,
                                          RegistryModel::Upkeep::Heartbeats, consent);
    connect(batch, &Batch::finished, this, [=, this] {
        if (action->joined.isEmpty() || m_isUndoing)
            return;
        const QScopedValueRollback sameAction(m_target, action);
        Q_EMIT leaveStarted(m_session.model().leave({from}, consent), {from}, consent);
    });
    return batch;
}

QList<Instance> UndoStack::pendingLeaves() const
{
    QList<Instance> instances;
    for (const UserActionPtr &action : m_actions)
        instances += action->pending;
    return instances;
}

void UndoStack::startPendingLeaves()
{
    for (const UserActionPtr &action : std::as_const(m_actions)) {
        if (const QList<Instance> instances = std::exchange(action->pending, {});
            !instances.isEmpty()) {
            const QScopedValueRollback inPlace(m_target, action);
            Q_EMIT leaveStarted(m_session.model().leave(instances, action->consent), instances,
                                action->consent);
        }
    }
}

void UndoStack::cancelPendingLeaves()
{
    m_actions.removeIf([](const UserActionPtr &action) { return !action->pending.isEmpty(); });
    Q_EMIT pendingLeavesChanged();
    Q_EMIT changed();
}

} // namespace EtcdRegistry
