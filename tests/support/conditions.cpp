// SPDX-License-Identifier: MIT
#include "conditions.h"

#include "etcdcluster.h"
#include "hanglimit.h"
#include "registry.h"

#include <QDeadlineTimer>
#include <QFile>
#include <QProcess>
#include <QTcpSocket>
#include <QTest>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

namespace {

/// Polls less often than QTest::qWaitFor(), because these conditions send requests.
bool pollUntil(const std::function<bool()> &condition, const Invariant &invariant = {})
{
    for (const QDeadlineTimer limit(hangLimit); !limit.hasExpired(); QTest::qWait(100)) {
        if (invariant && !invariant())
            return false;
        if (condition())
            return true;
    }
    return false;
}

/// One key through one member. Unlike EtcdCluster::get(), it never takes a failure for absence.
struct KeyProbe
{
    EtcdCluster &etcd;
    Api api;
    QString key;
    int member = 0;

    EtcdCluster::Reply send(const QByteArray &method, const QString &path,
                            const QByteArray &body = {}) const
    {
        // A request that was forwarded to a dead leader is never answered.
        return etcd.request(api, method, path, body, member, std::chrono::seconds(2));
    }

    QByteArray keyField() const { return R"("key":")" + key.toUtf8().toBase64() + '"'; }

    EtcdCluster::Reply read() const
    {
        return api == Api::V2 ? send("GET", u"/v2/keys/"_s + key)
                              : send("POST", u"/v3/kv/range"_s, '{' + keyField() + '}');
    }

    bool write(std::chrono::seconds ttl) const
    {
        const QByteArray seconds = QByteArray::number(ttl.count());
        if (api == Api::V2)
            return send("PUT", u"/v2/keys/"_s + key, "value=&ttl=" + seconds).status / 100 == 2;
        const QJsonObject grant =
            send("POST", u"/v3/lease/grant"_s, R"({"TTL":)" + seconds + '}').json();
        const QByteArray lease = grant["ID"_L1].toString().toLatin1();
        const QByteArray put = '{' + keyField() + R"(,"lease":")" + lease + R"("})";
        return !lease.isEmpty() && send("POST", u"/v3/kv/put"_s, put).status == 200;
    }

    bool isAbsent() const
    {
        const EtcdCluster::Reply reply = read();
        return api == Api::V2 ? reply.status == 404
                              : reply.status == 200 && !reply.json().contains("kvs"_L1);
    }
};

} // namespace

bool waitForTtl(EtcdCluster &etcd, Api api, std::chrono::seconds ttl, int member,
                const Invariant &invariant)
{
    const KeyProbe control{etcd, api, u"ttl-control"_s, member};
    return pollUntil([&] { return control.write(ttl); }, invariant)
           && pollUntil([&] { return control.isAbsent(); }, invariant);
}

bool waitForHeartbeats(const Registry &registry, int count, const Invariant &invariant)
{
    const auto sent = [&registry] { return registry.registrations().value(0).beatsSent; };
    const int target = sent() + count;
    return pollUntil([&] { return sent() >= target; }, invariant);
}

std::chrono::seconds remainingTtl(EtcdCluster &etcd, Api api, const QString &key)
{
    const KeyProbe probe{etcd, api, key};
    const QJsonObject entry = probe.read().json();
    if (api == Api::V2)
        return std::chrono::seconds(entry["node"_L1]["ttl"_L1].toInt());
    const QByteArray id = entry["kvs"_L1][0]["lease"_L1].toString().toLatin1();
    const QJsonObject lease =
        probe.send("POST", u"/v3/lease/timetolive"_s, R"({"ID":")" + id + R"("})").json();
    return std::chrono::seconds(std::max(0, lease["TTL"_L1].toString().toInt()));
}

double metricOf(EtcdCluster &etcd, const QByteArray &prefix, int member)
{
    const QByteArrayList lines =
        etcd.request(Api::V3, "GET", u"/metrics"_s, {}, member).body.split('\n');
    double sum = 0;
    for (const QByteArray &line : lines) {
        if (line.startsWith(prefix))
            sum += line.sliced(line.lastIndexOf(' ') + 1).toDouble();
    }
    return sum;
}

int callsEndedWith(EtcdCluster &etcd, const QByteArray &code)
{
    return int(metricOf(etcd, "grpc_server_handled_total{grpc_code=\"" + code + '"'));
}

int callsOf(EtcdCluster &etcd, const QByteArray &method)
{
    double calls = 0;
    for (int member = 0; member < etcd.endpoints().size(); ++member)
        calls += metricOf(etcd, "grpc_server_started_total{grpc_method=\"" + method + '"', member);
    return int(calls);
}

bool acceptsConnections(int port)
{
    QTcpSocket socket;
    socket.connectToHost(QHostAddress::LocalHost, quint16(port));
    return socket.waitForConnected(hangLimit);
}

bool catchesSignal(const QProcess &process, int signal)
{
    QFile status(u"/proc/%1/status"_s.arg(process.processId()));
    if (!status.open(QFile::ReadOnly))
        return false;
    const QString mask = QString::fromLatin1(status.readAll()).section(u"SigCgt:\t"_s, 1).left(16);
    return ((mask.toULongLong(nullptr, 16) >> (signal - 1)) & 1) != 0;
}

} // namespace EtcdRegistry
