// SPDX-License-Identifier: MIT
#pragma once

#include <QFuture>
#include <QPointer>
#include <QPromise>

#include <memory>
#include <type_traits>

/// Continuations that are safe when their context is deleted, which those of Qt 6.4 are not. This
/// project consumes futures in no other way.
///
/// - Continue: `future | then(context, function)`.
/// - Abandon, as the consumer: destroy the context.
/// - Cancel, as the producer: destroy the promise.
namespace EtcdRegistry {

namespace Detail {

/// A move-only function. It compiles to far less code than std::function, at 200 call sites.
struct Task
{
    virtual ~Task() = default;
    virtual void run() = 0;
};

template <typename Function>
std::unique_ptr<Task> makeTask(Function function)
{
    struct Call final : Task
    {
        explicit Call(Function &&from)
            : stored(std::move(from))
        {}
        void run() override { stored(); }
        Function stored;
    };
    Task *task = new Call(std::move(function));
    return std::unique_ptr<Task>(task);
}

/// Runs the task from the event loop once the future has finished without being cancelled. If it
/// is cancelled, or the context is destroyed first, the task is only destroyed.
void whenFinished(const QFuture<void> &future, QObject *context, std::unique_ptr<Task> task);
void whenAllFinished(QList<QFuture<void>> futures, QObject *context, std::unique_ptr<Task> task);
/// Destroys the tasks that wait with this context, as destroying the context would.
void abandonTasks(QObject *context);

template <typename T>
struct Unwrapped
{
    using Type = T;
};
template <typename T>
struct Unwrapped<QFuture<T>>
{
    using Type = T;
};

template <typename T, typename Function>
auto callWithResult(const QFuture<T> &future, Function &function)
{
    if constexpr (std::is_void_v<T>)
        return function();
    else
        return function(future.result());
}

template <typename T>
void forwardResult(const QFuture<T> &from, QPromise<T> to, QObject *context)
{
    auto deliver = [from, to = std::move(to)]() mutable {
        if constexpr (!std::is_void_v<T>)
            to.addResult(from.result());
        to.finish();
    };
    if (from.isFinished() && !from.isCanceled())
        deliver();
    else
        whenFinished(QFuture<void>(from), context, makeTask(std::move(deliver)));
}

} // namespace Detail

template <typename Function>
struct NextStep
{
    QObject *context;
    Function function;
};

/// The right side of `future | then(context, function)`. The context must live in the calling
/// thread; the future may finish in any thread.
template <typename Function>
[[nodiscard]] NextStep<Function> then(QObject *context, Function function)
{
    return {context, std::move(function)};
}

/// Calls the function with the future's result, always from the event loop and never on the
/// producer's stack, so it may delete the producer or the context. A future may have any number
/// of continuations.
///
/// Returns a future of the function's result; if that is a future, of that future's result. If the
/// input is cancelled or the context is destroyed, the function is skipped and the returned future
/// is cancelled.
template <typename T, typename Function>
auto operator|(const QFuture<T> &future, NextStep<Function> next)
{
    using Returned = decltype(Detail::callWithResult(future, next.function));
    using Value = typename Detail::Unwrapped<Returned>::Type;
    QPromise<Value> promise;
    promise.start();
    QFuture<Value> output = promise.future();
    QObject *context = next.context;
    auto task = [future, promise = std::move(promise), next = std::move(next)]() mutable {
        if constexpr (std::is_void_v<Returned>) {
            Detail::callWithResult(future, next.function);
            promise.finish();
        } else if constexpr (std::is_same_v<Returned, Value>) {
            promise.addResult(Detail::callWithResult(future, next.function));
            promise.finish();
        } else {
            const QPointer<QObject> survivor = next.context;
            const Returned inner = Detail::callWithResult(future, next.function);
            if (survivor)
                Detail::forwardResult(inner, std::move(promise), survivor);
        }
    };
    Detail::whenFinished(QFuture<void>(future), context, Detail::makeTask(std::move(task)));
    return output;
}

/// A future of all results, in the order of `futures` (void for void). It finishes from the event
/// loop, and is cancelled if any input is cancelled or the context is destroyed.
template <typename T>
auto whenAll(const QList<QFuture<T>> &futures, QObject *context)
{
    using Values = std::conditional_t<std::is_void_v<T>, void, QList<T>>;
    QPromise<Values> promise;
    promise.start();
    QFuture<Values> output = promise.future();
    QList<QFuture<void>> pending;
    for (const QFuture<T> &future : futures)
        pending.emplaceBack(future);
    auto task = [futures, promise = std::move(promise)]() mutable {
        if constexpr (!std::is_void_v<T>) {
            Values values;
            values.reserve(futures.size());
            for (const QFuture<T> &future : futures)
                values.append(future.result());
            promise.addResult(std::move(values));
        }
        promise.finish();
    };
    Detail::whenAllFinished(std::move(pending), context, Detail::makeTask(std::move(task)));
    return output;
}

} // namespace EtcdRegistry
