// SPDX-License-Identifier: MIT
#include "cluster/pastbudget.h"

#include "base/continuation.h"
#include "base/ready.h"
#include "cluster/nodeanswers.h"
#include "etcd/answer.h"
#include "etcd/etcderror.h"
#include "etcd/rangesv3.h"
#include "etcd/watch.h"
#include "http/transport.h"

namespace EtcdRegistry {

constexpr qint64 minRevisionBytes = 1000;      ///< a smaller one takes about as long to decode
constexpr qint64 maxRevisionBytes = 1'500'000; ///< etcd's limit for a request
constexpr qint64 harmlessRevisions = PastBudget::maxReplayBytes / maxRevisionBytes;
constexpr std::chrono::seconds sizeLifetime{10};

PastBudget::PastBudget(StoreV3 &store)
    : m_store(store)
{}

std::pair<PastBudget::Turn, QFuture<void>> PastBudget::queue()
{
    m_turns.removeIf([](const QFuture<void> &each) { return each.isFinished(); });
    const QFuture<void> earlier = whenAll(m_turns, this);
    const Turn turn(new QPromise<void>, [](QPromise<void> *promise) {
        promise->finish();
        delete promise;
    });
    turn->start();
    m_turns += turn->future();
    return {turn, earlier};
}

QFuture<bool> PastBudget::mayResume(const QByteArray &key, const QUrl &node, qint64 known,
                                    qint64 current)
{
    const qint64 missed = current - known;
    if (missed <= harmlessRevisions || missed > maxResumeBytes / minRevisionBytes)
        return ready(missed <= harmlessRevisions);
    return estimate(key, {node}) | then(this, [known](const Result<Backlog> &backlog) {
               return backlog && backlog->bytesAfter(known) <= maxResumeBytes;
           });
}

QFuture<Result<Backlog>> PastBudget::keptRevisions(const QByteArray &key)
{
    const KeyRange range{key, key + '\0'};
    const auto findOldest = [this, range](const Result<Listing> &first) {
        if (!first && isCompacted(first.error()))
            return findCompaction(range, QUrl(first.error().endpoint));
        return ready(first ? Result<Backlog>(Backlog{.revision = first->revision}) : first.error());
    };
    return countKeys(m_store.calls(), range, 1) | then(this, findOldest);
}

QFuture<Result<Backlog>> PastBudget::estimate(const QByteArray &key, const QList<QUrl> &nodes)
{
    if (nodes.isEmpty())
        return ready(Result<Backlog>(Error{.code = Error::Code::Unreachable}));
    const auto findSize = [this, nodes](const Result<Backlog> &found) {
        if (!found)
            return ready(found);
        Backlog backlog = *found;
        backlog.node = nodes.first();
        return measure(backlog, nodes);
    };
    return keptRevisions(key) | then(this, findSize);
}

/// Only a refused watch reports the compacted revision. The node must have compacted revision 1.
QFuture<Result<Backlog>> PastBudget::findCompaction(const KeyRange &key, const QUrl &node)
{
    Watch *watch = m_store.watch(node, key, 1).release();
    watch->setParent(this);
    const auto promise = std::make_shared<QPromise<Result<Backlog>>>();
    promise->start();
    const auto revision = std::make_shared<qint64>(0);
    const auto finish = [=](const WatchEnd &end) {
        watch->deleteLater();
        const bool isKnown = end.compactRevision > 0 && *revision > 0;
        promise->addResult(isKnown ? Result<Backlog>(Backlog{
                               std::max(*revision, end.compactRevision), end.compactRevision})
                                   : end.error);
        promise->finish();
    };
    connect(watch, &Watch::opened, watch, [revision](qint64 current) { *revision = current; });
    connect(watch, &Watch::ended, watch, finish);
    QTimer::singleShot(m_store.calls().transport().deadline(), watch, [finish, node] {
        finish({.error = {.code = Error::Code::Timeout, .endpoint = node.toString()}});
    });
    return promise->future();
}

/// Queries the nodes in turn, until one is a follower.
QFuture<Result<Backlog>> PastBudget::measure(Backlog backlog, QList<QUrl> nodes)
{
    const qint64 kept = backlog.revision - backlog.oldest;
    if (nodes.isEmpty() || kept <= harmlessRevisions)
        return ready(Result<Backlog>(backlog));
    const QUrl endpoint = nodes.takeFirst();
    return statusOf(endpoint) | then(this, [=, this](const Node &node) mutable {
               if (node.databaseSize <= 0 || node.learner)
                   return measure(backlog, nodes);
               backlog.bytesPerRevision =
                   std::clamp(node.databaseSize / kept, minRevisionBytes, maxRevisionBytes);
               backlog.node = endpoint;
               return measure(backlog, node.leader ? nodes : QList<QUrl>());
           });
}

/// Only the size and the role. Recent versions report the status only to root, but metrics to all.
QFuture<Node> PastBudget::statusOf(const QUrl &endpoint)
{
    if (const auto known = m_metrics.constFind(endpoint);
        known != m_metrics.cend() && !known->first.hasExpired())
        return known->second;
    CallsV3 &calls = m_store.calls();
    const auto fromMetrics = [](const Result<HttpReply> &reply) {
        Node node;
        if (reply && reply->status == 200)
            readMetrics(node, reply->body);
        return node;
    };
    const auto fromStatus = [=, this, &calls](const Result<HttpReply> &reply) {
        const Result<Answer> status = Answer::of(reply);
        if (!status && !status.error().retryable()) {
            const QFuture<Node> measured =
                calls.transport().ask(endpoint, {.path = "/metrics", .withLogin = false})
                | then(this, fromMetrics);
            m_metrics.insert(endpoint, {QDeadlineTimer(sizeLifetime), measured});
            return measured;
        }
        Node node;
        if (status) {
            const qint64 inUse = status->integer(ApiV3::Status::dbSizeInUse);
            node.databaseSize = inUse > 0 ? inUse : status->integer(ApiV3::Status::dbSize);
            node.leader = status->id(ApiV3::Status::leader)
                          == status->message(ApiV3::header).id(ApiV3::Header::memberId);
            node.learner = status->integer(ApiV3::Status::isLearner) != 0;
        }
        return ready(node);
    };
    return calls.ask(endpoint, calls.requestOf(ApiV3::status)) | then(this, fromStatus);
}

} // namespace EtcdRegistry
