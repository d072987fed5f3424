// SPDX-License-Identifier: MIT
#include "etcd/storev3.h"

#include "base/continuation.h"
#include "base/json.h"
#include "base/ready.h"
#include "etcd/answer.h"
#include "etcd/apiv3.h"
#include "etcd/beatpolicy.h"
#include "etcd/entriesv3.h"
#include "etcd/etcderror.h"
#include "etcd/gatewayjson.h"
#include "etcd/keyranges.h"
#include "etcd/protobuf.h"
#include "etcd/watchv3.h"
#include "http/transport.h"

#include <QCoreApplication>
#include <QSet>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

using namespace GatewayJson;
namespace V3 = ApiV3;

StoreV3::StoreV3(Transport &transport, const QByteArray &path, const ConnectionString &connection,
                 QObject *parent)
    : Store(parent)
    , m_user(connection.user)
    , m_calls(transport, path, connection)
    , m_listing(m_calls)
    , m_writes(m_calls, *this)
{}

QFuture<Result<Listing>> StoreV3::list(const QString &prefix)
{
    return m_listing.list({rangeOf(prefix)});
}

QFuture<Result<Written>> StoreV3::put(const QString &key, const Kept &own, const Lease &lease,
                                      WhenThere whenThere)
{
    return m_writes.put(key, own, lease, whenThere);
}

QFuture<Result<bool>> StoreV3::removeOwn(const QString &key, const Kept &, const Lease &lease,
                                         WhenThere unseen)
{
    return m_writes.removeOwn(key, lease, unseen);
}

static qint64 termIn(const Answer &answer)
{
    return answer.message(V3::header).integer(V3::Header::raftTerm);
}

QFuture<Result<Lease>> StoreV3::grant(std::chrono::milliseconds ttl, const LeaseMark &mark)
{
    // With an ID of our own the grant is idempotent: a repeated one finds the lease that the first
    // made.
    const qint64 id = newLeaseId(mark);
    const auto seconds = std::chrono::ceil<std::chrono::seconds>(ttl);
    HttpRequest request = m_calls.requestOf(
        V3::leaseGrant, {{V3::Lease::grantTtl, qint64(seconds.count())}, {V3::Lease::grantId, id}});
    // What is written later names the lease, which no other cluster may have.
    request.onlyHere = true;
    return m_calls.call(request) | then(this, [this, id](const Result<HttpReply> &reply) {
               const Result<Answer> answer = Answer::of(reply);
               if (answer) {
                   const auto granted = ttlOf(answer->integer(V3::Lease::ttl));
                   return ready(granted.count() > 0
                                    ? Result<Lease>(Lease{id, granted, termIn(*answer)})
                                    : Result<Lease>(protocolError(*reply)));
               }
               if (answer.error().code != Error::Code::Conflict)
                   return ready(Result<Lease>(answer.error()));
               return timeToLive(id) | then(this, [id](const Result<LeaseTime> &time) {
                          return time ? Result<Lease>(Lease{id, time->granted, time->term})
                                      : time.error();
                      });
           });
}

void StoreV3::keepAlive(const Lease &lease, const QMap<QString, Kept> &, KeptAlive done)
{
    if (!m_nextRenewal.hasExpired())
        return replaceRenewal(lease, std::move(done));
    HttpRequest renewal = m_calls.requestOf(V3::leaseKeepAlive, {{V3::Lease::id, lease.id}});
    renewal.within = beatWithin(lease.ttl);
    // The proxy renews without our token, which recent versions refuse. After 5 s it responds with
    // the remaining TTL, as if it had succeeded.
    const bool mayBeDropped = m_isBehindProxy && m_calls.transport().hasAuthorization(Api::V3);
    if (mayBeDropped)
        renewal.within /= 2;
    m_calls.call(renewal)
        | then(this, [this, lease, mayBeDropped,
                      done = std::move(done)](const Result<HttpReply> &reply) {
              const Result<Answer> answer = Answer::of(reply);
              if (mayBeDropped
                  && (answer ? ttlOf(answer->integer(V3::Lease::ttl)) < lease.ttl
                             : answer.error().code == Error::Code::Timeout))
                  return replaceRenewal(lease, done);
              if (!answer)
                  return done(answer.error());
              if (answer->integer(V3::Lease::ttl) > 0)
                  return done(Renewal{.term = termIn(*answer), .sent = reply->sent});
              done(Error{.code = Error::Code::NotFound,
                         .endpoint = reply->endpoint.toString(),
                         .detail = QCoreApplication::translate("Error", "the lease has expired")});
          });
}

