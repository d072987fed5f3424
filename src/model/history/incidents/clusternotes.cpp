// SPDX-License-Identifier: MIT
#include "model/history/incidents/clusternotes.h"

#include "base/plaintext.h"
#include "model/journal/etcdoutages.h"

#include <QCoreApplication>

namespace EtcdRegistry {

namespace {

using What = JournalEntry::What;

struct ClusterNotesText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::ClusterNotes)
};

/// A fault of one member or service, between two notes.
struct Episode
{
    JournalEntry note{}; ///< the last that reported it
    TimeBounds began{};
    TimeBounds ended{}; ///< invalid: no end was noted
    bool isLast = true; ///< of its subject
};

/// Sorts them, and joins those that are only a moment apart.
QList<TimeSpan> joinedTimes(QList<TimeSpan> times)
{
    std::ranges::sort(times);
    QList<TimeSpan> joined;
    for (const TimeSpan &each : std::as_const(times)) {
        if (joined.isEmpty() || each.first - joined.last().second > inMs(HealthRules::outagePause))
            joined += each;
        joined.last().second = std::max(joined.last().second, each.second);
    }
    return joined;
}

/// What is noted when an observation begins may have happened at any time since the previous one.
TimeBounds boundsOfNote(const QDateTime &time, const QList<TimeSpan> &observed)
{
    const EpochMs ms = time.toMSecsSinceEpoch();
    const EpochMs margin = inMs(HealthRules::afterElection);
    const auto near = std::ranges::lower_bound(observed, ms - margin, {}, &TimeSpan::first);
    if (near == observed.end() || near->first > ms + margin)
        return {time, time};
    return {near == observed.begin() ? QDateTime() : storedTime(std::prev(near)->second), time};
}

QList<Episode> episodesIn(const QList<JournalEntry> &notes, What begins, What ends,
                          const QList<TimeSpan> &observed)
{
    QList<Episode> episodes;
    QHash<std::pair<ServiceId, QString>, qsizetype> open;
    for (const JournalEntry &note : notes) {
        if (note.what != begins && note.what != ends)
            continue;
        const std::pair subject(note.serviceId().value_or(ServiceId()),
                                note.isAboutSiblings() ? QString() : note.instance);
        const TimeBounds when = boundsOfNote(note.time, observed);
        const qsizetype known = open.value(subject, -1);
        if (note.what == ends) {
            if (open.remove(subject))
                episodes[known].ended = when;
        } else if (known >= 0
                   && episodes[known].note.time.msecsTo(note.time)
                          <= inMs(HistoryRules::maxSamplePause)) {
            episodes[known].note = note; // each session reports it again
        } else if (known < 0 || !when.isExact()) {
            if (known >= 0)
                episodes[known].isLast = false;
            open.insert(subject, episodes.size());
            episodes.append({.note = note, .began = when});
        }
    }
    return episodes;
}

HistorySummary notedSummary(HistorySummary::Kind kind, const QString &title,
                            const TimeBounds &began, const TimeBounds &ended)
{
    return {.kind = kind,
            .title = title,
            .text = title,
            .when = began,
            .ended = ended,
            .before = {.time = began.earliest.addMSecs(-1)},
            .last = {.time = ended.latest}};
}

bool isBrief(const QDateTime &began, const QDateTime &ended)
{
    return ended.isValid() && began.msecsTo(ended) < inMs(HealthRules::leaderGrace);
}

/// A lost connection is noticed only after a timeout, and a pause of this machine not at all. So
/// the times in which a session observed nothing decide when a silence began.
QList<Silence> silencesOf(const QList<JournalEntry> &notes, const QList<TimeSpan> &observed)
{
    QList<Silence> silences = silencesIn(notes);
    QList<EpochMs> sessions;
    for (const JournalEntry &note : notes) {
        if (note.what == What::Connected)
            sessions += note.time.toMSecsSinceEpoch();
    }
    for (qsizetype i = 1; i < observed.size(); ++i) {
        const QDateTime from = storedTime(observed[i - 1].second);
        const QDateTime to = storedTime(observed[i].first);
        const auto session =
            std::ranges::upper_bound(std::as_const(sessions), observed[i - 1].second);
        if (isBrief(from, to) || session == sessions.cbegin()
            || (session != sessions.cend()
                && *session <= observed[i].first + inMs(HealthRules::outagePause)))
            continue;
        const auto noted = std::ranges::find_if(silences, [&](const Silence &each) {
            return each.began <= to.addSecs(HealthRules::outagePause.count()) && each.ended >= from;
        });
        if (noted == silences.end())
            silences.append({.began = from, .ended = to, .isPause = true});
        else if (!noted->lacksLeader && from < noted->began)
            noted->isPause =
                from.msecsTo(std::exchange(noted->began, from)) > inMs(HealthRules::together);
    }
    return silences;
}

