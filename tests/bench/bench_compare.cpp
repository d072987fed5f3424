// SPDX-License-Identifier: MIT
#include "layout/layouts.h"
#include "measure.h"
#include "model/compare/comparison.h"

#include <QCoreApplication>
#include <QElapsedTimer>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace {

constexpr int instances = 20000;
constexpr int runs = 7;
constexpr double target = 300; // ms

/// Native and Kratos instances in turn. Between the sides, every document differs in its version,
/// and every other one in its address.
CompareSide makeSide(int side, int services)
{
    CompareSide result;
    for (int i = 0; i < instances; ++i) {
        const int number = i % services;
        const Layout &layout =
            layoutOf(ConnectionString{.layout = number % 2 == 0 ? u"native"_s : u"kratos"_s});
        const int network = i / services % 2 == 0 ? 0 : side;
        const QString fields =
            uR"({"version":"2.4.%1","metadata":{"zone":"eu-%2","weight":"10","team":"shop"}})"_s
                .arg(side)
                .arg(i % 16);
        const Layout::Record record =
            layout
                .encode({.name = u"service-%1"_s.arg(number),
                         .document = fields.toUtf8(),
                         .hostname = u"10.%1.%2.%3"_s.arg(network).arg(i >> 8).arg(i & 255),
                         .port = 8080})
                .value();
        result.instances.append(std::make_shared<const Instance>(
            layout.decode({.key = record.key, .value = record.value}, Api::V3, {})));
    }
    return result;
}

} // namespace

int main(int argc, char **argv)
{
    const QCoreApplication application(argc, argv);
    for (const int services : {1000, 1}) {
        const CompareSide a = makeSide(0, services), b = makeSide(1, services);
        for (const bool includesAddresses : {false, true}) {
            std::vector<double> times;
            for (int run = 0; run < runs; ++run) {
                QElapsedTimer timer;
                timer.start();
                const Comparison comparison =
                    compare(a, b, {.includesAddresses = includesAddresses});
                times.push_back(double(timer.nsecsElapsed()) / 1e6);
                if (comparison.services.size() != services)
                    return fail(u"Not every service differs."_s);
            }
            Line(u"compare-20k"_s)
                .add("services", services, 0)
                .add("addresses", includesAddresses ? u"include"_s : u"ignore"_s)
                .value(median(times), "ms", u"target"_s, target)
                .print();
        }
    }
    return 0;
}
