// SPDX-License-Identifier: MIT
#pragma once

#include <QString>

namespace EtcdRegistry {

// Quoting for commands that people paste into a shell. Pure functions; any thread.

/// The text as one word, in single quotes, where shells expand nothing. Characters that would
/// control the terminal it is pasted into, or be invisible there, are written as octal numbers.
QString shellQuoted(const QString &text);

/// The text as one word for a shell, in quotes only if it needs them.
QString shellWord(const QString &text);

} // namespace EtcdRegistry
