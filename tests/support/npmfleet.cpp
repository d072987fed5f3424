// SPDX-License-Identifier: MIT
#include "npmfleet.h"

#include "waiting.h"

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

QString NpmFleet::hostName(int host)
{
    return u"10.4.%1.%2"_s.arg(7 + host % 2).arg(11 + host);
}

bool NpmFleet::join(int host, int place)
{
    static const QStringList names =
        u"web fares eta tickets maps alerts profile search-ui chat coupons status-api reviews"_s
            .split(u' ');
    std::unique_ptr<NpmPeer> &peer = m_peers[host];
    if (!peer)
        peer = std::make_unique<NpmPeer>(m_etcd.connectionString(u"/transit"_s));
    const QJsonObject document{{u"hostname"_s, hostName(host)}, {u"port"_s, 3000 + place}};
    return peer->ask({u"join"_s, names.at((host + 4 * place) % hosts), document}).isObject();
}

bool NpmFleet::start()
{
    constexpr int heartbeatMs = 5000;
    for (int place = 0; place < servicesPerHost; ++place) {
        for (int host = 0; host < hosts; ++host) {
            if (!join(host, place))
                return false;
            QTest::qWait(heartbeatMs / (hosts * servicesPerHost));
        }
    }
    return true;
}

bool NpmFleet::restartHost(int host)
{
    return std::ranges::all_of(std::array{0, 1, 2}, [&](int place) { return join(host, place); });
}

bool NpmFleet::killLeader()
{
    const int leader = m_etcd.waitForLeader();
    return leader >= 0 && m_etcd.kill(leader) && m_etcd.waitForLeader(leader) >= 0
           && m_etcd.restart(leader) && eventually([this] { return m_etcd.areAllHealthy(); });
}

} // namespace EtcdRegistry
