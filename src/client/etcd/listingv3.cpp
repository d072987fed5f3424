// SPDX-License-Identifier: MIT
#include "etcd/listingv3.h"

#include "base/continuation.h"
#include "base/json.h"
#include "base/parallel.h"
#include "base/ready.h"
#include "etcd/answer.h"
#include "etcd/entriesv3.h"
#include "etcd/etcderror.h"
#include "etcd/gatewayjson.h"
#include "etcd/protobuf.h"
#include "http/attempt.h"
#include "http/transport.h"

#include <QCoreApplication>
#include <QDeadlineTimer>

#include <atomic>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

using namespace GatewayJson;
namespace V3 = ApiV3;

// As fast as one answer with everything, of which the gateway sends nothing until it has made all.
constexpr int entriesPerPage = 10000;
constexpr int entriesPerMessage = 50000; // by gRPC; a fifth of that takes 1.7 times as long

ListingV3::ListingV3(CallsV3 &calls)
    : m_calls(calls)
{}

/// What a page is asked for by.
struct ListingV3::Next
{
    QByteArray begin;    ///< empty: there is none, or it is not known
    qint64 revision = 0; ///< of the first page; 0: this is the first
};

namespace {

/// What a page says beside its entries.
struct Page
{
    qint64 revision = 0; ///< of the store
    qint64 count = 0;    ///< of all keys from the page's first one on
    bool more = false;   ///< others follow
};

/// Appends the entries of a page that came by gRPC. Returns false if it is none.
bool readMessage(const QByteArray &message, QList<Entry> &entries, Page &page)
{
    QList<QByteArrayView> texts;
    ProtobufReader field(message);
    while (field.next()) {
        if (field.number() == V3::Range::kvs.number) {
            if (texts.size() <= Listing::mostEntries)
                texts.append(field.bytes());
        } else if (field.number() == V3::header.number) {
            page.revision = Answer(field.bytes().toByteArray()).integer(V3::Header::revision);
        } else if (field.number() == V3::Range::more.number) {
            page.more = field.integer() != 0;
        } else if (field.number() == V3::Range::count.number) {
            page.count = field.integer();
        }
    }
    const qsizetype before = entries.size();
    if (page.more) // room for all that follow: a list that grows is copied
        entries.reserve(before + std::clamp<qint64>(page.count, 0, Listing::mostEntries));
    entries.resize(before + texts.size());
    std::atomic<bool> isWhole = !field.isBroken();
    inParallel(texts.size(), [&, to = entries.data() + before](qsizetype i) {
        if (!readEntry(texts[i], to[i]))
            isWhole = false;
    });
    return isWhole;
}

/// The same from the gateway.
Result<void> readJson(const QByteArray &json, QList<Entry> &entries, Page &page)
{
    return Json::forEachObject(json, [&](const Json::Views &fields) {
        Entry entry = entryOf(fields);
        for (const auto &[name, value] : fields) {
            if (name == R"("revision")") // in the header
                page.revision = Json::integer(value);
            else if (name == R"("more")")
                page.more = value == "true";
            else if (name == R"("count")")
                page.count = Json::integer(value);
        }
        if (!entry.key.isEmpty() && entries.size() <= Listing::mostEntries)
            entries.append(std::move(entry));
    });
}

Result<Page> readPage(const HttpReply &reply, QList<Entry> &entries)
{
    if (reply.status != 200)
        return errorFromReply(reply);
    Page page;
    const Result<void> read = !reply.grpcStatus ? readJson(reply.body, entries, page)
                              : readMessage(reply.body, entries, page)
                                  ? Result<void>()
                                  : Result<void>(protocolError(reply));
    if (entries.size() > Listing::mostEntries)
        return Listing{.endpoint = reply.endpoint.toString()}.tooMuch();
    if (!read || page.revision <= 0) {
        Error error = protocolError(reply);
        if (!read)
            error.detail = read.error().detail;
        return error;
    }
    return page;
}

QByteArray behind(const Entry &entry)
{
    return bytesOf(entry.key) + '\0';
}

} // namespace

/// Finds the next page without decoding this one, which has to be one that came by gRPC.
ListingV3::Next ListingV3::nextAfter(const HttpReply &reply)
{
    if (reply.grpcStatus != 0)
        return {};
    Next next;
    QByteArrayView last;
    bool more = false;
    for (ProtobufReader field(reply.body); field.next();) {
        if (field.number() == V3::Range::kvs.number)
            last = field.bytes();
        else if (field.number() == V3::Range::more.number)
            more = field.integer() != 0;
        else if (field.number() == V3::header.number)
            next.revision = Answer(field.bytes().toByteArray()).integer(V3::Header::revision);
    }
    if (Entry entry; more && readEntry(last, entry))
        next.begin = behind(entry);
    return next;
}

Result<Listing> ListingV3::decodePage(const HttpReply &reply, bool *more)
{
    Listing listing{.endpoint = reply.endpoint.toString(), .observed = reply.received};
    const Result<Page> page = readPage(reply, listing.entries);
    if (!page)
        return page.error();
    listing.revision = page->revision;
    listing.count = page->count;
    *more = page->more;
    return listing;
}

