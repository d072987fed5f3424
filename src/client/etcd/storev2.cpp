// SPDX-License-Identifier: MIT
#include "etcd/storev2.h"

#include "base/continuation.h"
#include "base/json.h"
#include "base/parallel.h"
#include "base/ready.h"
#include "etcd/etcderror.h"
#include "etcd/keysapi.h"
#include "etcd/watchv2.h"
#include "http/transport.h"

#include <QCoreApplication>
#include <QStringBuilder>

#include <algorithm>
#include <atomic>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace EtcdRegistry {

using namespace KeysApi;

/// A key below the prefix that no client registers.
static QString unusedKey(const QString &prefix)
{
    return prefix + u"_etcd-registry-browser"_s;
}

/// Sets the entries' directoryLeft from the directories that the listing has.
static void lookAtDirectories(Listing &listing)
{
    for (Entry &entry : listing.entries) {
        for (auto directory = listing.directories.cbegin(); directory != listing.directories.cend();
             ++directory) {
            if (entry.key.startsWith(directory.key() + u'/'))
                entry.directoryLeft =
                    std::min(entry.directoryLeft.value_or(*directory), *directory);
        }
    }
}

/// A part of a long listing. Between what it lacks to be valid JSON of its own stands a view of the
/// listing.
struct ListingPart
{
    QByteArray opened;
    QByteArrayView text;
    QByteArray closed;
};

/// A long listing in parts, so that all cores can decode it. Of a directory that is cut, only the
/// first part has the key.
static QList<ListingPart> partsOf(const QByteArray &body)
{
    const QByteArrayView listing(body);
    constexpr qsizetype worthAPart = 1'000'000; // bytes
    constexpr qsizetype deepest = 100;
    constexpr QByteArrayView key = R"({"key":")";
    const QByteArray nextNode = "}," + key.toByteArray(); // in a string, quotes are escaped
    const auto levelAt = [listing](qsizetype at) {
        const auto text = listing.sliced(at);
        return std::count(text.begin(), std::find(text.begin(), text.end(), '"'), '/');
    };
    const auto count =
        std::clamp<qsizetype>(listing.size() / worthAPart, 1, 2 * QThread::idealThreadCount());
    const qsizetype root = listing.indexOf(key) + key.size();
    QList<ListingPart> parts;
    QByteArray opened;
    qsizetype begin = 0;
    for (qsizetype part = 1; part < count; ++part) {
        const qsizetype next =
            listing.indexOf(nextNode, std::max(begin, listing.size() * part / count));
        const qsizetype levels = next < 0 ? 0 : levelAt(next + nextNode.size()) - levelAt(root);
        if (levels < 1 || levels > deepest)
            break;
        parts.append({opened, listing.sliced(begin, next + 1 - begin),
                      QByteArray("]}").repeated(levels) + '}'});
        opened = R"({"node":)" + QByteArray(R"({"nodes":[)").repeated(levels);
        begin = next + 2;
    }
    parts.append({opened, listing.sliced(begin), {}});
    return parts;
}

namespace {

/// What a part of a listing has.
struct Part
{
    QList<Entry> entries;
    QHash<QString, std::chrono::milliseconds> directories;
    bool isListing = false; ///< the whole listing, or its first part
    Result<void> read;

    Part() = default;
    /// total: counts the entries of all parts, as their sum is bounded.
    Part(const QByteArray &text, SystemTime answered, std::atomic<qsizetype> &total)
    {
        // The text may hold 100,000 nodes. A JSON tree of them would take three times as long.
        read = Json::forEachObject(text, [&](const Json::Views &fields) {
            if (total > Listing::mostEntries)
                return;
            bool directory = false;
            std::optional<Entry> entry = nodeOf(fields, answered, &directory);
            if (!entry) {
                isListing |= fields.contains(
                    std::pair<QByteArrayView, QByteArrayView>(R"("action")", R"("get")"));
                return;
            }
            entry->granted.reset(); // the "ttl" of a listing is what is left, not what was granted
            if (!directory) {
                entries.append(*std::move(entry));
                ++total;
            } else if (entry->timeLeft) {
                directories.insert(entry->key, *entry->timeLeft);
            }
        });
    }
};

} // namespace

