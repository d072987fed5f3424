// SPDX-License-Identifier: MIT
#include "cli/commands/historycommands.h"

#include "base/plaintext.h"
#include "base/ready.h"
#include "base/sentence.h"
#include "cli/options/selection.h"
#include "cli/output/historyoutput.h"
#include "cli/output/incidentoutput.h"
#include "cli/output/output.h"
#include "cli/output/resulttable.h"
#include "layout/layouts.h"
#include "layout/semantics.h"
#include "layout/succession.h"
#include "model/base/translation.h"
#include "model/history/history.h"
#include "model/history/incidentreport.h"
#include "model/history/incidents/clusternotes.h"
#include "model/history/report.h"
#include "model/history/store/historyfile.h"
#include "model/session/clusteridentity.h"
#include "model/session/ownrecords.h"
#include "model/session/settings.h"
#include "model/session/settingsfile.h"
#include "process/terminal.h"

#include <QDir>

using namespace Qt::StringLiterals;

namespace EtcdRegistry::Cli {

void recordHistory(Session &session)
{
    const Settings settings;
    const HistoryOptions options = settings.historyOptions();
    if (!options.folder.isEmpty()) // the window is to show the services that go down meanwhile
        session.storeServicesIn(ServiceFile::defaultFolder(), ServiceFile::Access::ReadWrite);
    else if (settings.problems().isEmpty()) // otherwise they were printed, and say what to fix
        complain(HistoryCommand::tr("Nothing is saved, because keeping the history on disk is "
                                    "switched off. Set kept=true under [journal] in %1.")
                     .arg(QDir::toNativeSeparators(settingsFile())));
    History &history = session.history();
    QObject::connect(&history, &History::registriesFound, &history, [&history] {
        for (const QString &warning : history.warnings())
            complain(warning);
    });
    history.setOptions(options);
}

void readHistory(Session &session)
{
    HistoryOptions options = Settings().historyOptions();
    options.mode = Database::Mode::ReadOnly;
    session.history().setOptions(options);
}

void readPast(Session &session, ServiceFile::Access services)
{
    session.storeServicesIn(ServiceFile::defaultFolder(), services);
    replayPast(session);
}

void replayPast(Session &session)
{
    session.history().setOptions({.folder = Settings().historyOptions().folder, .isScratch = true});
}

CommandFactory HistoryCommand::parse(CommandLine &line)
{
    line.readMoment(u"since"_s);
    line.options.scope.showsNamesakes = true;
    return factoryOf<HistoryCommand>(line.isSet(u"full"_s), line.isSet(u"incidents"_s));
}

HistoryCommand::HistoryCommand(const Options &options, bool replaysAll, bool printsIncidents)
    : SurveyCommand(options)
    , m_replaysAll(replaysAll)
    , m_printsIncidents(printsIncidents)
{
    recordHistory(m_session);
}

void HistoryCommand::surveyed()
{
    History &history = m_session.history();
    if (!history.isOnDisk() && reportStored()) {
        reportGaps();
        return finish(Failed);
    }
    const QString warning = history.fullReplayWarning();
    if (!m_replaysAll || warning.isEmpty())
        return readSpan();
    complain(warning);
    if (!m_options.yes && isTerminal(stdin)
        && !askYesOrNo(tr("Replay all past events of %1?").arg(m_options.connection.toString())))
        return readSpan();
    history.replayAll();
    auto *waiter = new QObject(this);
    connect(&m_session, &Session::freshnessChanged, waiter, [this, waiter] {
        if (m_session.knowsPast() && m_session.disconnect(waiter))
            readSpan();
    });
}

void HistoryCommand::surveyFailed(const Error &error)
{
    if (error.retryable() || error.code == Error::Code::NoLeader)
        reportStored();
    fail(error);
}

/// The recorded registries that the connection covers, as far as its user may read them.
static QList<HistorySource> storedSources(Database &database, const ConnectionString &connection,
                                          bool coversAll)
{
    QList<HistorySource> sources;
    auto row = database.query(
        "SELECT registry, max(viewer) FROM feeds WHERE viewer IN ('', ?) GROUP BY registry",
        {Recorder::viewerOf(connection.user, true)});
    while (row.next()) {
        const RegistryId id = successorOf(RegistryId::fromString(row.text(0)));
        if (!id.isNull() && std::ranges::count(sources, id, &HistorySource::registry) == 0
            && checkLayout({.layout = id.layout()}) && connection.api.value_or(id.api()) == id.api()
            && (coversAll || id == layoutOf(connection).id(id.api())))
            sources.append({id, layoutOf(id).prefix(connection.nameSpace), row.text(1)});
    }
    return sources;
}

bool HistoryCommand::reportStored()
{
    const QString folder = Settings().historyOptions().folder;
    const ConnectionString &connection = m_session.connection();
    const QStringList paths =
        folder.isEmpty() ? QStringList() : historyFilesAt(folder, addressesOf(connection));
    if (paths.isEmpty())
        return false;
    HistoryQuery stored = query();
    if (const Result<KeyClaims> claims = readClaims(ServiceFile::defaultFolder()))
        stored.verdict.cluster.claims = *claims;
    if (const Result<OwnExits> exits =
            readOwnExits(ServiceFile::defaultFolder(), {.addresses = addressesOf(connection)}))
        stored.verdict.cluster.ownExits = *exits;
    HistorySpan span;
    const auto file = openHistory(paths.first(), Database::Mode::ReadOnly, {});
    const auto read = [&] {
        const auto sources =
            storedSources(**file, connection, m_session.registries().isAutomatic());
        QList<RegistryId> registries;
        std::ranges::transform(sources, std::back_inserter(registries), &HistorySource::registry);
        m_options.context.learn({}, registries);
        stored.isWanted = query().isWanted;
        span = HistoryReader(**file, sources, {}, stored.firstNeeded()).span(stored);
    };
    if (!file || !(*file)->read(read))
        return false;
    report(span);
    complain(tr("This is the local history in %1. Later events may be missing.")
                 .arg(QDir::toNativeSeparators(paths.first())));
    if (paths.size() > 1)
        complain(tr("Several clusters were recorded at this address. This is the latest one."));
    return true;
}

HistoryQuery HistoryCommand::query() const
{
    constexpr qsizetype maxPrinted = 200'000;
    HistoryQuery query{.from = m_options.moment,
                       .maxEvents = maxPrinted,
                       .withSummaries =
                           m_printsIncidents || m_options.output == Options::Output::Default};
    if (m_printsIncidents) { // as in the window
        query.maxEvents =
            m_options.output == Options::Output::Markdown ? HistoryQuery::defaultMaxEvents : 1;
        query.maxSummarized = maxPrinted;
        query.foldsChanges = true;
        query.host = m_options.name();
        query.isEnglish = !isForPeople(m_options) && m_options.output != Options::Output::Markdown;
    }
    if (!m_options.name().isEmpty() || m_options.coversOthers())
        query.isWanted = [options = m_options, namesakes = m_namesakes](const ServiceId &service) {
            if (nameFit(options.name(), service, options.context) == NameFit::Namesake)
                namesakes->insert(service);
            return isSelected(service, options);
        };
    return query;
}

/// The TTLs of the running instances decide which of them show that their host is alive.
void HistoryCommand::readSpan()
{
    if (m_printsIncidents && !std::exchange(m_hasCheckedLeases, true))
        return checkLeases([this] { readSpan(); });
    m_session.history().span(query()) | then(this, [this](const Result<HistorySpan> &span) {
        if (!span)
            complain(span.error().message());
        const ExitStatus status = span ? report(*span) : Failed;
        (status == NothingFound && selectedRows().isEmpty() ? reportNothingFound(QString())
                                                            : ready(status))
            | then(this, [this](ExitStatus result) { finish(reportGaps() ? result : Failed); });
    });
}

/// The current causes, and then the incidents, the latest ordinary changes and brief losses, and
/// the notes about the cluster, the oldest first.
static QStringList summaryLines(const HistorySpan &span)
{
    constexpr qsizetype maxChanges = 100;
    using Line = std::pair<QDateTime, QString>;
    const auto isChange = [](const HistorySummary &each) {
        return each.isBriefLoss()
               || (!each.isIncident && each.kind < HistorySummary::Kind::Cluster);
    };
    qsizetype skipped = std::ranges::count_if(span.summaries, isChange) - maxChanges;
    QList<Line> current;
    QList<Line> past;
    for (const HistorySummary &each : span.summaries) {
        const bool isInNotes = each.kind >= HistorySummary::Kind::Cluster && !each.isIncident;
        if (!isInNotes && !(isChange(each) && skipped-- > 0))
            (each.isCurrentCause ? current : past) += Line(
                each.when.latest,
                HistoryCommand::tr("Summary, %1: %2").arg(each.when.text(dateTimeText), each.text));
    }
    QList<Line> noted;
    const HistorySpan notes{.notes = span.notes};
    for (const auto all = HistoryLine::eventsOf(notes); const HistoryLine &line : all) {
        if (line.entry().isAboutSiblings())
            noted += Line(
                line.when().latest,
                u"%1, %2: %3"_s.arg(line.subject(), line.when().text(dateTimeText), line.text()));
        else if (line.entry().key.isEmpty())
            noted +=
                Line(line.when().latest, HistoryCommand::tr("Cluster, %1: %2")
                                             .arg(line.when().text(dateTimeText), line.text()));
    }
    QStringList texts;
    for (const QList<Line> lines =
             current + withNotesInPlace(past, noted, [](const Line &each) { return each.first; });
         const Line &line : lines)
        texts += line.second;
    return texts;
}

void HistoryCommand::reportMissing(const HistorySpan &span)
{
    for (const HistoryGap &gap : span.gaps)
        complain(tr("Gap %1. %2").arg(gap.when.text(dateTimeText), gap.text()));
    if (const QString warning = m_session.history().fullReplayWarning();
        !span.gaps.isEmpty() && !warning.isEmpty() && !m_replaysAll)
        complain(tr("Add --full to read all events that etcd still has. %1").arg(warning));
}

ExitStatus HistoryCommand::reportIncidents(HistorySpan span)
{
    const auto isAtUrl = [this](const Lifetime &each) { return hasUrl(*each.instance, m_options); };
    span.summaries.removeIf([&](const HistorySummary &each) {
        return !m_options.url.isEmpty() && std::ranges::none_of(each.cause.members, isAtUrl);
    });
    span.events.removeIf(
        [this](const HistoryEvent &each) { return !hasUrl(*each.instance, m_options); });
    const QString name = m_options.name();
    if (!name.isEmpty() && span.events.isEmpty() && span.summaries.isEmpty()
        && selectedRows().isEmpty()) {
        complain(tr("The history has no events of %1 for this period.").arg(name));
        return NothingFound;
    }
    if (!m_options.url.isEmpty() && span.summaries.isEmpty()) {
        complain(tr("No incident or change has an instance at %1. For a whole host, give its "
                    "address as NAME.")
                     .arg(m_options.url));
        return NothingFound;
    }
    if (m_options.output == Options::Output::Markdown) {
        const QString now = dateTimeText(QDateTime::currentDateTime());
        QString period = m_options.moment.isNull()
                             ? tr("Up to %1").arg(now)
                             : tr("From %1 to %2").arg(m_options.moment.toString(), now);
        if (!name.isEmpty())
            period = tr("%1, only for %2").arg(period, name);
        if (m_session.status().error)
            period = tr("%1; etcd is unavailable, so later events may be missing").arg(period);
        return print(markdownReport(span, m_options.connection.toString(), period).toUtf8())
                   ? Done
                   : Failed;
    }
    reportMissing(span);
    if (span.cutAt)
        complain(span.cutText());
    if (std::ranges::none_of(std::as_const(span.summaries), &HistorySummary::isIncident))
        complain(withFullStop(span.calmText()));
    std::optional<InEnglish> english;
    if (!isForPeople(m_options))
        english.emplace();
    return (span.summaries.isEmpty() && !m_options.isJson())
                   || print(incidentsText(span, m_options))
               ? Done
               : Failed;
}

ExitStatus HistoryCommand::report(HistorySpan span)
{
    if (m_printsIncidents)
        return reportIncidents(std::move(span));
    const QStringList remarks = summaryLines(span);
    if (span.omittedChanges > 0)
        complain(tr("%1 earlier changes of documents are not printed. Select fewer with NAME or "
                    "--since.")
                     .arg(span.omittedChanges));
    if (span.hasMore)
        complain(tr("Only the last %1 events are printed. Select fewer with NAME or --since.")
                     .arg(span.events.size()));
    reportMissing(span);
    span.events.removeIf(
        [this](const HistoryEvent &each) { return !hasUrl(*each.instance, m_options); });
    span.notes.removeIf([this](const JournalEntry &each) {
        return !hasUrl({.key = each.key, .host = each.instance}, m_options);
    });
    if (std::ranges::any_of(std::as_const(span.events),
                            [](const HistoryEvent &each) { return each.instance->isStripped; }))
        complain(tr("Events from the shared history have only some fields of a document. The other "
                    "fields are not shared."));
    const std::optional<QByteArray> output = historyText(span, m_options);
    if (!output)
        complain(
            m_options.name().isEmpty()
                ? tr("The history has no events for this period.")
                : tr("The history has no events of %1 for this period.").arg(m_options.name()));
    if (!output && selectedRows().isEmpty())
        complainOnce(namesakeText(
            resembling(m_options.name(), m_namesakes->values(), m_options.context), m_options));
    const ExitStatus status = !output ? NothingFound : print(*output) ? Done : Failed;
    for (const QString &remark : remarks)
        complain(remark);
    return status;
}

ListAtCommand::ListAtCommand(const Options &options)
    : SurveyCommand(options)
{
    readHistory(m_session);
}

/// A registry whose keys were all deleted since can be found only at that revision.
void ListAtCommand::detectPastRegistries()
{
    m_session.health().detectAt(m_options.moment.revision)
        | then(this, [this](const Result<void> &found) {
              if (!found)
                  complain(tr("Registries that have no keys now may be missing. Select one with "
                              "--layout."));
              surveyAgain();
          });
}

bool ListAtCommand::usesDocuments() const
{
    return m_options.isJson() || m_options.verbose || !m_options.filter.isEmpty();
}

void ListAtCommand::surveyed()
{
    if (m_options.moment.revision > 0 && !std::exchange(m_hasDetected, true))
        return detectPastRegistries();
    m_session.history().stateAt(m_options.moment,
                                usesDocuments() ? PastDocuments::Exact : PastDocuments::Nearest)
        | then(this, [this](const Result<PastState> &state) {
              if (!state) {
                  complain(state.error().message());
                  finish(Failed);
              } else if (const auto all = servicesOf(state->instances); resolveAmong(all, all)) {
                  reportSkipped() | then(this, [this, state] { report(*state); });
              }
          });
}

void ListAtCommand::report(PastState state)
{
    QList<Instance> &instances = state.instances;
    QList<ServiceId> others =
        resembling(m_options.name(), servicesOf(instances), m_options.context);
    others.removeIf([this](const ServiceId &id) { return isSelected(id, m_options); });
    instances.removeIf([this](const Instance &each) {
        return !isSelected(each, m_options) || !matchesFilter(each, m_options);
    });
    if (refuse(m_options.filter.fault()))
        return;
    tellBroken(instances);
    if (std::ranges::any_of(std::as_const(instances), &Instance::isStripped))
        complain(strippedText());
    instances.removeIf(
        [](const Instance &each) { return each.problem == Instance::Problem::NotAnObject; });
    for (const QString &sentence : std::as_const(state.unknown)) {
        if (sentence != m_session.history().error()) // reportGaps() has it
            complain(sentence);
    }
    if (!state.unknown.isEmpty()) {
        if (reportGaps())
            complain(tr("Run history to see the recorded events and their revisions, then use --at "
                        "rev:N."));
    } else if (instances.isEmpty()) {
        complain(tr("No matching instance was registered at %1.").arg(m_options.moment.toString()));
        complainOnce(suggestion(others, m_options));
        if (!m_options.coversOthers())
            complain(tr("Add --layout all to include other frameworks."));
    }
    const bool hasOutput =
        !instances.isEmpty()
        || (m_options.output == Options::Output::Json && state.unknown.isEmpty());
    const bool isPrinted = !hasOutput || print(output(instances));
    finish(!isPrinted || !state.unknown.isEmpty() ? Failed
           : instances.isEmpty()                  ? NothingFound
                                                  : Done);
}

/// As `list` prints them, but without states and TTLs, which are not recorded.
QByteArray ListAtCommand::output(const QList<Instance> &instances) const
{
    using Output = Options::Output;

    if (m_options.output != Output::Table && !(m_options.isJson() && m_options.coversAll()))
        return text(instances, m_options, Output::Names);
    ResultTable table(m_options, {u"LAYOUT"_s, u"NAMESPACE"_s, u"NAME"_s, u"URL"_s, u"VERSION"_s},
                      3);
    QList<Instance> sorted = instances;
    if (isForPeople(m_options))
        std::ranges::stable_sort(
            sorted, [](const Instance &a, const Instance &b) { return isShownBefore(a, b); });
    for (const Instance &each : std::as_const(sorted)) {
        table.add(
            each.service,
            {layoutCell(each.registry), each.nameSpace, each.service, each.url, versionOf(each)},
            [&each] {
                return Json::object(identityFields(each)
                                    + Json::Fields{{u"document"_s, documentJson(each)}}
                                    + permanenceFields(each));
            });
    }
    return table.text();
}

} // namespace EtcdRegistry::Cli
