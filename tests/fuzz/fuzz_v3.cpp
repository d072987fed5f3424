// SPDX-License-Identifier: MIT
#include "base/json.h"
#include "fuzz.h"

#include "etcd/etcderror.h"
#include "etcd/gatewayjson.h"
#include "etcd/storev3.h"
#include "etcd/watchv3.h"
#include "http/http.h"
#include "layout/nativelayout.h"

#include <QJsonObject>

using namespace EtcdRegistry;

static HttpReply reply(int status, const QByteArray &body)
{
    return {.status = status, .body = body, .received = BootClock::now()};
}

/// The same answer by gRPC.
static HttpReply message(const QByteArray &body)
{
    HttpReply message = reply(200, body);
    message.grpcStatus = 0;
    return message;
}

static void checkPage(const QByteArray &body)
{
    bool more = false;
    const auto page = ListingV3::decodePage(reply(200, body), &more);
    if (!page)
        return;
    HOLDS(page->revision != 0);
    for (const Entry &entry : page->entries)
        HOLDS(!entry.key.isEmpty() && entry.hasTtl == (entry.lease != 0));
    nativeLayout().decodeAll(page->entries, Api::V3, page->observed);
    bool moreIndented = false; // as 3.6 has blanks in it
    const auto indented = ListingV3::decodePage(reply(200, Json::indented(body)), &moreIndented);
    HOLDS(indented && indented->entries == page->entries && moreIndented == more);
    HOLDS(indented->revision == page->revision);
}

static void checkLine(const QByteArray &line)
{
    const auto told = WatchV3::decode(line);
    if (!told)
        return;
    for (const Event &event : told->events)
        HOLDS(!event.entry.key.isEmpty() && event.kind != Event::Kind::Expire);
    const auto compact = WatchV3::decode(Json::compact(line));
    HOLDS(compact && *compact == *told);
}

static void checkMessage(const QByteArray &body)
{
    bool more = false;
    if (const auto page = ListingV3::decodePage(message(body), &more)) {
        HOLDS(page->revision != 0);
        for (const Entry &entry : page->entries)
            HOLDS(!entry.key.isEmpty() && entry.hasTtl == (entry.lease != 0));
    }
    if (const auto told = WatchV3::decodeMessage(body)) {
        for (const Event &event : told->events)
            HOLDS(!event.entry.key.isEmpty() && event.kind != Event::Kind::Expire);
    }
}

static void checkError(const QByteArray &body)
{
    for (const int status : {200, 404, 503}) {
        const Error error = errorFromReply(reply(status, body));
        HOLDS(error.httpStatus == status);
        HOLDS(status < 500 || error.code == Error::Code::Unavailable
              || error.code == Error::Code::NoLeader);
        HOLDS(!error.message().contains(u'\n'));
        HOLDS(status < 300 || !GatewayJson::objectOf(reply(status, body)));
    }
}

/// Any bytes come back as the value of a key, in the alphabets of all versions.
static void checkValue(const QByteArray &value)
{
    const Entry expected{.key = QStringLiteral("services/web/1"),
                         .value = value,
                         .createRevision = 4,
                         .modRevision = 5,
                         .lease = 6,
                         .hasTtl = true};
    const QList<Event> expectedEvents{{.entry = expected}};
    for (const auto options : {QByteArray::Base64Encoding | QByteArray::KeepTrailingEquals,
                               QByteArray::Base64UrlEncoding | QByteArray::OmitTrailingEquals}) {
        const QByteArray kv = R"({"key":"c2VydmljZXMvd2ViLzE=","create_revision":"4",)"
                              R"("mod_revision":5,"value":")"
                              + value.toBase64(options) + R"(","lease":"6"})";
        bool more = false;
        const auto page = ListingV3::decodePage(
            reply(200, R"({"header":{"revision":"7"},"kvs":[)" + kv + R"(],"more":true})"), &more);
        HOLDS(page && more && page->revision == 7 && page->entries == QList<Entry>{expected});
        const auto line = WatchV3::decode(R"({"result":{"header":{"cluster_id":"1"},"events":[)"
                                          R"({"kv":)"
                                          + kv + "}]}}");
        HOLDS(line && line->events == expectedEvents);
    }
    namespace V3 = ApiV3;
    const Message kv{{V3::KeyValue::key, expected.key.toUtf8()},
                     {V3::KeyValue::createRevision, expected.createRevision},
                     {V3::KeyValue::modRevision, expected.modRevision},
                     {V3::KeyValue::value, value},
                     {V3::KeyValue::lease, qint64(expected.lease)}};
    const Message header(
        V3::header, Message{{V3::Header::clusterId, qint64(1)}, {V3::Header::revision, qint64(7)}});
    bool more = false;
    const Message range{header, {V3::Range::kvs, kv}, {V3::Range::more, true}};
    const auto page = ListingV3::decodePage(message(range.protobuf()), &more);
    HOLDS(page && more && page->revision == 7 && page->entries == QList<Entry>{expected});
    const Message events{header, {V3::Watch::events, Message{{V3::Watch::eventKv, kv}}}};
    const auto told = WatchV3::decodeMessage(events.protobuf());
    HOLDS(told && told->events == expectedEvents);
}

extern "C" int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const QByteArray body(reinterpret_cast<const char *>(data), size);
    checkPage(body);
    checkLine(body);
    checkMessage(body);
    checkError(body);
    checkValue(body);
    return 0;
}
