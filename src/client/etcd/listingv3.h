// SPDX-License-Identifier: MIT
#pragma once

#include "base/workers.h"
#include "etcd/callsv3.h"
#include "etcd/values.h"

#include <memory>

namespace EtcdRegistry {

class PageReader;

/// Lists the keys of one or more ranges, page by page, all at one revision.
class ListingV3 : public QObject
{
    Q_OBJECT
public:
    explicit ListingV3(CallsV3 &calls);

    /// If there is no leader, the listing is what one node has, which may be outdated, and
    /// Listing::noLeader is set. With a reader, that gets the entries instead of the result.
    /// `revision`: a past one to list; 0: the current one.
    QFuture<Result<Listing>> list(const QList<KeyRange> &ranges,
                                  const std::shared_ptr<PageReader> &reader = {},
                                  qint64 revision = 0);

    /// Decodes one page of a listing; `*more` tells whether others follow. Any thread.
    static Result<Listing> decodePage(const HttpReply &reply, bool *more);

private:
    struct Pages;

    QFuture<Result<Listing>> pagesOf(const QList<KeyRange> &ranges,
                                     const std::shared_ptr<PageReader> &reader, int begins);
    QFuture<Result<Listing>> allOf(const std::shared_ptr<Pages> &pages);
    QFuture<Result<HttpReply>> ask(const Pages &pages, const KeyRange &range);
    QFuture<Result<HttpReply>> askWithNext(Pages &pages);
    QFuture<Result<Listing>> take(const std::shared_ptr<Pages> &pages,
                                  QFuture<Result<HttpReply>> answer);

    CallsV3 &m_calls;
    Workers m_decoders{1}; ///< a long page is decoded in parallel anyway
};

} // namespace EtcdRegistry
