// SPDX-License-Identifier: MIT
// Runs the crowded cluster for manual use. The output is a shell script.
#include "clusterprogram.h"
#include "crowdedcluster.h"

#include <QCoreApplication>
#include <QTextStream>

using namespace EtcdRegistry;

static void runCommand(CrowdedCluster &cluster, const QString &command)
{
    if (command == u"crash")
        cluster.crashService();
    else if (command == u"host")
        cluster.killHost();
    else if (!(command == u"question" ? cluster.causeQuestion()
                                      : command == u"note" && cluster.causeNote()))
        QTextStream(stderr) << "Unknown or failed command: " << command << Qt::endl;
}

int main(int argc, char *argv[])
{
    const QCoreApplication application(argc, argv);
    CrowdedCluster cluster;
    const auto start = [&cluster] {
        if (cluster.start())
            QTextStream(stdout) << "export ETCD_REGISTRY='" << cluster.connectionString() << "'\n"
                                << "# Commands on stdin, before the window opens: question, note\n"
                                << "# While it is open: crash, host\n";
        return cluster.error();
    };
    return runClusterProgram(start, [&cluster](const QString &line) { runCommand(cluster, line); });
}
