// SPDX-License-Identifier: MIT
#include "etcd/watchv3.h"

#include "base/json.h"
#include "base/plaintext.h"
#include "etcd/answer.h"
#include "etcd/apiv3.h"
#include "etcd/entriesv3.h"
#include "etcd/etcderror.h"
#include "etcd/gatewayjson.h"
#include "etcd/protobuf.h"
#include "http/transport.h"

#include <QCoreApplication>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;
using namespace GatewayJson;

namespace {

/// The code for the reason of a cancellation. etcd 3.4 says "permission denied" whatever is wrong
/// with the login; later versions say more.
Error::Code codeOfReason(const QString &reason)
{
    if (reason.isEmpty())
        return Error::Code::Unavailable;
    if (reason.contains("permission denied"_L1))
        return Error::Code::PermissionDenied;
    if (reason.contains("user name is empty"_L1))
        return Error::Code::LoginRequired;
    return reason.contains("auth"_L1) ? Error::Code::LoginRefused : Error::Code::InvalidArgument;
}

} // namespace

WatchV3::WatchV3(std::unique_ptr<Stream> stream)
    : m_stream(std::move(stream))
{
    connect(m_stream.get(), &Stream::received, this, &WatchV3::read);
    connect(m_stream.get(), &Stream::ended, this, [this](const Error &error) {
        // etcd 3.4 ends an error without a line feed. If the rest is only half a line, the stream's
        // own error tells more.
        const auto rest = decode(m_lines.takeRest());
        if (!m_ended && (rest || rest.error().code != Error::Code::Protocol))
            take(rest);
        end(error);
    });
}

void WatchV3::read(const QByteArray &bytes)
{
    if (m_stream->isGrpc()) {
        m_messages.append(bytes);
        while (const auto message = m_messages.takeMessage()) {
            take(decodeMessage(*message));
            if (m_ended)
                return;
        }
    } else {
        m_lines.append(bytes);
        while (const auto line = m_lines.takeLine()) {
            take(decode(*line));
            if (m_ended)
                return;
        }
    }
    if (!m_lines.isTooLong() && !m_messages.isBroken(LineSplitter::longestLine))
        return;
    // etcd sends up to 1,000 missed revisions at once, and any other node would send them again.
    if (m_created && !m_messages.isBroken(std::numeric_limits<qint64>::max())) {
        return end({.code = Error::Code::Unavailable,
                    .detail = tr("the missed events exceed %1 MiB")
                                  .arg(LineSplitter::longestLine / 1024 / 1024)},
                   WatchEnd::Reason::Compacted);
    }
    end({.code = Error::Code::Protocol,
         .detail = tr("a watch response is too large or malformed")});
}

void WatchV3::take(const Result<Line> &line)
{
    if (!line)
        return end(line.error());
    if (line->compactRevision > 0) {
        end({.code = Error::Code::NotFound,
             .detail =
                 tr("the history up to revision %1 was compacted").arg(line->compactRevision)},
            WatchEnd::Reason::Compacted, line->compactRevision);
        return;
    }
    if (line->canceled) {
        const QString &reason = line->cancelReason;
        return end({.code = codeOfReason(reason),
                    .detail = reason.isEmpty() ? tr("the node cancelled the watch") : reason});
    }
    if (const auto objection = m_stream->objectionTo(line->clusterId))
        return end(*objection);
    if (line->created && !std::exchange(m_created, true))
        Q_EMIT opened(line->revision);
    if (line->created)
        return;
    // While a watch catches up, the header tells the revision of the store, not of the events.
    const qint64 told =
        line->events.isEmpty() ? line->revision : line->events.last().entry.modRevision;
    Q_EMIT events(line->events, told);
}

void WatchV3::end(Error error, std::optional<WatchEnd::Reason> reason, qint64 compactRevision)
{
    if (std::exchange(m_ended, true))
        return;
    error.endpoint = endpoint().toString();
    Q_EMIT ended({reason.value_or(WatchEnd::reasonOf(error)), error, compactRevision});
}

Result<WatchV3::Line> WatchV3::decode(const QByteArray &line)
{
    Line result;
    bool isError = false;
    const auto read = Json::forEachObject(line, [&](const Json::Views &fields) {
        if (Entry entry = entryOf(fields); !entry.key.isEmpty()) {
            result.events.append({.entry = std::move(entry)});
            return;
        }
        for (const auto &[name, value] : fields) {
            if (name == R"("type")" && value == R"("DELETE")" && !result.events.isEmpty())
                result.events.last().kind = Event::Kind::Delete; // comes after its "kv"
            else if (name == R"("revision")")
                result.revision = Json::integer(value);
            else if (name == R"("cluster_id")")
                result.clusterId = Json::text(value).toULongLong();
            else if (name == R"("created")")
                result.created = value == "true";
            else if (name == R"("canceled")")
                result.canceled = value == "true";
            else if (name == R"("compact_revision")")
                result.compactRevision = Json::integer(value);
            else if (name == R"("cancel_reason")")
                result.cancelReason = quotable(Json::text(value));
            else if (name == R"("grpc_code")" || name == R"("code")")
                isError = true;
        }
    });
    if (read && result.clusterId != 0 && !isError)
        return result;
    if (read && isError)
        return errorFromReply({.status = 200, .body = line});
    return Error{.code = Error::Code::Protocol,
                 .detail = QCoreApplication::translate("Error", "invalid watch response")};
}

Result<WatchV3::Line> WatchV3::decodeMessage(const QByteArray &message)
{
    namespace V3 = ApiV3;
    Line result;
    bool isBroken = false;
    ProtobufReader field(message);
    while (field.next()) {
        if (field.number() == V3::header.number) {
            const Answer header(field.bytes().toByteArray());
            result.clusterId = header.id(V3::Header::clusterId);
            result.revision = header.integer(V3::Header::revision);
        } else if (field.number() == V3::Watch::created.number) {
            result.created = field.integer() != 0;
        } else if (field.number() == V3::Watch::canceled.number) {
            result.canceled = field.integer() != 0;
        } else if (field.number() == V3::Watch::compactRevision.number) {
            result.compactRevision = field.integer();
        } else if (field.number() == V3::Watch::cancelReason.number) {
            result.cancelReason = quotable(QString::fromUtf8(field.bytes()));
        } else if (field.number() == V3::Watch::events.number) {
            Event event;
            ProtobufReader part(field.bytes());
            while (part.next()) {
                if (part.number() == V3::Watch::eventType.number && part.integer() != 0)
                    event.kind = Event::Kind::Delete;
                else if (part.number() == V3::Watch::eventKv.number)
                    isBroken |= !readEntry(part.bytes(), event.entry);
            }
            isBroken |= part.isBroken() || event.entry.key.isEmpty();
            result.events.append(std::move(event));
        }
    }
    // The gRPC proxy makes up the responses to a refused or shared watch, without a cluster ID.
    // Their revision is the requested one, not the store's.
    if (result.clusterId == 0)
        result.revision = std::max<qint64>(result.revision - 1, 0);
    if (field.isBroken() || isBroken
        || (result.clusterId == 0 && !result.created && !result.canceled))
        return Error{.code = Error::Code::Protocol,
                     .detail = QCoreApplication::translate("Error", "invalid watch message")};
    return result;
}

} // namespace EtcdRegistry
