// SPDX-License-Identifier: MIT
#include "peerfixture.h"
#include "process/freeport.h"
#include "seededrandom.h"
#include "teamfixture.h"
#include "testmain.h"

#include <QTcpServer>
#include <QTcpSocket>

#include <array>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace DrainPeersTests {

constexpr int serverCount = 3;

/// Maintenance in random order from two machines, judged by what Traefik and CoreDNS then do.
class TestDrainPeers : public QObject, PeerFixture
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void failuresAreReported_data();
    void failuresAreReported();
    void invalidRecordIsDownIfDnsFails();

private:
    struct Traffic
    {
        QStringList hosts; ///< that got requests, sorted
        bool hasFailures = false;
    };

    static QString hostOf(int server) { return u"127.0.5.%1"_s.arg(server + 1); }
    QString urlOf(int server) const
    {
        return u"http://%1:%2"_s.arg(hostOf(server)).arg(m_backends.at(server).serverPort());
    }
    bool put(const QString &key, const QString &value)
    {
        return m_etcd.put(Api::V3, key, value.toUtf8());
    }
    QStringList request(const QString &paths) const;
    QByteArray dig(const QString &name, const QString &format) const;
    Traffic traefikTraffic();
    Traffic dnsTraffic() const;

    std::array<QTcpServer, serverCount> m_backends; ///< each responds with its host
    std::optional<PeerProgram> m_traefik;
    std::optional<PeerProgram> m_coreDns;
    QString m_traefikAddress;
    QString m_dnsPort;
    int m_barriers = 0;
};

void TestDrainPeers::initTestCase()
{
    if (!isInstalled("traefik") || !isInstalled("coredns") || !isInstalled("dig"))
        QSKIP("traefik, coredns or dig is not installed");
    QVERIFY2(m_etcd.start(), qPrintable(m_etcd.error()));
    for (int i = 0; i < serverCount; ++i) {
        QTcpServer *backend = &m_backends.at(i);
        QVERIFY(backend->listen(QHostAddress(hostOf(i))));
        connect(backend, &QTcpServer::newConnection, this, [backend, i] {
            QTcpSocket *socket = backend->nextPendingConnection();
            connect(socket, &QTcpSocket::disconnected, socket, &QObject::deleteLater);
            connect(socket, &QTcpSocket::readyRead, socket, [socket, i] {
                socket->write("HTTP/1.0 200 OK\r\n\r\n" + hostOf(i).toUtf8());
                socket->disconnectFromHost();
            });
        });
    }
    QVERIFY(put(u"traefik/http/routers/web/rule"_s, u"PathPrefix(`/web`)"_s));
    QVERIFY(put(u"traefik/http/routers/web/service"_s, u"web"_s));
    QVERIFY(put(u"traefik/http/routers/barrier/service"_s, u"noop@internal"_s));
    m_traefikAddress = u"127.0.0.1:%1"_s.arg(freePort());
    m_traefik.emplace(u"traefik"_s, QStringList{u"--global.checkNewVersion=false"_s,
                                                u"--global.sendAnonymousUsage=false"_s,
                                                u"--entryPoints.web.address="_s + m_traefikAddress,
                                                u"--providers.providersThrottleDuration=10ms"_s,
                                                u"--providers.etcd.endpoints="_s + etcdAddress()});
    m_traefik->start();
    m_dnsPort = QString::number(freePort());
    const QString corefile =
        u".:%1 {\n bind 127.0.0.1\n etcd test {\n endpoint http://%2\n }\n}\n"_s.arg(m_dnsPort,
                                                                                     etcdAddress());
    m_coreDns.emplace(u"coredns"_s, QStringList{u"-conf"_s, save(u"Corefile"_s, corefile)});
    QVERIFY(m_coreDns->startAndRead(1));
}

/// "BODY STATUS" for each request.
QStringList TestDrainPeers::request(const QString &paths) const
{
    PeerProgram curl(u"curl"_s, {u"-s"_s, u"--noproxy"_s, u"*"_s, u"-w"_s, u" %{http_code}|"_s,
                                 u"http://%1/%2"_s.arg(m_traefikAddress, paths)});
    return QString::fromUtf8(curl.runAside().output).split(u'|', Qt::SkipEmptyParts);
}

QByteArray TestDrainPeers::dig(const QString &name, const QString &format) const
{
    return PeerProgram(u"dig"_s, {u"@127.0.0.1"_s, u"-p"_s, m_dnsPort, format, name}).run().output;
}

TestDrainPeers::Traffic TestDrainPeers::traefikTraffic()
{
    // Once Traefik has this router, it has all earlier writes.
    const QString path = QString::number(++m_barriers);
    if (!put(u"traefik/http/routers/barrier/rule"_s, u"Path(`/%1`)"_s.arg(path))
        || !eventually([&] { return request(path).value(0).endsWith(" 418"_L1); }))
        qFatal("Traefik does not apply changes");
    Traffic traffic;
    for (const QStringList responses = request(u"web[1-30]"_s); const QString &each : responses) {
        if (each.endsWith(" 200"_L1))
            traffic.hosts += each.section(u' ', 0, 0);
        else
            traffic.hasFailures = true;
    }
    traffic.hosts = sortedSet(traffic.hosts);
    return traffic;
}

