// SPDX-License-Identifier: MIT
#include "base/continuation.h"
#include "base/ready.h"
#include "etcd/answer.h"
#include "etcd/entriesv3.h"
#include "etcd/gatewayjson.h"
#include "etcd/resend.h"
#include "etcd/storev3.h"

namespace EtcdRegistry {

static Message operationOf(const Swap &swap, std::optional<qint64> namedLease)
{
    const QByteArray key = GatewayJson::bytesOf(swap.seen.key);
    if (!swap.value)
        return {{ApiV3::Txn::deleteRange, Message{{ApiV3::DeleteRange::key, key}}}};
    const Message lease = namedLease ? Message(ApiV3::Put::lease, *namedLease)
                                     : Message(ApiV3::Put::ignoreLease, true);
    return {{ApiV3::Txn::put,
             Message{{ApiV3::Put::key, key}, {ApiV3::Put::value, *swap.value}, lease}}};
}

static Result<Swapped> outcomeOf(const Swap &swap, const Result<HttpReply> &reply)
{
    const Result<Answer> answer = Answer::of(reply);
    if (!answer && answer.error().code == Error::Code::NotFound) // the lease
        return Swapped{Swapped::Outcome::Gone};
    if (!answer)
        return answer.error();
    if (answer->integer(ApiV3::Txn::succeeded) > 0)
        return Swapped();
    std::optional<Entry> current;
    bool hasAnchor = false;
    const Result<void> read = forEachEntryOfTxn(*reply, [&](Entry &&entry) {
        if (entry.key == swap.seen.key)
            current = std::move(entry);
        else
            hasAnchor = true;
    });
    if (!read)
        return read.error();
    if (swap.anchor && !hasAnchor)
        return Swapped{Swapped::Outcome::Gone};
    return Swapped::after(swap, current);
}

/// Later versions of etcd let a put name a lease only if the user may write all of its keys. So an
/// edit names it only after an attempt with ignore_lease has failed although the key is unchanged.
QFuture<Result<Swapped>> StoreV3::swap(const Swap &swap)
{
    if (swap.newLease != 0)
        return sendSwap(swap, swap.newLease);
    if (!swap.value || swap.seen.modRevision == 0)
        return sendSwap(swap, swap.seen.lease);
    return sendSwap(swap, std::nullopt) | then(this, [this, swap](const Result<Swapped> &first) {
               const bool isUnchanged =
                   first && first->current && first->current->modRevision == swap.seen.modRevision;
               return isUnchanged ? sendSwap(swap, first->current->lease) : ready(first);
           });
}

QFuture<Result<Swapped>> StoreV3::sendSwap(const Swap &swap, std::optional<qint64> lease)
{
    QList<Message> comparisons, reads;
    for (const Entry &entry : swap.anchor ? QList{swap.seen, *swap.anchor} : QList{swap.seen}) {
        const QByteArray key = GatewayJson::bytesOf(entry.key);
        comparisons.append(Message{{ApiV3::Compare::key, key},
                                   {ApiV3::Compare::target, ApiV3::Compare::byModRevision},
                                   {ApiV3::Compare::modRevision, entry.modRevision}});
        reads.append(Message{{ApiV3::Txn::range, Message{{ApiV3::Range::key, key}}}});
    }
    if (!lease)
        comparisons.append(ApiV3::isAtLeast33(GatewayJson::bytesOf(swap.seen.key)));
    HttpRequest request =
        m_calls.requestOf(ApiV3::txn, {{ApiV3::Txn::compare, comparisons},
                                       {ApiV3::Txn::success, QList{operationOf(swap, lease)}},
                                       {ApiV3::Txn::failure, reads}});
    request.onlyHere = true;
    return resendIfDropped([this, request] { return m_calls.call(request); }, this)
           | then(this, [swap](const Result<HttpReply> &reply) { return outcomeOf(swap, reply); });
}

} // namespace EtcdRegistry
