// SPDX-License-Identifier: MIT
#include "http/passwordguard.h"

#include "base/continuation.h"

#include <QCryptographicHash>

#include <algorithm>

using namespace std::chrono_literals;

namespace EtcdRegistry {

PasswordGuard::PasswordGuard(const ConnectionString &connection)
    : m_user(connection.user)
    , m_source(connection.credentials ? connection.credentials
                                      : std::make_shared<KnownSecrets>(QString()))
{}

QFuture<Result<QByteArray>> PasswordGuard::basicAuthorization()
{
    return m_source->ask(Credentials::Secret::Password)
           | then(this, [this](const Result<QString> &password) -> Result<QByteArray> {
                 if (!password)
                     return password.error();
                 const QString login = m_user + u':' + *password;
                 return QByteArray("Basic " + login.toUtf8().toBase64());
             });
}

QFuture<Result<QByteArray>> PasswordGuard::renewBasicAuthorization()
{
    m_source->notePasswordRefused();
    return basicAuthorization();
}

QFuture<Result<QString>> PasswordGuard::loginPassword()
{
    if (m_pause > 0ms)
        m_source->notePasswordRefused();
    const auto check = [this](const Result<QString> &password) -> Result<QString> {
        if (!password)
            return password;
        const QByteArray hash =
            QCryptographicHash::hash(password->toUtf8(), QCryptographicHash::Sha256);
        if (std::exchange(m_lastHash, hash) != hash)
            reset();
        return m_blocked.hasExpired() ? password : m_refusal;
    };
    return m_source->ask(Credentials::Secret::Password) | then(this, check);
}

void PasswordGuard::noteLogin(const Result<QByteArray> &token)
{
    // The same password becomes valid again when an administrator creates the missing user.
    constexpr std::chrono::milliseconds minPause = 4s, maxPause = 16s;
    if (token) {
        m_pause = 0ms;
    } else if (token.error().code == Error::Code::LoginRefused && !token.error().isTokenRejected()
               && m_blocked.hasExpired()) {
        m_refusal = token.error();
        m_pause = std::clamp(2 * m_pause, minPause, maxPause);
        m_blocked = QDeadlineTimer(m_pause);
    }
}

void PasswordGuard::reset()
{
    m_blocked = QDeadlineTimer(0);
}

} // namespace EtcdRegistry
