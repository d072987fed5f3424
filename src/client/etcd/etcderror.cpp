// SPDX-License-Identifier: MIT
#include "etcd/etcderror.h"

#include "base/plaintext.h"
#include "etcd/answer.h"
#include "etcd/apiv3.h"
#include "etcd/protobuf.h"
#include "http/grpc.h"
#include "http/http.h"

#include <QCoreApplication>
#include <QJsonDocument>
#include <QJsonObject>
#include <QLocale>

#include <algorithm>
#include <array>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

static Error::Code codeOfV2(int errorCode, bool anonymous)
{
    switch (errorCode) {
    case 100: // key not found
        return Error::Code::NotFound;
    case 101: // compare failed
    case 105: // key already exists
        return Error::Code::Conflict;
    case 110: // one code for no user, a wrong password and a missing right
        return anonymous ? Error::Code::LoginRequired : Error::Code::LoginRefused;
    case 300: // raft internal error
    case 301: // during leader election
        return Error::Code::Unavailable;
    default:
        return Error::Code::InvalidArgument;
    }
}

constexpr int outOfRangeCode = 11;

bool isCompacted(const Error &error)
{
    return error.etcdCode == outOfRangeCode && !isFutureRevision(error);
}

bool isFutureRevision(const Error &error)
{
    return error.etcdCode == outOfRangeCode && error.detail.contains(QLatin1StringView("future"));
}

bool isOversized(const Error &error)
{
    return error.code == Error::Code::Protocol && error.etcdCode == Grpc::resourceExhausted;
}

bool isOutdatedToken(const QString &message)
{
    return message.contains("revision of auth store is old"_L1)
           || message.contains("auth: revision in header is old"_L1);
}

/// etcd's gRPC proxy passes on a member's error with its text, but with the code Unknown.
static int originalGrpcCode(int code, const QString &message)
{
    static constexpr auto codes = std::to_array<std::pair<const char *, int>>({
        {"user name is empty", 3},
        {"authentication failed", 3},
        {"request is too large", 3},
        {"key not found", 3},
        {"key is not provided", 3},
        {"too many operations", 3},
        {"duplicate key", 3},
        {"requested lease not found", 5},
        {"permission denied", 7},
        {"mvcc: database space exceeded", 8},
        {"lease already exists", 9},
        {"authentication is not enabled", 9},
        {"user name not found", 9},
        {"role name not found", 9},
        {"mvcc: required revision", outOfRangeCode},
        {"too large lease TTL", outOfRangeCode},
        {"no leader", 14},
        {"rpc not supported for learner", 14},
        {"invalid auth token", 16},
    });
    constexpr int unknownCode = 2;
    for (const auto &[text, original] : codes) {
        if (code == unknownCode && message.contains(u"etcdserver: "_s + QLatin1StringView(text)))
            return original;
    }
    return code;
}

static Error::Code codeOfGrpc(int code, const QString &message)
{
    if (isOutdatedToken(message)) // with the code Unknown before 3.4.19 and 3.5.2
        return Error::Code::LoginRefused;
    switch (code) {
    case 3: // invalid argument, and whatever is wrong with a login
        if (message.contains("user name is empty"_L1))
            return Error::Code::LoginRequired;
        if (message.contains("authentication failed"_L1))
            return Error::Code::LoginRefused;
        if (message.contains("request is too large"_L1))
            return Error::Code::TooLarge;
        return Error::Code::InvalidArgument;
    case 5:
        return Error::Code::NotFound;
    case 7:
        return Error::Code::PermissionDenied;
    case 8: // resource exhausted
        if (message.contains("space exceeded"_L1))
            return Error::Code::OutOfSpace;
        return message.contains("larger than max"_L1) ? Error::Code::TooLarge
                                                      : Error::Code::Unavailable;
    case 9:
        return Error::Code::Conflict;
    case 16:
        return Error::Code::LoginRefused;
    case 14:
        if (message.contains("no leader"_L1))
            return Error::Code::NoLeader;
        if (message.contains("for learner"_L1)) // a learner serves little but its status
            return Error::Code::NotServed;
        return Error::Code::Unavailable;
    case 1: // canceled: not by us, so by a node that goes away
    case 2: // unknown: in practice a deadline that went by without a leader
    case 4:
    case 13: // internal: a connection between nodes that broke
        return Error::Code::Unavailable;
    default:
        return Error::Code::InvalidArgument;
    }
}

