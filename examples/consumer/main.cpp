// SPDX-License-Identifier: MIT
// Follows the service "orders", and picks one of its instances after each change.
// Usage: consumer [CONNECTION]
#include <EtcdRegistry/resolver.h>

#include <QCoreApplication>

using EtcdRegistry::Resolver;

int main(int argc, char **argv)
{
    QCoreApplication app(argc, argv);
    Resolver orders(app.arguments().value(1, "127.0.0.1:2379"), "orders");
    QObject::connect(&orders, &Resolver::changed, &app, [&] {
        if (const auto instance = orders.pick())
            qInfo() << "one of" << orders.instances().size() << "is at" << instance->url;
        else
            qInfo() << "no instance is in traffic";
    });
    return app.exec();
}
