// SPDX-License-Identifier: MIT
#pragma once

#include <QDebug>
#include <QString>

#include <optional>

namespace EtcdRegistry {

/// Why an operation failed. The members are for programs and logs, message() is for users. An error
/// never holds a password or a token; only Taken quotes a document.
struct Error
{
    enum class Code {
        InvalidArgument, ///< the request makes no sense; where `endpoint` is empty, `detail` is a
                         ///< whole sentence
        NotFound,        ///< no such key or lease
        Conflict,        ///< a compare failed, or the key exists already
        Taken,           ///< somebody else's registration is at the key: see Service::whenThere
        LoginRequired,   ///< the cluster wants a user, and the connection has none
        LoginRefused,    ///< wrong user or password
        PermissionDenied,
        Unreachable,  ///< no connection: refused, reset or unknown host
        Timeout,      ///< the node did not answer in time
        Unavailable,  ///< the node answers that it can't serve the request now
        NoLeader,     ///< the cluster has no leader, so most of its nodes are away
        Tls,          ///< certificate or handshake
        OutOfSpace,   ///< etcd's NOSPACE alarm is on
        TooLarge,     ///< the request is larger than etcd takes
        NotServed,    ///< the node does not serve the API that was asked for
        OtherCluster, ///< the node belongs to another cluster than the others
        Unidentified, ///< the node does not say to which cluster it belongs
        Protocol,     ///< the answer is not etcd's
        ReadOnly,     ///< the connection is to change nothing, so nothing was sent
    };

    Code code = Code::Protocol;
    int httpStatus = 0;  ///< 0: no HTTP answer
    int etcdCode = 0;    ///< v2 errorCode or gRPC code; 0: none
    QString endpoint{};  ///< "http://host:port" of the node asked; several are separated by commas
    QString detail{};    ///< the reason, in etcd's, Qt's or our own words
    QString nameSpace{}; ///< the connection's namespace; empty: the whole registry, or not known

    /// True if another node, or this one later, may carry out the request: it is fine in itself.
    bool retryable() const;
    /// True for a LoginRefused that is about a v3 token, and not about the password. Since 1.1.0.
    bool isTokenRejected() const;

    /// The reason in a few words: the detail, or else the HTTP status; without passwords.
    QString reason() const;
    /// One line in the user's language: what failed, on which node, and what to do about it.
    QString message() const;

    bool operator==(const Error &) const = default;
};

namespace DebugOutputPrivate {
QDebug print(QDebug debug, const Error &error);
QDebug print(QDebug debug, Error::Code code);
} // namespace DebugOutputPrivate

/// For qDebug(). The text is for people, and may change. Since 1.4.0.
/// These operators are templates, so that a program's own take precedence.
template <typename = void>
QDebug operator<<(QDebug debug, const Error &error)
{
    return DebugOutputPrivate::print(std::move(debug), error);
}
template <typename = void>
QDebug operator<<(QDebug debug, Error::Code code)
{
    return DebugOutputPrivate::print(std::move(debug), code);
}

} // namespace EtcdRegistry
