// SPDX-License-Identifier: MIT
#include "cli.h"
#include "etcdcluster.h"
#include "measure.h"

#include <QCoreApplication>
#include <QElapsedTimer>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

constexpr double targetSeconds = 5;

/// Prints the figure. False: the command missed the target, or did not show stale data as such.
static bool measure(const QString &fault, const QString &connection, const QString &command)
{
    QElapsedTimer timer;
    timer.start();
    Cli cli(QStringList{u"-e"_s, connection} + command.split(u' '));
    cli.runAside();
    const double seconds = double(timer.elapsed()) / 1000;
    if (!cli.output.contains("pay") || !cli.error.contains("out of date")) {
        fail(u"Unexpected output: "_s + QString::fromUtf8(cli.output + cli.error));
        return false;
    }
    Line(u"no-quorum"_s)
        .add("command", command)
        .add("members", fault)
        .add("endpoints", double(connection.count(u',') + 1), 0)
        .value(seconds, "s", u"target"_s, targetSeconds)
        .print();
    return seconds <= targetSeconds;
}

int main(int argc, char *argv[])
{
    const QCoreApplication application(argc, argv);
    const QTemporaryDir home;
    qputenv("XDG_DATA_HOME", home.path().toUtf8());
    qputenv("XDG_CONFIG_HOME", home.path().toUtf8());
    bool isMet = true;
    for (const bool isFrozen : {false, true}) {
        EtcdCluster etcd({.members = 3, .v2 = false});
        if (!etcd.start()
            || !etcd.put(Api::V3, u"/microservices/pay/a"_s,
                         R"({"id":"a","name":"pay","endpoints":["grpc://10.0.0.7:80"]})", 600)
            || !etcd.isHealthy(2)) // the survivor has applied the write
            return fail(u"etcd was not set up. "_s + etcd.error());
        for (const int member : {0, 1})
            isFrozen ? etcd.suspend(member) : void(etcd.kill(member));
        run(3s); // until the survivor has noticed

        const QString fault = isFrozen ? u"frozen"_s : u"killed"_s;
        for (const QString &connection :
             {etcd.endpoints().constLast().toString(), etcd.connectionString()}) {
            for (const QString &command : {u"status"_s, u"list --layout all"_s})
                isMet &= measure(fault, connection, command);
        }
    }
    return isMet ? 0 : 1;
}
