// SPDX-License-Identifier: MIT
#pragma once

#include "base/result.h"
#include "layout/instance.h"

#include <QFuture>

namespace EtcdRegistry {

class Registry;

/// How often a write is sent before an owner that keeps rewriting the key counts as a conflict.
constexpr int maxWriteAttempts = 20;

// Call these in the registry's thread. Their futures finish from its event loop, and are cancelled
// if it is destroyed.

/// The instance as its key has it now, with the siblings of `seen`; no value: the key is absent.
QFuture<Result<std::optional<Instance>>> currentInstance(Registry &registry, const Instance &seen);

/// Registry::remove(), repeated for the newest value while the key is the same registration (v2:
/// and differs only in noise). Conflict otherwise. Returns the instance as it was deleted; no
/// value: there was no such key.
QFuture<Result<std::optional<Instance>>> deregister(Registry &registry, const Instance &seen);

} // namespace EtcdRegistry
