// SPDX-License-Identifier: MIT
// For builds without QtKeychain: no secret is kept.
#include "model/connections/keychain.h"

#include "base/ready.h"

#include <QCoreApplication>

namespace EtcdRegistry {

bool Keychain::isBuiltIn()
{
    return false;
}

QFuture<Result<QString>> Keychain::read(const QString &, Credentials::Secret)
{
    return ready(Result<QString>(QString()));
}

QFuture<QString> Keychain::write(const QString &, Credentials::Secret, const QString &)
{
    return ready(QCoreApplication::translate("EtcdRegistry::Keychain",
                                             "This build has no keychain support."));
}

} // namespace EtcdRegistry
