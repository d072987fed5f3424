// SPDX-License-Identifier: MIT
#pragma once

#include "layout/layout.h"

#include <QUrl>

#include <atomic>
#include <thread>
#include <vector>

namespace EtcdRegistry {

class EtcdCluster;

/// Many native instances with one lease each, which a thread renews in batches at a third of their
/// TTL. It follows the leader, needs plain http, and uses none of the client under test.
class LeaseFleet
{
public:
    /// Instance i has ttls[i % ttls.size()]. Authenticates as root if the cluster requires it.
    LeaseFleet(EtcdCluster &etcd, int size, QList<std::chrono::seconds> ttls, int services = 20);

    bool start(); ///< blocks until all are registered; false: etcd refused some
    void crash(int index) { m_isKept[size_t(index)] = false; }
    QString key(int index) const { return m_records.at(index).key; }
    static QByteArray lease(int index) { return QByteArray::number(index + 1); }
    /// The longest that a renewal was overdue. On an overloaded machine, instances really are late.
    std::chrono::milliseconds worstDelay() const { return m_worstDelay; }

private:
    std::chrono::seconds ttl(int index) const { return m_ttls.at(index % m_ttls.size()); }
    QUrl leader() const;
    void renew(const std::stop_token &stop);

    const QList<QUrl> m_nodes;
    const QList<std::chrono::seconds> m_ttls;
    const QList<Layout::Record> m_records;
    QByteArray m_token;
    std::vector<std::atomic<bool>> m_isKept;
    std::atomic<std::chrono::milliseconds> m_worstDelay{};
    std::jthread m_thread;
};

} // namespace EtcdRegistry
