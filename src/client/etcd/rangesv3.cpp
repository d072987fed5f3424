// SPDX-License-Identifier: MIT
#include "etcd/rangesv3.h"

#include "base/continuation.h"
#include "base/ready.h"
#include "etcd/keyranges.h"
#include "etcd/listingv3.h"

namespace EtcdRegistry {

static QFuture<Result<Listing>> readRange(CallsV3 &calls, const KeyRange &range, qint64 revision,
                                          const Message &options)
{
    const Message query{{ApiV3::Range::key, range.begin},
                        {ApiV3::Range::end, range.end},
                        {ApiV3::Range::revision, revision},
                        options};
    const auto decode = [](const Result<HttpReply> &reply) -> Result<Listing> {
        bool hasMore = false;
        return reply ? ListingV3::decodePage(*reply, &hasMore) : reply.error();
    };
    const auto readLocally = [&calls, query, decode](const Result<HttpReply> &reply) {
        if (reply || reply.error().code != Error::Code::NoLeader)
            return ready(decode(reply));
        HttpRequest request =
            calls.requestOf(ApiV3::range, {query, {ApiV3::Range::serializable, true}});
        request.header.clear(); // it requires a leader
        return calls.call(request) | then(&calls, decode);
    };
    HttpRequest request = calls.requestOf(ApiV3::range, query);
    request.hasFallback = true;
    return calls.call(request) | then(&calls, readLocally);
}

QFuture<Result<Listing>> readKeys(CallsV3 &calls, const KeyRange &range, int limit, qint64 revision)
{
    return readRange(calls, range, revision,
                     {{ApiV3::Range::limit, limit}, {ApiV3::Range::keysOnly, true}});
}

QFuture<Result<Listing>> readValue(CallsV3 &calls, const QString &key, qint64 revision)
{
    return readRange(calls, rangeOfKey(key), revision, {});
}

QFuture<Result<Listing>> countKeys(CallsV3 &calls, const KeyRange &range, qint64 revision)
{
    return readRange(calls, range, revision, {ApiV3::Range::countOnly, true});
}

} // namespace EtcdRegistry
