// SPDX-License-Identifier: MIT
#include "etcd/entriesv3.h"

#include "base/json.h"
#include "etcd/apiv3.h"
#include "etcd/gatewayjson.h"
#include "etcd/protobuf.h"

namespace EtcdRegistry {

namespace V3 = ApiV3;

bool readEntry(QByteArrayView message, Entry &entry)
{
    ProtobufReader field(message);
    while (field.next()) {
        switch (field.number()) {
        case V3::KeyValue::key.number:
            entry.key = GatewayJson::keyFrom(
                QByteArray::fromRawData(field.bytes().data(), field.bytes().size()));
            break;
        case V3::KeyValue::createRevision.number:
            entry.createRevision = field.integer();
            break;
        case V3::KeyValue::modRevision.number:
            entry.modRevision = field.integer();
            break;
        case V3::KeyValue::value.number:
            entry.value = field.bytes().toByteArray();
            break;
        case V3::KeyValue::lease.number:
            entry.lease = field.id();
            break;
        default:
            break;
        }
    }
    entry.hasTtl = entry.lease != 0;
    return !field.isBroken() && !entry.key.isEmpty();
}

/// Calls `take` with each field of this number.
template <typename Take>
static bool forEach(QByteArrayView message, const Field &wanted, Take take)
{
    bool isWhole = true;
    ProtobufReader field(message);
    while (field.next()) {
        if (field.number() == wanted.number)
            isWhole &= take(field.bytes());
    }
    return isWhole && !field.isBroken();
}

Result<void> forEachEntryOfTxn(const HttpReply &reply, const std::function<void(Entry &&)> &take)
{
    if (!reply.grpcStatus) {
        const auto read = Json::forEachObject(reply.body, [&](const Json::Views &fields) {
            if (Entry entry = GatewayJson::entryOf(fields); !entry.key.isEmpty())
                take(std::move(entry));
        });
        return read ? Result<void>() : Result<void>(GatewayJson::protocolError(reply));
    }
    const bool isWhole = forEach(reply.body, V3::Txn::responses, [&](QByteArrayView response) {
        return forEach(response, V3::Txn::responseRange, [&](QByteArrayView range) {
            return forEach(range, V3::Range::kvs, [&](QByteArrayView kv) {
                Entry entry;
                const bool isEntry = readEntry(kv, entry);
                if (isEntry)
                    take(std::move(entry));
                return isEntry;
            });
        });
    });
    return isWhole ? Result<void>() : Result<void>(GatewayJson::protocolError(reply));
}

} // namespace EtcdRegistry
