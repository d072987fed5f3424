// SPDX-License-Identifier: MIT
#include "live/lostevents.h"

#include "live/changekinds.h"

#include <algorithm>

namespace EtcdRegistry {

LostEvents::LostEvents(const Follower &follower)
    : m_follower(follower)
{
    m_graceTimer.setSingleShot(true);
    m_graceTimer.setInterval(grace);
    connect(&m_graceTimer, &QTimer::timeout, this, [this] {
        if (m_follower.revision() == m_revision)
            tell(m_suspected); // else events were under way
    });
    connect(&follower, &Follower::closed, &m_graceTimer, &QTimer::stop);
    connect(&follower, &Follower::events, this, [this] {
        if (m_follower.hasTold())
            m_silentWatches = 0;
    });
}

void LostEvents::suspect(const QList<Change> &changes)
{
    const int news = newsIn(changes);
    const bool laterWereTold = std::ranges::any_of(changes, [this](const Change &change) {
        return isNews(change.kind) && !isGone(change.kind)
               && change.live.instance->modRevision <= m_follower.revision();
    });
    if (laterWereTold)
        return tell(news);
    if (m_graceTimer.isActive())
        return;
    m_suspected = news;
    m_revision = m_follower.revision();
    m_graceTimer.start();
}

void LostEvents::tell(int news)
{
    const bool neverTells = !m_follower.hasTold() && ++m_silentWatches > 1;
    if (neverTells)
        m_silentWatches = 0;
    Q_EMIT lost(news, neverTells);
}

} // namespace EtcdRegistry
