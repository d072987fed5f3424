// SPDX-License-Identifier: MIT
#include "model/journal/journalentry.h"

#include "layout/semantics.h"
#include "live/changekinds.h"
#include "model/base/durationtext.h"
#include "model/rows/registrytitles.h"
#include "model/rows/rowoverlay.h"

#include <QCoreApplication>

namespace EtcdRegistry {

using Kind = JournalEntry::Kind;
using What = JournalEntry::What;

namespace {

struct JournalEntryText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::JournalEntry)
};

Kind entryKindOf(Change::Kind kind)
{
    switch (kind) {
    case Change::Kind::Joined:
        return Kind::Joined;
    case Change::Kind::Changed:
    case Change::Kind::Renewed:
    case Change::Kind::DeadlineRead:
        return Kind::Changed;
    case Change::Kind::Left:
        return Kind::Left;
    case Change::Kind::Expired:
        return Kind::Expired;
    case Change::Kind::Gone:
    case Change::Kind::Forgotten:
        return Kind::Gone;
    }
    Q_UNREACHABLE();
}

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
        return withReason(JournalEntryText::tr("this app could not register %1").arg(who),
                          entry.error);
    case What::BeatPaused:
        return JournalEntryText::tr("this app paused the heartbeat of %1").arg(who);
    case What::BeatResumed:
        return JournalEntryText::tr("this app resumed the heartbeat of %1").arg(who);
    case What::BeatFailed:
        return withReason(JournalEntryText::tr("this app's heartbeat for %1 failed").arg(who),
                          entry.error);
    case What::BeatsAgain:
        return JournalEntryText::tr("this app's heartbeat for %1 recovered").arg(who);
    case What::Lost:
        return withReason(
            JournalEntryText::tr("%1 expired because no heartbeat from this app reached etcd")
                .arg(who),
            entry.error);
    case What::Rejoined:
        return JournalEntryText::tr("%1 was missing and was re-registered by this app").arg(who);
    case What::BeatOverdue:
        return JournalEntryText::
            tr("the heartbeat for %1 was not sent in time: this machine was asleep or overloaded")
                .arg(who);
    case What::KeyTaken:
        return JournalEntryText::tr(
                   "an external client deleted or overwrote the key of %1; re-registering")
            .arg(who);
    case What::LeaseRevoked:
        return JournalEntryText::tr(
                   "the lease of %1 was revoked, or etcd was restored; re-registering")
            .arg(who);
    case What::LetGo:
        return JournalEntryText::tr("an external client deleted or overwrote the key of %1; this "
                                    "app will not re-register it")
            .arg(who);
    case What::NotLeft:
        return withReason(JournalEntryText::tr(
                              "this app could not deregister %1, which will expire after its TTL")
                              .arg(who),
                          entry.error);
    case What::LeftAgain:
        return JournalEntryText::tr("a delayed write restored %1; this app deregistered it again")
            .arg(who);
    case What::DirectoryGone:
        return JournalEntryText::tr("the directory of %1 expired or was deleted; re-registering")
            .arg(who);
    case What::EditOverwritten:
    case What::DrainEnded:
        return overwrittenText(who, entry.what == What::DrainEnded);
    case What::Dismissed:
        return JournalEntryText::tr("the departures from %1 were dismissed").arg(who);
    case What::MadeOptional:
        return JournalEntryText::tr("%1 was marked as optional").arg(who);
    case What::MinimumSet:
        if (entry.count == 0)
            return JournalEntryText::tr("the monitoring of %1 was set to the default").arg(who);
        return JournalEntryText::tr("the minimum of %1 was set to %2")
            .arg(who, QString::number(entry.count));
    case What::AnswerUndone:
        return JournalEntryText::tr("the last answer about %1 was undone").arg(who);
    case What::PermanentAccepted:
        return JournalEntryText::tr("keys of %1 without a TTL were accepted as permanent").arg(who);
    case What::TwoOwners:
        return JournalEntryText::tr("write conflict on %1: this app and another process write "
                                    "different documents to its key")
            .arg(who);
    default:
        return who;
    }
}

