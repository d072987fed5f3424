// SPDX-License-Identifier: MIT
#pragma once

#include "live/liveinstance.h"
#include "model/rows/instancestate.h"

#include <QList>

#include <array>
#include <memory>
#include <utility>
#include <vector>

namespace EtcdRegistry {

/// One instance as the window shows it: what watching it told, and what the session adds.
struct Row : LiveInstance
{
    InstanceState state = InstanceState::Alive;
    bool ours = false; ///< held by this client

    bool operator==(const Row &) const = default;
};

/// Sorted by instanceLess; implicitly shared.
using Rows = QList<Row>;

/// How many instances are in each state; indexed by InstanceState.
struct StateCounts
{
    std::array<int, 6> of{};

    int operator[](InstanceState state) const { return of[size_t(state)]; }
    void add(InstanceState state) { ++of[size_t(state)]; }
    StateCounts &operator+=(const StateCounts &other);
    int total() const;

    bool operator==(const StateCounts &) const = default;
};

/// How much trouble instances are in, the worst last: their worst state, if it is NoTtl or a worse
/// one, and how many are in such states.
using Trouble = std::pair<int, int>;
Trouble troubleOf(const StateCounts &counts);

/// A service that has instances, and how they fare.
struct ServiceCounts
{
    QString nameSpace;
    QString service;
    StateCounts counts;

    bool operator==(const ServiceCounts &) const = default;
};

/// New rows, and how they differ from the former ones, so that models can insert, remove and change
/// ranges. It is made outside of the GUI's thread, which then need not compare the strings of
/// 100,000 instances.
struct RowsUpdate
{
    Rows rows;
    std::vector<int> newIndexes; ///< for each former row: its index in `rows`; -1: gone
    std::vector<int> added;      ///< indexes into `rows`, ascending
    /// Indexes into `rows`, ascending, where document, state or `ours` changed; times don't count.
    std::vector<int> changed;
    QList<ServiceCounts> services; ///< in the order of the rows
    StateCounts counts;
};
using RowsUpdatePtr = std::shared_ptr<const RowsUpdate>;

/// Compares former and new rows in linear time. Both must be sorted by instanceLess.
RowsUpdate updateOf(const Rows &before, Rows after);

} // namespace EtcdRegistry

Q_DECLARE_TYPEINFO(EtcdRegistry::Row, Q_RELOCATABLE_TYPE);
Q_DECLARE_METATYPE(EtcdRegistry::RowsUpdatePtr)
