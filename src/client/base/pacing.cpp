// SPDX-License-Identifier: MIT
#include "base/pacing.h"

#include "base/continuation.h"

#include <QTimer>

namespace EtcdRegistry {

QFuture<void> finishAfter(std::chrono::milliseconds delay, QObject *context)
{
    const auto promise = std::make_shared<QPromise<void>>();
    promise->start();
    QTimer::singleShot(delay, context, [promise] { promise->finish(); });
    return promise->future();
}

QFuture<void> sendInWaves(const RequestSenders &requests, QObject *context, qsizetype from)
{
    constexpr qsizetype waveSize = 64;
    QList<QFuture<void>> wave;
    for (; from < requests.size() && wave.size() < waveSize; ++from)
        wave += requests.at(from)();
    if (from == requests.size())
        return whenAll(wave, context);
    return whenAll(wave, context)
           | then(context, [=] { return sendInWaves(requests, context, from); });
}

} // namespace EtcdRegistry
