// SPDX-License-Identifier: MIT
#include "cli/commands/filteredwritecommand.h"

#include "base/keyvalues.h"
#include "base/plaintext.h"
#include "cli/options/drainfilter.h"
#include "cli/output/editoutput.h"
#include "cli/output/output.h"
#include "cli/output/servicestatus.h"
#include "cluster/nodes.h"
#include "layout/servicenames.h"
#include "model/edit/edittexts.h"
#include "model/session/sessionedits.h"
#include "registryaccess.h"

#include <algorithm>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace EtcdRegistry::Cli {

std::chrono::milliseconds ownerReturnTime(const Options &options)
{
    constexpr std::chrono::milliseconds usualHeartbeat = 5s, margin = 500ms;
    return std::min(options.connection.heartbeat, usualHeartbeat) + margin;
}

CommandFactory FilteredWriteCommand::parseAction(CommandLine &line, Edit::Action action)
{
    const QString host = readDrainFilter(line);
    line.readExpectations();              // for the minimums
    line.options.scope.acceptsAll = true; // so that the options of a list can be reused
    return factoryOf<FilteredWriteCommand>(action, readGuards(line), host);
}

FilteredWriteCommand::FilteredWriteCommand(const Options &options, Edit::Action action,
                                           bool isProduction, QString host)
    : EditCommand(options, {.action = action}, isProduction)
    , m_host(std::move(host))
{
    if (isUndrain())
        m_deletedKeys.readPastFor(options);
}

void FilteredWriteCommand::surveyed()
{
    if (m_options.filter.dependsOnState())
        return checkLeases([this] { select(); });
    select();
}

void FilteredWriteCommand::select()
{
    m_rows = selectedRows();
    if (m_options.name().isEmpty())
        m_request.instances = withUrl(instancesOf(m_rows), m_options);
    else if (!selectByName())
        return;
    if (!checkAccess() || !applyFilter())
        return;
    m_hasSeenAll =
        reportGaps() && isSearchComplete(m_session) && m_session.registries().limits().isEmpty();
    const Rows unplaced = m_session.edits().addresses().undecided(m_rows, m_options.filter);
    for (const Row &row : unplaced) // they might be what the filter is to spare
        m_request.instances.removeIf(
            [&](const Instance &each) { return isSameRow(each, *row.instance); });
    if (!unplaced.isEmpty() && !isDrain()) // a drain has nothing to do for them
        m_doubts += unknownAddressText(unplaced, m_options);
    if (isUndrain()) {
        m_deleted = m_deletedKeys.candidates([this](const Row &row) {
            return isSelected(*row.instance, m_options) && hasUrl(*row.instance, m_options)
                   && m_options.filter.matches(row);
        });
        m_doubts += m_deletedKeys.unreadPast(
            m_options.name().isEmpty() ? QList<ServiceId>() : servicesOf(instancesOf(m_rows)));
        complainOnce(m_deletedKeys.limitText(servicesOf(instancesOf(m_rows))));
    }
    planSelection();
}

void FilteredWriteCommand::planSelection()
{
    const bool hasMatch = !m_request.instances.isEmpty();
    if (isUndrain()) // the others are in traffic already, also if their framework has no drain
        m_request.instances.removeIf(std::not_fn(&Instance::isDrained));
    if (m_request.instances.isEmpty()) {
        if (m_doubts.isEmpty())
            complain(hasMatch ? tr("No matching instance is drained.")
                              : (QStringList{tr("No instance matches --where.")}
                                 + m_options.filter.hints(m_rows))
                                    .join(u' '));
        return conclude({}, hasMatch ? Done : NothingFound);
    }
    m_request = m_session.edits().completed(m_request);
    makePlan();
}

/// Returns false if that ends the command.
bool FilteredWriteCommand::applyFilter()
{
    QSet<InstanceId> matching;
    for (const Rows rows = selectedRows(); const Row &row : rows) {
        if (m_options.filter.matches(row))
            matching.insert(row.instance->id());
    }
    m_request.instances.removeIf(
        [&matching](const Instance &each) { return !matching.contains(each.id()); });
    const FilterReview review = reviewBeforeWrite(m_options.filter, selectedRows());
    for (const QString &warning : review.warnings)
        complainOnce(warning);
    return !refuse(review.refusal) && !refuse(otherHostsRefusal(m_host, m_request.instances));
}

