// SPDX-License-Identifier: MIT
#pragma once

#include <QFuture>
#include <QObject>
#include <QPromise>

#include <memory>

namespace EtcdRegistry {

/// Calls the function in the object's thread, after all that is queued there already. From any
/// thread. The future has its result, and is cancelled if the object is deleted first.
template <typename Function>
auto callIn(QObject *object, Function function)
{
    using Value = std::invoke_result_t<Function>;
    const auto promise = std::make_shared<QPromise<Value>>();
    promise->start();
    auto work = [promise, function = std::move(function)] {
        if constexpr (std::is_void_v<Value>)
            function();
        else
            promise->addResult(function());
        promise->finish();
    };
    QMetaObject::invokeMethod(object, std::move(work), Qt::QueuedConnection);
    return promise->future();
}

} // namespace EtcdRegistry
