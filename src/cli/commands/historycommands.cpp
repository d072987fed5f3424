// SPDX-License-Identifier: MIT
#include "cli/commands/historycommands.h"

#include "base/plaintext.h"
#include "cli/output/eventoutput.h"
#include "cli/output/output.h"
#include "cli/output/table.h"
#include "layout/semantics.h"
#include "model/base/translation.h"
#include "model/history/history.h"
#include "model/session/settings.h"
#include "process/terminal.h"

using namespace Qt::StringLiterals;

namespace EtcdRegistry::Cli {

static QString eventTimeText(const QDateTime &time)
{
    return time.toLocalTime().toString(Qt::ISODateWithMs);
}

static QByteArray eventTimeJson(const QDateTime &time)
{
    return time.isValid() ? Json::quoted(eventTimeText(time)) : "null"_ba;
}

void recordHistory(Session &session)
{
    const HistoryOptions options = Settings().historyOptions();
    if (options.folder.isEmpty())
        complain(HistoryCommand::tr("Nothing is saved, because keeping the history on disk is "
                                    "switched off in the settings of etcd-registry-browser."));
    else // the window is to show the services that go down meanwhile
        session.storeServicesIn(ServiceFile::defaultFolder(), ServiceFile::Access::ReadWrite);
    session.history().setOptions(options);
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
    session.history().setOptions({.folder = Settings().historyOptions().folder, .isScratch = true});
}

HistoryCommand::HistoryCommand(const Options &options)
    : SurveyCommand(options)
{
    recordHistory(m_session);
}

void HistoryCommand::surveyed()
{
    History &history = m_session.history();
    const QString warning = history.fullReplayWarning();
    if (!m_options.replaysAll || warning.isEmpty())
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

void HistoryCommand::readSpan()
{
    constexpr qsizetype maxPrinted = 200'000;
    HistoryQuery query{.from = m_options.moment,
                       .maxEvents = maxPrinted,
                       .withSummaries = m_options.output == Options::Output::Default};
    if (!m_options.name().isEmpty() || m_options.allLayouts)
        query.isWanted = [options = m_options](const ServiceId &service) {
            return isSelected(service, options);
        };
    m_session.history().span(query) | then(this, [this](const Result<HistorySpan> &span) {
        if (span)
            return report(*span);
        complain(span.error().message());
        reportGaps();
        finish(Failed);
    });
}

void HistoryCommand::report(const HistorySpan &span)
{
    using Output = Options::Output;
    if (span.hasMore)
        complain(tr("Only the last %1 events are printed. Select fewer with NAME or --since.")
                     .arg(span.events.size()));
    for (const HistoryGap &gap : span.gaps)
        complain(tr("Gap %1. %2").arg(gap.when.text(dateTimeText), gap.text()));
    if (const QString warning = m_session.history().fullReplayWarning();
        !span.gaps.isEmpty() && !warning.isEmpty() && !m_options.replaysAll)
        complain(tr("Add --full to read all events that etcd still has. %1").arg(warning));
    QByteArray lines;
    for (const HistoryEvent &event : span.events)
        lines += lineOf(event);
    if (span.events.isEmpty())
        complain(
            m_options.name().isEmpty()
                ? tr("The history has no events for this period.")
                : tr("The history has no events of %1 for this period.").arg(m_options.name()));
    const bool isPrinted =
        print(m_options.output == Output::Names ? names(lines, m_options) : lines);
    for (const HistorySummary &summary : span.summaries)
        complain(tr("Summary, %1: %2").arg(summary.when.text(dateTimeText), summary.text));
    finish(!reportGaps() || !isPrinted ? Failed : span.events.isEmpty() ? NothingFound : Done);
}

QByteArray HistoryCommand::lineOf(const HistoryEvent &event) const
{
    using Output = Options::Output;
    const Instance &instance = *event.instance;
    const TimeBounds &when = event.when;
    if (m_options.output == Output::Names)
        return plainText(instance.service).toUtf8() + '\n';
    if (m_options.output == Output::Json || m_options.output == Output::JsonLines) {
        Json::Fields fields = eventFields(eventWord(event.kind), instance, event.before.get(),
                                          event.ownChange, m_options);
        fields.prepend({u"time"_s, eventTimeJson(when.isExact() ? when.latest : QDateTime())});
        fields.append({u"revision"_s,
                       event.isRevisionExact ? QByteArray::number(event.revision) : "null"_ba});
        if (!when.isExact())
            fields += Json::Fields{{u"earliest"_s, eventTimeJson(when.earliest)},
                                   {u"latest"_s, eventTimeJson(when.latest)}};
        return plainJson(Json::object(fields)) + '\n';
    }
    if (event.before && isNoise(*event.before, instance))
        return {};
    const InEnglish english;
    QStringList columns{when.isExact() ? eventTimeText(when.latest) : when.text(dateTimeText),
                        (event.isRevisionExact ? u"rev:%1"_s : u"rev<=%1"_s).arg(event.revision)};
    columns += eventColumns(eventWord(event.kind), instance, event.before.get(), event.ownChange,
                            m_options);
    if (instance.url.isEmpty()) // as with an invalid value: only the key tells which one it is
        columns += instance.key;
    if (const QString version = versionOf(instance); !event.before && !version.isEmpty())
        columns += version;
    return plainText(columns.join(u"  "_s)).toUtf8() + '\n';
}

ListAtCommand::ListAtCommand(const Options &options)
    : SurveyCommand(options)
{
    readHistory(m_session);
}

/// A registry whose keys were all deleted since can be found only at that revision.
void ListAtCommand::detectPastRegistries()
{
    m_session.detectAt(m_options.moment.revision) | then(this, [this](const Result<void> &found) {
        if (!found)
            complain(
                tr("Registries that have no keys now may be missing. Select one with --layout."));
        surveyAgain();
    });
}

void ListAtCommand::surveyed()
{
    if (m_options.moment.revision > 0 && !std::exchange(m_hasDetected, true))
        return detectPastRegistries();
    m_session.history().stateAt(m_options.moment)
        | then(this, [this](const Result<PastState> &state) {
              if (state)
                  return report(*state);
              complain(state.error().message());
              finish(Failed);
          });
}

void ListAtCommand::report(PastState state)
{
    QList<Instance> &instances = state.instances;
    instances.removeIf([this](const Instance &each) { return !isSelected(each, m_options); });
    tellBroken(instances);
    instances.removeIf(
        [](const Instance &each) { return each.problem == Instance::Problem::NotAnObject; });
    for (const QString &sentence : std::as_const(state.unknown))
        complain(sentence);
    if (!state.unknown.isEmpty()) {
        reportGaps();
        complain(
            tr("Run history to see the recorded events and their revisions, then use --at rev:N."));
    } else if (instances.isEmpty()) {
        complain(tr("No matching instance was registered at %1.").arg(m_options.moment.toString()));
        if (!m_options.allLayouts)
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
    const bool isJson = m_options.output == Output::Json || m_options.output == Output::JsonLines;
    if (m_options.output != Output::Table && !(isJson && m_options.allLayouts))
        return text(instances, m_options, Output::Names);
    Table table({u"LAYOUT"_s, u"NAMESPACE"_s, u"NAME"_s, u"URL"_s, u"VERSION"_s}, 3);
    QByteArrayList objects;
    for (const Instance &each : instances) {
        if (isJson)
            objects.append(Json::object(identityFields(each)
                                        + Json::Fields{{u"document"_s, documentJson(each)}}
                                        + permanenceFields(each)));
        else
            table.add(
                {each.registry.layout(), each.nameSpace, each.service, each.url, versionOf(each)});
    }
    return listed(table, objects, {}, m_options);
}

} // namespace EtcdRegistry::Cli
