// SPDX-License-Identifier: MIT
#pragma once

#include "historyrecords.h"
#include "model/health/healthmonitor.h"
#include "model/rows/servicestate.h"
#include "sharedsegments.h"

/// A recorder and its visitors, without etcd and at any time of the past.
namespace EtcdRegistry::SharedTeam {

using namespace HistoryRecords;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

inline EpochMs ago(std::chrono::milliseconds age)
{
    static const EpochMs start = QDateTime::currentMSecsSinceEpoch();
    return start - age.count();
}

inline ServiceId serviceNamed(const QString &name)
{
    return {source().registry, {}, name};
}

/// A native v3 registry, its recorder and what that shares.
struct Team
{
    explicit Team(std::chrono::milliseconds age = 2h)
        : time(ago(age))
    {
        recorder.open({}, {});
        recorder.write(source(), Baseline{revision}, time, GapReason::Pending);
    }

    void put(const Layout::Record &written)
    {
        const InstancePtr before = registered.value(written.key);
        const InstancePtr after =
            instance(written, ++revision, before ? before->createRevision : 0);
        registered.insert(written.key, after);
        changes.append({before ? Change::Kind::Changed : Change::Kind::Joined, after, revision});
    }
    void join(const QString &service, const QString &host) { put(record(service, host)); }
    void end(const QString &service, const QString &host, Change::Kind kind = Change::Kind::Expired)
    {
        changes.append({kind, registered.take(record(service, host).key), ++revision});
    }

    /// Records the changes as of this time. Returns the step.
    HistoryStep recordAt(EpochMs now)
    {
        HistoryStep step{.from = std::exchange(recorded, revision),
                         .to = revision,
                         .began = std::exchange(time, now),
                         .ended = now,
                         .changes = std::exchange(changes, {})};
        for (RecordedChange &each : step.changes)
            each.time = now;
        recorder.write(source(), {step});
        return step;
    }
    Publisher::Plan shareAt(EpochMs now, Publisher::Round round = {})
    {
        recordAt(now);
        round.now = now;
        return etcd.publish(recorder, {source()}, round);
    }

    Baseline baseline() const
    {
        Baseline all{revision};
        for (const InstancePtr &each : registered)
            all.instances += each;
        return all;
    }
    Rows rows() const
    {
        QList<Instance> all;
        for (const InstancePtr &each : registered)
            all += *each;
        return sortedRows(all);
    }

    HistoryStore recorder;
    SharedSegments etcd;
    QMap<QString, InstancePtr> registered;
    QList<RecordedChange> changes;
    qint64 revision = 1;
    qint64 recorded = 1;
    EpochMs time;
};

struct Visit
{
    /// `replay`: what etcd still has of its past, from its first revision.
    explicit Visit(const Team &team, const SharedHistory::Context &context = {},
                   const QList<HistoryStep> &replay = {})
    {
        store.open({}, {});
        if (!replay.isEmpty()) {
            store.write(source(), Baseline{1}, 0, GapReason::Compacted);
            store.write(source(), replay);
        }
        store.write(source(), team.baseline(), ago(0s), GapReason::Compacted);
        team.etcd.readInto(store, context);
        monitor.setDevelopment(false);
        monitor.setListed(source().registry, true);
        judge(team);
    }

    void judge(const Team &team)
    {
        monitor.merge(joinedPast(store, {source()}), {});
        verdict = monitor.update(verdict.rows, team.rows(), {});
    }
    ServiceCounts service(const QString &name) const
    {
        const QList<ServiceCounts> all = verdict.services + verdict.unlisted;
        const auto found = std::ranges::find(all, name, &ServiceCounts::service);
        return found == all.end() ? ServiceCounts() : *found;
    }
    QString state(const QString &name) const
    {
        return service(name).service.isEmpty() ? u"none"_s
               : isQuestion(service(name))     ? u"question"_s
               : !service(name).reasons        ? u"calm"_s
                                               : stateWord(stateOf(service(name)));
    }
    QStringList events()
    {
        QStringList texts;
        for (const HistorySpan span = joinedSpan(store, {source()});
             const HistoryEvent &each : span.events)
            texts += eventText(each).section(u" with"_s, 0, 0);
        return texts;
    }

    HistoryStore store;
    HealthMonitor monitor;
    RowsUpdate verdict;
};

/// mail died 20 minutes ago, and web lost one of three 5 minutes ago.
inline void addOutage(Team &team, qint64 clockAhead = 0)
{
    for (const QString &host : {u"a"_s, u"b"_s, u"c"_s})
        team.join(u"web"_s, host);
    team.join(u"mail"_s, u"m"_s);
    team.shareAt(ago(90min) - clockAhead, {.clockAhead = clockAhead});
    team.end(u"mail"_s, u"m"_s);
    team.shareAt(ago(20min) - clockAhead, {.clockAhead = clockAhead});
    team.end(u"web"_s, u"a"_s);
    team.shareAt(ago(5min) - clockAhead, {.clockAhead = clockAhead});
}

} // namespace EtcdRegistry::SharedTeam
