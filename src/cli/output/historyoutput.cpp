// SPDX-License-Identifier: MIT
#include "cli/output/historyoutput.h"

#include "base/plaintext.h"
#include "cli/output/eventoutput.h"
#include "cli/output/resulttable.h"
#include "layout/semantics.h"
#include "model/base/translation.h"

using namespace Qt::StringLiterals;

namespace EtcdRegistry::Cli {

namespace {

/// Local times without their offset. Qt formats a time slowly, so it does that once a minute.
class EventTimes
{
public:
    QString text(const QDateTime &time)
    {
        constexpr qsizetype length = QLatin1StringView("2026-01-31T13:20:").size();
        constexpr qint64 minuteMs = 60'000;
        const qint64 ms = time.toMSecsSinceEpoch();
        if (std::exchange(m_minute, ms / minuteMs) != ms / minuteMs)
            m_prefix = isoTimeText(time).left(length);
        return m_prefix + QString::number(ms % minuteMs).rightJustified(5, u'0').insert(2, u'.');
    }

private:
    qint64 m_minute = -1;
    QString m_prefix;
};

} // namespace

static QByteArray eventJson(const HistoryEvent &event, const Options &options)
{
    const TimeBounds &when = event.when;
    Json::Fields fields = eventFields(eventWord(event.kind), *event.instance, event.before.get(),
                                      event.ownChange, options);
    fields.prepend({u"time"_s, timeJson(when.isExact() ? when.latest : QDateTime())});
    fields.append(
        {u"revision"_s, event.isRevisionExact ? QByteArray::number(event.revision) : "null"_ba});
    if (!when.isExact())
        fields += Json::Fields{{u"earliest"_s, timeJson(when.earliest)},
                               {u"latest"_s, timeJson(when.latest)}};
    if (event.isShared)
        fields.append({u"shared"_s, "true"});
    if (event.instance->isStripped)
        fields.append({u"stripped"_s, "true"});
    return Json::object(fields);
}

static QStringList eventCells(const HistoryEvent &event, const Options &options, EventTimes &times)
{
    const Instance &instance = *event.instance;
    const TimeBounds &when = event.when;
    QStringList cells{when.isExact() ? times.text(when.latest) : when.text(dateTimeText),
                      (event.isRevisionExact ? u"rev:%1"_s : u"rev<=%1"_s).arg(event.revision)};
    cells +=
        eventColumns(eventWord(event.kind), instance, event.before.get(), event.ownChange, options);
    if (instance.url.isEmpty()) // as with an invalid value: only the key tells which one it is
        cells += instance.key;
    if (const QString version = versionOf(instance); !event.before && !version.isEmpty())
        cells += version;
    return cells;
}

/// The old journal has no documents and no revisions.
static QByteArray importedJson(const JournalEntry &entry)
{
    return Json::object({{u"time"_s, timeJson(entry.time)},
                         {u"event"_s, Json::quoted(kindWord(entry.kind))},
                         {u"namespace"_s, Json::quoted(entry.nameSpace)},
                         {u"name"_s, Json::quoted(entry.service)},
                         {u"url"_s, Json::quoted(entry.instance)},
                         {u"key"_s, Json::quoted(entry.key)},
                         {u"document"_s, "null"},
                         {u"revision"_s, "null"}});
}

std::optional<QByteArray> historyText(const HistorySpan &span, Options options)
{
    using Output = Options::Output;
    const InEnglish english;
    if (options.isJson())
        options.output = Output::JsonLines; // like watch
    const bool isForPeople = options.output == Output::Default || options.output == Output::Table;
    ResultTable table(options,
                      {u"TIME"_s, u"REVISION"_s, u"EVENT"_s, u"NAME"_s, u"URL"_s, u"DETAILS"_s});
    QByteArray lines;
    EventTimes times;
    bool hasEvents = !span.events.isEmpty();
    const auto add = [&](const QString &name, const QStringList &cells, const auto &json) {
        constexpr qsizetype details = 5;
        hasEvents = true;
        if (options.output == Output::Default)
            lines += plainText(cells.join(u"  "_s)).toUtf8() + '\n';
        else
            table.add(name, cells.mid(0, details) << cells.mid(details).join(u"  "_s), json);
    };
    for (const JournalEntry &entry : span.notes) {
        if (entry.isNote() || entry.kind > JournalEntry::Kind::Late)
            continue;
        QStringList cells{times.text(entry.time), u"-"_s, kindWord(entry.kind).leftJustified(7),
                          subjectText(entry), entry.instance};
        if (entry.kind == JournalEntry::Kind::Changed)
            cells += differenceText(entry.difference);
        add(entry.service, cells, [&entry] { return importedJson(entry); });
    }
    for (const HistoryEvent &event : span.events) {
        if (!isForPeople || !event.before || event.weight != ChangeWeight::Noise)
            add(event.instance->service,
                isForPeople ? eventCells(event, options, times) : QStringList(),
                [&] { return eventJson(event, options); });
    }
    if (!hasEvents)
        return std::nullopt;
    return options.output == Output::Default ? lines : table.text();
}

} // namespace EtcdRegistry::Cli