/// The code for an answer without an error code in its body. etcd answers in plain text if it does
/// not serve the API.
static Error::Code codeOfText(const HttpReply &reply)
{
    if (reply.status == 404 && reply.body.trimmed() == "404 page not found")
        return Error::Code::NotServed;
    return reply.status >= 500 ? Error::Code::Unavailable : Error::Code::Protocol;
}

/// How large a request was that is too large. What etcd counts has no base64 in it.
static void explainSize(Error &error, const HttpReply &reply)
{
    if (error.code == Error::Code::TooLarge && reply.requestSize > 0) {
        error.detail += QCoreApplication::translate("Error", "; request size: %1")
                            .arg(QLocale::c().formattedDataSize(reply.requestSize * 3 / 4));
    }
}

Error errorFromReply(const HttpReply &reply)
{
    Error error;
    error.httpStatus = reply.status;
    error.endpoint = reply.endpoint.toString();
    error.nameSpace = reply.nameSpace;
    if (reply.grpcStatus) {
        error.detail = quotable(QString::fromUtf8(reply.body));
        error.etcdCode = originalGrpcCode(*reply.grpcStatus, error.detail);
        if (error.etcdCode != *reply.grpcStatus)
            error.httpStatus = Grpc::httpStatus(error.etcdCode);
        error.code = codeOfGrpc(error.etcdCode, error.detail);
        explainSize(error, reply);
        return error;
    }

    QJsonObject body = QJsonDocument::fromJson(reply.body).object();
    if (body.value("error"_L1).isObject()) // the error line of a stream
        body = body.value("error"_L1).toObject();
    error.detail =
        quotable(body.value(body.contains("message"_L1) ? "message"_L1 : "error"_L1).toString());

    if (body.contains("errorCode"_L1)) {
        error.etcdCode = body.value("errorCode"_L1).toInt();
        error.code = codeOfV2(error.etcdCode, reply.anonymous);
        if (const QString cause = body.value("cause"_L1).toString(); !cause.isEmpty())
            error.detail += " ("_L1 + quotable(cause, 100) + ')'_L1;
    } else if (const QJsonValue code =
                   body.contains("code"_L1) ? body.value("code"_L1) : body.value("grpc_code"_L1);
               code.isDouble()) {
        error.etcdCode = code.toInt();
        error.code = codeOfGrpc(error.etcdCode, error.detail);
    } else {
        error.code = codeOfText(reply);
        if (error.detail.isEmpty())
            error.detail = quotable(QString::fromUtf8(reply.body.left(1000)));
        // Sent by the gateway where a client certificate has a common name and logins are on.
        if (error.detail.contains("CommonName of client"_L1))
            error.code = Error::Code::Tls;
    }
    explainSize(error, reply);
    if (reply.status >= 500 && error.code != Error::Code::NoLeader
        && error.code != Error::Code::NotServed && !isOutdatedToken(error.detail))
        error.code = Error::Code::Unavailable;
    return error;
}

// ---- whether an answer is etcd's

constexpr qsizetype beginning = 512; ///< of an answer's body, where v3 names the cluster

/// The first number after this name in the beginning of a JSON body; 0: there is none.
static quint64 numberAfter(QByteArrayView name, QByteArrayView body)
{
    const QByteArrayView head = body.first(std::min(body.size(), beginning));
    const qsizetype at = head.indexOf(name);
    if (at < 0)
        return 0;
    quint64 number = 0;
    for (const char c : head.sliced(at + name.size())) {
        if (c >= '0' && c <= '9')
            number = number * 10 + quint64(c - '0');
        else if (number != 0)
            break;
    }
    return number;
}

/// The verdict on a response that counts.
static NodeVerdict accepted(const HttpReply &reply)
{
    if (reply.grpcStatus) { // every message begins with a header
        ProtobufReader first(reply.body);
        if (reply.grpcStatus != 0 || !first.next() || first.number() != ApiV3::header.number)
            return {};
        const Answer header(first.bytes().toByteArray());
        return {{}, header.id(ApiV3::Header::clusterId), header.integer(ApiV3::Header::revision)};
    }
    if (reply.clusterId != 0) // v2
        return {{}, reply.clusterId};
    return {{},
            numberAfter(R"("cluster_id")", reply.body),
            qint64(numberAfter(R"("revision")", reply.body))};
}

