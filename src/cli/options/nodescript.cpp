// SPDX-License-Identifier: MIT
#include "cli/options/nodescript.h"

#include <QDir>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace EtcdRegistry::Cli {

/// node adds these extensions itself.
static bool isLoadable(const QString &path)
{
    return std::ranges::any_of(std::array{""_L1, ".js"_L1, ".json"_L1, ".node"_L1},
                               [&](auto suffix) { return QFileInfo::exists(path + suffix); });
}

QString nodeScript(const QString &word)
{
    if (QDir::isAbsolutePath(word) && isLoadable(word))
        return word;
    // npm takes every path as relative, and node would take a bare "inspect" for its own command.
    const QString path = "./"_L1 + word;
    return isLoadable(path) ? path : QString();
}

} // namespace EtcdRegistry::Cli
