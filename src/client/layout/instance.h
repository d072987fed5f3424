// SPDX-License-Identifier: MIT
#pragma once

#include "base/api.h"
#include "base/bootclock.h"
#include "base/failurereason.h"
#include "layout/registryid.h"

#include <QAnyStringView>
#include <QByteArray>
#include <QDebug>
#include <QString>
#include <QUrl>

#include <chrono>
#include <memory>
#include <optional>

namespace EtcdRegistry {

/// One registered instance of a service, as etcd showed it. A value; any thread.
struct Instance
{
    enum class Problem {
        None,
        NotAnObject, ///< the value is not a JSON object: clients skip it
        KeyShape,    ///< the key is not <namespace>/<service>/<sha1>
        KeyMismatch, ///< the key's sha1 is not that of the document's name and URL
        Unfit, ///< another registry's clients could not read it, or its key contradicts its value
    };
    using Clock = BootClock;

    QString nameSpace; ///< "shop/eu", or empty
    QString service;   ///< the document's name where the key agrees with it, else the key's segment
    QString key;       ///< whole, without a leading slash: "services/shop/eu/web/0123..."
    QString hostname;
    QString host; ///< hostname:port
    QString port;
    QString url;
    QByteArray document; ///< the value as its owner wrote it, whatever it is
    Problem problem = Problem::None;
    bool isText = false; ///< the registry's values are no JSON, such as addresses alone

    /// Whether the document is a JSON object. Only then may it be printed or inserted as JSON.
    bool isObject() const { return !isText && problem != Problem::NotAnObject; }

    Api api = Api::V2;         ///< the store that has the instance
    qint64 createRevision = 0; ///< v2: createdIndex
    qint64 modRevision = 0;    ///< v2: modifiedIndex
    qint64 lease = 0;          ///< v3; 0: none

    bool hasTtl = false; ///< false: the instance never expires by itself
    /// The TTL that was granted: exact for v3 leases, and for v2 if an event told it (`ttlTold`).
    /// Else, in v2, the time that was left, or an estimate from that.
    std::optional<std::chrono::milliseconds> ttl;
    bool ttlTold = false;
    /// When the instance expires unless it is renewed; no value: not known (yet). On a monotonic
    /// clock, so it is right after sleep and clock changes.
    std::optional<Clock::time_point> expires;
    /// v2: how much earlier than by its own TTL the instance expires, because a directory above it
    /// does.
    std::chrono::milliseconds cutShort{0};
    Clock::time_point observed; ///< when the answer that showed the instance came

    RegistryId registry;
    /// The longest time between two heartbeats of a healthy instance, in percent of its TTL, as its
    /// layout declares it; 0: not declared.
    quint8 heartbeatPercent = 0;
    bool isDrained = false;      ///< its framework sends it no traffic, so lookup() skips it
    bool mayBePermanent = false; ///< keys without a TTL are normal in its registry
    /// The values of keys beside its own that belong to it, such as a Traefik server's weight, as a
    /// JSON object; usually empty.
    QByteArray siblings;
    /// It is from a shared history, which has only some fields of the document. Never write that
    /// to etcd. `problem` and `isDrained` are those of the whole document. Since 2.0.0.
    bool isStripped = false;
    /// If a drain has emptied its address and the former one is known: the document with that
    /// address. Only for finding the instance; never write it to etcd. Since 2.0.0.
    QByteArray undrainedDocument;
    /// Set in the last version of an instance that `join` deregistered because it had failed.
    /// Since 2.0.0.
    FailureReason failure = FailureReason::None;

    /// The instance's first usable address for a protocol, such as "http" or "grpc". `url` is only
    /// the first of any protocol. "http" also finds https, and "grpc" also grpcs and Dubbo's tri;
    /// any other name must be the URL's scheme. An HTTP URL always has a port. Empty if there is
    /// none. It parses the document on each call. Since 1.5.0.
    QUrl endpoint(QAnyStringView protocol) const;

    InstanceId id() const { return {registry, key}; }

    bool operator==(const Instance &) const = default;
};

/// Shared by all who show the instance, so that a listing of 100,000 is in memory once.
using InstancePtr = std::shared_ptr<const Instance>;

namespace DebugOutputPrivate {
QDebug print(QDebug debug, const Instance &instance);
QDebug print(QDebug debug, const InstancePtr &instance);
} // namespace DebugOutputPrivate

/// For qDebug(): the name and the URL, with its secrets masked. Since 1.4.0.
template <typename = void>
QDebug operator<<(QDebug debug, const Instance &instance)
{
    return DebugOutputPrivate::print(std::move(debug), instance);
}
template <typename = void>
QDebug operator<<(QDebug debug, const InstancePtr &instance)
{
    return DebugOutputPrivate::print(std::move(debug), instance);
}

} // namespace EtcdRegistry

Q_DECLARE_TYPEINFO(EtcdRegistry::Instance, Q_RELOCATABLE_TYPE); // lists of 100,000 grow faster
