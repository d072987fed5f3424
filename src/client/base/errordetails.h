// SPDX-License-Identifier: MIT
#pragma once

#include <QString>

/// Beginnings of Error::detail that select the wording of Error::message(). Like etcd's own
/// messages they are not translated.
namespace EtcdRegistry::ErrorDetail {

/// NotServed: a node refuses v2, which the client chose because the cluster served it then.
constexpr QLatin1StringView v2IsOffOnNode("v2 was turned off on this node");
/// NotServed: so do all members, and the client has moved to v3.
constexpr QLatin1StringView v2IsOffInCluster("v2 was turned off on all members");

inline bool saysV2IsOff(const QString &detail)
{
    return detail.startsWith(v2IsOffOnNode) || detail.startsWith(v2IsOffInCluster);
}

} // namespace EtcdRegistry::ErrorDetail
