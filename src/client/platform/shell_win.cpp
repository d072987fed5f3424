// SPDX-License-Identifier: MIT
#ifdef _WIN32
#include "platform/shell.h"

#include <QDir>
#include <QProcess>

#include <string_view>

using namespace Qt::StringLiterals;

namespace EtcdRegistry::Platform {

bool isUnsafeInQuotes(char32_t character)
{
    // cmd ignores single quotes. PowerShell ends them at typographic ones too, and counts
    // parentheses without regard to them inside "$(...)".
    constexpr std::u32string_view unsafe = U"\n&|<>^%!()$`'\u2018\u2019\u201a\u201b";
    return unsafe.find(character) != unsafe.npos;
}

void startInShell(QProcess &process, const QString &command, const QString &file)
{
    // cmd expands a variable only once, so a percent sign in the file's name stays as it is.
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.insert(u"EDITED_FILE"_s, QDir::toNativeSeparators(file));
    process.setProcessEnvironment(environment);
    process.setProgram(environment.value(u"ComSpec"_s, u"cmd.exe"_s));
    process.setNativeArguments(u"/d /s /c \""_s + command + u" \"%EDITED_FILE%\"\""_s);
    process.start();
}

} // namespace EtcdRegistry::Platform

#endif
