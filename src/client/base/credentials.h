// SPDX-License-Identifier: MIT
#pragma once

#include "base/result.h"

#include <QFuture>
#include <QString>

#include <memory>

namespace EtcdRegistry {

/// Knows the secrets of a connection, or where to ask for them: a keychain, or the user. All copies
/// of a ConnectionString share one of these, so that no secret is copied with them. Used by several
/// threads.
class Credentials
{
    Q_DISABLE_COPY_MOVE(Credentials)
public:
    enum class Secret {
        Password,   ///< of the connection's user
        Passphrase, ///< of the client certificate's key
    };

    Credentials() = default;
    virtual ~Credentials() = default;

    /// Asked whenever a secret is needed: for each login, and again after a refusal, so a running
    /// client takes a changed password from here. Fails if there is none, with a reason for the
    /// user. The future may finish in another thread.
    virtual QFuture<Result<QString>> ask(Secret secret) = 0;
    /// The cluster has refused the latest password, so a cached one may be out of date. In v2 it
    /// may also mean a missing permission. Called before each retry. Since 2.0.0.
    virtual void notePasswordRefused() {}
};

/// Secrets that are known already; a null one is not.
class KnownSecrets : public Credentials
{
public:
    explicit KnownSecrets(QString password, QString passphrase = {})
        : m_password(std::move(password))
        , m_passphrase(std::move(passphrase))
    {}

    QFuture<Result<QString>> ask(Secret secret) override;

private:
    const QString m_password;
    const QString m_passphrase;
};

} // namespace EtcdRegistry
