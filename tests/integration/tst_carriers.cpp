// SPDX-License-Identifier: MIT
#include "apitest.h"
#include "await.h"
#include "cli.h"
#include "conditions.h"
#include "etcdcluster.h"
#include "http/transport.h"
#include "registry.h"
#include "seen.h"
#include "testmain.h"
#include "waiting.h"

#include <QFile>
#include <QRegularExpression>
#include <QSslKey>
#include <QSslServer>
#include <QTcpSocket>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace CarriersTests {

/// A TCP relay in front of etcd that records what clients send, and can lose a response.
class RecordingRelay : public QTcpServer
{
public:
    explicit RecordingRelay(const QUrl &node)
    {
        connect(this, &QTcpServer::newConnection, this, [this, node] {
            while (QTcpSocket *client = nextPendingConnection())
                serve(client, node);
        });
        listen(QHostAddress::LocalHost);
    }

    QString connection(const QString &options) const
    {
        return u"127.0.0.1:%1/%2?%3"_s.arg(QString::number(serverPort()), testNamespace(), options);
    }

    /// The first line of each HTTP/1.1 request that Qt has sent, or that it has not.
    QStringList requests(bool byQt) const
    {
        static const QRegularExpression head(
            uR"(((?:GET|PUT|POST|DELETE) \S+) HTTP/1\.1\r\n(.*?\r\n)\r\n)"_s,
            QRegularExpression::DotMatchesEverythingOption);
        QStringList lines;
        for (const QByteArray &bytes : m_sent) {
            for (const QRegularExpressionMatch &match :
                 head.globalMatch(QString::fromLatin1(bytes))) {
                // Qt always adds this field, and our own client never does.
                if (match.captured(2).contains("accept-language:"_L1, Qt::CaseInsensitive) == byQt)
                    lines += match.captured(1);
            }
        }
        return lines;
    }

    /// etcd carries out the next request that has this text, but its connection closes instead of
    /// responding.
    void loseResponseTo(const QByteArray &text) { m_doomed = text; }
    bool hasLostResponse() const { return m_doomed.isEmpty(); }

private:
    void serve(QTcpSocket *client, const QUrl &url)
    {
        auto *node = new QTcpSocket(client);
        const auto isDoomed = std::make_shared<bool>(false);
        connect(client, &QTcpSocket::disconnected, client, &QObject::deleteLater);
        connect(client, &QTcpSocket::readyRead, node, [=, this, index = m_sent.size()] {
            const QByteArray bytes = client->readAll();
            m_sent[index] += bytes;
            if (!m_doomed.isEmpty() && bytes.contains(m_doomed)) {
                m_doomed.clear();
                *isDoomed = true;
            }
            node->write(bytes);
        });
        m_sent.emplaceBack();
        connect(node, &QTcpSocket::readyRead, client, [=] {
            if (*isDoomed)
                client->disconnectFromHost();
            else
                client->write(node->readAll());
        });
        connect(node, &QTcpSocket::errorOccurred, client, &QTcpSocket::disconnectFromHost);
        node->connectToHost(url.host(), quint16(url.port()));
    }

    QByteArrayList m_sent; ///< by connection
    QByteArray m_doomed;
};

/// QNetworkAccessManager carries v2 and the gateway, and its habits do no harm.
class TestCarriers : public ApiTest
{
    Q_OBJECT

    static void httpRows()
    {
        QTest::addColumn<Api>("api");
        QTest::addColumn<QString>("options");
        QTest::newRow("v2") << Api::V2 << u"api=v2"_s;
        QTest::newRow("gateway") << Api::V3 << u"api=v3&wire=gateway"_s;
    }

    EtcdCluster m_etcd;

private Q_SLOTS:
    void initTestCase() { QVERIFY2(m_etcd.start(), qPrintable(m_etcd.error())); }

