// SPDX-License-Identifier: MIT
#include "cli.h"
#include "etcdcluster.h"
#include "measure.h"

#include <QCoreApplication>
#include <QElapsedTimer>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

/// On a frozen node, doctor must wait for one deadline, not for one per check.
int main(int argc, char *argv[])
{
    constexpr int deadlineSeconds = 8;
    const QCoreApplication application(argc, argv);
    EtcdCluster etcd;
    if (!etcd.start())
        return fail(etcd.error());
    etcd.suspend(0);

    QElapsedTimer timer;
    timer.start();
    Cli doctor({u"doctor"_s, u"-e"_s,
                etcd.connectionString(u"?deadline=%1"_s.arg(deadlineSeconds * 1000))});
    if (doctor.runAside().status() != 3)
        return fail(u"Unexpected result: "_s + QString::fromUtf8(doctor.output + doctor.error));
    const double seconds = double(timer.elapsed()) / 1000;
    Line(u"doctor-hung"_s).value(seconds, "s", u"deadline"_s, deadlineSeconds).print();
    return seconds < 2 * deadlineSeconds ? 0 : 1;
}
