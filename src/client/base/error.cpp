// SPDX-License-Identifier: MIT
#include "base/error.h"

#include "base/errordetails.h"
#include "base/plaintext.h"
#include "base/sentence.h"

#include <QCoreApplication>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {
namespace {

struct ErrorText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::Error)
};

constexpr qsizetype longestPart = 400; ///< of a message, so that its end stays visible

/// Removes logins from URLs: Qt and proxies quote URLs, and these may hold a password.
QString withoutSecrets(const QString &text)
{
    static const QRegularExpression credentials(u"(?<=://)[^/\\s]*@"_s);
    return quotable(QString(text).remove(credentials), longestPart);
}

} // namespace

bool Error::retryable() const
{
    switch (code) {
    case Code::Unreachable:
    case Code::Timeout:
    case Code::Unavailable:
    case Code::NoLeader:
    case Code::Tls:
    case Code::OtherCluster:
    case Code::Unidentified:
    case Code::Protocol:
        return true;
    case Code::InvalidArgument:
    case Code::NotFound:
    case Code::Conflict:
    case Code::Taken:
    case Code::LoginRequired:
    case Code::LoginRefused:
    case Code::PermissionDenied:
    case Code::ReadOnly:
    case Code::OutOfSpace:
    case Code::TooLarge:
    case Code::NotServed:
        return false;
    }
    Q_UNREACHABLE();
}

bool Error::isTokenRejected() const
{
    static const QRegularExpression token(u"invalid auth token|revision .* is old"_s);
    return code == Code::LoginRefused && detail.contains(token);
}

QString Error::reason() const
{
    auto why = withoutFullStop(withoutSecrets(detail));
    if (httpStatus != 0 && (why.isEmpty() || why.startsWith(u'<'))) // no text, or an HTML page
        why = ErrorText::tr("HTTP status %1").arg(httpStatus);
    return why;
}

