// SPDX-License-Identifier: MIT
#include "demo/demosession.h"

#include "base/ready.h"

#include <algorithm>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

template <typename Actor>
struct Act
{
    QLatin1StringView effect;
    void (Actor::*act)();
};

constexpr Act<DemoCast> withServices[] = {
    {"crash"_L1, &DemoCast::crash},          {"leave"_L1, &DemoCast::leave},
    {"roll-out"_L1, &DemoCast::rollOut},     {"put-back"_L1, &DemoCast::takeAway},
    {"zombie"_L1, &DemoCast::writeZombie},   {"broken"_L1, &DemoCast::writeBroken},
    {"outage"_L1, &DemoCast::crashAll},      {"kill-host"_L1, &DemoCast::killHost},
    {"crash-loop"_L1, &DemoCast::crashLoop}, {"bad-entries"_L1, &DemoCast::writeBadEntries},
};

constexpr Act<DemoFaults> withNodes[] = {
    {"kill-node"_L1, &DemoFaults::killFollower},
    {"hang-node"_L1, &DemoFaults::hangFollower},
    {"restart-node"_L1, &DemoFaults::restore},
    {"kill-leader"_L1, &DemoFaults::killLeader},
    {"no-majority"_L1, &DemoFaults::takeMajority},
    {"majority"_L1, &DemoFaults::restore},
    {"full"_L1, &DemoFaults::fill},
};

} // namespace

DemoSession::DemoSession(const DemoOptions &options, QObject *parent)
    : QObject(parent)
    , m_cluster(options)
    , m_faults(m_cluster)
{
    connect(&m_cluster, &DemoCluster::started, this, &DemoSession::populate);
    m_lossTimer.setSingleShot(true);
    m_lossTimer.setInterval(200ms);
    connect(&m_cluster, &DemoCluster::died, &m_lossTimer, qOverload<>(&QTimer::start));
    connect(&m_lossTimer, &QTimer::timeout, this, &DemoSession::judgeLoss);
    connect(&m_cluster, &DemoCluster::failed, this, &DemoSession::giveUp);
    connect(&m_faults, &DemoFaults::noted, this, &DemoSession::noteEffect);
}

void DemoSession::start()
{
    Q_EMIT waiting(m_cluster.size() == 1 ? tr("Starting an etcd node on this computer...")
                                         : tr("Starting %n etcd nodes on this computer...", nullptr,
                                              m_cluster.size()));
    m_cluster.start();
}

void DemoSession::populate()
{
    m_cast = std::make_unique<DemoCast>(m_cluster);
    connect(m_cast.get(), &DemoCast::entered, this, [this] {
        m_isReady = true;
        Q_EMIT ready(m_cluster.connectionString());
    });
    connect(m_cast.get(), &DemoCast::failed, this, &DemoSession::giveUp);
    connect(m_cast.get(), &DemoCast::noted, this, &DemoSession::noteEffect);
    connect(m_cast.get(), &DemoCast::righted, this, [this] {
        m_isRighting = false;
        Q_EMIT righted();
    });
    connect(&m_faults, &DemoFaults::righted, m_cast.get(), &DemoCast::putRight);
    Q_EMIT waiting(tr("Registering the sample services..."));
    m_cast->enter();
}

/// A node has ended without being told to. The others go on without it, as long as they are enough.
void DemoSession::judgeLoss()
{
    if (!m_isReady || m_cluster.running().size() < m_cluster.majority())
        fail(tr("The demo's etcd has exited. Start the demo again."));
    else
        Q_EMIT noted(tr("A demo node exited unexpectedly. Restart the nodes to restore it."));
}

/// An effect can fail after a reset has begun. Its message would read as the result of the reset.
void DemoSession::noteEffect(const QString &message)
{
    if (m_hasEffects)
        Q_EMIT noted(message);
}

void DemoSession::fail(const QString &message)
{
    if (!std::exchange(m_hasFailed, true)) // one reason is enough, and the first is the best
        Q_EMIT failed(message);
}

/// What was begun for the whole session, its start or its way back, could not be done.
void DemoSession::giveUp(const QString &message)
{
    m_isRighting = false;
    if (m_isReady)
        Q_EMIT noted(message);
    else
        fail(message);
}

QList<DemoEffect> DemoSession::effects() const
{
    return demoEffects(m_cluster.size(), m_cluster.api());
}

void DemoSession::perform(const QString &effect)
{
    if (!m_isReady || m_isRighting) {
        Q_EMIT noted(tr("The demo session is being prepared. Try again in a moment."));
        return;
    }
    m_hasEffects = true;
    Q_EMIT performed(effect);
    if (const auto act = std::ranges::find(withServices, effect, &Act<DemoCast>::effect);
        act != std::end(withServices))
        (*m_cast.*act->act)();
    else if (const auto act = std::ranges::find(withNodes, effect, &Act<DemoFaults>::effect);
             act != std::end(withNodes))
        (m_faults.*act->act)();
    else if (effect == "compaction"_L1)
        m_faults.cutOffWatches(
            [this] { m_cast->changeForgotten([this](bool) { m_faults.compact(); }); });
    else if (effect != "edit"_L1 && effect != "drain"_L1) // the window does these, as an operator
        m_cast->invite(effect);                           // the others are scenarios of that name
}

void DemoSession::putRight()
{
    if (!m_isReady || std::exchange(m_isRighting, true))
        return;
    m_hasEffects = false;
    Q_EMIT righting();
    m_faults.putRight();
}

} // namespace EtcdRegistry
