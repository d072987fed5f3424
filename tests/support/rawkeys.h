// SPDX-License-Identifier: MIT
#pragma once

#include "etcdcluster.h"

#include <QJsonArray>

/// v3 keys of any bytes and their leases, written and read as root and without our client.
namespace EtcdRegistry::RawKeys {

inline QString encoded(const QByteArray &bytes)
{
    return QString::fromLatin1(bytes.toBase64());
}

inline qint64 grant(EtcdCluster &etcd, int ttl, qint64 id = 0)
{
    const QJsonObject request{{QStringLiteral("TTL"), ttl},
                              {QStringLiteral("ID"), QString::number(id)}};
    return etcd.post(QStringLiteral("/v3/lease/grant"), request)
        .json()[u"ID"]
        .toString()
        .toLongLong();
}

inline bool put(EtcdCluster &etcd, const QByteArray &key, const QByteArray &value, qint64 lease = 0)
{
    const QJsonObject request{{QStringLiteral("key"), encoded(key)},
                              {QStringLiteral("value"), encoded(value)},
                              {QStringLiteral("lease"), QString::number(lease)}};
    return etcd.post(QStringLiteral("/v3/kv/put"), request).status == 200;
}

inline QJsonObject range(EtcdCluster &etcd, const QByteArray &key)
{
    return etcd.post(QStringLiteral("/v3/kv/range"), {{QStringLiteral("key"), encoded(key)}})
        .json();
}

inline std::optional<QByteArray> get(EtcdCluster &etcd, const QByteArray &key)
{
    const QJsonArray found = range(etcd, key).value(u"kvs").toArray();
    if (found.isEmpty())
        return {};
    return QByteArray::fromBase64(found.first()[u"value"].toString().toLatin1());
}

inline qint64 revision(EtcdCluster &etcd)
{
    return range(etcd, "any").value(u"header")[u"revision"].toString().toLongLong();
}

inline bool compact(EtcdCluster &etcd)
{
    const QJsonObject request{{QStringLiteral("revision"), QString::number(revision(etcd))}};
    return etcd.post(QStringLiteral("/v3/kv/compaction"), request).status == 200;
}

inline qsizetype leaseCount(EtcdCluster &etcd)
{
    return etcd.post(QStringLiteral("/v3/lease/leases"), {})
        .json()
        .value(u"leases")
        .toArray()
        .size();
}

} // namespace EtcdRegistry::RawKeys
