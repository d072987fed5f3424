// SPDX-License-Identifier: MIT
#pragma once

#include "layout/allowlist.h"
#include "model/rows/verdict.h"

#include <set>

namespace EtcdRegistry {

/// Something that processes can share. A field is named by the last part of its path, as frameworks
/// nest the same zone differently.
struct Trait
{
    Cause::Kind kind = Cause::Kind::Host;
    QString name{};
    QString value{};
    QString path{};

    bool operator<(const Trait &other) const
    {
        return std::tie(kind, name, value) < std::tie(other.kind, other.name, other.value);
    }
};

/// The instance's host, its subnet, or those of its fields that can be a cause. An AllowList
/// keeps all of these. Any thread.
std::set<Trait> traitsOf(const PackedInstance &instance, Cause::Kind kind);

} // namespace EtcdRegistry
