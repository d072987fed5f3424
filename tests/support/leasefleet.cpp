// SPDX-License-Identifier: MIT
#include "leasefleet.h"

#include "base/duration.h"
#include "etcdcluster.h"
#include "fill.h"
#include "plainhttp.h"

#include <QJsonDocument>
#include <QRandomGenerator>

#include <set>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace EtcdRegistry {

LeaseFleet::LeaseFleet(EtcdCluster &etcd, int size, QList<std::chrono::seconds> ttls, int services)
    : m_nodes(etcd.endpoints())
    , m_ttls(std::move(ttls))
    , m_records(loadRecords(size, services))
    , m_isKept(size_t(size))
{}

bool LeaseFleet::start()
{
    constexpr int batch = 100;
    PlainHttp http(m_nodes.first());
    const auto login =
        http.ask({"POST", "/v3/auth/authenticate", R"({"name":"root","password":"root"})"});
    m_token = QJsonDocument::fromJson(login.body)["token"_L1].toString().toLatin1();
    m_thread = std::jthread([this](const std::stop_token &stop) { renew(stop); });
    for (int first = 0; first < m_records.size(); first += batch) {
        const int end = std::min(first + batch, int(m_records.size()));
        QList<PlainHttp::Request> grants;
        QByteArrayList puts;
        for (int i = first; i < end; ++i) {
            grants.append(
                {"POST", "/v3/lease/grant",
                 R"({"ID":)" + lease(i) + R"(,"TTL":)" + QByteArray::number(ttl(i).count()) + '}',
                 m_token});
            puts.append(R"({"request_put":{"key":")" + key(i).toUtf8().toBase64() + R"(","value":")"
                        + m_records[i].value.toBase64() + R"(","lease":)" + lease(i) + "}}");
        }
        if (!PlainHttp::sendAll(m_nodes.first(), grants, 20)
            || http.ask({"POST", "/v3/kv/txn", R"({"success":[)" + puts.join(',') + "]}", m_token})
                       .status
                   != 200)
            return false;
        std::fill(m_isKept.begin() + first, m_isKept.begin() + end, true);
    }
    return true;
}

QUrl LeaseFleet::leader() const
{
    for (const QUrl &node : m_nodes) {
        const auto status = QJsonDocument::fromJson(
            PlainHttp(node, 1s).ask({"POST", "/v3/maintenance/status", "{}", m_token}).body);
        if (status["leader"_L1].isString()
            && status["leader"_L1] == status["header"_L1]["member_id"_L1])
            return node;
    }
    return {};
}

void LeaseFleet::renew(const std::stop_token &stop)
{
    constexpr qsizetype maxBody = 490; // the gateway may drop what follows the first 512 bytes
    const auto interval = [this](int index) { return BootClock::duration(ttl(index)) / 3; };
    std::set<std::pair<BootClock::time_point, int>> due;
    QRandomGenerator phases(1);
    for (int i = 0; i < m_records.size(); ++i)
        due.emplace(BootClock::now() + interval(i) * phases.bounded(1000) / 1000, i);
    std::optional<PlainHttp> http(std::in_place, m_nodes.first(), 2s);
    const auto followLeader = [&] {
        if (const QUrl node = leader(); !node.isEmpty())
            http.emplace(node, 2s);
    };
    followLeader();
    while (!stop.stop_requested()) {
        const auto now = BootClock::now();
        QByteArray body;
        QList<int> batch;
        auto next = due.begin();
        for (; next != due.end() && next->first <= now && body.size() < maxBody; ++next) {
            batch.append(next->second);
            if (m_isKept[size_t(next->second)])
                body += R"({"ID":)" + lease(next->second) + '}';
        }
        if (!body.isEmpty()
            && http->ask({"POST", "/v3/lease/keepalive", body, m_token}).body.count("result")
                   != body.count('{')) {
            std::this_thread::sleep_for(100ms);
            followLeader();
            continue;
        }
        m_worstDelay = std::max(worstDelay(), since(due.begin()->first));
        due.erase(due.begin(), next);
        for (const int index : std::as_const(batch))
            due.emplace(now + interval(index), index);
        if (body.size() < maxBody)
            std::this_thread::sleep_for(20ms);
    }
}

} // namespace EtcdRegistry
