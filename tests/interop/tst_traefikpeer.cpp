// SPDX-License-Identifier: MIT
// The lambdas end with a local sender or context, before the variables that they capture.
// clazy:excludeall=lambda-in-connect
#include "peerfixture.h"
#include "process/freeport.h"
#include "testmain.h"

#include <QNetworkReply>
#include <QTcpServer>
#include <QTcpSocket>
#include <QTest>

#include <array>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace TraefikPeerTests {

/// Compares our instances with the servers that Traefik routes to.
class TestTraefikPeer : public QObject, PeerFixture
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void looksUpWhatTraefikRoutes();
    void refusesToWrite();
    void drainsUnderLoad();
    void healthyHasNoFinding();

private:
    QString url(int backend) const
    {
        return u"http://127.0.0.1:%1"_s.arg(m_backends[backend].serverPort());
    }
    bool put(const QString &path, const QString &value)
    {
        return m_etcd.put(Api::V3, u"traefik/"_s + path, value.toUtf8());
    }
    QStringList routed() const
    {
        PeerProgram curl(u"curl"_s,
                         {u"-s"_s, u"--noproxy"_s, u"*"_s, u"http://%1/[1-12]"_s.arg(m_address)});
        return sortedSet(QString::fromUtf8(curl.runAside().output).split(u'\n'));
    }

    std::array<QTcpServer, 3> m_backends; ///< each responds with its URL
    std::optional<PeerProgram> m_traefik;
    QString m_address;
};

void TestTraefikPeer::initTestCase()
{
    if (!isInstalled("traefik"))
        QSKIP("traefik is not installed");
    QVERIFY2(m_etcd.start(), qPrintable(m_etcd.error()));
    int next = 0;
    for (QTcpServer &backend : m_backends) {
        QVERIFY(backend.listen(QHostAddress::LocalHost));
        connect(&backend, &QTcpServer::newConnection, this, [this, i = next++] {
            QTcpSocket *socket = m_backends[i].nextPendingConnection();
            connect(socket, &QTcpSocket::readyRead, socket, [socket, body = url(i).toUtf8()] {
                socket->write("HTTP/1.0 200 OK\r\n\r\n" + body + '\n');
                socket->disconnectFromHost();
            });
        });
    }
    QVERIFY(put(u"http/routers/web/rule"_s, u"PathPrefix(`/`)"_s));
    QVERIFY(put(u"http/routers/web/service"_s, u"web"_s));
    QVERIFY(put(u"http/services/web/loadbalancer/servers/0/url"_s, url(0)));
    QVERIFY(put(u"http/services/web/loadBalancer/servers/blue/url"_s, url(1)));
    QVERIFY(put(u"HTTP/Services/web/LoadBalancer/Servers/2/URL"_s, url(2)));
    m_address = u"127.0.0.1:%1"_s.arg(freePort());
    m_traefik.emplace(u"traefik"_s, QStringList{u"--global.checkNewVersion=false"_s,
                                                u"--global.sendAnonymousUsage=false"_s,
                                                u"--entryPoints.web.address="_s + m_address,
                                                u"--providers.etcd.endpoints="_s + etcdAddress()});
    m_traefik->start();
}

void TestTraefikPeer::looksUpWhatTraefikRoutes()
{
    QTRY_COMPARE(routed(), sortedSet({url(0), url(1), url(2)}));
    QCOMPARE(lookedUp(u"traefik"_s, u"web"_s), routed());
    QCOMPARE(output(u"detect"_s), u"Traefik at traefik: 3 instances of one service\n"_s);

    Cli watch(ours(u"--layout traefik watch -v --until changed"_s));
    QVERIFY(watch.startAndReadError());
    QVERIFY(put(u"http/services/web/loadbalancer/servers/blue/weight"_s, u"0"_s));
    QVERIFY(watch.end().output.contains("weight"));
    QTRY_COMPARE(routed(), sortedSet({url(0), url(2)}));
    QCOMPARE(lookedUp(u"traefik"_s, u"web"_s), routed());
}

void TestTraefikPeer::refusesToWrite()
{
    const QStringList before = routed();
    QVERIFY(Cli(ours(u"--layout traefik leave web --yes"_s)).run().status() > 1);
    QVERIFY(Cli(ours(u"--layout traefik join web -h 127.0.0.1 -p 1"_s)).run().status() > 1);
    QCOMPARE(lookedUp(u"traefik"_s, u"web"_s), before);
}

void TestTraefikPeer::drainsUnderLoad()
{
    const auto keys = [this] {
        return PeerProgram(u"etcdctl"_s, {u"--endpoints"_s, etcdAddress(), u"get"_s, u"--prefix"_s,
                                          u"traefik/"_s})
            .run()
            .output;
    };
    const QByteArray before = keys();
    QVERIFY(before.contains("servers/0/url"));
    QNetworkAccessManager network;
    QStringList served; // by which backend; empty: the request failed
    const std::function<void()> request = [&] {
        QNetworkReply *reply = network.get(QNetworkRequest(QUrl("http://"_L1 + m_address)));
        connect(reply, &QNetworkReply::finished, &network, [&, reply] {
            served += reply->error() == QNetworkReply::NoError
                          ? QString::fromUtf8(reply->readAll().trimmed())
                          : QString();
            reply->deleteLater();
            request();
        });
    };
    request();
    const auto recent = [&] { return sortedSet(served.mid(served.size() - 100)); };
    QTRY_COMPARE(recent(), sortedSet({url(0), url(2)}));
    QCOMPARE(Cli(ours(u"drain web --yes --url "_s + url(0))).runAside().status(), 0);
    QTRY_COMPARE(recent(), QStringList{url(2)});
    const qsizetype drainedAt = served.size();
    QTRY_VERIFY(served.size() > drainedAt + 500);
    QCOMPARE(sortedSet(served.mid(drainedAt)), QStringList{url(2)});
    QCOMPARE(Cli(ours(u"undrain web --yes --url "_s + url(0))).runAside().status(), 0);
    QTRY_COMPARE(recent(), sortedSet({url(0), url(2)}));
    QCOMPARE(served.count(QString()), 0);
    QCOMPARE(keys(), before);
}

void TestTraefikPeer::healthyHasNoFinding()
{
    QCOMPARE(findingsInTwoMinutes(u"traefik"_s), QByteArray());
}

QTEST_GUILESS_MAIN(TestTraefikPeer)

} // namespace TraefikPeerTests

#include "tst_traefikpeer.moc"
