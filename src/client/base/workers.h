// SPDX-License-Identifier: MIT
#pragma once

#include <QCoreApplication>
#include <QFuture>
#include <QObject>
#include <QPromise>
#include <QThread>
#include <QThreadPool>

#include <functional>
#include <memory>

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
inline HandOver workHandOver, resultHandOver;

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
        std::function<void()> work = [this, promise = std::move(promise),
                                      function = std::move(function)]() mutable {
            workHandOver.take();
            auto finish = [promise = std::move(promise), result = function()]() mutable {
                resultHandOver.take();
                promise->addResult(std::move(result));
                promise->finish();
            };
            resultHandOver.give();
            QMetaObject::invokeMethod(this, std::move(finish), Qt::QueuedConnection);
        };
        workHandOver.give();
        m_pool.start(std::move(work));
        return future;
    }

    void cancelAll()
    {
        m_pool.waitForDone();
        QCoreApplication::removePostedEvents(this, QEvent::MetaCall);
    }

private:
    QThreadPool m_pool;
};

} // namespace EtcdRegistry
