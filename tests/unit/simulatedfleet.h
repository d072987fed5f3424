// SPDX-License-Identifier: MIT
#pragma once

#include "model/health/healthmonitor.h"

#include <QRandomGenerator>

#include <deque>
#include <functional>

namespace EtcdRegistry {

/// A seeded fleet with ordinary churn throughout, and up to three faults after `calmUntil`. It
/// knows what really happened. Times are in seconds.
class SimulatedFleet
{
public:
    static constexpr int calmUntil = 600;
    static constexpr int end = 1000;

    struct Key
    {
        InstancePtr instance;
        int service = 0;
        int node = 0;
        int version = 1;
        int stoppedAt = end + 1;
        int fault = -1; ///< that stopped it
        bool isAlive() const { return stoppedAt > end; }
    };
    struct Event
    {
        int time = 0;
        Change::Kind kind = Change::Kind::Joined;
        int key = 0;
        qint64 revision = 0;
    };
    struct Fault
    {
        std::optional<Cause::Kind> kind; ///< no value: a service dies alone
        QString where;
    };

    explicit SimulatedFleet(quint32 seed);

    std::deque<Key> keys;
    QList<Event> events; ///< the first ones are at time 0
    QList<Fault> faults;
    int services = 0; ///< that run all the time; jobs have higher numbers
    int ttl = 0;

private:
    int random(int low, int high) { return m_random.bounded(low, high + 1); }
    void after(int seconds, std::function<void()> action);
    void note(Change::Kind kind, int key);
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
};

} // namespace EtcdRegistry
