// SPDX-License-Identifier: MIT
#include "model/edit/editor.h"

#include "cluster/connection.h"
#include "cluster/deniedkeys.h"
#include "layout/layouts.h"
#include "model/edit/edittexts.h"
#include "registryaccess.h"

#include <algorithm>

namespace EtcdRegistry {

namespace {

/// A prefix that covers the instance's whole service, with its siblings.
QString servicePrefixOf(const Instance &instance)
{
    const QString prefix = layoutOf(instance.registry).prefix(instance.nameSpace, instance.service);
    return !prefix.isEmpty() && instance.key.startsWith(prefix)
               ? prefix
               : instance.key.first(instance.key.lastIndexOf(u'/') + 1);
}

Result<EditSurvey> withListings(EditSurvey survey, const QList<RegistryId> &registries,
                                const QList<Result<Listing>> &listings)
{
    for (qsizetype i = 0; i < listings.size(); ++i) {
        const Result<Listing> &listing = listings[i];
        if (!listing)
            return listing.error();
        if (const std::optional<Error> &noLeader = listing->noLeader) // it may be out of date
            return *noLeader;
        const RegistryId registry = registries[i];
        for (const Entry &entry : listing->entries)
            survey.entries.insert({registry, entry.key}, entry);
        const QList<Instance> instances =
            layoutOf(registry).decodeAll(listing->entries, registry.api(), listing->observed);
        for (const Instance &instance : instances)
            survey.instances.insert(instance.id(), instance);
    }
    return survey;
}

void failPlanned(EditPlan &plan, const QString &message, const std::optional<Error> &error = {})
{
    for (EditStep &step : plan.steps) {
        if (step.status == EditStep::Status::Planned) {
            step.status = EditStep::Status::Failed;
            step.message = message;
            step.error = error;
        }
    }
}

} // namespace

struct Editor::Run
{
    EditPlan plan;
    Consent consent = Consent::Ordinary;
    qsizetype next = 0;
    QString uncertain{}; ///< the ID of an edit whose write had no response
    QPromise<EditPlan> promise{};
};

Editor::Editor(Registry &registry, WriteGuard &guard)
    : m_registry(registry)
    , m_guard(guard)
{}

void Editor::setLog(std::shared_ptr<EditLog> log)
{
    m_log = std::move(log);
    setEdits({});
}

QFuture<Result<void>> Editor::useLog(const std::function<Result<Edits>(EditLog &)> &use)
{
    const auto work = [log = m_log, use]() -> Result<Edits> {
        if (log)
            return use(*log);
        return Error{.code = Error::Code::InvalidArgument,
                     .detail = tr("The cluster has not been identified yet. Try again.")};
    };
    return m_worker.run(work) | then(this, [this](const Result<Edits> &edits) -> Result<void> {
               if (!edits)
                   return edits.error();
               setEdits(*edits);
               return {};
           });
}

QFuture<Result<void>> Editor::reload()
{
    return useLog(&EditLog::read);
}

QFuture<Result<void>> Editor::changeLog(const std::function<void(Edits &)> &change)
{
    return useLog([change](EditLog &log) { return log.change(change); });
}

void Editor::setEdits(const Edits &edits)
{
    if (edits.isSharedWith(m_edits) || (edits.isEmpty() && m_edits.isEmpty()))
        return;
    QSet<QString> wereOpen;
    for (const Edit &edit : std::exchange(m_edits, edits)) {
        if (edit.isOpen())
            wereOpen.insert(edit.id);
    }
    Q_EMIT editsChanged();
    for (const Edit &edit : edits) {
        if (edit.state == Edit::State::Overwritten && wereOpen.contains(edit.id))
            Q_EMIT overwritten(edit);
    }
}

QFuture<Result<void>> Editor::recordDeletes(const QList<Instance> &instances)
{
    Edits deletes;
    for (const Instance &instance : instances)
        deletes.append(newEdit(Edit::Action::Delete, instance));
    return changeLog([deletes](Edits &edits) { edits += deletes; });
}

/// The log is read before etcd, so that a write which it calls done is in the listings.
QFuture<Result<EditSurvey>> Editor::survey(const QList<Instance> &instances)
{
    return reload() | then(this, [this, instances](const Result<void> &loaded) {
               QSet<InstanceId> wanted, prefixes;
               QList<RegistryId> registries;
               QList<QFuture<Result<Listing>>> listings;
               for (const Instance &instance : instances) {
                   wanted.insert(instance.id());
                   const InstanceId prefix{instance.registry, servicePrefixOf(instance)};
                   if (prefixes.contains(prefix))
                       continue;
                   prefixes.insert(prefix);
                   registries.append(instance.registry);
                   Connection &target = RegistryAccess::connectionTo(m_registry, instance.registry);
                   listings.append(target.withStore<Listing>(
                       [&target, prefix] { return target.store().list(prefix.key); }));
               }
               QList<qint64> leases;
               QList<QFuture<Result<LeaseTime>>> times;
               for (const Edit &edit : std::as_const(m_edits)) {
                   const qint64 lease = edit.instance.lease;
                   if (!edit.isOpen() || !edit.deletesInstance() || lease == 0
                       || !wanted.contains(edit.instance.id()))
                       continue;
                   leases.append(lease);
                   Connection &target =
                       RegistryAccess::connectionTo(m_registry, edit.instance.registry);
                   times.append(target.withStore<LeaseTime>(
                       [&target, lease] { return target.store().timeToLive(lease); }));
               }
               EditSurvey survey;
               if (loaded)
                   survey.edits = m_edits;
               else
                   survey.logError = loaded.error().message();
               const auto decode = [=, this](const QList<Result<LeaseTime>> &left) mutable {
                   for (qsizetype i = 0; i < left.size(); ++i) {
                       if (!left[i] && left[i].error().code == Error::Code::NotFound)
                           survey.endedLeases.insert(leases.at(i));
                   }
                   return whenAll(listings, this)
                          | then(this,
                                 [this, survey, registries](const QList<Result<Listing>> &all) {
                                     return m_worker.run(
                                         [=] { return withListings(survey, registries, all); });
                                 });
               };
               return whenAll(times, this) | then(this, decode);
           });
}

QFuture<Result<EditPlan>> Editor::plan(const EditRequest &request)
{
    return survey(request.instances)
           | then(this, [this, request](const Result<EditSurvey> &survey) {
                 return m_worker.run([request, survey] {
                     return survey ? Result<EditPlan>(planEdits(request, *survey)) : survey.error();
                 });
             });
}

QFuture<EditPlan> Editor::apply(EditPlan plan, Consent consent)
{
    plan.warnings.clear();
    if (const Result<void> allowed = m_guard.check(consent); !allowed)
        failPlanned(plan, allowed.error().message(), allowed.error());
    Edits records;
    for (EditStep &step : plan.steps) {
        step.edit.time = QDateTime::currentDateTimeUtc();
        if (step.status == EditStep::Status::Planned)
            records.append(step.edit);
    }
    if (records.isEmpty())
        return m_worker.run([plan] { return plan; });
    const auto run = std::make_shared<Run>(Run{plan, consent});
    run->promise.start();
    changeLog([records](Edits &edits) { edits += records; })
        | then(this, [this, run, records](const Result<void> &stored) {
              if (!stored && std::ranges::any_of(records, &Edit::isDrain))
                  failPlanned(run->plan, tr("Nothing was drained, because the previous value could "
                                            "not be stored. %1")
                                             .arg(stored.error().message()));
              else if (!stored)
                  run->plan.warnings += noUndoWarning(stored.error().message());
              applyNext(run);
          });
    return run->promise.future();
}

void Editor::applyNext(const std::shared_ptr<Run> &run)
{
    using Status = EditStep::Status;
    const QList<EditStep> &steps = run->plan.steps;
    while (run->next < steps.size() && steps[run->next].status != Status::Planned)
        ++run->next;
    if (run->next == steps.size())
        return finishRun(run);
    if (const Result<void> allowed = m_guard.check(run->consent); !allowed) {
        failPlanned(run->plan, allowed.error().message(), allowed.error());
        return finishRun(run);
    }
    Connection &target =
        RegistryAccess::connectionTo(m_registry, steps[run->next].edit.instance.registry);
    target.withStore<Swapped>([&target, swap = steps[run->next].swap] {
        return target.store().swap(swap);
    }) | then(this, [this, run, &target](const Result<Swapped> &swapped) {
        EditStep &step = run->plan.steps[run->next];
        if (!swapped) {
            const Instance &instance = step.edit.instance;
            const Error error = withDeniedKeys(swapped.error(), target.text(), instance.nameSpace,
                                               instance.service);
            step.status = Status::Failed;
            step.error = error;
            step.message = error.retryable()
                               ? tr("%1 The change may have been applied.").arg(error.message())
                               : error.message();
            if (error.code != Error::Code::PermissionDenied && error.code != Error::Code::ReadOnly)
                run->uncertain = step.edit.id;
            failPlanned(run->plan, tr("Not attempted, because an earlier write failed."));
        } else if (swapped->outcome == Swapped::Outcome::Done) {
            step.status = Status::Done;
        } else if (swapped->outcome == Swapped::Outcome::Gone) {
            step.status = Status::Gone;
            step.message = tr("It is no longer registered, and is not recreated.");
        } else {
            step.status = Status::Conflict;
            step.message = tr("Another client wrote the key meanwhile. Check it and try again.");
            if (swapped->current)
                step.current = swapped->current->value;
        }
        applyNext(run);
    });
}

void Editor::finishRun(const std::shared_ptr<Run> &run)
{
    QSet<QString> done, closed, dropped;
    for (const EditStep &step : std::as_const(run->plan.steps)) {
        if (step.status == EditStep::Status::Done) {
            done.insert(step.edit.id);
            closed += QSet(step.closes.begin(), step.closes.end());
        } else if (step.edit.id != run->uncertain
                   && !(step.edit.isDrain && step.status == EditStep::Status::Conflict)) {
            dropped.insert(step.edit.id); // a conflict may follow a drain whose reply was lost
        }
    }
    // If this fails the edits stay pending, and can still be taken back.
    changeLog([=](Edits &edits) {
        edits.removeIf([&](const Edit &edit) { return dropped.contains(edit.id); });
        for (Edit &edit : edits) {
            if (closed.contains(edit.id))
                edit.state = Edit::State::Closed;
            else if (done.contains(edit.id))
                edit.state = Edit::State::Done;
        }
    }) | then(this, [run](const Result<void> &) {
        run->promise.addResult(run->plan);
        run->promise.finish();
    });
}

} // namespace EtcdRegistry
