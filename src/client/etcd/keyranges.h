// SPDX-License-Identifier: MIT
#pragma once

#include "etcd/values.h"

namespace EtcdRegistry {

// Set operations on v3 key ranges. Pure functions; any thread.

KeyRange rangeOf(const QString &prefix); ///< all keys with the prefix, which may be empty

/// The parts of `ranges` inside `bounds`: sorted, merged, and each with an explicit end.
QList<KeyRange> intersected(QList<KeyRange> ranges, const KeyRange &bounds);
/// The same for the parts outside `hole`.
QList<KeyRange> subtracted(const QList<KeyRange> &ranges, const KeyRange &hole);

} // namespace EtcdRegistry
