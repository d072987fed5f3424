// SPDX-License-Identifier: MIT
#include "platform/terminationsignals.h"

#include <QSocketNotifier>
#include <QTimer>

#include <atomic>
#include <csignal>
#include <ctime>
#include <fcntl.h>
#include <unistd.h>

namespace EtcdRegistry {
namespace {

constexpr int caught[] = {SIGINT, SIGTERM, SIGHUP};

constexpr int repeatWindowMs = 250;

int pipeEnds[2];
std::atomic<bool> endsAtSecond = false;
std::atomic<qint64> lastAtMs = 0; ///< 0: no signal yet
std::atomic<int> lastSignal = 0;
std::atomic<pid_t> lastSender = 0;

/// Does only what is safe in a signal handler; the event loop reads the pipe and does the rest.
extern "C" void tellPipe(int received, siginfo_t *info, void *)
{
    timespec now{};
    clock_gettime(CLOCK_MONOTONIC, &now);
    const qint64 nowMs = qint64(now.tv_sec) * 1000 + now.tv_nsec / 1'000'000;
    if (info->si_code == SI_USER && received == lastSignal && info->si_pid == lastSender
        && nowMs - lastAtMs < repeatWindowMs)
        return;
    lastSignal = received;
    lastSender = info->si_pid;
    if (lastAtMs.exchange(nowMs) != 0 && endsAtSecond) {
        std::signal(received, SIG_DFL);
        std::raise(received);
        return;
    }
    const char number = char(received);
    [[maybe_unused]] const auto written = write(pipeEnds[1], &number, 1);
}

/// Signals that are ignored, or that the program handles itself, stay so.
void handleWith(const struct sigaction &action)
{
    for (const int signal : caught) {
        struct sigaction former = {};
        if (sigaction(signal, nullptr, &former) == 0
            && (former.sa_handler == SIG_DFL || former.sa_sigaction == tellPipe))
            sigaction(signal, &action, nullptr);
    }
}

} // namespace

TerminationSignals::TerminationSignals(QObject *parent, Tell tell)
    : QObject(parent)
{
    if (pipe(pipeEnds) != 0)
        qFatal("Can't create the signal pipe: too many open files");
    for (const int end : pipeEnds)
        fcntl(end, F_SETFD, FD_CLOEXEC); // processes that we start must not inherit them
    auto *notifier = new QSocketNotifier(pipeEnds[0], QSocketNotifier::Read, this);
    connect(notifier, &QSocketNotifier::activated, this, [this] {
        char number = 0;
        if (read(pipeEnds[0], &number, 1) != 1)
            return;
        if (endsAtSecond)
            QTimer::singleShot(repeatWindowMs, this, [] { handleWith({}); });
        Q_EMIT received(number);
    });
    endsAtSecond = tell == Tell::First;
    struct sigaction action = {};
    action.sa_sigaction = tellPipe;
    action.sa_flags = SA_SIGINFO | SA_RESTART;
    sigfillset(&action.sa_mask);
    handleWith(action);
}

} // namespace EtcdRegistry
