// SPDX-License-Identifier: MIT
#pragma once

#include "etcd/values.h"
#include "layout/instance.h"

namespace EtcdRegistry {

// A shared feed stores a mark before each document, with what stripping has hidden. Pure; any
// thread.

char valueMark(bool isStripped, Instance::Problem problem, bool isDrained);
Instance decodeMarked(RegistryId registry, Entry entry); ///< whose value begins with a valueMark()

} // namespace EtcdRegistry
