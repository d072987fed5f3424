// SPDX-License-Identifier: MIT
#include "base/continuation.h"

#include <QFutureWatcher>
#include <QThread>

#include <utility>

namespace EtcdRegistry::Detail {

namespace {

/// A type of its own tells it from the other children of its context.
struct TaskWatcher : QFutureWatcher<void>
{
    using QFutureWatcher::QFutureWatcher;
};

} // namespace

void whenFinished(const QFuture<void> &future, QObject *context, std::unique_ptr<Task> task)
{
    Q_ASSERT(context->thread() == QThread::currentThread());
    auto *watcher = new TaskWatcher(context);
    QObject::connect(watcher, &QFutureWatcherBase::finished, watcher,
                     [watcher, task = std::move(task)]() mutable {
                         // The task may destroy the context and the watcher with it
                         const auto local = std::exchange(task, {});
                         watcher->deleteLater();
                         if (!watcher->isCanceled())
                             local->run();
                     });
    watcher->setFuture(future);
}

void whenAllFinished(QList<QFuture<void>> futures, QObject *context, std::unique_ptr<Task> task)
{
    // One watcher at a time, from the back: most futures finish in order, so few need one.
    while (!futures.isEmpty() && futures.last().isFinished() && !futures.last().isCanceled())
        futures.removeLast();
    if (futures.isEmpty()) {
        // Not a posted call, which would own the task's promise. The application deletes those with
        // its event queue locked, and cancelling a promise takes that lock again.
        QPromise<void> done;
        done.start();
        done.finish();
        return whenFinished(done.future(), context, std::move(task));
    }
    const QFuture<void> last = futures.takeLast();
    whenFinished(last, context,
                 makeTask([rest = std::move(futures), context, task = std::move(task)]() mutable {
                     whenAllFinished(std::move(rest), context, std::move(task));
                 }));
}

void abandonTasks(QObject *context)
{
    QList<QPointer<QObject>> watchers; // deleting one may delete others
    for (QObject *child : context->children()) {
        if (dynamic_cast<TaskWatcher *>(child))
            watchers.emplaceBack(child);
    }
    for (const QPointer<QObject> &watcher : std::as_const(watchers))
        delete watcher.data();
}

} // namespace EtcdRegistry::Detail
