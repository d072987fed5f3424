// SPDX-License-Identifier: MIT
#pragma once

#include <QtGlobal>

namespace EtcdRegistry {

/// Why the command `join` deregistered an instance that nobody had asked to stop. The numbers are
/// part of its lease IDs. Since 2.0.0.
enum class FailureReason : quint8 {
    None = 0,
    Check = 1,   ///< its health check failed
    Command = 2, ///< its process crashed, or exited with an error
};

} // namespace EtcdRegistry
