// SPDX-License-Identifier: MIT
#include "demo/demofaults.h"

#include <QJsonArray>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

using Answer = std::optional<QJsonObject>;

namespace {

QString base64(const QByteArray &text)
{
    return QString::fromLatin1(text.toBase64());
}

} // namespace

DemoFaults::DemoFaults(DemoCluster &cluster, QObject *parent)
    : QObject(parent)
    , m_cluster(cluster)
{
    m_wakeTimer.setSingleShot(true);
    m_wakeTimer.setInterval(6s); // by then nobody waits for the node any more
    connect(&m_wakeTimer, &QTimer::timeout, &m_cluster, &DemoCluster::restore);
    connect(&m_cluster, &DemoCluster::restored, this, [this] {
        if (m_isRighting)
            waitForLeader();
    });
    connect(&m_cluster, &DemoCluster::failed, this, [this] { m_isRighting = false; });
}

// ---- nodes that go and come back

bool DemoFaults::canSpareOne()
{
    if (m_isRighting) // what was asked for before that comes too late
        return false;
    if (m_cluster.running().size() > m_cluster.majority())
        return true;
    Q_EMIT noted(tr("Losing another node would break quorum. Restart the nodes first."));
    return false;
}

void DemoFaults::withFollower(void (DemoCluster::*what)(int node))
{
    if (!canSpareOne())
        return;
    m_cluster.findLeader([this, what](int leader) {
        QList<int> followers = m_cluster.running();
        followers.removeOne(leader);
        if (canSpareOne()) // it was found some time later
            (m_cluster.*what)(followers.first());
    });
}

void DemoFaults::killFollower()
{
    withFollower(&DemoCluster::kill);
}

void DemoFaults::hangFollower()
{
    withFollower(&DemoCluster::hang);
}

void DemoFaults::killLeader()
{
    if (!canSpareOne())
        return;
    m_cluster.findLeader([this](int leader) {
        if (leader < 0)
            Q_EMIT noted(tr("The cluster currently has no leader. Try again."));
        else if (canSpareOne())
            m_cluster.kill(leader);
    });
}

void DemoFaults::takeMajority()
{
    const QList<int> nodes = m_cluster.running();
    for (const int node : nodes.mid(m_cluster.majority() - 1))
        m_cluster.kill(node);
}

void DemoFaults::restore()
{
    if (m_cluster.running().size() == m_cluster.size())
        Q_EMIT noted(tr("All nodes are already running."));
    else
        m_cluster.restore();
}

// ---- what happens to the store

void DemoFaults::fill()
{
    write(1);
}

void DemoFaults::write(int number)
{
    const QList<int> nodes = m_cluster.running();
    if (nodes.isEmpty() || m_isRighting)
        return;
    // The gateway is slow to decode a megabyte. It is sent once; each later revision copies it.
    QJsonObject request{{u"key"_s, base64("demo/fill/data")}};
    if (number == 1)
        request.insert("value"_L1, base64(QByteArray(1 << 20, ' ')));
    else
        request.insert("ignore_value"_L1, true);
    const auto goOn = [this, resets = m_resets](int next) {
        if (resets == m_resets) // a write can wait for a leader until a reset is over
            write(next);
    };
    // On a busy machine a write can time out before the quota is reached, and so can the check.
    const auto check = [=, this, resets = m_resets](const Answer &alarms) {
        if (alarms ? alarms->value("alarms"_L1).toArray().isEmpty()
                   : m_cluster.running().size() >= m_cluster.majority())
            QTimer::singleShot(200ms, this, [=] { goOn(number); });
        else if (number == 1 && resets == m_resets)
            Q_EMIT noted(tr("etcd rejects writes: its storage quota is exceeded, or it has no "
                            "leader."));
    };
    m_cluster.ask(
        nodes.first(), u"kv/put"_s, request,
        [=, this, node = nodes.first()](const Answer &written) {
            if (written) // etcd measures its size only every 100 ms
                QTimer::singleShot(100ms, this, [=] { goOn(number + 1); });
            else
                m_cluster.ask(node, u"maintenance/alarm"_s, {{u"action"_s, u"GET"_s}}, check);
        });
}

