// SPDX-License-Identifier: MIT
#include "model/history/incidentreport.h"

#include "base/plaintext.h"
#include "base/sentence.h"
#include "model/base/durationtext.h"
#include "model/base/markdown.h"
#include "model/health/rules.h"
#include "model/history/report.h"
#include "model/rows/registrytitles.h"
#include "model/rows/rowoverlay.h"

#include <QCoreApplication>
#include <QLocale>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

namespace {

struct IncidentReportText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::Report)
};

constexpr qsizetype maxDetailedIncidents = 50;
constexpr qsizetype maxReportedChanges = 200;

QString deploysText(qsizetype count)
{
    return count == 1 ? IncidentReportText::tr("1 deploy")
                      : IncidentReportText::tr("%L1 deploys").arg(count);
}

QString tableRow(const QStringList &cells)
{
    return "| "_L1 + cells.join(" | "_L1) + " |\n"_L1;
}

QString tableHead(const QStringList &titles)
{
    return tableRow(titles) + u"|---"_s.repeated(titles.size()) + "|\n"_L1;
}

QString sectionOf(const QString &title, const QString &body)
{
    return body.isEmpty() ? QString() : QString("## "_L1 + title + "\n\n"_L1 + body + u'\n');
}

QString bulletOf(const TimeBounds &when, const QString &text)
{
    return u"- **%1**: %2\n"_s.arg(when.text(dateTimeText), markdownText(text));
}

QString stampText(const Stamp &stamp)
{
    return stamp.isNull() ? QString() : stamp.bounds().text(dateTimeText);
}

QString incidentTable(const QList<const HistorySummary *> &incidents)
{
    QString table =
        tableHead({IncidentReportText::tr("Began"), IncidentReportText::tr("Ended"),
                   IncidentReportText::tr("Lasted"), IncidentReportText::tr("What happened"),
                   IncidentReportText::tr("Effect")});
    for (const HistorySummary *each : incidents)
        table +=
            tableRow({each->when.text(dateTimeText),
                      each->ended.latest.isValid() ? each->ended.text(dateTimeText) : QString(),
                      each->lastedText(), markdownText(each->title), markdownText(each->effect)});
    return table;
}

QString incidentDetails(const HistorySummary &incident)
{
    constexpr qsizetype maxAddresses = 20;
    QHash<ServiceId, QStringList> addresses;
    for (const Lifetime &each : incident.cause.members)
        addresses[ServiceId::of(*each.instance)] += addressText(*each.instance);
    QString table =
        tableHead({IncidentReportText::tr("Service"), IncidentReportText::tr("State"),
                   IncidentReportText::tr("Last heartbeat"), IncidentReportText::tr("From"),
                   IncidentReportText::tr("Until"), IncidentReportText::tr("Lasted"),
                   IncidentReportText::tr("Instances lost")});
    for (const AffectedService &each : incident.services) {
        QStringList own = addresses.value(each.service);
        own.removeDuplicates();
        QString text = markdownText(plainLine(own.mid(0, maxAddresses).join(u", "_s)));
        if (own.size() > maxAddresses)
            text = IncidentReportText::tr("%1 and %2 more")
                       .arg(text, QString::number(own.size() - maxAddresses));
        const QString state = incident.isTrouble
                                  ? (each.wasDown ? IncidentReportText::tr("down")
                                                  : IncidentReportText::tr("degraded"))
                                  : (each.wasDown ? IncidentReportText::tr("gone")
                                                  : IncidentReportText::tr("smaller"));
        const Stamp &until = each.wasDown ? each.cameBack : each.restored;
        const Stamp &from = each.wentDown.isNull() ? each.began : each.wentDown;
        const Stamp heartbeat{0, each.lastHeartbeat, each.lastHeartbeat};
        QString lasted = lengthText(from.bounds(), until.bounds());
        if (!lasted.isEmpty() && heartbeat.isExact())
            lasted = IncidentReportText::tr("%1; %2 since the last heartbeat")
                         .arg(lasted, lengthText(heartbeat.bounds(), until.bounds()));
        table += tableRow({markdownText(plainLine(servicePath(each.service))), state,
                           stampText(heartbeat), stampText(from),
                           until.isNull() && each.isOngoing ? IncidentReportText::tr("ongoing")
                                                            : stampText(until),
                           lasted, text});
    }
    const QString time =
        withFullStop(IncidentReportText::tr("Time: %1").arg(incident.periodText(dateTimeText)));
    return u"### %1\n\n%2\n\n%3"_s.arg(
        markdownText(incident.title),
        markdownText((QStringList{time} + incident.story()).join(u' ')), table);
}

QString incidentsSection(const HistorySpan &span, const SummaryGroups &groups)
{
    const QList<const HistorySummary *> incidents = groups.incidents + groups.absences;
    QStringList blocks;
    if (!incidents.isEmpty())
        blocks += incidentTable(incidents);
    if (!groups.briefLosses.isEmpty())
        blocks += withFullStop(groups.briefLossesText()) + u'\n';
    QString body =
        blocks.isEmpty() ? QString(withFullStop(span.calmText()) + u'\n') : blocks.join(u'\n');
    if (span.cutAt)
        body += u'\n' + span.cutText() + u'\n';
    for (const HistorySummary *each : groups.incidents.mid(0, maxDetailedIncidents)) {
        if (!each->services.isEmpty())
            body += u'\n' + incidentDetails(*each);
    }
    return body;
}

