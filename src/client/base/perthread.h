// SPDX-License-Identifier: MIT
#pragma once

#include <QMutex>

#include <array>
#include <atomic>

namespace EtcdRegistry {

/// A cache that threads use without waiting for each other. Declare it static, and keep nothing in
/// it that affects a result: threads may inherit or share a value.
///
/// It replaces thread_local, whose destructors run after QThread::wait() has returned, and so while
/// the process exits. These values are never destroyed.
template <typename T>
class PerThread
{
public:
    /// Calls the function with this thread's value, and returns its result.
    template <typename Function>
    auto use(const Function &function)
    {
        static std::atomic<size_t> threads = 0;
        thread_local const size_t number = threads++;
        Slot &slot = m_slots[number % m_slots.size()];
        const QMutexLocker lock(&slot.mutex);
        if (!slot.value)
            slot.value = new T;
        return function(*slot.value);
    }

private:
    struct alignas(64) Slot // a cache line
    {
        QBasicMutex mutex;
        T *value = nullptr;
    };

    std::array<Slot, 64> m_slots{};
};

} // namespace EtcdRegistry
