// SPDX-License-Identifier: MIT
#include "testclock.h"

#include <atomic>
#include <ctime>

static std::atomic<time_t> bootClockOffset{0};

void EtcdRegistry::advanceBootClock(std::chrono::seconds time)
{
    bootClockOffset += time.count();
}

// The linker's --wrap option prescribes these names.
// NOLINTBEGIN(bugprone-reserved-identifier,readability-identifier-naming)
extern "C" int __real_clock_gettime(clockid_t clock, timespec *time);

extern "C" int __wrap_clock_gettime(clockid_t clock, timespec *time)
{
    const int status = __real_clock_gettime(clock, time);
    if (status == 0 && clock == CLOCK_BOOTTIME)
        time->tv_sec += bootClockOffset;
    return status;
}
// NOLINTEND(bugprone-reserved-identifier,readability-identifier-naming)
