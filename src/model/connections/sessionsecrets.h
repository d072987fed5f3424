// SPDX-License-Identifier: MIT
#pragma once

#include "base/credentials.h"

#include <QObject>
#include <QPromise>

#include <array>
#include <vector>

namespace EtcdRegistry {

/// The secrets of one session. Each is looked for in the keychain when it is needed first, and then
/// asked of the user; it stays in memory until the session ends. Lives in the main thread, and has
/// to outlive the connections that use it; they may ask from any thread.
class SessionSecrets : public QObject, public Credentials
{
    Q_OBJECT
public:
    /// profile: the name by which the keychain knows the secrets; empty: it has none of them.
    explicit SessionSecrets(const QString &profile);

    QFuture<Result<QString>> ask(Secret secret) override;

    /// Knows from now on what these know already.
    void take(Credentials &known);
    /// The user's answer to wanted(); null: there will be none, and whoever asked fails.
    void answer(Secret secret, const QString &text);
    /// The cluster refuses the secret: the user is asked when it is needed again. False: that is of
    /// no use, as nobody was asked, or the same was refused before. It may be a right that is
    /// missing.
    bool refuse(Secret secret);
    /// Why the keychain could not be read, in sentences; empty: it could, or was not tried.
    const QString &keychainProblem() const { return m_keychainProblem; }

Q_SIGNALS:
    void wanted(EtcdRegistry::Credentials::Secret secret); ///< the user has to be asked

private:
    struct Known
    {
        QString text;    ///< null: not known
        QString refused; ///< by the cluster, the last time
        std::vector<QPromise<Result<QString>>> waiting;
    };

    void find(Secret secret);
    Known &known(Secret secret) { return m_known[size_t(secret)]; }

    QString m_profile;
    QString m_keychainProblem;
    std::array<Known, 2> m_known; ///< by Secret
};

} // namespace EtcdRegistry
