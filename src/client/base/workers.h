// SPDX-License-Identifier: MIT
#pragma once

#include <QCoreApplication>
#include <QFuture>
#include <QObject>
#include <QPromise>
#include <QThread>
#include <QThreadPool>

#include <deque>
#include <functional>
#include <memory>
#include <mutex>

#ifdef THREAD_SANITIZED
#include <sanitizer/tsan_interface.h>
#endif

namespace EtcdRegistry {

/// Tells the thread sanitizer that data goes from one thread to another. It can't see that itself
/// in Qt, which was built without it.
class HandOver
{
public:
#ifdef THREAD_SANITIZED
    void give()
    {
        __tsan_release(this);
    }
    void take()
    {
        __tsan_acquire(this);
    }
#else
    void give() {}
    void take() {}
#endif
};
inline HandOver workHandOver;

/// Runs functions in a thread pool, for work that would hold up the event loop. The object and its
/// futures belong to the thread that made it, and the futures finish there.
///
/// The destructor waits for the functions under way and cancels futures that have no value yet.
class Workers : public QObject
{
public:
    explicit Workers(int threads = QThread::idealThreadCount())
    {
        m_pool.setMaxThreadCount(threads);
    }
    ~Workers() override { cancelAll(); }

    /// Calls the function in the pool. The future gets its result from the event loop.
    template <typename Function>
    auto run(Function function)
    {
        using T = std::invoke_result_t<Function>;
        auto promise = std::make_shared<QPromise<T>>();
        promise->start();
        const QFuture<T> future = promise->future();
        // A captured `this` would be read before take().
        std::function<void()> work = [workers = this, promise = std::move(promise),
                                      function = std::move(function)]() mutable {
            workHandOver.take();
            workers->post([promise = std::move(promise), result = function()]() mutable {
                promise->addResult(std::move(result));
                promise->finish();
            });
        };
        workHandOver.give();
        m_pool.start(std::move(work));
        return future;
    }

    void cancelAll()
    {
        m_pool.waitForDone();
        QCoreApplication::removePostedEvents(this, QEvent::User);
        std::deque<std::function<void()>> cancelled; // continuations may run when it is destroyed
        const std::scoped_lock lock(m_mutex);
        cancelled.swap(m_finishers);
    }

protected:
    void customEvent(QEvent * /*event*/) override
    {
        std::unique_lock lock(m_mutex);
        const std::function<void()> finish = std::move(m_finishers.front());
        m_finishers.pop_front();
        lock.unlock();
        finish();
    }

private:
    /// Unlike a queued call, this never destroys the promise or the result in the pool's thread.
    void post(std::function<void()> finish)
    {
        const std::scoped_lock lock(m_mutex);
        m_finishers.push_back(std::move(finish));
        QCoreApplication::postEvent(this, new QEvent(QEvent::User));
    }

    std::mutex m_mutex;
    std::deque<std::function<void()>> m_finishers; ///< one for each posted event
    QThreadPool m_pool;
};

} // namespace EtcdRegistry
