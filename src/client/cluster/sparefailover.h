// SPDX-License-Identifier: MIT
#pragma once

#include "cluster/spares.h"

#include <memory>

namespace EtcdRegistry {

/// Gives the transport one spare member when none of its hosts works, and takes it back when a
/// named host has a leader again.
///
/// Another cluster may have taken over an address since it was accepted. So a spare is used only
/// if it has reached the last revision or raft index that we saw, is not the only member,
/// and either a second spare has the same leader or no other one responds.
class SpareFailover : public QObject
{
    Q_OBJECT
public:
    SpareFailover(Connection &connection, Spares &spares);

Q_SIGNALS:
    void switched(); ///< to a spare

private:
    /// The response of a spare that may still be our member.
    struct Vote
    {
        QUrl address;
        QString memberId;
        std::optional<RaftStatus> status{}; ///< no value: it has no leader
        bool isCurrent = false;             ///< and serves our API
    };
    struct Poll;

    void search();
    void poll();
    QFuture<std::optional<Vote>> voteOf(const QUrl &address, const QString &memberId);
    QFuture<Result<QList<Member>>> membersAt(const QUrl &address);
    bool lacksV2(const Result<QList<Member>> &listed) const;
    void decide(Poll &poll);
    void use(const QUrl &spare);
    void checkNamedHosts();
    void returnTo(const QUrl &host);
    RaftStatus lastSeen() const;

    Connection &m_connection;
    Transport &m_transport;
    Spares &m_spares;
    BootClock::time_point m_searchBegan;
    BootClock::time_point m_nextSearch;
    BootClock::time_point m_returned; ///< when a named host was last found to be back
    std::chrono::seconds m_returnDelay{1};
    QTimer m_returnTimer;
};

} // namespace EtcdRegistry
