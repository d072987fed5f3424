// SPDX-License-Identifier: MIT
#ifdef _WIN32
#include "testclock.h"

#include <QTest>

#include <atomic>

using std::chrono::steady_clock;

static std::atomic<std::chrono::seconds::rep> bootClockOffset{0};

void EtcdRegistry::advanceClock(std::chrono::milliseconds time)
{
    QTest::qWait(int(time.count()));
}

void EtcdRegistry::simulateTime() {}

void EtcdRegistry::advanceBootClock(std::chrono::seconds time)
{
    bootClockOffset += time.count();
}

// Here BootClock is steady_clock. The linker's --wrap option prescribes these names for its now().
extern "C" steady_clock::time_point __real__ZNSt6chrono3_V212steady_clock3nowEv();

extern "C" steady_clock::time_point __wrap__ZNSt6chrono3_V212steady_clock3nowEv()
{
    return __real__ZNSt6chrono3_V212steady_clock3nowEv() + std::chrono::seconds(bootClockOffset);
}

#endif
