// SPDX-License-Identifier: MIT
#include "live/livereport.h"

#include "base/duration.h"
#include "base/log.h"

#include <algorithm>

namespace EtcdRegistry {

void LiveReport::heard(Clock::time_point at)
{
    m_status.heard = std::max(m_status.heard, at);
    m_status.heardAt = QDateTime::currentDateTime().addMSecs(-since(m_status.heard).count());
}

void LiveReport::countNews(int count)
{
    if (isStale())
        m_newsWhileStale += count;
}

void LiveReport::tellStatus()
{
    Q_EMIT statusChanged(m_status);
}

void LiveReport::happen(LiveEvent::Kind kind, int count, const std::optional<Error> &error)
{
    qCInfo(logRegistry) << "live:" << int(kind) << m_status.endpoint << count
                        << (error ? error->detail : QString());
    Q_EMIT happened({kind, m_status.endpoint, error, count, Clock::now()});
}

void LiveReport::become(FreshnessEvent event, const std::optional<Error> &error)
{
    const auto next = freshnessAfter(m_status.freshness, event);
    if (!next)
        return;
    m_status.freshness = *next;
    m_status.error = error;
    tellStatus();
}

void LiveReport::cutOff(const Error &error)
{
    const bool isFirst = hasBegun() && !isStale();
    become(FreshnessEvent::CutOff, error);
    const bool isNoLeader = error.code == Error::Code::NoLeader;
    if (hasBegun() && isNoLeader && !std::exchange(m_toldLeaderless, true))
        happen(LiveEvent::Kind::NoLeader, 0, error);
    else if (isFirst && !isNoLeader && !std::exchange(m_toldCutOff, true))
        happen(LiveEvent::Kind::CutOff, 0, error);
}

void LiveReport::caughtUp()
{
    const bool wasStale = isStale();
    heard();
    become(FreshnessEvent::CaughtUp);
    if (!wasStale)
        return;
    // A cluster that was cut off may have had no leader for a moment, too: both are over.
    const int news = std::exchange(m_newsWhileStale, 0);
    if (std::exchange(m_toldLeaderless, false))
        happen(LiveEvent::Kind::Led, m_toldCutOff ? 0 : news);
    if (std::exchange(m_toldCutOff, false))
        happen(LiveEvent::Kind::Recovered, news);
}

} // namespace EtcdRegistry
