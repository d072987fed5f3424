// SPDX-License-Identifier: MIT
// For tests/windows.sh. Runs a command in a console of its own, and returns its exit status:
//   console-driver EVENT_FILE COMMAND...
// When the file appears, it does what the file says: ctrl-c, ctrl-break, close or kill.
#ifdef _WIN32
#include <fstream>
#include <string>

#include <windows.h>

/// Windows delivers a console event by calling CtrlRoutine in a new thread of each attached
/// process. Wine 8 does that only for Ctrl+C, so this simulates the others.
static bool simulate(DWORD_PTR event, HANDLE process)
{
    const auto routine = reinterpret_cast<LPTHREAD_START_ROUTINE>(
        reinterpret_cast<void *>(GetProcAddress(GetModuleHandleW(L"kernelbase"), "CtrlRoutine")));
    void *const argument = reinterpret_cast<void *>(event);
    return routine && CreateRemoteThread(process, nullptr, 0, routine, argument, 0, nullptr);
}

static bool send(const std::string &event, const PROCESS_INFORMATION &child)
{
    if (event == "kill")
        return TerminateProcess(child.hProcess, 137);
    if (event != "ctrl-c")
        return simulate(event == "close" ? CTRL_CLOSE_EVENT : CTRL_BREAK_EVENT, child.hProcess);
    FreeConsole();
    return AttachConsole(child.dwProcessId)
           && SetConsoleCtrlHandler([](DWORD) { return TRUE; }, TRUE)
           && GenerateConsoleCtrlEvent(CTRL_C_EVENT, 0);
}

int main(int argc, char *argv[])
{
    constexpr int failed = 125;
    if (argc < 3)
        return failed;
    std::string line;
    for (int i = 2; i < argc; ++i)
        line += '"' + std::string(argv[i]) + "\" ";
    STARTUPINFOA startup{.cb = sizeof startup,
                         .dwFlags = STARTF_USESTDHANDLES,
                         .hStdOutput = GetStdHandle(STD_OUTPUT_HANDLE),
                         .hStdError = GetStdHandle(STD_ERROR_HANDLE)};
    PROCESS_INFORMATION child{};
    if (!CreateProcessA(nullptr, line.data(), nullptr, nullptr, TRUE, CREATE_NO_WINDOW, nullptr,
                        nullptr, &startup, &child))
        return failed;
    std::string event;
    while (WaitForSingleObject(child.hProcess, 100) == WAIT_TIMEOUT) {
        if (event.empty() && std::ifstream(argv[1]) >> event && !send(event, child))
            return failed;
    }
    DWORD status = failed;
    GetExitCodeProcess(child.hProcess, &status);
    return int(status);
}

#endif
