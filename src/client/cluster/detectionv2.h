// SPDX-License-Identifier: MIT
#pragma once

#include "cluster/candidates.h"
#include "cluster/connection.h"

namespace EtcdRegistry {

/// Finds registries in the v2 store: it looks into some of the directories, and lists those that
/// have one. Must outlive the future.
class DetectionV2 : public QObject
{
    Q_OBJECT
public:
    /// Shares the connection, which must outlive it.
    explicit DetectionV2(Connection &first, const std::optional<QuickSearch> &quick = {});

    /// The registries that no earlier call has found; none if the nodes do not serve v2. One call
    /// at a time. Later calls skip known registries, and large or forbidden directories.
    QFuture<QList<FoundRegistry>> look();
    /// Adds entries below a known registry to the next look(), which does not read there.
    void addSamples(const QList<Entry> &entries) { m_samples += entries; }
    const QList<Entry> &unclaimed() const { return m_unclaimed; } ///< samples outside registries
    int requests() const { return m_requests; } ///< directories read by the last look()
    /// Why the last look() could read nothing, or was cut short.
    const std::optional<Error> &error() const { return m_error; }

private:
    QFuture<bool> hasChanged();
    QFuture<QList<Entry>> sample();
    QFuture<QList<FoundRegistry>> decide(const QList<Entry> &samples);
    void take(const QString &directory, const Result<Listing> &listing);
    QFuture<QList<FoundRegistry>> count(QList<CandidatePtr> candidates);

    Connection m_connection;
    const bool m_isQuick;
    const bool m_withCounts;
    QStringList m_roots{QString()};
    QStringList m_unread;
    QHash<QString, QStringList> m_unsampled; ///< directories, by their parent
    QSet<QString> m_skipped;
    QSet<RegistryId> m_known;
    QList<Entry> m_samples;
    QList<Entry> m_unclaimed;
    std::optional<Error> m_error;
    qint64 m_revision = -1;
    int m_requests = 0;
};

} // namespace EtcdRegistry
