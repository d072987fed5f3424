// SPDX-License-Identifier: MIT
#pragma once

#include <QString>

namespace EtcdRegistry::Cli {

/// The error for a word that is not a command, with a suggestion if it resembles one. A connection
/// string is not quoted, because it may contain a password.
QString unknownCommandText(const QString &word);

} // namespace EtcdRegistry::Cli
