// SPDX-License-Identifier: MIT
#pragma once

#include "layout/nativelayout.h"

namespace EtcdRegistry {

struct ConnectionString;

/// The instances that fill() writes: `count` of them in services of the namespace "load", with
/// documents of about 150 bytes.
QList<Layout::Record> loadRecords(int count, int services = 20);
/// 100 instances of Kratos (v3) or SkyDNS (v2), and 100 below /discovery whose layout is inferred
/// if they have a TTL.
QList<Layout::Record> foreignRecords(Api api);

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
