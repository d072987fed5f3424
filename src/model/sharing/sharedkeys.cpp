// SPDX-License-Identifier: MIT
#include "model/sharing/sharedkeys.h"

#include "cluster/pastbudget.h"
#include "etcd/answer.h"
#include "etcd/entriesv3.h"
#include "etcd/etcderror.h"
#include "etcd/gatewayjson.h"
#include "etcd/keyranges.h"
#include "etcd/keysapi.h"
#include "etcd/rangesv3.h"

namespace EtcdRegistry {

using namespace Qt::StringLiterals;
using SharedEntries = Result<QList<Entry>>;

static ConnectionString forSharedKeys(ConnectionString text, SharedKeys::Access access)
{
    text.api = Api::V3;
    text.layout = ConnectionString().layout;
    text.root.clear();
    text.nameSpace.clear();
    text.readOnly |= access == SharedKeys::Access::Read;
    return text;
}

static Message hasVersion(const QString &key, bool exists)
{
    return {{ApiV3::Compare::key, GatewayJson::bytesOf(key)},
            {ApiV3::Compare::target, ApiV3::Compare::byVersion},
            {ApiV3::Compare::result, exists ? ApiV3::Compare::greater : 0},
            {ApiV3::Compare::version, qint64(0)}};
}

SharedKeys::SharedKeys(Connection &first, Access access)
    : m_connection(forSharedKeys(first.text(), access), first)
{}

QString SharedKeys::lockKey()
{
    return sharedHistoryPrefix + u"lock"_s; // under another name, 1.4.0 takes it for a service
}

quint64 SharedKeys::clusterId()
{
    return m_connection.transport().pool().clusterId();
}

/// A range that may not be read is left out, unless it is the only one.
QFuture<SharedEntries> SharedKeys::listRanges(const QList<KeyRange> &ranges)
{
    QList<QFuture<Result<Listing>>> listings;
    for (const KeyRange &range : ranges)
        listings += readKeys(*m_connection.calls(), range, maxKeys, 0);
    return whenAll(listings, this) | then(this, [](const QList<Result<Listing>> &all) {
               QList<Entry> keys;
               for (const Result<Listing> &each : all) {
                   if (!each && (!isAccessError(each.error()) || all.size() == 1))
                       return SharedEntries(each.error());
                   keys += each ? each->entries : QList<Entry>();
               }
               keys.removeIf([](const Entry &each) { return each.key == lockKey(); });
               std::ranges::sort(keys, {}, &Entry::key);
               return SharedEntries(keys.mid(0, maxKeys));
           });
}

QFuture<SharedEntries> SharedKeys::list(const QList<RegistryId> &registries)
{
    const KeyRange all = rangeOf(sharedHistoryPrefix);
    const auto listReadable = [this, all, registries](const Result<QList<KeyRange>> &reported) {
        QList<KeyRange> ranges = reported ? *reported : QList<KeyRange>();
        for (const RegistryId each : ranges.isEmpty() ? registries : QList<RegistryId>())
            ranges += rangeOf(sharedPrefixOf(each));
        return listRanges(intersected(ranges, all));
    };
    return m_connection.withStore<QList<Entry>>([this, all] { return listRanges({all}); })
           | then(this, [this, listReadable, registries](const SharedEntries &keys) {
                 if (keys || keys.error().code != Error::Code::PermissionDenied
                     || registries.isEmpty() || !m_connection.calls())
                     return ready(keys);
                 return store().readable() | then(this, listReadable);
             });
}

QFuture<SharedEntries> SharedKeys::fetch(const QStringList &keys)
{
    return fetchRest(keys, {}, 0);
}

QFuture<SharedEntries> SharedKeys::fetchRest(QStringList keys, QList<Entry> fetched, qint64 bytes)
{
    constexpr qsizetype keysPerRequest = 24; // etcd allows 1.5 MiB for each
    if (keys.isEmpty() || bytes > maxFetchedBytes)
        return ready(SharedEntries(fetched));
    QList<Message> ranges;
    while (!keys.isEmpty() && ranges.size() < keysPerRequest)
        ranges += Message(ApiV3::Txn::range,
                          Message(ApiV3::Range::key, GatewayJson::bytesOf(keys.takeLast())));
    HttpRequest request =
        m_connection.calls()->requestOf(ApiV3::txn, {ApiV3::Txn::success, ranges});
    request.effect = Effect::Read;
    request.large = true;
    const auto take = [=, this](const Result<HttpReply> &reply) mutable {
        if (const Result<Answer> answer = Answer::of(reply); !answer)
            return ready(SharedEntries(answer.error()));
        const Result<void> read = forEachEntryOfTxn(*reply, [&](Entry &&entry) {
            bytes += entry.value.size();
            fetched.append(std::move(entry));
        });
        return read ? fetchRest(keys, fetched, bytes) : ready(SharedEntries(read.error()));
    };
    return m_connection.calls()->call(request) | then(this, take);
}

QFuture<Result<qint64>> SharedKeys::compaction()
{
    return m_connection.pastBudget().keptRevisions(lockKey().toUtf8())
           | then(this, [](const Result<Backlog> &kept) {
                 return kept ? Result<qint64>(kept->oldest) : kept.error();
             });
}

QFuture<Result<bool>> SharedKeys::needsLoginInV2(const QString &prefix)
{
    // etcd takes a request without a password for one of the client certificate's user.
    const bool hasCertificate = !m_connection.text().certFile.isEmpty();
    const HttpRequest request{.path = hasCertificate ? "/v2/auth/enable"_ba
                                                     : KeysApi::keyPath(prefix + u"_"_s),
                              .effect = Effect::Read,
                              .withLogin = false};
    return m_connection.transport().send(request)
           | then(this, [hasCertificate](const Result<HttpReply> &reply) -> Result<bool> {
                 if (!reply)
                     return isAccessError(reply.error()) ? Result<bool>(true) : reply.error();
                 return hasCertificate ? !reply->body.contains("false")
                                       : reply->status != 200 && reply->status != 404;
             });
}

QFuture<Result<bool>> SharedKeys::wouldExpose(const QString &prefix)
{
    const ConnectionString &text = m_connection.text();
    if (text.user.isEmpty() && text.certFile.isEmpty())
        return ready(Result<bool>(false));
    HttpRequest request =
        m_connection.calls()->requestOf(ApiV3::userGet, {ApiV3::Auth::name, u"root"_s});
    request.withLogin = false;
    return m_connection.transport().send(request)
           | then(this, [this, prefix](const Result<HttpReply> &reply) {
                 const Result<Answer> user = Answer::of(reply);
                 if (!user && user.error().retryable())
                     return ready(Result<bool>(user.error()));
                 return !user && isAccessError(user.error()) ? ready(Result<bool>(false))
                                                             : needsLoginInV2(prefix);
             });
}

QFuture<Result<void>> SharedKeys::write(SharedWrite write, const Entry &lock, const QString &anchor)
{
    constexpr qsizetype maxOperations = 120; // etcd's default limits are 128 and 1.5 MiB
    constexpr qsizetype maxRequestBytes = 1 << 20;
    if (write.isEmpty())
        return ready(Result<void>());
    // A restored cluster reuses revisions, and before 3.3 etcd takes any lease for equal.
    QList<Message> conditions{Message{{ApiV3::Compare::key, lockKey().toUtf8()},
                                      {ApiV3::Compare::target, ApiV3::Compare::byLease},
                                      {ApiV3::Compare::lease, lock.lease}},
                              Message{{ApiV3::Compare::key, lockKey().toUtf8()},
                                      {ApiV3::Compare::target, ApiV3::Compare::byModRevision},
                                      {ApiV3::Compare::modRevision, lock.modRevision}}};
    // A restored snapshot can have our lock, but then lacks what we wrote last.
    if (!anchor.isEmpty())
        conditions += hasVersion(anchor, true);
    QList<Message> operations;
    while (!write.deletions.isEmpty() && operations.size() < maxOperations) {
        const KeyRange range = write.deletions.takeFirst();
        operations +=
            Message(ApiV3::Txn::deleteRange, Message{{ApiV3::DeleteRange::key, range.begin},
                                                     {ApiV3::DeleteRange::end, range.end}});
    }
    QString last;
    for (qsizetype bytes = 0; !write.puts.isEmpty() && operations.size() < maxOperations;) {
        if ((bytes += write.puts.constFirst().value.size()) > maxRequestBytes)
            break;
        const Entry put = write.puts.takeFirst();
        operations +=
            Message(ApiV3::Txn::put, Message{{ApiV3::Put::key, GatewayJson::bytesOf(put.key)},
                                             {ApiV3::Put::value, put.value}});
        last = put.key;
    }
    // So that a request which is sent again writes nothing
    if (!last.isEmpty())
        conditions += hasVersion(last, false);
    HttpRequest request = m_connection.calls()->requestOf(
        ApiV3::txn, {{ApiV3::Txn::compare, conditions}, {ApiV3::Txn::success, operations}});
    request.onlyHere = true;
    request.large = true;
    return m_connection.calls()->call(request)
           | then(this, [=, this](const Result<HttpReply> &reply) {
                 const Result<Answer> answer = Answer::of(reply);
                 if (answer && answer->integer(ApiV3::Txn::succeeded) != 0)
                     return this->write(write, lock, last);
                 return ready(
                     Result<void>(answer ? Error{.code = Error::Code::Conflict} : answer.error()));
             });
}

bool isAccessError(const Error &error)
{
    using enum Error::Code;
    return error.code == PermissionDenied || error.code == LoginRequired
           || error.code == LoginRefused;
}

qint64 clockAheadOf(const QList<Node> &nodes, qint64 known)
{
    constexpr qint64 tolerance = 5000;
    QList<qint64> offsets;
    for (const Node &node : nodes) {
        if (node.reachable && node.clockAhead)
            offsets += node.clockAhead->count();
    }
    std::ranges::sort(offsets);
    const qint64 median = offsets.value(offsets.size() / 2, known);
    return std::abs(median) < tolerance ? 0 : std::abs(median - known) < tolerance ? known : median;
}

} // namespace EtcdRegistry
