// SPDX-License-Identifier: MIT
// Runs the reference cluster for manual use, until SIGINT or SIGTERM. The output is a shell script.
#include "clusterprogram.h"
#include "referencecluster.h"

#include <QCoreApplication>
#include <QTextStream>

using namespace EtcdRegistry;

/// Applies a line such as "crash kratos payment 3" to that many instances, by default to all.
static void runCommand(ReferenceCluster &cluster, const QString &line)
{
    const QStringList words = line.simplified().split(u' ');
    int left = words.size() > 3 ? words[3].toInt() : ReferenceCluster::instancesPerService;
    for (qsizetype i = 0; i < cluster.instances().size(); ++i) {
        const ReferenceCluster::Instance instance = cluster.instances().at(i);
        if (instance.layout != words.value(1) || instance.service != words.value(2) || left-- <= 0)
            continue;
        if (words[0] == u"crash")
            cluster.crashInstance(i);
        else if (!(words[0] == u"stop" ? cluster.stopInstance(i)
                                       : words[0] == u"restart" && cluster.restartInstance(i)))
            QTextStream(stderr) << "Failed for " << instance.key << ": " << line << Qt::endl;
    }
}

static void describe(ReferenceCluster &cluster)
{
    QTextStream out(stdout);
    out << "export ETCD_REGISTRY='" << cluster.connectionString() << "'\n";
    EtcdCluster &etcd = cluster.etcd();
    const int leader = etcd.waitForLeader();
    for (int i = 0; i < etcd.endpoints().size(); ++i) {
        out << "NODE" << i + 1 << "_PID=" << etcd.member(i).pid() << " # "
            << etcd.member(i).clientUrl().toString() << (i == leader ? " (leader)\n" : "\n");
    }
    out << "# Layouts: native, kratos, go-zero. The password of root is root.\n"
        << "# Commands on stdin: crash|stop|restart LAYOUT SERVICE [COUNT]\n";
}

int main(int argc, char *argv[])
{
    const QCoreApplication application(argc, argv);
    ReferenceCluster cluster;
    const auto start = [&cluster] {
        if (cluster.start())
            describe(cluster);
        return cluster.error();
    };
    return runClusterProgram(start, [&cluster](const QString &line) { runCommand(cluster, line); });
}
