// SPDX-License-Identifier: MIT
#pragma once

#include <QString>

namespace EtcdRegistry::Cli {

struct CommandInfo;

/// The error for a word that is not a command, with a suggestion if it resembles one. A connection
/// string is not quoted, because it may contain a password.
QString unknownCommandText(const QString &word);

/// What to write instead of an unknown option of a command, which may be null. Empty: no advice.
QString unknownOptionAdvice(const QString &option, const CommandInfo *command);

} // namespace EtcdRegistry::Cli
