// SPDX-License-Identifier: MIT
// resolverprobe CONNECTION COUNT
// Resolves svc0, svc1 and so on, prints the microseconds until all are current and have an
// instance, and keeps running. It uses only the public API, so it also builds with 1.4.0.
#include "resolver.h"

#include <QCoreApplication>
#include <QElapsedTimer>
#include <QSet>

#include <cstdio>

using EtcdRegistry::Resolver;

int main(int argc, char *argv[])
{
    QCoreApplication application(argc, argv);
    const QStringList arguments = QCoreApplication::arguments();
    const int count = arguments.value(2).toInt();
    QElapsedTimer timer;
    timer.start();
    QSet<int> current;
    for (int service = 0; service < count; ++service) {
        auto *resolver =
            new Resolver(arguments.value(1), QStringLiteral("svc%1").arg(service), &application);
        const auto note = [&, resolver, service] {
            if (resolver->isStale() || !resolver->pick() || current.contains(service))
                return;
            current += service;
            if (current.size() == count) {
                std::printf("%lld\n", timer.nsecsElapsed() / 1000);
                std::fflush(stdout);
            }
        };
        QObject::connect(resolver, &Resolver::changed, &application, note);
        QObject::connect(resolver, &Resolver::statusChanged, &application, note);
    }
    return QCoreApplication::exec();
}
