// SPDX-License-Identifier: MIT
#include "http/brokenconnection.h"

#include "base/address.h"

#include <QCoreApplication>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

Error BrokenConnection::diagnosis() const
{
    const auto unreachable = [](const QString &detail) {
        return Error{.code = Error::Code::Unreachable, .detail = detail};
    };
    const auto tlsFault = [](const QString &detail) {
        return Error{.code = Error::Code::Tls, .detail = detail};
    };
    const QString why =
        wasClosed ? QCoreApplication::translate("Transport", "Connection closed") : reason;
    if (hasResponded)
        return unreachable(QCoreApplication::translate("Transport", "the response was truncated"));
    if (!wasConnected && usesHttpProxy) {
        return unreachable(
            QCoreApplication::translate("Transport", "the proxy opened no connection: %1")
                .arg(why));
    }
    // Certificates and protocols can be the cause only on a new connection that reached the node.
    if (!isFresh || !wasConnected || (!usesTls && !wasClosed))
        return unreachable(why);
    if (!usesTls) {
        return unreachable(
            QCoreApplication::translate(
                "Transport",
                "the server may require https:// before the host, or serve gRPC only: %1")
                .arg(why));
    }
    if (!encrypted.isValid()) {
        if (!certificateError.isEmpty())
            return tlsFault(certificateError);
        if (!wasClosed && !why.contains("wrong version number"_L1))
            return tlsFault(why);
        return tlsFault(
            QCoreApplication::translate("Transport", "the server may be using plain http: %1")
                .arg(why));
    }
    if (wasClosed && encrypted.hasExpired(200))
        return unreachable(why);
    // With TLS 1.3, a node refuses a missing or wrong client certificate right after the
    // handshake, with an alert. The connection may be closed before that arrives.
    return tlsFault(
        QCoreApplication::translate(
            "Transport",
            "the node closed the connection; it may require a different client certificate: %1")
            .arg(why));
}

} // namespace EtcdRegistry
