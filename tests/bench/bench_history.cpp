// SPDX-License-Identifier: MIT
// The benchmarks history-*; see tests/bench.sh.
#include "await.h"
#include "etcdcluster.h"
#include "fill.h"
#include "historyrecords.h"
#include "measure.h"
#include "model/history/history.h"
#include "model/session/clusteridentity.h"
#include "model/session/session.h"

#include <QCoreApplication>
#include <QDir>
#include <QElapsedTimer>
#include <QJsonDocument>
#include <QProcess>
#include <QTemporaryDir>

using namespace EtcdRegistry;
using namespace EtcdRegistry::HistoryRecords;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

static double millisecondsOf(const std::function<void()> &work)
{
    QElapsedTimer timer;
    timer.start();
    work();
    return double(timer.nsecsElapsed()) / 1e6;
}

constexpr int instances = 10'000;
constexpr int services = 500;
constexpr qint64 events = 1'000'000;

static qint64 timeOf(qint64 revision)
{
    static const qint64 start = QDateTime::currentMSecsSinceEpoch() - 50 * events;
    return start + 50 * revision;
}

/// The instances are replaced one by one, ten a second, under new keys.
static bool storeEvents(const QString &folder, const HistoryOwner &owner)
{
    constexpr qint64 perStep = 10'000;
    const auto recordOf = [](qint64 number) {
        return record(u"service-%1"_s.arg(number % services), u"host-%1"_s.arg(number));
    };
    HistoryStore store;
    store.open({folder}, owner);
    Baseline baseline{1};
    for (int i = 0; i < instances; ++i)
        baseline.instances += instance(recordOf(i), 1);
    store.write(source(), baseline, timeOf(1), GapReason::Pending);
    for (qint64 from = 1; from < events; from += perStep) {
        HistoryStep step{from, from + perStep, false, timeOf(from), timeOf(from + perStep)};
        for (qint64 revision = from + 1; revision <= step.to; ++revision) {
            step.changes +=
                revision % 2 == 0
                    ? expired(recordOf(revision / 2 - 1), revision, timeOf(revision))
                    : joined(recordOf(revision / 2 - 1 + instances), revision, timeOf(revision));
        }
        if (store.write(source(), {step}) != HistoryStore::Outcome::Written)
            return false;
    }
    return true;
}

static int queries()
{
    const QTemporaryDir folder;
    if (!storeEvents(folder.path(), {}))
        return fail(u"the events could not be written"_s);
    HistoryStore store;
    const double opening = millisecondsOf([&] { store.open({folder.path()}, {}); });
    std::vector<double> histories;
    std::vector<double> moments;
    bool isRight = true;
    for (int i = 0; i < 10; ++i) {
        const ServiceTest isWanted = [name = u"service-%1"_s.arg(37 * i)](const ServiceId &id) {
            return id.name == name;
        };
        histories.push_back(millisecondsOf([&] {
            isRight &= spanOf(store, {.isWanted = isWanted}).events.size() == events / services;
        }));
        const Moment moment{storedTime(timeOf(1 + i * events / 10))};
        moments.push_back(millisecondsOf(
            [&] { isRight &= stateOf(store, moment).instances.size() == instances; }));
    }
    const double timeline = millisecondsOf([&] {
        isRight &=
            store.read([](Database &database) { return readTimeline(database, {source()}, {}); })
                ->series.size()
            == services;
    });
    if (!isRight)
        return fail(u"a query returned a wrong result"_s);
    const qint64 bytes = QDir(folder.path()).entryInfoList({u"*.sqlite"_s}).first().size();
    Line(u"history-service"_s)
        .value(quantile(histories, 1), "ms", u"target"_s, 100)
        .add("median_ms", median(histories))
        .print();
    Line(u"history-moment"_s)
        .value(quantile(moments, 1), "ms", u"target"_s, 300)
        .add("median_ms", median(moments))
        .add("open_ms", opening)
        .add("timeline_ms", timeline)
        .add("file_mib", double(bytes >> 20), 0)
        .print();
    return 0;
}

