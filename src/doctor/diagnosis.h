// SPDX-License-Identifier: MIT
#pragma once

#include "base/connectionstring.h"
#include "base/result.h"
#include "cluster/cluster.h"
#include "cluster/node.h"
#include "doctor/finding.h"
#include "layout/snapshot.h"

#include <QMap>

namespace EtcdRegistry {

/// The answers that a Doctor got. If `opened` is an error, only the nodes were asked, and what
/// follows `membersUnseen` keeps its defaults; if `nodes` is empty, `opened` says why.
struct Observations
{
    ConnectionString connection;
    Result<Cluster> opened = Cluster();
    QList<Node> nodes;
    std::optional<Error> membersUnseen{}; ///< why no node tells the members
    Result<Snapshot> registry = Snapshot();
    QStringList otherNamespaces{}; ///< looked for only if the connection's own is empty
    std::optional<Error> namespacesUnseen{};
    qint64 withLeadingSlash = 0;        ///< number of v3 keys that begin with "/services/"
    QMap<QString, int> directoryTtls{}; ///< v2: seconds until a directory expires with its keys
    QStringList contested{};            ///< keys that two owners write in turns
    QStringList orphans{};              ///< see SiblingKeys
    PackedInstances leftovers{};        ///< see SiblingKeys
    Findings misshapen{};               ///< see misshapenKeys()
    qsizetype keylessLeases = 0;        ///< estimated from a sample
    Result<void> write{};
    Result<void> watch{};
    bool isWatchSilent = false;           ///< the watch was neither accepted nor refused in time
    qsizetype inOtherStore = 0;           ///< number of registrations in the other API's store
    bool usesBothApis = false;            ///< see Session::usesBothApis()
    Result<bool> isV2Unprotected = false; ///< see StoreChoice

    bool isReached() const; ///< true if any node answers
};

/// Returns all that is wrong, sorted by check. A check that found nothing yields one finding, which
/// says so (Ok) or why the check could not tell (Unknown). A check that could not be made, or whose
/// failure another finding explains, yields none. A pure function; any thread.
Findings diagnose(const Observations &seen);

} // namespace EtcdRegistry