/// `all` says what the summaries are.
QString latestBullets(const QList<const HistorySummary *> &summaries, const QString &all)
{
    QString body;
    for (const HistorySummary *each : summaries.mid(0, maxReportedChanges))
        body += bulletOf(each->when, each->text);
    if (summaries.size() > maxReportedChanges)
        body += u'\n'
                + IncidentReportText::tr("These are the latest %1 of %2.")
                      .arg(QString::number(maxReportedChanges), all)
                + u'\n';
    return body;
}

QString eventsSection(const HistorySpan &span)
{
    QString body;
    if (span.hasMore)
        body +=
            IncidentReportText::tr("Only the last %1 events are included.").arg(span.events.size())
            + "\n\n"_L1;
    if (span.omittedChanges > 0)
        body += IncidentReportText::tr("%L1 earlier changes of documents are left out.")
                    .arg(span.omittedChanges)
                + "\n\n"_L1;
    const QList<HistoryLine> lines = HistoryLine::eventsOf(span);
    if (lines.isEmpty())
        return body + IncidentReportText::tr("No events.") + u'\n';
    body += tableHead({IncidentReportText::tr("Time"), IncidentReportText::tr("Revision"),
                       IncidentReportText::tr("Service"), IncidentReportText::tr("Event")});
    for (const HistoryLine &line : lines)
        body += tableRow({line.when().text(dateTimeText), line.revision(),
                          markdownText(line.subject()), markdownText(line.text())});
    return body;
}

} // namespace

SummaryGroups::SummaryGroups(const HistorySpan &span)
{
    const bool separatesBrief = std::ranges::count_if(span.summaries, &HistorySummary::isBriefLoss)
                                > HistoryRules::maxListedBriefLosses;
    for (qsizetype i = span.summaries.size() - 1; i >= 0; --i) {
        const HistorySummary *each = &span.summaries[i];
        if (separatesBrief && each->isBriefLoss())
            briefLosses += each;
        else
            (each->kind == HistorySummary::Kind::Silence ? silences
             : !each->isIncident                         ? changes
             : each->isUnobservedAbsence()               ? absences
                                                         : incidents) += each;
        deploys += each->kind == HistorySummary::Kind::Version ? 1 : 0;
    }
}

QStringList incidentCountTexts(qsizetype alarms, qsizetype questions)
{
    QStringList parts;
    if (alarms > 0)
        parts += alarms == 1 ? IncidentReportText::tr("1 incident")
                             : IncidentReportText::tr("%L1 incidents").arg(alarms);
    if (questions > 0)
        parts += questions == 1 ? IncidentReportText::tr("1 question")
                                : IncidentReportText::tr("%L1 questions").arg(questions);
    return parts;
}

QString SummaryGroups::countsText() const
{
    const QList<const HistorySummary *> all = incidents + briefLosses + absences;
    const qsizetype alarms = std::ranges::count(all, true, &HistorySummary::isTrouble);
    const qsizetype answered = std::ranges::count(all, true, &HistorySummary::isAccepted);
    QStringList parts = incidentCountTexts(alarms, all.size() - alarms - answered);
    if (deploys > 0)
        parts += deploysText(deploys);
    return parts.join(u" · ");
}

QString SummaryGroups::changesText() const
{
    const qsizetype others = changes.size() - deploys;
    if (others == 0)
        return deploysText(deploys);
    if (deploys == 0)
        return others == 1 ? IncidentReportText::tr("1 ordinary change")
                           : IncidentReportText::tr("%L1 ordinary changes").arg(others);
    return others == 1
               ? IncidentReportText::tr("%1 and 1 other ordinary change").arg(deploysText(deploys))
               : IncidentReportText::tr("%1 and %2 other ordinary changes")
                     .arg(deploysText(deploys), QLocale().toString(others));
}

QString SummaryGroups::briefLossesText() const
{
    return IncidentReportText::tr(
               "%1 brief losses, each replaced within %2 while its service stayed up")
        .arg(QLocale().toString(briefLosses.size()), wholeDurationText(HealthRules::together));
}

QString markdownReport(const HistorySpan &span, const QString &cluster, const QString &period)
{
    const SummaryGroups groups(span);
    QString gaps;
    for (const HistoryGap &gap : span.gaps)
        gaps += bulletOf(gap.when, gap.text());
    for (const HistorySummary *each : groups.silences)
        gaps += u"- **%1**: %2\n"_s.arg(each->periodText(dateTimeText),
                                        markdownText(withFullStop(each->title)));
    const QString heading = !span.recordedSince.isValid()
                                ? period
                                : IncidentReportText::tr("%1, but observed only since %2")
                                      .arg(period, dateTimeText(span.recordedSince));
    const QString zone = shownTime(QDateTime::currentDateTime()).timeZoneAbbreviation();
    return "# "_L1 + IncidentReportText::tr("History of %1").arg(markdownText(plainLine(cluster)))
           + "\n\n"_L1
           + IncidentReportText::tr("%1. Times are in %2. etcd stores no times, so an event that "
                                    "was not observed has only bounds.")
                 .arg(markdownText(heading), zone)
           + (span.recordedBy.isEmpty()
                  ? QString()
                  : QString(u' ' + markdownText(withFullStop(span.recordedBy))))
           + "\n\n"_L1
           + sectionOf(IncidentReportText::tr("Incidents"), incidentsSection(span, groups))
           + sectionOf(
               IncidentReportText::tr("Brief losses"),
               latestBullets(groups.briefLosses, QLocale().toString(groups.briefLosses.size())))
           + sectionOf(IncidentReportText::tr("Gaps"), gaps)
           + sectionOf(IncidentReportText::tr("Deploys and other changes"),
                       latestBullets(groups.changes, groups.changesText()))
           + sectionOf(IncidentReportText::tr("Events"), eventsSection(span)).chopped(1);
}

} // namespace EtcdRegistry
