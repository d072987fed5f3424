// SPDX-License-Identifier: MIT
// The benchmarks history-cron and history-text; see tests/bench.sh.
#include "base/connectionstring.h"
#include "etcdcluster.h"
#include "fill.h"
#include "measure.h"
#include "model/history/store/database.h"
#include "paths.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QDirIterator>
#include <QElapsedTimer>
#include <QProcess>
#include <QTemporaryDir>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace {

constexpr qint64 minuteMs = 60'000;

/// One user's files, and the command that uses them.
struct User
{
    QString program;
    QString connection;
    QTemporaryDir home{};

    double secondsOf(const QString &line) const
    {
        QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
        for (const QString &name : {u"XDG_DATA_HOME"_s, u"XDG_CONFIG_HOME"_s, u"XDG_CACHE_HOME"_s})
            environment.insert(name, home.path());
        QProcess command;
        command.setProcessEnvironment(environment);
        command.setStandardOutputFile(QProcess::nullDevice());
        QElapsedTimer timer;
        timer.start();
        command.start(program, QStringList{u"-e"_s, connection} + line.split(u' '));
        if (!command.waitForFinished(-1) || command.exitCode() > 1)
            qFatal("%s", command.readAllStandardError().constData());
        return double(timer.nsecsElapsed()) / 1e9;
    }

    double medianOf(const QString &line, int runs) const
    {
        std::vector<double> times(runs);
        std::ranges::generate(times, [&] { return secondsOf(line); });
        return median(times);
    }

    void edit(const std::function<void(Database &)> &work) const
    {
        QDirIterator files(home.path(), {u"*.sqlite"_s}, QDir::Files, QDirIterator::Subdirectories);
        Database database(files.next(), Database::Mode::ReadWrite);
        if (const Result<void> done = database.write([&] { work(database); }); !done)
            qFatal("%s", qPrintable(done.error().message()));
    }
};

/// Adds the spans and journal entries of one run a minute, each one revision after the last.
void addRuns(Database &database, qint64 runs, Api api)
{
    const qint64 start = QDateTime::currentMSecsSinceEpoch() - (runs + 1) * minuteMs;
    const qint64 revision = database.integer("SELECT max(last) FROM spans");
    database.run("UPDATE spans SET began = ?, ended = ? WHERE began != 0", {start, start});
    const qint64 observed = database.integer("SELECT max(id) FROM spans WHERE began != 0");
    const qint64 entry = database.integer("SELECT min(id) FROM entries");
    for (qint64 run = 1; run <= runs; ++run) {
        const qint64 time = start + run * minuteMs;
        database.run(
            "INSERT INTO spans SELECT NULL, feed, prefix, ?, ?, ?, ?, gap FROM spans WHERE id = ?",
            {revision + run, revision + run, time, time + 20, observed});
        database.run(
            "INSERT INTO entries SELECT NULL, ?, writer, note, json FROM entries WHERE id = ?",
            {time, entry});
    }
    if (api == Api::V3) // each run has replayed what it missed
        database.run("UPDATE spans SET last = ? WHERE began = 0 AND last = ?",
                     {revision + runs, revision});
}

int cron(Api api, const QString &baseline)
{
    constexpr qint64 day = 1440;
    constexpr qint64 days = 90;
    EtcdCluster etcd({.v2 = api == Api::V2});
    if (!etcd.start())
        return fail(etcd.error());
    const QString text =
        etcd.connectionString(api == Api::V2 ? u"/load?api=v2"_s : u"/load?api=v3"_s);
    const ConnectionString connection = *ConnectionString::parse(text);
    const QString program = programPath("etcd-registry");
    const QString line = u"status --record"_s;
    const QString writer = baseline.isEmpty() ? program : baseline;
    User young{writer, text};
    User old{writer, text};
    if (!fill(connection, api, loadRecords(60), 36'000))
        return fail(u"the instances could not be written"_s);
    for (const auto &[user, runs] : {std::pair(&young, day), std::pair(&old, days * day)}) {
        user->secondsOf(line);
        user->edit([&, count = runs](Database &database) { addRuns(database, count, api); });
        user->program = program;
    }
    if (!fill(connection, api, QList<Layout::Record>(days * day, {u"other"_s, "1"}), 0, 1))
        return fail(u"the other writes failed"_s);
    young.secondsOf(line);
    const double first = old.secondsOf(line);
    constexpr int runs = 11;
    Line(u"history-cron"_s)
        .value(old.medianOf(line, runs), "s", u"after one day"_s, young.medianOf(line, runs))
        .add("api", api == Api::V2 ? u"v2"_s : u"v3"_s)
        .add("first_run_s", first, 2)
        .print();
    return 0;
}

int text(const QString &baseline)
{
    constexpr int keys = 200;
    constexpr qint64 versions = 118'000;
    if (baseline.isEmpty())
        return fail(u"BASELINE_COMMAND must name the command of another commit"_s);
    EtcdCluster etcd({.v2 = false});
    if (!etcd.start())
        return fail(etcd.error());
    const QString connection = etcd.connectionString(u"/load?api=v3"_s);
    const ConnectionString parsed = *ConnectionString::parse(connection);
    User user{baseline, connection};
    user.secondsOf(u"status --record"_s);
    if (!fill(parsed, Api::V3, QList<Layout::Record>(2 * versions, {u"other"_s, "1"}), 0, 1))
        return fail(u"the other writes failed"_s);
    user.secondsOf(u"status --record"_s);
    // Each key joins again and again, and leaves when half of the others have joined.
    user.edit([](Database &database) {
        const qint64 start = QDateTime::currentMSecsSinceEpoch() - 2 * (versions + keys) * 1000;
        const qint64 feed = database.integer("SELECT min(feed) FROM spans");
        const QList<Layout::Record> records = loadRecords(keys);
        constexpr int services = 20;
        for (int i = 0; i < services; ++i)
            database.run(
                "INSERT INTO services VALUES (?, ?, 'load', ?, ?)",
                {i + 1, feed, u"service-%1"_s.arg(i, 2, 10, '0'_L1), records[i].key.toUtf8()});
        for (qint64 i = 0; i + keys < versions; ++i) {
            const Layout::Record &record = records[i % keys];
            const qint64 joined = 2 * i + 2;
            const qint64 left = joined + keys + 1;
            database.run("INSERT INTO versions VALUES (NULL, ?, ?, ?, ?, ?, Beginning::Joined, ?, "
                         "Ending::Left, ?, ?, ?, ?, ?)",
                         {feed, i % services + 1, i % keys, joined, left, start + 1000 * joined,
                          start + 1000 * left, joined, joined, record.key.toUtf8(), record.value});
        }
        database.run("DELETE FROM spans WHERE id != (SELECT min(id) FROM spans)");
        database.run("UPDATE spans SET first = 1, last = ?, began = ?, ended = ?",
                     {2 * versions + 1, start, start + 2000 * versions});
    });
    constexpr int runs = 3;
    const double before = user.medianOf(u"history"_s, runs);
    user.program = programPath("etcd-registry");
    Line(u"history-text"_s)
        .value(user.medianOf(u"history"_s, runs), "s", u"BASELINE_COMMAND"_s, before)
        .print();
    return 0;
}

} // namespace

int main(int argc, char **argv)
{
    const QCoreApplication application(argc, argv);
    const QString baseline = qEnvironmentVariable("BASELINE_COMMAND");
    return QCoreApplication::arguments().value(1) == "history-text"_L1
               ? text(baseline)
               : cron(Api::V2, baseline) | cron(Api::V3, baseline);
}
