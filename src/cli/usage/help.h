// SPDX-License-Identifier: MIT
#pragma once

#include "cli/usage/commandtable.h"

namespace EtcdRegistry::Cli {

// Texts that are made from the table of commands and options.

/// The help of a command; null: the overview of all commands. Lines fit a terminal of 80 columns.
QString helpText(const CommandInfo *command = nullptr);

/// The manual page, in troff.
QString manualPage();

/// The script by which a shell (bash, zsh or fish) completes commands, options and their values.
QString completionScript(const QString &shell);

} // namespace EtcdRegistry::Cli