void DemoFaults::cutOffWatches(const std::function<void()> &done)
{
    if (!canSpareOne())
        return;
    m_cluster.findWatched([this, done](int watched) {
        makeFollower(watched, [this, watched, done] {
            if (!canSpareOne())
                return;
            m_cluster.hang(watched);
            m_wakeTimer.start();
            done();
        });
    });
}

/// Without its leader the cluster would take nothing until it has another one.
void DemoFaults::makeFollower(int node, const std::function<void()> &done)
{
    m_cluster.findLeader([this, node, done](int leader) {
        if (leader != node)
            return done();
        const int next = (node + 1) % m_cluster.size();
        m_cluster.ask(next, u"maintenance/status"_s, {}, [this, node, done](const Answer &status) {
            const QJsonValue id = status.value_or(QJsonObject())["header"_L1]["member_id"_L1];
            m_cluster.ask(node, u"maintenance/transfer-leadership"_s, {{u"targetID"_s, id}},
                          [done](const Answer &) { done(); });
        });
    });
}

void DemoFaults::compact(const std::function<void()> &done)
{
    const int node = m_cluster.running().value(0);
    m_cluster.ask(node, u"maintenance/status"_s, {}, [this, node, done](const Answer &status) {
        const QJsonValue now = status.value_or(QJsonObject())["header"_L1]["revision"_L1];
        m_cluster.ask(node, u"kv/compaction"_s, {{u"revision"_s, now}, {u"physical"_s, true}},
                      [done](const Answer &) { done(); });
    });
}

// ---- back to the beginning

void DemoFaults::putRight()
{
    m_isRighting = true;
    ++m_resets;
    m_wakeTimer.stop();
    m_cluster.restore();
}

void DemoFaults::waitForLeader()
{
    m_cluster.findLeader([this](int leader) {
        if (leader < 0)
            retryReset();
        else
            makeSpace();
    });
}

void DemoFaults::retryReset()
{
    if (m_isRighting)
        QTimer::singleShot(200ms, this, &DemoFaults::waitForLeader);
}

void DemoFaults::makeSpace()
{
    const QJsonObject all{{u"key"_s, base64("demo/fill/")}, {u"range_end"_s, base64("demo/fill0")}};
    m_cluster.ask(0, u"kv/deleterange"_s, all, [this](const Answer &deleted) {
        if (!deleted)
            return retryReset();
        compact([this] { defragment(0); });
    });
}

void DemoFaults::defragment(int node)
{
    m_cluster.ask(node, u"maintenance/defragment"_s, {}, [this, node](const Answer &) {
        if (node + 1 < m_cluster.size())
            defragment(node + 1);
        else
            endAlarms();
    });
}

/// An alarm that is ended may come again, as a node may have been behind: then all begins anew.
void DemoFaults::endAlarms()
{
    m_cluster.ask(0, u"maintenance/alarm"_s, {{u"action"_s, u"GET"_s}}, [this](const Answer &got) {
        const QJsonArray alarms = got.value_or(QJsonObject())["alarms"_L1].toArray();
        for (const QJsonValue &each : alarms) {
            QJsonObject alarm = each.toObject();
            alarm.insert("action"_L1, u"DEACTIVATE"_s);
            m_cluster.ask(0, u"maintenance/alarm"_s, alarm, [](const Answer &) {});
        }
        if (!alarms.isEmpty())
            return makeSpace();
        confirmSpace(0);
    });
}

/// A full node raises its alarm only at the next write. Granting a lease is one that leaves no key.
void DemoFaults::confirmSpace(int node)
{
    m_cluster.ask(node, u"lease/grant"_s, {{u"TTL"_s, 1}}, [this, node](const Answer &granted) {
        if (!granted)
            return retryReset();
        if (node + 1 < m_cluster.size())
            return confirmSpace(node + 1);
        m_isRighting = false;
        Q_EMIT righted();
    });
}

} // namespace EtcdRegistry
