// SPDX-License-Identifier: MIT
#include "gui/problems/problemfinder.h"

#include "base/plaintext.h"
#include "base/sentence.h"
#include "doctor/healthfindings.h"
#include "holding/registrationtexts.h"
#include "layout/layouts.h"
#include "model/rows/headline.h"
#include "model/rows/permanentkeys.h"
#include "model/rows/registrytitles.h"
#include "model/rows/rowoverlay.h"
#include "model/rows/servicestate.h"
#include "model/session/reachability.h"

#include <algorithm>
#include <array>
#include <map>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

namespace {

Problem problemOf(Finding finding, RegistryId registry = {}, const RegistryTitles &titles = {})
{
    Problem problem;
    problem.subject = finding.where.isEmpty() ? ProblemFinder::tr("Cluster") : finding.where;
    if (!finding.service.isEmpty()) {
        problem.subject = finding.service;
        problem.registry = finding.nameSpace.isEmpty()
                               ? titles.registry(registry)
                               : titles.location(registry, finding.nameSpace);
        problem.place = titles.place({registry, finding.nameSpace, finding.service});
    }
    // Counts and times change `what`, but each rule has its own constant advice.
    problem.identity = QStringList{registry.toString(), finding.nameSpace,
                                   finding.service.isEmpty() ? finding.where : finding.service,
                                   QString::number(int(finding.check)), finding.advice}
                           .join(u'\n');
    problem.finding = std::move(finding);
    return problem;
}

QString questionAdvice()
{
    return ProblemFinder::tr(
        "If it was intended, use \"Accept as normal\". If not, start the service "
        "again, or use \"Must run\" to raise an alarm.");
}

Problem headingOf(const std::vector<const Problem *> &group)
{
    const Finding &first = group.front()->finding;
    const bool isUnknown = first.severity == Finding::Severity::Unknown;
    Problem heading{
        .finding = {.check = first.check, .severity = first.severity, .advice = first.advice},
        .subject = isUnknown ? ProblemFinder::tr("Not checked") : titleOf(first.check),
        .groupSize = int(group.size())};
    for (const Problem *problem : group) {
        heading.finding.severity = std::max(heading.finding.severity, problem->finding.severity);
        heading.counts.at(size_t(problem->finding.severity)) += problem->isCounted ? 1 : 0;
        if (problem->finding.advice != first.advice)
            heading.finding.advice.clear();
        if (problem->section != Problem::Section::Findings)
            heading.answered += problem->answered;
    }
    heading.section = group.front()->section;
    heading.followsRebuild = group.front()->followsRebuild;
    if (heading.followsRebuild)
        heading.subject = ProblemFinder::tr("Missing since the cluster was rebuilt");
    else if (heading.section == Problem::Section::Questions)
        heading.subject = ProblemFinder::tr("Was this intended?");
    else if (heading.section == Problem::Section::Notes)
        heading.subject = ProblemFinder::tr("Notes");
    return heading;
}

} // namespace

bool Problem::isAboutNodes() const
{
    return section == Section::Findings && finding.check <= Finding::Check::Watch;
}

QList<InstanceId> Problem::instanceIds() const
{
    QList<InstanceId> ids;
    ids.reserve(finding.instances.size());
    for (const PackedInstancePtr &instance : finding.instances)
        ids.append(instance->id());
    return ids;
}

int Problem::group() const
{
    using enum Finding::Check;
    constexpr int perSeverity = 100;
    const int base = -perSeverity * int(finding.severity);
    if (section != Section::Findings) // before and after what was not checked
        return section == Section::Questions ? base - 1 - int(followsRebuild) : base + 1;
    if (finding.severity == Finding::Severity::Unknown)
        return base;
    // Without quorum or a connection, even the causes are out of date.
    if (finding.check == Leader || finding.check == Read || finding.check == Cause
        || finding.check == Restarting)
        return -10 * perSeverity + (finding.check == Cause ? int(Down) : int(finding.check));
    constexpr std::array urgent{Down, Alarm, Degraded, Lease};
    const auto rank = std::ranges::find(urgent, finding.check) - urgent.begin();
    return base + int(rank) + (rank == std::ssize(urgent) ? int(finding.check) : 0);
}

bool Problem::operator<(const Problem &other) const
{
    return group() == other.group() ? identity < other.identity : group() < other.group();
}

