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
#include "model/sharing/answerformat.h"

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

bool SharedListing::hasHistoryOf(RegistryId registry) const
{
    const QString prefix = sharedPrefixOf(registry);
    const auto first = std::ranges::lower_bound(segments, prefix, {}, &Entry::key);
    return first != segments.end() && first->key.startsWith(prefix);
}

QMap<RegistryId, QStringList> SharedListing::segmentKeys() const
{
    QMap<RegistryId, QStringList> keys;
    for (const Entry &each : segments)
        keys[registryOfSegment(each.key)] += each.key;
    keys.remove({});
    return keys;
}

/// That of a registry's segments, or of all answers.
static QString sharedFolderOf(const QString &key)
{
    const qsizetype slash = key.indexOf(u'/', sharedHistoryPrefix.size());
    return slash < 0 ? key : key.first(slash + 1);
}

/// Too many keys in one folder must not hide those of another.
QFuture<Result<SharedListing>> SharedKeys::listRest(const KeyRange &range, SharedListing listed,
                                                    int pagesLeft)
{
    return readKeys(*m_connection.calls(), range, maxKeys, 0)
           | then(this, [=, this](const Result<Listing> &page) mutable {
                 if (!page)
                     return ready(Result<SharedListing>(page.error()));
                 QList<Entry> entries = page->entries;
                 std::ranges::sort(entries, {}, &Entry::key);
                 KeyRange rest;
                 if (page->count > entries.size() && !entries.isEmpty()) {
                     const QString folder = sharedFolderOf(entries.constLast().key);
                     const bool isCut =
                         pagesLeft == 1 || entries.constFirst().key.startsWith(folder);
                     if (isCut)
                         listed.truncated += folder;
                     else
                         entries.removeIf(
                             [&folder](const Entry &each) { return each.key.startsWith(folder); });
                     rest = {isCut ? rangeOf(folder).end : rangeOf(folder).begin, range.end};
                 }
                 for (const Entry &each : std::as_const(entries)) {
                     if (each.key != lockKey())
                         (each.key.startsWith(answersPrefix) ? listed.answers : listed.segments) +=
                             each;
                 }
                 return pagesLeft > 1 && rest.begin < rest.end
                            ? listRest(rest, listed, pagesLeft - 1)
                            : ready(Result<SharedListing>(listed));
             });
}

/// A range that may not be read is left out, unless it is the only one.
QFuture<Result<SharedListing>> SharedKeys::listRanges(const QList<KeyRange> &ranges)
{
    constexpr int maxPages = 8;
    QList<QFuture<Result<SharedListing>>> listings;
    for (const KeyRange &range : ranges)
        listings += listRest(range, {.ranges = {range}}, maxPages);
    const auto join = [](const QList<Result<SharedListing>> &all) -> Result<SharedListing> {
        SharedListing joined; // sorted, as the ranges are
        for (const Result<SharedListing> &each : all) {
            if (!each && (!isAccessError(each.error()) || all.size() == 1))
                return each.error();
            if (!each)
                continue;
            joined.segments += each->segments;
            joined.answers += each->answers;
            joined.ranges += each->ranges;
            joined.truncated += each->truncated;
        }
        return joined;
    };
    return whenAll(listings, this) | then(this, join);
}

QFuture<Result<SharedListing>> SharedKeys::list(const QList<RegistryId> &registries)
{
    const KeyRange all = rangeOf(sharedHistoryPrefix);
    const auto listReadable = [this, all, registries](const Result<QList<KeyRange>> &reported) {
        QList<KeyRange> ranges = reported ? *reported : QList<KeyRange>();
        for (const RegistryId each : ranges.isEmpty() ? registries : QList<RegistryId>())
            ranges += {rangeOf(sharedPrefixOf(each)), rangeOf(answersPrefixOf(each))};
        return listRanges(intersected(ranges, all));
    };
    return m_connection.withStore<SharedListing>([this, all] { return listRanges({all}); })
           | then(this, [this, listReadable, registries](const Result<SharedListing> &keys) {
                 if (keys || keys.error().code != Error::Code::PermissionDenied
                     || registries.isEmpty() || !m_connection.calls())
                     return ready(keys);
                 return store().readable() | then(this, listReadable);
             });
}

QFuture<Result<std::optional<Entry>>> SharedKeys::find(const QString &key)
{
    return m_connection.withStore<std::optional<Entry>>([this, key] { return store().find(key); });
}

struct SharedKeys::Fetch
{
    QStringList keys{}; ///< the next is the last
    QList<Entry> fetched{};
    QHash<QString, qint64> bytesByFolder{};
    qint64 bytes = 0;
};

QFuture<SharedEntries> SharedKeys::fetch(const QStringList &keys)
{
    QHash<QString, qsizetype> counts;
    for (const QString &key : keys)
        ++counts[sharedFolderOf(key)];
    const auto fetch = std::make_shared<Fetch>(Fetch{.keys = keys});
    std::ranges::stable_sort(fetch->keys, std::greater(), [&counts](const QString &key) {
        return counts.value(sharedFolderOf(key));
    });
    return fetchRest(fetch);
}

