// SPDX-License-Identifier: MIT
#pragma once

#include "base/connectionstring.h"
#include "base/error.h"

namespace EtcdRegistry {

/// Whether a missing permission may be the cause. v2 reports a wrong password in the same way.
bool isDenial(const Error &error);
/// Whether another user name or password may help.
bool needsSignIn(const std::optional<Error> &error);

/// Adds the key prefix of a namespace to the detail of a permission error, and returns other errors
/// unchanged. A store cannot do this, because registries share it. In a layout without a root, the
/// prefix is that of `service`.
Error withDeniedKeys(Error error, const ConnectionString &registry, const QString &nameSpace,
                     const QString &service = {});

} // namespace EtcdRegistry
