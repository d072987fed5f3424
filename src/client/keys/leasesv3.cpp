// SPDX-License-Identifier: MIT
// The members of KeyspaceV3 that read and revoke leases.
#include "etcd/answer.h"
#include "etcd/gatewayjson.h"
#include "etcd/protobuf.h"
#include "etcd/storev3.h"
#include "keys/keyspacev3.h"

namespace EtcdRegistry {

namespace V3 = ApiV3;

static Result<QList<qint64>> leaseIdsIn(const Result<HttpReply> &reply)
{
    const Result<LeaseList> list = leaseListIn(reply);
    return list ? Result<QList<qint64>>(list->ids) : list.error();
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
    const Result<LeaseTime> time = leaseTimeIn(reply);
    if (!time)
        return time.error();
    QByteArrayList attached;
    if (reply->grpcStatus) {
        for (ProtobufReader field(reply->body); field.next();) {
            if (field.number() == V3::Lease::attachedKeys.number)
                attached.append(field.bytes().toByteArray());
        }
    } else {
        const QStringList all = Answer::of(reply)->texts(V3::Lease::attachedKeys);
        for (const QString &encoded : all)
            attached.append(GatewayJson::fromBase64(encoded.toLatin1()));
    }
    std::ranges::sort(attached);
    QStringList keys;
    keys.reserve(attached.size());
    for (const QByteArray &key : std::as_const(attached))
        keys.append(GatewayJson::keyFrom(key));
    return LeaseDetails{id, *time, keys};
}

QFuture<Result<LeaseDetails>> KeyspaceV3::lease(qint64 id)
{
    const auto withoutKeys = [this, id](const Result<LeaseDetails> &details) {
        if (details || details.error().code != Error::Code::PermissionDenied)
            return ready(details);
        return read(V3::leaseTimeToLive, {{V3::Lease::id, id}}) | then(this, &leaseTimeIn)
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
