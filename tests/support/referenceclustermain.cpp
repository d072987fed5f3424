// SPDX-License-Identifier: MIT
// Runs the reference cluster for manual use, until SIGINT or SIGTERM. The output is a shell script.
#include "platform/terminationsignals.h"
#include "referencecluster.h"

#include <QCoreApplication>
#include <QSocketNotifier>
#include <QTextStream>

#include <array>
#include <unistd.h>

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
        << "# Commands on stdin: crash|stop|restart LAYOUT SERVICE [COUNT]\n"
        << "# Ready. Press Ctrl+C to stop the cluster and delete its data." << Qt::endl;
    QSocketNotifier input(STDIN_FILENO, QSocketNotifier::Read);
    QObject::connect(&input, &QSocketNotifier::activated, &input, [&] {
        std::array<char, 4096> buffer{};
        const qsizetype size =
            std::max<qsizetype>(::read(STDIN_FILENO, buffer.data(), buffer.size()), 0);
        input.setEnabled(false); // commands handle events
        const QStringList lines = QString::fromUtf8(buffer.data(), size).split(u'\n');
        for (const QString &line : lines)
            runCommand(cluster, line);
        input.setEnabled(size > 0);
    });
    return isTerminated ? 0 : QCoreApplication::exec();
}
