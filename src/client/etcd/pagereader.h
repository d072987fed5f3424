// SPDX-License-Identifier: MIT
#pragma once

#include "etcd/values.h"

namespace EtcdRegistry {

/// Takes the entries of a v3 listing page by page, so that they are never all in memory and are
/// processed while etcd prepares the next page. The listing's result then has no entries. No two
/// calls overlap.
class PageReader
{
    Q_DISABLE_COPY_MOVE(PageReader)
public:
    PageReader() = default;
    virtual ~PageReader() = default;

    /// The listing begins, or begins again at another revision: earlier pages are void.
    virtual void restart() = 0;
    /// Called in a worker thread, in the order of the keys. `total`: the number of keys in the
    /// listing as far as etcd has counted them, at most Listing::mostEntries.
    virtual void read(const Listing &page, qint64 total) = 0;
    /// Called in the thread that asked for the listing, after each page but the last, once a
    /// range has needed more than one.
    virtual void progressed(qint64 /*received*/, qint64 /*total*/) {}
};

} // namespace EtcdRegistry
