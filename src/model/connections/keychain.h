// SPDX-License-Identifier: MIT
#pragma once

#include "base/credentials.h"

namespace EtcdRegistry {

/// The system's keychain: the only place where secrets of saved connections are kept. Without one,
/// or in a build without QtKeychain, nothing is found and nothing is kept. For the main thread.
class Keychain
{
public:
    static bool isBuiltIn();

    /// The secret of the profile with this name; a null text: there is none. An error says that the
    /// keychain is missing or locked, and what to do.
    static QFuture<Result<QString>> read(const QString &profile, Credentials::Secret secret);
    /// Keeps the secret, or forgets it if it is null. The future gets an empty text, or sentences
    /// that say why the keychain does not keep it.
    static QFuture<QString> write(const QString &profile, Credentials::Secret secret,
                                  const QString &text);
};

} // namespace EtcdRegistry
