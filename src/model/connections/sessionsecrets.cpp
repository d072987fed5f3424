// SPDX-License-Identifier: MIT
#include "model/connections/sessionsecrets.h"

#include "base/continuation.h"
#include "model/connections/keychain.h"

#include <memory>

namespace EtcdRegistry {

SessionSecrets::SessionSecrets(const QString &profile)
    : m_profile(profile)
{}

QFuture<Result<QString>> SessionSecrets::ask(Secret secret)
{
    auto promise = std::make_shared<QPromise<Result<QString>>>();
    promise->start();
    const auto future = promise->future();
    QMetaObject::invokeMethod(this, [this, secret, promise] {
        Known &known = this->known(secret);
        known.waiting.push_back(std::move(*promise));
        if (!known.text.isNull())
            answer(secret, known.text);
        else if (known.waiting.size() == 1)
            find(secret);
    });
    return future;
}

void SessionSecrets::find(Secret secret)
{
    if (m_profile.isEmpty() || !known(secret).refused.isNull()) {
        Q_EMIT wanted(secret);
        return;
    }
    Keychain::read(m_profile, secret) | then(this, [this, secret](const Result<QString> &text) {
        m_keychainProblem = text ? QString() : text.error().detail;
        if (!text || text->isNull())
            Q_EMIT wanted(secret);
        else
            answer(secret, *text);
    });
}

void SessionSecrets::take(Credentials &known)
{
    auto *former = dynamic_cast<SessionSecrets *>(&known); // asked, it would ask the user
    for (const Secret secret : {Secret::Password, Secret::Passphrase}) {
        QString text;
        if (former)
            text = former->known(secret).text;
        else if (const auto asked = known.ask(secret); asked.isFinished() && asked.result())
            text = *asked.result();
        if (!text.isNull())
            this->known(secret).text = text;
    }
}

void SessionSecrets::answer(Secret secret, const QString &text)
{
    Known &known = this->known(secret);
    known.text = text;
    for (QPromise<Result<QString>> &promise : std::exchange(known.waiting, {})) {
        promise.addResult(
            text.isNull() ? Result<QString>(Error{
                .code = Error::Code::InvalidArgument,
                .detail =
                    secret == Secret::Password
                        ? tr("A password is required to connect.")
                        : tr("The key passphrase is required to use the client certificate.")})
                          : Result<QString>(text));
        promise.finish();
    }
}

bool SessionSecrets::refuse(Secret secret)
{
    Known &known = this->known(secret);
    if (known.text.isNull() || known.text == known.refused)
        return false;
    known.refused = std::exchange(known.text, {});
    return true;
}

} // namespace EtcdRegistry
