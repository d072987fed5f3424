// SPDX-License-Identifier: MIT
#include "model/journal/etcdoutages.h"

#include "base/errordetails.h"
#include "model/health/rules.h"

namespace EtcdRegistry {

static QList<Silence> silencesIn(const QList<JournalEntry> &notes, bool isShared)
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

QList<Silence> silencesIn(const QList<JournalEntry> &notes)
{
    return silencesIn(notes, false) + silencesIn(notes, true);
}

/// A member that timed out at about the time of an election is taken for the former leader.
static EtcdOutage electionOf(const QList<JournalEntry> &notes, const JournalEntry &elected)
{
    using enum JournalEntry::What;
    EtcdOutage election = EtcdOutage::election(elected.time.toMSecsSinceEpoch(), elected.duration);
    QString hung;
    for (auto note =
             std::ranges::lower_bound(notes, storedTime(election.began), {}, &JournalEntry::time);
         note != notes.end(); ++note) {
        const EpochMs time = note->time.toMSecsSinceEpoch();
        if (time
            > election.ended
                  + inMs(hung.isEmpty() ? HealthRules::nodePolling : HealthRules::maxLeaderHang))
            break;
        if (hung.isEmpty() && note->what == NoAnswer && note->instance != elected.instance
            && note->error && note->error->code == Error::Code::Timeout) {
            hung = note->instance;
        } else if (note->what == Answers && note->instance == hung) {
            election.leaderAnsweredAt = time;
            break;
        }
    }
    election.hadHungLeader = !hung.isEmpty();
    return election;
}

EtcdOutages outagesIn(const QList<JournalEntry> &notes)
{
    EtcdOutages outages;
    for (const QList<Silence> silences = silencesIn(notes); const Silence &each : silences) {
        if (each.ended.isValid() && each.isEndSeen)
            addOutage(
                outages,
                {.began = (each.began.isValid() ? each.began : each.ended).toMSecsSinceEpoch(),
                 .ended = each.ended.toMSecsSinceEpoch(),
                 .lackedLeader = each.lacksLeader});
    }
    for (const JournalEntry &note : notes) {
        if (note.what == JournalEntry::What::Leads)
            addOutage(outages, electionOf(notes, note));
    }
    return outages;
}

} // namespace EtcdRegistry
