// SPDX-License-Identifier: MIT
#include "model/history/report.h"

#include "base/plaintext.h"
#include "model/base/savefile.h"
#include "model/base/translation.h"
#include "model/history/incidentreport.h"
#include "model/rows/registrytitles.h"

#include <QCoreApplication>
#include <QFileInfo>

#include <algorithm>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

namespace {

struct ReportText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::Report)
};

bool isNoteworthy(const JournalEntry &note)
{
    using What = JournalEntry::What;
    return note.kind != JournalEntry::Kind::Watch || note.isTrouble()
           || note.what == What::Recovered || note.what == What::Led;
}

/// Each line with the number of events that precede it.
using PlacedLines = QList<std::pair<qsizetype, HistoryLine>>;

PlacedLines gapsAndNotes(const HistorySpan &span)
{
    const QList<HistoryEvent> &events = span.events;
    PlacedLines lines;
    for (qsizetype i = 0; i < span.gaps.size(); ++i) {
        const HistoryGap &gap = span.gaps[i];
        const auto next = std::ranges::find_if(events, [&gap](const HistoryEvent &event) {
            return event.era == gap.era ? event.revision > gap.revisions.from
                                        : event.when.latest >= gap.when.latest;
        });
        lines.append({next - events.begin(), {span, HistoryLine::Kind::Gap, i}});
    }
    qsizetype place = 0;
    for (qsizetype i = 0; i < span.notes.size(); ++i) {
        while (place < events.size() && events[place].when.earliest <= span.notes[i].time)
            ++place;
        if (isNoteworthy(span.notes[i]))
            lines.append({place, {span, HistoryLine::Kind::Note, i}});
    }
    return lines;
}

QList<HistoryLine> inPlaceOrder(PlacedLines placed)
{
    std::ranges::stable_sort(placed, {}, &PlacedLines::value_type::first);
    QList<HistoryLine> lines;
    lines.reserve(placed.size());
    for (const auto &each : std::as_const(placed))
        lines.append(each.second);
    return lines;
}

QString exportedLine(const HistoryLine &line, bool isCsv)
{
    const JournalEntry entry = line.entry();
    const TimeBounds when = line.when();
    const QString time = !when.isExact() ? when.text(dateTimeText)
                         : isCsv         ? when.latest.toString(Qt::ISODateWithMs)
                                 : shownTime(when.latest).toString("yyyy-MM-dd HH:mm:ss.zzz"_L1);
    const QString kind = line.kind() == HistoryLine::Kind::Gap ? u"gap"_s : kindWord(entry.kind);
    // HistoryLine shortens a note, but the journal's exports have it whole.
    const QString text = line.kind() == HistoryLine::Kind::Note ? entry.text() : line.text();
    if (isCsv)
        return csvLine(
            {time, kind, entry.nameSpace, entry.service, entry.instance, entry.key, text});
    return plainText(u"%1  %2  %3  %4"_s.arg(time, kind.leftJustified(8),
                                             subjectText(entry).leftJustified(24), text))
           + u'\n';
}

QByteArray eventLinesAs(const QString &suffix, const QList<HistoryLine> &lines, Secrets secrets)
{
    const InEnglish english;
    const bool isCsv = suffix == "csv"_L1;
    const auto form =
        secrets == Secrets::Shown ? JournalEntry::Form::Exact : JournalEntry::Form::Masked;
    QByteArray text;
    if (isCsv)
        text = csvLine(u"time kind namespace service instance key what"_s.split(u' ')).toUtf8();
    for (const HistoryLine &line : lines)
        text += suffix.startsWith("json"_L1) ? plainJson(line.entry().toJson(form)) + '\n'
                                             : exportedLine(line, isCsv).toUtf8();
    return text;
}

} // namespace

QList<HistoryLine> HistoryLine::eventsOf(const HistorySpan &span)
{
    PlacedLines lines = gapsAndNotes(span);
    for (qsizetype i = 0; i < span.events.size(); ++i)
        lines.append({i, {span, Kind::Event, i}});
    return inPlaceOrder(std::move(lines));
}

const HistoryEvent *HistoryLine::event() const
{
    return m_kind == Kind::Event ? &m_span->events[m_index] : nullptr;
}

TimeBounds HistoryLine::when() const
{
    switch (m_kind) {
    case Kind::Event:
        return event()->when;
    case Kind::Gap:
        return m_span->gaps[m_index].when;
    case Kind::Note:
        break;
    }
    return {m_span->notes[m_index].time, m_span->notes[m_index].time};
}

QString HistoryLine::revision() const
{
    if (!event())
        return {};
    return (event()->isRevisionExact ? QString() : u"≤ "_s) + QString::number(event()->revision);
}

QString HistoryLine::subject() const
{
    if (m_kind == Kind::Event)
        return plainLine(servicePath(ServiceId::of(*event()->instance)));
    if (m_kind == Kind::Note)
        return plainLine(subjectText(m_span->notes[m_index]));
    return ReportText::tr("gap");
}

QString HistoryLine::text() const
{
    switch (m_kind) {
    case Kind::Event:
        return eventText(*event());
    case Kind::Gap:
        return m_span->gaps[m_index].text();
    case Kind::Note:
        break;
    }
    return plainLine(m_span->notes[m_index].text());
}

JournalEntry HistoryLine::entry() const
{
    return m_kind == Kind::Note    ? m_span->notes[m_index]
           : m_kind == Kind::Event ? event()->entry()
                                   : JournalEntry();
}

std::optional<ServiceId> HistoryLine::service() const
{
    return event() ? ServiceId::of(*event()->instance) : entry().serviceId();
}

std::optional<InstanceState> HistoryLine::sign() const
{
    return m_kind == Kind::Gap ? InstanceState::Unchecked : entry().sign();
}

QByteArray journalAs(const QString &suffix, const QList<JournalEntry> &entries, Secrets secrets)
{
    const HistorySpan span{.notes = entries};
    QList<HistoryLine> lines;
    for (qsizetype i = 0; i < entries.size(); ++i)
        lines.emplaceBack(span, HistoryLine::Kind::Note, i);
    return eventLinesAs(suffix.toLower(), lines, secrets);
}

QString exportJournal(const QString &path, const QList<JournalEntry> &entries, Secrets secrets)
{
    return saveFile(path, journalAs(QFileInfo(path).suffix(), entries, secrets));
}

bool isEventExport(const QString &path)
{
    const QString suffix = QFileInfo(path).suffix().toLower();
    return suffix == "csv"_L1 || suffix == "txt"_L1;
}

QString exportHistory(const QString &path, const HistorySpan &span, const QString &cluster,
                      const QString &period)
{
    const QString suffix = QFileInfo(path).suffix().toLower();
    return saveFile(path, isEventExport(path)
                              ? eventLinesAs(suffix, HistoryLine::eventsOf(span), Secrets::Masked)
                              : markdownReport(span, cluster, period).toUtf8());
}

} // namespace EtcdRegistry