void StoreV3::replaceRenewal(const Lease &lease, KeptAlive done)
{
    timeToLive(lease.id)
        | then(this, [this, done = std::move(done)](const Result<LeaseTime> &time) {
              if (time && m_nextRenewal.hasExpired())
                  m_nextRenewal.setRemainingTime(std::chrono::minutes(5));
              done(time ? Result<Renewal>(Renewal{.term = time->term, .needsNewLease = true})
                        : time.error());
          });
}

/// Those of the keys that the answer to a timetolive request does not name as attached to the
/// lease. It may name 10,000, and comes with each beat.
static Result<QStringList> notNamed(const HttpReply &answer, const QStringList &keys)
{
    QSet<QByteArray> attached; // those of gRPC refer to the answer
    attached.reserve(keys.size());
    if (answer.grpcStatus) {
        ProtobufReader field(answer.body);
        while (field.next()) {
            if (field.number() == V3::Lease::attachedKeys.number)
                attached.insert(
                    QByteArray::fromRawData(field.bytes().data(), field.bytes().size()));
        }
        if (field.isBroken())
            return protocolError(answer);
    } else {
        const auto read =
            Json::forEachField(answer.body, [&](QByteArrayView name, QByteArrayView value) {
                if (name != R"("keys")")
                    return;
                const QList<QByteArray> texts = value.toByteArray().split('"');
                for (qsizetype i = 1; i < texts.size(); i += 2) // between quotes: without escapes
                    attached.insert(QByteArray::fromBase64(texts.at(i)));
            });
        if (!read)
            return protocolError(answer);
    }
    QStringList lost;
    for (const QString &key : keys) {
        if (!attached.contains(bytesOf(key)))
            lost.append(key);
    }
    return lost;
}

QFuture<Result<QStringList>> StoreV3::lost(const Lease &lease, const QStringList &keys)
{
    HttpRequest look = m_calls.requestOf(V3::leaseTimeToLive,
                                         {{V3::Lease::id, lease.id}, {V3::Lease::keys, true}});
    look.within = beatWithin(lease.ttl) / 2;
    return m_calls.call(look)
           | then(this, [keys](const Result<HttpReply> &reply) -> Result<QStringList> {
                 if (!reply)
                     return reply.error();
                 return reply->status < 300 ? notNamed(*reply, keys) : errorFromReply(*reply);
             });
}

QFuture<Result<std::optional<Entry>>> StoreV3::find(const QString &key, qint64 revision)
{
    using Found = Result<std::optional<Entry>>;
    const Message range{{V3::Range::key, bytesOf(key)}, {V3::Range::revision, revision}};
    return m_calls.call(m_calls.requestOf(V3::range, range))
           | then(this, [](const Result<HttpReply> &reply) -> Found {
                 bool hasMore = false;
                 const Result<Listing> found =
                     reply ? ListingV3::decodePage(*reply, &hasMore) : reply.error();
                 if (!found)
                     return found.error();
                 return found->entries.isEmpty() ? Found(std::nullopt)
                                                 : Found(found->entries.constFirst());
             });
}

QFuture<Result<std::optional<Entry>>> StoreV3::remove(const Entry &seen)
{
    const QByteArray key = bytesOf(seen.key);
    const Message isAsSeen{{V3::Compare::key, key},
                           {V3::Compare::target, V3::Compare::byModRevision},
                           {V3::Compare::modRevision, seen.modRevision}};
    const Message remove{{V3::Txn::deleteRange, Message{{V3::DeleteRange::key, key}}}};
    const Message look{
        {V3::Txn::range, Message{{V3::Range::key, key}, {V3::Range::keysOnly, true}}}};
    HttpRequest request = m_calls.requestOf(V3::txn, {{V3::Txn::compare, QList{isAsSeen}},
                                                      {V3::Txn::success, QList{remove}},
                                                      {V3::Txn::failure, QList{look}}});
    request.onlyHere = true; // other writes name a lease, which another cluster does not have
    using Deleted = Result<std::optional<Entry>>;
    return m_calls.call(request) | then(this, [seen](const Result<HttpReply> &reply) -> Deleted {
               const Result<Answer> answer = Answer::of(reply);
               if (!answer)
                   return answer.error();
               if (answer->integer(V3::Txn::succeeded) > 0)
                   return std::optional(seen);
               bool isThere = false;
               const auto read =
                   forEachEntryOfTxn(*reply, [&isThere](const Entry &) { isThere = true; });
               if (!read)
                   return read.error();
               if (isThere)
                   return Error{.code = Error::Code::Conflict,
                                .endpoint = reply->endpoint.toString()};
               // A copy whose response was lost may have deleted it.
               return reply->uncertain ? std::optional(seen) : std::nullopt;
           });
}

