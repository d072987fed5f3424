// SPDX-License-Identifier: MIT
#pragma once

#include <QtGlobal>

namespace EtcdRegistry {

/// A size or count: `reduced` in the first tier, and `full` in the second or when run by hand.
/// List the test function as SCALED in tests/tiers.cmake.
template <typename T>
T volume(T reduced, T full)
{
    return qEnvironmentVariableIsSet("TEST_REDUCED_VOLUME") ? reduced : full;
}

} // namespace EtcdRegistry
