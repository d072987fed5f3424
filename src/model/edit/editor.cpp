// SPDX-License-Identifier: MIT
#include "model/edit/editor.h"

#include "base/keyvalues.h"
#include "base/pacing.h"
#include "base/ready.h"
#include "cluster/connection.h"
#include "etcd/etcderror.h"
#include "etcd/rangesv3.h"
#include "layout/layouts.h"
#include "model/edit/edittexts.h"
#include "model/edit/stepwriter.h"
#include "model/rows/rowoverlay.h"
#include "registryaccess.h"

#include <QPointer>

#include <algorithm>

namespace EtcdRegistry {

namespace {

/// The responses from which an EditSurvey is made.
struct SurveyReplies
{
    EditSurvey survey;
    QSet<InstanceId> wanted;
    QHash<InstanceId, Result<Listing>> listings;
    QHash<qint64, Result<LeaseTime>> leases;
    std::optional<Error> outage; ///< no further requests are sent
};

Result<EditSurvey> surveyFrom(const SurveyReplies &replies)
{
    if (replies.outage)
        return *replies.outage;
    EditSurvey survey = replies.survey;
    for (const auto &[keys, listing] : keyValues(replies.listings)) {
        if (!listing)
            return listing.error();
        if (const std::optional<Error> &noLeader = listing->noLeader) // it may be out of date
            return *noLeader;
        const RegistryId registry = keys.registry;
        survey.listings.insert(keys, *listing);
        for (const Entry &entry : listing->entries)
            survey.entries.insert({registry, entry.key}, entry);
        const QList<Instance> instances =
            layoutOf(registry).decodeAll(listing->entries, registry.api(), listing->observed);
        for (const Instance &instance : instances) {
            survey.instances.insert(instance.id(), instance);
            survey.byHost.insert(instance.host, instance.id());
        }
    }
    for (const auto &[lease, time] : keyValues(replies.leases)) {
        if (time)
            survey.leases.insert(lease, *time);
        else if (time.error().code == Error::Code::NotFound)
            survey.endedLeases.insert(lease);
        else if (time.error().retryable())
            return time.error();
    }
    for (const Result<Listing> &past : replies.survey.pastKeys) {
        if (!past && !isCompacted(past.error()) && !isFutureRevision(past.error()))
            return past.error();
    }
    for (const Edit &edit : replies.survey.edits) {
        if (edit.isOpen() && replies.wanted.contains(edit.instance.id())
            && survey.originOf(edit) == EditSurvey::Origin::OtherCluster) {
            survey.setAside.insert(edit.id);
            survey.endedLeases.remove(edit.instance.lease);
        }
    }
    survey.edits.removeIf([&](const Edit &edit) { return survey.setAside.contains(edit.id); });
    return survey;
}

QFuture<Result<LeaseTime>> queryLease(Connection &target, qint64 lease)
{
    return target.withStore<LeaseTime>(
        [&target, lease] { return target.store().timeToLive(lease); });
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
{
    RegistryAccess::connectionTo(registry, {})
        .setEditCheck([self = QPointer(this)](const Entry &found) {
            return self ? self->isLoggedEdit(found) : ready(false);
        });
}

/// Every program on this machine logs an edit before it sends it.
QFuture<bool> Editor::isLoggedEdit(const Entry &found)
{
    return reload() | then(this, [this, found](const Result<void> &) {
               bool isLogged = false;
               // Earlier edits of the key are over. Later ones may not have been sent yet.
               for (qsizetype i = m_edits.size() - 1; i >= 0; --i) {
                   const Edit &edit = m_edits.at(i);
                   if (edit.key != found.key || edit.instance.api != Api::V2
                       || edit.instance.createRevision != found.createRevision
                       || m_recognised.contains(edit.id))
                       continue;
                   isLogged |= edit.after == found.value;
                   if (isLogged)
                       m_recognised.insert(edit.id);
               }
               return isLogged;
           });
}

void Editor::setLog(std::shared_ptr<EditLog> log)
{
    m_log = std::move(log);
    setEdits({});
    Q_EMIT logReplaced();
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

QFuture<Result<void>> Editor::record(const Edits &pending)
{
    return changeLog([pending](Edits &edits) { edits += pending; });
}

void Editor::settle(const Edits &pending, qsizetype done, qsizetype uncertain)
{
    QHash<QString, qsizetype> positions;
    for (const Edit &edit : pending)
        positions.insert(edit.id, positions.size());
    changeLog([=](Edits &edits) {
        edits.removeIf(
            [&](const Edit &edit) { return positions.value(edit.id, -1) >= done + uncertain; });
        for (Edit &edit : edits) {
            if (edit.state == Edit::State::Pending && positions.value(edit.id, done) < done) {
                edit = pending.at(positions.value(edit.id));
                edit.state = Edit::State::Done;
            }
        }
    });
}

/// The log is read before etcd, so that a write which it calls done is in the listings.
QFuture<Result<EditSurvey>> Editor::survey(const QList<Instance> &instances)
{
    const auto query = [this, instances](const Result<void> &loaded) {
        const auto replies = std::make_shared<SurveyReplies>();
        replies->survey.began = QDateTime::currentDateTimeUtc();
        if (loaded)
            replies->survey.edits = m_edits;
        else
            replies->survey.logError = loaded.error().message();
        RequestSenders requests;
        const auto collect = [&](auto *into, const auto &key, const auto &send) {
            requests += [this, replies, into, key, send] {
                if (replies->outage)
                    return sendInWaves({}, this);
                return send() | then(this, [replies, into, key](const auto &result) {
                           into->insert(key, result);
                           if (!result && result.error().retryable() && !isCompacted(result.error())
                               && !isFutureRevision(result.error()))
                               replies->outage = result.error();
                       });
            };
        };
        QSet<qint64> leases;
        const auto collectLease = [&](const Instance &instance) {
            const qint64 lease = instance.lease;
            // A registration of ours outlives its leases.
            if (lease == 0 || leases.contains(lease)
                || RegistryAccess::holds(m_registry, instance.id()))
                return;
            leases.insert(lease);
            Connection &target = RegistryAccess::connectionTo(m_registry, instance.registry);
            collect(&replies->leases, lease,
                    [&target, lease] { return queryLease(target, lease); });
        };
        QSet<InstanceId> services;
        for (const Instance &instance : instances) {
            replies->wanted.insert(instance.id());
            services.insert(serviceKeysOf(instance));
            if (instance.isDrained)
                collectLease(instance);
        }
        for (const InstanceId &keys : std::as_const(services)) {
            Connection &target = RegistryAccess::connectionTo(m_registry, keys.registry);
            collect(&replies->listings, keys, [&target, keys] {
                return target.withStore<Listing>(
                    [&target, keys] { return target.store().list(keys.key); });
            });
        }
        for (const Edit &edit : std::as_const(replies->survey.edits)) {
            if (!edit.isOpen() || !(edit.isDrain || edit.deletesInstance())
                || edit.instance.api == Api::V2 || !replies->wanted.contains(edit.instance.id()))
                continue;
            Connection &target = RegistryAccess::connectionTo(m_registry, edit.instance.registry);
            collect(&replies->survey.pastKeys, edit.id, [&target, edit] {
                return target.withStore<Listing>([&target, edit] {
                    return readValue(*target.calls(), edit.instance.key, pastRevisionOf(edit));
                });
            });
            collectLease(edit.instance);
        }
        return sendInWaves(requests, this) | then(this, [this, replies] {
                   return m_worker.run([replies] { return surveyFrom(*replies); });
               });
    };
    return reload() | then(this, query)
           | then(this,
                  [this, instances](const Result<EditSurvey> &survey) {
                      return readFormerSiblings(survey, instances);
                  })
           | then(this, [this](const Result<EditSurvey> &survey) { return finishSurvey(survey); });
}

QFuture<Result<EditSurvey>> Editor::readFormerSiblings(const Result<EditSurvey> &survey,
                                                       const QList<Instance> &instances)
{
    QHash<InstanceId, InstanceId> wanted; // by the sibling's key in lower case
    for (const Instance &each : instances) {
        const LayoutDescription *about = descriptionOf(each.registry);
        if (each.isDrained && each.api == Api::V3 && about
            && about->siblings.contains(about->drain.path))
            wanted.insert(
                {each.registry, QString(directoryOf(each.key) + about->drain.path).toLower()},
                each.id());
    }
    if (!survey || wanted.isEmpty())
        return ready(survey);
    const auto result = std::make_shared<EditSurvey>(*survey);
    RequestSenders requests;
    for (const auto &[id, entry] : keyValues(survey->entries)) {
        const auto instance = wanted.constFind({id.registry, id.key.toLower()});
        if (instance == wanted.cend() || entry.modRevision == entry.createRevision)
            continue;
        requests += [this, result, id = *instance, key = entry.key, at = entry.modRevision - 1] {
            return readValue(*RegistryAccess::connectionTo(m_registry, id.registry).calls(), key,
                             at)
                   | then(this, [result, id](const Result<Listing> &former) {
                         result->formerSiblings.insert(id, former);
                     });
        };
    }
    return sendInWaves(requests, this)
           | then(this, [result] { return Result<EditSurvey>(*result); });
}

/// Stores the deadlines of deleted instances' leases where they are missing, or void after an
/// election.
QFuture<Result<EditSurvey>> Editor::finishSurvey(const Result<EditSurvey> &survey)
{
    if (!survey)
        return ready(survey);
    const auto needsMark = [survey](const Edit &edit) {
        const auto time = survey->leases.constFind(edit.instance.lease);
        return edit.isOpen() && edit.deletesInstance() && time != survey->leases.cend()
               && time->left <= time->granted
               && (!edit.expires.isValid() || edit.term != time->term);
    };
    if (std::ranges::none_of(survey->edits, needsMark))
        return ready(survey);
    return changeLog([survey, needsMark](Edits &edits) {
               for (Edit &edit : edits) {
                   if (needsMark(edit))
                       markLease(edit, survey->leases.value(edit.instance.lease));
               }
           })
           | then(this, [survey](const Result<void> &) { return survey; });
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
    const auto run = std::make_shared<Run>(Run{plan, consent});
    run->promise.start();
    QList<QFuture<void>> tests;
    for (qsizetype i = 0; i < plan.steps.size(); ++i) {
        // In v2, deleting and restoring need the same permission, and there is no quota.
        const EditStep &step = plan.steps.at(i);
        if (step.status == EditStep::Status::Planned && step.edit.isDrain
            && step.edit.deletesInstance() && step.edit.instance.api == Api::V3)
            tests += testRestoring(run, i);
    }
    whenAll(tests, this) | then(this, [this, run] { recordAndApply(run); });
    return run->promise.future();
}

/// etcd checks permissions and its quota even for a transaction that can't succeed. This one
/// requires the key to be absent and, as its own anchor, present.
QFuture<void> Editor::testRestoring(const std::shared_ptr<Run> &run, qsizetype index)
{
    const Instance instance = run->plan.steps.at(index).edit.instance;
    const Swap trial{{.key = instance.key, .lease = instance.lease},
                     instance.document,
                     Entry{.key = instance.key, .modRevision = 1}};
    Connection &target = RegistryAccess::connectionTo(m_registry, instance.registry);
    const auto refuse = [=, &target](const Error &cause) {
        const Error error = explainedDenial(cause, target, instance, trial);
        failPlanned(run->plan,
                    tr("Nothing was drained, because %1 could not be restored afterwards. %2")
                        .arg(addressText(instance), error.message()),
                    error);
    };
    QList<QFuture<void>> tests;
    tests += target.withStore<Swapped>([&target, trial] { return target.store().swap(trial); })
             | then(this, [refuse](const Result<Swapped> &tried) {
                   if (!tried)
                       refuse(tried.error());
               });
    if (instance.lease != 0) {
        tests += queryLease(target, instance.lease)
                 | then(this, [run, index, refuse](const Result<LeaseTime> &time) {
                       if (time && time->left <= time->granted)
                           markLease(run->plan.steps[index].edit, *time);
                       else if (!time && time.error().code != Error::Code::NotFound)
                           refuse(time.error());
                   });
    }
    return whenAll(tests, this);
}

void Editor::recordAndApply(const std::shared_ptr<Run> &run)
{
    Edits records;
    for (EditStep &step : run->plan.steps) {
        step.edit.time = QDateTime::currentDateTimeUtc();
        if (step.status != EditStep::Status::Planned)
            continue;
        if (step.arrival)
            step.arrival->time = step.edit.time;
        records += step.records();
        // The client accounts for its own writes.
        if (RegistryAccess::holds(m_registry, step.edit.instance.id()))
            m_recognised.insert(step.edit.id);
    }
    if (records.isEmpty()) {
        run->promise.addResult(run->plan);
        return run->promise.finish();
    }
    ++m_runs;
    record(records) | then(this, [this, run, records](const Result<void> &stored) {
        if (!stored && std::ranges::any_of(records, &Edit::isDrain))
            failPlanned(run->plan, tr("Nothing was drained, because the previous value could "
                                      "not be stored. %1")
                                       .arg(stored.error().message()));
        else if (!stored)
            run->plan.warnings += noUndoWarning(stored.error().message());
        applyNext(run);
    });
}

void Editor::applyNext(const std::shared_ptr<Run> &run)
{
    using Status = EditStep::Status;
    const QList<EditStep> &steps = run->plan.steps;
    while (run->next < steps.size() && steps[run->next].status != Status::Planned)
        ++run->next;
    if (run->next == steps.size())
        return finishRun(run);
    const auto mayWrite = [this, consent = run->consent] { return m_guard.check(consent); };
    if (const Result<void> allowed = mayWrite(); !allowed) {
        failPlanned(run->plan, allowed.error().message(), allowed.error());
        return finishRun(run);
    }
    const EpochMs sent = QDateTime::currentMSecsSinceEpoch();
    writeStep(m_registry, steps[run->next], mayWrite, this)
        | then(this, [this, run, sent](const WrittenStep &written) {
              const EditStep &step = written.step;
              run->plan.steps[run->next] = step;
              if (written.isUncertain)
                  run->uncertain = step.edit.id;
              if (step.status == Status::Failed)
                  failPlanned(run->plan, tr("Not attempted, because an earlier write failed."));
              if (step.status == Status::Done && step.arrival) {
                  OwnExit exit = OwnExit::of(step.edit.instance, sent);
                  exit.movedTo = step.arrival->key;
                  Q_EMIT moved(step.edit.instance.key, exit);
              }
              if (step.status == Status::Done || written.isUncertain)
                  Q_EMIT applied(step);
              applyNext(run);
          });
}

void Editor::finishRun(const std::shared_ptr<Run> &run)
{
    using Status = EditStep::Status;
    QHash<QString, Edit> written; // a retry has changed their values
    QSet<QString> done, closed, dropped;
    for (const EditStep &step : std::as_const(run->plan.steps)) {
        if (step.status == Status::Done || step.status == Status::Unchanged)
            closed += QSet(step.closes.begin(), step.closes.end());
        // A conflict may follow a drain whose reply was lost.
        const bool isKept = step.status == Status::Done || step.edit.id == run->uncertain
                            || (step.edit.isDrain && step.status == Status::Conflict);
        for (const Edits records = step.records(); const Edit &edit : records) {
            if (isKept)
                written.insert(edit.id, edit);
            else
                dropped.insert(edit.id);
            if (step.status == Status::Done)
                done.insert(edit.id);
        }
    }
    // If this fails the edits stay pending, and can still be taken back.
    changeLog([=](Edits &edits) {
        edits.removeIf([&](const Edit &edit) { return dropped.contains(edit.id); });
        for (Edit &edit : edits) {
            if (const auto last = written.constFind(edit.id); last != written.cend()) {
                edit.instance = last->instance;
                edit.before = last->before;
                edit.after = last->after;
            }
            if (closed.contains(edit.id))
                edit.state = Edit::State::Closed;
            else if (done.contains(edit.id))
                edit.state = Edit::State::Done;
        }
    }) | then(this, [this, run](const Result<void> &) {
        --m_runs;
        run->promise.addResult(run->plan);
        run->promise.finish();
    });
}

} // namespace EtcdRegistry
