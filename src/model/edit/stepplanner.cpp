// SPDX-License-Identifier: MIT
#include "model/edit/stepplanner.h"

#include "base/jsonpath.h"
#include "base/plaintext.h"
#include "layout/addresschange.h"
#include "layout/documentfields.h"
#include "layout/editrules.h"
#include "layout/layouts.h"
#include "layout/semantics.h"
#include "layout/siblingkeys.h"
#include "model/base/documentdifference.h"
#include "model/edit/edittexts.h"
#include "model/edit/moveplan.h"
#include "model/rows/rowoverlay.h"

#include <QCoreApplication>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

namespace {

/// Saves each step a scan of the whole survey, which must outlive it.
struct SurveyIndex
{
    explicit SurveyIndex(const EditSurvey &survey)
    {
        for (const Edit &edit : survey.edits)
            edits[edit.instance.id()] += &edit;
        for (auto each = survey.entries.cbegin(); each != survey.entries.cend(); ++each)
            entries[directoryOf(each.key())] += &*each;
    }

    static InstanceId directoryOf(const InstanceId &id)
    {
        return {id.registry, EtcdRegistry::directoryOf(id.key).toCaseFolded()};
    }

    QHash<InstanceId, QList<const Edit *>> edits;
    QHash<InstanceId, QList<const Entry *>> entries; ///< by directoryOf()
};

/// Plans the step for one instance.
class StepPlanner
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::EditPlan)
public:
    StepPlanner(const EditRequest &request, const EditSurvey &survey, const SurveyIndex &index,
                const Instance &seen)
        : m_request(request)
        , m_survey(survey)
        , m_edits(index.edits.value(seen.id()))
        , m_neighbours(index.entries.value(SurveyIndex::directoryOf(seen.id())))
        , m_seen(seen)
        , m_about(descriptionOf(seen.registry))
        , m_isRegistered(survey.instances.contains(seen.id()))
        , m_now(survey.instances.value(seen.id(), seen))
        , m_step{.edit = newEdit(request.action, withAddressOf(m_now, seen), request.actionId),
                 .tolerance = request.tolerance}
    {
        std::ranges::copy_if(m_edits, std::back_inserter(m_drains), &Edit::isOpenDrain);
    }

    EditStep plan()
    {
        using Action = Edit::Action;
        const Action action = m_request.action;
        const bool isPlainWrite = action == Action::Edit || action == Action::Delete;
        const QString refusal = isPlainWrite               ? editRefusal(m_seen.registry)
                                : action == Action::Weight ? weightRefusal(m_seen.registry)
                                : action == Action::Undo   ? QString()
                                                           : drainRefusal(m_seen.registry);
        if (!refusal.isEmpty())
            end(Status::Refused, refusal);
        else if (!m_survey.logError.isEmpty() && !isPlainWrite && action != Action::Weight)
            end(Status::Failed, m_survey.logError);
        else if (action == Action::Undo)
            undo();
        else if (!m_isRegistered)
            planForAbsent();
        else if (isSuccessor())
            conflict(successorText());
        else if (action == Action::Edit)
            edit();
        else if (action == Action::Weight)
            setWeight();
        else if (action == Action::Delete)
            m_step.swap = {.seen = entry()};
        else if (action == Action::Drain)
            drain();
        else
            undrain();
        if (m_step.status == Status::Planned)
            complete();
        return m_step;
    }

