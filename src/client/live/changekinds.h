// SPDX-License-Identifier: MIT
#pragma once

#include "live/liveinstance.h"

namespace EtcdRegistry {

/// Whether people want to be told of such a change.
inline bool isNews(Change::Kind kind)
{
    return kind != Change::Kind::Renewed && kind != Change::Kind::DeadlineRead
           && kind != Change::Kind::Forgotten;
}

inline bool isGone(Change::Kind kind)
{
    return kind == Change::Kind::Left || kind == Change::Kind::Expired || kind == Change::Kind::Gone
           || kind == Change::Kind::Forgotten;
}

int newsIn(const QList<Change> &changes); ///< number of changes that are news

} // namespace EtcdRegistry
