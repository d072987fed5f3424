// SPDX-License-Identifier: MIT
// Runs the reference cluster for manual use, until SIGINT or SIGTERM. The output is a shell script.
#include "process/terminationsignals.h"
#include "referencecluster.h"

#include <QCoreApplication>
#include <QTextStream>

using namespace EtcdRegistry;

int main(int argc, char *argv[])
{
    const QCoreApplication application(argc, argv);
    const TerminationSignals termination;
    bool isTerminated = false; // start() handles events too, and quit() does nothing before exec()
    QObject::connect(&termination, &TerminationSignals::received, &application, [&isTerminated] {
        isTerminated = true;
        QCoreApplication::quit();
    });
    ReferenceCluster cluster;
    if (!cluster.start()) {
        QTextStream(stderr) << cluster.error() << Qt::endl;
        return 1;
    }
    QTextStream out(stdout);
    out << "export ETCD_REGISTRY='" << cluster.connectionString() << "'\n";
    EtcdCluster &etcd = cluster.etcd();
    const int leader = etcd.waitForLeader();
    for (int i = 0; i < etcd.endpoints().size(); ++i) {
        out << "NODE" << i + 1 << "_PID=" << etcd.member(i).pid() << " # "
            << etcd.member(i).clientUrl().toString() << (i == leader ? " (leader)\n" : "\n");
    }
    out << "# Layouts: native, kratos, go-zero. The password of root is root.\n"
        << "# Ready. Press Ctrl+C to stop the cluster and delete its data." << Qt::endl;
    return isTerminated ? 0 : QCoreApplication::exec();
}
