// SPDX-License-Identifier: MIT
#pragma once

#include "live/freshness.h"
#include "live/livestatus.h"

#include <QObject>

namespace EtcdRegistry {

/// Reports how fresh a live registry is, and what happens to it. An outage is reported once when it
/// begins and once when it ends, whatever is tried meanwhile.
class LiveReport : public QObject
{
    Q_OBJECT
public:
    using Clock = Instance::Clock;
    using Means = LiveStatus::Means;

    const LiveStatus &status() const { return m_status; }
    bool hasBegun() const { return m_status.freshness != LiveStatus::Freshness::Connecting; }
    bool isLive() const { return m_status.freshness == LiveStatus::Freshness::Live; }
    bool isStale() const { return m_status.freshness == LiveStatus::Freshness::Stale; }

    // Setters that emit nothing: their values are told with the next signal.
    void setCluster(const Cluster &cluster) { m_status.cluster = cluster; }
    void setMeans(Means means) { m_status.means = means; }
    void setPartial(bool isPartial) { m_status.isPartial = isPartial; }
    void setEndpoint(const QString &endpoint, bool isSpare)
    {
        m_status.endpoint = endpoint;
        m_status.isOnSpare = isSpare;
    }
    void heard(Clock::time_point at = Clock::now()); ///< the cluster gave a sign of life
    void countNews(int count);                       ///< counts what an outage had hidden

    void tellStatus();
    void happen(LiveEvent::Kind kind, int count = 0, const std::optional<Error> &error = {});
    void listed() { become(FreshnessEvent::Listed); }
    void doubted(const Error &error) { become(FreshnessEvent::Doubted, error); }
    void cutOff(const Error &error);
    void caughtUp();

Q_SIGNALS:
    void statusChanged(const EtcdRegistry::LiveStatus &status);
    void happened(const EtcdRegistry::LiveEvent &event);

private:
    void become(FreshnessEvent event, const std::optional<Error> &error = {});

    LiveStatus m_status;
    bool m_toldLeaderless = false;
    bool m_toldCutOff = false;
    int m_newsWhileStale = 0;
};

} // namespace EtcdRegistry
