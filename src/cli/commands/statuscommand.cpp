// SPDX-License-Identifier: MIT
#include "cli/commands/statuscommand.h"

#include "base/json.h"
#include "base/plaintext.h"
#include "base/ready.h"
#include "base/sentence.h"
#include "cli/commands/historycommands.h"
#include "cli/options/selection.h"
#include "cli/output/output.h"
#include "cli/output/prometheus.h"
#include "cli/output/resulttable.h"
#include "model/facts/statustext.h"
#include "model/health/rules.h"
#include "model/history/history.h"
#include "model/rows/registrytitles.h"
#include "model/rows/servicestate.h"
#include "process/terminal.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace EtcdRegistry::Cli {

CommandFactory StatusCommand::parse(CommandLine &line)
{
    line.readExpectations();
    line.options.scope.showsNamesakes = true;
    return factoryOf<StatusCommand>(line.isSet(u"record"_s));
}

StatusCommand::StatusCommand(const Options &options, bool records)
    : SurveyCommand(options)
    , m_records(records)
{
    records ? recordHistory(m_session) : readPast(m_session);
}

void StatusCommand::surveyed()
{
    const Moment since{QDateTime::currentDateTimeUtc().addMSecs(-inMs(HealthRules::lossLifetime))};
    m_session.history().span({.from = since, .maxEvents = 0, .withSummaries = false})
        | then(this, [this](const Result<HistorySpan> &span) {
              explainGaps(span ? span->gaps : QList<HistoryGap>());
              reportSkipped() | then(this, [this] { checkLeases([this] { report(); }); });
          });
}

void StatusCommand::explainGaps(const QList<HistoryGap> &gaps) const
{
    bool isSampled = false;
    bool hasNoPast = false;
    for (const HistoryGap &gap : gaps) {
        const auto &[from, to, reason] = gap.revisions;
        if (from == 0 && reason == GapReason::Compacted)
            complain(Session::tr("Earlier losses may be missing. %1").arg(gap.text()));
        isSampled |= reason == GapReason::TooOld;
        hasNoPast |= from == 0 && reason != GapReason::TooOld && gap.when.latest >= m_started;
    }
    if (isSampled)
        complain(tr("Earlier losses may be missing, because etcd's past is too large to replay and "
                    "was only sampled."));
    if (hasNoPast && !m_records && m_session.history().shared().recorder.isEmpty()
        && m_options.expectations.path.isEmpty() && isTerminal(stderr))
        complain(tr("A service that has already gone may have left no trace. Add --record to "
                    "remember what is registered, or list what must run with --expect."));
}

/// With --record, ends only when what it saw is on disk.
void StatusCommand::finishStored(ExitStatus status)
{
    if (!m_records)
        return finish(status);
    const auto conclude = [this, status,
                           reported = m_session.errors()
                                      + m_session.health().pastProblems()](const QString &error) {
        const History &history = m_session.history();
        // The survey does not wait for the history during an outage.
        const bool isSkipped = m_session.status().error && !history.isSettled();
        if (error.isEmpty() && !isSkipped && !history.hasRecorderFailed())
            return finish(status);
        for (const QStringList all = history.problems() << error; const QString &each : all) {
            if (!each.isEmpty() && !reported.contains(each))
                complain(each);
        }
        complain(tr("The current state could not be recorded."));
        finish(Failed);
    };
    // A query comes after the changes that are still waiting.
    m_session.history().lastVersion({})
        | then(this, [this](const std::optional<Instance> &) { return m_session.health().save(); })
        | then(this, conclude);
}

void StatusCommand::surveyFailed(const Error &error)
{
    if (m_options.output == Options::Output::Prometheus)
        printMetrics({});
    fail(error);
}

bool StatusCommand::printMetrics(const std::vector<ServiceStatus> &services) const
{
    QByteArrayList lines = prometheusMetrics(services, m_session, m_options).split('\n');
    if (isTerminal(stdout)) { // the format has no escapes for control characters
        for (QByteArray &line : lines)
            line = plainText(QString::fromUtf8(line)).toUtf8();
    }
    return print(lines.join('\n'));
}

