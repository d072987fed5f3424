// SPDX-License-Identifier: MIT
// Usage: [BASELINE_COMMAND=PATH] bench_team team-week|team-heartbeats|team-status|team-memory
#include "base/connectionstring.h"
#include "fill.h"
#include "historyrecords.h"
#include "measure.h"
#include "sharedsegments.h"
#include "teamfixture.h"

#include <QCoreApplication>
#include <QElapsedTimer>
#include <QRandomGenerator>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr int fleetSize = 2000;
constexpr double mebibyte = 1 << 20;

/// The instance that takes a place in the fleet in one deploy, at a random address.
Layout::Record deployed(int place, int deploy, QRandomGenerator &random)
{
    return HistoryRecords::record(
        u"service-%1"_s.arg(place / 10),
        u"10.%1.%2.%3"_s.arg(random.bounded(256)).arg(random.bounded(256)).arg(random.bounded(256)),
        "2." + QByteArray::number(deploy));
}

qint64 bytesInUse(EtcdCluster &etcd)
{
    run(300ms); // until etcd has committed
    return etcd.post(u"/v3/maintenance/status"_s, {})
        .json()[u"dbSizeInUse"]
        .toString()
        .toLongLong();
}

/// On a simulated clock. The replacements are spread evenly, so each is a write of its own.
int measureWeek()
{
    constexpr int deploys = 2 * 8; // so that the oldest day has been deleted once
    const HistorySource source = HistoryRecords::source();
    QRandomGenerator random(1);
    HistoryStore store;
    store.open({}, {});
    EpochMs now = QDateTime::currentMSecsSinceEpoch() - inMs(deploys * 12h);
    qint64 revision = 1;
    store.write(source, Baseline{revision}, now, GapReason::Pending);
    SharedSegments shared;
    QList<InstancePtr> fleet(fleetSize);
    qint64 peak = 0;
    for (int i = 0; i < fleetSize * (deploys + 1); ++i) {
        HistoryStep step{.from = revision, .began = now};
        step.ended = now += i < fleetSize ? 1 : inMs(12h) / fleetSize;
        Instance next =
            *HistoryRecords::instance(deployed(i % fleetSize, i / fleetSize, random), ++revision);
        next.lease = qint64(random.generate64() >> 1);
        const InstancePtr former =
            std::exchange(fleet[i % fleetSize], std::make_shared<const Instance>(next));
        step.changes.append({Change::Kind::Joined, fleet.at(i % fleetSize), revision, now});
        if (former)
            step.changes.append({Change::Kind::Left, former, ++revision, now});
        step.to = revision;
        store.write(source, {step});
        if (i >= fleetSize - 1)
            shared.publish(store, {source}, {.compaction = i / fleetSize, .now = now});
        peak = std::max(peak, shared.bytes());
    }
    EtcdCluster etcd({.v2 = false});
    if (!etcd.start())
        return fail(etcd.error());
    const qint64 empty = bytesInUse(etcd);
    for (const Entry &each : std::as_const(shared.keys)) {
        if (!RawKeys::put(etcd, each.key.toUtf8(), each.value))
            return fail(u"etcd refused a segment."_s);
    }
    Line(u"team-week"_s)
        .value(double(bytesInUse(etcd) - empty) / mebibyte, "MiB", u"target"_s, 8)
        .add("keys", double(shared.keys.size()), 0)
        .add("peak_keys_and_values_mib", double(peak) / mebibyte)
        .add("written_mib_a_day", double(shared.writtenBytes) / mebibyte / deploys * 2)
        .print();
    return 0;
}

/// Each document has a time stamp that no layout declares as noise.
int measureHeartbeats()
{
    constexpr int instances = 10'000;
    constexpr int beats = 12;
    EtcdCluster etcd({.v2 = false});
    TeamMachine server({});
    if (!etcd.start())
        return fail(etcd.error());
    server.connection = etcd.connectionString();
    QMap<QString, Entry> seen;
    QSet<qint64> writes;
    qint64 first = 0;
    for (int beat = 0; beat <= beats; ++beat) {
        const QDeadlineTimer next(5s);
        QList<Layout::Record> records = loadRecords(instances, instances / 10);
        for (Layout::Record &each : records)
            each.value.insert(1,
                              "\"beat\":"
                                  + QByteArray::number(QDateTime::currentMSecsSinceEpoch()
                                                       + QRandomGenerator::global()->bounded(5000))
                                  + ',');
        if (!fill(*ConnectionString::parse(server.connection), Api::V3, records))
            return fail(u"The instances were not registered."_s);
        if (beat == 0)
            server.startRecorder();
        if (beat == 0 && !server.awaitLog("Sharing"))
            return 1;
        run(std::chrono::duration_cast<std::chrono::milliseconds>(next.remainingTimeAsDuration()));
        for (const QList<Entry> keys = sharedKeysIn(etcd); const Entry &each : keys) {
            seen.insert(each.key, each);
            writes += each.modRevision;
        }
        first = beat == 0 ? SharedWrite{.puts = seen.values()}.bytes() : first;
    }
    Line(u"team-heartbeats"_s)
        .value(double(SharedWrite{.puts = seen.values()}.bytes()) / mebibyte, "MiB", u"limit"_s,
               Publisher::maxBytes / mebibyte)
        .add("baseline_mib", double(first) / mebibyte, 2)
        .add("changes", instances * beats, 0)
        .add("writes", double(writes.size()), 0)
        .add("share_ok", server.metric("share_ok"), 0)
        .print();
    return 0;
}