QFuture<Result<void>> StoreV3::revoke(const Lease &lease)
{
    return m_calls.call(m_calls.requestOf(V3::leaseRevoke, {{V3::Lease::id, lease.id}}))
           | then(this, [](const Result<HttpReply> &reply) -> Result<void> {
                 const Result<Answer> answer = Answer::of(reply);
                 const bool gone = answer || answer.error().code == Error::Code::NotFound;
                 return gone ? Result<void>() : answer.error();
             });
}

static Error expiredLease(const HttpReply &reply)
{
    return {.code = Error::Code::NotFound,
            .endpoint = reply.endpoint.toString(),
            .detail = QCoreApplication::translate("Error", "the lease has expired")};
}

Result<LeaseTime> leaseTimeIn(const Result<HttpReply> &reply)
{
    const Result<Answer> answer = Answer::of(reply);
    if (!answer)
        return answer.error();
    const qint64 left = answer->integer(V3::Lease::ttl);
    const qint64 granted = answer->integer(V3::Lease::grantedTtl);
    if (left < 0 && granted <= 0) // with a granted TTL, it is overdue but not revoked
        return expiredLease(*reply);
    return LeaseTime{ttlOf(left), ttlOf(granted), termIn(*answer), reply->received,
                     reply->received - reply->sent};
}

Result<LeaseList> leaseListIn(const Result<HttpReply> &reply)
{
    const Result<Answer> answer = Answer::of(reply);
    if (!answer)
        return answer.error();
    const Answer header = answer->message(V3::header);
    return LeaseList{.ids = answer->ids(V3::Lease::leases, V3::Lease::id),
                     .member = header.id(V3::Header::memberId),
                     .term = header.integer(V3::Header::raftTerm)};
}

QFuture<Result<LeaseTime>> StoreV3::timeToLive(qint64 lease)
{
    return m_calls.call(m_calls.requestOf(V3::leaseTimeToLive, {{V3::Lease::id, lease}}))
           | then(this, [](const Result<HttpReply> &reply) -> Result<LeaseTime> {
                 const Result<LeaseTime> time = leaseTimeIn(reply);
                 return time && time->left.count() < 0 ? expiredLease(*reply) : time;
             });
}

/// Fails if the response is not from this cluster.
template <typename T>
QFuture<Result<T>> StoreV3::askMember(const QUrl &endpoint, const HttpRequest &request,
                                      Result<T> (*decode)(const Result<HttpReply> &))
{
    const auto check = [this, request, decode](const Result<HttpReply> &reply) {
        const auto objection =
            reply ? m_calls.transport().judge().objection(request, *reply) : std::nullopt;
        return objection && !objection->isDoubt ? Result<T>(objection->error) : decode(reply);
    };
    return m_calls.ask(endpoint, request) | then(this, check);
}

QFuture<Result<LeaseTime>> StoreV3::timeToLive(const QUrl &endpoint, qint64 lease)
{
    return askMember(endpoint, m_calls.requestOf(V3::leaseTimeToLive, {{V3::Lease::id, lease}}),
                     leaseTimeIn);
}

QFuture<Result<LeaseList>> StoreV3::leases(const QUrl &endpoint)
{
    HttpRequest request = m_calls.requestOf(V3::leaseLeases);
    request.large = true;
    return askMember(endpoint, request, leaseListIn);
}

std::unique_ptr<Watch> StoreV3::watch(const QUrl &endpoint, const QString &prefix, qint64 revision)
{
    return watch(endpoint, rangeOf(prefix), revision);
}

std::unique_ptr<Watch> StoreV3::watch(const QUrl &endpoint, const KeyRange &range, qint64 revision)
{
    // The gRPC proxy merges watches on the same range, and one that is still catching up then loses
    // the rest of its events.
    const bool mayBeMerged = revision > 0 && m_calls.transport().grpc().isTried(endpoint);
    // Without fragments, which would make catching up take 2.8 times as long (measured).
    Message create{{V3::Watch::key, range.begin},
                   {V3::Watch::end, mayBeMerged ? withUniqueEnd(range).end : range.end},
                   {V3::Watch::progressNotify, true}};
    if (revision > 0)
        create.append({V3::Watch::startRevision, revision});
    return std::make_unique<WatchV3>(m_calls.transport().stream(
        endpoint, m_calls.requestOf(V3::watch, {{V3::Watch::create, create}})));
}

QFuture<Result<void>> StoreV3::pulse(const QUrl &endpoint)
{
    // The node answers this by itself, but not without a leader: the header of every request asks
    // for one.
    return m_calls.transport().ask(endpoint, m_calls.requestOf(V3::memberList))
           | then(this, [](const Result<HttpReply> &reply) -> Result<void> {
                 if (!reply)
                     return reply.error();
                 return reply->status < 500 ? Result<void>() : errorFromReply(*reply);
             });
}

QFuture<Result<Fingerprint>> StoreV3::fingerprint(const QString &prefix, qint64)
{
    return fingerprint(rangeOf(prefix), std::nullopt);
}