StoreV2::StoreV2(Transport &transport, QObject *parent)
    : Store(parent)
    , m_transport(transport)
    , m_leaders(transport)
    , m_writes(transport, m_leaders)
{}

Result<Listing> StoreV2::decode(const HttpReply &reply)
{
    Listing listing;
    listing.revision = Json::integer(reply.etcdIndex);
    listing.endpoint = reply.endpoint.toString();
    listing.observed = reply.received;
    if (reply.status != 200) {
        const Error error = errorFromReply(reply);
        if (error.etcdCode != keyNotFound)
            return error;
        return listing;
    }
    const auto sinceAnswer =
        std::chrono::duration_cast<std::chrono::milliseconds>(BootClock::now() - reply.received);
    const SystemTime answered = systemNow() - sinceAnswer;
    const QList<ListingPart> texts = partsOf(reply.body);
    QList<Part> parts(texts.size());
    std::atomic<qsizetype> total = 0;
    const auto decodePart = [&, to = parts.data()](qsizetype i) {
        const auto &[opened, text, closed] = texts[i];
        to[i] = Part(texts.size() > 1 ? opened % text % closed : reply.body, answered, total);
    };
    inParallel(texts.size(), decodePart, 1);
    const auto isRead = [](const Part &part) { return part.read.has_value(); };
    if (parts.size() > 1 && !std::ranges::all_of(parts, isRead)) {
        total = 0;
        parts = {Part(reply.body, answered, total)};
    }
    listing.entries.reserve(total);
    for (Part &part : parts) {
        listing.entries.append(std::move(part.entries));
        listing.directories.insert(part.directories);
    }
    if (listing.entries.size() > Listing::mostEntries)
        return listing.tooMuch();
    const Part &first = parts.constFirst();
    if (!first.read || !first.isListing) {
        return Error{.code = Error::Code::Protocol,
                     .httpStatus = reply.status,
                     .endpoint = listing.endpoint,
                     .detail = first.read ? QCoreApplication::translate(
                                   "Error", "the listing response has no \"node\" field")
                                          : first.read.error().detail};
    }
    if (!listing.directories.isEmpty())
        lookAtDirectories(listing);
    return listing;
}

static HttpRequest listingOf(const QString &prefix)
{
    return {.path = keyPath(prefix) + "?recursive=true&sorted=true", .large = true};
}

QFuture<Result<Listing>> StoreV2::decodeAside(const Result<HttpReply> &reply)
{
    return m_decoders.run(
        [reply]() -> Result<Listing> { return reply ? decode(*reply) : reply.error(); });
}

QFuture<Result<Listing>> StoreV2::list(const QString &prefix)
{
    return m_transport.send(listingOf(prefix))
           | then(this, [this](const Result<HttpReply> &reply) { return decodeAside(reply); })
           | then(this,
                  [this, prefix](const Result<Listing> &listing) {
                      return listing ? fromNodeWithLeader(prefix, *listing) : ready(listing);
                  })
           | then(this, [this, prefix](const Result<Listing> &listing) {
                 return listing ? withDirectoriesAbove(prefix, *listing) : ready(listing);
             });
}

QFuture<Result<Listing>> StoreV2::fromNodeWithLeader(const QString &prefix, const Listing &listing)
{
    const QUrl self(listing.endpoint);
    if (m_leaders.hadOneLately(self))
        return ready(Result<Listing>(listing));
    const auto listAgain = [=, this](const Result<QUrl> &node) -> QFuture<Result<Listing>> {
        Listing unled = listing;
        if (!node) {
            unled.noLeader = node.error();
            return ready(Result<Listing>(unled));
        }
        return m_transport.ask(*node, listingOf(prefix))
               | then(this,
                      [this, node](const Result<HttpReply> &reply) {
                          const auto objection =
                              reply ? m_transport.judge().objection(*node, reply->clusterId)
                                    : std::nullopt;
                          return decodeAside(objection ? Result<HttpReply>(*objection) : reply);
                      })
               | then(this, [unled](const Result<Listing> &better) {
                     return better ? better : Result<Listing>(unled);
                 });
    };
    return m_leaders.pulse(self) | then(this, [=, this](const Result<void> &pulse) {
               if (pulse || pulse.error().code != Error::Code::NoLeader)
                   return ready(Result<Listing>(listing));
               return m_leaders.nodeWithLeader() | then(this, listAgain);
           });
}

