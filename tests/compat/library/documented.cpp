// SPDX-License-Identifier: MIT
// Uses each name that docs/development/library.md shows beyond its examples. tst_installed runs it.
#include <EtcdRegistry/live/liveregistry.h>
#include <EtcdRegistry/registry.h>
#include <EtcdRegistry/resolver.h>

#include <QCoreApplication>
#include <QEventLoop>

using namespace EtcdRegistry;

template <typename T>
T resultOf(const QFuture<T> &future)
{
    QEventLoop loop;
    std::optional<T> result;
    future | then(&loop, [&](const T &finished) {
        result = finished;
        loop.quit();
    });
    loop.exec();
    return *result;
}

/// Ends the program on an error.
template <typename T>
T valueOf(const QFuture<Result<T>> &future)
{
    const Result<T> result = resultOf(future);
    if (!result)
        qFatal("%d: %s", int(result.error().code), qPrintable(result.error().message()));
    if constexpr (!std::is_void_v<T>)
        return *result;
}

template <typename Sender, typename Signal>
void waitFor(const Sender &sender, Signal signal)
{
    QEventLoop loop;
    QObject::connect(&sender, signal, &loop, &QEventLoop::quit);
    loop.exec();
}

/// Only compiled: these need a fault, or print what differs from run to run.
void useTheRest(Registry &registry, const Resolver &resolver, const LiveRegistry &live)
{
    waitFor(registry, &Registry::registrationsChanged);
    waitFor(registry, &Registry::movedToV3);
    waitFor(registry, &Registry::movedToV2);
    registry.setNodesInterval(std::chrono::seconds(1));
    waitFor(registry, &Registry::nodesChanged);
    waitFor(resolver, &Resolver::statusChanged);
    waitFor(live, &LiveRegistry::changed);
    QObject::connect(&live, &LiveRegistry::statusChanged, &live,
                     [](const LiveStatus &status) { qDebug() << status << status.freshness; });
    const Registration registration = registry.registrations().first();
    qDebug() << registration << registration.state << *registration.lastError << *resolver.error()
             << resolver.instances().first() << registry.nodes().first().endpoint
             << resultOf(registry.explained(Error())).code << resultOf(registry.elsewhere("web"))
             << resultOf(registry.otherStore({}, "web")).has_value()
             << resultOf(registry.shutDownFully());
    registry.leaveOnQuit();
}

int main(int argc, char **argv)
{
    QCoreApplication app(argc, argv);
    const ConnectionString connection = *ConnectionString::parse(app.arguments().value(1));
    Registry registry(connection);
    qInfo() << "v3" << (valueOf(registry.open()).api == Api::V3);
    qInfo() << "members" << valueOf(registry.members()).size();

    const Registration web =
        valueOf(registry.join("web", {{"hostname", "10.0.0.1"}, {"port", 80}}));
    registry.pause(web.id);
    registry.resume(web.id);
    valueOf(registry.change(web.id, R"({"hostname":"10.0.0.1","port":80,"zone":"a"})"));
    const Instance found = *valueOf(registry.lookup("web"));
    qInfo().noquote() << "found" << found.url << found.document.contains("zone");

    Resolver resolver(connection, "web");
    waitFor(resolver, &Resolver::changed);
    qInfo().noquote() << "picked" << resolver.pick()->endpoint("http").toString()
                      << resolver.isStale();
    LiveRegistry live(connection);
    live.start();
    waitFor(live, &LiveRegistry::began);

    Service db = registry.makeService("db");
    db.hostname = "10.0.0.2";
    db.restores = true;
    valueOf(registry.write(db));
    const Instance written = valueOf(registry.listWithTtls("db")).instances.first();
    valueOf(registry.replace(written, QByteArray(written.document).replace("{", R"({"a":1,)")));
    qInfo() << "removed"
            << valueOf(registry.remove(valueOf(registry.list("db")).instances.first()));

    Service mail = registry.makeService("mail");
    mail.hostname = "10.0.0.3";
    resultOf(whenAll(QList{registry.beside(connection).list(), registry.list()}, &app));
    valueOf(registry.join(mail));
    valueOf(registry.leave(web.id));
    valueOf(registry.leaveAll());
    qInfo() << "remaining" << valueOf(registry.list()).instances.size();
    return int(resultOf(registry.shutDown()).size());
}
