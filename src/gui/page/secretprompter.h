// SPDX-License-Identifier: MIT
#pragma once

#include "base/connectionstring.h"

#include <QObject>

#include <memory>

namespace EtcdRegistry {

class SessionPage;
class SessionSecrets;

/// Prompts for the password and passphrase of a page's connection, and stores those that the user
/// wants to keep once the cluster has accepted them. The page owns it.
class SecretPrompter : public QObject
{
    Q_OBJECT
public:
    /// `typed`: the password in the connection string; null: none.
    SecretPrompter(SessionPage &page, Credentials *typed);

    std::shared_ptr<Credentials> credentials() const;
    /// The cluster has refused the password. Returns whether another attempt prompts again.
    bool refusePassword();
    void prompt(Credentials::Secret secret); ///< a password prompt asks for the user too
    /// Prompts for the same user while the session is open. Cancelling changes nothing.
    void signInAgain();
    void accept(); ///< the cluster has accepted the secrets

Q_SIGNALS:
    void keychainFailed(const QString &message);
    /// The session must start again as this user. Empty: the connection has none, and none was
    /// given.
    void userChanged(const QString &user);
    void postponed(); ///< a prompt waits for the page's tab to be selected

private:
    void tryNewPassword();
    void openDialog(Credentials::Secret secret, bool isOptional);

    SessionPage &m_page;
    std::shared_ptr<SessionSecrets> m_secrets;
    QList<std::pair<Credentials::Secret, QString>> m_toKeep;
    bool m_isRefused = false;
};

} // namespace EtcdRegistry
