// SPDX-License-Identifier: MIT
#pragma once

#include "base/api.h"
#include "base/error.h"

#include <QDateTime>
#include <QStringList>
#include <QUrl>

#include <chrono>
#include <optional>

namespace EtcdRegistry {

/// The validity period of a certificate. Both times are invalid if it is unknown.
struct CertificateValidity
{
    QDateTime from;
    QDateTime until;

    bool operator==(const CertificateValidity &) const = default;
};

/// What rarely changes about a node, and takes extra requests to find out.
struct NodeLimits
{
    qint64 quota = 0; ///< of the v3 database, in bytes; 0: unknown; negative: disabled
    CertificateValidity serverCertificate{};
    CertificateValidity clientCertificate{}; ///< the one that this client presents

    bool operator==(const NodeLimits &) const = default;
};

/// The state of one node of the cluster, as far as asking it has told.
struct Node
{
    /// What answers at the endpoint, as far as it can be told.
    enum class Kind {
        Etcd,       ///< etcd's client port, or nothing is known against that
        PeerPort,   ///< where members talk to each other
        GrpcOnly,   ///< a client port without HTTP/1, as --listen-client-http-urls makes
        WantsHttps, ///< it speaks TLS, and the endpoint says http
        WantsHttp,  ///< it speaks no TLS, and the endpoint says https
        WebServer,  ///< a web server, or a proxy that answers by itself
        Foreign,    ///< etcd, but of another cluster
        Removed,    ///< it was a member until it was removed. Since 2.0.0.
    };

    QUrl endpoint;      ///< empty: a member that has not started yet
    QString id;         ///< of the member, in hexadecimal, as etcdctl has it; empty: not known
    QString name;       ///< from the membership; empty: not known
    bool asked = false; ///< false: no answer and no failure yet
    bool reachable = false;
    std::chrono::microseconds latency{0}; ///< of the last GET /version
    bool leader = false;
    bool learner = false; ///< it has no vote yet, and serves next to nothing
    /// Whether the node knows of a leader; no value: that could not be seen.
    std::optional<bool> hasLeader;
    quint64 clusterId = 0; ///< 0: not known
    QString version;
    Kind kind = Kind::Etcd;
    QString server; ///< what a web server calls itself
    /// Whether the API is served, even if we may not use it; no value: it was not asked.
    std::optional<bool> servesV2;
    std::optional<bool> servesV3;
    std::optional<Wire> wire; ///< the way to its v3 API; no value: it has none, or was not asked
    QString whyNotGrpc;       ///< if that is the gateway
    /// How far its clock is ahead of ours, give or take a second; no value: it does not say.
    std::optional<std::chrono::milliseconds> clockAhead;
    QStringList troubles; ///< of the cluster, in etcd's words: no leader, alarms
    std::optional<Error>
        unseen; ///< why the node does not tell its troubles: some versions tell root only
    std::optional<Error> lastError; ///< stays after the node has recovered
    QDateTime lastErrorAt;
    qint64 databaseSize = 0;   ///< of the v3 database file, in bytes; 0: unknown
    qint64 committedIndex = 0; ///< of the raft log; 0: unknown
    qint64 appliedIndex = 0;   ///< 0: unknown
    /// A lower bound of the committed raft entries that the node has not applied. Only known
    /// while nodes are polled.
    std::optional<qint64> raftLag{};
    NodeLimits limits{}; ///< complete only while nodes are polled
    /// The cluster is reached through a forwarded port or a balancer, and the address that this
    /// member advertises does not lead to it from here. That is no fault; its state is unknown.
    bool isOutOfReach = false;
    QString leaderId{};                   ///< of the member that this one follows; empty: not known
    qint64 revision = 0;                  ///< of its v3 store; 0: unknown
    QList<QUrl> advertised{};             ///< its client URLs in the member list
    bool isAdvertisedUnreachable = false; ///< all of these were tried, and none led to it
    /// The connection does not name this member, and uses it only while no named host works. Only
    /// in Registry::nodes(). Since 1.4.0.
    bool isSpare = false;

    bool operator==(const Node &) const = default;
};

} // namespace EtcdRegistry
