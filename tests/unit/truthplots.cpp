// SPDX-License-Identifier: MIT
#include "truthplots.h"

#include <numeric>

namespace EtcdRegistry::Truth {

namespace {

/// What plots are made of. Its functions act at the present second of the world.
struct Plot
{
    World &world;
    std::shared_ptr<QList<int>> unused; ///< services

    int pick(int from, int to) const { return world.random.bounded(from, to + 1); }
    int service() const { return unused->isEmpty() ? 1 : unused->takeLast(); }
    QList<int> own(int service) const { return world.running(&Process::service, service); }
    int ttlOf(int service) const { return world.services.at(service).ttl; }

    void stopAll(const QList<int> &processes) const
    {
        for (const int each : processes)
            world.stop(each);
    }

    void startMany(int service, int version, qsizetype count, int pause) const
    {
        for (int i = 0; i < count; ++i)
            world.after(i * pause, [=, *this] { world.start(service, version); });
    }

    /// Returns how long it takes.
    int roll(int service, int version, bool surges) const
    {
        const int pause = pick(4, 20);
        int time = 0;
        for (const QList<int> old = own(service); const int each : old) {
            world.after(time + (surges ? 0 : 2), [=, *this] { world.start(service, version); });
            world.after(time + (surges ? 2 : 0), [=, *this] { world.stop(each); });
            time += pause;
        }
        return time;
    }

    void crash(int process, int absence) const
    {
        world.end(process, Why::Crashed);
        world.after(absence, [=, *this] { world.restart(process); });
    }

    void loop(int service) const
    {
        const int port = world.processes.at(own(service).value(0)).port;
        const int absence = ttlOf(service) + 3;
        for (int i = pick(4, 6); i >= 0; --i)
            world.after(i * (absence + 4), [=, *this] {
                for (const QList<int> found = world.running(&Process::port, port);
                     const int each : found)
                    crash(each, absence);
            });
    }

    void crashOne(int service, int absence) const
    {
        if (const QList<int> all = own(service); !all.isEmpty())
            crash(all.first(), ttlOf(service) + absence);
    }

    void blueGreen(int service, int overlap) const
    {
        const QList<int> old = own(service);
        startMany(service, 2, old.size(), 1);
        world.after(overlap, [=, *this] { stopAll(old); });
    }

    void autoscale(int service) const
    {
        const int extra = pick(1, 4);
        startMany(service, 1, extra, pick(1, 9));
        world.after(pick(45, 900), [=, *this] {
            QList<int> all = own(service);
            all.removeIf([this](int each) { return world.processes.at(each).version != 1; });
            for (const int each : all.last(std::min<qsizetype>(extra, all.size())))
                world.end(each, Why::Stopped);
        });
    }

    void canary(int service) const
    {
        const int process = world.start(service, 2);
        world.after(pick(30, 900), [=, *this] { world.end(process, Why::Stopped); });
    }

    void crashAndRollBack(int service, bool crashesAll) const
    {
        world.after(roll(service, 2, true) + pick(100, 300), [=, *this] {
            QList<int> all = own(service);
            const qsizetype size = all.size();
            for (const int each : crashesAll ? all : all.mid(1))
                world.end(each, Why::Crashed);
            world.after(ttlOf(service) + 18, [=, *this] {
                stopAll(own(service));
                startMany(service, 1, size, 1);
            });
        });
    }

    void badExtras() const
    {
        for (int i = 0; i < 3; ++i) {
            const int target = service();
            const int extra = world.start(target, 2);
            world.after(pick(8, 12), [=, *this] { world.end(extra, Why::Crashed); });
            world.after(300, [=, *this] { roll(target, 3, true); });
        }
    }

    void cleanReboot(int host) const
    {
        for (const QList<int> all = world.running(&Process::host, host); const int each : all) {
            world.end(each, Why::Stopped);
            world.after(pick(40, 44), [=, *this] { world.restart(each); });
        }
    }

    /// Unrelated processes on one host, whose others keep running.
    void crashOnHost(int host, qsizetype count) const
    {
        for (const QList<int> all = world.running(&Process::host, host);
             const int each : all.mid(1, count))
            world.after(pick(0, 3), [=, *this] { crash(each, pick(100, 300)); });
    }