/// Other services answer errors in JSON, too, and some have a grpc-gateway as etcd has. So it
/// counts what only etcd's errors have.
static bool isEtcdsError(const HttpRequest &request, const HttpReply &reply)
{
    if (request.path == "/version")
        return false; // which etcd never refuses
    QJsonObject body = QJsonDocument::fromJson(reply.body).object();
    if (request.path.startsWith("/v2/keys"))
        return body.value("errorCode"_L1).isDouble() && body.value("index"_L1).isDouble();
    if (request.path.startsWith("/v2/"))
        return body.contains("message"_L1) && reply.clusterId != 0;
    if (body.value("error"_L1).isObject())
        body = body.value("error"_L1).toObject();
    const QString message = body.value("message"_L1).toString(body.value("error"_L1).toString());
    return message.contains("etcdserver: "_L1) || message.startsWith("grpc: "_L1)
           || isOutdatedToken(message) || reply.body.startsWith("CommonName of client");
}

/// Looks only at the beginning of the body: the rest may be 40 MB, and is checked when it is
/// decoded.
static bool isEtcdsAnswer(const HttpRequest &request, const HttpReply &reply)
{
    const QByteArrayView body =
        QByteArrayView(reply.body).first(std::min(reply.body.size(), beginning)).trimmed();
    const auto has = [&](QByteArrayView name) { return body.contains(name); };
    if (!body.startsWith('{'))
        return false;
    if (request.path.startsWith("/v2/keys"))
        return has(R"("action")");
    if (request.path == "/version")
        return has(R"("etcdserver")");
    if (request.path.startsWith("/v2/"))
        return has(R"("members")");
    return has(R"("header")") || (has(R"("error")") && isEtcdsError(request, reply));
}

/// Whether another node may do better. etcd answers "too many requests" with 429.
static bool isFaultOfNode(const Error &error)
{
    return (error.httpStatus >= 500 && !isOutdatedToken(error.detail))
           || error.code == Error::Code::Unavailable;
}

NodeVerdict verdictOf(const HttpRequest &request, const HttpReply &reply)
{
    if (reply.grpcStatus) { // who answers gRPC, and not that there is no such method, is etcd
        const Error error = reply.status < 300 ? Error() : errorFromReply(reply);
        return isFaultOfNode(error) ? NodeVerdict{error} : accepted(reply);
    }
    if (reply.status < 300 && isEtcdsAnswer(request, reply))
        return accepted(reply);
    Error error = errorFromReply(reply);
    const bool cannotNow = isFaultOfNode(error);
    if (reply.status >= 300 && isEtcdsError(request, reply))
        return cannotNow ? NodeVerdict{error} : accepted(reply);
    // A proxy that hands on nothing but gRPC: there is no use in waiting.
    if (request.path == "/version" && reply.status == 502)
        error.code = Error::Code::NotServed;
    else if (!cannotNow && error.code != Error::Code::NotServed)
        error.code = Error::Code::Protocol;
    if (reply.status == 401 && !reply.asksForBasic)
        error.detail = QCoreApplication::translate("Error", "it offers no basic authentication");
    return {error};
}

/// Stricter than verdictOf(), which accepts any gRPC server's refusal.
static bool provesEtcd(const HttpRequest &request, const HttpReply &reply)
{
    if (reply.status < 300) {
        const NodeVerdict verdict = verdictOf(request, reply);
        const bool isVersion = request.path == "/version" && !reply.grpcStatus;
        return !verdict.failure && (verdict.clusterId != 0 || isVersion);
    }
    const Error error = errorFromReply(reply);
    // Some versions pass on the errors of etcd's package auth unchanged.
    return reply.clusterId != 0
           || (error.etcdCode != 0
               && (error.detail.contains("etcdserver: "_L1) || isOutdatedToken(error.detail)
                   || error.detail == "auth: user name is empty"_L1
                   || error.detail == "auth: permission denied"_L1));
}

bool maySpeakGrpcOnly(const Error &error)
{
    // To Qt, a port that ends HTTP/1.1 after the handshake looks like one that refuses a
    // certificate.
    return error.code == Error::Code::Unreachable || error.code == Error::Code::NotServed
           || error.code == Error::Code::Tls || error.code == Error::Code::Protocol
           || error.httpStatus == 502;
}

Classifier etcdClassifier()
{
    return {.verdictOf = &verdictOf,
            .errorOf = &errorFromReply,
            .provesEtcd = &provesEtcd,
            .grpcProbe = ApiV3::status.grpc};
}

} // namespace EtcdRegistry
