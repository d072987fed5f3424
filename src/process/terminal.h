// SPDX-License-Identifier: MIT
#pragma once

#include <QString>

#include <cstdio>
#include <optional>

namespace EtcdRegistry {

/// Call first in main(). Afterwards the standard streams carry UTF-8 and ANSI colours without
/// conversion, and a write fails instead of ending the program when its reader has gone.
void prepareStandardStreams();

/// Whether a value of errno after a write to a standard stream means that its reader has gone.
bool isBrokenPipe(int error);

bool isTerminal(std::FILE *stream);

/// The width of the terminal on standard output; none if that is no terminal.
std::optional<qsizetype> terminalColumns();

/// How many columns a character takes in a terminal: 0, 1 or 2.
int characterColumns(char32_t character);

/// Asks on the terminal, without echo. Null if nothing could be read. Blocks.
QString readSecret(const QString &question);

} // namespace EtcdRegistry
