// SPDX-License-Identifier: MIT
#pragma once

#include "layout/nativelayout.h"

namespace EtcdRegistry {

struct ConnectionString;

/// The instances that fill() writes: `count` of them in services of the namespace "load", with
/// documents of about 150 bytes.
QList<Layout::Record> loadRecords(int count, int services = 20);

/// Writes records by the first node, as fast as etcd takes them: v3 `perTransaction` to a
/// transaction and to a lease, v2 64 at a time. `ttl` in seconds; 0: for good. It blocks. False:
/// some were refused.
bool fill(const ConnectionString &connection, Api api, const QList<Layout::Record> &records,
          int ttl = 0, qsizetype perTransaction = 100);
inline bool fill(const ConnectionString &connection, Api api, int count, int ttl = 0)
{
    return fill(connection, api, loadRecords(count), ttl);
}

} // namespace EtcdRegistry
