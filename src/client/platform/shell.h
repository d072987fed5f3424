// SPDX-License-Identifier: MIT
#pragma once

#include <QString>

class QProcess;

namespace EtcdRegistry::Platform {

/// Whether a character between single quotes could run or expand something in one of this system's
/// shells. Copied commands are written for a POSIX shell, but on Windows they may be pasted into
/// cmd or PowerShell, which quote differently. False for every character on other systems.
bool isUnsafeInQuotes(char32_t character);

/// Starts a command line from the user, such as $EDITOR, in the system's shell. The file is its
/// last argument, whatever characters its name has.
void startInShell(QProcess &process, const QString &command, const QString &file);

} // namespace EtcdRegistry::Platform
