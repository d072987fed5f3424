// SPDX-License-Identifier: MIT
#pragma once

#include "base/connectionstring.h"

namespace EtcdRegistry {

class SessionSecrets;

/// The secrets that the user last typed or tested, so that connecting does not prompt for them
/// again. They stay in memory, and are only given to the same user at the same hosts, with the
/// same route and TLS settings. Main thread.
class TypedSecrets
{
public:
    void remember(const ConnectionString &connection); ///< its credentials, if it has any
    void clear() { m_connection = {}; }

    /// The connection's own secrets, and those remembered for it. Others are read from the keychain
    /// entry of the saved connection `profile`, or else SessionSecrets::wanted() is emitted.
    std::shared_ptr<SessionSecrets> secretsFor(const ConnectionString &connection,
                                               const QString &profile = {}) const;
    /// The connection with those secrets, if any are remembered for it.
    ConnectionString completed(ConnectionString connection) const;

private:
    bool matches(const ConnectionString &connection) const;

    ConnectionString m_connection;
};

/// What became of a secret that was to be saved.
struct SecretReport
{
    bool isSaved = false;
    QString text; ///< sentences for the user
};

/// Writes a secret of the saved connection `profile` to the keychain.
QFuture<SecretReport> saveSecret(const QString &profile, Credentials::Secret secret,
                                 const QString &text);

} // namespace EtcdRegistry
