// SPDX-License-Identifier: MIT
#include "base/duration.h"
#include "conditions.h"
#include "etcdcluster.h"
#include "leasefleet.h"
#include "live/changekinds.h"
#include "measure.h"
#include "seencluster.h"

#include <QCommandLineParser>
#include <QCoreApplication>
#include <QRandomGenerator>

#include <algorithm>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr int crashCount = 50;

/// Rates over 30 s. The client runs in this thread, and the owners of the leases in another.
struct Load
{
    Load(EtcdCluster &etcd, int leader)
    {
        const auto count = [&] {
            return callsOf(etcd, "LeaseTimeToLive") + callsOf(etcd, "LeaseLeases");
        };
        const auto began = BootClock::now();
        const int callsBefore = count();
        const auto leaderBefore = cpuTimeOf(etcd.member(leader).pid());
        const auto clientBefore = threadCpuTime();
        run(30s);
        clientCpu = 100.0 * (threadCpuTime() - clientBefore) / since(began);
        leaderCpu = 100.0 * (cpuTimeOf(etcd.member(leader).pid()) - leaderBefore) / since(began);
        calls = count() - callsBefore;
        calls /= since(began) / 1.0s;
    }

    double calls = 0;     ///< per second
    double leaderCpu = 0; ///< percent of a core
    double clientCpu = 0;
};

/// Stops random instances and waits for their end. Returns whether all were reported correctly.
bool crashSome(LeaseFleet &fleet, SeenCluster &seen, int size, std::chrono::seconds limit,
               Line &line)
{
    QSet<QString> crashed;
    for (QRandomGenerator random(2); crashed.size() < crashCount;) {
        const int index = random.bounded(size);
        fleet.crash(index);
        crashed.insert(fleet.key(index));
    }
    int missed = 0; // shown as healthy until the end
    int expired = 0;
    const QObject context;
    QObject::connect(
        &seen.cluster, &LiveCluster::changed, &context, [&](const QList<Change> &changes) {
            for (const Change &change : changes) {
                expired += int(change.kind == Change::Kind::Expired);
                missed += int(change.kind == Change::Kind::Left
                              || (isGone(change.kind) && !change.live.isUnchecked
                                  && !seen.everLate.contains(change.live.instance->key)));
            }
        });
    const bool haveEnded = runUntil([&] { return seen.endings.size() >= crashCount; }, limit);
    const qsizetype falselyLate = (seen.everLate - crashed).size();
    line.add("crashed", crashCount, 0)
        .add("late_before_expiry", double((seen.everLate & crashed).size()), 0)
        .add("reported_expired", expired, 0)
        .add("crashed_shown_healthy", missed, 0)
        .add("healthy_shown_late", double(falselyLate), 0)
        .add("worst_renewal_delay_ms", double(fleet.worstDelay().count()), 0);
    return haveEnded && missed == 0 && falselyLate == 0;
}

} // namespace

int main(int argc, char *argv[])
{
    const QCoreApplication application(argc, argv);
    QCommandLineParser options;
    options.addHelpOption();
    options.addOptions({{u"leases"_s, u"Number of leases."_s, u"count"_s, u"10000"_s},
                        {u"ttl-scale"_s, u"Multiply all TTLs."_s, u"factor"_s, u"1"_s},
                        {u"follower"_s, u"Connect to one follower only."_s},
                        {u"restricted"_s, u"Connect as a user who may not list leases."_s},
                        {u"election"_s, u"Kill the leader when the instances stop."_s}});
    options.process(application);
    const int size = options.value(u"leases"_s).toInt();
    const int scale = options.value(u"ttl-scale"_s).toInt();
    if (size < 1000 || scale < 1)
        return fail(u"Use at least 1000 leases and a TTL scale of at least 1."_s);
    const bool isRestricted = options.isSet(u"restricted"_s);

    EtcdCluster etcd({.members = 3, .v2 = false, .program = newestEtcd()});
    if (!etcd.start())
        return fail(etcd.error());
    if (isRestricted
        && !(etcd.put(Api::V3, u"private"_s, "x", 36'000)
             && etcd.enableAuth(Api::V3, u"ops"_s, u"secret"_s)))
        return fail(u"Could not enable authentication."_s);
    LeaseFleet fleet(etcd, size, {10s * scale, 15s * scale, 30s * scale, 60s * scale});
    const int leader = fleet.start() ? etcd.waitForLeader() : -1;
    if (leader < 0)
        return fail(u"Could not register the instances."_s);
    const Load baseline(etcd, leader);

    QString text = options.isSet(u"follower"_s) ? etcd.endpoints().at((leader + 1) % 3).toString()
                                                : etcd.connectionString();
    if (isRestricted)
        text.insert("http://"_L1.size(), u"ops:secret@"_s);
    const auto began = BootClock::now();
    SeenCluster seen(text);
    run(5s);
    const qsizetype uncheckedAtFirst = seen.unchecked() + size - seen.instances.size();
    run(55s);
    if (seen.instances.size() != size)
        return fail(u"Leases expired during the warm-up. Raise --ttl-scale on this machine."_s);
    if (isRestricted && callsOf(etcd, "LeaseLeases") > 5)
        return fail(
            u"This etcd lets any user list leases. Set ETCD_NEWEST_BINARY to a later one."_s);
    // The steady state begins when each TTL has been read once, if the budget allows that soon.
    const auto hasTtl = [](const LiveInstance &live) { return live.instance->ttl.has_value(); };
    for (int i = 0; i < 20 && !std::ranges::all_of(std::as_const(seen.instances), hasTtl); ++i)
        run(1s);
    const double warmUp = since(began) / 1.0s;
    seen.changes = 0;
    const Load load(etcd, leader);

    Line line(u"leases-%1k"_s.arg(size / 1000));
    line.value(load.calls, "calls/s", u"target"_s, 100)
        .add("options", QCoreApplication::arguments().sliced(1).join(u' '))
        .add("warm_up_s", warmUp, 0)
        .add("client_cpu_percent", load.clientCpu)
        .add("leader_cpu_percent", load.leaderCpu - baseline.leaderCpu)
        .add("leader_baseline_percent", baseline.leaderCpu)
        .add("unchecked_after_5s", double(uncheckedAtFirst), 0)
        .add("unchecked", double(seen.unchecked()), 0)
        .add("changes_in_30s", seen.changes, 0);
    if (options.isSet(u"election"_s) && !etcd.kill(leader))
        return fail(u"Could not kill the leader."_s);
    const bool isRight = crashSome(fleet, seen, size, 4min * scale, line);
    line.print();
    return isRight && load.calls <= LiveCluster::defaultLeaseBudget ? 0 : 1;
}
