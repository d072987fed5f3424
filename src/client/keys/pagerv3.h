// SPDX-License-Identifier: MIT
#pragma once

#include "keys/keyspacev3.h"

namespace EtcdRegistry {

/// v3 has no directories. One level is listed by skipping the rest of each directory that does not
/// end on the page.
class PagerV3 : public KeyPager
{
public:
    PagerV3(KeyspaceV3 &keyspace, const QString &prefix, Mode mode);

    QFuture<Result<KeyPage>> next() override;

private:
    QFuture<Result<KeyPage>> recover(const Error &error);
    KeyPage take(const Listing &listing);
    void narrow(const Listing &listing, bool hasSkipped);
    void adaptLimit(const QList<Entry> &entries);

    KeyspaceV3 &m_keyspace;
    const QString m_prefix;
    const Mode m_mode;
    QList<KeyRange> m_unread;
    int m_limit;
    std::optional<qint64> m_total;
    qint64 m_firstRevision = 0;
    qint64 m_revision = 0;         ///< at which pages are read; 0: the current one
    QByteArray m_lastKey;          ///< of the previous page
    std::optional<Error> m_denial; ///< of the whole prefix
    bool m_wasAnyReadable = false;
};

} // namespace EtcdRegistry
