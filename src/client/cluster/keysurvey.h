// SPDX-License-Identifier: MIT
#pragma once

#include "cluster/connection.h"
#include "layout/layouts.h"

#include <QHash>
#include <QMap>

namespace EtcdRegistry {

/// A key's top-level directory with its slash, such as "/registry/", or else the fixed prefix of
/// its layout; empty: it has neither.
QString subtreeOf(const QString &key);

/// Those of the keys that have a lease, found by bisection and without reading a value. A key that
/// cannot be checked counts as permanent.
QFuture<QStringList> leasedAmong(CallsV3 &calls, const QStringList &keys);

/// Reads a bounded overview of the keys in the v3 store, without values. It only counts the keys of
/// well-known programs and the rest of very large directories. For one run(), on an open
/// connection.
class KeySurvey : public QObject
{
public:
    struct Overview
    {
        QMap<QString, Entry> keys;
        QMap<QString, qint64> skipped;  ///< number of unread keys, by prefix
        QMap<QString, qint64> programs; ///< number of keys, by program
        QList<KeyRange> ranges;         ///< that were surveyed
        qint64 revision = 0;            ///< of the first page
        bool isPartial = false;         ///< the user may not read everything
        bool hasMore = false;           ///< some keys were neither read nor counted
    };

    KeySurvey(Connection &connection, qint64 revision); ///< 0: the current one
    /// For readable ranges at a revision (0: the current one). It reads up to a million keys, and
    /// treats those of well-known programs like any others.
    KeySurvey(Connection &connection, const QList<KeyRange> &ranges, qint64 revision);

    void exclude(const QString &prefix) { m_excluded = prefix; } ///< before run(); empty: nothing
    /// Before run(): takes over what an earlier survey has learned about the user's permissions.
    void adoptPermissions(const Overview &earlier);
    /// Before run(): requests the first pages now. Nothing more is read until run().
    void readAhead();
    QFuture<Result<void>> run();
    qint64 requestedRevision() const { return m_revision; }
    Overview &overview() { return m_overview; }

private:
    QFuture<Result<Listing>> readPage(const KeyRange &range);
    QFuture<Result<void>> take(const KeyRange &range, const Result<Listing> &page);
    QFuture<Result<void>> findReadable();
    QFuture<Result<void>> skip(const QString &directory, const QString &program);
    QFuture<Result<void>> hop(const QString &prefix, const KeyRange &rest, int hopsLeft);
    QString widened(const QString &directory);

    Connection &m_connection;
    Overview m_overview;
    QList<KeyRange> m_unread;
    QList<std::pair<KeyRange, QFuture<Result<Listing>>>> m_pagesAhead;
    QString m_excluded;
    QHash<QString, int> m_skips; ///< by parent directory
    int m_fullPages = 0;
    qint64 m_revision = 0;
    bool m_isThorough = false;
};

} // namespace EtcdRegistry
