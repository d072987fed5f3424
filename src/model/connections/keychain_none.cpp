// SPDX-License-Identifier: MIT
// For builds without QtKeychain: no secret is kept.
#include "model/connections/keychain.h"

#include <QCoreApplication>

namespace EtcdRegistry {

bool Keychain::isBuiltIn()
{
    return false;
}

QFuture<QString> Keychain::read(const QString &, Credentials::Secret)
{
    return ready(QString());
}

QFuture<QString> Keychain::write(const QString &, Credentials::Secret, const QString &)
{
    return ready(QCoreApplication::translate("EtcdRegistry::Keychain",
                                             "this build has no keychain support"));
}

} // namespace EtcdRegistry
