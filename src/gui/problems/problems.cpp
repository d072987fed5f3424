// SPDX-License-Identifier: MIT
#include "gui/problems/problems.h"

#include "base/plaintext.h"
#include "doctor/healthfindings.h"
#include "gui/problems/findingrows.h"
#include "gui/widgets/incidenttable.h"
#include "holding/registrationtexts.h"
#include "model/base/naturalorder.h"
#include "model/facts/statustext.h"
#include "model/health/review.h"
#include "model/history/incidents/clusternotes.h"
#include "model/rows/lostmember.h"
#include "model/rows/servicestate.h"

#include <deque>
#include <map>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

namespace {

bool isAlarm(const ServiceCounts &service)
{
    return stateOf(service) >= ServiceState::Degraded;
}

/// "03:09:05 to 03:09:41": from the first loss to the last.
QString timesOf(const HistorySummary &incident)
{
    EpochMs last = 0;
    for (const Lifetime &each : incident.cause.members)
        last = std::max(last, each.ended.latest);
    const HistorySummary losses{.when = incident.when,
                                .ended = {storedTime(last), storedTime(last)}};
    return incident.when.latest.isValid() ? losses.periodText() : QString();
}

/// Gives each service and each finding to one row. The first row that takes it keeps it.
class ProblemFinder
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::Problems)
public:
    explicit ProblemFinder(const ProblemSources &sources)
        : m_sources(sources)
        , m_update(*sources.rows)
        , m_titles(m_update.services)
        , m_changes(changesOf(m_update))
    {}

    Problems run()
    {
        addClusterIncidents();
        addRebuild();
        for (const HistorySummary &each : m_sources.incidents)
            addIncident(each, IncidentRow::idOf(each));
        for (const Cause &cause : m_update.causes)
            addCause(cause);
        for (const ServiceCounts &service : m_update.services)
            addAlarm(service);
        for (const bool isGone : {true, false}) {
            for (const ServiceCounts &service : m_changes) {
                if ((service.inTraffic == 0) == isGone)
                    addChange(service);
            }
        }
        for (const ServiceCounts &service : m_update.services) {
            if (service.isRolloutStalled)
                addChange(service);
        }
        addFindings();

        Problems found{
            .rows = {std::move_iterator(m_rows.begin()), std::move_iterator(m_rows.end())},
            .awaitsHistory = m_awaitsHistory};
        std::ranges::stable_sort(found.rows, {}, rankOf);
        for (const Problem &row : found.rows) {
            found.counts.alarms += row.kind == Kind::Alarm ? 1 : 0;
            found.counts.warnings += row.kind == Kind::Warning ? 1 : 0;
            found.counts.questions += row.kind == Kind::Question ? 1 : 0;
            found.counts.hasOutage |=
                row.sign == InstanceState::Down || row.sign == InstanceState::Broken;
        }
        return found;
    }

