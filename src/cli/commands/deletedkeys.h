// SPDX-License-Identifier: MIT
#pragma once

#include "cli/options/options.h"
#include "model/session/session.h"

namespace EtcdRegistry::Cli {

/// Finds instances that a drain on another machine may have deleted: the past has their keys, and
/// their owners still renew the leases. Lives in the thread of the session, which must outlive it.
class DeletedKeys : public QObject
{
public:
    explicit DeletedKeys(Session &session)
        : m_session(session)
    {}

    /// Makes the session read the past if the options can select such a layout. Call it before
    /// Session::start().
    void readPastFor(const Options &options);

    /// The deleted instances that are wanted, and whose address is not registered again.
    Rows candidates(const std::function<bool(const Row &)> &isWanted) const;
    /// Those whose lease is alive. An owner that has stopped without revoking its lease counts
    /// until a heartbeat is overdue.
    QFuture<Result<Rows>> alive(const Rows &rows);
    /// The same once one of them hasRenewed(), or once that is no longer worth waiting for.
    QFuture<Result<Rows>> awaitRenewal(const Rows &rows);
    bool hasRenewed(const Row &row) const { return m_renewed.contains(row.instance->lease); }
    /// A sentence if keys of these services may be missing from the past; else empty.
    QString limitText(const QList<ServiceId> &services) const;

private:
    Session &m_session;
    QSet<qint64> m_endedLeases;
    QSet<qint64> m_renewed;
    QHash<qint64, LeaseTime> m_firstReadings;
};

bool isDrainedByDeletion(RegistryId registry);
/// Explains the result of DeletedKeys::alive(), with a line for each row; empty if there is none.
QStringList deletedKeyTexts(const Rows &rows, const Options &options);

} // namespace EtcdRegistry::Cli
