// SPDX-License-Identifier: MIT
#pragma once

namespace EtcdRegistry {

/// What a write does if another client's entry is at the key.
enum class WhenThere {
    Replace,  ///< replaces it, unless it would not come back: see Service::whenThere
    Refuse,   ///< like Replace if it has the same value; else Error::Code::Taken
    TakeOver, ///< replaces it for good, even if it is permanent. Since 2.0.0.
};

} // namespace EtcdRegistry
