// SPDX-License-Identifier: MIT
#pragma once

#include "base/result.h"
#include "layout/instance.h"

#include <QFuture>
#include <QSet>

namespace EtcdRegistry {

class Session;

struct SavedSnapshot
{
    QString text;           ///< how many instances went where, and what is missing; plain
    bool isComplete = true; ///< false: some may be missing or out of date
};

/// Writes the session's registered instances, or `only` these, as `etcd-registry export` does, with
/// saveFile(). Without any instance it fails, and writes nothing. The future is cancelled if the
/// session is deleted.
QFuture<Result<SavedSnapshot>> saveSnapshot(Session &session, const QString &path,
                                            const std::optional<QSet<InstanceId>> &only = {});

} // namespace EtcdRegistry
