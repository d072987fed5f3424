// SPDX-License-Identifier: MIT
#include "process/terminal.h"

#include <cerrno>
#include <csignal>
#include <cwchar>

#include <sys/ioctl.h>
#include <unistd.h>

namespace EtcdRegistry {

void prepareStandardStreams()
{
    // A file size limit becomes a write error. Unlike SIG_IGN, child programs do not inherit this.
    std::signal(SIGXFSZ, [](int) {});
    std::signal(SIGPIPE, SIG_IGN);
}

bool isBrokenPipe(int error)
{
    return error == EPIPE;
}

bool isTerminal(std::FILE *stream)
{
    return isatty(fileno(stream)) != 0;
}

std::optional<qsizetype> terminalColumns()
{
    winsize size{};
    if (!isTerminal(stdout) || ioctl(STDOUT_FILENO, TIOCGWINSZ, &size) != 0 || size.ws_col == 0)
        return {};
    return size.ws_col;
}

int characterColumns(char32_t character)
{
    const int width = ::wcwidth(wchar_t(character));
    return width < 0 ? 1 : width;
}

QString readSecret(const QString &question)
{
    const char *answer = getpass(qPrintable(question));
    return answer ? QString::fromLocal8Bit(answer) : QString();
}

} // namespace EtcdRegistry
