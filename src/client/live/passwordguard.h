// SPDX-License-Identifier: MIT
#pragma once

#include "base/connectionstring.h"

#include <QDeadlineTimer>
#include <QObject>

namespace EtcdRegistry {

/// Keeps automatic retries from sending a password that etcd has just refused: for a minute, ask()
/// returns the refusal instead. Another password passes at once. For the thread that made it only.
class PasswordGuard : public QObject, public Credentials
{
public:
    explicit PasswordGuard(std::shared_ptr<Credentials> source); ///< null: empty secrets

    QFuture<Result<QString>> ask(Secret secret) override;
    void noteFailure(const Error &error); ///< ignores errors other than a wrong password
    void reset() { m_blocked = QDeadlineTimer(0); }

private:
    std::shared_ptr<Credentials> m_source;
    QByteArray m_lastHash;
    Error m_refusal;
    QDeadlineTimer m_blocked{0};
};

/// The connection as a live view uses it: read-only, and with its credentials behind the guard.
ConnectionString forWatching(ConnectionString text, const std::shared_ptr<PasswordGuard> &guard);

} // namespace EtcdRegistry
