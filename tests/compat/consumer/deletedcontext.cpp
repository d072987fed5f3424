// SPDX-License-Identifier: MIT
// Succeeds if a continuation is skipped once its context is deleted:  deletedcontext CONNECTION
#include <EtcdRegistry/base/continuation.h>
#include <EtcdRegistry/registry.h>

#include <QCoreApplication>

#if __has_include("registry.h") || __has_include("client/registry.h")
#error Private headers are on the include path
#endif

using EtcdRegistry::then;

int main(int argc, char **argv)
{
    const QCoreApplication app(argc, argv);
    const auto connection = EtcdRegistry::ConnectionString::parse(app.arguments().value(1));
    if (!connection)
        return 2;

    auto registry = std::make_unique<EtcdRegistry::Registry>(*connection);
    const auto listing = registry->list();
    auto context = std::make_unique<QObject>();
    listing | then(context.get(), [](const auto &) { qFatal("The context was deleted"); });
    context.reset();
    listing | then(registry.get(), [&](const auto &snapshot) {
        registry.reset(); // both the producer and the context
        QCoreApplication::exit(snapshot ? 0 : 1);
    });
    return QCoreApplication::exec();
}
