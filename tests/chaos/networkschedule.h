// SPDX-License-Identifier: MIT
#pragma once

#include <QList>
#include <QString>

#include <chrono>

namespace EtcdRegistry {

/// One thing that goes wrong between a client and a cluster that keeps its quorum.
struct NetworkFault
{
    enum class Kind {
        Balancer,   ///< it resets all connections, and leaves one member out until the end
        Partition,  ///< a member is cut off from its peers, but still gets clients
        Silence,    ///< the open connections carry nothing ever again; new ones work
        Distance,   ///< round trips take 400 ms
        MovedName,  ///< the name leads to another balancer; the former one refuses or hangs
        AuthChange, ///< authentication is off until the end, or roles or the password are rewritten
    };
    static constexpr int kinds = int(Kind::AuthChange) + 1;

    Kind kind;
    std::chrono::milliseconds from; ///< since the start of its episode
    int pick;                       ///< 0 to 5: which member, or how

    bool operator==(const NetworkFault &) const = default;
};

/// One to three faults of different kinds, which begin one after another and end together.
struct Episode
{
    QList<NetworkFault> faults; ///< in the order of their start
    std::chrono::milliseconds length;

    bool operator==(const Episode &) const = default;
};

QString nameOf(const NetworkFault &fault);

/// The same episodes for the same seed, together at least as long as `duration`. Each kind opens
/// one of every six.
QList<Episode> makeEpisodes(quint32 seed, std::chrono::milliseconds duration);

} // namespace EtcdRegistry
