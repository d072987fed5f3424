// SPDX-License-Identifier: MIT
// For LD_PRELOAD: sets a program's date back by TEST_SECONDS_BACK.
#include <cstdlib>
#include <ctime>

#include <sys/syscall.h>
#include <unistd.h>

static time_t secondsBack()
{
    const char *text = std::getenv("TEST_SECONDS_BACK");
    return text ? std::strtoll(text, nullptr, 10) : 0;
}

// NOLINTBEGIN(readability-identifier-naming,readability-inconsistent-declaration-parameter-name)
extern "C" int clock_gettime(clockid_t clock, timespec *time) noexcept
{
    const long status = syscall(SYS_clock_gettime, clock, time);
    if (status == 0 && clock == CLOCK_REALTIME)
        time->tv_sec -= secondsBack();
    return int(status);
}

extern "C" int gettimeofday(timeval *time, void * /*zone*/) noexcept
{
    timespec now{};
    const int status = clock_gettime(CLOCK_REALTIME, &now);
    *time = {now.tv_sec, now.tv_nsec / 1000};
    return status;
}
// NOLINTEND(readability-identifier-naming,readability-inconsistent-declaration-parameter-name)
