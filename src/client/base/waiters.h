// SPDX-License-Identifier: MIT
#pragma once

#include <QFuture>
#include <QPromise>

#include <utility>
#include <vector>

namespace EtcdRegistry {

/// Lets several callers wait for one piece of work: it is done once for all who ask while it runs.
/// The destructor cancels the futures of those who still wait.
template <typename T>
class Waiters
{
public:
    /// A future of the result for one more caller. Calls `start` if nobody was waiting.
    template <typename Start>
    QFuture<T> wait(Start start)
    {
        QPromise<T> promise;
        promise.start();
        const QFuture<T> future = promise.future();
        m_promises.push_back(std::move(promise));
        if (m_promises.size() == 1)
            start();
        return future;
    }

    /// Gives the result to all who wait. Their continuations may delete the owner of this object,
    /// or call wait() again.
    void tell(const T &value)
    {
        auto promises = std::exchange(m_promises, {});
        for (QPromise<T> &promise : promises) {
            promise.addResult(value);
            promise.finish();
        }
    }

    void cancelAll() { m_promises.clear(); }

private:
    std::vector<QPromise<T>> m_promises;
};

} // namespace EtcdRegistry
