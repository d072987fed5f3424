// SPDX-License-Identifier: MIT
#include "testclock.h"

#include "waiting.h"

#include <algorithm>
#include <array>
#include <atomic>
#include <cerrno>
#include <csignal>
#include <filesystem>
#include <fstream>
#include <thread>

#include <dlfcn.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <sys/wait.h>
#include <unistd.h>

namespace EtcdRegistry {

namespace {
namespace TestClock {

using namespace std::chrono_literals;
using std::chrono::nanoseconds;

std::atomic<nanoseconds::rep> skipped{0};
std::atomic<nanoseconds::rep> suspended{0};
std::atomic<bool> isSimulated{false};
constexpr std::array replaced{CLOCK_REALTIME, CLOCK_MONOTONIC, CLOCK_BOOTTIME};
std::array<nanoseconds, CLOCK_BOOTTIME + 1> origins{}; ///< of simulated time, by clock

const auto libraryClock =
    reinterpret_cast<int (*)(clockid_t, timespec *)>(dlsym(RTLD_NEXT, "clock_gettime"));

int readReal(clockid_t clock, timespec *time)
{
    // Shared libraries read the time before this program's variables are initialised.
    return libraryClock ? libraryClock(clock, time) : int(syscall(SYS_clock_gettime, clock, time));
}

nanoseconds toDuration(const timespec &time)
{
    return std::chrono::seconds(time.tv_sec) + nanoseconds(time.tv_nsec);
}

timespec toTimespec(nanoseconds time)
{
    return {time / 1s, (time % 1s).count()};
}

nanoseconds real(clockid_t clock)
{
    timespec time{};
    readReal(clock, &time);
    return toDuration(time);
}

/// Qt Test's watchdog would take skipped time for a hang.
bool isWatchdog()
{
    std::array<char, 16> name{};
    pthread_getname_np(pthread_self(), name.data(), name.size());
    return std::string_view(name.data()) == "QtTest Watchdog";
}

nanoseconds now(clockid_t clock)
{
    if ((isSimulated || skipped != 0) && isWatchdog())
        return real(clock);
    const nanoseconds base =
        isSimulated ? origins[size_t(clock)] + real(CLOCK_PROCESS_CPUTIME_ID) : real(clock);
    return base + nanoseconds(skipped + (clock == CLOCK_BOOTTIME ? suspended.load() : 0));
}

std::vector<pid_t> otherThreads()
{
    std::vector<pid_t> threads;
    for (const auto &entry : std::filesystem::directory_iterator("/proc/self/task"))
        threads.push_back(std::stoi(entry.path().filename().string()));
    std::erase(threads, pid_t(syscall(SYS_gettid))); // glibc 2.28 has no wrapper
    return threads;
}

bool isWaiting(pid_t thread)
{
    std::string status;
    std::getline(std::ifstream("/proc/self/task/" + std::to_string(thread) + "/stat"), status);
    return status.find(") S ") != std::string::npos;
}

/// The signal interrupts each event loop's poll(), so that it looks at its timers again.
void skip(nanoseconds time, const std::vector<pid_t> &threads)
{
    [[maybe_unused]] static const auto formerHandler = std::signal(SIGURG, [](int) {});
    skipped += time.count();
    for (const pid_t thread : threads)
        syscall(SYS_tgkill, getpid(), thread, SIGURG);
}

void settle()
{
    // Several times, because a thread may wake one that was already seen waiting.
    for (int round = 0; round < 3; ++round) {
        const QDeadlineTimer limit(hangLimit);
        while (!std::ranges::all_of(otherThreads(), isWaiting) && !limit.hasExpired())
            usleep(200);
        drainEvents();
    }
}

void skipIdleTime(const std::stop_token &stop)
{
    while (!stop.stop_requested()) {
        usleep(1000);
        siginfo_t child{};
        const bool hasChild = waitid(P_ALL, 0, &child, WEXITED | WNOHANG | WNOWAIT | __WALL) == 0;
        if (hasChild || !isWaiting(getpid()))
            continue;
        if (const auto threads = otherThreads(); std::ranges::all_of(threads, isWaiting))
            skip(10ms, threads);
    }
}

} // namespace TestClock
} // namespace

void advanceClock(std::chrono::milliseconds time)
{
    TestClock::settle();
    TestClock::skip(time, TestClock::otherThreads());
    TestClock::settle();
}

void simulateTime()
{
    using namespace TestClock;
    const nanoseconds computed = real(CLOCK_PROCESS_CPUTIME_ID);
    for (const clockid_t clock : replaced)
        origins[size_t(clock)] = real(clock) - computed;
    isSimulated = true;
    static const std::jthread skipper(skipIdleTime);
}

void advanceBootClock(std::chrono::seconds time)
{
    TestClock::suspended += std::chrono::nanoseconds(time).count();
}

} // namespace EtcdRegistry

// A definition in the program takes precedence over the C library's, also for calls from Qt.
// NOLINTBEGIN(readability-identifier-naming,readability-inconsistent-declaration-parameter-name)
extern "C" Q_DECL_EXPORT int clock_gettime(clockid_t clock, timespec *time) noexcept
{
    using namespace EtcdRegistry::TestClock;
    if (std::ranges::count(replaced, clock) == 0)
        return readReal(clock, time);
    *time = toTimespec(now(clock));
    return 0;
}

// A sleep that is resumed after skip()'s signal must not last its real duration. Newer Qts sleep
// that way in QTest::qWait(), and the servers in the sleeping thread would miss their timeouts.
extern "C" Q_DECL_EXPORT int nanosleep(const timespec *duration, timespec *remaining)
{
    using namespace EtcdRegistry::TestClock;
    const nanoseconds end = now(CLOCK_MONOTONIC) + toDuration(*duration);
    const int error = clock_nanosleep(CLOCK_MONOTONIC, 0, duration, remaining);
    if (error == 0)
        return 0;
    if (error == EINTR && isSimulated && remaining)
        *remaining = toTimespec(std::max(end - now(CLOCK_MONOTONIC), 0ns));
    errno = error;
    return -1;
}

#if __GLIBC_PREREQ(2, 31)
using TimeZoneArgument = void *;
#else
using TimeZoneArgument = struct timezone *;
#endif

extern "C" Q_DECL_EXPORT int gettimeofday(timeval *time, TimeZoneArgument /*zone*/) noexcept
{
    using namespace EtcdRegistry::TestClock;
    const nanoseconds value = now(CLOCK_REALTIME);
    *time = {value / 1s, value % 1s / 1us};
    return 0;
}
// NOLINTEND(readability-identifier-naming,readability-inconsistent-declaration-parameter-name)
