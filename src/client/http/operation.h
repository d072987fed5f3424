// SPDX-License-Identifier: MIT
#pragma once

#include "http/attempt.h"
#include "http/endpointpool.h"
#include "http/failures.h"

#include <QDeadlineTimer>
#include <QVarLengthArray>

#include <algorithm>

namespace EtcdRegistry {

constexpr qsizetype attemptsAtOnce = 3;

/// A request on its way to a node.
struct Run
{
    QUrl endpoint;
    Attempt *attempt = nullptr;
    int tier = 0; ///< see Channels
    EndpointPool::Clock::time_point started = EndpointPool::Clock::now();

    std::chrono::milliseconds age() const
    {
        return std::chrono::duration_cast<std::chrono::milliseconds>(EndpointPool::Clock::now()
                                                                     - started);
    }
};

/// A request that Transport was given, with its attempts, until it is answered or given up.
struct Operation
{
    HttpRequest request;
    std::function<void(Result<HttpReply>)> done;
    std::optional<QDeadlineTimer>
        deadline; ///< counts from the first attempt: queueing is our own doing
    EndpointPool::Clock::time_point began; ///< start of the first attempt
    QDeadlineTimer lastRound; ///< no round over the nodes begins after it: see HttpRequest::large
    QVarLengthArray<Run, attemptsAtOnce> running; ///< in the order of their start
    EndpointPool::Clock::time_point lastStarted; ///< start of the latest attempt, even if it failed
    /// When another node is to be asked as well.
    EndpointPool::Clock::time_point hedgeAt = EndpointPool::Clock::time_point::max();
    QVarLengthArray<QUrl, attemptsAtOnce> tried; ///< in this round
    Failures failures;                           ///< in all rounds
    /// The answer of a node that does not name its cluster, and never did: it counts if no other
    /// node answers.
    std::optional<HttpReply> doubtful;
    bool reached = false;   ///< a failure in this round may pass, so another round is worth it
    bool uncertain = false; ///< see HttpReply
    int rounds = 0;         ///< that have failed
    QList<QUrl> timedOut;   ///< the node of each attempt that did
    std::optional<int> spareSearch; ///< the number of the only one that it waits for
    bool hasRetriedGrpc = false;
    QDeadlineTimer rest{0}; ///< pause between two rounds

    Run *runOn(const QUrl &endpoint)
    {
        return std::ranges::find(running, endpoint, &Run::endpoint);
    }
};

} // namespace EtcdRegistry
