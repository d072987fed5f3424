// SPDX-License-Identifier: MIT
#pragma once

#include "etcd/watch.h"
#include "layout/nativelayout.h"
#include "layout/siblingkeys.h"
#include "live/instanceindex.h"

#include <QHash>
#include <QSet>

#include <functional>

namespace EtcdRegistry {

class FirstListing;

/// The instances that a live registry knows. Works out what listings and events change in them.
/// Both may come late, twice or not at all: what is older than what is known is dropped. Pure logic
/// without I/O or clock; `now` is the time at which something was told.
class LiveTable
{
public:
    using Clock = Instance::Clock;

    using Tell = std::function<void(const QList<PackedLiveInstance> &)>;

    /// Takes the first listing. `tell` gets its instances, sorted by instanceLess(), before the
    /// table itself has them, as the user waits. The layout has to outlive the table.
    /// `decoded`: the pages of the listing that are not among its entries.
    void begin(const Listing &listing, Api api, const Layout &layout = nativeLayout(),
               const Tell &tell = {}, FirstListing *decoded = nullptr);
    bool hasBegun() const { return m_hasBegun; }

    /// Takes a later listing, and returns what it changes. It may be older than the events that
    /// came since it was asked for. `anew`: revisions begin again, as the store is another one.
    QList<Change> reconcile(const Listing &listing, bool anew = false);

    /// Whether the listing has the same keys, and the same documents for the instances.
    bool agreesWith(const Listing &listing) const;

    /// Takes events in their order, and returns what they change. `revision`: see Watch::events().
    QList<Change> apply(const QList<Event> &events, qint64 revision, Clock::time_point now);

    /// Takes changes that were missed. They carry the time of their arrival, so they tell no
    /// absence: Change::away is removed, and not set when these instances return.
    void forgetAbsences(QList<Change> &missed);

    /// The cluster is, or was until now, in trouble: beats from that time, and from the seconds in
    /// which owners make up for it, tell no cadence.
    void disturb(Clock::time_point now) { m_wellSince = now + std::chrono::seconds(5); }

    /// v2: nothing new was written until this time, so no instance has beaten either.
    void deadlinesRead(Clock::time_point at) { m_looked = std::max(m_looked, at); }

    /// Forgets which keys were removed. Only for v3, whose listings never lag behind: from now on
    /// no listing can show such a key again.
    void forgetRemoved() { m_removed.clear(); }

    /// Takes the time that a v3 lease has left, and returns the changes of those keys still on it.
    QList<Change> look(const QStringList &keys, qint64 lease, const LeaseTime &time,
                       Clock::time_point now);
    /// Sets LiveInstance::isUnchecked, and returns the change if that is one.
    std::optional<Change> setUnchecked(const QString &key, bool isUnchecked, Clock::time_point now);

    /// v2: the entries that events have added and the layout leaves to others.
    QList<Entry> takeNewOthers() { return std::exchange(m_newOthers, {}); }

    QList<Instance> leftovers() const { return m_siblings.leftovers(); }

    const InstanceIndex &instances() const { return m_instances; }
    qsizetype size() const { return m_instances.size(); }
    /// How many keys there are, with those that the layout leaves to others.
    qsizetype keyCount() const { return m_instances.size() + m_others.size(); }
    qsizetype removed() const { return m_removed.size(); } ///< removed keys that are remembered
    const PackedLiveInstance *find(const QString &key) const;
    /// Everything up to this revision is known, including its own changes.
    qint64 revision() const { return m_revision; }

    /// Instances whose beat is late, and that were not looked at since it was due.
    struct Overdue
    {
        QStringList keys;
        Clock::time_point next = Clock::time_point::max(); ///< when the next one is late
    };
    Overdue overdue(Clock::time_point now) const;

private:
    Change::Kind howItWent(const PackedLiveInstance &gone, Clock::time_point now) const;
    bool isAmongInstances(const Entry &entry) const;
    bool contradicts(const Entry &entry, qint64 revision) const;
    std::optional<Change> put(const Entry &entry, Clock::time_point now, bool anew = false);
    std::optional<Change> remove(const QString &key, qint64 revision, Clock::time_point now,
                                 std::optional<Change::Kind> how = {});
    LiveInstance next(const LiveInstance &before, Entry entry, Clock::time_point now) const;
    void updateSiblings(Clock::time_point now, QList<Change> &changes);
    void setDirectories(const Listing &listing);
    std::optional<std::chrono::milliseconds> awayFor(const QString &key, Clock::time_point now);
    void removeBelow(const Event &event, Clock::time_point now, QList<Change> &changes);

    InstanceIndex m_instances;
    QList<Entry> m_newOthers;
    bool m_hasBegun = false;
    /// The keys that were removed since the last listing, and at which revision.
    QHash<QString, qint64> m_removed;
    QHash<QString, Clock::time_point> m_gone;        ///< when keys went that may come back
    QHash<QString, Clock::time_point> m_directories; ///< v2: when directories with a TTL expire
    Clock::time_point m_wellSince{};
    qint64 m_term = 0;      ///< v3: of the leader that told deadlines last
    QSet<QString> m_others; ///< keys of others
    const Layout *m_layout = &nativeLayout();
    SiblingKeys m_siblings;
    Api m_api = Api::V3;
    qint64 m_revision = 0;
    qint64 m_listed = 0;          ///< the revision of the last listing
    Clock::time_point m_looked{}; ///< v2: when all deadlines were seen last
};

} // namespace EtcdRegistry
