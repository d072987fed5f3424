// SPDX-License-Identifier: MIT
#pragma once

#include "base/waiters.h"
#include "cluster/keycounts.h"
#include "cluster/ownkeys.h"
#include "etcd/watch.h"

#include <QTimer>

#include <limits>
#include <memory>

namespace EtcdRegistry {

class PageReader;

/// Lists, watches and fingerprints the keys below a prefix, as Store does. In v3 it leaves out the
/// keys that the user may not read and, if the prefix is rootless, those of other programs (see
/// OwnKeys). The connection must be open for all calls, and outlive the scope.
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
    /// v3: if the user may read only parts of the prefix, and these are more than `count` ranges,
    /// listing fails with PermissionDenied. Each range costs a watch.
    void setMaxPermittedRanges(qsizetype count) { m_maxPermittedRanges = count; }
    bool isPartial() const { return !m_permitted.isEmpty(); } ///< v3: some keys may not be read
    const QString &prefix() const { return m_prefix; }
    const QList<KeyRange> &ranges() const { return m_ranges; } ///< v3: those that are read
    bool mayRead(const QString &key) const;
    bool mayReadAllBelow(const QString &prefix) const;
    /// v3: ranges(), and where a rootless registry had further keys at a past revision.
    QFuture<Result<QList<KeyRange>>> rangesAt(qint64 revision);
    qint64 pastSurveyCost() const { return m_pastSurveyCost; } ///< of all those; see surveyCost()
    void searchAgain(); ///< of a rootless scope that is watched; may lead to outdated()

    /// The reader, if any, gets the entries instead of the result. It is not used in v2, which has
    /// no pages, nor for a layout whose instances have sibling keys, which may be on another page.
    QFuture<Result<Listing>> list(std::shared_ptr<PageReader> reader = {});
    /// Fails with PermissionDenied instead of listing only a part.
    QFuture<Result<Listing>> listWhole();
    /// From now on if `revision` is 0.
    /// With several ranges, events are in order within each range, and the reported revision is the
    /// lowest that all have reached. A later watch repeats no event.
    std::unique_ptr<Watch> watch(const QUrl &endpoint, qint64 revision);
    /// withNewest: see StoreV3::fingerprint().
    QFuture<Result<Fingerprint>> fingerprint(qint64 sinceRevision, bool withNewest);

Q_SIGNALS:
    void permissionsChanged(); ///< of a partial scope; the next listing follows them
    /// The watch of a rootless scope misses instances, or receives other programs' values. End it,
    /// and list again.
    void outdated();

private:
    void checkPermissions();
    QFuture<Result<Listing>> listRanges(const std::shared_ptr<PageReader> &reader);
    QFuture<Result<void>> excludeUnrelated(const QList<KeyRange> &readable);
    QFuture<Result<void>> search(const QList<KeyRange> &readable);
    void countOutside(bool hadNews);
    void noteWrites(const QList<Event> &events);
    bool needsSearch() const;
    bool isWatched() const;
    void setRanges(const QList<KeyRange> &ranges);

    Connection &m_connection;
    QString m_prefix;
    QList<KeyRange> m_permitted; ///< empty: all keys below the prefix
    qsizetype m_maxPermittedRanges = std::numeric_limits<qsizetype>::max();
    QList<KeyRange> m_ranges; ///< never empty
    /// By range, the last revision that a watch has reported since the last listing; or 0.
    std::shared_ptr<QList<qint64>> m_reached;
    QPointer<Watch> m_watch;
    OwnKeys m_ownKeys;
    Waiters<Result<void>> m_searchWaiters;
    QList<KeyRange> m_searched; ///< what was readable when the ranges were chosen
    KeyCounts m_counts;
    qint64 m_pastSurveyCost = 0;
    qsizetype m_foreignBytes = 0; ///< that the watch has received
    int m_intrusions = 0;         ///< how often they were too many
    QTimer m_permissionsTimer;
};

/// KeyScope::listWhole() of a temporary scope.
QFuture<Result<Listing>> listOwnKeys(Connection &connection, const QString &prefix,
                                     QObject *context);

} // namespace EtcdRegistry
