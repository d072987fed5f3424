// SPDX-License-Identifier: MIT
#pragma once

#include <QThread>

#include <algorithm>
#include <atomic>
#include <thread>
#include <vector>

namespace EtcdRegistry {

/// Calls work(i) for each i below count and blocks until all is done. Each of the processor's cores
/// takes the next `atOnce` while there are some, as another program may slow one of them down.
template <typename Work>
void inParallel(qsizetype count, const Work &work, qsizetype atOnce = 1000)
{
    std::atomic<qsizetype> taken = 0;
    const auto takeAll = [&] {
        for (qsizetype begin = taken.fetch_add(atOnce); begin < count;
             begin = taken.fetch_add(atOnce)) {
            for (auto i = begin; i < std::min(begin + atOnce, count); ++i)
                work(i);
        }
    };
    static const int cores = QThread::idealThreadCount(); // which is a system call
    const auto threads = std::clamp<qsizetype>(count / atOnce, 1, cores);
    std::vector<std::jthread> others;
    for (qsizetype thread = 1; thread < threads; ++thread)
        others.emplace_back(takeAll);
    takeAll();
}

} // namespace EtcdRegistry
