// SPDX-License-Identifier: MIT
#include "http/http1request.h"

#include "base/address.h"
#include "base/connectionstring.h"
#include "base/version.h"

#include <QStringBuilder>

namespace EtcdRegistry {

QList<HeaderField> http1Headers(const QUrl &endpoint, const HttpRequest &request,
                                const QByteArray &authorization)
{
    QList<HeaderField> fields{
        {QByteArrayLiteral("Host"), originOf(endpoint).authority(QUrl::FullyEncoded).toLatin1()},
        {QByteArrayLiteral("User-Agent"), userAgent},
        // Without it, etcd runs a gateway request as the user in the server's own certificate.
        {QByteArrayLiteral("Accept"), QByteArrayLiteral("application/json")},
        // A compressed response could expand beyond every size limit.
        {QByteArrayLiteral("Accept-Encoding"), QByteArrayLiteral("identity")},
        // For proxies that speak HTTP/1.0.
        {QByteArrayLiteral("Connection"), QByteArrayLiteral("keep-alive")}};
    if (!request.body.isEmpty())
        fields.emplaceBack(QByteArrayLiteral("Content-Type"), request.contentType);
    if (request.method != "GET") {
        fields.emplaceBack(QByteArrayLiteral("Content-Length"),
                           QByteArray::number(request.body.size()));
    }
    if (!authorization.isEmpty())
        fields.emplaceBack(QByteArrayLiteral("Authorization"), authorization);
    for (const auto lines = request.header.split('\n'); const QByteArray &line : lines) {
        if (const qsizetype colon = line.indexOf(':'); colon > 0)
            fields.emplaceBack(line.first(colon), line.sliced(colon + 1).trimmed());
    }
    return fields;
}

QByteArray http1Request(const QUrl &endpoint, const HttpRequest &request,
                        const QByteArray &authorization)
{
    QByteArray head = request.method % ' ' % request.path % " HTTP/1.1\r\n";
    for (const auto fields = http1Headers(endpoint, request, authorization);
         const auto &[name, value] : fields)
        head += name % ": " % value % "\r\n";
    return head % "\r\n" % request.body;
}

} // namespace EtcdRegistry
