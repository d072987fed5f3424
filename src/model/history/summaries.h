// SPDX-License-Identifier: MIT
#pragma once

#include "model/history/historyevent.h"
#include "model/rows/registrytitles.h"
#include "model/rows/servicestate.h"
#include "model/rows/verdict.h"

namespace EtcdRegistry {

/// What the current verdict knows, so that earlier events are judged alike.
struct HistoryVerdict
{
    QList<Cause> causes{};
    ClusterPast cluster{};
    bool isDevelopment = false; ///< then nothing is marked as trouble
    QHash<ServiceId, Expectation> expectations{};
    QHash<ServiceId, ServiceState> alarms{}; ///< and questions
};

struct SummaryContext
{
    /// Returns the instances that an event's service had just after it.
    std::function<QList<Instance>(const HistoryEvent &)> serviceAfter;
    /// Returns all instances after the last event; no value: the events cover only some services.
    std::function<std::optional<QList<Instance>>()> clusterAfter;
    HistoryVerdict verdict{};
    std::optional<RegistryTitles> titles{}; ///< see HistoryQuery
};

/// Finds crash loops, rollouts and instances that went together, in events that are in order.
/// Returns the current causes, then the latest 100 others, the oldest first, and marks what each
/// event meant. Any thread.
QList<HistorySummary> summarize(QList<HistoryEvent> &events, const SummaryContext &context);

} // namespace EtcdRegistry
