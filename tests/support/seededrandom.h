// SPDX-License-Identifier: MIT
#pragma once

#include <QRandomGenerator>
#include <QString>

namespace EtcdRegistry {

/// 1, or the value of the environment variable SEED.
inline quint32 testSeed()
{
    return qEnvironmentVariableIsSet("SEED") ? qEnvironmentVariable("SEED").toUInt() : 1;
}

/// It has testSeed(), which is printed.
inline QRandomGenerator seededRandom()
{
    qInfo("SEED=%u", testSeed());
    return QRandomGenerator(testSeed());
}

/// The longest random pause between two demo effects, in milliseconds. The environment variable
/// DEMO_PAUSE_MS overrides it; 4000 gives the effects time to unfold.
inline int longestDemoPause()
{
    const int given = qEnvironmentVariableIntValue("DEMO_PAUSE_MS");
    return given > 0 ? given : 400;
}

} // namespace EtcdRegistry
