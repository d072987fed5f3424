// SPDX-License-Identifier: MIT
#include "cli/commands/filtereddraincommand.h"

#include "base/keyvalues.h"
#include "base/plaintext.h"
#include "cli/options/drainfilter.h"
#include "cli/output/editoutput.h"
#include "cli/output/output.h"
#include "cli/output/servicestatus.h"
#include "layout/layouts.h"
#include "model/edit/edittexts.h"
#include "model/session/sessionedits.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace EtcdRegistry::Cli {

CommandFactory FilteredDrainCommand::parseAction(CommandLine &line, Edit::Action action)
{
    const QString host = readDrainFilter(line);
    line.readExpectations();              // for the minimums
    line.options.scope.acceptsAll = true; // so that the options of a list can be reused
    return factoryOf<FilteredDrainCommand>(action, readGuards(line), host);
}

FilteredDrainCommand::FilteredDrainCommand(const Options &options, Edit::Action action,
                                           bool isProduction, QString host)
    : EditCommand(options, {.action = action}, isProduction)
    , m_host(std::move(host))
{}

void FilteredDrainCommand::surveyed()
{
    if (m_options.filter.dependsOnState())
        return checkLeases([this] { select(); });
    select();
}

void FilteredDrainCommand::select()
{
    if (m_options.name().isEmpty())
        m_request.instances = withUrl(instancesOf(selectedRows()), m_options);
    else if (!selectByName())
        return;
    if (!checkAccess() || !applyFilter())
        return;
    m_hasSeenAll =
        reportGaps() && isSearchComplete(m_session) && m_session.registries().limits().isEmpty();
    const bool hasMatch = !m_request.instances.isEmpty();
    if (!isDrain() && !keepDrained())
        return conclude({}, Failed);
    if (m_request.instances.isEmpty()) {
        complain(hasMatch ? tr("No matching instance is drained.")
                          : (QStringList{tr("No instance matches --where.")}
                             + m_options.filter.hints(selectedRows()))
                                .join(u' '));
        return conclude({}, hasMatch ? Done : NothingFound);
    }
    m_request = m_session.edits().completed(m_request);
    makePlan();
}

/// Returns false if that ends the command.
bool FilteredDrainCommand::applyFilter()
{
    QSet<InstanceId> matching;
    for (const Rows rows = selectedRows(); const Row &row : rows) {
        if (m_options.filter.matches(row))
            matching.insert(row.instance->id());
    }
    m_request.instances.removeIf(
        [&matching](const Instance &each) { return !matching.contains(each.id()); });
    return !refuse(m_options.filter.fault())
           && !refuse(otherHostsRefusal(m_host, m_request.instances));
}

/// The others are in traffic already, also those whose framework has no drain. Returns false if
/// none is left, but another machine may have drained the host.
bool FilteredDrainCommand::keepDrained()
{
    m_request.instances.removeIf(std::not_fn(&Instance::isDrained));
    QList<Instance> unplaced = instancesOf(selectedRows());
    unplaced.removeIf([](const Instance &each) { return !each.isDrained || !each.host.isEmpty(); });
    if (m_host.isEmpty() || unplaced.isEmpty())
        return true;
    complain(tr("The host of some drained instances of %1 is not stored on this machine. "
                "Undrain them where they were drained.")
                 .arg(fullNames(servicesOf(unplaced), m_options)));
    return !m_request.instances.isEmpty();
}

/// The plan's instances that running clients keep calling, because they ignore an empty list.
QList<Instance> FilteredDrainCommand::lastInstancesIn(const EditPlan &plan) const
{
    QList<Instance> last;
    QSet<InstanceId> drained;
    for (const EditStep &step : plan.steps) {
        const LayoutDescription *layout = descriptionOf(step.edit.instance.registry);
        if (step.status <= EditStep::Status::Unchanged && layout && layout->keepsLastInstances) {
            last += step.edit.instance;
            drained += step.edit.instance.id();
        }
    }
    QSet<ServiceId> served;
    for (const QList<Instance> all = instancesOf(selectedRows()); const Instance &each : all) {
        if (isInTraffic(each) && !drained.contains(each.id()))
            served += ServiceId::of(each);
    }
    last.removeIf([&served](const Instance &each) { return served.contains(ServiceId::of(each)); });
    return last;
}

void FilteredDrainCommand::review(const EditPlan &plan)
{
    if (isDrain()) // the rows are not followed during the writes
        m_lastInstances = lastInstancesIn(plan);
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
    if (m_options.yes || !isDrain())
        return carryOut(plan);
    // Other instances may have gone while the prompt was open, so that these are the last.
    m_confirmed = shown;
    makePlan();
}

QString FilteredDrainCommand::listedName(const Instance &instance) const
{
    return plainLine(m_request.titles.placeAndName(ServiceId::of(instance)));
}

bool FilteredDrainCommand::needsTypedName(const EditPlan &plan) const
{
    return EditCommand::needsTypedName(plan) || plan.harm >= Harm::EmptiesService;
}

void FilteredDrainCommand::report(const EditPlan &plan)
{
    awaitOwners(plan, [this, plan] {
        EditPlan result = plan;
        const Edits &edits = m_session.edits().editor().edits();
        for (EditStep &step : result.steps) {
            if (step.status != EditStep::Status::Done)
                continue;
            const auto stored = std::ranges::find(edits, step.edit.id, &Edit::id);
            if (isDrain() && stored != edits.end() && stored->state == Edit::State::Overwritten) {
                step.status = EditStep::Status::Conflict;
                step.message = tr("Its owner or another client ended the drain.");
            }
        }
        conclude(result);
    });
}

void FilteredDrainCommand::conclude(const EditPlan &plan, ExitStatus statusIfComplete)
{
    using Status = EditStep::Status;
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

    const QString inTraffic = isDrain() ? undrainedText(plan) : QString();
    const bool staysDrained = !isDrain() && std::ranges::any_of(plan.steps, [](const auto &step) {
        return step.status > Status::Unchanged && step.status != Status::Gone;
    });
    if (!inTraffic.isEmpty())
        complain(inTraffic + u' '
                 + tr("Fix the cause and run the command again, or stop the process."));
    if (!m_lastInstances.isEmpty())
        complain(tr("Running clients keep calling the last instances of %1. Start another instance "
                    "elsewhere first.")
                     .arg(fullNames(servicesOf(m_lastInstances), m_options)));
    if (staysDrained)
        complain(tr("Not all instances are back in traffic. Fix the cause and run the command "
                    "again."));
    if (!m_hasSeenAll)
        complain(tr("Instances that could not be read may match too, and were not changed. Fix "
                    "the cause, or select one registry with --layout."));
    if (!isPrinted || !inTraffic.isEmpty() || !m_lastInstances.isEmpty() || staysDrained
        || !m_hasSeenAll)
        return finish(Failed);
    // An instance that has gone is out of traffic, which is all that a drain is for.
    finish(!isDrain() && plan.count(Status::Gone) > 0 ? NothingFound : statusIfComplete);
}

} // namespace EtcdRegistry::Cli
