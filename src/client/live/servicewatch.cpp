// SPDX-License-Identifier: MIT
#include "live/servicewatch.h"

#include "layout/servicenames.h"
#include "layout/snapshot.h"

#include <algorithm>

using namespace std::chrono_literals;

namespace EtcdRegistry {

namespace {

constexpr auto checkInterval = 6s;

} // namespace

ServiceWatch::ServiceWatch(const ConnectionString &connection, QString service)
    : m_service(std::move(service))
    , m_password(std::make_shared<PasswordGuard>(connection.credentials))
    , m_connection(forWatching(connection, m_password))
    , m_sync(m_connection.text(), m_connection, m_pulses, 0ms)
{
    m_nodes.setMembershipInterval(3 * checkInterval); // checkNext() comes first
    m_checkTimer.setTimerType(Qt::PreciseTimer);
    connect(&m_checkTimer, &QTimer::timeout, this, &ServiceWatch::checkNext);
    connect(&m_sync, &LiveSync::began, this, [this] {
        m_nodes.learnSpares();
        m_checkTimer.start(checkInterval);
        Q_EMIT changed();
    });
    connect(&m_sync, &LiveSync::changed, this, [this](const QList<Change> &changes) {
        if (std::ranges::any_of(
                changes, [](const Change &each) { return isNews(each.kind) || isGone(each.kind); }))
            Q_EMIT changed();
    });
    connect(&m_sync.report(), &LiveReport::statusChanged, this, [this](const LiveStatus &status) {
        if (status.error)
            m_password->noteFailure(*status.error);
        Q_EMIT statusChanged(status);
    });
    m_sync.followOnly(m_service);
    m_sync.start();
}

void ServiceWatch::checkNext()
{
    if (std::exchange(m_checksMembersNext, !m_checksMembersNext) && m_nodes.followsMembership())
        m_nodes.followMembership();
    else
        m_sync.check();
}

QList<Instance> ServiceWatch::candidates()
{
    QList<Instance> instances;
    for (const PackedLiveInstance &live : m_sync.table().instances()) {
        if (const Instance instance = *live.instance;
            isListedAs(instance, m_connection.text().nameSpace, m_service))
            instances += instance;
    }
    std::ranges::sort(instances, {}, &Instance::key);
    return lookupCandidates(instances, m_service);
}

} // namespace EtcdRegistry
