// SPDX-License-Identifier: MIT
#include "model/edit/editplan.h"

#include "layout/editrules.h"
#include "layout/layouts.h"
#include "layout/semantics.h"
#include "model/edit/edittexts.h"
#include "model/edit/edittraffic.h"
#include "model/edit/moveplan.h"
#include "model/edit/stepplanner.h"
#include "model/rows/registrytitles.h"

#include <QCoreApplication>
#include <QUuid>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

namespace {

struct EditPlanText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::EditPlan)
};

QStringList notesOf(const EditStep &step, const QSet<InstanceId> &ours)
{
    const Edit &edit = step.edit;
    const QString consequence = editConsequence(edit.instance, ours.contains(edit.instance.id()));
    const LayoutDescription *about = descriptionOf(edit.instance.registry);
    switch (edit.action) {
    case Edit::Action::Edit:
        return {step.arrival ? EditPlanText::tr(
                    "The key is derived from the address, so the entry moves: the new key is "
                    "written first, and then the old one is deleted.")
                             : QString(),
                consequence};
    case Edit::Action::Weight:
        return {LayoutDescription::translated(about->weight.note), consequence};
    case Edit::Action::Drain:
        return {LayoutDescription::translated(about->drain.note), consequence};
    case Edit::Action::Delete:
        return {edit.instance.hasTtl ? deleteConsequence(edit.instance.registry) : QString()};
    default:
        return {};
    }
}

} // namespace

qsizetype EditPlan::count(EditStep::Status status) const
{
    return std::ranges::count(steps, status, &EditStep::status);
}

QList<ServiceId> EditPlan::emptied() const
{
    QList<ServiceId> services;
    for (const TrafficChange &change : traffic) {
        if (change.isEmptied)
            services += change.service;
    }
    return services;
}

bool EditPlan::awaitsOwner() const
{
    return std::ranges::any_of(steps, &EditStep::awaitsOwner);
}

EditPlan planEdits(const EditRequest &request, const EditSurvey &survey)
{
    const bool isMixed =
        std::ranges::adjacent_find(request.instances, std::not_equal_to(), &Instance::registry)
        != request.instances.end();
    EditPlan plan{planSteps(request, survey)};
    refuseCollidingMoves(plan.steps);
    for (const EditStep &step : std::as_const(plan.steps)) {
        if (step.status != EditStep::Status::Planned)
            continue;
        for (const QStringList notes = notesOf(step, request.ours); const QString &note : notes)
            plan.notes +=
                isMixed && !note.isEmpty()
                    ? RegistryTitles().registry(step.edit.instance.registry) + ": "_L1 + note
                    : note;
        plan.warnings += step.warnings;
    }
    plan.notes.removeAll(QString());
    plan.notes.removeDuplicates();
    QHash<InstanceId, Instance> planned = survey.instances;
    for (const EditStep &step : std::as_const(plan.steps)) {
        if (step.status == EditStep::Status::Planned && step.result)
            planned.insert(step.edit.instance.id(), *step.result);
        else if (step.status == EditStep::Status::Planned)
            planned.remove(step.edit.instance.id());
    }
    plan.warnings = compareTraffic(plan, request, survey.instances, planned) + plan.warnings;
    plan.warnings.removeDuplicates();
    // A weight that has outlived its server is never written again, as it makes requests fail.
    const auto deletesLeftover = [](const EditStep &step) {
        return step.status == EditStep::Status::Planned && !step.result;
    };
    if (request.action == Edit::Action::Undrain && std::ranges::any_of(plan.steps, deletesLeftover))
        plan.harm = Harm::Irreversible;
    if (!survey.logError.isEmpty() && plan.count(EditStep::Status::Planned) > 0) {
        plan.warnings += noUndoWarning(survey.logError);
        plan.harm = Harm::Irreversible;
    }
    return plan;
}

EditPlan previewEdit(const Instance &instance, const QByteArray &value, const Rows &rows)
{
    const bool isNew = instance.modRevision == 0;
    EditSurvey shown;
    for (const Row &row : rows) {
        if (row.instance->registry == instance.registry
            && (isNew || row.instance->service == instance.service))
            shown.instances.insert(row.instance->id(), *row.instance);
    }
    if (isNew) {
        const Instance written = withValue(instance, value);
        return {.warnings = valueWarnings(written, nullptr)
                            + neighbourWarnings({written}, shown.instances.values())};
    }
    const Instance current = shown.instances.value(instance.id(), instance);
    shown.instances.insert(current.id(), current);
    return planEdits({.instances = {current}, .value = value}, shown);
}

QString newActionId()
{
    return QUuid::createUuid().toString(QUuid::WithoutBraces);
}

Edit newEdit(Edit::Action action, const Instance &instance, const QString &actionId)
{
    Edit edit{.id = actionId + u'/' + newActionId(),
              .action = action,
              .time = QDateTime::currentDateTimeUtc(),
              .instance = instance,
              .key = instance.key,
              .before = instance.document};
    if (instance.api == Api::V2 && instance.expires) {
        const auto left = std::chrono::duration_cast<std::chrono::milliseconds>(
            *instance.expires - Instance::Clock::now());
        edit.expires = edit.time.addMSecs(left.count());
    }
    return edit;
}

} // namespace EtcdRegistry
