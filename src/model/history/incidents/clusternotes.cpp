// SPDX-License-Identifier: MIT
#include "model/history/incidents/clusternotes.h"

#include "base/errordetails.h"
#include "base/plaintext.h"
#include "model/health/rules.h"

#include <QCoreApplication>

namespace EtcdRegistry {

namespace {

struct ClusterNotesText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::ClusterNotes)
};

struct Silence
{
    QDateTime began{}; ///< invalid: only its end was noted
    QDateTime ended{}; ///< invalid: it has not
    bool lacksLeader = false;
    bool isEndSeen = true; ///< else it had ended when the next session began
    bool isShared = false;
};

QList<Silence> silencesIn(const QList<JournalEntry> &notes, bool isShared)
{
    using enum JournalEntry::What;
    QList<Silence> silences;
    std::optional<Silence> open;
    for (const JournalEntry &note : notes) {
        if (note.isShared != isShared)
            continue;
        if (note.what == CutOff && note.error && ErrorDetail::saysV2IsOff(note.error->detail))
            continue; // etcd has responded
        if (note.what == CutOff || note.what == NoLeader) {
            open = open.value_or(Silence{.began = note.time, .isShared = isShared});
            open->lacksLeader |= note.what == NoLeader;
        } else if (note.what == Led || note.what == Recovered) {
            silences.emplaceBack(open.value_or(Silence())).ended = note.time;
            open.reset();
        } else if (note.what == Connected && open) {
            open->ended = note.time;
            open->isEndSeen = false;
            silences += *open;
            open.reset();
        }
    }
    if (open)
        silences += *open;
    return silences;
}

/// This machine and the recorder each have their own.
QList<Silence> silencesIn(const QList<JournalEntry> &notes)
{
    return silencesIn(notes, false) + silencesIn(notes, true);
}

HistorySummary clusterSummary(const QString &title, const QDateTime &began, const QDateTime &ended)
{
    return {.kind = HistorySummary::Kind::Cluster,
            .title = title,
            .text = title,
            .when = {began, began},
            .ended = {ended, ended},
            .before = {.time = began.addMSecs(-1)},
            .last = {.time = ended}};
}

} // namespace

EtcdOutages outagesIn(const QList<JournalEntry> &notes)
{
    EtcdOutages outages;
    for (const QList<Silence> silences = silencesIn(notes); const Silence &each : silences) {
        if (each.ended.isValid() && each.isEndSeen)
            addOutage(
                outages,
                {.began = (each.began.isValid() ? each.began : each.ended).toMSecsSinceEpoch(),
                 .ended = each.ended.toMSecsSinceEpoch()});
    }
    for (const JournalEntry &note : notes) {
        if (note.what == JournalEntry::What::Leads)
            addOutage(outages, EtcdOutage::election(note.time.toMSecsSinceEpoch(), note.duration));
    }
    return outages;
}

QList<HistorySummary> clusterSummaries(const QList<JournalEntry> &notes)
{
    QList<HistorySummary> summaries;
    for (const QList<Silence> silences = silencesIn(notes); const Silence &each : silences) {
        if (!each.began.isValid())
            continue;
        HistorySummary &summary = summaries.emplaceBack(clusterSummary(
            each.lacksLeader ? ClusterNotesText::tr("etcd had no leader")
            : each.isShared  ? ClusterNotesText::tr("etcd was unreachable from the recorder")
                             : ClusterNotesText::tr("etcd was unreachable from this machine"),
            each.began, each.ended));
        summary.isIncident = summary.isTrouble =
            !each.ended.isValid()
            || each.began.msecsTo(each.ended) >= inMs(HealthRules::leaderGrace);
        summary.isOngoing = !each.ended.isValid();
        if (!each.isEndSeen)
            summary.ended.earliest = each.began;
        summary.effect = each.lacksLeader ? ClusterNotesText::tr("No client could register")
                                          : ClusterNotesText::tr("Services could not be observed");
    }
    for (const JournalEntry &note : notes) {
        using enum JournalEntry::What;
        if (note.what == Leads || note.what == NoAnswer)
            summaries += clusterSummary(
                (note.what == Leads ? ClusterNotesText::tr("etcd node %1 was elected leader")
                                    : ClusterNotesText::tr("etcd node %1 became unreachable"))
                    .arg(plainLine(note.instance)),
                note.time, note.time);
    }
    std::ranges::stable_sort(summaries, {},
                             [](const HistorySummary &each) { return each.when.latest; });
    return summaries;
}

void explainByNotes(QList<HistorySummary> &summaries, QList<HistorySummary> &noted)
{
    for (HistorySummary &incident : summaries) {
        if (!incident.isIncident || incident.cause.kind != Cause::Kind::Etcd)
            continue;
        noted.removeIf([&incident](const HistorySummary &each) {
            const qint64 earlier = each.when.latest.msecsTo(incident.when.latest);
            if (each.isIncident || earlier > inMs(HealthRules::together)
                || earlier < -inMs(HealthRules::afterElection))
                return false;
            incident.background +=
                ClusterNotesText::tr("At %1, %2.").arg(clockText(each.when.latest), each.title);
            incident.before = {.time = std::min(incident.before.time, each.before.time)};
            return true;
        });
    }
}

} // namespace EtcdRegistry
