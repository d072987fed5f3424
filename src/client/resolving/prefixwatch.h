// SPDX-License-Identifier: MIT
#pragma once

#include "live/livesync.h"

#include <set>

namespace EtcdRegistry {

/// Keeps the instances below one key prefix up to date at the least cost to etcd, for any number of
/// subscribers. The prefix is that of one service, or of a whole registry.
class PrefixWatch : public QObject
{
    Q_OBJECT
public:
    /// Is called on the watch's stack, so it must not subscribe, unsubscribe or delete the watch.
    class Subscriber
    {
        Q_DISABLE_COPY_MOVE(Subscriber)
    public:
        Subscriber() = default;
        virtual ~Subscriber() = default;

        virtual const QString &prefix() const = 0; ///< the same for as long as it is subscribed
        virtual void instancesChanged() = 0;       ///< below prefix(); not for heartbeats
        virtual void instanceExpired(const QString &key) = 0; ///< or went in an unknown way
        virtual void statusChanged() = 0;
    };

    /// `registry` names an API. An empty `service` means the whole registry. `first` and `pulses`
    /// must outlive the watch.
    PrefixWatch(const ConnectionString &registry, const QString &service, Connection &first,
                PulseSource &pulses);

    LiveSync &sync() { return m_sync; }
    Api api() const { return m_api; }
    const LiveStatus &status() const { return m_sync.report().status(); }
    bool hasBegun() const { return m_sync.report().hasBegun(); }
    bool isLive() const { return m_sync.report().isLive(); }
    bool isSettled() const { return hasBegun() || status().error; } ///< its first attempt is over
    bool isDenied() const;

    /// Whether it is of use for the keys below `prefix`. The watch of a whole registry is not if
    /// the user may not read all of these, or if the registry is too large.
    bool covers(const QString &prefix) const;
    QList<Instance> instancesBelow(const QString &prefix); ///< sorted by key

    void subscribe(Subscriber &subscriber);
    void unsubscribe(Subscriber &subscriber);

Q_SIGNALS:
    void statusChanged(); ///< its freshness or error
    void coverageChanged();

private:
    void begin(const QList<PackedLiveInstance> &instances);
    void apply(const QList<Change> &changes);
    void takeStatus(const LiveStatus &status);
    void updateCoverage();

    const Api m_api;
    const bool m_isWhole;
    LiveSync m_sync;
    std::set<QString> m_keys;                        ///< of the instances
    QMultiHash<QString, Subscriber *> m_subscribers; ///< by prefix
    QSet<qsizetype> m_prefixLengths;
    std::pair<LiveStatus::Freshness, std::optional<Error>> m_reported{};
    QList<KeyRange> m_ranges; ///< when the coverage was last updated
    bool m_isRefused = false; ///< until it is live again
};

} // namespace EtcdRegistry