std::vector<Problem> ProblemFinder::find(const Input &input)
{
    if (input.rows) {
        m_inRows.clear();
        checkInstances(*input.rows, input.connection);
        checkServices(*input.rows);
        addProbes(*input.rows);
        addChanges(*input.rows);
        explainByRebuilds(input);
    }
    std::vector<Problem> all = m_inRows;
    for (const Finding &finding : input.cluster)
        all.push_back(problemOf(finding));
    for (const QString &note : input.teamNotes) {
        Problem &problem = all.emplace_back(problemOf({.check = Finding::Check::Registries,
                                                       .severity = Finding::Severity::Unknown,
                                                       .what = note,
                                                       .where = tr("Shared history")}));
        problem.section = Problem::Section::Notes;
    }
    for (const InstanceId &id : input.contested) {
        Finding finding = contestedKeys({id.key}).constFirst();
        finding.instances += PackedInstancePtr(Instance{.key = id.key, .registry = id.registry});
        all.push_back(problemOf(finding, id.registry));
    }

    std::map<int, std::vector<const Problem *>> groups;
    QHash<QString, int> uses;
    for (Problem &problem : all) {
        problem.identity += QString::number(uses[problem.identity]++);
        groups[problem.group()].push_back(&problem);
    }
    std::vector<Problem> lines;
    for (auto &[rank, group] : groups) {
        std::ranges::sort(group, {}, &Problem::identity);
        lines.push_back(headingOf(group));
        group.resize(std::min<size_t>(group.size(), maxPerGroup));
        for (const Problem *problem : group)
            lines.push_back(*problem);
    }
    return lines;
}

/// The services are still missing, so they remain questions, but their reason is known.
void ProblemFinder::explainByRebuilds(const Input &input)
{
    constexpr EpochMs slack = 2000; // two threads take these times
    const auto wentInRebuild = [&input](const ServiceId &id) {
        const ServiceCounts *service = findService(input.rows->services, id);
        const EpochMs rebuilt = input.rebuilds.value(id.registry);
        return service && rebuilt != 0 && service->lastDeparture.earliest <= rebuilt + slack
               && rebuilt <= service->lastDeparture.latest + slack;
    };
    for (Problem &problem : m_inRows) {
        problem.followsRebuild = problem.section == Problem::Section::Questions
                                 && std::ranges::all_of(problem.answered, wentInRebuild);
        if (problem.followsRebuild)
            problem.finding.advice =
                tr("Restart the services that do not register again, or use \"Accept as normal\".");
    }
}

void ProblemFinder::checkInstances(const RowsUpdate &update, const ConnectionString &connection)
{
    QHash<RegistryId, PackedInstances> registries, cutShort;
    std::map<ServiceId, PackedInstances> late;
    PackedInstances unchecked;
    for (const Row &row : update.registered) {
        const PackedInstancePtr &instance = row.instance;
        registries[instance->registry] += instance;
        if (row.state == InstanceState::Expiring && instance->cutShort.count() > 0)
            cutShort[instance->registry] += instance;
        else if (row.state == InstanceState::Late || row.state == InstanceState::Expiring)
            late[ServiceId::of(*instance)] += instance;
        else if (row.state == InstanceState::Unchecked)
            unchecked += instance;
    }

    const RegistryTitles titles(update.services);
    const QSet<InstanceId> accepted = acceptedPermanent(update.registered);
    auto previous = std::exchange(m_addressChecks, {});
    for (auto each = registries.cbegin(); each != registries.cend(); ++each) {
        const RegistryId id = each.key();
        const ConnectionString its = connectionFor(id, connection);
        m_addressChecks.insert(id, previous.take(id));
        const Findings found = withoutTtl(*each, accepted)
                               + expiringWithDirectory(cutShort.value(id)) + brokenDocuments(*each)
                               + nameCollisions(*each, its) + m_addressChecks[id].run(*each, its);
        for (const Finding &finding : found)
            m_inRows.push_back(problemOf(finding, id, titles));
    }
    for (const auto &[service, instances] : late)
        m_inRows.push_back(problemOf(lateHeartbeats(instances, {}), service.registry, titles));
    if (!unchecked.isEmpty()) {
        m_inRows.push_back(
            problemOf(uncheckedLeases(int(unchecked.size()), int(update.registered.size()), {})));
        m_inRows.back().finding.instances = unchecked;
    }
}

