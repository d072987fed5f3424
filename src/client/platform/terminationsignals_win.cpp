// SPDX-License-Identifier: MIT
#ifdef _WIN32
#include "platform/terminationsignals.h"

#include <csignal>
#include <mutex>
#include <thread>

#include <windows.h>

namespace EtcdRegistry {
namespace {

/// Shared with the threads in which Windows calls the handlers.
struct Receiver
{
    std::mutex mutex;
    TerminationSignals *object = nullptr;
    bool endsAtSecond = false;
    bool wasTold = false;
} receiver;

/// False: the signal is not handled, and should end the process.
bool tell(int signal)
{
    const std::scoped_lock lock(receiver.mutex);
    TerminationSignals *const object = receiver.object;
    if (!object || (std::exchange(receiver.wasTold, true) && receiver.endsAtSecond))
        return false;
    QMetaObject::invokeMethod(
        object, [object, signal] { Q_EMIT object->received(signal); }, Qt::QueuedConnection);
    return true;
}

/// Windows ends the process as soon as the handler returns, so this lets the main thread finish.
void tellAndAwaitExit()
{
    constexpr DWORD longestMs = 20'000;
    tell(SIGTERM);
    Sleep(longestMs);
}

BOOL WINAPI handleConsoleEvent(DWORD event)
{
    if (event == CTRL_C_EVENT || event == CTRL_BREAK_EVENT)
        return tell(event == CTRL_C_EVENT ? SIGINT : SIGTERM);
    tellAndAwaitExit();
    return TRUE;
}

LRESULT CALLBACK handleMessage(HWND window, UINT message, WPARAM first, LPARAM second)
{
    if (message == WM_ENDSESSION && first)
        tellAndAwaitExit();
    else if (message != WM_CLOSE) // from taskkill
        return DefWindowProcW(window, message, first, second);
    else if (!tell(SIGTERM))
        ExitProcess(128 + SIGTERM);
    return 0;
}

/// A program that loads user32.dll, as Qt does, gets no console event for a log-off or shutdown.
/// Only its top-level windows are notified, so this thread has a hidden one.
void watchSession()
{
    const WNDCLASSW type{.lpfnWndProc = handleMessage,
                         .hInstance = GetModuleHandleW(nullptr),
                         .lpszClassName = L"EtcdRegistrySession"};
    RegisterClassW(&type);
    if (!CreateWindowExW(0, type.lpszClassName, L"", 0, 0, 0, 0, 0, nullptr, nullptr,
                         type.hInstance, nullptr))
        return;
    for (MSG message; GetMessageW(&message, nullptr, 0, 0) > 0;)
        DispatchMessageW(&message);
}

} // namespace

TerminationSignals::TerminationSignals(QObject *parent, Tell tell)
    : QObject(parent)
{
    const std::scoped_lock lock(receiver.mutex);
    receiver.object = this;
    receiver.endsAtSecond = tell == Tell::First;
    connect(this, &QObject::destroyed, this, [] {
        const std::scoped_lock lock(receiver.mutex);
        receiver.object = nullptr;
    });
    SetConsoleCtrlHandler(handleConsoleEvent, TRUE);
    std::thread(watchSession).detach();
}

} // namespace EtcdRegistry

#endif