/// The pages of one listing that have come so far. Together they have the limits of a single large
/// answer.
struct ListingV3::Pages
{
    static constexpr int most = Listing::mostEntries / entriesPerPage;
    static constexpr int beginsAtMost = 3;

    explicit Pages(const QList<KeyRange> &ranges, const std::optional<Error> &noLeader = {})
        : next{.begin = ranges.first().begin}
        , end(ranges.first().end)
        , further(ranges.sliced(1))
    {
        listing.noLeader = noLeader;
    }

    Next next;
    QByteArray end;
    QList<KeyRange> further; ///< after the current range
    Listing listing;
    bool more = false;
    int count = 0;
    qsizetype bytes = 0;
    QDeadlineTimer deadline{Attempt::longestTime};

    Result<void> add(const HttpReply &reply);
};

Result<void> ListingV3::Pages::add(const HttpReply &reply)
{
    const qsizetype before = listing.entries.size();
    const Result<Page> page = readPage(reply, listing.entries);
    if (!page)
        return page.error();
    listing.endpoint = reply.endpoint.toString();
    listing.observed = reply.received;
    if (listing.revision == 0) {
        listing.revision = next.revision = page->revision;
        listing.count = page->count;
    }
    bytes += reply.body.size();
    if (++count > most || bytes > Attempt::longestLargeAnswer)
        return listing.tooMuch();
    more = page->more && listing.entries.size() > before;
    if (!more && !further.isEmpty()) {
        next.begin = further.constFirst().begin;
        end = further.takeFirst().end;
        more = true;
        --count; // the limit is for full pages
        return {};
    }
    if (!more)
        return {};
    if (deadline.hasExpired()) {
        return Error{.code = Error::Code::Timeout,
                     .endpoint = listing.endpoint,
                     .detail = QCoreApplication::translate("Error", "the listing took too long")};
    }
    const QByteArray begin = behind(listing.entries.constLast());
    if (begin <= next.begin) {
        Error error = protocolError(reply);
        error.detail = QCoreApplication::translate("Error", "the listing repeated a page");
        return error;
    }
    next.begin = begin;
    return {};
}

QFuture<Result<Listing>> ListingV3::list(const QList<KeyRange> &ranges)
{
    return pagesOf(ranges, Pages::beginsAtMost)
           | then(this, [this, ranges](const Result<Listing> &listing) {
                 if (listing || listing.error().code != Error::Code::NoLeader)
                     return ready(listing);
                 return allOf(std::make_shared<Pages>(ranges, listing.error()));
             });
}

/// Lists all pages at one revision. If etcd compacts that revision meanwhile, starts again with the
/// first page; `begins` is how many starts are left.
QFuture<Result<Listing>> ListingV3::pagesOf(const QList<KeyRange> &ranges, int begins)
{
    auto pages = std::make_shared<Pages>(ranges);
    return allOf(pages) | then(this, [=, this](const Result<Listing> &listing) {
               const bool compacted = !listing && pages->listing.revision > 0
                                      && listing.error().detail.contains("compacted"_L1);
               return compacted && begins > 1 ? pagesOf(ranges, begins - 1) : ready(listing);
           });
}

QFuture<Result<Listing>> ListingV3::allOf(const std::shared_ptr<Pages> &pages)
{
    return take(pages, ask(*pages, pages->next));
}

QFuture<Result<HttpReply>> ListingV3::ask(const Pages &pages, const Next &next)
{
    Message page{
        {V3::Range::key, next.begin},
        {V3::Range::end, pages.end},
        {V3::Range::limit, m_calls.transport().isGrpcNext() ? entriesPerMessage : entriesPerPage}};
    // All pages show the revision of the first, whatever changes meanwhile.
    if (next.revision > 0)
        page.append({V3::Range::revision, next.revision});
    if (pages.listing.noLeader)
        page.append({V3::Range::serializable, true});
    HttpRequest request = m_calls.requestOf(V3::range, page);
    if (pages.listing.noLeader)
        request.header.clear(); // which asks for a leader
    request.large = true;
    request.page = true;
    return m_calls.call(request);
}

/// Takes the answer to ask(), and those that follow it.
QFuture<Result<Listing>> ListingV3::take(const std::shared_ptr<Pages> &pages,
                                         QFuture<Result<HttpReply>> answer)
{
    const auto decode = [this, pages](const Result<HttpReply> &reply) {
        if (!reply)
            return ready(Result<Listing>(reply.error()));
        // etcd makes the next page while we decode this one.
        std::optional<QFuture<Result<HttpReply>>> early;
        Next next = nextAfter(*reply);
        if (pages->next.revision > 0)
            next.revision = pages->next.revision;
        if (!next.begin.isEmpty())
            early = ask(*pages, next);
        const auto goOn = [this, pages, early](const Result<void> &decoded) {
            if (!decoded)
                return ready(Result<Listing>(decoded.error()));
            if (!pages->more)
                return ready(Result<Listing>(pages->listing));
            return take(pages, early ? *early : ask(*pages, pages->next));
        };
        return m_decoders.run([reply, pages] { return pages->add(*reply); }) | then(this, goOn);
    };
    return answer | then(this, decode);
}

} // namespace EtcdRegistry
