// SPDX-License-Identifier: MIT
// For builds without libnghttp2: every request goes by HTTP/1.1.
#include "http/grpcnodes.h"

#include <QCoreApplication>

namespace EtcdRegistry {

GrpcNodes::GrpcNodes(std::optional<Wire> wire, Route &route)
    : m_wire(wire)
    , m_route(route)
{}

GrpcNodes::~GrpcNodes() = default;

bool GrpcNodes::isTried(const QUrl &) const
{
    return false;
}

bool GrpcNodes::isSpokenBy(const QUrl &) const
{
    return false;
}

QString GrpcNodes::whyNotSpokenBy(const QUrl &) const
{
    return QCoreApplication::translate("Transport", "this program was built without gRPC");
}

std::unique_ptr<Exchange> GrpcNodes::call(const QUrl &, const HttpRequest &, const QByteArray &,
                                          Kind)
{
    return {};
}

std::unique_ptr<Exchange> GrpcNodes::stream(const QUrl &, const HttpRequest &, const QByteArray &)
{
    return {};
}

void GrpcNodes::retireStreams(const QUrl &, BootClock::time_point) {}

void GrpcNodes::retire(const QUrl &, std::optional<Kind>) {}

bool GrpcNodes::tryAgain(const QUrl &)
{
    return false;
}

void GrpcNodes::watchFallback(const QUrl &, Exchange &) {}

bool GrpcNodes::mayLackGateway(const QUrl &) const
{
    return false;
}

void GrpcNodes::closeAll() {}

} // namespace EtcdRegistry
