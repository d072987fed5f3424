// SPDX-License-Identifier: MIT
#include "platform/shell.h"

#include <QProcess>

using namespace Qt::StringLiterals;

namespace EtcdRegistry::Platform {

bool isUnsafeInQuotes(char32_t)
{
    return false;
}

void startInShell(QProcess &process, const QString &command, const QString &file)
{
    process.start(u"sh"_s, {u"-c"_s, command + " \"$1\""_L1, u"sh"_s, file}); // as git does
}

} // namespace EtcdRegistry::Platform