QString Error::message() const
{
    const auto where = endpoint.isEmpty() ? ErrorText::tr("the cluster") : withoutSecrets(endpoint);
    const auto why = reason();
    const auto because = why.isEmpty() ? QString() : u" (%1)"_s.arg(why);

    switch (code) {
    case Code::InvalidArgument:
        return endpoint.isEmpty() ? withoutSecrets(detail)
                                  : ErrorText::tr("%1 rejected the request%2.").arg(where, because);
    case Code::NotFound:
        return ErrorText::tr("The requested item no longer exists on %1%2. Refresh and try again.")
            .arg(where, because);
    case Code::Conflict:
        return ErrorText::tr(
                   "The key has changed on %1 since it was read%2. Refresh and try again.")
            .arg(where, because);
    case Code::Taken:
        return ErrorText::tr("An instance with this name and URL is already registered on %1%2. "
                             "Choose another port, or overwrite the existing key.")
            .arg(where, because);
    case Code::LoginRequired:
        return ErrorText::tr(
                   "Authentication is required by %1%2. Put user:password@ before the host.")
            .arg(where, because);
    case Code::LoginRefused:
        if (isTokenRejected()) {
            return ErrorText::tr(
                       "The authentication token is no longer valid on %1%2. If this persists, "
                       "check that the cluster has a leader, and etcd's token settings.")
                .arg(where, because);
        }
        // v2 has one answer to a wrong password and to a missing right.
        return (
            etcdCode == 110
                ? ErrorText::tr(
                      "Access denied by %1%2. Check the user name, password and permissions.")
                      .arg(where, because)
                : ErrorText::tr("Authentication failed on %1%2. Check the user name and password.")
                      .arg(where, because));
    case Code::PermissionDenied:
        return ErrorText::
            tr("Permission denied by %1%2. Ask an etcd administrator to grant this user access.")
                .arg(where, because);
    case Code::ReadOnly:
        return detail.isEmpty()
                   ? ErrorText::tr("This connection is read-only: nothing was changed.")
                   : detail;
    case Code::Unreachable:
        if (detail.startsWith("kubectl: "_L1)) {
            return ErrorText::tr("Can't forward a port to %1%2. Check that kubectl port-forward "
                                 "works with this context, namespace, target and port.")
                .arg(where, because);
        }
        if (detail.startsWith("ssh: "_L1)) {
            return ErrorText::tr("Can't open the SSH tunnel through %1%2. Check that ssh is "
                                 "installed and can log in to that host.")
                .arg(where, because);
        }
        return ErrorText::tr(
                   "Can't connect to %1%2. Check the address and port, and that etcd is running.")
            .arg(where, because);
    case Code::Timeout:
        return ErrorText::tr(
                   "Timed out waiting for %1%2. Check the node and the network. If they are slow, "
                   "raise timeout= and deadline= in the connection string.")
            .arg(where, because);
    case Code::Unavailable:
        return ErrorText::tr(
                   "etcd is unavailable on %1%2. Check that the cluster has quorum, and try again.")
            .arg(where, because);
    case Code::NoLeader:
        return ErrorText::tr("The cluster has no leader, as reported by %1%2. Start or reconnect "
                             "members to restore quorum.")
            .arg(where, because);
    case Code::Tls:
        if (httpStatus != 0) { // the node answered, so the TLS connection works
            return ErrorText::tr(
                       "With authentication enabled, the JSON gateway of %1 rejects client "
                       "certificates that have a common name%2. Use a certificate without one.")
                .arg(where, because);
        }
        return ErrorText::tr("TLS connection to %1 failed%2. Check that it serves https, and check "
                             "the ca, cert and key files.")
            .arg(where, because);
    case Code::OutOfSpace:
        return ErrorText::tr("Storage quota exceeded on %1%2. Compact and defragment etcd, then "
                             "disarm the NOSPACE alarm.")
            .arg(where, because);
    case Code::TooLarge:
        return ErrorText::tr("The request is too large for %1%2. The limit is 1.5 MiB, unless etcd "
                             "was started with --max-request-bytes.")
            .arg(where, because);
    case Code::NotServed:
        if (detail.contains("for learner"_L1))
            return ErrorText::tr("%1 is a learner%2. Connect to a voting member.")
                .arg(where, because);
        if (detail.startsWith(ErrorDetail::v2IsOffOnNode))
            return ErrorText::tr("%1 no longer serves the v2 API. Registrations and resolvers move "
                                 "to v3 once every member has responded without it. If that does "
                                 "not happen, start the missing members, or restart this program.")
                .arg(where);
        if (detail.startsWith(ErrorDetail::v2IsOffInCluster))
            return ErrorText::tr("The cluster no longer serves the v2 API. Services that use only "
                                 "v2, such as npm's, can't register until it is enabled again.");
        return ErrorText::tr("%1 does not serve this API%2. Use api=auto and wire=auto, or enable "
                             "the API in etcd (v2 was removed in 3.6).")
            .arg(where, because);
    case Code::OtherCluster:
        return ErrorText::
            tr("%1 belongs to another cluster and is not used%2. Remove it from the list of hosts.")
                .arg(where, because);
    case Code::Unidentified:
        return ErrorText::tr("%1 does not report a cluster ID and is not used%2. Check that the "
                             "address is a client URL of this cluster.")
            .arg(where, because);
    case Code::Protocol:
        if (httpStatus == 400 && detail.contains("HTTPS"_L1)) // Go and nginx say so
            return ErrorText::tr("%1 requires https%2. Write https:// before the host.")
                .arg(where, because);
        if (httpStatus == 401) {
            return ErrorText::tr("A proxy or web server at %1 requires authentication%2. Put its "
                                 "user:password@ before the host, or check them. They are sent "
                                 "only if it asks for Basic authentication.")
                .arg(where, because);
        }
        if (httpStatus >= 300) {
            return ErrorText::tr(
                       "%1 is a web server or a proxy, not etcd%2. Check that the address is a "
                       "client URL, or set path= for a reverse proxy.")
                .arg(where, because);
        }
        return ErrorText::tr(
                   "Unexpected response from %1%2. Check that the address is an etcd client URL.")
            .arg(where, because);
    }
    Q_UNREACHABLE();
}

} // namespace EtcdRegistry
