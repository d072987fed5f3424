// SPDX-License-Identifier: MIT
#include "cli.h"
#include "leasekeeper.h"
#include "measure.h"
#include "rawkeys.h"

#include <QCoreApplication>
#include <QTemporaryDir>

#include <sys/resource.h>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

/// One way to drain. Each # stands for the number of an instance.
struct Sample
{
    QString layout;
    QByteArray key;
    QByteArray value;
};

static double endedChildrenCpuSeconds()
{
    rusage usage{};
    getrusage(RUSAGE_CHILDREN, &usage);
    return double(usage.ru_utime.tv_sec + usage.ru_stime.tv_sec)
           + double(usage.ru_utime.tv_usec + usage.ru_stime.tv_usec) / 1e6;
}

/// The median CPU time of `undrain`; no value: something failed.
static std::optional<double> undrainSeconds(const Sample &sample, int count)
{
    EtcdCluster etcd({.v2 = false});
    if (!etcd.start())
        return {};
    const qint64 lease = RawKeys::grant(etcd, 3600);
    LeaseKeeper owner(etcd.endpoints(), {}, {}, {});
    owner.keep(lease, std::chrono::seconds(1));
    for (int i = 1; i <= count; ++i) {
        const auto numbered = [i](QByteArray text) {
            return text.replace('#', QByteArray::number(i));
        };
        if (!RawKeys::put(etcd, numbered(sample.key), numbered(sample.value), lease))
            return {};
    }
    const auto succeeds = [&etcd](const QString &command) {
        return Cli({u"-e"_s, etcd.connectionString(), command, u"web"_s, u"--yes"_s})
                   .runAside()
                   .status()
               == 0;
    };
    std::vector<double> runs(3);
    for (double &seconds : runs) {
        const QTemporaryDir home;
        qputenv("XDG_DATA_HOME", home.path().toUtf8());
        qputenv("XDG_CONFIG_HOME", home.path().toUtf8());
        if (!succeeds(u"drain"_s))
            return {};
        const double before = endedChildrenCpuSeconds();
        if (!succeeds(u"undrain"_s))
            return {};
        seconds = endedChildrenCpuSeconds() - before;
    }
    return median(runs);
}

int main(int argc, char *argv[])
{
    constexpr double targetRatio = 12;
    const QCoreApplication application(argc, argv);
    const QList<Sample> samples{
        {u"kratos"_s, "/microservices/web/#",
         R"({"id":"#","name":"web","endpoints":["grpc://127.0.0.1:#"]})"},
        {u"go-micro"_s, "/micro/registry/web/web-#",
         R"({"name":"web","nodes":[{"id":"web-#","address":"127.0.0.1:#"}]})"},
        {u"traefik"_s, "traefik/http/services/web/loadbalancer/servers/#/url",
         "http://127.0.0.1:#"}};
    bool isMet = true;
    for (const Sample &sample : samples) {
        const auto few = undrainSeconds(sample, 100), many = undrainSeconds(sample, 1000);
        if (!few || !many)
            return fail(u"Could not drain and undrain in %1."_s.arg(sample.layout));
        Line(u"undrain-1k"_s)
            .add("layout", sample.layout)
            .value(*many / *few, "times", u"target"_s, targetRatio)
            .add("cpu_100_s", *few, 3)
            .add("cpu_1000_s", *many, 3)
            .print();
        isMet &= *many <= targetRatio * *few;
    }
    return isMet ? 0 : 1;
}
