// SPDX-License-Identifier: MIT
#include "keys/keyspacev3.h"

#include "etcd/answer.h"
#include "etcd/callsv3.h"
#include "etcd/entriesv3.h"
#include "etcd/etcderror.h"
#include "etcd/gatewayjson.h"
#include "etcd/keyranges.h"
#include "etcd/listingv3.h"
#include "keys/pagerv3.h"

#include <QCoreApplication>
#include <QVersionNumber>

namespace EtcdRegistry {

namespace V3 = ApiV3;
using GatewayJson::bytesOf;

// Fields of the v3 API that only this file uses
constexpr Field rangeCountOnly{9, "count_only"};
constexpr Field keyValueVersion{4, "version"};
constexpr Field compareRangeEnd{64, "range_end"};
constexpr Field txnDeleteResponse{3, "response_delete_range"};

KeyspaceV3::KeyspaceV3(Connection &first)
    : Keyspace(Api::V3, first)
{}

std::unique_ptr<KeyPager> KeyspaceV3::list(const QString &prefix, KeyPager::Mode mode)
{
    return std::make_unique<PagerV3>(*this, prefix, mode);
}

QFuture<Result<HttpReply>> KeyspaceV3::read(const V3::Method &method, const Message &message,
                                            bool hasFallback)
{
    return m_connection.withStore<HttpReply>([=, this] {
        HttpRequest request = m_connection.calls()->requestOf(method, message);
        request.effect = Effect::Read;
        request.large = true;
        request.hasFallback = hasFallback;
        return m_connection.calls()->call(request);
    });
}

QFuture<Result<Listing>> KeyspaceV3::range(const KeyRange &range, const Message &options)
{
    Message message{{V3::Range::key, range.begin}, options};
    if (!range.end.isEmpty()) // by gRPC, an empty end means all further keys
        message.append({V3::Range::end, range.end});
    const auto decode = [this](const Result<HttpReply> &reply) {
        return m_decoders.run([reply]() -> Result<Listing> {
            bool more = false;
            return reply ? ListingV3::decodePage(*reply, &more) : reply.error();
        });
    };
    const auto readLocally = [this, message, decode](const Result<Listing> &agreed) {
        const bool lacksLeader = !agreed
                                 && (agreed.error().code == Error::Code::NoLeader
                                     || agreed.error().code == Error::Code::Unavailable);
        if (!lacksLeader || !m_connection.calls())
            return ready(agreed);
        HttpRequest request =
            m_connection.calls()->requestOf(V3::range, {message, {V3::Range::serializable, true}});
        request.header.clear(); // it asks for a leader
        request.large = true;
        return m_connection.calls()->call(request) | then(this, decode)
               | then(this, [agreed](const Result<Listing> &local) {
                     if (!local)
                         return agreed;
                     Listing stale = *local;
                     stale.noLeader = agreed.error();
                     return Result<Listing>(stale);
                 });
    };
    return read(V3::range, message, true) | then(this, decode) | then(this, readLocally);
}

QFuture<QList<KeyRange>> KeyspaceV3::readableIn(const KeyRange &range)
{
    return m_connection.store().readable()
           | then(this, [this, range](const Result<QList<KeyRange>> &reported) {
                 QList<KeyRange> ranges = reported ? *reported : QList<KeyRange>();
                 if (ranges.isEmpty()) {
                     for (const QString &prefix : knownPrefixes()) {
                         if (!prefix.isEmpty())
                             ranges.append(rangeOf(prefix));
                     }
                 }
                 return intersected(ranges, range);
             });
}

QFuture<Result<qint64>> KeyspaceV3::count(const QString &prefix)
{
    const auto sum = [](const QList<Result<Listing>> &parts) -> Result<qint64> {
        qint64 total = 0;
        for (const Result<Listing> &part : parts) {
            if (!part && part.error().code != Error::Code::PermissionDenied)
                return part.error();
            total += part ? part->count : 0;
        }
        return total;
    };
    const auto countEach = [this, sum](const QList<KeyRange> &ranges) {
        QList<QFuture<Result<Listing>>> parts;
        for (const KeyRange &each : ranges)
            parts.append(range(each, {rangeCountOnly, true}));
        return whenAll(parts, this) | then(this, sum);
    };
    return range(rangeOf(prefix), {rangeCountOnly, true})
           | then(this, [this, prefix, sum, countEach](const Result<Listing> &whole) {
                 if (whole || whole.error().code != Error::Code::PermissionDenied)
                     return ready(sum({whole}));
                 return readableIn(rangeOf(prefix)) | then(this, countEach);
             });
}

QFuture<Result<std::optional<Entry>>> KeyspaceV3::get(const QString &key, qint64 revision)
{
    using Found = Result<std::optional<Entry>>;
    return range({bytesOf(key), {}}, {V3::Range::revision, revision})
           | then(this, [](const Result<Listing> &found) -> Found {
                 if (!found && !isCompacted(found.error()) && !isFutureRevision(found.error()))
                     return found.error();
                 return found && !found->entries.isEmpty() ? Found(found->entries.first())
                                                           : Found(std::nullopt);
             });
}

QFuture<qint64> KeyspaceV3::versionOf(const Entry &current)
{
    return read(V3::range, {{V3::Range::key, bytesOf(current.key)}, {V3::Range::keysOnly, true}})
           | then(this, [revision = current.modRevision](const Result<HttpReply> &reply) {
                 const Result<Answer> answer = Answer::of(reply);
                 const QList<Answer> found =
                     answer ? answer->messages(V3::Range::kvs) : QList<Answer>();
                 return !found.isEmpty()
                                && found.first().integer(V3::KeyValue::modRevision) == revision
                            ? found.first().integer(keyValueVersion)
                            : 0;
             });
}

QFuture<Result<QList<Entry>>> KeyspaceV3::getAll(const QStringList &keys)
{
    QList<Message> ranges;
    for (const QString &key : keys)
        ranges.append(Message{V3::Txn::range, Message{V3::Range::key, bytesOf(key)}});
    return read(V3::txn, {V3::Txn::success, ranges})
           | then(this, [this](const Result<HttpReply> &reply) {
                 return m_decoders.run([reply]() -> Result<QList<Entry>> {
                     if (const Result<Answer> answer = Answer::of(reply); !answer)
                         return answer.error();
                     QList<Entry> entries;
                     const Result<void> read = forEachEntryOfTxn(
                         *reply, [&](Entry &&entry) { entries.append(std::move(entry)); });
                     return read ? Result<QList<Entry>>(entries) : read.error();
                 });
             });
}

QFuture<Result<qint64>> KeyspaceV3::removePrefix(const QString &prefix, qint64 revision)
{
    const KeyRange keys = rangeOf(prefix);
    const Message isUnchanged{{V3::Compare::key, keys.begin},
                              {compareRangeEnd, keys.end},
                              {V3::Compare::target, V3::Compare::byModRevision},
                              {V3::Compare::result, V3::Compare::less},
                              {V3::Compare::modRevision, revision + 1}};
    const Message remove{V3::Txn::deleteRange, Message{{V3::DeleteRange::key, keys.begin},
                                                       {V3::DeleteRange::end, keys.end}}};
    const Message message{{V3::Txn::compare, QList{isUnchanged, V3::isAtLeast33(keys.begin)}},
                          {V3::Txn::success, QList{remove}}};
    const auto send = [this, message] {
        HttpRequest request = m_connection.calls()->requestOf(V3::txn, message);
        request.onlyHere = true;
        return m_connection.calls()->call(request);
    };
    return write<HttpReply>(send)
           | then(this, [this](const Result<HttpReply> &reply) -> Result<qint64> {
                 const Result<Answer> answer = Answer::of(reply);
                 if (!answer)
                     return answer.error();
                 const QList<Answer> responses = answer->messages(V3::Txn::responses);
                 const auto version = QVersionNumber::fromString(m_connection.cluster().version);
                 if (responses.isEmpty() && version.segmentCount() > 1
                     && version < QVersionNumber(3, 3))
                     return Error{.code = Error::Code::InvalidArgument,
                                  .detail = QCoreApplication::translate(
                                      "Error", "Deleting a prefix safely needs etcd 3.3 or later. "
                                               "Delete its keys one by one.")};
                 if (answer->integer(V3::Txn::succeeded) == 0 || responses.isEmpty())
                     return Error{.code = Error::Code::Conflict,
                                  .endpoint = reply->endpoint.toString()};
                 return responses.first()
                     .message(txnDeleteResponse)
                     .integer(V3::DeleteRange::deleted);
             });
}

} // namespace EtcdRegistry
