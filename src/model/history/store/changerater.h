// SPDX-License-Identifier: MIT
#pragma once

#include "layout/registryid.h"

#include <QHash>

namespace EtcdRegistry {

enum class ChangeWeight : quint8 {
    Noise, ///< see isNoise()
    Minor,
    Major, ///< it can begin or end an outage or a rollout, as a join or a departure can
};

/// Rates the changes of stored documents by today's layouts. Give it the changes of each key in a
/// row, forwards or backwards. One thread.
class ChangeRater
{
public:
    struct Rating
    {
        ChangeWeight weight = ChangeWeight::Minor;
        QString fields{}; ///< equal for minor changes of the same fields
    };

    /// `before`: null if it is not stored. `areShared`: each is a markedValue().
    Rating rate(RegistryId registry, const QByteArray &key, const QByteArray &before,
                const QByteArray &after, bool areShared = false);

private:
    /// Decoding is slow, and a time stamp or a counter changes in the same way again and again.
    QHash<std::pair<RegistryId, QByteArray>, QHash<size_t, Rating>> m_byNumbers;
};

} // namespace EtcdRegistry