    void scaleUpAndLoseHost(int host) const
    {
        for (const QList<int> all = world.running(&Process::host, host); const int each : all) {
            if (const int service = world.processes.at(each).service; service != World::database)
                world.start(service, world.processes.at(each).version, (host + 1) % World::hosts);
        }
        world.after(40, [=, *this] { world.cutPower(host, 900); });
    }

    void loseZone(int zone) const
    {
        const int absence = pick(150, 600);
        world.faults += {Fault::Kind::Zone, world.now, world.now + absence, zone};
        for (int host = zone; host < World::hosts; host += World::zones)
            world.cutPower(host, absence);
    }

    void makeUnhealthy(int service, qsizetype count, const QByteArray &state) const
    {
        const int length = pick(20, 200);
        world.faults += {Fault::Kind::Unhealthy, world.now, world.now + length, service};
        for (const QList<int> all = own(service); const int each : all.mid(0, count)) {
            world.report(each, state);
            world.after(length, [=, *this] {
                const int port = world.processes.at(each).port;
                for (int i = 0; i < world.processes.size(); ++i) {
                    if (world.processes.at(i).port == port)
                        world.report(i, "running");
                }
            });
        }
    }

    void endOneEach(int services, Why why) const
    {
        for (int i = 0; i < services; ++i) {
            if (const QList<int> all = own(service()); !all.isEmpty())
                world.end(all.first(), why);
        }
    }

