// SPDX-License-Identifier: MIT
#include "model/journal/journalentry.h"

#include "model/base/durationtext.h"
#include "model/rows/registrytitles.h"

#include <QCoreApplication>

namespace EtcdRegistry {

using Kind = JournalEntry::Kind;
using What = JournalEntry::What;

namespace {

struct JournalEntryText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::JournalEntry)
};

QString withReason(const QString &text, const std::optional<Error> &error)
{
    return error ? JournalEntryText::tr("%1: %2").arg(text, error->message()) : text;
}

QString goneText(const JournalEntry &entry, const QString &plain, const QString &after)
{
    return entry.duration ? after.arg(entry.instance, durationText(*entry.duration))
                          : plain.arg(entry.instance);
}

QString oursText(const JournalEntry &entry)
{
    const QString who = entry.instance;
    switch (entry.what) {
    case What::NotJoined:
        return withReason(JournalEntryText::tr("%1 could not be joined by this window").arg(who),
                          entry.error);
    case What::BeatPaused:
        return JournalEntryText::tr("the beat of %1 is paused by this window").arg(who);
    case What::BeatResumed:
        return JournalEntryText::tr("the beat of %1 is resumed by this window").arg(who);
    case What::BeatFailed:
        return withReason(JournalEntryText::tr("a beat of %1 by this window failed").arg(who),
                          entry.error);
    case What::BeatsAgain:
        return JournalEntryText::tr("the beats of %1 by this window come through again").arg(who);
    case What::Lost:
        return withReason(
            JournalEntryText::tr("%1 has expired, as no beat of this window came through").arg(who),
            entry.error);
    case What::Rejoined:
        return JournalEntryText::tr("%1 had gone, and was joined again by this window").arg(who);
    case What::BeatOverdue:
        return JournalEntryText::tr(
                   "no beat of %1 was sent in time: this machine was asleep, or is too busy")
            .arg(who);
    case What::KeyTaken:
        return JournalEntryText::tr(
                   "somebody else deleted or replaced the key of %1: this window joins it "
                   "again")
            .arg(who);
    case What::LeaseRevoked:
        return JournalEntryText::tr(
                   "somebody else revoked the lease of %1: this window joins it again")
            .arg(who);
    case What::LetGo:
        return JournalEntryText::tr(
                   "somebody else deleted or replaced the key of %1: this window lets it go")
            .arg(who);
    case What::NotLeft:
        return withReason(
            JournalEntryText::tr("%1 could not be left by this window, and expires by itself")
                .arg(who),
            entry.error);
    case What::LeftAgain:
        return JournalEntryText::tr(
                   "a delayed write had brought %1 back: this window has left it again")
            .arg(who);
    case What::DirectoryGone:
        return JournalEntryText::tr(
                   "the directory of %1 has expired, or was deleted: this window joins it "
                   "again")
            .arg(who);
    case What::TwoOwners:
        return JournalEntryText::tr(
                   "two owners fight over the key of %1: this window, and another program "
                   "that writes another document there")
            .arg(who);
    default:
        return who;
    }
}

QString nodeText(const JournalEntry &entry)
{
    switch (entry.what) {
    case What::NoAnswer:
        return withReason(JournalEntryText::tr("%1 does not answer").arg(entry.instance),
                          entry.error);
    case What::Answers:
        return JournalEntryText::tr("%1 answers again").arg(entry.instance);
    case What::Leads:
        return JournalEntryText::tr("%1 leads the cluster now").arg(entry.instance);
    default:
        return entry.instance;
    }
}

QString watchText(const JournalEntry &entry)
{
    const auto by = [&entry](const QString &text) { return text.arg(entry.instance); };
    const QString changes = entry.count == 1
                                ? JournalEntryText::tr("1 change")
                                : JournalEntryText::tr("%Ln changes", nullptr, entry.count);
    switch (entry.what) {
    case What::Connected:
        if (entry.count == 0) // other registries may have some
            return JournalEntryText::tr("connected to %1").arg(entry.instance);
        return entry.count == 1
                   ? JournalEntryText::tr("connected; %1 has listed 1 instance").arg(entry.instance)
                   : JournalEntryText::tr("connected; %1 has listed %Ln instances", nullptr,
                                          entry.count)
                         .arg(entry.instance);
    case What::Moved:
        return withReason(by(JournalEntryText::tr("moved to %1")), entry.error);
    case What::Resynchronised:
        return withReason(JournalEntryText::tr("everything was listed again, by %1; it showed %2")
                              .arg(entry.instance, changes),
                          entry.error);
    case What::Repaired:
        return JournalEntryText::tr("a listing by %1 showed %2 that no event had told")
            .arg(entry.instance, changes);
    case What::CutOff:
        return withReason(JournalEntryText::tr("cut off"), entry.error);
    case What::Recovered:
        return JournalEntryText::tr("connected again, by %1; %2 meanwhile")
            .arg(entry.instance, changes);
    case What::Paced:
        return by(JournalEntryText::tr(
            "too many events for a stream; %1 is asked for listings from now on"));
    case What::Streaming:
        return by(JournalEntryText::tr("back to a stream of events, from %1"));
    case What::HeldBack:
        return withReason(
            JournalEntryText::tr("live by looking each 2 s: something between here and etcd "
                                 "holds back events (a proxy that buffers?)"),
            entry.error);
    case What::NoLeader:
        return withReason(
            JournalEntryText::tr("no leader: nothing expires, and nothing can be joined or left"),
            entry.error);
    case What::Led:
        return JournalEntryText::tr("the cluster has a leader again; %1 meanwhile").arg(changes);
    case What::Replaced:
        return JournalEntryText::tr(
                   "this is another cluster now, set up anew at the same addresses; all was "
                   "listed again by %1: %Ln instances",
                   nullptr, entry.count)
            .arg(entry.instance);
    case What::NotWritten:
        return JournalEntryText::tr(
                   "the journal can't be written to disk: %1 It goes on in memory.")
            .arg(entry.error ? entry.error->detail : QString());
    default:
        return entry.instance;
    }
}

