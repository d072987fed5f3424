// SPDX-License-Identifier: MIT
#include "steplog.h"

#include "hanglimit.h"

#include <array>
#include <csignal>
#include <cstdio>
#include <cstring>
#include <tuple>
#include <utility>

#include <pthread.h>
#include <unistd.h>

#ifdef SANITIZED
#include <sanitizer/common_interface_defs.h>
#endif

namespace EtcdRegistry {

namespace {

// A signal handler reads these, so they are preformatted and never reallocated.
using Line = std::array<char, 200>;
Line heading;
std::array<Line, 40> lastSteps;
size_t oldestStep = 0;

constexpr std::array fatalSignals{SIGSEGV, SIGABRT, SIGBUS, SIGFPE, SIGILL};
std::array<struct sigaction, fatalSignals.size()> previousHandlers;
pthread_t mainThread;

void restoreHandlers()
{
    for (size_t i = 0; i < fatalSignals.size(); ++i)
        sigaction(fatalSignals.at(i), &previousHandlers.at(i), nullptr);
}

void reportCrash(int signal)
{
    StepLog::print();
    restoreHandlers();
    std::ignore = std::raise(signal); // Qt Test or a sanitizer adds the stack
}

} // namespace

StepLog::StepLog(quint32 seed)
{
    std::ignore = std::snprintf(heading.data(), heading.size(), "SEED=%u. Last steps:\n", seed);
    mainThread = pthread_self();
    struct sigaction handler = {};
    handler.sa_handler = reportCrash;
    handler.sa_flags = SA_ONSTACK;
    for (size_t i = 0; i < fatalSignals.size(); ++i)
        sigaction(fatalSignals.at(i), &handler, &previousHandlers.at(i));
#ifdef SANITIZED
    __sanitizer_set_death_callback(print);
#endif
    m_watchdog = std::jthread([this](const std::stop_token &stop) { watchForHangs(stop); });
}

StepLog::~StepLog()
{
    restoreHandlers();
}

void StepLog::add(const QString &step)
{
    Line &line = lastSteps.at(oldestStep);
    std::ignore =
        std::snprintf(line.data(), line.size(), "%6d %.180s\n", ++m_count, qPrintable(step));
    oldestStep = (oldestStep + 1) % lastSteps.size();
}

void StepLog::print()
{
    const auto printLine = [](const Line &line) {
        std::ignore = write(STDERR_FILENO, line.data(), std::strlen(line.data()));
    };
    printLine(heading);
    for (size_t i = 0; i < lastSteps.size(); ++i)
        printLine(lastSteps.at((oldestStep + i) % lastSteps.size()));
}

void StepLog::watchForHangs(const std::stop_token &stop) const
{
    constexpr int intervalMs = 100;
    for (int seen = 0, idleMs = 0; !stop.stop_requested(); idleMs += intervalMs) {
        if (const int count = m_count; std::exchange(seen, count) != count)
            idleMs = 0;
        if (idleMs >= hangLimit) {
            std::ignore = std::fputs("The window hangs.\n", stderr);
            pthread_kill(mainThread, SIGABRT); // for the stack of that thread
            return;
        }
        std::this_thread::sleep_for(std::chrono::milliseconds(intervalMs));
    }
}

} // namespace EtcdRegistry