/// The notes about services without a row; with --verbose, also the evidence for each row.
void StatusCommand::explain(const std::vector<ServiceStatus> &rows) const
{
    reportTeamNotes(m_session);
    if (!m_options.verbose) {
        reportAbsentServices(m_session, m_options);
        if (std::ranges::any_of(rows, isQuestion, &ServiceStatus::service))
            complain(tr("Some changes are not confirmed as failures. See why with status -v, and "
                        "answer with dismiss NAME (intended), expect NAME --optional (a job) or "
                        "expect NAME --min N (it must run)."));
        return;
    }
    if (const QString recorder = m_session.history().shared().text(); !recorder.isEmpty())
        complain(withFullStop(recorder));
    QList<ServiceCounts> services;
    for (const ServiceStatus &each : rows)
        services += each.service;
    services += absentServices(m_session, m_options);
    const RegistryTitles titles(m_session.services() + services);
    for (const ServiceCounts &each : std::as_const(services)) {
        if (const QString evidence = evidenceText(each); !evidence.isEmpty())
            complain(u"%1: %2"_s.arg(plainLine(titles.service(each.id())), evidence));
    }
    // Patterns, and the settings of services that have neither a row nor a note
    for (const auto &[id, answer] : *m_session.update()->sharedAnswers) {
        const bool isPattern = answer.setting.value.isPattern;
        if (!answer.setting.isSet() || std::ranges::count(services, id, &ServiceCounts::id) > 0
            || !isSelected(id, m_options))
            continue;
        complain(tr("%1: %2, for everyone.")
                     .arg(plainLine(isPattern ? tr("Pattern %1").arg(servicePath(id))
                                              : titles.service(id)),
                          SharedAnswer{.setting = answer.setting}.notes().constFirst().text()));
    }
}

void StatusCommand::report()
{
    std::vector<ServiceStatus> all = serviceStatuses(m_session, m_options);
    const bool printsMetrics = m_options.output == Options::Output::Prometheus;
    if (printsMetrics && !printMetrics(all))
        return finish(Failed);
    if (m_options.name().isEmpty())
        std::erase_if(all, [](const ServiceStatus &each) { return each.service.isFinished; });

    if (isForPeople(m_options))
        std::ranges::sort(all, [](const ServiceStatus &a, const ServiceStatus &b) {
            return a.state == b.state ? isNaturallyBefore(a.service.id(), b.service.id())
                                      : a.state > b.state;
        });

    const RegistryTitles titles(m_session.services());
    ResultTable table(m_options, {u"STATE"_s, u"LAYOUT"_s, u"NAMESPACE"_s, u"NAME"_s,
                                  u"INSTANCES"_s, u"VERSIONS"_s, u"DETAILS"_s});

    for (const ServiceStatus &each : all) {
        const ServiceCounts &service = each.service;
        table.add(service.service,
                  {stateWord(each.state), layoutText(titles, service.registry, stdout),
                   service.nameSpace, service.service, QString::number(service.counts.total()),
                   each.versionsText(), each.details()},
                  [&each] { return Json::object(each.fields()); });
    }
    if (!printsMetrics && (!all.empty() || m_options.output == Options::Output::Json)
        && !print(table.text()))
        return finish(Failed);
    for (const Cause &cause : m_session.update()->causes) {
        if (std::ranges::any_of(cause.down + cause.degraded,
                                [this](const ServiceId &id) { return isSelected(id, m_options); }))
            complain(cause.text());
    }
    explain(all);
    bool isWhole = reportGaps();
    if (const QString alarm =
            alarmText(m_session.status(), m_session.firstMembers(), m_session.usesBothApis());
        !alarm.isEmpty()) {
        complain(alarm);
        isWhole = false;
    }
    if (!isSearchComplete(m_session)) {
        complain(tr("Services in undetected registries may be unhealthy. Use --layout NAME to "
                    "check a single registry."));
        isWhole = false;
    }
    if (std::ranges::any_of(m_session.update()->orphanedMinimums,
                            [this](const ServiceId &id) { return isSelected(id, m_options); })) {
        for (const QStringList lines = m_session.health().uncheckedMinimums();
             const QString &line : lines) {
            complain(line);
            isWhole = false;
        }
    }
    const auto headline = all.empty() ? std::nullopt : std::optional(QString());
    const auto isIgnored = [this](const ServiceStatus &each) {
        return isAdvisory(each.service.id(), m_session, m_options);
    };
    if (std::erase_if(all, isIgnored) > 0)
        complain(advisoryNote());
    if (isWhole && !all.empty() && all.front().state <= ServiceState::Healthy)
        return finishStored(Done);
    const bool isFound = resolveName(runningServices(m_session), m_options) >= m_options.fit;
    (isFound ? ready(SomethingFound) : reportNothingFound(headline))
        | then(this, [this](ExitStatus status) { finishStored(status); });
}

} // namespace EtcdRegistry::Cli
