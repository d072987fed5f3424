// SPDX-License-Identifier: MIT
// A service that registers itself, looks itself up as a client would, and deregisters before it
// exits. Usage: service [CONNECTION]
#include <EtcdRegistry/base/continuation.h>
#include <EtcdRegistry/registry.h>

#include <QCoreApplication>
#include <QSocketNotifier>
#include <QTcpServer>

#include <csignal>
#include <sys/signalfd.h>

using EtcdRegistry::then;

int main(int argc, char **argv)
{
    sigset_t ends; // blocked before there is a second thread that could take them
    sigemptyset(&ends);
    sigaddset(&ends, SIGINT);
    sigaddset(&ends, SIGTERM);
    sigprocmask(SIG_BLOCK, &ends, nullptr);
    QCoreApplication app(argc, argv);
    QSocketNotifier asked(signalfd(-1, &ends, SFD_CLOEXEC), QSocketNotifier::Read);

    const auto connection =
        EtcdRegistry::ConnectionString::parse(app.arguments().value(1, "127.0.0.1:2379"));
    QTcpServer server;
    if (!connection || !server.listen())
        qFatal("%s", qPrintable(connection ? server.errorString() : connection.error().message()));
    for (const QString &warning : connection->warnings)
        qWarning("%s", qPrintable(warning));

    EtcdRegistry::Registry registry(*connection);
    EtcdRegistry::Service service = registry.makeService("example");
    service.port = server.serverPort();
    registry.join(service) | then(&app, [&](const auto &joined) {
        qInfo("%s", qPrintable(joined ? joined->key : joined.error().message()));
        registry.lookup("example") | then(&app, [](const auto &found) {
            if (!found)
                qWarning("%s", qPrintable(found.error().message()));
            else if (const auto &instance = *found)
                qInfo("%s", qPrintable(instance->url));
        });
    });
    QObject::connect(&asked, &QSocketNotifier::activated, &app, [&] {
        asked.setEnabled(false);
        registry.shutDown() | then(&app, [](const auto &) { QCoreApplication::quit(); });
    });
    return app.exec();
}
