// SPDX-License-Identifier: MIT
// Futures that space out requests. Call these in the context's thread. Destroying the context
// cancels the future.
#pragma once

#include <QFuture>

#include <chrono>
#include <functional>

namespace EtcdRegistry {

QFuture<void> finishAfter(std::chrono::milliseconds delay, QObject *context);

/// Each function sends a request, and returns a future that finishes with its response.
using RequestSenders = QList<std::function<QFuture<void>()>>;
/// Sends a few at a time, because each response costs the transport a scan of its queue.
QFuture<void> sendInWaves(const RequestSenders &requests, QObject *context, qsizetype from = 0);

} // namespace EtcdRegistry
