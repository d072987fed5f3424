// SPDX-License-Identifier: MIT
#pragma once

namespace EtcdRegistry {

/// Milliseconds after which a test stops waiting. It detects hangs and says nothing about speed. To
/// show that an operation does not wait for a timeout, configure a timeout far above this limit.
inline constexpr int hangLimit = 40'000;

} // namespace EtcdRegistry
