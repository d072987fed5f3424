// SPDX-License-Identifier: MIT
#pragma once

#include "model/rows/row.h"

namespace EtcdRegistry {

/// The worst last.
enum class ServiceState {
    Healthy,
    Unknown,  ///< nothing is known to be wrong, but not all is checked, or it may be restarting
    Degraded, ///< late, broken or recently expired instances, or fewer than its minimum
    Down,     ///< no instance is in traffic
};

ServiceState stateOf(const ServiceCounts &service);
InstanceState signOf(ServiceState state); ///< the instance state whose sign and colour it has
QString stateWord(ServiceState state);    ///< for scripts, in every language: "healthy", ...

/// What the states of its instances do not show: "Down for 4 min, was 3", "3 up, 1 lost" or "2 up,
/// minimum 3". Empty: nothing.
QString shortageText(const ServiceCounts &service,
                     const QDateTime &now = QDateTime::currentDateTimeUtc());
/// The same and shorter forms of it, the longest first.
QStringList shortageTexts(const ServiceCounts &service,
                          const QDateTime &now = QDateTime::currentDateTimeUtc());

/// shortageText() and countsText() as one line.
QString serviceSummary(const ServiceCounts &service);

/// Whether ServiceTracker::dismiss() has anything to forget.
bool canDismiss(const ServiceCounts &service);

/// Null: there is none. `services` is sorted by ID, as in a RowsUpdate.
const ServiceCounts *findService(const QList<ServiceCounts> &services, const ServiceId &id);

} // namespace EtcdRegistry
