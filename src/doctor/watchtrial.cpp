// SPDX-License-Identifier: MIT
#include "doctor/watchtrial.h"

#include <QCoreApplication>
#include <QPromise>
#include <QTimer>

#include <memory>

namespace EtcdRegistry {

QFuture<Result<void>> opened(Watch &watch, std::chrono::milliseconds within)
{
    auto promise = std::make_shared<QPromise<Result<void>>>();
    promise->start();
    const auto conclude = [promise](const Result<void> &result) {
        if (promise->future().isFinished())
            return;
        promise->addResult(result);
        promise->finish();
    };
    QObject::connect(&watch, &Watch::opened, &watch, [conclude] { conclude({}); });
    QObject::connect(&watch, &Watch::ended, &watch,
                     [conclude](const WatchEnd &end) { conclude(end.error); });
    QTimer::singleShot(within, &watch, [conclude, endpoint = watch.endpoint()] {
        conclude(Error{.code = Error::Code::Timeout,
                       .endpoint = endpoint.toString(),
                       .detail = QCoreApplication::translate("EtcdRegistry::Doctor",
                                                             "the watch did not start")});
    });
    return promise->future();
}

} // namespace EtcdRegistry
