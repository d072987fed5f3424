// SPDX-License-Identifier: MIT
#pragma once

#include <QString>

#include <functional>

class QObject;
class QUrl;

namespace EtcdRegistry {

class Route;

/// Unknown: the check could not be made, as with an untrusted certificate or a proxy that is down.
enum class GrpcHealth { Unknown, Serving, NotServing, NoHealthService, NoAnswer };

/// Calls grpc.health.v1.Health/Check for a whole server, without a time limit. `report` gets a
/// detail in the user's language, possibly at once, and must not delete `context`. Deleting that
/// later cancels the call.
void checkGrpcHealth(const QUrl &target, Route &route, QObject *context,
                     const std::function<void(GrpcHealth, const QString &detail)> &report);

} // namespace EtcdRegistry
