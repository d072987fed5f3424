// SPDX-License-Identifier: MIT
#include "conditions.h"
#include "etcdcluster.h"
#include "measure.h"
#include "model/session/session.h"
#include "paths.h"
#include "peer.h"
#include "recordingrelay.h"
#include "resolver.h"

#include <QCoreApplication>
#include <QElapsedTimer>

#include <csignal>
#include <deque>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr int npmCount = 1000;
constexpr int changeCount = 12;
constexpr double maxDelayMs = 3000;

/// A program with resolvers, of which the first follows the service that changes.
struct Program
{
    Program(const EtcdCluster &etcd, int count)
    {
        relay.setTarget(etcd.endpoints().constFirst().port());
        for (int service = 0; service < count; ++service)
            resolvers.emplace_back(relay.url().toString(), u"svc%1"_s.arg(service));
    }

    RecordingRelay relay;
    std::deque<Resolver> resolvers;
};

struct Observer
{
    QString name;
    std::function<bool(const QString &url)> has;
    std::vector<double> delays{};
};

} // namespace

int main(int argc, char *argv[])
{
    const QCoreApplication application(argc, argv);
    if (const QString reason = NpmPeer::whyNot(); !reason.isEmpty())
        return fail(reason);
    EtcdCluster etcd;
    if (!etcd.start())
        return fail(etcd.error());
    const QString host = etcd.endpoints().constFirst().authority();
    QProcess npm;
    npm.start(u"node"_s, {sourcePath("tests/interop/hold.js"), host, QString::number(npmCount),
                          u"0"_s, u"3600"_s});
    Session window(*ConnectionString::parse(host));
    window.start();
    if (!runUntil([&] { return window.rows().size() == npmCount; }, 60s))
        return fail(u"npm did not register its instances."_s);

    std::map<int, Program> programs;
    std::vector<Observer> observers;
    for (const int count : {5, 6, 100}) {
        const Resolver &first = programs.try_emplace(count, etcd, count).first->second.resolvers[0];
        observers.push_back({u"%1 resolvers"_s.arg(count), [&first](const QString &url) {
                                 return first.pick() && first.pick()->url == url;
                             }});
    }
    observers.push_back({u"window"_s, [&window](const QString &url) {
                             return std::ranges::any_of(window.rows(), [&url](const Row &row) {
                                 return Instance(*row.instance).url == url;
                             });
                         }});
    run(2s);

    int drops = 0;
    for (int change = 1; change <= changeCount; ++change) {
        // The heartbeats that become due meanwhile are all sent at once.
        ::kill(pid_t(npm.processId()), SIGSTOP);
        run(4s);
        const double watchers = metricOf(etcd, "etcd_debugging_store_watchers");
        ::kill(pid_t(npm.processId()), SIGCONT);
        const auto isDropped = [&] {
            return metricOf(etcd, "etcd_debugging_store_watchers") < watchers;
        };
        drops += int(runUntil(isDropped, change * 150ms));
        const QString url = u"http://10.0.0.2:%1"_s.arg(change);
        if (!etcd.put(Api::V2, u"services/svc0/1"_s,
                      R"({"name":"svc0","url":")" + url.toUtf8() + "\"}"))
            return fail(u"Could not write the change."_s);
        QElapsedTimer timer;
        timer.start();
        const auto haveAll = [&] {
            for (Observer &each : observers) {
                if (std::ssize(each.delays) < change && each.has(url))
                    each.delays.push_back(double(timer.elapsed()));
            }
            return std::ranges::all_of(observers, [change](const Observer &each) {
                return std::ssize(each.delays) == change;
            });
        };
        if (!runUntil(haveAll, 60s))
            return fail(u"A change was not seen within a minute."_s);
        run(2s);
    }
    npm.kill();
    npm.waitForFinished();

    bool isMet = true;
    for (const Observer &each : observers) {
        const double longest = std::ranges::max(each.delays);
        Line(u"burst-delay"_s)
            .add("observer", each.name)
            .value(longest, "ms at most", u"target"_s, maxDelayMs)
            .add("median_ms", median(each.delays))
            .add("bursts_with_a_dropped_watch", drops, 0)
            .print();
        isMet &= longest <= maxDelayMs;
    }
    const auto kibibytesOf = [&](int count) {
        return double(programs.at(count).relay.receivedBytes()) / 1024;
    };
    for (const int count : {6, 100}) {
        Line(u"burst-bytes"_s)
            .add("resolvers", count, 0)
            .value(kibibytesOf(count), "KiB", u"5 resolvers"_s, kibibytesOf(5))
            .print();
    }
    return isMet && kibibytesOf(6) <= 1.5 * kibibytesOf(5) ? 0 : 1;
}
