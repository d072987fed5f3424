// SPDX-License-Identifier: MIT
#pragma once

#include "live/liveregistry.h"

#include <QHash>
#include <QMutex>

#include <array>
#include <vector>

namespace EtcdRegistry {

/// Remembers when instances were registered during the last hour, in steps of half a minute. An
/// instance that just stays costs no memory: it has been there since it was first seen. For those
/// that went, came back or were late it keeps a history of 160 bytes each, 20,000 at most; what
/// happens to more instances is not shown.
///
/// The time is that of the recorded events. record() and lastHour() may run in different threads.
class Presence
{
public:
    using Clock = Instance::Clock;
    static constexpr int stepCount = 120;
    static constexpr std::chrono::seconds stepTime{30};

    /// How an instance was seen within one step; several flags if that has changed within it.
    /// Nothing: not known.
    enum Seen : quint8 { Nothing = 0, Absent = 1, Present = 2, Late = 4 };
    using Steps = std::array<quint8, stepCount>; ///< flags of Seen; the last step is not over yet

    void record(const QList<Change> &changes);
    void recordLate(const LiveInstance &live, Clock::time_point at); ///< until its next beat
    /// Nothing is known before Connected, from CutOff to Recovered, and from NoLeader to Led.
    void record(const LiveEvent &event);

    /// `here`: whether the instance is registered now. If it is not, `live` is what it was last, or
    /// has nothing but the key.
    Steps lastHour(const LiveInstance &live, bool here, Clock::time_point now) const;

private:
    struct History
    {
        Steps steps{};
        qint64 last = 0; ///< the number of the last step
        Seen now = Nothing;
    };

    void see(const LiveInstance &live, Seen now, Clock::time_point at);
    History historyOf(const LiveInstance &live, Seen now, qint64 step) const;
    void prune(qint64 step);

    mutable QMutex m_mutex;
    QHash<InstanceId, History> m_histories;
    qint64 m_pruned = 0;           ///< the step in which old histories were removed last
    std::optional<qint64> m_began; ///< the step of the first listing
    std::vector<std::pair<qint64, qint64>> m_blind; ///< steps between which nothing is known
};

} // namespace EtcdRegistry