QFuture<SharedEntries> SharedKeys::fetchRest(const std::shared_ptr<Fetch> &fetch)
{
    constexpr qsizetype keysPerRequest = 24; // etcd allows 1.5 MiB for each
    QList<Message> ranges;
    while (!fetch->keys.isEmpty() && ranges.size() < keysPerRequest) {
        if (const QString key = fetch->keys.takeLast();
            fetch->bytesByFolder.value(sharedFolderOf(key)) <= maxFetchedBytes)
            ranges +=
                Message(ApiV3::Txn::range, Message(ApiV3::Range::key, GatewayJson::bytesOf(key)));
    }
    if (ranges.isEmpty() || fetch->bytes > maxRegistryBudgets * maxFetchedBytes)
        return ready(SharedEntries(fetch->fetched));
    HttpRequest request =
        m_connection.calls()->requestOf(ApiV3::txn, {ApiV3::Txn::success, ranges});
    request.effect = Effect::Read;
    request.large = true;
    const auto take = [this, fetch](const Result<HttpReply> &reply) {
        if (const Result<Answer> answer = Answer::of(reply); !answer)
            return ready(SharedEntries(answer.error()));
        const Result<void> read = forEachEntryOfTxn(*reply, [&fetch](Entry &&entry) {
            fetch->bytes += entry.value.size();
            fetch->bytesByFolder[sharedFolderOf(entry.key)] += entry.value.size();
            fetch->fetched.append(std::move(entry));
        });
        return read ? fetchRest(fetch) : ready(SharedEntries(read.error()));
    };
    return m_connection.calls()->call(request) | then(this, take);
}

QFuture<SharedEntries> SharedKeys::fetchAnswers(const QList<Entry> &listed,
                                                const QSet<QString> &wanted)
{
    constexpr int keysPerRequest = 250; // of maxAnswerBytes each, they fit an ordinary response
    QList<QFuture<Result<Listing>>> pages;
    for (qsizetype first = 0; first < listed.size(); ++first) {
        if (!wanted.contains(listed[first].key))
            continue;
        // A user may be allowed to read the answers of only some registries.
        const QString prefix = answersPrefixOf(registryOfAnswer(listed[first].key));
        qsizetype last = first;
        for (qsizetype i = first; i < std::min(first + keysPerRequest, listed.size())
                                  && listed[i].key.startsWith(prefix);
             ++i)
            last = wanted.contains(listed[i].key) ? i : last;
        pages +=
            store().peek(GatewayJson::bytesOf(listed[first].key),
                         GatewayJson::bytesOf(listed[last].key) + '\0', 2 * keysPerRequest, true);
        first = last;
    }
    return whenAll(pages, this) | then(this, [](const QList<Result<Listing>> &all) {
               QList<Entry> entries;
               for (const Result<Listing> &each : all) {
                   if (!each)
                       return SharedEntries(each.error());
                   entries += each->entries;
               }
               return SharedEntries(entries);
           });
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

QFuture<Result<void>> SharedKeys::write(SharedWrite write, const Entry &lock, const QString &anchor,
                                        qsizetype requestBytes)
{
    constexpr qsizetype maxOperations = 120; // etcd's default limit is 128
    constexpr qsizetype operationOverhead = 32;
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
    qsizetype bytes = 2048; // for the conditions
    const auto takeRoom = [&](qsizetype size) {
        return operations.size() < maxOperations
               && (bytes += size + operationOverhead) <= requestBytes;
    };
    while (!write.deletions.isEmpty()
           && takeRoom(write.deletions.constFirst().begin.size()
                       + write.deletions.constFirst().end.size())) {
        const KeyRange range = write.deletions.takeFirst();
        operations +=
            Message(ApiV3::Txn::deleteRange, Message{{ApiV3::DeleteRange::key, range.begin},
                                                     {ApiV3::DeleteRange::end, range.end}});
    }
    QString last;
    while (write.deletions.isEmpty() && !write.puts.isEmpty()
           && takeRoom(write.puts.constFirst().key.size() + write.puts.constFirst().value.size())) {
        const Entry put = write.puts.takeFirst();
        operations +=
            Message(ApiV3::Txn::put, Message{{ApiV3::Put::key, GatewayJson::bytesOf(put.key)},
                                             {ApiV3::Put::value, put.value}});
        last = put.key;
    }
    if (operations.isEmpty())
        return ready(Result<void>(Error{.code = Error::Code::TooLarge}));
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
                     return this->write(write, lock, last, requestBytes);
                 return ready(
                     Result<void>(answer ? Error{.code = Error::Code::Conflict} : answer.error()));
             });
}

QSet<RegistryId> oversizedIn(const QList<Entry> &segments)
{
    QHash<QString, qint64> bytes;
    QSet<RegistryId> oversized;
    for (const Entry &each : segments) {
        if ((bytes[sharedFolderOf(each.key)] += each.value.size()) > SharedKeys::maxFetchedBytes)
            oversized += registryOfSegment(each.key);
    }
    return oversized;
}

Error sharingProblem(const QString &sentences)
{
    return {.code = Error::Code::InvalidArgument, .detail = sentences};
}

bool isAccessError(const Error &error)
{
    using enum Error::Code;
    return error.code == PermissionDenied || error.code == LoginRequired
           || error.code == LoginRefused;
}

bool hasClock(const QList<Node> &nodes)
{
    return std::ranges::any_of(nodes, [](const Node &each) { return each.clockAhead.has_value(); });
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