void FilteredWriteCommand::review(const EditPlan &plan)
{
    EditPlan shown = withTrafficTexts(plan, m_request.titles);
    const auto isCovered = [](const EditStep &now, const EditStep &confirmed) {
        return now.status != EditStep::Status::Planned || now.status == confirmed.status;
    };
    if (m_confirmed && m_confirmed->warnings == shown.warnings
        && std::ranges::equal(plan.steps, m_confirmed->steps, isCovered))
        return carryOut(plan);
    if (m_confirmed)
        complain(tr("Nothing was written, because the service has changed meanwhile. Check the "
                    "list and confirm again."));
    if (const QString rest = undrainedText(plan);
        isDrain() && !m_options.yes && !m_options.dryRun && !rest.isEmpty())
        shown.notes += rest;
    if (!offer(shown))
        return;
    if (m_options.yes || isUndrain())
        return carryOut(plan);
    // Other instances may have gone while the prompt was open, so that these are the last.
    m_confirmed = shown;
    makePlan();
}

QString FilteredWriteCommand::listedName(const Instance &instance) const
{
    return plainLine(m_request.titles.placeAndName(ServiceId::of(instance)));
}

bool FilteredWriteCommand::needsTypedName(const EditPlan &plan) const
{
    return EditCommand::needsTypedName(plan) || plan.harm >= Harm::EmptiesService;
}

void FilteredWriteCommand::report(const EditPlan &plan)
{
    if (plan.count(EditStep::Status::Done) + plan.count(EditStep::Status::Gone) == 0
        || m_options.dryRun)
        return conclude(plan);
    if (m_request.action != Edit::Action::Delete)
        return awaitOwners(plan, [this, plan] { verify(plan); });
    noteExits(plan.steps, false);
    RegistryAccess::nodesOf(m_session.registry()).addressesBehindBalancer()
        | then(this, [this, plan](const QList<QUrl> &members) {
              m_members = members;
              if (!members.isEmpty())
                  noteExits(plan.steps, false);
              // A running owner finds its key missing at the next heartbeat.
              const bool mayHaveOwners = std::ranges::any_of(
                  plan.steps, [](const EditStep &step) { return step.edit.instance.hasTtl; });
              callAfter(mayHaveOwners ? ownerReturnTime(m_options) : 0ms,
                        [this, plan] { verify(plan); });
          });
}

void FilteredWriteCommand::noteExits(const QList<EditStep> &steps, bool haveOwnersReturned)
{
    OwnExits exits;
    for (const EditStep &step : steps) {
        OwnExit exit = OwnExit::of(step.edit.instance, step.edit.time.toMSecsSinceEpoch());
        if (exit.deletion)
            exit.deletion->hasOwnerReturned = haveOwnersReturned;
        if (step.status == EditStep::Status::Done)
            exits.insert(step.edit.instance.key, exit);
    }
    noteOwnExits(exits, m_session.registry(), m_members);
}

