// SPDX-License-Identifier: MIT
#pragma once

#include "cluster/node.h"
#include "gui/problems/rowfindings.h"
#include "model/history/store/historyevent.h"
#include "model/rows/headline.h"

#include <vector>

namespace EtcdRegistry {

/// A row of the Problems view: one trouble, or a part of one. Its texts are plain. A value; any
/// thread.
struct Problem
{
    enum class Kind : quint8 { Alarm, Warning, Question, Unchecked, Note }; ///< in the list's order

    Kind kind = Kind::Alarm;
    QString id{}; ///< stable while the trouble lasts
    std::optional<InstanceState> sign{};
    QString title{};
    QString place{};
    QString effect{};
    TimeBounds since{};
    QString times{}; ///< "03:09:05 to 03:09:41"
    QString advice{};
    QStringList evidence{}; ///< sentences

    QList<ServiceId> services{};     ///< that an answer applies to
    QList<Lifetime> losses{};        ///< the departures that it applies to; empty: all of theirs
    QSet<InstanceId> instances{};    ///< that a finding is about
    QList<InstanceId> withoutTtl{};  ///< see Selection
    QList<InstanceId> unreachable{}; ///< see Selection
    QString host{};                  ///< that is the cause
    QString historyRow{};            ///< its IncidentRow::idOf() in History; empty: it has none
    bool isAboutNodes = false;
    bool isExplained = false; ///< a question whose reason is known
    std::vector<Problem> parts{};

    static QString idOf(const ServiceId &id); ///< of a row about one service
};

/// What is known about a session's present. A value; any thread.
struct ProblemSources
{
    RowsUpdatePtr rows = std::make_shared<const RowsUpdate>();
    QList<ListedFinding> findings{}; ///< about the cluster and the instances
    /// The open ones of History. They may be a moment old, or missing: the verdict decides whether
    /// a service is in trouble, and these only decide which troubles are one.
    QList<HistorySummary> incidents{};
    QList<Node> nodes{};
    bool hasAllMembers = false; ///< among the nodes
    ClusterTrouble trouble{};
    QHash<RegistryId, EpochMs> rebuilds{}; ///< see Session
};

/// Everything that needs attention. A value; any thread.
struct Problems
{
    std::vector<Problem> rows{}; ///< by kind, and then the worst first
    ProblemCounts counts{};
    bool awaitsHistory = false; ///< History did not have one of the incidents yet
    ProblemSources sources{};
};

Problems findProblems(ProblemSources sources); ///< pure; any thread

} // namespace EtcdRegistry
