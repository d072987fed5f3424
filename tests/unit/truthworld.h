// SPDX-License-Identifier: MIT
#pragma once

#include "layout/layout.h"
#include "truthobserver.h"

#include <QRandomGenerator>

namespace EtcdRegistry::Truth {

/// What really ended a process, or cost it its key.
enum class Why : quint8 {
    Running,
    Stopped,   ///< as planned, and it deregistered
    Abandoned, ///< as planned, but its client never deregisters
    Removed,   ///< by our `leave`
    Crashed,
    CheckFailed,
    PowerLoss,
    Etcd, ///< the process ran, but etcd could not renew its key, or revoked it
};

struct Service
{
    ServiceId id;
    int ttl = 10;
    bool hasVersions = true;
    bool hasZones = true;
    bool deregisters = true;
    int size = 0; ///< as it began
};

struct Process
{
    int service = 0;
    int host = 0;
    int port = 0;
    int version = 1;
    int ttl = 10;
    QByteArray state = "running"; ///< as Patroni reports it; "broken": its value is not valid JSON
    int started = 0;
    Why end = Why::Running;
    int ended = 0;
    int nextBeat = 0;
};

/// One key from its creation to its end.
struct Registration
{
    int process = 0; ///< the last that wrote it
    QString key{};
    int began = 0;
    int lastBeat = 0;
    int expires = 0;
    std::optional<int> ended{};
    Change::Kind ending = Change::Kind::Gone;
    Why why = Why::Running;
    bool wasTakenOver = false; ///< by the lease of a restarted process
    PackedInstancePtr instance{};
};

/// Something that a story has done, and that the history must mention.
struct Fault
{
    enum class Kind : quint8 {
        Host,
        Zone,
        Election,
        FrozenLeader,
        Stall,
        DeadMember,
        Blindness, ///< the observer's link was cut, or the observer was paused
        NoLeader,
        Unhealthy,
    };

    Kind kind = Kind::Host;
    int began = 0;
    int ended = 0;
    int subject = 0; ///< a host, zone, member or service
};

/// A cluster, second by second, that knows what happened in it. It has none of the product's rules.
/// Stories schedule their actions, and then it runs. Times are in seconds.
class World
{
public:
    static constexpr int hosts = 9;
    static constexpr int zones = 3;
    static constexpr int database = 12; ///< the Patroni service, which follows the others

    explicit World(QRandomGenerator &random);

    static QString hostName(int host);
    static QString zoneName(int host);
    static QString memberName(int member);
    QString versionName(const Process &process) const;

    void at(int second, std::function<void()> action);
    void after(int seconds, std::function<void()> action) { at(now + seconds, std::move(action)); }
    /// `afterSecond` may look at the verdict.
    void run(const std::function<void()> &afterSecond);

    QList<int> running(int Process::*field, int value) const;
    int start(int service, int version, int host = -1); ///< -1, or a dead one: any that runs
    void restart(int process);                          ///< at the same address
    void stop(int process);
    void end(int process, Why why);
    void report(int process, const QByteArray &state);
    void setLeader(int process); ///< of the database; -1: none
    void cutPower(int host, int seconds);
    void elect(int absence, bool isFrozen);
    void stall(int seconds);
    void loseMember(int member, int seconds, bool isFrozen);
    void blind(int seconds, bool isLinkCut);

    /// Those of the service that existed at the end of that second.
    QList<const Registration *> registeredAt(int service, int second) const;
    const Process &ownerOf(const Registration &key) const { return processes.at(key.process); }

    QRandomGenerator &random;
    int now = 0;
    QList<Service> services;
    QList<Process> processes;
    QList<Registration> registrations;
    QList<Fault> faults;
    Observer observer;

private:
    void beat(int process, bool isRestart);
    void write(Registration &key, Change::Kind kind, bool hasNewLease);
    void remove(Registration &key, Change::Kind ending, Why why);
    void step();
    QString keyOf(const Process &process) const;
    Layout::Record recordOf(const Process &process) const;

    std::multimap<int, std::function<void()>> m_actions;
    QHash<QString, int> m_keys; ///< into `registrations`, while they exist
    std::array<int, hosts> m_deadUntil{};
    std::map<Api, qint64> m_revisions{{Api::V2, 1}, {Api::V3, 1}};
    int m_ports = 0;
    int m_leader = -1;
    int m_etcdLeader = 0;
    int m_leaderlessUntil = 0;
    int m_frozenUntil = 0;
    int m_stalledUntil = 0;
};

} // namespace EtcdRegistry::Truth
