// SPDX-License-Identifier: MIT
#pragma once

#include "cluster/connection.h"
#include "etcd/watch.h"

#include <QTimer>

#include <memory>

namespace EtcdRegistry {

class PageReader;

/// Lists, watches and fingerprints the keys below a prefix, as Store does. In v3 it leaves out the
/// keys that the user may not read and, if the prefix is rootless, large subtrees of other
/// programs. The connection must be open for all calls, and outlive the scope.
class KeyScope : public QObject
{
    Q_OBJECT
public:
    KeyScope(Connection &connection, const QString &prefix);

    static bool isRootless(const QString &prefix) { return prefix.isEmpty() || prefix == u'/'; }

    /// v3: decides which ranges to read. list() does so when necessary.
    QFuture<Result<void>> resolve();

    /// v2 does not tell users their permissions. Limits the scope to a longer prefix; false: it is
    /// no longer than the current one.
    bool narrowTo(const QString &prefix);
    bool isPartial() const { return !m_permitted.isEmpty(); } ///< v3: some keys may not be read
    const QString &prefix() const { return m_prefix; }
    const QList<KeyRange> &ranges() const { return m_ranges; } ///< v3: those that are read
    bool covers(const QString &key) const;

    /// The reader, if any, gets the entries instead of the result. It is not used in v2, which has
    /// no pages, nor for a layout whose instances have sibling keys, which may be on another page.
    QFuture<Result<Listing>> list(std::shared_ptr<PageReader> reader = {});
    /// With several ranges, events are in order within each range, and the reported revision is the
    /// lowest that all have reached. A later watch repeats no event.
    std::unique_ptr<Watch> watch(const QUrl &endpoint, qint64 revision);
    /// withNewest: see StoreV3::fingerprint().
    QFuture<Result<Fingerprint>> fingerprint(qint64 sinceRevision, bool withNewest);

Q_SIGNALS:
    void permissionsChanged(); ///< of a partial scope; the next listing follows them

private:
    void checkPermissions();
    QFuture<Result<Listing>> listRanges(const std::shared_ptr<PageReader> &reader);
    QFuture<Result<void>> excludeUnrelated(const QList<KeyRange> &readable);
    void setRanges(const QList<KeyRange> &ranges);

    Connection &m_connection;
    QString m_prefix;
    QList<KeyRange> m_permitted; ///< empty: all keys below the prefix
    QList<KeyRange> m_ranges;    ///< never empty
    /// By range, the last revision that a watch has reported since the last listing; or 0.
    std::shared_ptr<QList<qint64>> m_reached;
    QPointer<Watch> m_watch;
    bool m_needsResolving;
    QTimer m_permissionsTimer;
};

/// v3: the first entry and the key count of each range, read in batches. If a whole batch gets no
/// response, the result ends with its errors.
QFuture<QList<Result<Listing>>> firstEntries(Connection &connection, const QList<KeyRange> &ranges,
                                             QObject *context);

} // namespace EtcdRegistry