HistorySummary silenceSummary(const Silence &silence, const HistoryVerdict &verdict)
{
    using Kind = HistorySummary::Kind;
    const bool isLong = !isBrief(silence.began, silence.ended);
    const bool isOngoing = !silence.ended.isValid() && verdict.isCutOff;
    HistorySummary summary = notedSummary(
        isLong && !silence.lacksLeader ? Kind::Silence : Kind::Cluster,
        silence.lacksLeader ? (isOngoing ? ClusterNotesText::tr("etcd has no leader")
                                         : ClusterNotesText::tr("etcd had no leader"))
        : silence.isPause   ? ClusterNotesText::tr("The recording was interrupted, as by a sleep")
        : silence.isShared  ? ClusterNotesText::tr("etcd was unreachable from the recorder")
        : isOngoing         ? ClusterNotesText::tr("etcd cannot be read from this machine")
                            : ClusterNotesText::tr("etcd was unreachable from this machine"),
        {silence.began, silence.began},
        {silence.isEndSeen ? silence.ended : silence.began, silence.ended});
    summary.isIncident = summary.isTrouble = isLong && silence.lacksLeader;
    summary.isOngoing = isOngoing;
    if (silence.lacksLeader)
        summary.effect = isOngoing ? ClusterNotesText::tr("No client can register")
                                   : ClusterNotesText::tr("No client could register");
    else
        summary.effect = isOngoing ? ClusterNotesText::tr("Services cannot be observed")
                                   : ClusterNotesText::tr("Services could not be observed");
    return summary;
}

/// A member is unreachable only while another one answers. False: nothing is left of the episode.
bool trimBySilences(Episode &episode, const QList<Silence> &silences)
{
    constexpr qint64 polling = inMs(HealthRules::nodePolling);
    for (const Silence &each : silences) {
        const QDateTime &began = episode.began.latest;
        if (each.lacksLeader || !each.began.isValid() || began < each.began.addMSecs(-polling)
            || (each.ended.isValid() && began > each.ended))
            continue;
        if (!each.ended.isValid()
            || (episode.ended.latest.isValid()
                    ? episode.ended.latest <= each.ended.addMSecs(2 * polling)
                    : !each.isEndSeen && episode.note.time < each.ended))
            return false;
        episode.began.latest = each.ended;
    }
    return true;
}

HistorySummary memberSummary(const Episode &episode, const HistoryVerdict &verdict)
{
    const QString &member = episode.note.instance;
    const QString name = plainLine(verdict.memberNames.value(member, member));
    HistorySummary summary =
        notedSummary(HistorySummary::Kind::Cluster,
                     ClusterNotesText::tr("etcd member %1 was unreachable").arg(name),
                     episode.began, episode.ended);
    summary.isIncident = summary.isTrouble = !isBrief(episode.began.latest, episode.ended.earliest);
    summary.isOngoing =
        episode.isLast && !episode.ended.latest.isValid() && verdict.unreachable.contains(member);
    summary.effect = ClusterNotesText::tr("One member fewer for etcd's quorum");
    summary.cause.where = member;
    if (summary.isOngoing)
        summary.title = summary.text =
            ClusterNotesText::tr("etcd member %1 is unreachable").arg(name);
    if (verdict.memberNames.contains(member))
        summary.background += ClusterNotesText::tr("Its address is %1.").arg(plainLine(member));
    return summary;
}

