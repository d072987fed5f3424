// SPDX-License-Identifier: MIT
#pragma once

#include "cli/options/options.h"
#include "model/session/session.h"

namespace EtcdRegistry::Cli {

/// Finds instances that a drain on another machine may have deleted: the past has their keys, and
/// their leases are alive. Lives in the thread of the session, which must outlive it.
class DeletedKeys : public QObject
{
public:
    explicit DeletedKeys(Session &session)
        : m_session(session)
    {}

    /// Makes the session read the past of such layouts, if the options can select one. Call it
    /// before Session::start().
    void readPastFor(const Options &options);
    /// Sentences on why the past of such a registry is not read, or not yet; empty: it is. Only
    /// registries that have one of `services` count, or all if there is no service.
    QStringList unreadPast(const QList<ServiceId> &services) const;

    /// The deleted instances that are wanted, and whose address is not registered again.
    Rows candidates(const std::function<bool(const Row &)> &isWanted) const;
    /// Those whose lease is alive. Only its end shows that the owner has stopped.
    QFuture<Result<Rows>> alive(const Rows &rows);
    /// The same once all leases have ended, or once one was extended or has over two minutes left.
    QFuture<Result<Rows>> awaitLeaseEnds(const Rows &rows);
    /// A sentence if keys of these services may be missing from the past; else empty.
    QString limitText(const QList<ServiceId> &services) const;

private:
    Session &m_session;
    QSet<qint64> m_endedLeases;
    QHash<qint64, BootClock::time_point> m_firstDeadlines; ///< by lease
    QSet<qint64> m_lastingLeases;                          ///< whose end is not worth waiting for
};

bool isDrainedByDeletion(RegistryId registry);
/// Explains the result of DeletedKeys::alive(), with a line for each row; empty if there is none.
QStringList deletedKeyTexts(const Rows &rows, const Options &options);

} // namespace EtcdRegistry::Cli