    void qtCarriesEveryRequest_data() { httpRows(); }
    void qtCarriesEveryRequest()
    {
        QFETCH(Api, api);
        QFETCH(QString, options);
        RecordingRelay relay(m_etcd.endpoints().constFirst());
        const QString connection =
            relay.connection(options + "&ttl=4&heartbeat=1&refresh=false"_L1);
        Registry registry(connection);
        Seen seen(connection);
        QVERIFY(seen.start());
        const auto joined = await(registry.join(u"web", {{u"port"_s, 80}}));
        QVERIFY(joined);
        QVERIFY(waitForHeartbeats(registry, 2));
        QTRY_VERIFY(seen.last(joined->key, Change::Kind::Joined));
        QVERIFY(await(registry.listWithTtls()) && await(registry.members()));
        for (const QString &line :
             {u"list"_s, u"lookup absent"_s, u"status"_s, u"doctor"_s, u"export"_s, u"members"_s,
              u"history"_s, u"wait web"_s, u"edit web --field a=b --dry-run"_s,
              u"join other --write-only"_s}) {
            Cli cli(QStringList{u"-e"_s, connection} + line.split(u' '));
            QVERIFY2(isZeroOrOne(cli.runAside().status()), line.toUtf8() + cli.error);
        }
        QVERIFY(await(registry.leaveAll()));

        QCOMPARE(relay.requests(false), QStringList());
        const QString all = relay.requests(true).join(u'\n');
        const QStringList kinds = api == Api::V2
                                      ? QStringList{u"PUT /v2/keys/"_s, u"DELETE /v2/keys/"_s,
                                                    u"wait=true"_s, u"/v2/members"_s}
                                      : QStringList{u"/v3/kv/range"_s, u"/v3/kv/txn"_s,
                                                    u"/v3/watch"_s, u"/v3/lease/keepalive"_s};
        for (const QString &kind : kinds)
            QVERIFY2(all.contains(kind), qPrintable(kind));
    }

    void onlyManyV2HeartbeatsBypassQt_data() { httpRows(); }
    void onlyManyV2HeartbeatsBypassQt()
    {
        QFETCH(Api, api);
        QFETCH(QString, options);
        RecordingRelay relay(m_etcd.endpoints().constFirst());
        Registry registry(relay.connection(options + "&ttl=600&heartbeat=30"_L1));
        const auto join = [&](int port) { return registry.join(u"web", {{u"port"_s, port}}); };
        const auto beats = [&] {
            const QList<Registration> all = registry.registrations();
            return all.size() - std::ranges::count(all, 0, &Registration::beatsSent);
        };
        const auto beatMore = [&] {
            const qsizetype before = beats();
            return eventually([&] { return beats() > before + 20 || beats() >= 500; });
        };
        QList<QFuture<Result<Registration>>> joins;
        for (int port = 1; port <= 500; ++port)
            joins += join(port);
        for (const auto &each : std::as_const(joins))
            QVERIFY(await(each));
        QVERIFY(beatMore());
        QCOMPARE(relay.requests(false), QStringList());

        QVERIFY(await(join(501)));
        QVERIFY(beatMore() && await(registry.list()) && await(registry.leaveAll()));
        const QStringList own = relay.requests(false);
        QCOMPARE(own.isEmpty(), api == Api::V3);
        QCOMPARE(own.filter(u"PUT /v2/keys/"_s), own);
    }