TestDrainPeers::Traffic TestDrainPeers::dnsTraffic() const
{
    const QStringList hosts =
        sortedSet(QString::fromUtf8(dig(u"api.test"_s, u"+short"_s)).split(u'\n'));
    return {hosts, hosts.isEmpty()};
}

void TestDrainPeers::failuresAreReported_data()
{
    QTest::addColumn<bool>("isTraefik");
    QTest::newRow("Traefik") << true;
    QTest::newRow("CoreDNS") << false;
}

void TestDrainPeers::failuresAreReported()
{
    QFETCH(bool, isTraefik);
    constexpr int steps = 80;
    QRandomGenerator random = seededRandom();
    const QString name = isTraefik ? u"web"_s : u"api.test"_s;
    const auto keyOf = [isTraefik](int server) {
        return (isTraefik ? u"traefik/http/services/web/loadbalancer/servers/%1/url"_s
                          : u"/skydns/test/api/x%1"_s)
            .arg(server);
    };
    QSet<QString> running;
    const auto start = [&](int server) {
        running += hostOf(server);
        return put(keyOf(server),
                   isTraefik ? urlOf(server) : uR"({"host":"%1"})"_s.arg(hostOf(server)));
    };
    for (int server = 0; server < serverCount; ++server)
        QVERIFY(start(server));
    std::array machines{TeamMachine(etcdAddress()), TeamMachine(etcdAddress())};
    QByteArray log;
    int failures = 0;
    for (int step = 0; step < steps; ++step) {
        const int server = random.bounded(serverCount);
        const int user = random.bounded(2);
        const QString host = hostOf(server);
        const QString url = isTraefik ? urlOf(server) : host;
        const std::array actions{
            u"weight %1 %2 --url %3"_s.arg(name).arg(random.bounded(1, 5)).arg(url),
            u"drain %1 --url %2"_s.arg(name, url),
            u"drain %1 --where host=%2"_s.arg(name, host),
            u"undrain %1 --where host=%2"_s.arg(name, host),
            u"undrain "_s + name,
            u"restart "_s + host,
            u"overwrite "_s + host,
            u"retire "_s + host};
        const QString &action = actions.at(random.bounded(int(actions.size())));
        log += u"%1: %2\n"_s.arg(user).arg(action).toUtf8();
        const bool isRetired = action.startsWith("retire"_L1);
        const bool isStarted = action.startsWith("restart"_L1) || action.startsWith(u'o');
        if (isRetired && running == QSet{host}) // then requests fail whatever we wrote
            continue;
        if ((isRetired || action.startsWith("restart"_L1)) && running.remove(host))
            QVERIFY(m_etcd.remove(Api::V3, keyOf(server)));
        if (isStarted)
            QVERIFY(start(server));
        const bool wasRunning = running.contains(host);
        TeamMachine &machine = machines.at(user);
        const int status = isRetired || isStarted ? 0 : machine.run(action + " --yes"_L1);
        QVERIFY2(status == 0 || (status == 1 && !wasRunning), log + machine.printed);

        const Traffic traffic = isTraefik ? traefikTraffic() : dnsTraffic();
        failures += traffic.hasFailures ? 1 : 0;
        for (TeamMachine &each : machines) {
            if (traffic.hasFailures)
                QVERIFY2(each.run(u"status "_s + name) == 1, log + each.printed);
        }
        if (action == u"undrain "_s + name) {
            QVERIFY2(status == 0 && !traffic.hasFailures, log + machine.printed);
            QVERIFY2(traffic.hosts == sortedSet(running.values()), log + machine.printed);
        } else if (action.contains("drain"_L1)) {
            const bool isWanted = wasRunning && action.startsWith("undrain"_L1);
            QVERIFY2(traffic.hosts.contains(host) == isWanted, log + machine.printed);
        }
    }
    qInfo("Requests failed after %d of %d steps.", failures, steps);
}

void TestDrainPeers::invalidRecordIsDownIfDnsFails()
{
    TeamMachine machine(etcdAddress());
    QVERIFY(put(u"/skydns/test/shop/x1"_s, uR"({"host":"127.0.5.1"})"_s));
    QVERIFY(put(u"/skydns/test/shop/db/x1"_s, uR"({"host":"127.0.5.1"})"_s));
    for (const char *value :
         {"text", "[]", R"({"host":1})", R"({"host":"127.0.5.2","port":"80"})",
          R"({"host":"127.0.5.2","weight":0.5})", R"({"host":"127.0.5.2","ttl":-1})",
          R"({"host":"a..b"})", R"({"host":"a b"})", R"({"host":"127.0.5.2:80"})",
          R"({"host":"a b","port":"1"})", "", "null", "{}", R"({"host":"127.0.5.2"})"}) {
        QVERIFY(put(u"/skydns/test/shop/db/x2"_s, QLatin1StringView(value)));
        for (const QString &name : {u"db.shop.test"_s, u"shop.test"_s}) {
            const QByteArray answer = dig(name, u"+time=1"_s);
            machine.run(u"status --json "_s + name);
            QVERIFY2(answer.contains("127.0.5.1") != machine.output.contains(R"("down")"),
                     value + answer + machine.printed);
        }
    }
}

QTEST_GUILESS_MAIN(TestDrainPeers)

} // namespace DrainPeersTests

#include "tst_drainpeers.moc"
