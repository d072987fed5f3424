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

    /// The drained rows of those that are wanted, and whose address is not registered again. An
    /// owner that has just stopped without revoking its lease counts until a heartbeat is overdue.
    QFuture<Result<Rows>> find(const std::function<bool(const Row &)> &isWanted);

private:
    Rows candidates(const std::function<bool(const Row &)> &isWanted) const;

    Session &m_session;
    QSet<qint64> m_endedLeases;
};

bool isDrainedByDeletion(RegistryId registry);
/// Explains the result of DeletedKeys::find(), with a line for each row; empty if there is none.
QStringList deletedKeyTexts(const Rows &rows, const Options &options);

} // namespace EtcdRegistry::Cli