QString nodeText(const JournalEntry &entry)
{
    switch (entry.what) {
    case What::NoAnswer:
        return withReason(JournalEntryText::tr("%1 is unreachable").arg(entry.instance),
                          entry.error);
    case What::Answers:
        return JournalEntryText::tr("%1 is reachable again").arg(entry.instance);
    case What::Leads:
        return JournalEntryText::tr("%1 elected leader").arg(entry.instance);
    default:
        return entry.instance;
    }
}

QString siblingsText(const JournalEntry &entry)
{
    switch (entry.what) {
    case What::LeaderLost:
        return JournalEntryText::tr("no member is the leader");
    case What::LeaderFound:
        return JournalEntryText::tr("a member is the leader again");
    case What::SignOfLifeLost:
        return JournalEntryText::tr("an instance has no heartbeat key");
    default:
        return JournalEntryText::tr("every instance has its heartbeat key again");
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
                   ? JournalEntryText::tr("connected to %1; loaded 1 instance").arg(entry.instance)
                   : JournalEntryText::tr("connected to %1; loaded %Ln instances", nullptr,
                                          entry.count)
                         .arg(entry.instance);
    case What::Moved:
        return withReason(by(JournalEntryText::tr("switched to %1")), entry.error);
    case What::Resynchronised:
        return withReason(JournalEntryText::tr("reloaded all instances from %1; found %2")
                              .arg(entry.instance, changes),
                          entry.error);
    case What::Repaired:
        return JournalEntryText::tr("a reload from %1 found %2 that the watch had missed")
            .arg(entry.instance, changes);
    case What::CutOff:
        return withReason(JournalEntryText::tr("connection lost"), entry.error);
    case What::Recovered:
        return JournalEntryText::tr("reconnected to %1; %2 while disconnected")
            .arg(entry.instance, changes);
    case What::Paced:
        return by(JournalEntryText::tr("too many watch events; switched to polling %1"));
    case What::Streaming:
        return by(JournalEntryText::tr("resumed watching %1"));
    case What::HeldBack:
        return withReason(
            JournalEntryText::tr(
                "polling every 2 s: watch events are delayed, possibly by a buffering proxy"),
            entry.error);
    case What::NoLeader:
        return withReason(
            JournalEntryText::tr("quorum lost: instances cannot join, leave or expire"),
            entry.error);
    case What::Led:
        return JournalEntryText::tr("quorum restored; %1 during the outage").arg(changes);
    case What::Replaced:
        if (entry.count == 1)
            return JournalEntryText::tr(
                       "the cluster was rebuilt at the same addresses; reloaded 1 instance from %1")
                .arg(entry.instance);
        return JournalEntryText::tr(
                   "the cluster was rebuilt at the same addresses; reloaded %Ln instances from %1",
                   nullptr, entry.count)
            .arg(entry.instance);
    case What::NotWritten:
        return JournalEntryText::tr(
                   "the journal can't be written to disk: %1 New entries are kept in memory.")
            .arg(entry.error ? entry.error->detail : QString());
    default:
        return entry.instance;
    }
}

QString instanceText(const JournalEntry &entry)
{
    if (entry.what == What::PutBack && entry.duration) {
        return JournalEntryText::tr("%1 was re-registered by its owner after %2")
            .arg(entry.instance, durationText(*entry.duration));
    }
    if (entry.what == What::CheckFailed)
        return JournalEntryText::tr("%1 failed its health check").arg(entry.instance);
    if (entry.what == What::CommandFailed)
        return JournalEntryText::tr("%1 failed: its command ended with an error")
            .arg(entry.instance);
    switch (entry.kind) {
    case Kind::Joined:
        if (!entry.version.isEmpty())
            return JournalEntryText::tr("%1 joined with version %2")
                .arg(entry.instance, entry.version);
        return !entry.duration ? JournalEntryText::tr("%1 joined").arg(entry.instance)
               : entry.duration->count()
                   ? JournalEntryText::tr("%1 joined, TTL %2")
                         .arg(entry.instance, durationText(*entry.duration))
                   : JournalEntryText::tr("%1 joined, without a TTL").arg(entry.instance);
    case Kind::Changed:
        return JournalEntryText::tr("%1 changed: %2")
            .arg(entry.instance, differenceText(entry.difference));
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
        return entry.duration ? JournalEntryText::tr("%1 missed a heartbeat (expected every %2)")
                                    .arg(entry.instance, durationText(*entry.duration))
                              : JournalEntryText::tr("%1 missed a heartbeat").arg(entry.instance);
    case Kind::Flapping:
        return JournalEntryText::tr("%1 rejoined %2 times within 10 minutes")
            .arg(entry.instance)
            .arg(entry.count);
    default:
        return entry.instance;
    }
}

} // namespace

