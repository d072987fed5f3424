// SPDX-License-Identifier: MIT
#pragma once

#include <QRandomGenerator>

namespace EtcdRegistry {

/// Its seed is printed. With the same one in the variable SEED all happens in the same order.
inline QRandomGenerator seededRandom()
{
    const quint32 seed = qEnvironmentVariableIsSet("SEED") ? qEnvironmentVariable("SEED").toUInt()
                                                           : QRandomGenerator::global()->generate();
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
