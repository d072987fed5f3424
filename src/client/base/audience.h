// SPDX-License-Identifier: MIT
#pragma once

#include <QString>

namespace EtcdRegistry {

// Advice names what its reader can do: commands and flags in a terminal, and actions in the window.
// Like the language, the audience holds for the whole process. Any thread.

enum class Audience { CommandLine, Window };

void setAudience(Audience audience); ///< CommandLine by default
QString forAudience(const QString &onCommandLine, const QString &inWindow);

} // namespace EtcdRegistry
