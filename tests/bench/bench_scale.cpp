// SPDX-License-Identifier: MIT
#include "base/connectionstring.h"
#include "etcdcluster.h"
#include "fill.h"
#include "measure.h"

#include <QCoreApplication>
#include <QElapsedTimer>
#include <QJsonDocument>
#include <QTemporaryFile>

#include <csignal>
#include <map>

#include <fcntl.h>
#include <spawn.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr int instances = 1'000'000;
constexpr int runs = 3;

using Figures = std::map<QString, double>;

QString program(const QString &name)
{
    return QCoreApplication::applicationDirPath() + u'/' + name;
}

/// Runs a command to its end; no value: it failed. QProcess can't report the peak memory.
std::optional<Figures> measure(const QStringList &command, qint64 server,
                               const QString &outputFile = u"/dev/null"_s)
{
    QByteArrayList words;
    std::vector<char *> argv;
    for (const QString &word : command)
        argv.push_back(words.emplaceBack(word.toLocal8Bit()).data());
    argv.push_back(nullptr);
    posix_spawn_file_actions_t actions;
    posix_spawn_file_actions_init(&actions);
    posix_spawn_file_actions_addopen(&actions, STDOUT_FILENO, qPrintable(outputFile),
                                     O_WRONLY | O_TRUNC, 0);
    const auto serverBefore = cpuTimeOf(server);
    QElapsedTimer timer;
    timer.start();
    pid_t pid = 0;
    const int error = posix_spawnp(&pid, argv[0], &actions, nullptr, argv.data(), environ);
    posix_spawn_file_actions_destroy(&actions);
    int status = 0;
    rusage usage{};
    if (error == 0 && !runUntil([&] { return wait4(pid, &status, WNOHANG, &usage) != 0; }, 30min)) {
        kill(pid, SIGKILL);
        waitpid(pid, &status, 0);
    }
    if (error != 0 || status != 0) {
        fail(command.join(u' ') + u" failed"_s);
        return {};
    }
    return Figures{
        {u"seconds"_s, double(timer.nsecsElapsed()) / 1e9},
        {u"peak"_s, double(usage.ru_maxrss) / 1024},
        {u"server"_s, std::chrono::duration<double>(cpuTimeOf(server) - serverBefore).count()}};
}

struct Contender
{
    QStringList command;
    bool reportsFigures = false; ///< as a JSON object, which overrides those of its process
    std::map<QString, std::vector<double>> figures{};

    double operator[](const QString &name) const { return median(figures.at(name)); }

    bool run(qint64 server)
    {
        QTemporaryFile output;
        auto measured = reportsFigures && output.open()
                            ? measure(command, server, output.fileName())
                            : measure(command, server);
        if (!measured)
            return false;
        const QJsonObject reported =
            reportsFigures ? QJsonDocument::fromJson(output.readAll()).object() : QJsonObject();
        for (auto each = reported.begin(); each != reported.end(); ++each)
            (*measured)[each.key()] = each->toDouble();
        for (const auto &[name, value] : *measured)
            figures[name].push_back(value);
        return true;
    }
};

bool listsAll(const QStringList &command, qint64 server)
{
    QTemporaryFile output;
    return output.open() && measure(command, server, output.fileName())
           && output.readAll().count('\n') == instances;
}

int compare(const QString &endpoint, qint64 server)
{
    const QString connection = endpoint + u"/load?api=v3"_s;
    const QStringList list{program(u"etcd-registry"_s), u"-e"_s, connection, u"list"_s};
    Contender etcdctl{{u"etcdctl"_s, u"--endpoints"_s, endpoint, u"--command-timeout=10m"_s,
                       u"get"_s, u"--prefix"_s, u"services/load/"_s}};
    Contender names{list}, json{list + QStringList{u"--json"_s}};
    Contender window{{program(u"bench_window"_s), u"load"_s, connection, QString::number(instances),
                      QString::number(server)},
                     true};
    if (!listsAll(list, server)) // which also warms etcd's caches
        return fail(u"the list is not complete"_s);
    for (int run = 0; run < runs; ++run) { // in turns, so that a busy machine is busy for all
        for (Contender *contender : {&etcdctl, &names, &json, &window}) {
            if (!contender->run(server))
                return 1;
        }
    }
    const auto timeOf = [&](const QString &name, const Contender &ours) {
        return Line(name)
            .value(ours[u"seconds"_s], "s", u"etcdctl"_s, etcdctl[u"seconds"_s])
            .add("etcdctl_s", etcdctl[u"seconds"_s], 2)
            .add("server_cpu_s", ours[u"server"_s], 2)
            .add("etcdctl_server_cpu_s", etcdctl[u"server"_s], 2);
    };
    for (const auto &[name, ours] : {std::pair(u"list-1m"_s, names), {u"list-1m-json"_s, json}}) {
        timeOf(name, ours).print();
        Line(name + u"-memory"_s)
            .value(ours[u"peak"_s], "MiB", u"etcdctl"_s, etcdctl[u"peak"_s])
            .add("etcdctl_mib", etcdctl[u"peak"_s], 0)
            .print();
    }
    Line(u"list-1m-window-first"_s)
        .value(window[u"first"_s], "s", u"etcdctl"_s, etcdctl[u"seconds"_s])
        .print();
    timeOf(u"list-1m-window"_s, window)
        .add("sorted_s", window[u"sorted"_s], 2)
        .add("stall_ms", window[u"stall"_s])
        .print();
    Line(u"list-1m-window-memory"_s)
        .value(window[u"peak"_s], "MiB", u"target"_s, 800)
        .add("settled_mib", window[u"rss"_s], 0)
        .print();
    return 0;
}

} // namespace

/// Lists a million instances with etcdctl, `etcd-registry list` and the window:
///   bench_scale                 in an etcd that it starts and fills
///   bench_scale fill ENDPOINT   only fills one
///   bench_scale ENDPOINT PID    in one that is filled already, for profiling
int main(int argc, char *argv[])
{
    const QCoreApplication application(argc, argv);
    const QStringList arguments = QCoreApplication::arguments();
    if (arguments.size() == 3 && arguments[1] == "fill"_L1) {
        const auto connection = ConnectionString::parse(arguments[2]);
        return connection && fill(*connection, Api::V3, instances)
                   ? 0
                   : fail(u"the instances could not be written"_s);
    }
    if (arguments.size() == 3)
        return compare(arguments[1], arguments[2].toLongLong());
    if (arguments.size() != 1)
        return fail(u"usage: see bench_scale.cpp"_s);
    EtcdCluster etcd({.v2 = false});
    if (!etcd.start())
        return fail(etcd.error());
    const QString endpoint = etcd.endpoints().constFirst().toString();
    const qint64 server = etcd.member(0).pid();
    // In another process, as a child's peak memory is at least that of its parent.
    if (!measure({QCoreApplication::applicationFilePath(), u"fill"_s, endpoint}, server))
        return 1;
    return compare(endpoint, server);
}