    int host() const { return pick(0, World::hosts - 1); }
};

using PlotTable = std::map<QString, std::function<void(const Plot &)>>;

PlotTable changePlots()
{
    using namespace Qt::StringLiterals;
    return {
        {u"rolling deploy"_s, [](const Plot &p) { p.roll(p.service(), 2, true); }},
        {u"deploy that stops first"_s, [](const Plot &p) { p.roll(p.service(), 2, false); }},
        {u"recreate"_s,
         [](const Plot &p) {
             const int service = p.service();
             const QList<int> old = p.own(service);
             p.stopAll(old);
             p.world.after(p.pick(3, 120), [=] { p.startMany(service, 2, old.size(), 1); });
         }},
        {u"rollback"_s,
         [](const Plot &p) {
             const int service = p.service();
             p.world.after(p.roll(service, 2, true) + p.pick(5, 400),
                           [=] { p.roll(service, 1, true); });
         }},
        {u"quick blue/green"_s, [](const Plot &p) { p.blueGreen(p.service(), p.pick(10, 40)); }},
        {u"slow blue/green"_s, [](const Plot &p) { p.blueGreen(p.service(), 960); }},
        {u"blue/green of many services"_s,
         [](const Plot &p) {
             for (int i = 0; i < 5; ++i)
                 p.blueGreen(p.service(), 20);
         }},
        {u"autoscaling"_s, [](const Plot &p) { p.autoscale(p.service()); }},
        {u"canary"_s, [](const Plot &p) { p.canary(p.service()); }},
        {u"canary beside an autoscaler"_s,
         [](const Plot &p) {
             const int service = p.service();
             p.canary(service);
             p.world.after(p.pick(0, 60), [=] { p.autoscale(service); });
         }},
        {u"clean reboot"_s, [](const Plot &p) { p.cleanReboot(p.host()); }},
        {u"leave"_s, [](const Plot &p) { p.endOneEach(1, Why::Removed); }},
    };
}

PlotTable crashPlots()
{
    using namespace Qt::StringLiterals;
    return {
        {u"crash"_s, [](const Plot &p) { p.crashOne(p.service(), p.pick(5, 300)); }},
        {u"crash of the only instance"_s, [](const Plot &p) { p.crashOne(0, p.pick(5, 300)); }},
        {u"crash loop"_s, [](const Plot &p) { p.loop(p.pick(0, 1) == 0 ? 0 : p.service()); }},
        {u"failed check"_s, [](const Plot &p) { p.endOneEach(1, Why::CheckFailed); }},
        {u"outage and rollback"_s, [](const Plot &p) { p.crashAndRollBack(p.service(), true); }},
        {u"crashes and rollback"_s, [](const Plot &p) { p.crashAndRollBack(p.service(), false); }},
        {u"bad extra pods"_s, [](const Plot &p) { p.badExtras(); }},
        {u"two crashes on a host"_s, [](const Plot &p) { p.crashOnHost(p.host(), 2); }},
        {u"power loss"_s, [](const Plot &p) { p.world.cutPower(p.host(), p.pick(120, 900)); }},
        {u"reboot"_s, [](const Plot &p) { p.world.cutPower(p.host(), p.pick(25, 45)); }},
        {u"zone loss"_s, [](const Plot &p) { p.loseZone(p.pick(0, World::zones - 1)); }},
        {u"crash before its host dies"_s,
         [](const Plot &p) {
             const int host = p.host();
             p.crashOnHost(host, 1);
             p.world.after(25, [=] { p.world.cutPower(host, 400); });
         }},
        {u"host dies after a scale-up"_s, [](const Plot &p) { p.scaleUpAndLoseHost(p.host()); }},
        {u"old instances crash after a scale-up"_s,
         [](const Plot &p) {
             const int service = p.service();
             const QList<int> old = p.own(service);
             p.startMany(service, 1, old.size(), 1);
             p.world.after(30, [=] {
                 for (const int each : old)
                     p.world.end(each, Why::Crashed);
             });
         }},
        {u"database without a leader"_s,
         [](const Plot &p) {
             p.world.setLeader(-1);
             p.world.after(45, [=] { p.world.setLeader(p.own(World::database).value(0, -1)); });
         }},
        {u"members fail to start"_s,
         [](const Plot &p) { p.makeUnhealthy(World::database, 2, "start failed"); }},
        {u"broken document"_s, [](const Plot &p) { p.makeUnhealthy(p.service(), 1, "broken"); }},
    };
}

PlotTable etcdPlots()
{
    using namespace Qt::StringLiterals;
    return {
        {u"dead leader"_s, [](const Plot &p) { p.world.elect(p.pick(30, 300), false); }},
        {u"frozen leader"_s, [](const Plot &p) { p.world.elect(p.pick(25, 40), true); }},
        {u"loop after an election"_s,
         [](const Plot &p) {
             p.world.elect(200, false);
             p.world.after(9, [=] { p.loop(p.service()); });
         }},
        {u"rolling restart of etcd"_s,
         [](const Plot &p) {
             p.world.loseMember(1, 4, false);
             p.world.after(20, [=] { p.world.loseMember(2, 4, false); });
             p.world.after(40, [=] { p.world.elect(4, false); });
         }},
        {u"stalled etcd"_s, [](const Plot &p) { p.world.stall(p.pick(25, 40)); }},
        {u"cut link"_s,
         [](const Plot &p) {
             p.world.blind(35, true);
             p.world.after(10, [=] { p.endOneEach(p.pick(2, 4), Why::Stopped); });
         }},
        {u"pause"_s,
         [](const Plot &p) {
             p.world.blind(75, false);
             p.world.after(2, [=] { p.crashOne(0, 200); });
         }},
    };
}

PlotTable allPlots()
{
    PlotTable plots = changePlots();
    plots.merge(crashPlots());
    plots.merge(etcdPlots());
    return plots;
}

} // namespace

QStringList plotNames()
{
    QStringList names;
    for (const auto &[name, play] : allPlots())
        names += name;
    return names;
}

void schedulePlots(World &world, const QStringList &names)
{
    const Plot plot{world, std::make_shared<QList<int>>(World::database - 1)};
    std::iota(plot.unused->begin(), plot.unused->end(), 1);
    std::ranges::shuffle(*plot.unused, world.random);
    constexpr int start = 100;
    for (qsizetype i = 0; i < names.size(); ++i)
        world.at(start + (i == 0 ? 0 : plot.pick(0, 120)),
                 [plot, play = allPlots().at(names[i])] { play(plot); });
}

} // namespace EtcdRegistry::Truth
