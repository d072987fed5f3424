// SPDX-License-Identifier: MIT
#include "base/connectionstring.h"
#include "churn.h"
#include "cli.h"
#include "fill.h"
#include "measure.h"
#include "teamfixture.h"

#include <QCoreApplication>
#include <QElapsedTimer>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

/// Kratos instances of 20 services, ten on each host.
static QList<Layout::Record> kratosRecords(int count)
{
    QList<Layout::Record> records;
    for (int i = 0; i < count; ++i) {
        const QString id = QString::number(i), name = u"s%1"_s.arg(i % 20);
        const QString host = u"10.1.%1.%2"_s.arg(i / 2500).arg(i / 10 % 250);
        records.append({u"/microservices/%1/%2"_s.arg(name, id),
                        u"{\"id\":\"%1\",\"name\":\"%2\",\"endpoints\":[\"grpc://%3:9000\"]}"_s
                            .arg(id, name, host)
                            .toUtf8()});
    }
    return records;
}

/// Prints the median time of each step. Returns false if one has failed.
static bool measureSteps(int count)
{
    constexpr int runs = 5;
    EtcdCluster etcd({.v2 = false});
    if (!etcd.start()
        || !fill(*ConnectionString::parse(etcd.connectionString()), Api::V3, kratosRecords(count),
                 3600))
        return false;
    const Churn churn(Api::V3, etcd.endpoints(), 1);
    run(std::chrono::seconds(10));
    const QStringList steps{
        u"drain --where host=10.1.0.3 --yes"_s, u"wait s1 --gone --where host=10.1.0.3 --for 0"_s,
        u"undrain --where host=10.1.0.3 --yes"_s, u"get --prefix /microservices/"_s};
    QMap<QString, std::vector<double>> seconds;
    for (int i = 0; i < runs; ++i) {
        const TeamMachine machine(etcd.connectionString());
        for (const QString &step : steps) {
            const std::unique_ptr<Cli> command = machine.command(step);
            if (step == steps.constLast()) {
                command->setProgram(u"etcdctl"_s);
                command->setArguments(step.split(u' ') << u"--endpoints"_s
                                                       << etcd.endpoints().constFirst().toString());
            }
            QElapsedTimer timer;
            timer.start();
            if (command->runAside().status() != 0) {
                fail(u"%1: %2"_s.arg(step, QString::fromUtf8(command->error)));
                return false;
            }
            seconds[step].push_back(double(timer.nsecsElapsed()) / 1e9);
        }
    }
    for (const QString &step : steps.first(steps.size() - 1)) {
        Line(u"maintenance"_s)
            .add("command", step.section(u' ', 0, 0))
            .add("instances", count, 0)
            .value(median(seconds[step]), "s", u"etcdctl"_s, median(seconds[steps.constLast()]))
            .print();
    }
    return true;
}

int main(int argc, char *argv[])
{
    const QCoreApplication application(argc, argv);
    return measureSteps(200) && measureSteps(20'000) ? 0 : fail(u"Could not measure."_s);
}
