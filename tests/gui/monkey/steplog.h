// SPDX-License-Identifier: MIT
#pragma once

#include <QString>

#include <atomic>
#include <thread>

namespace EtcdRegistry {

/// Prints the seed and the last steps if the process crashes, and aborts it if no step begins
/// within hangLimit. There is one at a time, in the main thread.
class StepLog
{
public:
    explicit StepLog(quint32 seed);
    ~StepLog();

    void add(const QString &step); ///< before the step is taken
    int count() const { return m_count; }
    static void print(); ///< to standard error; safe in a signal handler

private:
    void watchForHangs(const std::stop_token &stop) const;

    std::atomic<int> m_count = 0;
    std::jthread m_watchdog;
};

} // namespace EtcdRegistry