QString instanceText(const JournalEntry &entry)
{
    if (entry.what == What::PutBack && entry.duration) {
        return JournalEntryText::tr("%1 is back: its owner put it back after %2")
            .arg(entry.instance, durationText(*entry.duration));
    }
    switch (entry.kind) {
    case Kind::Joined:
        return !entry.duration ? JournalEntryText::tr("%1 joined").arg(entry.instance)
               : entry.duration->count()
                   ? JournalEntryText::tr("%1 joined, TTL %2")
                         .arg(entry.instance, durationText(*entry.duration))
                   : JournalEntryText::tr("%1 joined, without a TTL").arg(entry.instance);
    case Kind::Changed:
        return JournalEntryText::tr("%1  %2").arg(entry.instance, differenceText(entry.difference));
    case Kind::Left:
        return goneText(entry, JournalEntryText::tr("%1 left"),
                        JournalEntryText::tr("%1 left after %2"));
    case Kind::Expired:
        return goneText(entry, JournalEntryText::tr("%1 expired"),
                        JournalEntryText::tr("%1 expired after %2"));
    case Kind::Gone:
        return goneText(entry, JournalEntryText::tr("%1 left or expired"),
                        JournalEntryText::tr("%1 left or expired after %2"));
    case Kind::Late:
        return entry.duration ? JournalEntryText::tr("%1 missed its beat, which comes every %2")
                                    .arg(entry.instance, durationText(*entry.duration))
                              : JournalEntryText::tr("%1 missed its beat").arg(entry.instance);
    case Kind::Flapping:
        return JournalEntryText::tr("%1 joined again %2 times within 10 minutes")
            .arg(entry.instance)
            .arg(entry.count);
    default:
        return entry.instance;
    }
}

} // namespace

QString JournalEntry::text() const
{
    if (what == What::LeftHere)
        return JournalEntryText::tr("%1: this window left it for its owner")
            .arg(instanceText(*this));
    switch (kind) {
    case Kind::Ours:
        return oursText(*this);
    case Kind::Node:
        return nodeText(*this);
    case Kind::Watch:
        return watchText(*this);
    case Kind::Joined:
    case Kind::Left:
        return ours ? JournalEntryText::tr("%1, by this window").arg(instanceText(*this))
                    : instanceText(*this);
    default:
        return instanceText(*this);
    }
}

bool JournalEntry::isTrouble() const
{
    switch (kind) {
    case Kind::Expired:
    case Kind::Late:
    case Kind::Flapping:
        return true;
    case Kind::Ours:
        return what != What::BeatPaused && what != What::BeatResumed && what != What::BeatsAgain
               && what != What::Rejoined;
    case Kind::Node:
        return what == What::NoAnswer;
    case Kind::Watch:
        return what == What::Moved || what == What::Repaired || what == What::CutOff
               || what == What::NotWritten || what == What::HeldBack || what == What::NoLeader
               || what == What::Replaced;
    default:
        return false;
    }
}

QString kindName(JournalEntry::Kind kind)
{
    switch (kind) {
    case Kind::Joined:
        return JournalEntryText::tr("joined");
    case Kind::Changed:
        return JournalEntryText::tr("changed");
    case Kind::Left:
        return JournalEntryText::tr("left");
    case Kind::Expired:
        return JournalEntryText::tr("expired");
    case Kind::Gone:
        return JournalEntryText::tr("gone");
    case Kind::Late:
        return JournalEntryText::tr("late");
    case Kind::Flapping:
        return JournalEntryText::tr("flapping");
    case Kind::Ours:
        return JournalEntryText::tr("ours");
    case Kind::Node:
        return JournalEntryText::tr("node");
    case Kind::Watch:
        return JournalEntryText::tr("watch");
    }
    Q_UNREACHABLE();
}

QString subjectText(const JournalEntry &entry)
{
    if (!entry.key.isEmpty())
        return servicePath({entry.registry, entry.nameSpace, entry.service});
    return entry.registry.isNull() ? JournalEntryText::tr("cluster")
                                   : RegistryTitles().registry(entry.registry);
}

} // namespace EtcdRegistry
