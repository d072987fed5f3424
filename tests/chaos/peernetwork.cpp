// SPDX-License-Identifier: MIT
#include "peernetwork.h"

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

EtcdClusterOptions::PeerRoute PeerNetwork::route()
{
    return [this](quint16 port) { return m_relays.try_emplace(port, port).first->second.port(); };
}

bool PeerNetwork::isolate(EtcdCluster &etcd, int member)
{
    const QJsonObject status = etcd.post(u"/v3/maintenance/status"_s, {}, member).json();
    const quint64 id = status["header"_L1]["member_id"_L1].toString().toULongLong();
    // Raft's requests name their sender.
    for (auto &[port, relay] : m_relays) {
        relay.cutOff(port == etcd.member(member).peerUrl().port()
                         ? QByteArray("HTTP/1.1")
                         : QByteArray("X-Server-From: " + QByteArray::number(id, 16)));
    }
    return id != 0;
}

void PeerNetwork::heal()
{
    for (auto &[port, relay] : m_relays)
        relay.cutOff({});
}

} // namespace EtcdRegistry