HistorySummary siblingSummary(const Episode &episode, const HistoryVerdict &verdict,
                              const std::optional<RegistryTitles> &titles)
{
    const ServiceId id = episode.note.serviceId().value_or(ServiceId());
    const QString name = titles ? titles->placeAndName(id) : plainLine(servicePath(id));
    const bool isOngoing =
        episode.isLast && !episode.ended.latest.isValid() && verdict.lackingSiblings.contains(id);
    const QString title =
        episode.note.what == What::LeaderLost
            ? (isOngoing ? ClusterNotesText::tr("%1 has no leader")
                         : ClusterNotesText::tr("%1 had no leader"))
            : (isOngoing ? ClusterNotesText::tr("%1 has an instance without its heartbeat key")
                         : ClusterNotesText::tr("%1 had an instance without its heartbeat key"));
    HistorySummary summary = notedSummary(HistorySummary::Kind::Condition, title.arg(name),
                                          episode.began, episode.ended);
    summary.isIncident = summary.isTrouble = true;
    summary.isOngoing = isOngoing;
    summary.effect = (summary.isOngoing ? ClusterNotesText::tr("%1 is degraded")
                                        : ClusterNotesText::tr("%1 was degraded"))
                         .arg(name);
    summary.cause.kind = Cause::Kind::Service;
    summary.services.append({.service = id,
                             .began = Stamp::of(0, episode.began),
                             .restored = Stamp::of(0, episode.ended),
                             .isOngoing = summary.isOngoing});
    return summary;
}

} // namespace

QList<HistorySummary> notedSummaries(const QList<JournalEntry> &notes, QList<TimeSpan> observed,
                                     const HistoryVerdict &verdict,
                                     const std::optional<RegistryTitles> &titles)
{
    observed = joinedTimes(std::move(observed));
    QList<HistorySummary> summaries;
    const QList<Silence> silences = silencesOf(notes, observed);
    for (const Silence &each : silences) {
        if (each.began.isValid())
            summaries += silenceSummary(each, verdict);
    }
    for (QList<Episode> members = episodesIn(notes, What::NoAnswer, What::Answers, observed);
         Episode & each : members) {
        if (trimBySilences(each, silences))
            summaries += memberSummary(each, verdict);
    }
    for (const QList<Episode> episodes =
             episodesIn(notes, What::LeaderLost, What::LeaderFound, observed)
             + episodesIn(notes, What::SignOfLifeLost, What::SignOfLifeFound, observed);
         const Episode &each : episodes) {
        if (each.note.what != What::LeaderLost
            || !isBrief(each.began.latest, each.ended.earliest)) // else a switchover
            summaries += siblingSummary(each, verdict, titles);
    }
    for (const JournalEntry &note : notes) {
        const TimeBounds when =
            note.what == What::Leads ? boundsOfNote(note.time, observed) : TimeBounds();
        if (note.what == What::Leads)
            summaries += notedSummary(
                HistorySummary::Kind::Cluster,
                ClusterNotesText::tr("etcd member %1 was elected leader")
                    .arg(plainLine(verdict.memberNames.value(note.instance, note.instance))),
                when, when);
    }
    std::ranges::stable_sort(summaries, {},
                             [](const HistorySummary &each) { return each.when.latest; });
    return summaries;
}

HistorySummary lostMemberSummary(const QString &address, const QString &name)
{
    HistoryVerdict verdict{.unreachable = {address}};
    if (!name.isEmpty())
        verdict.memberNames.insert(address, name);
    Episode episode;
    episode.note.instance = address;
    return memberSummary(episode, verdict);
}

HistorySummary cutOffSummary(bool lacksLeader)
{
    return silenceSummary({.lacksLeader = lacksLeader}, {.isCutOff = true});
}

void explainByNotes(QList<HistorySummary> &summaries, QList<HistorySummary> &noted)
{
    for (HistorySummary &incident : summaries) {
        if (!incident.isIncident || incident.cause.kind != Cause::Kind::Etcd)
            continue;
        noted.removeIf([&incident](const HistorySummary &each) {
            const qint64 earlier = each.when.latest.msecsTo(incident.when.latest);
            if (each.isIncident || each.kind == HistorySummary::Kind::Silence
                || earlier > 2 * inMs(HealthRules::together)
                || earlier < -inMs(HealthRules::nodePolling))
                return false;
            incident.background +=
                ClusterNotesText::tr("At %1, %2.").arg(clockText(each.when.latest), each.title);
            incident.before = {.time = std::min(incident.before.time, each.before.time)};
            return true;
        });
    }
}

} // namespace EtcdRegistry