QFuture<Result<Fingerprint>> StoreV3::fingerprint(const KeyRange &range,
                                                  std::optional<qint64> writtenSince)
{
    Message query{{V3::Range::key, range.begin}, {V3::Range::end, range.end}};
    if (writtenSince) {
        // min_mod_revision filters the entries, but the count is still that of all keys.
        query.append({{V3::Range::minModRevision, *writtenSince + 1},
                      {V3::Range::sortTarget, V3::Range::byModRevision},
                      {V3::Range::sortOrder, V3::Range::descend},
                      {V3::Range::keysOnly, true},
                      {V3::Range::limit, 1}});
    } else {
        query.append({V3::Range::countOnly, true});
    }
    return m_calls.call(m_calls.requestOf(V3::range, query))
           | then(this, [](const Result<HttpReply> &reply) -> Result<Fingerprint> {
                 const Result<Answer> answer = Answer::of(reply);
                 if (!answer)
                     return answer.error();
                 const QList<Answer> newest = answer->messages(V3::Range::kvs);
                 return Fingerprint{
                     .revision = answer->message(V3::header).integer(V3::Header::revision),
                     .count = answer->integer(V3::Range::count),
                     .newest =
                         newest.isEmpty() ? 0 : newest.first().integer(V3::KeyValue::modRevision),
                     .endpoint = reply->endpoint.toString(),
                     .observed = reply->received};
             });
}

QFuture<Result<Listing>> StoreV3::peek(const QByteArray &from, const QByteArray &end, int most,
                                       bool withValues)
{
    return m_calls.call(m_calls.requestOf(V3::range, {{V3::Range::key, from},
                                                      {V3::Range::end, end},
                                                      {V3::Range::limit, most},
                                                      {V3::Range::keysOnly, !withValues}}))
           | then(this, [](const Result<HttpReply> &reply) -> Result<Listing> {
                 bool more = false;
                 return reply ? ListingV3::decodePage(*reply, &more) : reply.error();
             });
}

QFuture<Result<QList<KeyRange>>> StoreV3::readable()
{
    using Ranges = Result<QList<KeyRange>>;
    const auto read = [](const QList<Result<HttpReply>> &roles) {
        QList<KeyRange> ranges;
        for (const auto &each : roles) {
            const Result<Answer> role = Answer::of(each);
            if (!role && role.error().retryable())
                return Ranges(role.error());
            if (!role)
                continue;
            const QList<Answer> permissions = role->messages(V3::Auth::permissions);
            for (const Answer &permission : permissions) {
                if (permission.integer(V3::Auth::kind) != V3::Auth::write
                    && permission.text(V3::Auth::kind) != "WRITE"_L1)
                    ranges.append(
                        {permission.bytes(V3::Auth::key), permission.bytes(V3::Auth::end)});
            }
        }
        return Ranges(ranges);
    };
    const QString self = m_user.isEmpty() ? m_calls.transport().route().commonName() : m_user;
    if (self.isEmpty())
        return m_calls.transport().later(Ranges(QList<KeyRange>()));
    return m_calls.call(m_calls.requestOf(V3::userGet, {{V3::Auth::name, self}}))
           | then(this, [this, read](const Result<HttpReply> &reply) {
                 const Result<Answer> user = Answer::of(reply);
                 if (!user)
                     return ready(Ranges(user.error()));
                 QList<QFuture<Result<HttpReply>>> roles;
                 const QStringList names = user->texts(V3::Auth::roles);
                 for (const QString &name : names)
                     roles.append(
                         m_calls.call(m_calls.requestOf(V3::roleGet, {{V3::Auth::role, name}})));
                 return roles.isEmpty() ? ready(Ranges(QList<KeyRange>()))
                                        : whenAll(roles, this) | then(this, read);
             });
}

QFuture<Result<void>> StoreV3::mayWrite(const QString &prefix)
{
    // etcd checks the rights for everything that a transaction might do. This one does nothing, as
    // no version is below zero.
    const QByteArray key = prefix.toUtf8() + "_etcd-registry-browser";
    const Message never{{V3::Compare::target, V3::Compare::byVersion},
                        {V3::Compare::result, V3::Compare::less},
                        {V3::Compare::key, key},
                        {V3::Compare::version, qint64(0)}};
    const Message put{{V3::Txn::put, Message{{V3::Put::key, key}}}};
    return m_calls.call(m_calls.requestOf(
               V3::txn, {{V3::Txn::compare, QList{never}}, {V3::Txn::success, QList{put}}}))
           | then(this, [](const Result<HttpReply> &reply) -> Result<void> {
                 const Result<Answer> answer = Answer::of(reply);
                 return answer ? Result<void>() : answer.error();
             });
}

} // namespace EtcdRegistry
