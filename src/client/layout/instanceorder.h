// SPDX-License-Identifier: MIT
#pragma once

#include "layout/instance.h"

namespace EtcdRegistry {

/// Compares like QString, but faster if both share their text, as namespaces and services of
/// neighbours mostly do.
inline int compareShared(const QString &a, const QString &b)
{
    return a.constData() == b.constData() && a.size() == b.size() ? 0 : a.compare(b);
}

inline bool instanceLess(const Instance &a, const Instance &b)
{
    int c = compareShared(a.nameSpace, b.nameSpace);
    if (c == 0)
        c = compareShared(a.service, b.service);
    return c == 0 ? a.key < b.key : c < 0;
}

} // namespace EtcdRegistry