/// With as many deploys as a first visit still replays completely.
bool deployFleet(EtcdCluster &etcd)
{
    constexpr int deploys = 10;
    QRandomGenerator random(1);
    QStringList keys(fleetSize);
    for (int i = 0; i < fleetSize * (deploys + 1); ++i) {
        const Layout::Record next = deployed(i % fleetSize, i / fleetSize, random);
        const QString former = std::exchange(keys[i % fleetSize], next.key);
        if (!RawKeys::put(etcd, next.key.toUtf8(), next.value, RawKeys::grant(etcd, 3600))
            || (!former.isEmpty() && !etcd.remove(Api::V3, former)))
            return false;
    }
    return true;
}

int measureStatus()
{
    EtcdCluster replayed({.v2 = false});
    EtcdCluster compacted({.v2 = false});
    if (!replayed.start() || !compacted.start())
        return fail(replayed.error() + compacted.error());
    TeamMachine server(compacted.connectionString());
    server.startRecorder();
    if (!server.awaitLog("Sharing") || !deployFleet(compacted) || !deployFleet(replayed))
        return fail(u"The instances were not registered."_s);
    server.recorder->terminate();
    if (server.recorder->end().status() != 0 || !RawKeys::compact(compacted))
        return fail(u"The recorder has failed."_s);
    const auto secondsOf = [](const TeamMachine &machine, const QString &program) {
        const auto status = machine.command(u"status"_s);
        status->setProgram(program);
        QElapsedTimer timer;
        timer.start();
        const bool isComplete =
            isZeroOrOne(status->run().status()) && !status->error.contains("missing");
        return isComplete ? double(timer.nsecsElapsed()) / 1e9 : qQNaN();
    };
    const QString ours = programPath("etcd-registry");
    std::vector<double> first, again, baseline;
    for (int run = 0; run < 7; ++run) {
        const TeamMachine laptop(server.connection);
        first.push_back(secondsOf(laptop, ours));
        again.push_back(secondsOf(laptop, ours));
        baseline.push_back(secondsOf(TeamMachine(replayed.connectionString()),
                                     qEnvironmentVariable("BASELINE_COMMAND", ours)));
    }
    Line(u"team-status"_s)
        .add("events", double(sharedEventsIn(compacted, HistoryRecords::source().registry).size()),
             0)
        .value(median(first), "s", u"replay"_s, median(baseline))
        .add("return_s", median(again), 3)
        .print();
    return 0;
}

/// In MiB.
double residentMemoryOf(const QProcess &process)
{
    QFile file(u"/proc/%1/statm"_s.arg(process.processId()));
    constexpr double pageBytes = 4096;
    return file.open(QFile::ReadOnly)
               ? file.readAll().split(' ').value(1).toDouble() * pageBytes / mebibyte
               : 0;
}

/// Of a recorder that shares and one that does not, while the fleet is replaced again and again.
int measureMemory()
{
    constexpr int events = 500'000;
    constexpr int deploys = events / fleetSize / 2;
    EtcdCluster etcd(
        {.v2 = false,
         .arguments = {u"--auto-compaction-mode=periodic"_s, u"--auto-compaction-retention=1m"_s}});
    if (!etcd.start())
        return fail(etcd.error());
    TeamMachine server(etcd.connectionString());
    const TeamMachine other(etcd.connectionString(u"?history=local"_s));
    server.startRecorder();
    const auto plain = other.command(u"watch --record --metrics metrics.prom"_s);
    plain->setStandardOutputFile(QProcess::nullDevice());
    plain->start();
    if (!server.awaitLog("Sharing"))
        return 1;
    QRandomGenerator random(1);
    std::vector<double> samples;
    QList<qint64> leases(fleetSize / 100);
    for (int deploy = 0; deploy <= deploys; ++deploy) {
        const QDeadlineTimer next(3s);
        for (int group = 0; group < leases.size(); ++group) {
            const qint64 former = std::exchange(leases[group], RawKeys::grant(etcd, 600));
            QJsonArray puts;
            for (int place = 100 * group; place < 100 * (group + 1); ++place) {
                const Layout::Record each = deployed(place, deploy, random);
                puts += QJsonObject{
                    {u"request_put"_s, QJsonObject{{u"key"_s, RawKeys::encoded(each.key.toUtf8())},
                                                   {u"value"_s, RawKeys::encoded(each.value)},
                                                   {u"lease"_s, QString::number(leases[group])}}}};
            }
            if (etcd.post(u"/v3/kv/txn"_s, {{u"success"_s, puts}}).status != 200
                || (former != 0 && !revokeLease(etcd, former)))
                return fail(u"The instances were not replaced."_s);
        }
        run(std::chrono::duration_cast<std::chrono::milliseconds>(next.remainingTimeAsDuration()));
        samples.push_back(residentMemoryOf(*server.recorder));
    }
    const auto inFifth = [&samples](int fifth) {
        return median({samples.begin() + (fifth - 1) * deploys / 5 + 1,
                       samples.begin() + fifth * deploys / 5 + 1});
    };
    Line(u"team-memory"_s)
        .add("events", events, 0)
        .value(inFifth(5), "MiB", u"middle fifth"_s, inFifth(3))
        .add("first_fifth_mib", inFifth(1), 1)
        .add("fourth_fifth_mib", inFifth(4), 1)
        .add("unshared_mib", residentMemoryOf(*plain), 1)
        .add("share_ok", server.metric("share_ok"), 0)
        .print();
    return 0;
}

} // namespace

int main(int argc, char *argv[])
{
    const QCoreApplication application(argc, argv);
    const QString name = QCoreApplication::arguments().value(1);
    return name == "team-week"_L1         ? measureWeek()
           : name == "team-heartbeats"_L1 ? measureHeartbeats()
           : name == "team-memory"_L1     ? measureMemory()
           : name == "team-status"_L1     ? measureStatus()
                                          : fail(u"usage: see bench_team.cpp"_s);
}
