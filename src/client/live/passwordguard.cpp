// SPDX-License-Identifier: MIT
#include "live/passwordguard.h"

#include "base/continuation.h"

#include <QCryptographicHash>

namespace EtcdRegistry {

PasswordGuard::PasswordGuard(std::shared_ptr<Credentials> source)
    : m_source(source ? std::move(source) : std::make_shared<KnownSecrets>(QString()))
{}

QFuture<Result<QString>> PasswordGuard::ask(Secret secret)
{
    const auto check = [this, secret](const Result<QString> &text) -> Result<QString> {
        if (!text || secret != Secret::Password)
            return text;
        const QByteArray hash =
            QCryptographicHash::hash(text->toUtf8(), QCryptographicHash::Sha256);
        if (std::exchange(m_lastHash, hash) != hash)
            reset();
        return m_blocked.hasExpired() ? text : m_refusal;
    };
    return m_source->ask(secret) | then(this, check);
}

void PasswordGuard::noteFailure(const Error &error)
{
    // An expired token has the same code.
    if (error.code == Error::Code::LoginRefused && error.detail.contains(u"authentication failed")
        && m_blocked.hasExpired()) {
        m_refusal = error;
        m_blocked = QDeadlineTimer(std::chrono::minutes(1));
    }
}

ConnectionString forWatching(ConnectionString text, const std::shared_ptr<PasswordGuard> &guard)
{
    text.readOnly = true;
    if (text.credentials || !text.user.isEmpty())
        text.credentials = guard;
    return text;
}

} // namespace EtcdRegistry
