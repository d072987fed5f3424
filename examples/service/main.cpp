// SPDX-License-Identifier: MIT
// Registers a service, looks it up as a client would, and deregisters it on Ctrl+C.
// Usage: service [CONNECTION]
#include <EtcdRegistry/registry.h>

#include <QCoreApplication>

using EtcdRegistry::then;

int main(int argc, char **argv)
{
    QCoreApplication app(argc, argv);
    EtcdRegistry::Registry registry(app.arguments().value(1, "127.0.0.1:2379"));
    registry.leaveOnQuit();
    registry.join("orders", {{"port", 8080}}) | then(&app, [&](const auto &) {
        registry.lookup("orders") | then(&app, [](const auto &found) {
            if (found && *found)
                qInfo("%s", qPrintable(found->value().url));
        });
    });
    return app.exec();
}
