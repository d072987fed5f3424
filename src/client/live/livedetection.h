// SPDX-License-Identifier: MIT
#pragma once

#include "cluster/detectionv3.h"
#include "cluster/keyscope.h"

#include <memory>

namespace EtcdRegistry {

/// Searches a cluster for registries, and notices those that appear later. In v3 it searches again
/// when KeyCounts suggests it. In v2 it polls the directories outside known registries. Lives in
/// the thread that made it.
class LiveDetection : public QObject
{
    Q_OBJECT
public:
    /// `first` must outlive it. only: the store to search; no value: both.
    LiveDetection(Connection &first, std::optional<Api> only);

    void start();   ///< later calls do nothing
    void refresh(); ///< searches from scratch
    void addV2Samples(const QList<Entry> &entries);

Q_SIGNALS:
    void found(const EtcdRegistry::Detection::Found &found);
    void failed(const EtcdRegistry::Error &error);

private:
    void tick();
    void searchV2();
    void searchV3();
    void searchedV3(const Result<Detection::Found> &result);
    void searchAgainAfter(std::chrono::seconds pause);
    void report();

    const std::optional<Api> m_only;
    Connection m_connection; ///< to v3
    KeyScope m_scope;        ///< only to notice new permissions
    KeyCounts m_counts;
    std::unique_ptr<DetectionV2> m_v2;
    std::unique_ptr<DetectionV3> m_v3;
    std::optional<QList<FoundRegistry>> m_inV2; ///< no value: the first search has not ended
    std::optional<Result<Detection::Found>> m_inV3;
    QSet<RegistryId> m_known; ///< in v3
    BootClock::time_point m_searched;
    BootClock::time_point m_nextSearch = BootClock::time_point::max();
    bool m_awaitsToken = false;
    bool m_isSearching = false;
    QTimer m_timer;
};

} // namespace EtcdRegistry
