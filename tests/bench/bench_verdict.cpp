// SPDX-License-Identifier: MIT
#include "base/connectionstring.h"
#include "etcdcluster.h"
#include "fill.h"
#include "layout/layouts.h"
#include "leasefleet.h"
#include "measure.h"
#include "model/sharing/answerformat.h"
#include "paths.h"
#include "rawkeys.h"
#include "relay.h"

#include <QCoreApplication>
#include <QElapsedTimer>
#include <QProcess>
#include <QTemporaryDir>

#include <algorithm>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr auto retiredService = "retired"_L1;

struct Program
{
    QString path; ///< empty: it is not measured
    QStringList arguments;
    int exitStatus = 0;
    std::vector<double> seconds{};

    double medianSeconds() const { return seconds.empty() ? 0 : median(seconds); }
};

/// Each run is a first visit, with empty folders.
bool runOnce(Program &program)
{
    const QTemporaryDir home;
    for (const char *name :
         {"XDG_DATA_HOME", "XDG_CONFIG_HOME", "XDG_CACHE_HOME", "XDG_RUNTIME_DIR"})
        qputenv(name, home.path().toUtf8());
    QProcess process;
    process.setStandardOutputFile(QProcess::nullDevice());
    QElapsedTimer timer;
    timer.start();
    process.start(program.path, program.arguments);
    const bool hasEnded = process.waitForFinished(120'000);
    program.seconds.push_back(double(timer.nsecsElapsed()) / 1e9);
    if (hasEnded && process.exitStatus() == QProcess::NormalExit
        && process.exitCode() == program.exitStatus)
        return true;
    fail(program.path + " failed: "_L1 + QString::fromUtf8(process.readAllStandardError()));
    return false;
}

/// In turns, so that a busy machine is busy for all.
bool runInTurns(const QList<Program *> &programs, int runs)
{
    for (int run = 0; run < runs; ++run) {
        for (Program *program : programs) {
            if (!program->path.isEmpty() && !runOnce(*program))
                return false;
        }
    }
    return true;
}

Line &withRange(Line &line, const Program &program)
{
    return line.add("min_s", std::ranges::min(program.seconds), 3)
        .add("max_s", std::ranges::max(program.seconds), 3);
}

bool measureStatus(Line line, const QUrl &endpoint, int runs, int exitStatus = 0,
                   const QString &prefix = u"services/"_s)
{
    const QStringList status{u"-e"_s, endpoint.toString(), u"status"_s};
    Program ours{programPath("etcd-registry"), status, exitStatus};
    Program baseline{qEnvironmentVariable("BASELINE_COMMAND"), status, exitStatus};
    Program read{u"etcdctl"_s,
                 {"--endpoints="_L1 + endpoint.toString(), u"get"_s, u"--prefix"_s, prefix}};
    if (!runInTurns({&ours, &read, &baseline}, runs))
        return false;
    line.value(ours.medianSeconds(), "s", u"etcdctl"_s, read.medianSeconds());
    withRange(line, ours).add("baseline_s", baseline.medianSeconds(), 3).print();
    return true;
}

/// Until the window paints the retired service, of which only the past knows.
bool measureWindow(Line line, const QUrl &endpoint, int runs)
{
    qputenv("QT_QPA_PLATFORM", "offscreen");
    qputenv("QT_PLUGIN_PATH", QString(buildPath() + "/tests/bench"_L1).toUtf8());
    qputenv("QT_QPA_GENERIC_PLUGINS", QString("textprobe:"_L1 + retiredService).toUtf8());
    Program ours{programPath("etcd-registry-browser"), {endpoint.toString()}};
    Program baseline{qEnvironmentVariable("BASELINE_WINDOW"), ours.arguments};
    if (!runInTurns({&ours, &baseline}, runs))
        return false;
    if (baseline.path.isEmpty())
        line.add("value", ours.medianSeconds(), 3).add("unit", u"s"_s);
    else
        line.value(ours.medianSeconds(), "s", u"BASELINE_WINDOW"_s, baseline.medianSeconds());
    withRange(line, ours).print();
    return true;
}

/// Registers a third of the records, and replaces them one by one in each of two deploys. The
/// retired service ends between these.
bool deployTwice(EtcdCluster &etcd, const Layout &layout, const QList<Layout::Record> &records)
{
    const qsizetype instances = records.size() / 3;
    const auto join = [&](const Layout::Record &record) {
        return RawKeys::put(etcd, record.key.toUtf8(), record.value, RawKeys::grant(etcd, 600));
    };
    const Layout::Record retired =
        *layout.encode({.name = retiredService, .hostname = u"old"_s, .port = 80});
    if (!join(retired))
        return false;
    for (int i = 0; i < records.size(); ++i) {
        if (!join(records[i])
            || (i >= instances && !etcd.remove(Api::V3, records[i - instances].key))
            || (i == 2 * instances && !etcd.remove(Api::V3, retired.key)))
            return false;
    }
    return true;
}

/// For services that have long been retired, so that they change no verdict.
bool shareAnswers(const EtcdCluster &etcd, int count)
{
    const Attribution by{u"ann@desk-7"_s, QDateTime::currentMSecsSinceEpoch(),
                         u"Replaced by the new billing system"_s};
    QList<Layout::Record> records;
    for (int i = 0; i < count; ++i) {
        SharedAnswer answer;
        for (int instance = 0; instance < 3; ++instance)
            answer.accepted.value.add(
                {keyDigest(QString::number(3 * i + instance)).left(12), i + 1, i + 2});
        answer.accepted.by = by;
        answer.expect({.isOptional = i % 4 == 0}, by);
        records.append({answerKeyOf({nativeLayout().id(Api::V3), u"load"_s, u"former-%1"_s.arg(i)}),
                        encodeAnswer(answer)});
    }
    return fill(*ConnectionString::parse(etcd.connectionString()), Api::V3, records);
}

/// Two equal clusters, of which one has the answers.
int measureDistantAnswers()
{
    constexpr int answers = 1000;
    std::array<std::optional<Relay>, 2> relays;
    std::array<std::optional<EtcdCluster>, 2> clusters;
    std::array<Program, 2> programs;
    for (size_t i = 0; i < clusters.size(); ++i) {
        std::optional<Relay> &relay = relays.at(i);
        EtcdCluster &etcd = clusters.at(i).emplace(
            EtcdCluster::Options{.v2 = false, .clientRoute = [&relay](quint16 port) {
                                     return relay.emplace(port).port();
                                 }});
        if (!etcd.start() || !deployTwice(etcd, nativeLayout(), loadRecords(600))
            || (i == 0 && !shareAnswers(etcd, answers)))
            return fail("The keys were not written. "_L1 + etcd.error());
        relay->setNode(quint16(etcd.endpoints().constFirst().port()));
        relay->setRoundTrip(50ms);
        programs.at(i) = {programPath("etcd-registry"),
                          {u"-e"_s, u"http://127.0.0.1:%1"_s.arg(relay->port()), u"status"_s},
                          1};
    }
    auto &[with, without] = programs;
    if (!runInTurns({&with, &without}, 15))
        return 1;
    Line line = Line(u"distant-answers"_s).add("answers", answers, 0);
    withRange(line.value(with.medianSeconds(), "s", u"no answers"_s, without.medianSeconds()), with)
        .print();
    return 0;
}

int measureDistant()
{
    constexpr int instances = 200;
    constexpr int runs = 9;
    constexpr auto roundTrip = 50ms;
    std::optional<Relay> relay;
    const auto throughRelay = [&relay](quint16 port) { return relay.emplace(port).port(); };
    EtcdCluster etcd({.v2 = false, .clientRoute = throughRelay});
    if (!etcd.start() || !deployTwice(etcd, nativeLayout(), loadRecords(3 * instances)))
        return fail("The instances were not registered. "_L1 + etcd.error());
    relay->setNode(quint16(etcd.endpoints().constFirst().port()));
    relay->setRoundTrip(roundTrip);
    const QUrl endpoint(u"http://127.0.0.1:%1"_s.arg(relay->port()));
    const auto lineFor = [&](const QString &program) {
        return Line(u"distant-verdict"_s)
            .add("program", program)
            .add("instances", instances, 0)
            .add("round_trip_ms", double(roundTrip.count()), 0);
    };
    // The exit status shows that status has found the retired service.
    return measureStatus(lineFor(u"status"_s), endpoint, runs, 1)
                   && measureWindow(lineFor(u"window"_s), endpoint, runs)
               ? 0
               : 1;
}

int measureKratos()
{
    const Layout &kratos = layoutOf(RegistryId(Api::V3, u"kratos"_s));
    for (const int instances : {200, 2000}) {
        QList<Layout::Record> records;
        for (int i = 0; i < 3 * instances; ++i)
            records += *kratos.encode({.name = u"service-%1"_s.arg(i % (instances / 10)),
                                       .hostname = u"10.0.%1.%2"_s.arg(i / 250).arg(1 + i % 250),
                                       .port = 9000});
        EtcdCluster etcd({.v2 = false});
        if (!etcd.start() || !deployTwice(etcd, kratos, records))
            return fail("The instances were not registered. "_L1 + etcd.error());
        const Line line = Line(u"kratos-verdict"_s).add("instances", instances, 0);
        if (!measureStatus(line, etcd.endpoints().constFirst(), 15, 1, kratos.prefix({})))
            return 1;
    }
    return 0;
}

int measureCompacted()
{
    constexpr int instances = 2000;
    EtcdCluster etcd({.v2 = false});
    if (!etcd.start())
        return fail(etcd.error());
    LeaseFleet fleet(etcd, instances, {60s});
    if (!fleet.start() || !RawKeys::compact(etcd))
        return fail(u"The instances were not registered."_s);
    const Line line = Line(u"compacted-verdict"_s).add("instances", instances, 0);
    return measureStatus(line, etcd.endpoints().constFirst(), 15) ? 0 : 1;
}

int measureLarge()
{
    EtcdCluster etcd({.v2 = false});
    if (!etcd.start())
        return fail(etcd.error());
    const QList<Layout::Record> records = loadRecords(100'000);
    qsizetype filled = 0;
    for (const qsizetype count : {20'000, 100'000}) {
        if (!fill(*ConnectionString::parse(etcd.connectionString()), Api::V3,
                  records.mid(filled, count - filled), 3600))
            return fail(u"The instances were not registered."_s);
        filled = count;
        const Line line = Line(u"first-verdict"_s).add("instances", double(count), 0);
        if (!measureStatus(line, etcd.endpoints().constFirst(), 3))
            return 1;
    }
    return 0;
}

} // namespace

/// The wait for a first verdict. Its argument names the benchmark: see tests/bench.sh.
int main(int argc, char *argv[])
{
    const QCoreApplication application(argc, argv);
    const QString name = QCoreApplication::arguments().value(1);
    if (name == "first-verdict"_L1)
        return measureLarge();
    if (name == "distant-verdict"_L1)
        return measureDistant();
    if (name == "distant-answers"_L1)
        return measureDistantAnswers();
    if (name == "kratos-verdict"_L1)
        return measureKratos();
    if (name == "compacted-verdict"_L1)
        return measureCompacted();
    return fail(u"usage: see bench_verdict.cpp"_s);
}
