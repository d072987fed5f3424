// SPDX-License-Identifier: MIT
#pragma once

#include "live/liveinstance.h"

namespace EtcdRegistry {

/// How far the first listing of a registry has come, if it takes several pages. It is for display
/// only: nothing may be concluded from an instance that is missing. A value; any thread.
struct LoadProgress
{
    static constexpr qsizetype maxPreview = 10'000;

    qint64 received = 0; ///< keys
    qint64 total = 0;    ///< keys; it grows if the registry has several ranges of keys
    /// The first instances, in the order of their keys. Shared among the reports of one listing.
    QList<InstancePtr> preview;
};

} // namespace EtcdRegistry

Q_DECLARE_METATYPE(EtcdRegistry::LoadProgress)