/// The directory's own "node" in the answer to a request for it, if it expires.
static std::optional<Entry> expiringDirectory(const Result<HttpReply> &reply,
                                              const QString &directory)
{
    std::optional<Entry> found;
    if (!reply || reply->status != 200)
        return found;
    const auto read = Json::forEachObject(reply->body, [&](const Json::Views &fields) {
        bool isDirectory = false;
        std::optional<Entry> entry = nodeOf(fields, systemNow(), &isDirectory);
        if (entry && isDirectory && entry->timeLeft && entry->key == directory)
            found = entry;
    });
    Q_UNUSED(read) // an invalid answer counts as far as it was read
    return found;
}

QFuture<Result<Listing>> StoreV2::withDirectoriesAbove(const QString &prefix,
                                                       const Listing &listing)
{
    QStringList above;
    for (qsizetype end = prefix.indexOf(u'/'); end >= 0 && end + 1 < prefix.size();
         end = prefix.indexOf(u'/', end + 1))
        above.append(prefix.first(end));
    const auto add = [this, above](Listing listing) -> Result<Listing> {
        for (const QString &directory : above) {
            if (const auto expires = m_expiring.constFind(directory); expires != m_expiring.cend())
                listing.directories.insert(directory,
                                           std::chrono::duration_cast<std::chrono::milliseconds>(
                                               *expires - listing.observed));
        }
        if (!listing.directories.isEmpty())
            lookAtDirectories(listing);
        return listing;
    };
    constexpr auto asksEach = 10s;
    if (above.isEmpty() || listing.entries.isEmpty()
        || BootClock::now() - m_askedAbove.value(above.last()) < asksEach)
        return ready(add(listing));
    m_askedAbove.insert(above.last(), BootClock::now());
    QList<QFuture<Result<HttpReply>>> answers;
    for (const QString &directory : std::as_const(above))
        answers.append(m_transport.send({.path = keyPath(directory), .effect = Effect::Read}));
    return whenAll(answers, this) | then(this, [=, this](const QList<Result<HttpReply>> &done) {
               for (qsizetype i = 0; i < done.size(); ++i) {
                   m_expiring.remove(above[i]);
                   const Result<HttpReply> &reply = done[i];
                   if (const auto directory = expiringDirectory(reply, above[i]))
                       m_expiring.insert(above[i], reply->received + *directory->timeLeft);
               }
               return add(listing);
           });
}

QFuture<Result<void>> StoreV2::pulse(const QUrl &endpoint)
{
    return m_leaders.pulse(endpoint);
}

QFuture<Result<Written>> StoreV2::put(const QString &key, const Kept &own, const Lease &lease,
                                      WhenThere whenThere)
{
    return m_writes.put(key, own, lease, whenThere);
}

void StoreV2::keepAlive(const Lease &lease, const QMap<QString, Kept> &keys, KeptAlive done)
{
    Q_ASSERT(keys.size() == 1);
    m_writes.keepAlive(keys.firstKey(), keys.first(), lease, std::move(done));
}

QFuture<Result<std::optional<Entry>>> StoreV2::find(const QString &key, qint64 revision)
{
    return revision == 0 ? m_writes.find(key)
                         : m_transport.later(Result<std::optional<Entry>>(std::nullopt));
}

QFuture<Result<std::optional<Entry>>> StoreV2::remove(const Entry &seen)
{
    return m_writes.remove(seen);
}

QFuture<Result<Swapped>> StoreV2::swap(const Swap &swap)
{
    return m_writes.swap(swap);
}

QFuture<Result<bool>> StoreV2::removeOwn(const QString &key, const Kept &own, const Lease &,
                                         WhenThere)
{
    return m_writes.removeOwn(key, own);
}

