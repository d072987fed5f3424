// SPDX-License-Identifier: MIT
#include "model/edit/grpchealth.h"

#include "base/plaintext.h"
#include "etcd/protobuf.h"
#include "http/exchange.h"
#include "http/grpc.h"
#include "http/grpcnodes.h"
#include "http/http.h"
#include "model/edit/probe.h"

#include <QTcpSocket>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

constexpr qint64 maxHealthResponse = 4096; ///< bytes

static std::pair<GrpcHealth, QString> grpcHealthIn(Exchange &call)
{
    using enum GrpcHealth;
    constexpr int notFound = 5, unimplemented = 12, unavailable = 14;
    if (const int status = call.grpcStatus().value_or(0); status != 0) {
        const QString message = QUrl::fromPercentEncoding(call.header("grpc-message"));
        return {status == notFound || status == unimplemented ? NoHealthService
                : status == unavailable                       ? NotServing
                                                              : Unknown,
                quotable(u"grpc-status %1 %2"_s.arg(QString::number(status), message))};
    }
    if (const std::optional<Error> failure = call.failure())
        return {NoAnswer, failure->code == Error::Code::NotServed ? u"HTTP %1"_s.arg(call.status())
                                                                  : failure->detail};
    QByteArray body(call.bytesAvailable(), Qt::Uninitialized);
    call.read(body.data(), body.size());
    qint64 status = 0;
    ProtobufReader field(QByteArrayView(body).sliced(Grpc::prefixSize));
    while (field.next())
        status = field.number() == 1 ? field.integer() : status;
    if (field.isBroken() || body.size() > maxHealthResponse)
        return {NoAnswer, Probe::tr("invalid response")};
    return {status == 1 ? Serving : NotServing, Probe::tr("the server reports %1")
                                                    .arg(status == 1   ? "SERVING"_L1
                                                         : status == 2 ? "NOT_SERVING"_L1
                                                                       : "UNKNOWN"_L1)};
}

void checkGrpcHealth(const QUrl &target, Route &route, QObject *context,
                     const std::function<void(GrpcHealth, const QString &)> &report)
{
    auto *grpc = new GrpcNodes(Wire::Grpc, route);
    grpc->setParent(context);
    Exchange *call = grpc->call(target, {.grpcMethod = "/grpc.health.v1.Health/Check"}, {},
                                GrpcNodes::Kind::Probe)
                         .release();
    if (!call)
        return report(GrpcHealth::Unknown, grpc->whyNotSpokenBy(target));
    call->setParent(context);
    QObject::connect(call, &Exchange::progressed, context, [=] {
        if (call->bytesAvailable() > maxHealthResponse) {
            call->abort();
            report(GrpcHealth::NoAnswer, Probe::tr("invalid response"));
        }
    });
    QObject::connect(call, &Exchange::finished, context, [=] {
        const auto [health, detail] = grpcHealthIn(*call);
        const auto *socket = grpc->findChild<QTcpSocket *>();
        report(socket && Probe::isLocalFailure(*socket) ? GrpcHealth::Unknown : health, detail);
    });
}

} // namespace EtcdRegistry
