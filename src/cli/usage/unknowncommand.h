// SPDX-License-Identifier: MIT
#pragma once

#include <QString>

namespace EtcdRegistry::Cli {

/// The error for a word that is not a command, with a suggestion if it resembles one. A connection
/// string is not quoted, because it may contain a password.
QString unknownCommandText(const QString &word);

/// Whether at most one letter is added, missing, wrong or swapped with its neighbour.
bool isTypoOf(QStringView word, QStringView name);

} // namespace EtcdRegistry::Cli
