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
#include "etcd/pagecursor.h"
#include "etcd/pagereader.h"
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
constexpr int entriesPerMessage = 50000; // by gRPC
// etcd builds a whole response in memory, and a request can limit only its number of keys. So a
// short first page shows how large the values are.
constexpr int entriesInProbe = 256;
constexpr qint64 listingPageBytes = 16 << 20;

ListingV3::ListingV3(CallsV3 &calls)
    : m_calls(calls)
{}

namespace {

/// What a page says beside its entries.
struct Page : PageCursor::Page
{
    qint64 revision = 0; ///< of the store
};

/// Reads a page that came by gRPC without decoding its entries, whose messages it appends to
/// `texts`. No value: it is not a page.
std::optional<Page> outlineOf(const QByteArray &message, QList<QByteArrayView> &texts)
{
    Page page;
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
    Entry first, last;
    if (field.isBroken()
        || (!texts.isEmpty()
            && !(readEntry(texts.first(), first) && readEntry(texts.last(), last))))
        return {};
    page.firstKey = bytesOf(first.key);
    page.lastKey = bytesOf(last.key);
    page.size = texts.size();
    return page;
}

/// Appends the entries of a page that came by gRPC. Returns false if it is none.
bool readMessage(const QByteArray &message, QList<Entry> &entries, Page &page)
{
    QList<QByteArrayView> texts;
    const std::optional<Page> outline = outlineOf(message, texts);
    if (!outline)
        return false;
    page = *outline;
    const qsizetype before = entries.size();
    entries.resize(before + texts.size());
    std::atomic<bool> isWhole = true;
    inParallel(texts.size(), [&, to = entries.data() + before](qsizetype i) {
        if (!readEntry(texts[i], to[i]))
            isWhole = false;
    });
    return isWhole;
}

/// The same from the gateway.
Result<void> readJson(const QByteArray &json, QList<Entry> &entries, Page &page)
{
    const qsizetype before = entries.size();
    Result<void> read = Json::forEachObject(json, [&](const Json::Views &fields) {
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
    page.size = entries.size() - before;
    if (page.size > 0) {
        page.firstKey = bytesOf(entries.at(before).key);
        page.lastKey = bytesOf(entries.constLast().key);
    }
    return read;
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

} // namespace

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
    static constexpr int mostFull = Listing::mostEntries / entriesPerPage + 1;
    static constexpr int beginsAtMost = 3;

    Pages(const QList<KeyRange> &ranges, std::shared_ptr<PageReader> pageReader,
          const std::optional<Error> &noLeader = {})
        : cursor(ranges)
        , reader(std::move(pageReader))
    {
        listing.noLeader = noLeader;
        if (reader)
            reader->restart();
    }

    PageCursor cursor;
    const std::shared_ptr<PageReader> reader;
    Listing listing;
    bool mayFallBack = false; ///< see HttpRequest::hasFallback
    int full = 0;             ///< pages that the limit has cut short
    qsizetype bytes = 0;
    qint64 limit = entriesInProbe; ///< of the next page, by the size of the values
    QDeadlineTimer deadline{Attempt::longestTime};
    std::optional<KeyRange> rangeAhead;
    QFuture<Result<HttpReply>> replyAhead;

    qint64 total() const { return std::min<qint64>(cursor.total(), Listing::mostEntries); }
    Result<void> advance(Page page, const HttpReply &reply);
    Result<void> decode(const HttpReply &reply, bool hasAdvanced);
};

/// Moves the cursor past a page, and checks the limits.
Result<void> ListingV3::Pages::advance(Page page, const HttpReply &reply)
{
    listing.endpoint = reply.endpoint.toString();
    listing.observed = reply.received;
    if (listing.revision == 0) {
        listing.revision = page.revision;
        listing.count = page.count;
    }
    if (page.more && page.size > 0) {
        const qint64 size = reply.grpcStatus ? reply.body.size() : reply.body.size() * 3 / 4;
        limit = std::max<qint64>(1, listingPageBytes * page.size / size);
        if (full == 0)
            page.nextLimit =
                std::min<qint64>(limit, reply.grpcStatus ? entriesPerMessage : entriesPerPage);
    }
    if (!cursor.advance(page)) {
        Error error = protocolError(reply);
        error.detail = QCoreApplication::translate("Error", "the listing repeated a page");
        return error;
    }
    bytes += reply.body.size();
    full += page.more;
    if (full > mostFull || cursor.received() > Listing::mostEntries
        || bytes > Attempt::longestLargeAnswer)
        return listing.tooMuch();
    if (!cursor.atEnd() && deadline.hasExpired()) {
        return Error{.code = Error::Code::Timeout,
                     .endpoint = listing.endpoint,
                     .detail = QCoreApplication::translate("Error", "the listing took too long")};
    }
    return {};
}

/// Runs in a worker thread, while no other thread uses the pages.
Result<void> ListingV3::Pages::decode(const HttpReply &reply, bool hasAdvanced)
{
    const Result<Page> page = readPage(reply, listing.entries);
    if (!page)
        return page.error();
    if (Result<void> advanced = hasAdvanced ? Result<void>() : advance(*page, reply); !advanced)
        return advanced;
    if (reader) {
        reader->read(listing, total());
        listing.entries.clear();
    } else if (!cursor.atEnd()) { // room for all that follow: a list that grows is copied
        listing.entries.reserve(total());
    }
    return {};
}

QFuture<Result<Listing>> ListingV3::list(const QList<KeyRange> &ranges,
                                         const std::shared_ptr<PageReader> &reader, qint64 revision)
{
    if (revision > 0) {
        const auto pages = std::make_shared<Pages>(ranges, reader);
        pages->listing.revision = revision;
        return allOf(pages);
    }
    return pagesOf(ranges, reader, Pages::beginsAtMost)
           | then(this, [=, this](const Result<Listing> &listing) {
                 if (listing || listing.error().code != Error::Code::NoLeader)
                     return ready(listing);
                 return allOf(std::make_shared<Pages>(ranges, reader, listing.error()));
             });
}

/// Lists all pages at one revision. If etcd compacts that revision meanwhile, starts again with the
/// first page; `begins` is how many starts are left.
QFuture<Result<Listing>> ListingV3::pagesOf(const QList<KeyRange> &ranges,
                                            const std::shared_ptr<PageReader> &reader, int begins)
{
    auto pages = std::make_shared<Pages>(ranges, reader);
    pages->mayFallBack = true;
    return allOf(pages) | then(this, [=, this](const Result<Listing> &listing) {
               const bool compacted =
                   !listing && pages->listing.revision > 0 && isCompacted(listing.error());
               return compacted && begins > 1 ? pagesOf(ranges, reader, begins - 1)
                                              : ready(listing);
           });
}

QFuture<Result<Listing>> ListingV3::allOf(const std::shared_ptr<Pages> &pages)
{
    return take(pages, ask(*pages, pages->cursor.range()));
}

QFuture<Result<HttpReply>> ListingV3::ask(const Pages &pages, const KeyRange &range)
{
    const qint64 maxEntries = m_calls.transport().isGrpcNext() ? entriesPerMessage : entriesPerPage;
    Message page{{V3::Range::key, range.begin},
                 {V3::Range::end, range.end},
                 {V3::Range::limit, int(std::min(pages.limit, maxEntries))}};
    // All pages show the revision of the first, whatever changes meanwhile.
    if (pages.listing.revision > 0)
        page.append({V3::Range::revision, pages.listing.revision});
    if (pages.listing.noLeader)
        page.append({V3::Range::serializable, true});
    HttpRequest request = m_calls.requestOf(V3::range, page);
    if (pages.listing.noLeader)
        request.header.clear(); // which asks for a leader
    request.large = true;
    request.page = true;
    request.hasFallback = pages.mayFallBack;
    return m_calls.call(request);
}

/// Requests the next page, unless it is under way, and one that follows it: etcd prepares each page
/// on a single core.
QFuture<Result<HttpReply>> ListingV3::askWithNext(Pages &pages)
{
    const auto isUnderWay = [&](const KeyRange &range) {
        return pages.rangeAhead && pages.rangeAhead->begin == range.begin
               && pages.rangeAhead->end == range.end;
    };
    const KeyRange range = pages.cursor.range();
    QFuture<Result<HttpReply>> reply = isUnderWay(range) ? pages.replyAhead : ask(pages, range);
    const std::optional<KeyRange> ahead = pages.cursor.rangeAhead();
    if (!ahead || !isUnderWay(*ahead))
        pages.replyAhead = ahead ? ask(pages, *ahead) : QFuture<Result<HttpReply>>();
    pages.rangeAhead = ahead;
    return reply;
}

/// Takes the answer to ask(), and those that follow it.
QFuture<Result<Listing>> ListingV3::take(const std::shared_ptr<Pages> &pages,
                                         QFuture<Result<HttpReply>> answer)
{
    const auto decode = [this, pages](const Result<HttpReply> &reply) {
        if (!reply)
            return ready(Result<Listing>(reply.error()));
        // By gRPC the next page is known at once, so etcd makes it while we decode this one.
        std::optional<QFuture<Result<HttpReply>>> early;
        QList<QByteArrayView> texts;
        const auto outline = reply->grpcStatus == 0 ? outlineOf(reply->body, texts) : std::nullopt;
        const bool isOutlined = outline && outline->revision > 0;
        if (isOutlined) {
            if (const Result<void> advanced = pages->advance(*outline, *reply); !advanced)
                return ready(Result<Listing>(advanced.error()));
            if (!pages->cursor.atEnd())
                early = askWithNext(*pages);
        }
        const auto goOn = [this, pages, early](const Result<void> &decoded) {
            if (!decoded)
                return ready(Result<Listing>(decoded.error()));
            if (pages->cursor.atEnd())
                return ready(Result<Listing>(pages->listing));
            if (pages->reader && pages->full > 1)
                pages->reader->progressed(pages->cursor.received(), pages->total());
            return take(pages, early ? *early : ask(*pages, pages->cursor.range()));
        };
        return m_decoders.run([=] { return pages->decode(*reply, isOutlined); }) | then(this, goOn);
    };
    return answer | then(this, decode);
}

} // namespace EtcdRegistry
