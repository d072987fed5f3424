// SPDX-License-Identifier: MIT
#pragma once

#include <chrono>

namespace EtcdRegistry {

// Test programs replace the C library's clocks, from which QTimer, QElapsedTimer, QDeadlineTimer,
// QDateTime, std::chrono and BootClock all take their time. A change lasts until the process ends.
// It does not reach other processes or file times, and it delays the timeout of a QWaitCondition.

/// Moves every clock forward, and returns when the timers that became due have fired, in all
/// threads. A repeating timer fires once. Main thread only. On Windows it waits that long instead.
void advanceClock(std::chrono::milliseconds time);

/// From now on, time passes only while the process computes, and is skipped while all its threads
/// wait. A busy machine then causes no timeout, and waiting is about ten times as fast. Call it in
/// initMain() of a class whose servers all run in this process. On Windows it does nothing.
void simulateTime();

/// Moves only BootClock forward, as suspending the machine would. Any thread.
void advanceBootClock(std::chrono::seconds time);

} // namespace EtcdRegistry
