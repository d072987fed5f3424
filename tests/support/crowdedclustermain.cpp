// SPDX-License-Identifier: MIT
// Runs the crowded cluster for manual use, with --past as a CrowdedPast. The output is a shell
// script.
#include "clusterprogram.h"
#include "crowdedpast.h"

#include <QCoreApplication>
#include <QTextStream>

using namespace EtcdRegistry;

static bool runCommand(CrowdedCluster &cluster, const QString &command)
{
    if (command == u"crash")
        cluster.crashService();
    else if (command == u"host")
        cluster.killHost();
    else
        return command == u"question" ? cluster.causeQuestion()
                                      : command == u"note" && cluster.causeNote();
    return true;
}

static bool runCommand(CrowdedPast &past, const QString &command)
{
    return command == u"host"     ? past.killHost()
           : command == u"return" ? past.returnHost()
           : command == u"leader" ? past.killLeader()
           : command == u"deploy" ? past.deploy()
           : command == u"loop"   ? past.crashLoop()
           : command == u"play"   ? past.play()
                                  : runCommand(past.cluster(), command);
}

int main(int argc, char *argv[])
{
    const QCoreApplication application(argc, argv);
    const bool hasPast = QCoreApplication::arguments().contains(u"--past");
    CrowdedPast past;
    CrowdedCluster plain;
    CrowdedCluster &cluster = hasPast ? past.cluster() : plain;
    const auto start = [&] {
        if (!(hasPast ? past.start() : plain.start()))
            return cluster.error().isEmpty()
                       ? QStringLiteral("The clients did not start. %1").arg(NpmPeer::whyNot())
                       : cluster.error();
        QTextStream(stdout) << "export ETCD_REGISTRY='" << cluster.connectionString() << "'\n"
                            << "# Commands on stdin, before the window opens: question, note\n"
                            << "# While it is open: crash, host"
                            << (hasPast ? ", return, leader, deploy, loop, play\n" : "\n");
        return QString();
    };
    return runClusterProgram(start, [&](const QString &line) {
        const bool isDone = hasPast ? runCommand(past, line) : runCommand(plain, line);
        QTextStream(stderr) << (isDone ? "Done: " : "Unknown or failed command: ") << line
                            << Qt::endl;
    });
}
