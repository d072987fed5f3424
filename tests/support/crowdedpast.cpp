// SPDX-License-Identifier: MIT
#include "crowdedpast.h"

#include "waiting.h"

namespace EtcdRegistry {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

static void passTime(std::chrono::milliseconds time)
{
    QTest::qWait(int(time.count()));
}

static bool isOnPastHost(const CrowdedCluster::Instance &instance)
{
    return instance.host == CrowdedPast::host();
}

QString CrowdedPast::host()
{
    return NpmFleet::hostName(0);
}

bool CrowdedPast::start()
{
    using Member = CrowdedCluster::Instance;
    if (!m_cluster.start())
        return false;
    QList<Member> added;
    const QStringList guests =
        u"v3:platform/auth v3:shop/cart v3:shop/eu/ledger v3:warehouse/picking "
        "v3:shop/eu/vat-invoice-rendering-and-archiving-worker-primary kratos:account "
        "kratos:payment.service kratos:订单履约服务 go-zero:geo.rpc go-zero:session.rpc "
        "acme:blue/ledger acme:green/ledger acme:blue/fraud"_s.split(u' ');
    for (const QString &guest : guests) {
        Member &member = added.emplaceBack(
            *std::ranges::find(m_cluster.instances(), guest, [](const Member &each) {
                return QString(each.registry + u':' + each.path);
            }));
        member.host = host();
        member.ttl = member.registry == "acme"_L1     ? 60s
                     : member.registry == "kratos"_L1 ? 15s
                                                      : 10s;
    }
    added += Member{.registry = u"kratos"_s,
                    .path = u"settlement"_s,
                    .host = host(),
                    .port = 9100,
                    .version = u"v1.3.0"_s,
                    .ttl = 15s};
    for (int i = 1; i <= 3; ++i) {
        added += Member{.registry = u"patroni"_s,
                        .path = u"orders-db"_s,
                        .host = u"10.4.5.%1"_s.arg(i),
                        .port = 5432,
                        .version = u"4.0.4"_s};
        added += Member{.registry = u"kratos"_s,
                        .path = u"wallet"_s,
                        .host = u"10.4.%1.21"_s.arg(i),
                        .port = 9200,
                        .version = u"v2.7.4"_s};
    }
    return m_cluster.etcd().put(Api::V3, u"/service/orders-db/leader"_s, "pg-1")
           && std::ranges::all_of(added, [this](const Member &each) { return m_cluster.add(each); })
           && m_npm.start();
}

bool CrowdedPast::hasExpired(const CrowdedCluster::InstanceTest &isMeant)
{
    constexpr auto longestTtl = 60s;
    const QDeadlineTimer limit(longestTtl + std::chrono::milliseconds(hangLimit));
    for (const QList<CrowdedCluster::Instance> all = m_cluster.instances();
         const auto &each : all) {
        while (isMeant(each) && m_cluster.etcd().get(Api::V3, each.key) && !limit.hasExpired())
            passTime(250ms);
    }
    return !limit.hasExpired();
}

bool CrowdedPast::killHost()
{
    m_npm.killHost(0);
    m_cluster.crash(isOnPastHost);
    return hasExpired(isOnPastHost);
}

bool CrowdedPast::returnHost()
{
    return m_cluster.restart(isOnPastHost) && m_npm.restartHost(0);
}

bool CrowdedPast::deploy()
{
    ++m_deploys;
    for (const QList<CrowdedCluster::Instance> all = m_cluster.instances();
         CrowdedCluster::Instance each : all) {
        if (!each.isRunning
            || (each.path != "pricing"_L1 && each.path != "shop/catalog"_L1
                && each.path != "shipping"_L1))
            continue;
        const QString former = each.key;
        each.version = each.version.section(u'.', 0, 1) + u'.' + QString::number(10 + m_deploys);
        each.port += 1;
        if (!m_cluster.add(each)
            || !m_cluster.stop([&former](const auto &other) { return other.key == former; }))
            return false;
        passTime(300ms);
    }
    return true;
}

bool CrowdedPast::crashLoop()
{
    constexpr int crashes = 5;
    const int port = 9300 + int(m_cluster.instances().size());
    const auto isNew = [port](const CrowdedCluster::Instance &each) { return each.port == port; };
    if (!m_cluster.add({.registry = u"kratos"_s,
                        .path = u"wallet"_s,
                        .host = u"10.4.1.22"_s,
                        .port = port,
                        .version = u"v2.8.0"_s,
                        .ttl = 5s}))
        return false;
    for (int i = 0; i < crashes; ++i) {
        passTime(1s);
        m_cluster.crash(isNew);
        if (!hasExpired(isNew) || !m_cluster.restart(isNew))
            return false;
    }
    return true;
}

bool CrowdedPast::play()
{
    const auto after = [](std::chrono::seconds pause) {
        passTime(pause);
        return true;
    };
    return deploy() && after(5s) && crashLoop() && after(10s) && killHost() && after(20s)
           && returnHost() && after(10s) && deploy() && after(10s) && killLeader() && after(40s);
}

} // namespace EtcdRegistry
