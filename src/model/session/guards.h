// SPDX-License-Identifier: MIT
#pragma once

namespace EtcdRegistry {

/// The protection of an open session. A plain value.
struct Guards
{
    enum class Access {
        Writable,
        Undecided, ///< new writes are refused; existing registrations are kept alive
        ReadOnly,  ///< heartbeats and scenarios stop too
    };

    bool isProduction = false;
    Access access = Access::Writable;

    bool operator==(const Guards &) const = default;
};

} // namespace EtcdRegistry
