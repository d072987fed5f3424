// SPDX-License-Identifier: MIT
#pragma once

#include "base/continuation.h"
#include "base/ready.h"
#include "http/http.h"

namespace EtcdRegistry {

/// Calls `send` again if the connection drops, so that the caller learns the outcome of a write
/// even from a single node; the transport tries each node only once. For conditional writes only.
inline QFuture<Result<HttpReply>>
resendIfDropped(const std::function<QFuture<Result<HttpReply>>()> &send, QObject *context,
                int attempt = 1)
{
    constexpr int maxAttempts = 5;
    return send() | then(context, [=](const Result<HttpReply> &reply) {
               if (!reply && reply.error().code == Error::Code::Unreachable
                   && attempt < maxAttempts)
                   return resendIfDropped(send, context, attempt + 1);
               if (!reply)
                   return ready(reply);
               HttpReply marked = *reply;
               marked.uncertain |= attempt > 1;
               return ready(Result<HttpReply>(marked));
           });
}

} // namespace EtcdRegistry
