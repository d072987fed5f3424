// SPDX-License-Identifier: MIT
// The members of KeyspaceV3 that read and revoke leases.
#include "etcd/answer.h"
#include "etcd/gatewayjson.h"
#include "etcd/protobuf.h"
#include "etcd/storev3.h"
#include "keys/keyspacev3.h"

#include <QCoreApplication>

namespace EtcdRegistry {

namespace V3 = ApiV3;

static Result<QList<qint64>> leaseIdsIn(const Result<HttpReply> &reply)
{
    const Result<Answer> answer = Answer::of(reply);
    if (!answer)
        return answer.error();
    QList<qint64> ids;
    for (const Answer &lease : answer->messages(V3::Lease::leases))
        ids.append(qint64(lease.id(V3::Lease::id)));
    return ids;
}

QFuture<Result<QList<qint64>>> KeyspaceV3::leases(const QUrl &leader)
{
    if (leader.isEmpty()) {
        return read(V3::leaseLeases, {}) | then(this, [this](const Result<HttpReply> &reply) {
                   return m_decoders.run([reply] { return leaseIdsIn(reply); });
               });
    }
    return m_connection.withStore<LeaseList>([this, leader] {
        return m_connection.storeV3()->leases(leader);
    }) | then(this, [this](const Result<LeaseList> &list) {
               return list ? ready(Result<QList<qint64>>(list->ids)) : leases();
           });
}

static Result<LeaseDetails> leaseDetailsIn(const Result<HttpReply> &reply, qint64 id)
{
    const Result<Answer> answer = Answer::of(reply);
    if (!answer)
        return answer.error();
    const qint64 left = answer->integer(V3::Lease::ttl);
    if (left < 0) {
        return Error{.code = Error::Code::NotFound,
                     .endpoint = reply->endpoint.toString(),
                     .detail = QCoreApplication::translate("Error", "the lease has expired")};
    }
    QByteArrayList attached;
    if (reply->grpcStatus) {
        for (ProtobufReader field(reply->body); field.next();) {
            if (field.number() == V3::Lease::attachedKeys.number)
                attached.append(field.bytes().toByteArray());
        }
    } else {
        for (const QString &encoded : answer->texts(V3::Lease::attachedKeys))
            attached.append(GatewayJson::fromBase64(encoded.toLatin1()));
    }
    std::ranges::sort(attached);
    QStringList keys;
    keys.reserve(attached.size());
    for (const QByteArray &key : std::as_const(attached))
        keys.append(GatewayJson::keyFrom(key));
    const LeaseTime time{.left = ttlOf(left),
                         .granted = ttlOf(answer->integer(V3::Lease::grantedTtl)),
                         .observed = reply->received};
    return LeaseDetails{id, time, keys};
}

QFuture<Result<LeaseDetails>> KeyspaceV3::lease(qint64 id)
{
    const auto withoutKeys = [this, id](const Result<LeaseDetails> &details) {
        if (details || details.error().code != Error::Code::PermissionDenied)
            return ready(details);
        return m_connection.store().timeToLive(id)
               | then(this, [id](const Result<LeaseTime> &time) {
                     return time ? Result<LeaseDetails>(LeaseDetails{id, *time, {}}) : time.error();
                 });
    };
    return read(V3::leaseTimeToLive, {{V3::Lease::id, id}, {V3::Lease::keys, true}})
           | then(this,
                  [this, id](const Result<HttpReply> &reply) {
                      return m_decoders.run([reply, id] { return leaseDetailsIn(reply, id); });
                  })
           | then(this, withoutKeys);
}

QFuture<Result<void>> KeyspaceV3::revoke(qint64 id)
{
    return write<void>([this, id] { return m_connection.store().revoke({.id = id}); });
}

} // namespace EtcdRegistry
