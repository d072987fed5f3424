// SPDX-License-Identifier: MIT
#pragma once

#include "cluster/connection.h"

#include <functional>

namespace EtcdRegistry {

/// Reads v3 values to find out which keys are registrations. etcd does not report a value's size in
/// advance, so it starts with few, and skips a directory or subtree once that has returned some
/// kilobytes of other programs' values. The connection must be open, and outlive it.
class ValueSampler : public QObject
{
public:
    using Test = std::function<bool(const Entry &)>;

    ValueSampler(Connection &connection, Test isRegistration);

    /// Starts a search among these keys. Values of earlier searches are reused where they still
    /// apply.
    void begin(const QMap<QString, Entry> &keys, qint64 revision = 0);
    /// Reads those of the keys that the limits allow and, when it is their turn, `isNeeded`
    /// accepts. One call at a time. Fails only if no node responds.
    QFuture<Result<void>> read(const QList<Entry> &keys, Test isNeeded = {});

    const QMap<QString, Entry> &values() const { return m_values; }
    bool hasRegistration(const QString &directory) const
    {
        return m_directories.contains(directory);
    }

private:
    QFuture<Result<void>> readBatch(qsizetype size);
    QFuture<Result<Listing>> readListed(const Entry &entry);
    qsizetype charge(const Entry &listed, const Entry &value);

    Connection &m_connection;
    const Test m_isRegistration;
    Test m_isNeeded;
    qint64 m_revision = 0;
    QList<Entry> m_waiting;
    QMap<QString, Entry> m_values;
    QSet<QString> m_directories;                  ///< with a registration
    QSet<QString> m_earlierDirectories;           ///< the same at other past revisions
    QHash<QString, qsizetype> m_bytesByDirectory; ///< of other programs
    QHash<QString, qsizetype> m_bytesByKind;
};

} // namespace EtcdRegistry