    void appliesARepeatedWriteOnce_data() { httpRows(); }
    void appliesARepeatedWriteOnce()
    {
        QFETCH(Api, api);
        QFETCH(QString, options);
        RecordingRelay relay(m_etcd.endpoints().constFirst());
        const QString connection = relay.connection(options + "&ttl=600"_L1);
        Registry owner(connection);
        Registry other(connection);
        const auto current = [&] { return await(other.list())->instances.value(0); };
        const QByteArray put = api == Api::V2 ? "PUT /v2/keys/" : "POST /v3/kv/txn";

        relay.loseResponseTo(put);
        const auto joined = await(owner.join(u"web", {{u"port"_s, 80}}));
        QVERIFY(joined && relay.hasLostResponse());
        QVERIFY(!joined->found); // its first write is not another owner's
        const Instance first = current();
        QCOMPARE(first.modRevision, first.createRevision);

        relay.loseResponseTo(put);
        const QByteArray edited = QByteArray(first.document).insert(1, R"("edited":true,)");
        const auto replaced = await(other.replace(first, edited));
        QVERIFY(replaced && relay.hasLostResponse());
        QCOMPARE(replaced->outcome, Registry::Replaced::Outcome::Done);
        const Instance second = current();
        QCOMPARE(second.document, edited);
        QCOMPARE(second.modRevision, first.modRevision + 1);

        relay.loseResponseTo(api == Api::V2 ? "DELETE /v2/keys/" : put);
        const auto removed = await(other.remove(second));
        QVERIFY(removed && relay.hasLostResponse());
        QVERIFY(*removed); // and not "there was no such key"
        QVERIFY(!m_etcd.get(api, first.key));
    }

    /// Qt remembers ignored errors, and these are the same for each certificate of one unknown CA.
    void pinHoldsOnAWarmManager()
    {
        Certificates files;
        QVERIFY(files.create() && files.sign(u"second"_s, u"subjectAltName=IP:127.0.0.1"_s));
        const auto identity = [&files](const QString &name) {
            QSslConfiguration tls = QSslConfiguration::defaultConfiguration();
            tls.setLocalCertificateChain(QSslCertificate::fromPath(files.path(name + ".pem"_L1))
                                         + QSslCertificate::fromPath(files.path(u"ca.pem"_s)));
            if (QFile key(files.path(name + ".key"_L1)); key.open(QIODevice::ReadOnly))
                tls.setPrivateKey(QSslKey(&key, QSsl::Ec));
            tls.setPeerVerifyMode(QSslSocket::VerifyNone);
            return tls;
        };
        const auto requests = std::make_shared<int>(0);
        QSslServer server;
        server.setSslConfiguration(identity(u"server"_s));
        connect(&server, &QSslServer::pendingConnectionAvailable, &server, [&] {
            QTcpSocket *client = server.nextPendingConnection();
            connect(client, &QTcpSocket::readyRead, client, [requests, client] {
                *requests += int(client->readAll().count("GET "));
                client->write("HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: 0\r\n\r\n");
            });
        });
        QVERIFY(server.listen(QHostAddress::LocalHost));
        const QByteArray pin =
            identity(u"server"_s).localCertificate().digest(QCryptographicHash::Sha256).toHex();
        Transport transport(*ConnectionString::parse(u"https://127.0.0.1:%1?pin=%2"_s.arg(
            QString::number(server.serverPort()), QString::fromLatin1(pin))));
        QVERIFY(await(transport.send({.path = "/"})) && await(transport.send({.path = "/"})));

        server.setSslConfiguration(identity(u"second"_s));
        const auto reply = await(transport.send({.path = "/"}));
        QVERIFY(!reply);
        QCOMPARE(reply.error().code, Error::Code::Tls);
        QCOMPARE(*requests, 2);
    }

    /// Qt reports the end of HTTP/1.1 on such a port like a refused client certificate.
    void usesATlsPortThatServesOnlyGrpc()
    {
        if (!ConnectionString::parse(u"host?wire=grpc"_s))
            QSKIP("built without gRPC");
        EtcdCluster etcd(
            {.v2 = false, .tls = true, .program = newestEtcd(), .separateGrpcPort = true});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        Registry registry(etcd.connectionString(u"?wire=auto"_s));
        const auto listed = await(registry.list());
        QVERIFY2(listed, qPrintable(listed ? QString() : listed.error().message()));
    }
};

QTEST_GUILESS_MAIN(TestCarriers)

} // namespace CarriersTests

#include "tst_carriers.moc"
