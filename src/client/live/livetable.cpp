// SPDX-License-Identifier: MIT
#include "live/livetable.h"

#include "etcd/leaseid.h"
#include "layout/failuremark.h"
#include "layout/nativelayout.h"
#include "live/changekinds.h"
#include "live/firstlisting.h"

#include <QSet>

#include <algorithm>

namespace EtcdRegistry {

using namespace std::chrono_literals;

namespace {

/// Deadlines are exact to half a second: etcd expires keys in such ticks, and v3 rounds.
constexpr auto deadlineTolerance = 700ms;
/// Keys that have gone are remembered for this time, and up to this number: they may come back.
constexpr auto longestAway = 10min;
constexpr qsizetype mostAway = 20'000;

/// How an instance went, as the event tells. v3 does not say whether it was deleted or expired.
std::optional<Change::Kind> howToldBy(Event::Kind kind, Api api)
{
    if (kind == Event::Kind::Expire)
        return Change::Kind::Expired;
    return api == Api::V2 ? std::optional(Change::Kind::Left) : std::nullopt;
}

/// v2: whether a directory above the key has moved its deadline, which no write of the key tells.
bool cutsShort(const Entry &entry, const PackedInstance &known, Instance::Clock::time_point now)
{
    if (entry.modRevision != known.modRevision || (!entry.directoryLeft && known.cutShort == 0ms))
        return false;
    const auto left = std::min(entry.directoryLeft.value_or(std::chrono::years(100)),
                               entry.timeLeft.value_or(std::chrono::years(100)));
    return !known.expires || std::chrono::abs(now + left - *known.expires) > 1s;
}

} // namespace

void LiveTable::begin(const Listing &listing, Api api, const Layout &layout, const Tell &tell,
                      FirstListing *decoded)
{
    m_hasBegun = true;
    m_api = api;
    m_layout = &layout;
    m_siblings = SiblingKeys(layout.id(api), listing.entries);
    m_revision = m_listed = listing.revision;
    m_looked = listing.observed;
    setDirectories(listing);
    FirstListing whole(layout, api);
    FirstListing &first = decoded ? *decoded : whole;
    first.read(listing, listing.entries.size());
    m_others = first.takeOtherKeys();
    QList<PackedLiveInstance> all = first.takeInstances();
    if (tell)
        tell(all);
    m_instances = InstanceIndex(std::move(all));
}

QList<Change> LiveTable::reconcile(const Listing &listing, bool anew)
{
    if (anew)
        m_removed.clear();
    else if (listing.revision < m_listed) // from a node that lags behind
        return {};
    QList<Change> changes;
    const auto now = listing.observed;
    setDirectories(listing);
    m_siblings.take(listing, anew);
    QSet<QString> listed;
    m_others.clear();
    const QList<Entry> own = m_layout->ownOf(listing.entries, &m_others);
    listed.reserve(own.size());
    for (const Entry &entry : own) {
        if (m_removed.value(entry.key) > listing.revision)
            continue;
        listed.insert(entry.key);
        if (const auto change = put(entry, now, anew || contradicts(entry, listing.revision)))
            changes.append(*change);
    }
    QStringList missing;
    if (listed.size() < m_instances.size() || !changes.isEmpty()) {
        for (const PackedLiveInstance &known : instances()) {
            if ((anew || known.instance->modRevision <= listing.revision)
                && !listed.contains(known.instance->key()))
                missing.append(known.instance->key());
        }
    }
    for (const QString &key : std::as_const(missing)) {
        const qint64 revision = std::max(listing.revision, find(key)->instance->modRevision);
        // It did not leave a cluster that is no more.
        changes.append(*remove(key, revision, now,
                               anew ? std::optional(Change::Kind::Forgotten) : std::nullopt));
    }
    m_removed.removeIf([&](auto removed) { return anew || removed.value() <= listing.revision; });
    m_revision = anew ? listing.revision : std::max(m_revision, listing.revision);
    m_listed = listing.revision;
    m_looked = now;
    updateSiblings(now, changes);
    return changes;
}

bool LiveTable::agreesWith(const Listing &listing) const
{
    return listing.entries.size() == keyCount()
           && std::ranges::all_of(listing.entries, [this](const Entry &entry) {
                  const PackedLiveInstance *live = find(entry.key);
                  return live ? live->instance->documentView() == entry.value
                              : m_others.contains(entry.key);
              });
}

/// Whether a listing at this revision has an entry that cannot follow from what is known. Then the
/// store was restored from a backup, and has reused the revisions since.
bool LiveTable::contradicts(const Entry &entry, qint64 revision) const
{
    const PackedLiveInstance *live = find(entry.key);
    if (!live || live->instance->modRevision > revision)
        return false;
    const PackedInstance &known = *live->instance;
    return entry.modRevision < known.modRevision
           || (entry.modRevision == known.modRevision
               && (entry.value != known.documentView() || entry.lease != known.lease));
}

QList<Change> LiveTable::apply(const QList<Event> &events, qint64 revision, Clock::time_point now)
{
    QList<Change> changes;
    for (const Event &event : events) {
        if (event.entry.modRevision < m_revision) // told twice, or known from a listing
            continue;
        m_siblings.take(event);
        if (event.directory) {
            removeBelow(event, now, changes);
            continue;
        }
        const bool isPut = event.kind == Event::Kind::Put;
        const bool isOwn = !isPut || m_layout->owns(event.entry) || isAmongInstances(event.entry);
        const bool wasOthers = m_others.remove(event.entry.key);
        if (!isOwn)
            m_others.insert(event.entry.key);
        if (!isOwn && !wasOthers && m_api == Api::V2)
            m_newOthers += event.entry;
        if (wasOthers && (!isPut || !isOwn))
            continue;
        // What can't be read any more is none of ours from now on.
        const auto change = isPut && isOwn ? put(event.entry, now)
                                           : remove(event.entry.key, event.entry.modRevision, now,
                                                    howToldBy(event.kind, m_api));
        if (change)
            changes.append(*change);
    }
    m_revision = std::max(m_revision, revision);
    updateSiblings(now, changes);
    return changes;
}

bool LiveTable::isAmongInstances(const Entry &entry) const
{
    if (m_others.contains(entry.key) || !m_layout->ownsAmongInstances(entry))
        return false;
    const QString directory = directoryOf(entry.key);
    for (const PackedLiveInstance &each : instances()) {
        if (each.instance->problem == Instance::Problem::None
            && directoryOf(each.instance->key()) == directory)
            return true;
    }
    return find(entry.key) != nullptr;
}

void LiveTable::updateSiblings(Clock::time_point now, QList<Change> &changes)
{
    if (!m_siblings.takeChanged())
        return;
    for (PackedLiveInstance &live : m_instances) {
        if (live.instance->siblingsView() == m_siblings.of(live.instance->key()))
            continue;
        const InstancePtr before = live.instance;
        live.instance = PackedInstancePtr(m_siblings.attachedTo(*before));
        live.changed = now;
        changes.append({.kind = Change::Kind::Changed, .live = live, .before = before, .at = now});
    }
}

std::optional<Change> LiveTable::put(const Entry &entry, Clock::time_point now, bool anew)
{
    PackedLiveInstance *known = m_instances.find(entry.key);
    if (!known) {
        m_removed.remove(entry.key); // from now on the instance's own revision tells what is older
        const PackedLiveInstance live = next({}, entry, now);
        m_instances.insert(live);
        return Change{.kind = Change::Kind::Joined,
                      .live = live,
                      .before = {},
                      .at = now,
                      .away = awayFor(entry.key, now),
                      .revision = entry.modRevision};
    }
    const PackedInstancePtr before = known->instance;
    QByteArray value = entry.value;
    if (m_api == Api::V2 && value != before->documentView())
        takeFailureMark(value);
    const bool same =
        value == before->documentView() && m_siblings.of(entry.key) == before->siblingsView();
    // A v2 listing shows all deadlines anew, but only a write moves them.
    if (anew ? same && entry.modRevision == before->modRevision && entry.lease == before->lease
             : entry.modRevision <= before->modRevision && !cutsShort(entry, *before, now))
        return std::nullopt;
    const LiveInstance previous = *known;
    *known = next(previous, entry, now);
    if (!anew && entry.modRevision == before->modRevision)
        return Change{.kind = Change::Kind::DeadlineRead,
                      .live = *known,
                      .before = previous.instance,
                      .at = now};
    return Change{.kind = same ? Change::Kind::Renewed : Change::Kind::Changed,
                  .live = *known,
                  .before = previous.instance,
                  .at = now,
                  .revision = entry.modRevision};
}

/// The instance after a new entry; a directory above the key may expire before it.
LiveInstance LiveTable::next(const LiveInstance &before, Entry entry, Clock::time_point now) const
{
    for (auto each = m_directories.cbegin(); each != m_directories.cend(); ++each) {
        if (!entry.key.startsWith(each.key() + u'/'))
            continue;
        const auto left = std::chrono::duration_cast<std::chrono::milliseconds>(*each - now);
        entry.directoryLeft = std::min(entry.directoryLeft.value_or(left), left);
    }
    const FailureReason failure =
        m_api == Api::V2 ? takeFailureMark(entry.value) : markOf(entry.lease).failure;
    Instance instance = m_siblings.attachedTo(m_layout->decode(entry, m_api, now));
    instance.failure = failure;
    return continued(before, std::move(instance), now, false,
                     {.wellSince = m_wellSince, .looked = m_looked});
}

void LiveTable::setDirectories(const Listing &listing)
{
    m_directories.clear();
    for (auto each = listing.directories.cbegin(); each != listing.directories.cend(); ++each)
        m_directories.insert(each.key(), listing.observed + *each);
}

std::optional<std::chrono::milliseconds> LiveTable::awayFor(const QString &key,
                                                            Clock::time_point now)
{
    const auto gone = m_gone.constFind(key);
    if (gone == m_gone.cend())
        return std::nullopt;
    const auto away = std::chrono::duration_cast<std::chrono::milliseconds>(now - *gone);
    m_gone.erase(gone);
    return away < longestAway ? std::optional(away) : std::nullopt;
}

void LiveTable::forgetAbsences(QList<Change> &missed)
{
    for (Change &change : missed) {
        change.away.reset();
        if (isGone(change.kind))
            m_gone.remove(change.live.instance->key);
    }
}

std::optional<Change> LiveTable::remove(const QString &key, qint64 revision, Clock::time_point now,
                                        std::optional<Change::Kind> how)
{
    qint64 &removed = m_removed[key];
    removed = std::max(removed, revision);
    const PackedLiveInstance *known = find(key);
    if (!known || known->instance->modRevision > revision)
        return std::nullopt;
    const PackedLiveInstance gone = m_instances.take(key);
    if (m_gone.size() >= mostAway)
        m_gone.removeIf([now](auto each) { return now - each.value() > longestAway; });
    if (m_gone.size() < mostAway && !markOf(gone.instance->lease).isHandedOver)
        m_gone.insert(key, now);
    const auto kind = how ? *how : howItWent(gone, now);
    return Change{.kind = kind, .live = gone, .before = {}, .at = now, .revision = revision};
}

/// Removes everything below a directory that has gone: etcd tells only of the directory itself.
void LiveTable::removeBelow(const Event &event, Clock::time_point now, QList<Change> &changes)
{
    if (event.kind == Event::Kind::Put)
        return; // the directory was made, or its TTL changed
    const QString below = event.entry.key + u'/';
    QStringList keys;
    for (const PackedLiveInstance &known : instances()) {
        if (known.instance->key().startsWith(below))
            keys.append(known.instance->key());
    }
    for (const QString &key : std::as_const(keys)) {
        if (const auto change =
                remove(key, event.entry.modRevision, now, howToldBy(event.kind, m_api)))
            changes.append(*change);
    }
}

/// How an instance went where no event says it. Before its deadline it was deleted. After that it
/// has expired if it was seen to miss a beat; else it may have been renewed, and deleted then.
Change::Kind LiveTable::howItWent(const PackedLiveInstance &gone, Clock::time_point now) const
{
    const PackedInstance &instance = *gone.instance;
    if (!instance.hasTtl || instance.failure != FailureReason::None)
        return Change::Kind::Left;
    if (!instance.expires)
        return Change::Kind::Gone;
    if (now + deadlineTolerance < *instance.expires)
        return Change::Kind::Left;
    const auto due = beatDue(gone);
    return due && lookedAt(instance, m_looked) >= *due ? Change::Kind::Expired : Change::Kind::Gone;
}

QList<Change> LiveTable::look(const QStringList &keys, qint64 lease, const LeaseTime &time,
                              Clock::time_point now)
{
    QList<Change> changes;
    if (const qint64 term = std::exchange(m_term, time.term); term != 0 && term != time.term)
        disturb(now); // a new leader first gives all leases their whole TTL
    for (const QString &key : keys) {
        PackedLiveInstance *known = m_instances.find(key);
        if (!known || known->instance->lease != lease)
            continue;
        const LiveInstance before = *known;
        Instance instance = *before.instance;
        // The time left is in whole seconds, rounded down: the middle is closer on average.
        instance.expires = now + std::min(time.left, time.granted) + 500ms;
        // A lease of 2 s is late only within its last second, which repeated readings narrow down.
        if (const Instance &last = *before.instance;
            time.left == 0s && time.granted > 1s && last.expires && now - last.observed < 1s) {
            const auto latest = std::max(now, *last.expires + (*last.expires - last.observed));
            instance.expires = std::min(*instance.expires, now + (latest - now) / 2);
        }
        instance.ttl = time.granted;
        instance.observed = now;
        *known = continued(before, std::move(instance), now, false, {.wellSince = m_wellSince});
        // Owners need time to reconnect after an election, so a short cadence does not apply.
        if (lastBeat(*known->instance) < m_wellSince)
            known->beats = std::min(known->beats, 2);
        const bool wasUnchecked = std::exchange(known->isUnchecked, false);
        changes.append({.kind = known->beats > before.beats && !wasUnchecked
                                    ? Change::Kind::Renewed
                                    : Change::Kind::DeadlineRead,
                        .live = *known,
                        .before = before.instance,
                        .at = now});
    }
    return changes;
}

std::optional<Change> LiveTable::setUnchecked(const QString &key, bool isUnchecked,
                                              Clock::time_point now)
{
    PackedLiveInstance *known = m_instances.find(key);
    if (!known || std::exchange(known->isUnchecked, isUnchecked) == isUnchecked)
        return std::nullopt;
    const LiveInstance live = *known;
    return Change{
        .kind = Change::Kind::DeadlineRead, .live = live, .before = live.instance, .at = now};
}

const PackedLiveInstance *LiveTable::find(const QString &key) const
{
    return m_instances.find(key);
}

LiveTable::Overdue LiveTable::overdue(Clock::time_point now) const
{
    Overdue overdue;
    for (const PackedLiveInstance &known : m_instances) {
        const auto due = beatDue(known);
        if (!due || lookedAt(*known.instance, m_looked) >= *due)
            continue;
        if (*due <= now)
            overdue.keys.append(known.instance->key());
        else
            overdue.next = std::min(overdue.next, *due);
    }
    return overdue;
}

} // namespace EtcdRegistry