QFuture<Result<Lease>> StoreV2::grant(std::chrono::milliseconds ttl, const LeaseMark &)
{
    return m_transport.later(Result<Lease>(Lease{0, std::chrono::ceil<std::chrono::seconds>(ttl)}));
}

QFuture<Result<void>> StoreV2::revoke(const Lease &)
{
    return m_transport.later(Result<void>());
}

QFuture<Result<QStringList>> StoreV2::lost(const Lease &, const QStringList &)
{
    return m_transport.later(Result<QStringList>(QStringList()));
}

QFuture<Result<LeaseTime>> StoreV2::timeToLive(qint64)
{
    return m_transport.later(Result<LeaseTime>(
        Error{.code = Error::Code::InvalidArgument, .detail = u"v2 has no leases"_s}));
}

QFuture<Result<Listing>> StoreV2::peek(const QByteArray &from, const QByteArray &, int most, bool)
{
    const QString directory = QString::fromUtf8(from);
    return m_transport.send({.path = keyPath(directory) + "?sorted=true", .effect = Effect::Read})
           | then(this, [directory, most](const Result<HttpReply> &reply) -> Result<Listing> {
                 if (!reply)
                     return reply.error();
                 if (reply->status != 200)
                     return errorFromReply(*reply);
                 Listing listing;
                 const auto read = Json::forEachObject(reply->body, [&](const Json::Views &fields) {
                     bool isDirectory = false;
                     std::optional<Entry> entry = nodeOf(fields, systemNow(), &isDirectory);
                     if (!entry || listing.entries.size() >= most)
                         return;
                     if (isDirectory)
                         entry->key += u'/';
                     if (entry->key != directory)
                         listing.entries.append(*std::move(entry));
                 });
                 return read ? Result<Listing>(listing) : read.error();
             });
}

QFuture<Result<QList<KeyRange>>> StoreV2::readable()
{
    return m_transport.later(Result<QList<KeyRange>>(QList<KeyRange>()));
}

std::unique_ptr<Watch> StoreV2::watch(const QUrl &endpoint, const QString &prefix, qint64)
{
    return std::make_unique<WatchV2>(m_transport.stream(
        endpoint, {.path = keyPath(prefix) + "?wait=true&recursive=true&stream=true"}));
}

QFuture<Result<Fingerprint>> StoreV2::fingerprint(const QString &prefix, qint64 sinceRevision)
{
    // Every answer has the store's index in a header, and the cheapest one is that there is no such
    // key. The key is below the prefix, so that our right to read covers it.
    const HttpRequest local{.path = keyPath(unusedKey(prefix)), .effect = Effect::Read};
    const auto decode = [](const Result<HttpReply> &reply) -> Result<Fingerprint> {
        if (!reply)
            return reply.error();
        if (const Error error = errorFromReply(*reply); error.etcdCode != keyNotFound)
            return error;
        return Fingerprint{.revision = Json::integer(reply->etcdIndex),
                           .endpoint = reply->endpoint.toString(),
                           .observed = reply->received};
    };
    return m_transport.send(local) | then(this, [=, this](const Result<HttpReply> &reply) {
               const Result<Fingerprint> fingerprint = decode(reply);
               if (!fingerprint || fingerprint->revision >= sinceRevision)
                   return ready(fingerprint);
               // The node lags behind, unless the whole cluster agrees with it.
               HttpRequest agreed = local;
               agreed.path += "?quorum=true";
               return m_transport.send(agreed) | then(this, decode);
           });
}

QFuture<Result<void>> StoreV2::mayWrite(const QString &prefix)
{
    return m_transport.send(formRequest(unusedKey(prefix), "value=&prevExist=true&prevIndex=1"))
           | then(this, [](const Result<HttpReply> &reply) -> Result<void> {
                 if (!reply)
                     return reply.error();
                 const Error error = errorFromReply(*reply);
                 if (error.etcdCode == keyNotFound || error.etcdCode == compareFailed)
                     return {};
                 return error;
             });
}

} // namespace EtcdRegistry