private:
    using Kind = Problem::Kind;
    using Check = Finding::Check;

    static constexpr auto cutOffId = "cutOff"_L1;

    /// Without quorum or a connection, even the incidents are out of date.
    static std::tuple<Kind, bool, bool, bool, bool, bool> rankOf(const Problem &row)
    {
        return {row.kind,
                row.id != cutOffId && !row.isExplained,
                row.sign != InstanceState::Down,
                row.sign != InstanceState::Broken,
                row.isAboutNodes == (row.kind == Kind::Alarm),
                row.parts.empty()};
    }

    static QString questionAdvice()
    {
        return tr("If it was intended, use \"Accept as normal\". If not, start the service again, "
                  "or use \"Must run\" to raise an alarm.");
    }

    Problem &addClusterIncident(const QString &id, HistorySummary incident, InstanceState sign)
    {
        const auto recorded =
            std::ranges::find(m_sources.incidents, incident.title, &HistorySummary::title);
        const bool isRecorded = recorded != m_sources.incidents.end();
        m_awaitsHistory |= !isRecorded;
        if (isRecorded)
            incident = *recorded;
        return m_rows.emplace_back(
            Problem{.id = id,
                    .sign = sign,
                    .title = incident.title,
                    .effect = incident.effect,
                    .since = incident.when,
                    .times = timesOf(incident),
                    .evidence = incident.background,
                    .historyRow = isRecorded ? IncidentRow::idOf(incident) : QString(),
                    .isAboutNodes = true});
    }

    void addClusterIncidents()
    {
        const ClusterTrouble &trouble = m_sources.trouble;
        if (trouble.kind == ClusterTrouble::Kind::CutOff) {
            m_cutOff = &addClusterIncident(cutOffId, cutOffSummary(trouble.lacksLeader),
                                           InstanceState::Broken);
            m_cutOff->evidence += trouble.text;
        }
        const QList<Node> nodes = withoutRemoved(m_sources.nodes);
        const auto votes = [](const Node &each) { return each.reachable && !each.learner; };
        const qsizetype quorum = std::ranges::count(nodes, false, &Node::learner) / 2 + 1;
        const bool isLastFailure = std::ranges::none_of(nodes, &Node::isOutOfReach)
                                   && m_sources.hasAllMembers && !m_cutOff
                                   && std::ranges::count_if(nodes, votes) == quorum;
        for (const Node &node : nodes) {
            if (!isLostMember(node))
                continue;
            Problem *row = m_cutOff; // a member is unreachable only while another one responds
            if (const QString address = node.endpoint.authority(); !row || !isNoneThere(nodes))
                row = &addClusterIncident(address, lostMemberSummary(address, node.name),
                                          InstanceState::Late);
            if (isLastFailure && !node.learner)
                row->effect = tr("One more failure would stop the cluster");
            m_ofNode.insert(node.endpoint.toString(), row);
        }
    }

    /// Makes the row stand for the service, and for the findings about its failing instances.
    void take(const ServiceCounts &service, Problem &row)
    {
        using enum InstanceState;
        row.services += service.id();
        m_taken.insert(service.id());
        for (const Row &each : rowsOfService(m_update.registered, service.id())) {
            if (each.state == Late || each.state == Expiring || each.state == Broken)
                m_ofInstance.insert(each.instance->id(), &row);
        }
    }

    Problem serviceRow(const ServiceCounts &service, Kind kind) const
    {
        QStringList effects = shortageTexts(service).mid(0, 1) + stateCountTexts(service);
        if (kind == Kind::Note || effects.isEmpty())
            effects += noteTexts(service);
        const QString evidence = evidenceText(service);
        return {.kind = kind,
                .id = Problem::idOf(service.id()),
                .sign = kind == Kind::Note ? std::nullopt : std::optional(summarySignOf(service)),
                .title = plainLine(service.service),
                .place = m_titles.place(service.id()),
                .effect = effects.join(u" · "),
                .evidence = {evidence.isEmpty()
                                 ? whatHappenedTo(service, plainLine(service.service))
                                 : evidence},
                .services = {service.id()}};
    }

    void addParts(Problem &row, QList<const ServiceCounts *> services)
    {
        std::ranges::stable_sort(services, isNaturallyBefore, &ServiceCounts::id);
        std::ranges::stable_sort(services, std::greater(),
                                 [](const ServiceCounts *each) { return releasedStateOf(*each); });
        for (const ServiceCounts *service : std::as_const(services)) {
            take(*service, row);
            Problem &part = row.parts.emplace_back(serviceRow(*service, row.kind));
            part.advice = row.advice;
            part.losses = row.losses;
        }
    }

    /// The services are still missing, so they remain a question, but their reason is known.
    void addRebuild()
    {
        constexpr EpochMs slack = 2000; // two threads take these times
        QList<const ServiceCounts *> missing;
        for (const ServiceCounts &each : m_changes) {
            const EpochMs rebuilt = m_sources.rebuilds.value(each.registry);
            if (each.counts.questions > 0 && !isAlarm(each) && rebuilt != 0
                && each.lastDeparture.earliest <= rebuilt + slack
                && rebuilt <= each.lastDeparture.latest + slack)
                missing += &each;
        }
        if (missing.isEmpty())
            return;
        const QString advice =
            tr("Restart the services that do not register again, or use \"Accept as normal\".");
        addParts(m_rows.emplace_back(Problem{.kind = Kind::Question,
                                             .id = u"rebuild"_s,
                                             .sign = InstanceState::Question,
                                             .title = tr("Missing since the cluster was rebuilt"),
                                             .since = missing.constFirst()->lastDeparture.bounds(),
                                             .advice = advice,
                                             .isExplained = true}),
                 missing);
    }

    /// Those that the verdict still has in such a trouble.
    QList<const ServiceCounts *> openServicesOf(const HistorySummary &incident) const
    {
        QList<const ServiceCounts *> open;
        for (const AffectedService &each : incident.services) {
            const ServiceCounts *service = findService(m_update.services, each.service);
            if (service && each.isOngoing && isAlarm(*service) == incident.isTrouble
                && (incident.isTrouble
                    || (service->counts.questions > 0 && !m_taken.contains(each.service))))
                open += service;
        }
        return open;
    }

    bool hasOutageIncident(const ServiceId &id) const
    {
        return std::ranges::any_of(m_sources.incidents, [&id](const HistorySummary &incident) {
            return incident.isOutage
                   && std::ranges::any_of(incident.services, [&id](const AffectedService &each) {
                          return each.isOngoing && each.service == id;
                      });
        });
    }

    void addIncident(const HistorySummary &incident, const QString &historyRow)
    {
        const Cause &cause = incident.cause;
        const QList<const ServiceCounts *> open = openServicesOf(incident);
        const bool isLone = cause.kind >= Cause::Kind::Restarts;
        if (open.isEmpty())
            return;
        const ServiceCounts &first = *open.constFirst();
        if (isLone && !incident.isTrouble) { // addChange() has plainer words for it
            m_askedSince.insert(first.id(), incident.when);
            return;
        }
        // A service that this incident has degraded may go down without another incident.
        const bool isOutage = std::ranges::any_of(open, [&](const ServiceCounts *each) {
            return stateOf(*each) == ServiceState::Down
                   && (incident.isOutage || !hasOutageIncident(each->id()));
        });
        Problem &row = m_rows.emplace_back(Problem{
            .kind = incident.isTrouble ? Kind::Alarm : Kind::Question,
            .id = isLone ? Problem::idOf(first.id()) : cause.kindWord() + u' ' + cause.where,
            .sign = !incident.isTrouble ? InstanceState::Question
                    : isOutage          ? InstanceState::Down
                                        : InstanceState::Late,
            .title = incident.title,
            .effect = incident.effect,
            .since = incident.when,
            .times = timesOf(incident),
            .advice = incident.isTrouble ? causeFinding(cause).advice : questionAdvice(),
            .evidence = incident.story(),
            .host = cause.kind == Cause::Kind::Host ? cause.where : QString(),
            .historyRow = historyRow});
        if (cause.kind != Cause::Kind::Service || m_taken.contains(first.id()))
            row.losses = cause.members;
        for (const Lifetime &each : cause.members) {
            if (incident.kind == HistorySummary::Kind::Condition)
                m_ofInstance.insert(each.instance->id(), &row);
        }
        if (!isLone)
            return addParts(row, open);
        take(first, row);
        row.evidence += evidenceText(first);
        if (const std::optional<Finding> finding = serviceFinding(first);
            finding && row.advice.isEmpty())
            row.advice = finding->advice;
        if (const QString registry = m_titles.label(first.registry);
            m_titles.registries().size() > 1 && !row.title.contains(registry + placeSeparator))
            row.place = registry;
    }

    /// For as long as History does not have its incident.
    void addCause(const Cause &cause)
    {
        HistorySummary incident{.isTrouble = cause.isConfirmed,
                                .isOutage = !cause.down.isEmpty(),
                                .title = cause.kind == Cause::Kind::Restarts
                                             ? causeText(cause, m_titles)
                                             : cause.evidence(),
                                .when = cause.when(),
                                .cause = cause};
        for (const QList<ServiceId> all = cause.down + cause.degraded; const ServiceId &id : all) {
            if (!m_taken.contains(id))
                incident.services.append({.service = id, .isOngoing = true});
        }
        addIncident(incident, {});
    }

    /// A missed minimum and late heartbeats have no incident.
    void addAlarm(const ServiceCounts &service)
    {
        ServiceCounts unprobed = service;
        unprobed.counts.unreachable = 0; // see addFindings()
        if (!isAlarm(unprobed) || m_taken.contains(service.id()))
            return;
        m_awaitsHistory |= service.reasons.testAnyFlags({Reason::Lost, Reason::NoLeader});
        Problem &row = m_rows.emplace_back(serviceRow(service, Kind::Alarm));
        row.title =
            (stateOf(service) == ServiceState::Down ? tr("%1 is down") : tr("%1 is degraded"))
                .arg(row.title);
        row.since = service.wentDown.value_or(TimeBounds{service.downSince, service.downSince});
        row.advice = serviceFinding(service).value_or(Finding()).advice;
        row.services.clear();
        take(service, row);
    }

    void addChange(const ServiceCounts &service)
    {
        if (m_taken.contains(service.id()))
            return;
        m_taken.insert(service.id());
        const bool isAsked = service.counts.questions > 0;
        Problem &row =
            m_rows.emplace_back(serviceRow(service, isAsked ? Kind::Question : Kind::Note));
        row.since = m_askedSince.value(service.id(), service.lastDeparture.bounds());
        if (!isAsked) {
            row.advice = !answerTexts(service).isEmpty()
                             ? tr("If this answer is wrong, use \"Take back\".")
                         : service.isRolloutStalled
                             ? tr("Unless these versions should run side by side, finish the "
                                  "rollout or roll it back.")
                             : tr("A small or usual change. It needs no answer.");
            return;
        }
        const bool isGone = service.downSince.isValid();
        row.sign = InstanceState::Question;
        row.advice = questionAdvice();
        row.title = (isGone                 ? tr("%1 is gone")
                     : service.restarts > 0 ? tr("%1 is restarting")
                                            : tr("%1 is smaller"))
                        .arg(row.title);
        if (isGone && service.testsInTraffic == 0)
            row.effect = tr("It had %1").arg(instancesText(service.lost));
        if (service.lost > 0 && !service.lastDeparture.isExact())
            row.effect = tr("%1. Nobody saw why").arg(row.effect);
    }

    /// Null: no row stands for it yet.
    Problem *ownerOf(const ListedFinding &listed) const
    {
        const Finding &finding = listed.finding;
        if (finding.severity == Finding::Severity::Unknown || listed.isProbed)
            return nullptr;
        if (finding.check == Check::Reach || finding.check == Check::Tls)
            return m_ofNode.value(finding.where);
        if (finding.check == Check::Leader || finding.check == Check::Read)
            return m_cutOff;
        const auto hasRow = [this](const PackedInstancePtr &each) {
            return m_ofInstance.contains(each->id());
        };
        return !finding.instances.isEmpty() && std::ranges::all_of(finding.instances, hasRow)
                   ? m_ofInstance.value(finding.instances.constFirst()->id())
                   : nullptr;
    }

    void addFindings()
    {
        std::map<Check, std::vector<Problem>> checks;
        QList<ListedFinding> worstFirst = m_sources.findings; // a row takes the first advice
        std::ranges::stable_sort(worstFirst, std::greater(),
                                 [](const ListedFinding &each) { return each.finding.severity; });
        for (const ListedFinding &listed : std::as_const(worstFirst)) {
            Problem row = findingRow(listed, m_titles);
            if (Problem *owner = ownerOf(listed)) {
                if (owner->parts.empty()) // else its parts say it
                    owner->evidence += row.evidence;
                if (owner->services.size() <= 1)
                    owner->instances += row.instances;
                if (owner->advice.isEmpty())
                    owner->advice = row.advice;
            } else if (row.kind < Kind::Question && !listed.isProbed) {
                checks[listed.finding.check].push_back(std::move(row));
            } else {
                if (row.kind == Kind::Alarm) {
                    row.title = tr("%1 failed a reachability check").arg(row.title);
                    row.services = {listed.serviceId()};
                }
                m_rows.push_back(std::move(row));
            }
        }
        for (auto &[check, parts] : checks)
            m_rows.push_back(checkRow(check, std::move(parts)));
    }

    const ProblemSources &m_sources;
    const RowsUpdate &m_update;
    const RegistryTitles m_titles;
    const QList<ServiceCounts> m_changes;
    std::deque<Problem> m_rows; ///< the pointers below refer to it
    Problem *m_cutOff = nullptr;
    QHash<QString, Problem *> m_ofNode; ///< by endpoint
    QHash<InstanceId, Problem *> m_ofInstance;
    QSet<ServiceId> m_taken;
    QHash<ServiceId, TimeBounds> m_askedSince; ///< by History
    bool m_awaitsHistory = false;
};

} // namespace

QString Problem::idOf(const ServiceId &id)
{
    return QStringList{id.registry.toString(), id.nameSpace, id.name}.join(u'\n');
}

Problems findProblems(ProblemSources sources)
{
    Problems found = ProblemFinder(sources).run();
    found.sources = std::move(sources);
    return found;
}

} // namespace EtcdRegistry
