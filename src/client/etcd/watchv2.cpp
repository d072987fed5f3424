// SPDX-License-Identifier: MIT
#include "etcd/watchv2.h"

#include "base/json.h"
#include "etcd/etcderror.h"
#include "etcd/keysapi.h"
#include "http/http.h"

#include <QCoreApplication>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

WatchV2::WatchV2(std::unique_ptr<Stream> stream)
    : m_stream(std::move(stream))
{
    connect(m_stream.get(), &Stream::opened, this, [this] { Q_EMIT opened(0); });
    connect(m_stream.get(), &Stream::received, this, &WatchV2::read);
    connect(m_stream.get(), &Stream::ended, this, [this](const Error &error) { end(error); });
}

void WatchV2::read(const QByteArray &bytes)
{
    m_lines.append(bytes);
    QList<Event> told;
    while (const auto line = m_lines.takeLine()) {
        if (line->trimmed().isEmpty())
            continue;
        Result<Event> event = decode(*line);
        if (!event) {
            if (!told.isEmpty())
                Q_EMIT events(told, told.last().entry.modRevision);
            return end(event.error());
        }
        told.append(*std::move(event));
    }
    if (!told.isEmpty())
        Q_EMIT events(told, told.last().entry.modRevision);
    if (m_lines.isTooLong())
        end({.code = Error::Code::Protocol, .detail = tr("a watch event is too large")});
}

void WatchV2::end(Error error)
{
    if (std::exchange(m_ended, true))
        return;
    error.endpoint = endpoint().toString();
    Q_EMIT ended({WatchEnd::reasonOf(error), error});
}

Result<Event> WatchV2::decode(const QByteArray &line)
{
    Event event;
    const KeysApi::SystemTime now = KeysApi::systemNow();
    bool hasNode = false, isError = false;
    const auto read = Json::forEachObject(line, [&](const Json::Views &fields) {
        if (!std::exchange(hasNode, true)) { // "node" comes first, then "prevNode" and the event
            if (std::optional<Entry> entry = KeysApi::entryOf(fields, now)) {
                event.entry = *std::move(entry);
                return;
            }
            for (const auto &[name, value] : fields) {
                if (name == R"("key")")
                    event.entry.key = Json::text(value).mid(1);
                else if (name == R"("modifiedIndex")")
                    event.entry.modRevision = Json::integer(value);
                else if (name == R"("dir")")
                    event.directory = value == "true";
                else if (name == R"("errorCode")")
                    isError = true;
            }
            return;
        }
        for (const auto &[name, value] : fields) {
            if (name == R"("action")" && value == R"("expire")")
                event.kind = Event::Kind::Expire;
            else if (name == R"("action")"
                     && (value == R"("delete")" || value == R"("compareAndDelete")"))
                event.kind = Event::Kind::Delete;
        }
    });
    if (read && !isError && !event.entry.key.isEmpty())
        return event;
    if (isError)
        return errorFromReply({.status = 400, .body = line});
    return Error{.code = Error::Code::Protocol,
                 .detail = QCoreApplication::translate("Error", "invalid watch event")};
}

} // namespace EtcdRegistry