/// The window's start with the events in its cluster's history, in turns with an empty history.
static int start()
{
    constexpr int shown = 200;
    constexpr int runs = 15;
    EtcdCluster etcd({.v2 = false});
    if (!etcd.start())
        return fail(etcd.error());
    const QString text = etcd.connectionString(u"/load?api=v3"_s);
    const ConnectionString connection = *ConnectionString::parse(text);
    Registry registry(connection);
    const ClusterIdentity cluster = ClusterIdentity::of(await(registry.members()));
    const QTemporaryDir full;
    const QTemporaryDir empty;
    if (!fill(connection, Api::V3, shown)
        || !storeEvents(full.path(), {cluster.id, cluster.addressesVia(connection)}))
        return fail(u"the events could not be written"_s);
    const auto secondsWith = [&](const QTemporaryDir &folder) {
        const std::chrono::nanoseconds now = std::chrono::steady_clock::now().time_since_epoch();
        QProcess window;
        window.start(QCoreApplication::applicationDirPath() + "/bench_window"_L1,
                     {u"start"_s, text, QString::number(shown), QString::number(now.count()),
                      folder.path()});
        window.waitForFinished();
        return QJsonDocument::fromJson(window.readAll())["seconds"_L1].toDouble();
    };
    std::vector<double> with;
    std::vector<double> without;
    for (int run = 0; run < runs; ++run) {
        with.push_back(secondsWith(full));
        without.push_back(secondsWith(empty));
    }
    if (quantile(with, 0) <= 0 || quantile(without, 0) <= 0)
        return fail(u"the window did not start"_s);
    if (QDir(full.path()).entryList({u"*.sqlite"_s}).size() != 1)
        return fail(u"the window used another history"_s);
    Line(u"history-start"_s)
        .value(median(with), "s", u"an empty history"_s, median(without))
        .print();
    return 0;
}

/// From the baseline until the last of the events is committed.
static int backfill(qsizetype perRevision)
{
    constexpr int keys = 5000;
    constexpr int rounds = 9;
    EtcdCluster etcd({.v2 = false});
    if (!etcd.start())
        return fail(etcd.error());
    const ConnectionString connection =
        *ConnectionString::parse(etcd.connectionString(u"/load?api=v3"_s));
    QList<Layout::Record> records = loadRecords(keys);
    for (int round = 0; round < rounds; ++round) {
        for (Layout::Record &each : records)
            each.value.insert(1, R"("r)" + QByteArray::number(round) + R"(":1,)");
        if (!fill(connection, Api::V3, records, 0, perRevision))
            return fail(u"the events could not be written"_s);
    }
    std::vector<double> rates;
    for (int run = 0; run < 3; ++run) {
        const QTemporaryDir folder;
        Session session(connection);
        session.history().setOptions({folder.path()});
        session.start();
        QElapsedTimer timer;
        QObject::connect(&session.history(), &History::eventsWritten, &session, [&timer] {
            if (!timer.isValid())
                timer.start();
        });
        if (!runUntil([&] { return timer.isValid() && session.history().isSettled(); }, 2min))
            return fail(u"the backfill did not end"_s);
        rates.push_back(1000.0 * keys * rounds / double(timer.elapsed()));
        if (await(
                session.history().span({.maxEvents = 2LL * keys * rounds, .withSummaries = false}))
                ->events.size()
            != qsizetype(keys) * rounds)
            return fail(u"events are missing"_s);
    }
    Line(u"history-backfill"_s)
        .value(median(rates), "events/s", u"target"_s, 20'000)
        .add("events_per_revision", double(perRevision), 0)
        .print();
    return 0;
}

/// One service of 20 instances, rolled out again and again; with the summaries.
static double rolloutsMs(qint64 count)
{
    constexpr qint64 size = 20;
    const auto recordOf = [](qint64 number) {
        return record(u"web"_s, u"host-%1"_s.arg(number), 'v' + QByteArray::number(number / size));
    };
    const QTemporaryDir folder;
    HistoryStore store;
    store.open({folder.path()}, {});
    store.write(source(), Baseline{1}, timeOf(1), GapReason::Pending);
    HistoryStep step{1, 1, false, timeOf(1), timeOf(count + 2)};
    for (qint64 i = 0; step.to < count; ++i) {
        step.changes += joined(recordOf(i), step.to + 1, timeOf(step.to + 1));
        if (i >= size)
            step.changes += {Change::Kind::Left, instance(recordOf(i - size), 1), step.to + 2,
                             timeOf(step.to + 2)};
        step.to += 2;
    }
    store.write(source(), {step});
    std::vector<double> times(7);
    for (double &time : times) {
        const std::clock_t start = std::clock();
        if (spanOf(store, {.maxEvents = count}).summaries.isEmpty())
            qFatal("no rollout was found");
        time = 1000.0 * double(std::clock() - start) / CLOCKS_PER_SEC;
    }
    return median(times);
}

int main(int argc, char **argv)
{
    const QCoreApplication application(argc, argv);
    const QString name = QCoreApplication::arguments().value(1);
    if (name == "history-start"_L1)
        return start();
    if (name == "history-growth"_L1) {
        Line(name)
            .value(rolloutsMs(50'000), "cpu_ms", u"a tenth of the events"_s, rolloutsMs(5000))
            .print();
        return 0;
    }
    return name == "history-1m"_L1 ? queries() : backfill(1) | backfill(100);
}