void ProblemFinder::checkServices(const RowsUpdate &update)
{
    const RegistryTitles titles(update.services);
    for (const ServiceCounts &service : update.services) {
        if (const std::optional<Finding> finding = serviceFinding(service);
            finding && finding->isConfirmed) {
            Problem &problem = m_inRows.emplace_back(problemOf(*finding, service.registry, titles));
            problem.service = service.id();
            problem.answered = {service.id()};
            problem.evidence = evidenceText(service);
        } else if (stateOf(service) == ServiceState::Degraded // as the counter has it
                   && service.counts.unreachable == 0) {      // else addProbes() lists it
            const Finding symptom{.check = Finding::Check::Degraded,
                                  .severity = Finding::Severity::Warning,
                                  .what = withFullStop(serviceSummary(service)),
                                  .nameSpace = service.nameSpace,
                                  .service = service.service};
            Problem &problem = m_inRows.emplace_back(problemOf(symptom, service.registry, titles));
            problem.service = service.id();
            problem.answered = {service.id()};
            problem.isCounted = false;
        }
    }
    for (const Cause &cause : update.causes) {
        if (!cause.isConfirmed && cause.kind == Cause::Kind::Restarts) // its service is a question
            continue;
        const QList<ServiceId> services = cause.down + cause.degraded;
        Problem &problem = m_inRows.emplace_back(
            problemOf(causeFinding(cause), services.constFirst().registry, titles));
        problem.service = services.constFirst();
        problem.answered = services;
        problem.losses = cause.members;
        problem.finding.what = causeText(cause, titles);
        if (cause.kind == Cause::Kind::Etcd) // each outage is a cause of its own
            problem.identity += cause.members.constFirst().fingerprint();
        problem.identity.prepend(cause.down.isEmpty() ? u'2' : u'1'); // outages first
        if (!cause.isConfirmed) {
            problem.section = Problem::Section::Questions;
            problem.finding.severity = Finding::Severity::Unknown;
            problem.finding.advice = questionAdvice();
            problem.identity.prepend(u'\t'); // it sorts before its services
        }
    }
}

void ProblemFinder::addProbes(const RowsUpdate &update)
{
    std::map<ServiceId, PackedInstances> failed;
    PackedInstances unanswered;
    for (const Row &row : update.registered) {
        if (row.concern == Concern::Service)
            failed[ServiceId::of(*row.instance)] += row.instance;
        else if (row.concern == Concern::Note)
            unanswered += row.instance;
    }
    const auto failure = [](const PackedInstances &instances) {
        return tr("%1 failed the reachability check.")
            .arg(instances.size() == 1 ? addressText(*instances.constFirst())
                                       : instancesText(int(instances.size())));
    };
    const RegistryTitles titles(update.services);
    for (const auto &[id, instances] : failed) {
        const Finding finding{
            .check = Finding::Check::Degraded,
            .severity = Finding::Severity::Warning,
            .what = failure(instances),
            .advice = tr("Restart or stop the process. While it sends heartbeats, it may register "
                         "again after Leave. The check repeats every minute."),
            .instances = instances,
            .nameSpace = id.nameSpace,
            .service = id.name};
        Problem &problem = m_inRows.emplace_back(problemOf(finding, id.registry, titles));
        problem.answered = {id};
        problem.isProbed = true;
    }
    if (unanswered.isEmpty())
        return;
    Problem &note = m_inRows.emplace_back(problemOf(
        {.check = Finding::Check::Degraded,
         .severity = Finding::Severity::Unknown,
         .what = failure(unanswered) + u' ' + Reachability::noResponseText(),
         .advice = tr("Check reachability from inside the services' network, or through a "
                      "tunnel."),
         .instances = unanswered}));
    note.section = Problem::Section::Notes;
    note.isProbed = true;
}

void ProblemFinder::addChanges(const RowsUpdate &update)
{
    const RegistryTitles titles(update.services);
    for (const QList<ServiceCounts> changes = changesOf(update);
         const ServiceCounts &each : changes) {
        const bool isAsked = each.counts.questions > 0;
        Finding finding{.check = Finding::Check::Degraded, .severity = Finding::Severity::Unknown};
        finding.nameSpace = each.nameSpace;
        finding.service = each.service;
        finding.what = whatHappenedTo(each, plainLine(each.service));
        finding.advice = isAsked ? questionAdvice()
                         : !answerTexts(each).isEmpty()
                             ? tr("If this answer is wrong, use \"Take back\".")
                             : tr("Small or usual changes. They need no answer.");
        Problem &problem = m_inRows.emplace_back(problemOf(finding, each.registry, titles));
        problem.section = isAsked ? Problem::Section::Questions : Problem::Section::Notes;
        problem.identity.prepend(each.inTraffic == 0 ? u'1' : u'2'); // what is gone first
        problem.answered = {each.id()};
        problem.evidence = evidenceText(each);
        if (findService(update.services, each.id()))
            problem.service = each.id();
    }
}

} // namespace EtcdRegistry
