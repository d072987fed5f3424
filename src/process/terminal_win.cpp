// SPDX-License-Identifier: MIT
#ifdef _WIN32
#include "process/terminal.h"

#include <algorithm>
#include <cerrno>
#include <cstdlib>

#include <fcntl.h>
#include <io.h>
#include <windows.h>

namespace EtcdRegistry {
namespace {

HANDLE handleOf(std::FILE *stream)
{
    return reinterpret_cast<HANDLE>(_get_osfhandle(_fileno(stream)));
}

/// A program with a window starts without a console. It prints to that of its caller, if any.
void attachToParentConsole()
{
    const bool hasOutput = _fileno(stdout) >= 0, hasErrors = _fileno(stderr) >= 0;
    if ((hasOutput && hasErrors) || !AttachConsole(ATTACH_PARENT_PROCESS))
        return;
    if (!hasOutput)
        std::freopen("CONOUT$", "w", stdout);
    if (!hasErrors)
        std::freopen("CONOUT$", "w", stderr);
}

/// Restores what it finds, because the console belongs to the calling shell.
class ConsoleState
{
public:
    ~ConsoleState() { restore(); }

    void restore() const
    {
        std::fflush(nullptr);
        SetConsoleOutputCP(m_codePage);
        if (m_hasInput)
            SetConsoleMode(handleOf(stdin), m_inputMode);
    }

private:
    UINT m_codePage = GetConsoleOutputCP();
    DWORD m_inputMode = 0;
    bool m_hasInput = GetConsoleMode(handleOf(stdin), &m_inputMode);
};

const ConsoleState &originalState()
{
    static const ConsoleState state;
    return state;
}

/// Handlers that are added later run first, so this one runs only if Ctrl+C ends the program.
BOOL WINAPI restoreBeforeExit(DWORD)
{
    originalState().restore();
    return FALSE;
}

} // namespace

void prepareStandardStreams()
{
    attachToParentConsole();
    originalState();
    SetConsoleCtrlHandler(restoreBeforeExit, TRUE);
    SetConsoleOutputCP(CP_UTF8);
    if (!isTerminal(stdin)) // on a console, text mode lets Ctrl+Z end the input
        _setmode(_fileno(stdin), _O_BINARY);
    for (std::FILE *stream : {stdout, stderr}) {
        _setmode(_fileno(stream), _O_BINARY);
        if (DWORD mode = 0; GetConsoleMode(handleOf(stream), &mode))
            SetConsoleMode(handleOf(stream), mode | ENABLE_VIRTUAL_TERMINAL_PROCESSING);
    }
}

bool isBrokenPipe(int error)
{
    return error == EPIPE || _doserrno == ERROR_NO_DATA || _doserrno == ERROR_BROKEN_PIPE;
}

bool isTerminal(std::FILE *stream)
{
    DWORD mode = 0;
    return GetConsoleMode(handleOf(stream), &mode); // isatty() is also true for NUL
}

std::optional<qsizetype> terminalColumns()
{
    CONSOLE_SCREEN_BUFFER_INFO info;
    if (!GetConsoleScreenBufferInfo(handleOf(stdout), &info))
        return {};
    return info.srWindow.Right - info.srWindow.Left + 1;
}

int characterColumns(char32_t character)
{
    const QChar::Category category = QChar::category(character);
    if (category == QChar::Mark_NonSpacing || category == QChar::Mark_Enclosing
        || category == QChar::Other_Format)
        return 0;
    // The blocks of East Asian wide characters and emoji
    constexpr std::pair<char32_t, char32_t> wide[] = {
        {0x1100, 0x115f},   {0x2e80, 0x303e},   {0x3041, 0xa4cf},   {0xac00, 0xd7a3},
        {0xf900, 0xfaff},   {0xfe30, 0xfe6f},   {0xff01, 0xff60},   {0xffe0, 0xffe6},
        {0x1f300, 0x1f64f}, {0x1f680, 0x1f6ff}, {0x1f900, 0x1faff}, {0x20000, 0x3fffd},
    };
    const auto contains = [character](const auto &block) {
        return block.first <= character && character <= block.second;
    };
    return std::ranges::any_of(wide, contains) ? 2 : 1;
}

QString readSecret(const QString &question)
{
    const HANDLE input = handleOf(stdin);
    DWORD mode = 0;
    if (!GetConsoleMode(input, &mode) || !SetConsoleMode(input, mode & ~DWORD(ENABLE_ECHO_INPUT)))
        return {};
    std::fputs(question.toUtf8().constData(), stderr);
    std::fflush(stderr);
    QString line;
    wchar_t buffer[256];
    for (DWORD size = 0; !line.endsWith(u'\n')
                         && ReadConsoleW(input, buffer, std::size(buffer), &size, nullptr) && size;)
        line += QString::fromWCharArray(buffer, size);
    SetConsoleMode(input, mode);
    std::fputs("\n", stderr);
    if (!line.endsWith(u'\n'))
        return {};
    line.chop(line.endsWith(u"\r\n") ? 2 : 1);
    return line;
}

} // namespace EtcdRegistry

#endif
