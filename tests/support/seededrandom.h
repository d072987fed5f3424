// SPDX-License-Identifier: MIT
#pragma once

#include <QRandomGenerator>

namespace EtcdRegistry {

/// Its seed is 1, or the value of the environment variable SEED, and is printed.
inline QRandomGenerator seededRandom()
{
    const quint32 seed =
        qEnvironmentVariableIsSet("SEED") ? qEnvironmentVariable("SEED").toUInt() : 1;
    qInfo("SEED=%u", seed);
    return QRandomGenerator(seed);
}

/// The longest random pause between two demo effects, in milliseconds. The environment variable
/// DEMO_PAUSE_MS overrides it; 4000 gives the effects time to unfold.
inline int longestDemoPause()
{
    const int given = qEnvironmentVariableIntValue("DEMO_PAUSE_MS");
    return given > 0 ? given : 400;
}

} // namespace EtcdRegistry
