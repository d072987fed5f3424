// SPDX-License-Identifier: MIT
#pragma once

#include "layout/packedinstance.h"

#include <QList>
#include <QObject>
#include <QStringList>

namespace EtcdRegistry {

/// The result of a check: something that is wrong with a cluster, its registry or the connection,
/// or that nothing is. Texts are whole sentences in the user's language.
struct Finding
{
    Q_GADGET
public:
    /// What is checked. Each comment says what holds if nothing is wrong.
    enum class Check {
        Reach,      ///< all nodes answer
        Tls,        ///< certificates can be read, and are accepted on both sides
        Membership, ///< members can be reached at the addresses that they advertise
        Version,    ///< all nodes run the same etcd version, and it serves the API in use
        Clock,      ///< the nodes' clocks agree with ours
        Leader,     ///< the cluster has a leader, and so a majority
        Alarm,      ///< the cluster has raised no alarm
        Api,        ///< all nodes serve the API in use, and its store holds all registrations
        Read,       ///< the user may read the registry
        Write,      ///< the user may write the registry
        Watch,      ///< the user may watch the registry, and events arrive
        Namespace,  ///< the registrations are in the connection's namespace, not in another one
        Ttl,        ///< each instance has a TTL
        Document,   ///< keys and values have the registry's format
        Name,       ///< no two service names share one key prefix
        Owner,      ///< no two owners write one key in turns
        Host,       ///< the addresses of instances can be reached from other machines
        Lease,      ///< every lease is renewed in time
        Registries, ///< all of the cluster's registries were examined
        Down,       ///< every service has an instance in traffic
        Degraded,   ///< no service has lost instances or is below its minimum
        Restarting, ///< no service is in a crash loop
        Cause,      ///< no losses have a host, subnet, field or etcd in common
    };
    Q_ENUM(Check)
    enum class Severity {
        Ok,
        Unknown, ///< the check could not see enough to tell
        Warning,
        Error,
    };
    Q_ENUM(Severity)

    Check check = Check::Reach;
    Severity severity = Severity::Ok;
    QString what;
    QString where;               ///< an endpoint, a connection string, a key or a prefix of keys
    QString advice;              ///< what to do about it; empty if `what` makes that clear
    PackedInstances instances{}; ///< that are affected
    QString nameSpace{};
    QString service{};       ///< of these instances; empty if they have several
    QString causeKind{};     ///< see Cause::kindWord(); empty: it is no cause
    QStringList services{};  ///< that a cause affects
    bool isConfirmed = true; ///< false: it is a question, with no evidence of a failure

    bool operator==(const Finding &) const = default;
};

using Findings = QList<Finding>;

/// The heading for the faults that a check finds, in the user's language.
QString titleOf(Finding::Check check);

} // namespace EtcdRegistry
