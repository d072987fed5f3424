// SPDX-License-Identifier: MIT
#include "model/edit/probe.h"

#include "base/continuation.h"
#include "base/plaintext.h"
#include "layout/layouts.h"

#include <QElapsedTimer>
#include <QTimer>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

QUrl Probe::targetOf(const Instance &instance, EndpointKind kind)
{
    QUrl address = endpointFor(instance, kind);
    if (address.isEmpty()) // a wildcard host still works on the instance's own machine
        address = QUrl(instance.url.contains("://"_L1) ? instance.url : "//"_L1 + instance.host);
    const QString scheme = address.scheme();
    const bool isSecure = scheme == "https"_L1 || scheme == "grpcs"_L1 || scheme == "wss"_L1;
    const int port = address.port(scheme == "https"_L1 ? 443 : scheme == "http"_L1 ? 80 : 0);
    // The native layout makes such a URL for a worker that has no port.
    const bool isPortless = !descriptionOf(instance.registry) && instance.port.isEmpty()
                            && instance.url == "http://"_L1 + instance.host
                            && QUrl(instance.url).port() < 0;
    const QStringList notTcp{u"udp"_s, u"quic"_s, u"kcp"_s, u"unix"_s};
    if (address.host().isEmpty() || port <= 0 || isPortless || notTcp.contains(scheme))
        return {};
    QUrl target;
    target.setScheme(isSecure ? u"https"_s : u"http"_s);
    target.setHost(address.host());
    target.setPort(port);
    return target;
}

Probe::Probe(const ConnectionString &connection, QList<InstancePtr> instances, QString path,
             QObject *parent)
    : QObject(parent)
    , m_checker(connection)
    , m_instances(std::move(instances))
    , m_method{.httpPath = std::move(path)}
    , m_isOutsideCluster(connection.usesKubernetes())
{
    m_checker.open() | then(this, [this](const Result<quint16> &opened) {
        if (!opened)
            m_routeError = opened.error().message();
        if (m_instances.isEmpty())
            Q_EMIT finished();
        while (m_next < std::min<qsizetype>(maxInFlight, m_instances.size()))
            startNext();
    });
}

void Probe::startNext()
{
    const qsizetype index = m_next++;
    QElapsedTimer clock;
    clock.start();
    const QUrl target = targetOf(*m_instances[index], m_method.endpointKind());
    const auto report = [=, this](const CheckResult &found) {
        ProbeResult result{found, m_instances[index], std::chrono::milliseconds(clock.elapsed())};
        if (target.isValid() && target != targetOf(*result.instance, EndpointKind::First))
            result.detail = tr("%1 at %2").arg(result.detail, target.authority());
        if (m_isOutsideCluster && result.reach == Reach::Unreachable)
            result.detail = tr("%1 (checked from outside Kubernetes)").arg(result.detail);
        if (m_next < m_instances.size())
            startNext();
        Q_EMIT checked(index, result);
        if (++m_done == m_instances.size())
            Q_EMIT finished();
    };
    const QString &path = m_method.httpPath;
    const QString obstacle = !m_routeError.isEmpty() ? plainLine(m_routeError)
                             : !target.isValid()     ? tr("it has no TCP address")
                             : !path.isEmpty() && !CheckMethod::isValidPath(path)
                                 ? tr("the path is invalid")
                                 : QString();
    if (obstacle.isEmpty())
        m_checker.check(target, m_method, timeLimit, &m_checks, report);
    else
        QTimer::singleShot(0, this, [=] { report({.detail = obstacle}); });
}

QString reachText(Reach reach)
{
    return reach == Reach::Reachable     ? Probe::tr("Reachable")
           : reach == Reach::Unreachable ? Probe::tr("Registered but not reachable")
                                         : Probe::tr("Not checked");
}

QString ProbeResult::verdict() const
{
    return grpc == GrpcHealth::Serving           ? Probe::tr("Serving")
           : grpc == GrpcHealth::NotServing      ? Probe::tr("Not serving")
           : grpc == GrpcHealth::NoHealthService ? Probe::tr("No health service")
           : grpc == GrpcHealth::NoAnswer        ? Probe::tr("No answer")
                                                 : reachText(reach);
}

} // namespace EtcdRegistry