private:
    using Status = EditStep::Status;

    void end(Status status, const QString &message)
    {
        m_step.status = status;
        m_step.message = message;
    }

    void gone() { end(Status::Gone, tr("It is no longer registered, and is not recreated.")); }
    Entry entry() const { return m_survey.entries.value(m_now.id(), seenEntry(m_now)); }

    void conflict(const QString &message)
    {
        m_step.current = m_now.document;
        m_step.found = m_now;
        end(Status::Conflict, message);
    }

    /// Whether another registration has taken the key since the user selected the instance. A
    /// command plans as soon as it has selected, and a whole value is compared in edit().
    bool isSuccessor() const
    {
        if (m_request.tolerance == Tolerance::Noise || m_request.value
            || m_request.action == Edit::Action::Undrain || m_request.ours.contains(m_now.id())
            || (m_request.action == Edit::Action::Drain && m_now.isDrained))
            return false;
        Instance seen = m_seen;
        if (m_seen.isDrained || m_now.isDrained) // a drain can remove the address
            seen.document = m_now.document;
        return !isSameRegistration(seen, m_now);
    }

    void planForAbsent()
    {
        const Edit *drain = m_drains.isEmpty() ? nullptr : m_drains.constLast();
        const Entry *leftover = m_about ? siblingEntry(siblingKey(m_about->drain.path)) : nullptr;
        if (leftover && m_request.action == Edit::Action::Undrain)
            m_step.swap = {.seen = *leftover};
        else if (leftover)
            end(Status::Gone, tr("Only its weight is left. Undrain it to delete that."));
        else if (!drain || !drain->deletesInstance())
            gone();
        else if (m_request.action == Edit::Action::Delete)
            end(Status::Unchanged, tr("A drain has already deleted its key."));
        else if (m_request.action == Edit::Action::Undrain)
            recreate(*drain);
        else if (m_request.action == Edit::Action::Drain)
            end(Status::Unchanged, tr("It is already drained."));
        else
            end(Status::Refused, tr("Its key is deleted while it is drained. Undrain it first."));
    }

    /// Empty unless the field is stored in a key of its own.
    QString siblingKey(const QString &path) const
    {
        return m_about->siblings.contains(path) ? directoryOf(m_now.key) + path : QString();
    }

    /// The latest of the key's spellings; null: it does not exist.
    const Entry *siblingEntry(const QString &key) const
    {
        const auto sensitivity = m_about->isKeyAnyCase ? Qt::CaseInsensitive : Qt::CaseSensitive;
        const Entry *latest = nullptr;
        for (const Entry *each : m_neighbours) {
            if (each->key.compare(key, sensitivity) == 0
                && (!latest || each->modRevision > latest->modRevision))
                latest = each;
        }
        return latest;
    }

    /// Ends the step unless the instance's owner is running. An owner that stops cleanly deletes
    /// its key but may leave its lease, so without the key only a renewal shows that it runs.
    bool requireOwner(const Edit &edit)
    {
        if (m_request.ours.contains(m_now.id()))
            return true;
        const EditSurvey::Owner owner = m_survey.ownerOf(edit, m_request.time);
        // A late owner is awaited too, as it may always renew shortly before the lease ends.
        m_step.awaitsOwner = owner != EditSurvey::Owner::Renewing && !m_isRegistered;
        if (m_step.awaitsOwner)
            m_step.leaseTtl = m_survey.leases.value(edit.instance.lease).granted;
        if (m_step.awaitsOwner && m_request.isPreview)
            m_step.warnings +=
                tr("A deleted key is restored only if its owner sends another heartbeat.");
        else if (m_step.awaitsOwner)
            end(Status::Gone, tr("Its owner has not renewed its lease yet. It can be restored "
                                 "after the next heartbeat."));
        else if (owner == EditSurvey::Owner::Late && m_now.lease == edit.instance.lease)
            end(Status::Gone, tr("Its owner has stopped renewing its lease, so it is not restored. "
                                 "Check the process, and restart it if necessary."));
        return m_step.status == Status::Planned;
    }

    void edit()
    {
        QByteArray typed = m_request.value.value_or(m_now.document);
        if (m_now.document != m_seen.document && m_now.document != typed) {
            const RebasedChange change = rebasedChange(m_seen, typed, m_now, m_request.tolerance);
            if (!change.conflict.isEmpty())
                return conflict(change.conflict);
            typed = *change.value;
        }
        Instance edited = withValue(m_now, typed);
        for (const EditRequest::Field &field : m_request.fields) {
            const Result<QByteArray> value =
                withTypedField(edited, field.path, field.text, field.isJson);
            if (!value)
                return end(Status::Refused, value.error().detail);
            edited = withValue(m_now, *value);
        }
        const bool isOurs = m_request.ours.contains(m_now.id());
        const ConsistentEdit consistent = consistentEdit(m_now, edited.document, isOurs);
        if (consistent.fault)
            end(Status::Refused, consistent.fault->message);
        else if (consistent.result.key == m_now.key)
            setValue(consistent.result.document);
        else if (isOurs) // its heartbeats must move too: see UndoStack::move()
            end(Status::Refused, tr("This moves your registration. Use Edit on it alone."));
        else
            planMove(m_step, consistent.result, m_survey);
    }

    void setWeight()
    {
        if (const Result<void> valid = checkWeight(m_now.registry, m_request.weight); !valid)
            return end(Status::Refused, valid.error().detail);
        const QString &path = m_about->weight.path;
        const QByteArray number = QByteArray::number(m_request.weight);
        setField(path,
                 isStringField(path, {.layout = m_about->name}) ? '"' + number + '"' : number);
    }

    void drain()
    {
        if (m_now.isDrained)
            return end(Status::Unchanged, tr("It is already drained."));
        if (m_about->dns && m_now.url.isEmpty() && m_now.problem == Instance::Problem::None)
            return end(Status::Unchanged, tr("It has no address to drain."));
        if (m_about->drain.deletes)
            m_step.swap = {.seen = entry()};
        else
            setField(m_about->drain.path, m_about->drain.value);
        if (m_step.result && !m_step.result->isDrained) {
            end(Status::Refused, tr("Setting %1 would not take this instance out of traffic.")
                                     .arg(m_about->drain.path));
        }
    }

    void undrain()
    {
        if (!m_now.isDrained) {
            const Edit *last = m_edits.isEmpty() ? nullptr : m_edits.constLast();
            const bool wasEnded = last && last->isDrain && last->state == Edit::State::Overwritten;
            return end(Status::Unchanged,
                       wasEnded ? tr("It is not drained: its owner has registered it again.")
                                : tr("It is not drained."));
        }
        const LayoutDescription::Control &control = m_about->drain;
        const auto former = m_request.formerVersions.constFind(m_now.id());
        const Instance *past = former != m_request.formerVersions.cend()
                                       && former->drainedRevision == m_now.modRevision
                                   ? &former->instance
                                   : nullptr;
        const Edit *drain = storedDrain();
        if (drain && past && past->modRevision > drain->instance.modRevision)
            drain = nullptr; // another machine has undrained it and drained it again
        if (!requireOwner(drain ? *drain : m_step.edit))
            return;
        const bool restoresDefault =
            control.path == m_about->weight.path && !siblingKey(control.path).isEmpty()
            && control.restore == QByteArray::number(m_about->weight.defaultWeight);
        const auto sibling = m_survey.formerSiblings.constFind(m_now.id());
        const bool hadSibling = sibling != m_survey.formerSiblings.cend();
        const Entry previous = hadSibling && *sibling ? sibling->value().entries.value(0) : Entry();
        if (previous.value.toInt() > 0) // it is more recent than a stored drain can be
            setSibling(previous.key, previous.value);
        else if (drain && drain->key != m_now.key)
            setSibling(drain->key, drain->before);
        else if (drain || past)
            restoreDrainedField(drain ? drain->instance : *past);
        else if (restoresDefault) // a key with that value could outlive its instance
            setField(control.path, std::nullopt);
        else if (!control.restore.isEmpty())
            setField(control.path, control.restore);
        else
            end(Status::Refused,
                tr("Its previous value is not stored for this cluster address, and etcd does not "
                   "have it. Undrain it where it was drained, or edit the document."));
        if (hadSibling && !*sibling && !drain)
            m_step.warnings += tr("Its weight from before the drain is not known on this machine, "
                                  "so it gets the default.");
    }

    /// The open drain that changed the registration which has the key now; null: none.
    const Edit *storedDrain() const
    {
        const Edit *drain = m_drains.isEmpty() ? nullptr : m_drains.constLast();
        if (!drain || drain->deletesInstance())
            return nullptr;
        // A key of its own also outlasts a restart of the instance.
        const bool isKept = drain->key != m_now.key && drain->instance.url == m_now.url;
        return isKept || m_now.api == Api::V2 || m_request.ours.contains(m_now.id())
                       || (drain->instance.createRevision == m_now.createRevision
                           && !isRestart(m_now, drain->instance.lease))
                       || wasRestoredSince(*drain)
                   ? drain
                   : nullptr;
    }

    /// Keeps what was changed in other fields since, or else restores the exact bytes.
    void restoreDrainedField(const Instance &original)
    {
        const QString &path = m_about->drain.path;
        if (const Result<QByteArray> drained = withField(original, path, m_about->drain.value);
            drained && *drained == m_now.document)
            return setValue(original.document);
        const QByteArray fields = fieldsOf(original);
        const QByteArrayView old = Json::valueAt(fields, path, m_about->sensitivity());
        setField(path, old.isNull() ? std::nullopt : std::optional(old.toByteArray()));
    }

    void undo()
    {
        const auto found =
            std::ranges::find(m_edits.rbegin(), m_edits.rend(),
                              Edit{.id = m_request.editId}.actionId(), &Edit::actionId);
        if (m_survey.setAside.contains(m_request.editId))
            return end(Status::Refused, tr("The change was made on another cluster at this "
                                           "address, or before this one was restored."));
        if (found == m_edits.rend())
            return end(Status::Refused, tr("The previous value is no longer stored."));
        const Edit *edit = *found;
        if (edit->isArrival())
            return planMoveBack(m_step, *edit, m_survey);
        m_step.closes += edit->id;
        // Undoing an undrain has made this drain again.
        const bool isRenewed = edit->isDrain && !m_drains.isEmpty()
                               && m_drains.constLast()->action == Edit::Action::Undo;
        if (isRenewed && edit->deletesInstance())
            edit = m_drains.constLast();
        const auto written = m_survey.entries.constFind({m_now.registry, edit->key});
        const auto value =
            written == m_survey.entries.cend() ? std::nullopt : std::optional(written->value);
        const std::optional<QByteArray> reverted =
            value == edit->after ? std::nullopt : revertedValue(*edit);
        if ((value == edit->before || (reverted && value == reverted)) && m_isRegistered)
            return end(Status::Unchanged, tr("It already has its previous value."));
        if (m_survey.isLeftBehind(*edit)) { // its previous weight would make requests fail
            m_step.swap = {.seen = *written};
            return;
        }
        if (!m_isRegistered && !edit->deletesInstance())
            return gone();
        const bool isOurs = m_request.ours.contains(m_now.id());
        if ((value != edit->after && !reverted) || (m_now.lease != edit->instance.lease && !isOurs)
            || !(edit->isOpen() || isRenewed))
            return end(Status::Conflict, tr("The key was written again since, so undoing would "
                                            "overwrite a newer value."));
        if (edit->deletesInstance())
            return recreate(*edit);
        if (edit->isDrain && !requireOwner(*edit))
            return;
        if (edit->key != m_now.key)
            return setSibling(edit->key, edit->before);
        m_step.swap = {entry(), reverted ? reverted : edit->before};
        if (m_step.swap.value)
            m_step.result = withValue(m_now, *m_step.swap.value);
    }

    /// The current value without the edit's fields, if its owner has changed only others since.
    std::optional<QByteArray> revertedValue(const Edit &edit) const
    {
        if (!m_isRegistered || edit.key != m_now.key || !edit.before || !edit.after)
            return {};
        Instance written = withValue(edit.instance, *edit.after);
        if (m_request.ours.contains(m_now.id()) || wasRestoredSince(edit)) {
            written.lease = m_now.lease;
            written.createRevision = m_now.createRevision;
        }
        const auto value = rebasedChange(written, edit.before, m_now, m_request.tolerance).value;
        const bool spoilsIt =
            value && checkExactValue(m_now, *value) && !checkExactValue(written, *edit.before);
        return spoilsIt ? std::nullopt : value;
    }

    /// Whether the key was deleted after the edit, and put back by an undo or an undrain.
    bool wasRestoredSince(const Edit &edit) const
    {
        return std::ranges::any_of(m_edits, [&](const Edit *each) {
            return !each->before && each->key == m_now.key && each->time >= edit.time
                   && each->instance.lease == m_now.lease;
        });
    }

    void recreate(const Edit &deletion)
    {
        const Instance &original = deletion.instance;
        const std::chrono::milliseconds left(
            QDateTime::currentDateTimeUtc().msecsTo(deletion.expires));
        if (m_survey.endedLeases.contains(original.lease)
            || (original.api == Api::V2 && original.hasTtl && left.count() <= 0))
            return end(Status::Gone, tr("Its lease or TTL has ended, so it is not recreated."));
        if (m_survey.isSuperseded(deletion))
            return end(Status::Unchanged,
                       tr("It is not drained: its owner has registered it again."));
        if (!requireOwner(deletion))
            return;
        if (original.api == Api::V3 && m_survey.originOf(deletion) == EditSurvey::Origin::Unknown)
            m_step.warnings +=
                tr("etcd has compacted its history, so it can't confirm that the key was deleted "
                   "from this cluster. Check that the address still leads to the same cluster.");
        if (deletion.isDrain && !original.hasTtl)
            m_step.warnings += tr("The key is permanent, so nothing shows whether its server still "
                                  "runs. Do not undrain a server that is retired.");
        m_step.swap = {{.key = original.key,
                        .lease = original.lease,
                        .hasTtl = original.hasTtl,
                        .timeLeft = left},
                       original.document};
        m_step.edit.instance = original;
        m_step.edit.revision = m_survey.listings.value(serviceKeysOf(original)).revision;
        m_step.result = original;
    }

    void setValue(const QByteArray &value)
    {
        if (const std::optional<ValueFault> fault = checkEditedValue(m_now, value))
            return end(Status::Refused, fault->message);
        m_step.swap = {entry(), value};
        m_step.result = withValue(m_now, value);
    }

    void setField(const QString &path, const std::optional<QByteArray> &json)
    {
        if (const QString key = siblingKey(path); !key.isEmpty()) {
            setSibling(key, json ? std::optional(Json::text(*json).toUtf8()) : std::nullopt);
            if (const auto fault = checkValue(*m_about, *m_step.result, &m_now);
                fault && m_now.problem == Instance::Problem::None)
                end(Status::Refused, fault->message);
            return;
        }
        const Result<QByteArray> value = withField(m_now, path, json);
        value ? setValue(*value) : end(Status::Refused, value.error().detail);
    }

    /// A new sibling shares the instance's lease: a weight without its URL makes requests fail.
    void setSibling(const QString &key, const std::optional<QByteArray> &value)
    {
        const Entry own = entry();
        const Entry *const existing = siblingEntry(key);
        const Entry seen =
            existing
                ? *existing
                : Entry{
                    .key = key, .lease = own.lease, .hasTtl = own.hasTtl, .timeLeft = own.timeLeft};
        QList<Entry> others;
        for (const Entry *each : m_neighbours) {
            if (each != existing)
                others.append(*each);
        }
        if (value)
            others.append({.key = seen.key, .value = *value, .modRevision = seen.modRevision + 1});
        m_step.swap = {seen, value, own};
        m_step.result = SiblingKeys(m_now.registry, others).attachedTo(m_now);
        if (value && !seen.hasTtl && m_step.result->isDrained)
            m_step.warnings +=
                tr("The drain is a permanent key of its own. If you remove the server, undrain it "
                   "too, or the next server in its place starts drained.");
        else if (value && !seen.hasTtl && m_request.action == Edit::Action::Weight)
            m_step.warnings +=
                tr("The weight is a permanent key of its own. If you remove the server, undrain it "
                   "afterwards, or its share of the requests fails.");
    }

    void complete()
    {
        Edit &edit = m_step.edit;
        const Swap &swap = m_step.swap;
        edit.key = swap.seen.key;
        edit.before = swap.seen.modRevision > 0 ? std::optional(swap.seen.value) : std::nullopt;
        edit.after = swap.value;
        if (edit.before == edit.after)
            return end(Status::Unchanged, tr("It already has this value."));
        const bool wasOut = !m_isRegistered || m_now.isDrained;
        const bool isOut =
            m_step.result ? m_step.result->isDrained : m_about && m_about->drain.deletes;
        const bool isPartOfMove =
            m_step.arrival || m_step.closes.value(0).endsWith(Edit::departureSuffix);
        edit.isDrain = !wasOut && isOut && !isPartOfMove && edit.action != Edit::Action::Delete
                       && drainRefusal(m_now.registry).isEmpty();
        if (edit.isDrain && !m_survey.logError.isEmpty())
            return end(Status::Failed, m_survey.logError);
        if (wasOut && !isOut) {
            for (const Edit *drain : std::as_const(m_drains))
                m_step.closes += drain->id;
        }
        if (edit.isDrain)
            m_survey.markOrigin(edit);
        if (m_step.result) {
            m_step.warnings += valueWarnings(*m_step.result, &m_now);
            if (m_about && m_step.result->problem != Instance::Problem::None)
                m_step.warnings += brokenConsequence(m_now.registry);
        }
        m_step.message = !m_step.result && !m_isRegistered
                             ? tr("delete the weight that is left behind")
                         : !m_step.result ? tr("delete the key")
                         : !m_isRegistered
                             ? tr("restore the key")
                             : plainLine(differenceText(instanceDifference(m_now, *m_step.result)));
    }

    const EditRequest &m_request;
    const EditSurvey &m_survey;
    const QList<const Edit *> m_edits;       ///< of this instance
    const QList<const Entry *> m_neighbours; ///< the keys in its directory
    const Instance &m_seen;
    const LayoutDescription *m_about;
    const bool m_isRegistered;
    const Instance m_now; ///< m_seen, unless it is registered
    QList<const Edit *> m_drains;
    EditStep m_step;
};

} // namespace

QList<EditStep> planSteps(const EditRequest &request, const EditSurvey &survey)
{
    const SurveyIndex index(survey);
    QList<EditStep> steps;
    for (const Instance &instance : request.instances)
        steps.append(StepPlanner(request, survey, index, instance).plan());
    return steps;
}

} // namespace EtcdRegistry
