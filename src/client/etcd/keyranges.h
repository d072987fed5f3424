// SPDX-License-Identifier: MIT
#pragma once

#include "etcd/values.h"

namespace EtcdRegistry {

// Set operations on v3 key ranges. Pure functions; any thread.

KeyRange rangeOf(const QString &prefix); ///< all keys with the prefix, which may be empty
KeyRange rangeOfKey(const QString &key);

/// The parts of `ranges` inside `bounds`: sorted, merged, and each with an explicit end.
QList<KeyRange> intersected(QList<KeyRange> ranges, const KeyRange &bounds);
/// The range with a random end, which leaves out only keys that continue with eight bytes 0xff.
/// A single key is returned as it is.
KeyRange withUniqueEnd(KeyRange range);

/// Like intersected(), for the parts outside `hole`.
QList<KeyRange> subtracted(const QList<KeyRange> &ranges, const KeyRange &hole);

} // namespace EtcdRegistry
