// SPDX-License-Identifier: MIT
#include "comparisonclusters.h"

#include "rawkeys.h"

#include <QCryptographicHash>
#include <QJsonDocument>

namespace EtcdRegistry::Comparison {

using namespace Qt::StringLiterals;

quint16 closedPort()
{
    static const quint16 port = LocalEtcd::freePort();
    return port;
}

SampleCluster::SampleCluster(Kind kind)
    : m_kind(kind)
    , m_etcd({.v2 = kind == Kind::NativeV2})
{}

std::pair<QString, QByteArray> SampleCluster::entry(const QString &service, int number,
                                                    const QString &nameSpace) const
{
    const QString ip = u"127.72.%1.%2"_s.arg(service.size()).arg(number);
    const QString port = QString::number(closedPort()), host = ip + u':' + port;
    const QString id = u"%1-%2"_s.arg(service).arg(number);
    if (m_kind == Kind::HomeMade)
        return {u"/acme/svc/%1/%2"_s.arg(service, id),
                uR"({"ip":"%1","port":%2,"zone":"a"})"_s.arg(ip, port).toUtf8()};
    if (m_kind == Kind::Mixed && service == "cart"_L1)
        return {u"cart/758781234567890%1"_s.arg(number), host.toUtf8()}; // go-zero
    if (m_kind == Kind::Mixed && service != "db"_L1)
        return {u"/microservices/%1/%2"_s.arg(service, id), // Kratos
                uR"({"id":"%1","name":"%2","version":"v1","metadata":{"weight":"10"},)"
                uR"("endpoints":["grpc://%3"]})"_s.arg(id, service, host)
                    .toUtf8()};
    const QString url = "http://"_L1 + host;
    const QByteArray hash =
        QCryptographicHash::hash((service + u'-' + url).toUtf8(), QCryptographicHash::Sha1).toHex();
    return {"services/"_L1 + (nameSpace.isEmpty() ? QString() : nameSpace + u'/') + service + u'/'
                + QLatin1StringView(hash),
            uR"({"port":%1,"name":"%2","hostname":"%3","host":"%4","url":"%5"})"_s
                .arg(port, service, ip, host, url)
                .toUtf8()};
}

bool SampleCluster::add(const QString &service, int number, const QString &nameSpace)
{
    constexpr int ttl = 9'000'000;
    const auto [key, value] = entry(service, number, nameSpace);
    return m_etcd.put(api(), key, value, ttl);
}

bool SampleCluster::remove(const QString &service, int number)
{
    return m_etcd.remove(api(), entry(service, number, {}).first);
}

bool SampleCluster::start()
{
    const QStringList deployed{u"web"_s, u"cart"_s};
    bool isDone = m_etcd.start() && add(u"db"_s, 1)
                  && (m_kind == Kind::HomeMade || add(u"db"_s, 2, u"staging"_s));
    for (const QString &service : deployed)
        isDone = isDone && add(service, 1) && add(service, 2);
    for (int old = 1; old <= 4; ++old) {
        for (const QString &service : deployed)
            isDone = isDone && add(service, old + 2) && remove(service, old);
    }
    return isDone && add(u"payment"_s, 1) && add(u"payment"_s, 2) && add(u"payment"_s, 3);
}

bool SampleCluster::killPaymentAndDb()
{
    return remove(u"payment"_s, 1) && remove(u"payment"_s, 2) && remove(u"payment"_s, 3)
           && remove(u"db"_s, 1);
}

QString SampleCluster::connection() const
{
    return m_etcd.connectionString();
}

QString SampleCluster::address() const
{
    return m_etcd.endpoints().constFirst().authority();
}

} // namespace EtcdRegistry::Comparison
