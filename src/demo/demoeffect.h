// SPDX-License-Identifier: MIT
#pragma once

#include "base/api.h"

#include <QList>
#include <QString>

namespace EtcdRegistry {

/// One thing that a presenter can let happen in a demo session.
struct DemoEffect
{
    enum class Group { Services, Documents, Nodes };

    QString id; ///< "kill-leader"; for recordings, tests and object names
    Group group = Group::Services;
    QString title; ///< empty: it is not offered, but recordings may name it
    QString watch; ///< one sentence: what to watch, and where
    // The service that it happens to; empty: to none, or to one that has no plain name
    QString nameSpace = {};
    QString service = {};

    bool operator==(const DemoEffect &) const = default;
};

/// What can happen to a demo cluster of so many nodes whose services are in the store of this API.
QList<DemoEffect> demoEffects(int nodes, Api api);

} // namespace EtcdRegistry
