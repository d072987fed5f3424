// SPDX-License-Identifier: MIT
#include "model/journal/journal.h"
#include "layout/layouts.h"
#include "layout/semantics.h"
#include "live/changekinds.h"
#include "model/health/review.h"
#include "model/journal/etcdoutages.h"
#include "model/rows/serviceid.h"
#include "model/rows/servicestate.h"

namespace EtcdRegistry {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using std::chrono::duration_cast;
using std::chrono::milliseconds;
using Kind = JournalEntry::Kind;
using What = JournalEntry::What;

namespace {

constexpr auto batchTime = 100ms;
/// Within this time the owner of an instance that this window deleted puts it back, with a beat.
constexpr auto comingBackTime = 60s;

qint64 msOf(Instance::Clock::duration duration)
{
    return duration_cast<milliseconds>(duration).count();
}

/// The milliseconds to add to a time of the monotonic clock to get the wall time.
qint64 wallOffset()
{
    return QDateTime::currentMSecsSinceEpoch() - msOf(Instance::Clock::now().time_since_epoch());
}

QDateTime wallTime(Instance::Clock::time_point time, qint64 offset)
{
    // Going through local time would check the time zone's file for each entry.
    static const QDateTime epoch = QDateTime::fromMSecsSinceEpoch(0).toUTC();
    return epoch.addMSecs(offset + msOf(time.time_since_epoch()));
}

What whatOf(LiveEvent::Kind kind)
{
    switch (kind) {
    case LiveEvent::Kind::Connected:
        return What::Connected;
    case LiveEvent::Kind::Moved:
        return What::Moved;
    case LiveEvent::Kind::Resynchronised:
        return What::Resynchronised;
    case LiveEvent::Kind::Repaired:
        return What::Repaired;
    case LiveEvent::Kind::CutOff:
        return What::CutOff;
    case LiveEvent::Kind::Recovered:
        return What::Recovered;
    case LiveEvent::Kind::Paced:
        return What::Paced;
    case LiveEvent::Kind::Streaming:
        return What::Streaming;
    case LiveEvent::Kind::HeldBack:
        return What::HeldBack;
    case LiveEvent::Kind::NoLeader:
        return What::NoLeader;
    case LiveEvent::Kind::Led:
        return What::Led;
    case LiveEvent::Kind::Replaced:
        return What::Replaced;
    }
    Q_UNREACHABLE();
}

std::optional<milliseconds> durationOf(const Change &change)
{
    const LiveInstance &live = change.live;
    if (isGone(change.kind) && !live.older)
        return duration_cast<milliseconds>(change.at - live.firstSeen);
    if (change.kind == Change::Kind::Joined)
        return live.instance->hasTtl ? live.instance->ttl : milliseconds(0);
    return std::nullopt;
}

} // namespace

Journal::Journal(QObject *parent)
    : QObject(parent)
    , m_timer(this) // a child, so that it moves to another thread, too
{
    m_timer.setSingleShot(true);
    m_timer.setInterval(batchTime);
    connect(&m_timer, &QTimer::timeout, this, &Journal::flush);
}

void Journal::record(JournalEntry entry)
{
    if (entry.kind == Kind::Node || entry.kind == Kind::Watch) {
        constexpr qsizetype maxNotes = 50;
        const EtcdOutages known = outagesIn(m_clusterNotes);
        m_clusterNotes = m_clusterNotes.last(std::min(m_clusterNotes.size(), maxNotes)) << entry;
        EtcdOutages news = outagesIn(m_clusterNotes);
        news.removeIf([&known](const EtcdOutage &each) { return known.contains(each); });
        if (!news.isEmpty())
            Q_EMIT outagesSeen(news);
    }
    m_waiting.append(std::move(entry));
    if (!m_timer.isActive())
        m_timer.start();
}

void Journal::flush()
{
    m_timer.stop();
    if (!m_waiting.isEmpty())
        Q_EMIT recorded(std::exchange(m_waiting, {}));
}

void Journal::recordStoreError(const QString &error)
{
    if (!error.isEmpty())
        recordWhat(Kind::Watch, What::NotWritten, {},
                   Error{.code = Error::Code::OutOfSpace, .detail = error});
}

void Journal::recordChanges(const QList<Change> &changes, const QSet<InstanceId> &ours)
{
    const qint64 offset = wallOffset();
    if (std::ranges::any_of(changes, isNews, &Change::kind))
        m_ownChanges.reload();
    for (const Change &change : changes) {
        const bool isNoisy = change.kind == Change::Kind::Changed && change.before
                             && isNoise(*change.before, *change.live.instance);
        if (isNews(change.kind) && !isNoisy)
            recordChange(change, ours.contains(change.live.instance->id()), offset);
    }
}

void Journal::recordChange(const Change &change, bool isOurs, qint64 clockOffset)
{
    const Instance &instance = *change.live.instance;
    JournalEntry entry = JournalEntry::ofChange(change.kind, instance, change.before.get(),
                                                m_ownChanges.match(change));
    entry.time = wallTime(change.at, clockOffset);
    entry.ours = isOurs;
    entry.duration = durationOf(change);
    const bool isOwn = entry.ownChange != OwnChange::None;
    if (entry.ownChange == OwnChange::Deregistered) {
        entry.what = What::LeftHere;
        m_removed.removeIf([&](auto each) { return change.at - each.value() > comingBackTime; });
        m_removed.insert(instance.id(), change.at);
    } else if (change.kind == Change::Kind::Joined && m_removed.contains(instance.id())) {
        if (const auto away = change.at - m_removed.take(instance.id());
            !isOwn && away < comingBackTime) {
            entry.what = What::PutBack;
            entry.duration = duration_cast<milliseconds>(away);
        }
    }
    record(entry);
}

void Journal::setEditLog(const std::shared_ptr<EditLog> &log)
{
    m_ownChanges = OwnChanges(log);
}

void Journal::recordOverwritten(const Instance &instance, bool wasDrain)
{
    JournalEntry entry = JournalEntry::about(instance, Kind::Ours, QDateTime::currentDateTimeUtc());
    entry.what = wasDrain ? What::DrainEnded : What::EditOverwritten;
    record(entry);
}

void Journal::recordLoops(const QList<Cause> &causes)
{
    const QSet<ServiceId> known = std::exchange(m_looping, {});
    const auto isNew = [this](const Lifetime &each) {
        return !each.isShared && std::max(each.began.earliest, each.ended.earliest) >= m_started;
    };
    for (const Cause &cause : causes) {
        if (cause.kind != Cause::Kind::Restarts || std::ranges::none_of(cause.members, isNew))
            continue;
        const Instance instance = *cause.members.constFirst().instance;
        m_looping.insert(ServiceId::of(instance));
        JournalEntry entry =
            JournalEntry::about(instance, Kind::Flapping, QDateTime::currentDateTimeUtc());
        entry.count = cause.count;
        if (!known.contains(ServiceId::of(instance)))
            record(entry);
    }
}

void Journal::recordSiblings(const RowsUpdate &update)
{
    const QDateTime now = QDateTime::currentDateTimeUtc();
    auto ended = std::exchange(m_lacking, {});
    const auto note = [&](const ServiceId &id, What what) {
        const std::pair key(id, int(what));
        if (ended.contains(key))
            return void(m_lacking.insert(key, ended.take(key)));
        JournalEntry entry = JournalEntry::about(
            *rowsOfService(update.registered, id).front().instance, Kind::Changed, now);
        entry.what = what;
        record(*m_lacking.insert(key, entry));
    };
    for (const ServiceCounts &service : update.services) {
        // A service that has gone altogether has not found its leader.
        if (service.symptoms.lacksLeader
            || (service.counts.total() == 0
                && ended.contains({service.id(), int(What::LeaderLost)})))
            note(service.id(), What::LeaderLost);
        if (service.symptoms.lifeless > 0)
            note(service.id(), What::SignOfLifeLost);
    }
    for (JournalEntry &each : ended) {
        each.time = now;
        each.what = each.what == What::LeaderLost ? What::LeaderFound : What::SignOfLifeFound;
        if (findService(update.services, each.serviceId().value_or(ServiceId())))
            record(each);
    }
}

void Journal::recordAnswer(const QList<ServiceId> &services, What what, int minimum)
{
    for (const ServiceId &id : services) {
        record({.time = QDateTime::currentDateTimeUtc(),
                .kind = Kind::Ours,
                .what = what,
                .nameSpace = id.nameSpace,
                .service = id.name,
                .instance = id.name,
                .count = minimum,
                .registry = id.registry});
    }
}

void Journal::recordLate(const LiveInstance &live, Clock::time_point at, bool isOurs)
{
    JournalEntry entry =
        JournalEntry::about(*live.instance, Kind::Late, wallTime(at, wallOffset()));
    entry.ours = isOurs;
    if (hasCadence(live))
        entry.duration = live.cadence;
    record(entry);
}

void Journal::recordEvent(const LiveEvent &event, RegistryId registry)
{
    const bool isConnect = event.kind == LiveEvent::Kind::Connected;
    if (isConnect && m_isCutOff) { // as in v3, when etcd has restarted without v2
        LiveEvent recovery = event;
        recovery.kind = LiveEvent::Kind::Recovered;
        recovery.count = 0;
        return recordEvent(recovery, registry);
    }
    if (event.kind == LiveEvent::Kind::CutOff || event.kind == LiveEvent::Kind::Recovered)
        m_isCutOff = event.kind == LiveEvent::Kind::CutOff;
    if (isConnect && m_lastEvents.contains(event.kind)) // each registry reports it
        return;
    const int count = isConnect ? 0 : event.count;
    constexpr auto sameIncident = 10s;
    const auto [reporter, reportedAt] = m_lastEvents.value(event.kind, {registry, {}});
    if (count == 0 && reporter != registry && event.at - reportedAt < sameIncident)
        return;
    m_lastEvents.insert(event.kind, {registry, event.at});
    record({.time = wallTime(event.at, wallOffset()),
            .kind = Kind::Watch,
            .what = whatOf(event.kind),
            .instance = event.endpoint.section("://"_L1, -1),
            .count = count,
            .error = event.error,
            .registry = count > 0 ? registry : RegistryId()});
}

void Journal::recordWhat(Kind kind, What what, const QString &who,
                         const std::optional<Error> &error)
{
    record({.time = QDateTime::currentDateTimeUtc(),
            .kind = kind,
            .what = what,
            .instance = who,
            .error = error});
}

// ---- what is ours

void Journal::recordOurs(What what, const Registration &registration)
{
    const Entry stored{.key = registration.key, .value = registration.document};
    const RegistryId registry = idOf(registration).registry;
    JournalEntry entry = JournalEntry::about(layoutOf(registry).decode(stored, registry.api(), {}),
                                             Kind::Ours, QDateTime::currentDateTimeUtc());
    entry.what = what;
    entry.ours = true;
    if (what == What::BeatFailed || what == What::Lost || what == What::NotJoined
        || what == What::NotLeft)
        entry.error = registration.lastError;
    record(entry);
}

void Journal::recordRegistrations(const QList<Registration> &registrations)
{
    for (const Registration &registration : registrations)
        recordRegistration(registration);
}

/// That a registration has joined or left is not recorded here: the store's events tell it.
void Journal::recordRegistration(const Registration &registration)
{
    using State = Registration::State;
    using Cause = Registration::Cause;
    const Registration known = std::exchange(m_registrations[registration.id], registration);
    if (!registration.isHeld())
        m_registrations.remove(registration.id);
    if (registration.contested && !known.contested)
        recordOurs(What::TwoOwners, registration); // and from now on none of its rejoins
    if (registration.rejoins > known.rejoins && !known.contested)
        recordOurs(What::Rejoined, registration);
    if (registration.state == known.state)
        return;
    switch (registration.state) {
    case State::Paused:
        return recordOurs(What::BeatPaused, registration);
    case State::Late:
        return recordOurs(known.state == State::Paused              ? What::BeatResumed
                          : registration.cause == Cause::BeatFailed ? What::BeatFailed
                                                                    : What::BeatOverdue,
                          registration);
    case State::Lost:
        return recordOurs(What::Lost, registration);
    case State::Rejoining:
        if (registration.cause != Cause::Expired && !registration.contested) // recorded already
            recordOurs(registration.cause == Cause::LeaseGone       ? What::LeaseRevoked
                       : registration.cause == Cause::DirectoryGone ? What::DirectoryGone
                                                                    : What::KeyTaken,
                       registration);
        return;
    case State::Alive:
        // Entries about a resumed beat or about joining again are there already.
        if (registration.rejoins == known.rejoins
            && ((known.state == State::Late && known.cause != Cause::Asked)
                || known.state == State::Lost))
            recordOurs(What::BeatsAgain, registration);
        return;
    case State::Left:
        if (registration.cause != Cause::Asked)
            recordOurs(What::LetGo, registration);
        return;
    case State::Failed:
        if (registration.lastError && registration.lastError->code == Error::Code::Taken)
            return; // the user is asked first whether to take the key over
        return recordOurs(known.state == State::Joining ? What::NotJoined : What::NotLeft,
                          registration);
    case State::Joining:
    case State::Leaving:
        return;
    }
}

void Journal::recordLeftAgain(const Registration &registration)
{
    recordOurs(What::LeftAgain, registration);
}

// ---- nodes

void Journal::recordNode(const Node &node)
{
    if (!node.asked || (node.isSpare && node.version.isEmpty())) // see isLostMember()
        return;
    const QString who = node.endpoint.authority();
    const auto known = m_nodes.constFind(node.endpoint);
    const bool answered = known == m_nodes.constEnd() || known->reachable;
    if (node.reachable != answered && !node.isOutOfReach)
        recordWhat(Kind::Node, node.reachable ? What::Answers : What::NoAnswer, who,
                   node.reachable ? std::nullopt : node.lastError);
    // The last response of a leader that has died stays until a request to it fails.
    const bool isNews =
        known == m_nodes.constEnd() || !known->leader || known->latency != node.latency;
    m_nodes.insert(node.endpoint, node);
    if (!node.leader || !(node.reachable || node.isOutOfReach) || !isNews)
        return;
    const QDateTime now = QDateTime::currentDateTimeUtc();
    const QDateTime seenAt = std::exchange(m_leaderSeenAt, now);
    const Node former = std::exchange(m_leader, node);
    // A member can have several endpoints, and a balancer several members.
    const bool haveIds = !former.id.isEmpty() && !node.id.isEmpty();
    if (!seenAt.isValid() || (haveIds ? former.id == node.id : former.endpoint == node.endpoint))
        return;
    JournalEntry entry{.time = now, .kind = Kind::Node, .what = What::Leads, .instance = who};
    if (!former.isOutOfReach) // else it was not polled
        entry.duration = milliseconds(seenAt.msecsTo(now));
    record(entry);
}

} // namespace EtcdRegistry
