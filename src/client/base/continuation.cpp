// SPDX-License-Identifier: MIT
#include "base/continuation.h"

#include <QFutureWatcher>
#include <QThread>

#include <utility>

namespace EtcdRegistry::Detail {

void whenFinished(const QFuture<void> &future, QObject *context, std::unique_ptr<Task> task)
{
    Q_ASSERT(context->thread() == QThread::currentThread());
    auto *watcher = new QFutureWatcher<void>(context);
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
        QMetaObject::invokeMethod(
            context, [task = std::move(task)] { task->run(); }, Qt::QueuedConnection);
        return;
    }
    const QFuture<void> last = futures.takeLast();
    whenFinished(last, context,
                 makeTask([rest = std::move(futures), context, task = std::move(task)]() mutable {
                     whenAllFinished(std::move(rest), context, std::move(task));
                 }));
}

} // namespace EtcdRegistry::Detail
