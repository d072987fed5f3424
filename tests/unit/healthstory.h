// SPDX-License-Identifier: MIT
#pragma once

#include "model/health/healthmonitor.h"
#include "model/rows/servicestate.h"

namespace EtcdRegistry {

/// Plays a story about a cluster. Each word is a letter and a number.
///
/// Instance n joins (j), is joined by the window (o) or the command (c), leaves (l), is ended by us
/// (e), expires (x), fails (f), is gone (g), is written by a new process (n), is drained (d),
/// undrained (u), late (s) or moved by our edit to n
/// + 5 (a). It is ended by us and put back by its owner (b), or the same as release 1.4.0 noted it
/// (i). 1, 11 and 21 have one address. Those below 100 belong to service 0, "web"; those below
/// 200 to service 1, and so on.
///
/// n seconds pass (t); other programs write n times (r); new instances have version n (v); we watch
/// or not (w); etcd has a leader or not (h), and responds or not (q); our program restarts, with
/// its history or without (z). The user sets web's minimum (m), dismisses service n (k) or makes
/// web optional (p).
struct HealthStory
{
    explicit HealthStory(const QString &words, Api api = Api::V3);

    static ServiceId serviceId(int number = 0, Api api = Api::V3);
    void play(const QString &words);
    void change(char letter, int n); ///< without an update
    /// Null: it has neither a row nor a note.
    const ServiceCounts *verdict(int service = 0) const;
    ServiceState
    lastStateInHistory() const;             ///< of web, by the incidents that the events alone give
    QString outcome(int service = 0) const; ///< "degraded: 1 up, was 2"

    Api api;
    HealthMonitor tracker;
    std::map<int, Row> instances;
    RowsUpdate update;
    ServiceRecords file;
    QList<std::pair<Change, Stamp>> history;
    QList<qint64> ownDeletions; ///< their revisions
    qint64 revision = 1;
    qint64 leases = 0;
    int version = 0;
    bool isWatched = true;
    bool sharesAddresses = true;
    QString host = QStringLiteral("h"); ///< of new instances
    EpochMs lastWatched = 0;
    QDateTime now = QDateTime::fromSecsSinceEpoch(1'800'000'000).toUTC();

private:
    void restart(bool withHistory);
    void assess();
    void noteExit(char letter, const PackedInstance &instance, const QString &movedTo);

    EpochMs m_silentSince = 0;
    qint64 m_keptLease = 0; ///< for the next instance; 0: it gets a new one
};

} // namespace EtcdRegistry
