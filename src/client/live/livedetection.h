// SPDX-License-Identifier: MIT
#pragma once

#include "cluster/detectionv3.h"
#include "live/pulse.h"

#include <memory>

namespace EtcdRegistry {

/// Searches a cluster for registries, and notices those that appear later. In v3 it watches the
/// store, and searches again only after a write that fits an unknown registry. In v2 it polls the
/// directories outside known registries. Lives in the thread that made it.
class LiveDetection : public QObject
{
    Q_OBJECT
public:
    /// `first` and `pulses` must outlive it. only: the store to search; no value: both.
    LiveDetection(Connection &first, PulseSource &pulses, std::optional<Api> only);

    void start();   ///< later calls do nothing
    void refresh(); ///< searches from scratch

Q_SIGNALS:
    void found(const EtcdRegistry::Detection::Found &found);
    void failed(const EtcdRegistry::Error &error);

private:
    void tick();
    void searchV2();
    void searchV3();
    void searchedV3(const Result<Detection::Found> &result);
    void searchAgainAfter(std::chrono::seconds pause);
    void watchFrom(qint64 revision);
    void collect(const QList<Event> &events, qint64 revision);
    void examineWrites();
    void report();

    const std::optional<Api> m_only;
    Connection m_connection; ///< to v3
    KeyScope m_scope;
    LiveTable m_position; ///< has no instances, only the revision of the watch
    Follower m_follower;
    Pulse m_pulse;
    std::unique_ptr<DetectionV2> m_v2;
    std::unique_ptr<DetectionV3> m_v3;          ///< during a search
    std::optional<QList<FoundRegistry>> m_inV2; ///< no value: the first search has not ended
    std::optional<Result<Detection::Found>> m_inV3;
    QSet<RegistryId> m_known;                     ///< in v3
    QMap<QString, QMap<QString, Entry>> m_writes; ///< to examine, by subtree and key
    QList<Entry> m_hints;
    BootClock::time_point m_searched;
    BootClock::time_point m_nextSearch = BootClock::time_point::max();
    bool m_awaitsToken = false;
    bool m_needsWatch = false;
    bool m_hasWatched = false; ///< since the last search
    bool m_wasCutOff = false;  ///< since then
    QTimer m_timer;
};

} // namespace EtcdRegistry
