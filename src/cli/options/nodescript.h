// SPDX-License-Identifier: MIT
#pragma once

#include <QString>

namespace EtcdRegistry::Cli {

/// The argument with which node runs what npm's command would load for this word: a file, with or
/// without its extension, or a package's folder. Empty if there is none.
QString nodeScript(const QString &word);

} // namespace EtcdRegistry::Cli