/// Lists the services again: an owner may have undone a write, or registered under a new key.
void FilteredWriteCommand::verify(const EditPlan &plan)
{
    using Status = EditStep::Status;
    const auto isAsWanted = [this](const Instance &each) {
        return isUndrain() ? !each.isDrained : isDrain() && !isInTraffic(each);
    };
    QHash<InstanceId, Instance> services; // one instance of each is enough
    for (const Instance &each : std::as_const(m_request.instances))
        services.insert(serviceKeysOf(each), each);
    const auto compare = [=, this, result = plan](const Result<EditSurvey> &survey) mutable {
        if (!survey) {
            m_doubts += tr("The result could not be checked. %1").arg(survey.error().message());
            return conclude(result);
        }
        QHash<InstanceId, Instance> present = survey->instances;
        QList<EditStep> undone;
        for (EditStep &step : result.steps) {
            const auto now = present.constFind(step.edit.instance.id());
            if (now == present.cend() || isAsWanted(*now)
                || (step.status > Status::Unchanged && step.status != Status::Gone)
                || (isUndrain() && step.status == Status::Gone))
                continue;
            undone += step;
            step.status = Status::Conflict;
            step.message = isDrain()     ? tr("Its owner or another client ended the drain.")
                           : isUndrain() ? tr("Another client has drained it again.")
                                         : tr("Its owner has registered it again.");
        }
        if (m_request.action == Edit::Action::Delete)
            noteExits(undone, true);
        for (const Row &row : std::as_const(m_rows))
            present.remove(row.instance->id());
        for (const Instance &each : std::as_const(present)) {
            if (!isUndrain() && !isAsWanted(each) && isSelected(each, m_options)
                && isNamedExactly(each, m_options) && hasUrl(each, m_options)
                && matchesFilter(each, m_options))
                result.steps += {.status = Status::Conflict,
                                 .message = tr("It was registered while this command ran."),
                                 .edit = newEdit(m_request.action, each)};
        }
        conclude(result);
    };
    m_session.edits().editor().survey(services.values()) | then(this, compare);
}

void FilteredWriteCommand::conclude(const EditPlan &plan, ExitStatus statusIfComplete)
{
    using Status = EditStep::Status;
    if (!m_deleted.isEmpty()) {
        const auto resume = [=, this](const Result<Rows> &rows) {
            m_doubts +=
                rows ? deletedKeyTexts(*rows, m_options) : QStringList(rows.error().message());
            conclude(plan, statusIfComplete);
        };
        m_deletedKeys.awaitLeaseEnds(std::exchange(m_deleted, {})) | then(this, resume);
        return;
    }
    const bool isPrinted =
        (plan.steps.isEmpty() && !m_options.isJson()) || print(stepsText(plan, m_options));
    QMap<QString, QStringList> spared; // by the reason
    for (const EditStep &step : plan.steps) {
        if (step.status > Status::Unchanged)
            spared[step.message] +=
                u"  %1  %2"_s.arg(listedName(step.edit.instance), addressText(step.edit.instance));
    }
    for (const auto &[reason, lines] : keyValues(spared)) {
        complain(reason);
        for (const QString &line : std::as_const(lines))
            complain(line);
    }
    if (const int done = int(plan.count(Status::Done)); done > 0)
        complain(doneText(m_request.action, done, int(plan.steps.size())));

    // An instance that has gone is out of traffic, which is all that a drain or a leave is for.
    const bool isIncomplete = std::ranges::any_of(plan.steps, [](const EditStep &step) {
        return step.status > Status::Unchanged && step.status != Status::Gone;
    });
    QStringList failures = m_doubts;
    if (const QString inTraffic = undrainedText(plan); isDrain() && !inTraffic.isEmpty())
        failures +=
            inTraffic + u' ' + tr("Fix the cause and run the command again, or stop the process.");
    else if (isIncomplete && isUndrain())
        failures += tr("Not all instances are back in traffic. Fix the cause and run the command "
                       "again.");
    else if (isIncomplete && !isDrain())
        failures += tr("Not all instances are deregistered. Stop their processes, or fix the cause "
                       "and run the command again.");
    if (isDrain() && !plan.stillCalled.isEmpty())
        failures += tr("Running clients keep calling the last instances of %1. Start another "
                       "instance elsewhere, or undrain them.")
                        .arg(fullNames(plan.stillCalled, m_options));
    if (!m_hasSeenAll)
        failures += tr("Instances that could not be read may match too, and were not changed. Fix "
                       "the cause, or select one registry with --layout.");
    std::ranges::for_each(std::as_const(failures), complain);
    if (!isPrinted || !failures.isEmpty())
        return finish(Failed);
    finish(isUndrain() && plan.count(Status::Gone) > 0 ? NothingFound : statusIfComplete);
}

} // namespace EtcdRegistry::Cli
