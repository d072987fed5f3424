// SPDX-License-Identifier: MIT
#pragma once

#include "model/health/rules.h"
#include "model/history/store/storedevents.h"
#include "model/rows/registrytitles.h"
#include "model/rows/servicestate.h"

namespace EtcdRegistry {

/// What the current verdict knows, so that earlier events are judged alike.
struct HistoryVerdict
{
    QList<Cause> incidents{};
    ClusterPast cluster{};
    bool isDevelopment = false; ///< then only a reported failure is marked as trouble
    QHash<ServiceId, Expectation> expectations{};
    QMultiHash<ServiceId, AcceptedDepartures> accepted{}; ///< on this machine, or for everyone
    QHash<ServiceId, ServiceState> alarms{};              ///< and questions
    Rows rows{};                                          ///< that are registered
    QSet<ServiceId> lackingSiblings{};                    ///< see JournalEntry::isAboutSiblings()
    QStringList unreachable{};                            ///< members of etcd
    QHash<QString, QString> memberNames{};                ///< of etcd, by their addresses
    bool isCutOff = false; ///< etcd does not respond, or has no leader
    EpochMs now = QDateTime::currentMSecsSinceEpoch();
};

using InstancesByEra = std::map<qint64, QList<Instance>>;

struct SummaryContext
{
    std::function<InstancesByEra()> lastInstances; ///< after the events
    /// The journal's entries of one kind within these times, the oldest first.
    std::function<QList<JournalEntry>(JournalEntry::Kind, TimeSpan)> entries;
    bool hasAllServices = true; ///< else no cause can be found
    bool reachesPresent = true;
    ServiceTtls ttls{};
    HistoryVerdict verdict{};
    std::optional<RegistryTitles> titles{}; ///< see HistoryQuery
    std::optional<ServiceId> subject{};     ///< see HistoryQuery
};

struct Summaries
{
    QList<HistorySummary> all{}; ///< in the order of their first events
    bool hasLosses = false;      ///< which the events of other services might explain
};

/// Finds the incidents and the ordinary changes in major events that are in order. It leaves out
/// those that had ended with the events that are marked isEarlier. Any thread.
Summaries summarize(const QList<HistoryEvent> &events, const SummaryContext &context);

} // namespace EtcdRegistry