JournalEntry JournalEntry::about(const Instance &subject, Kind kind, const QDateTime &time)
{
    return {.time = time,
            .kind = kind,
            .nameSpace = subject.nameSpace,
            .service = subject.service,
            .key = subject.key,
            .instance = !subject.host.isEmpty()  ? subject.host
                        : !subject.url.isEmpty() ? subject.url
                                                 : subject.key.section(u'/', -1),
            .registry = subject.registry};
}

JournalEntry JournalEntry::ofChange(Change::Kind change, const Instance &subject,
                                    const Instance *before, OwnChange own)
{
    const bool lostAddress = subject.hostname.isEmpty() && before; // as by a drain
    const bool wasRemoved = own != OwnChange::None && isGone(change);
    JournalEntry entry = about(lostAddress ? withAddressOf(subject, *before) : subject,
                               wasRemoved ? Kind::Left : entryKindOf(change), {});
    entry.ownChange = own;
    if (isGone(change) && subject.failure != FailureReason::None)
        entry.what =
            subject.failure == FailureReason::Check ? What::CheckFailed : What::CommandFailed;
    if (change == Change::Kind::Changed && before)
        entry.difference = instanceDifference(*before, subject);
    return entry;
}

std::optional<ServiceId> JournalEntry::serviceId() const
{
    if (key.isEmpty() && service.isEmpty())
        return std::nullopt;
    return ServiceId{registry, nameSpace, service};
}

std::optional<InstanceState> JournalEntry::sign() const
{
    if (kind == Kind::Expired)
        return InstanceState::Expiring;
    return isTrouble() ? std::optional(InstanceState::Late) : std::nullopt;
}

QString JournalEntry::text() const
{
    if (isAboutSiblings())
        return siblingsText(*this);
    if (what == What::LeftHere)
        return JournalEntryText::tr("%1: deregistered manually from this app")
            .arg(instanceText(*this));
    if (kind == Kind::Joined && ownChange == OwnChange::Edited)
        return JournalEntryText::tr("%1 added as a new address by this app").arg(instance);
    if (kind != Kind::Joined && kind != Kind::Changed && keepsInstance(ownChange))
        return JournalEntryText::tr("%1 moved to another address by this app").arg(instance);
    if (ownChange != OwnChange::None) {
        const QString done = ownChangeText(ownChange, instance);
        return kind == Kind::Changed
                   ? JournalEntryText::tr("%1: %2").arg(done, differenceText(difference))
                   : done;
    }
    switch (kind) {
    case Kind::Ours:
        return oursText(*this);
    case Kind::Node:
        return nodeText(*this);
    case Kind::Watch:
        return watchText(*this);
    case Kind::Joined:
    case Kind::Left:
        return ours ? JournalEntryText::tr("%1 (this app)").arg(instanceText(*this))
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
    case Kind::Changed:
        return what == What::LeaderLost || what == What::SignOfLifeLost;
    case Kind::Left:
        return what == What::CheckFailed || what == What::CommandFailed;
    case Kind::Ours:
        return what != What::BeatPaused && what != What::BeatResumed && what != What::BeatsAgain
               && what != What::Rejoined && what < What::Dismissed;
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

QString overwrittenText(const QString &instance, bool wasDrain)
{
    return (wasDrain ? JournalEntryText::tr(
                "%1 is in traffic again: its owner or another client ended the drain")
                     : JournalEntryText::tr(
                         "%1 lost its edit: its owner or another client overwrote it"))
        .arg(instance);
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
    case Kind::Gone: // in the window, "Gone" is a state of a service
        return JournalEntryText::tr("left or expired");
    case Kind::Late:
        return JournalEntryText::tr("late");
    case Kind::Flapping:
        return JournalEntryText::tr("restarting");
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
    if (const std::optional<ServiceId> service = entry.serviceId())
        return servicePath(*service);
    return entry.registry.isNull() ? JournalEntryText::tr("cluster")
                                   : RegistryTitles().registry(entry.registry);
}

} // namespace EtcdRegistry
