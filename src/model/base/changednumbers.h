// SPDX-License-Identifier: MIT
#pragma once

#include <QByteArrayView>

#include <optional>

namespace EtcdRegistry {

/// Identifies the long numbers in which two documents differ, as time stamps and counters do; no
/// value: they differ otherwise. Layouts give a meaning to single values only if they are short, as
/// a weight of 0 is. Pure; any thread.
std::optional<size_t> changedNumbers(QByteArrayView before, QByteArrayView after);

} // namespace EtcdRegistry
