// SPDX-License-Identifier: MIT
#include "base/credentials.h"

#include "base/ready.h"

namespace EtcdRegistry {

QFuture<Result<QString>> KnownSecrets::ask(Secret secret)
{
    return ready(Result<QString>(secret == Secret::Password ? m_password : m_passphrase));
}

} // namespace EtcdRegistry
