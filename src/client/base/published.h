// SPDX-License-Identifier: MIT
#pragma once

#include <array>
#include <atomic>
#include <thread>

namespace EtcdRegistry {

/// A value that one thread replaces, and any thread reads without a lock. There are two copies:
/// the writer fills the one that is not current, and waits for its last readers if necessary.
template <typename T>
class Published
{
public:
    /// Calls the function with the current value, and returns its result. It should be brief.
    template <typename Function>
    auto read(const Function &function) const
    {
        for (;;) {
            const size_t index = m_current;
            const Reader reader(m_readers[index]);
            if (index == m_current) // else the writer may not have seen this reader
                return function(m_values[index]);
        }
    }

    const T &current() const { return m_values[m_current]; } ///< for the writer only

    void publish(T value)
    {
        const size_t next = 1 - m_current;
        while (m_readers[next] != 0)
            std::this_thread::yield();
        m_values[next] = std::move(value);
        m_current = next;
    }

private:
    class Reader
    {
    public:
        explicit Reader(std::atomic<int> &count)
            : m_count(count)
        {
            ++m_count;
        }
        Reader(const Reader &) = delete;
        Reader &operator=(const Reader &) = delete;
        ~Reader() { --m_count; }

    private:
        std::atomic<int> &m_count;
    };

    std::array<T, 2> m_values{};
    mutable std::array<std::atomic<int>, 2> m_readers{};
    std::atomic<size_t> m_current = 0;
};

} // namespace EtcdRegistry
