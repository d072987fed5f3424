// SPDX-License-Identifier: MIT
#pragma once

#include "model/rows/past.h"

#include <QFlags>
#include <QMap>
#include <functional>

namespace EtcdRegistry {

/// Why a service is not healthy.
enum class Reason : quint16 {
    Lost = 0x1,
    Stopped = 0x2,
    Unusable = 0x4,
    Absent = 0x8,
    Restarting = 0x10,
    Late = 0x20,
    Broken = 0x40,
    BelowMinimum = 0x80,
    NoLeader = 0x100,
    Unchecked = 0x200,
    Stale = 0x400,
    Failed = 0x800,
    Busy = 0x1000,
    PartlyUsable = 0x2000,
};
using Reasons = QFlags<Reason>;

/// What decided about the departures of a service; see docs/internals/verdicts.md. The
/// weakest first.
enum class Rule : quint8 {
    None,
    Replaced,
    Dismissed, ///< by a shared answer
    Optional,
    Ours,
    Job,
    Clean,
    Moved,
    Rollback,
    Usual,
    Unknown,
    Shared,
    Expired,
    Failed,
    Stored, ///< an earlier absence, from which it has not recovered
};

/// What the documents of a service's registered instances show. A value; any thread.
struct Symptoms
{
    PackedInstances failed{}; ///< see SelfReport
    PackedInstances busy{};
    PackedInstances stopped{}; ///< those that keep renewing are also in `failed`
    int unusable = 0;          ///< see hasUnusableEndpoint() and hasIgnoredKey()
    int usable = 0;
    int lifeless = 0; ///< see lacksSignOfLife()
    bool lacksLeader = false;
    int leftovers = 0;           ///< see isFailingLeftover()
    QMap<QString, qint64> lag{}; ///< the largest of each field, if it is over the layout's maxLag

    bool operator==(const Symptoms &) const = default;
};

QSet<Exit> exitsOf(const QList<Lifetime> &departures);
/// "%1 expired", or what else is true of all these exits, in the user's language.
QString exitsText(const QSet<Exit> &exits);

QString hostsText(const QStringList &hosts); ///< "a, b, c and 2 more", as a plain line

/// An incident: losses, and what they have in common. A value; any thread.
struct Cause
{
    /// The narrowest first. Service: nothing but their one service; it has no texts.
    enum class Kind { Host, Subnet, Field, Etcd, Restarts, Service };

    Kind kind = Kind::Host;
    /// "10.4.2.7", "10.244.3.0/24", "metadata.zone=eu-1b" or "etcd". For restarts: the version, if
    /// only one is affected.
    QString where{};
    QList<Lifetime> members{}; ///< also those that are late, or were replaced since
    /// Etcd: of all processes; 0 after an outage. Restarts: of these. Host: how often it has
    /// dropped out, if that is a loop.
    int count = 0;
    QList<ServiceId> down{};
    QList<ServiceId> degraded{};
    bool isConfirmed = true; ///< false: it heads a question, as no failure was observed
    bool isElection = false; ///< Etcd: see EtcdOutage
    int placeSize =
        0; ///< all processes of a host, subnet or field; more than its members if some may live
    int neighbours = 0; ///< members that lack the field, but share a host with the others

    TimeBounds
    when() const; ///< of the first departure, or the bounds of all; invalid: there is none
    bool isLoop() const { return kind == Kind::Restarts || (kind == Kind::Host && count > 0); }
    QString kindWord() const; ///< for scripts: "host", ...
    // Plain lines in the user's language:
    QString subject() const;  ///< "All 6 instances on 10.4.2.7"; not for loops
    QString evidence() const; ///< "All 6 instances on 10.4.2.7 expired within 8 s"
    /// Sentences that add the time and the affected services. `nameOf` spells those; null:
    /// "shop/orders".
    QString text(const std::function<QString(const ServiceId &)> &nameOf = {}) const;

    bool operator==(const Cause &) const = default;
};

} // namespace EtcdRegistry
