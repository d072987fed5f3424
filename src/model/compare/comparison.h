// SPDX-License-Identifier: MIT
#pragma once

#include "model/base/documentdifference.h"
#include "model/compare/side.h"
#include "model/rows/serviceid.h"

#include <QMap>

#include <array>

namespace EtcdRegistry {

/// Something that each side has: that of A, then that of B.
template <typename T>
using PerSide = std::array<T, 2>;

/// A field whose values differ between the instances of one service.
struct FieldDifference
{
    struct Value
    {
        QByteArray json; ///< null: the field is absent
        PerSide<int> instances{};
    };

    QString name;        ///< a dotted path, or several joined by " + " if only their mix differs
    QList<Value> values; ///< those that only one side has first
};

/// An instance that only one side has, or whose key or fields differ.
struct InstanceDifference
{
    PerSide<InstancePtr> instance; ///< null: that side lacks it
    QList<FieldChange> fields{};   ///< `before` is A's value; a new key is the field "(key)"
};

struct ServiceDifference
{
    ServiceId id; ///< its namespace is relative to the scopes
    PerSide<int> count{};
    PerSide<QMap<QString, int>> versions{}; ///< of the instances that have one
    bool versionsDiffer = false;
    QList<FieldDifference> fields{};       ///< without addresses and IDs; the version first
    QList<InstanceDifference> instances{}; ///< empty if addresses are ignored

    /// Whether it differs only as scaling and restarts make it: in count, addresses and IDs.
    bool isRoutine() const { return count[0] > 0 && count[1] > 0 && fields.isEmpty(); }
    /// The lowest matters most: only on one side, versions, other fields, count, addresses.
    int rank() const
    {
        if (isRoutine())
            return count[0] != count[1] ? 3 : 4;
        return fields.isEmpty() ? 0 : versionsDiffer ? 1 : 2;
    }
    bool isEqual() const { return count[0] == count[1] && fields.isEmpty() && instances.isEmpty(); }
};

struct CompareOptions
{
    /// No value: only if both sides are the same place, see isSamePlace(). See also
    /// Comparison::sharesAddresses.
    std::optional<bool> includesAddresses{};
    QStringList ignoredFields{}; ///< dotted paths
};

/// The result of compare(). A value; any thread.
struct Comparison
{
    PerSide<QString> titles{};
    PerSide<QStringList> gaps{}; ///< see CompareSide
    QStringList notes{};
    bool includesAddresses = false; ///< and IDs
    /// Addresses count without IDs, because the sides share most of them and no option was set.
    bool sharesAddresses = false;
    QList<ServiceDifference> services{}; ///< those that differ, by layout, namespace and name
    int equalServices = 0;

    bool comparesAddresses() const { return includesAddresses || sharesAddresses; }
    bool isComplete() const { return gaps[0].isEmpty() && gaps[1].isEmpty(); }
    bool isEqual() const { return isComplete() && services.isEmpty(); }
};

/// Compares two sides by service; docs/reference/comparisons.md has the rules. A pure function that
/// blocks and uses all cores: call it off the GUI thread.
Comparison compare(CompareSide a, CompareSide b, const CompareOptions &options = {});

} // namespace EtcdRegistry
