// SPDX-License-Identifier: MIT
#include "model/edit/moveplan.h"

#include "layout/editrules.h"
#include "model/edit/edittexts.h"
#include "model/rows/rowoverlay.h"

#include <QCoreApplication>

#include <algorithm>

namespace EtcdRegistry {

namespace {

struct MovePlanText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::EditPlan)
};

void endMoveStep(EditStep &step, EditStep::Status status, const QString &message)
{
    step.status = status;
    step.message = message;
}

} // namespace

void planMove(EditStep &step, const Instance &moved, const EditSurvey &survey)
{
    if (survey.entries.contains(moved.id()))
        return endMoveStep(step, EditStep::Status::Refused, takenKeyText(moved));
    Edit &departure = step.edit;
    step.swap = {.seen = seenEntry(departure.instance)};
    step.result = moved;
    step.arrival = Edit{.id = departure.id + Edit::arrivalSuffix,
                        .action = departure.action,
                        .time = departure.time,
                        .instance = moved,
                        .key = moved.key,
                        .after = moved.document,
                        .revision = survey.listings.value(serviceKeysOf(moved)).revision};
    departure.id += Edit::departureSuffix;
}

void planMoveBack(EditStep &step, const Edit &arrival, const EditSurvey &survey)
{
    using Status = EditStep::Status;
    const QString departureId =
        arrival.id.chopped(Edit::arrivalSuffix.size()) + Edit::departureSuffix;
    const auto departure = std::ranges::find(survey.edits, departureId, &Edit::id);
    if (departure == survey.edits.end())
        return endMoveStep(step, Status::Refused,
                           MovePlanText::tr("The previous value is no longer stored."));
    step.closes = {departureId, arrival.id};
    const auto oldKey = survey.entries.constFind(departure->instance.id());
    const bool hasOldKey = oldKey != survey.entries.cend();
    if (!survey.instances.contains(arrival.instance.id())) {
        if (hasOldKey && oldKey->value == departure->before)
            return endMoveStep(step, Status::Unchanged,
                               MovePlanText::tr("It already has its previous value."));
        return endMoveStep(step, Status::Gone,
                           MovePlanText::tr("It is no longer registered, and is not recreated."));
    }
    // The log has no revisions of the new key. Its lease and address must still be the same.
    const Instance current = step.edit.instance;
    Instance written = arrival.instance;
    written.createRevision = current.createRevision;
    const RebasedChange change =
        rebasedChange(written, departure->instance.document, current, step.tolerance);
    if (!change.conflict.isEmpty() || current.hasTtl || !arrival.isOpen())
        return endMoveStep(step, Status::Conflict,
                           MovePlanText::tr("The key was written again since, so undoing would "
                                            "overwrite a newer value."));
    if (hasOldKey && oldKey->value == change.value && !oldKey->hasTtl) {
        step.swap = {.seen = seenEntry(current)}; // the move was interrupted before its deletion
        return;
    }
    Instance restored = withValue(departure->instance, *change.value);
    restored.createRevision = restored.modRevision = 0;
    planMove(step, restored, survey);
}

void refuseCollidingMoves(QList<EditStep> &steps)
{
    const auto isMove = [](const EditStep &step) {
        return step.status == EditStep::Status::Planned && step.arrival;
    };
    QHash<InstanceId, int> arrivals;
    for (const EditStep &step : std::as_const(steps)) {
        if (isMove(step))
            ++arrivals[step.arrival->instance.id()];
    }
    for (EditStep &step : steps) {
        if (isMove(step) && arrivals.value(step.arrival->instance.id()) > 1)
            endMoveStep(step, EditStep::Status::Refused,
                        MovePlanText::tr("Several instances would move to %1. Select one of them.")
                            .arg(addressText(step.arrival->instance)));
    }
}

} // namespace EtcdRegistry
