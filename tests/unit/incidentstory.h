// SPDX-License-Identifier: MIT
#pragma once

#include "model/health/healthmonitor.h"
#include "model/history/historyreader.h"
#include "model/history/historystore.h"

#include <QRandomGenerator>

#include <set>

namespace EtcdRegistry {

/// A cluster of v2 and v3 services with TTLs of 10, 15 and 60 s, second by second. A HealthMonitor
/// watches it, and a HistoryStore records it. Faults are scheduled first, and then it runs.
class IncidentStory
{
public:
    static constexpr int hosts = 9;
    static constexpr int services = 12;

    /// An incident as the banner had it.
    struct Named
    {
        Cause cause;
        bool hasNewLoss = false;
        bool wasLastBeforeRecovery = false;
    };

    explicit IncidentStory(QRandomGenerator &random,
                           std::chrono::milliseconds age = std::chrono::days(7));

    static HistorySource sourceIn(Api api);

    static QString hostName(int host);
    static ServiceId serviceId(int service);
    static std::set<QString> namesOf(const Cause &cause); ///< of its members

    // Times are in seconds.
    void killHost(int at, int host, int returnsAfter); ///< 0: its processes move to other hosts
    void killService(int at, int service, int returnsAfter, bool isClean);
    void killOne(int at, int service, int returnsAfter);
    void crashLoop(int at, int service);
    void deploy(int at, int service);
    void elect(int at);
    void addRandomFaults();
    /// `afterSecond` gets the second that has passed.
    void run(const std::function<void(int)> &afterSecond = {});
    /// Stores what has happened so far, which run() does at its end. Returns those steps.
    std::map<Api, HistoryStep> flush();
    Baseline baseline(Api api) const;
    const RowsUpdate &verdict() const { return m_update; }

    const QList<Named> &banner() const { return m_banner; } ///< each state once, in order
    HistoryStore &store() { return m_store; }
    HistorySpan span(HistoryQuery query = {}); ///< after the story
    QDateTime timeOf(int second) const { return storedTime(m_start + 1000LL * second); }

private:
    struct Process
    {
        int service = 0;
        int host = 0;
        int port = 0;
        int version = 0;
        bool isRunning = true;
        int nextBeat = 0;
        int expires = 0;
        Row row{}; ///< without an instance: it is not registered
    };

    void at(int second, std::function<void()> action)
    {
        m_actions.emplace(second, std::move(action));
    }
    QList<qsizetype> running(int Process::*field, int value) const;
    void start(Process process);
    void restartLater(qsizetype process, int after);
    void leave(Process &process);
    void beat(Process &process, bool isRestart);
    void record(Change::Kind kind, const InstancePtr &instance, const InstancePtr &before);
    void step(Process &process);
    void assess();

    QRandomGenerator &m_random;
    const EpochMs m_start;
    int m_now = 0;
    int m_leaderlessUntil = 0;
    int m_elections = 0;
    int m_ports = 0;
    bool m_hasChanged = true;
    QList<Process> m_processes;
    std::multimap<int, std::function<void()>> m_actions;
    HealthMonitor m_monitor;
    RowsUpdate m_update;
    QList<Named> m_banner;
    QList<qsizetype> m_shown; ///< in m_banner
    std::set<std::pair<QString, qint64>> m_named;
    std::set<std::pair<QString, qint64>> m_recovering;
    HistoryStore m_store;
    std::map<Api, HistoryStep> m_steps;
    QList<JournalEntry> m_journal;
};

} // namespace EtcdRegistry
