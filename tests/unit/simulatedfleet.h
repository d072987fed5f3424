// SPDX-License-Identifier: MIT
#pragma once

#include "model/health/healthmonitor.h"

#include <QRandomGenerator>

#include <deque>
#include <functional>

namespace EtcdRegistry {

/// A seeded fleet with ordinary churn throughout, and up to three faults after `calmUntil`. It
/// knows what really happened. Only its writes make revisions. Times are in seconds.
class SimulatedFleet
{
public:
    /// Eventful: a month with new services, shards, versions, tests, relapses, restarts of all and
    /// early deaths.
    enum class Span : quint8 { Minutes, Month, Eventful };
    static constexpr int hour = 3600;
    static constexpr int day = 24 * hour;
    static constexpr int loopingVersion = 99;
    static constexpr int never = std::numeric_limits<int>::max();

    /// What a framework's real client does.
    struct Habits
    {
        bool deletes = true; ///< its key, when it is stopped
        bool returns = true; ///< after it has lost its lease
        bool keysByAddress = false;
    };
    struct Key
    {
        InstancePtr instance;
        int service = 0;
        int node = 0;
        int version = 1;
        int stoppedAt = never;
        int removedAt = never; ///< from etcd
        int fault = -1;        ///< that stopped it
        bool isAlive() const { return stoppedAt == never; }
    };
    struct Event
    {
        int time = 0;
        Change::Kind kind = Change::Kind::Joined;
        int key = 0;
        qint64 revision = 0;
        int before = -1; ///< the key that had its name, on another lease
    };
    struct Fault
    {
        std::optional<Cause::Kind> kind; ///< no value: a service dies alone
        QString where;
    };

    SimulatedFleet(quint32 seed, Span span);

    int calmUntil = 600;
    int end = 1000;
    std::deque<Key> keys;
    QList<Event> events; ///< the first ones are at time 0
    QList<Fault> faults;
    int services = 0; ///< that run all the time; jobs have higher numbers
    int ttl = 0;
    QSet<QString> retired; ///< services that were stopped for good
    QSet<int> killed;      ///< the last keys of standing services that died up to five days ago
    QSet<int> tests;       ///< the keys that a window of ours registered

private:
    int random(int low, int high) { return m_random.bounded(low, high + 1); }
    void after(int seconds, std::function<void()> action);
    void remove(Change::Kind kind, int key);
    Habits habitsOf(int service) const;
    void planMinutes();
    void planMonth();
    void planEvents();
    int planRelapse(int death); ///< returns the service
    void planShards();
    int launch(const QString &name, int time);
    void endAt(int time, int service, bool isRetired);
    QString nameOf(int service) const;
    void runFor(int service, int seconds);
    QList<int> alive(const std::function<bool(const Key &)> &is) const;
    QString subnetOf(int node) const;
    int start(int service, int version, int like = -1);
    void stop(int key);
    void crash(int key, int fault);
    void loop(int key, int fault, int period);
    void churn(int service, int kind);
    void injectFault(int kind, int zone, int service);

    QRandomGenerator m_random;
    std::multimap<int, std::function<void()>> m_agenda;
    int m_now = 0;
    qint64 m_revision = 1;
    bool m_isKubernetes = false;
    int m_nodes = 0;
    QSet<int> m_deadNodes;
    QHash<int, int> m_podsByNode;
    int m_firstFramework = 0;
    int m_nextService = 0;
    QHash<int, QString> m_names; ///< the others have no digits
};

} // namespace EtcdRegistry
