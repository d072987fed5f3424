// SPDX-License-Identifier: MIT
#include "await.h"
#include "fakeserver.h"
#include "http/stream.h"
#include "http/transport.h"
#include "testclock.h"
#include "testmain.h"
#include "timedout.h"
#include "waiting.h"

#include <QNetworkProxy>
#include <QScopeGuard>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace HttpClientsTests {

using Answer = FakeServer::Answer;
using Then = FakeServer::Then;

constexpr char path[] = "/v2/keys/a";

static HttpRequest heartbeat()
{
    return {.method = "PUT",
            .path = path,
            .body = "ttl=10",
            .contentType = "application/x-www-form-urlencoded",
            .within = 2000ms,
            .frequent = true};
}

static bool isFromQt(const FakeServer::Request &request)
{
    return request.headers.contains("accept-language"); // which Qt always adds
}

/// QNetworkAccessManager and our own client must behave alike, whatever a server does. Each
/// function runs once with each of them.
class TestHttpClients : public QObject
{
    Q_OBJECT

public:
    static void initMain() { simulateTime(); }

private:
    static bool usesQt()
    {
        QFETCH_GLOBAL(bool, isQt);
        return isQt;
    }

    static std::unique_ptr<Transport> transportTo(std::initializer_list<const FakeServer *> servers)
    {
        QStringList hosts;
        for (const FakeServer *server : servers)
            hosts.append(server->url().authority());
        auto transport = std::make_unique<Transport>(
            *ConnectionString::parse(hosts.join(','_L1) + "/?timeout=500"_L1));
        transport->countRegistrations(Channels::maxManagedRegistrations + (usesQt() ? 0 : 1));
        return transport;
    }

private Q_SLOTS:
    void initTestCase_data()
    {
        QTest::addColumn<bool>("isQt");
        QTest::newRow("Qt") << true;
        QTest::newRow("own") << false;
    }

    void sendsTheSameRequest()
    {
        FakeServer server;
        server.on(path, FakeServer::reply(200, "fine", "text/plain",
                                          "X-Etcd-Index:  42\r\nSet-Cookie: member=1\r\n"));
        const auto transport = transportTo({&server});
        transport->setAuthorization(Api::V2, "Basic secret");
        for (int i = 0; i < 2; ++i) {
            const auto reply = await(transport->send(heartbeat()));
            QVERIFY(reply && !reply->uncertain);
            QCOMPARE(reply->etcdIndex, "42");
        }
        FakeServer::Request request = server.requests().constLast();
        QCOMPARE(isFromQt(request), usesQt());
        QCOMPARE(request.method + ' ' + request.path + ' ' + request.body, "PUT /v2/keys/a ttl=10");
        request.headers.remove("accept-language");
        request.headers.remove("user-agent");
        const QHash<QByteArray, QByteArray> expected{
            {"host", server.url().authority().toLatin1()},
            {"accept", "application/json"},
            {"accept-encoding", "identity"},
            {"connection", "keep-alive"},
            {"content-type", "application/x-www-form-urlencoded"},
            {"content-length", "6"},
            {"authorization", "Basic secret"}};
        QCOMPARE(request.headers, expected);
        QCOMPARE(server.connectionsAccepted(), 1);
    }

    void keepsThePath_data()
    {
        QTest::addColumn<QByteArray>("sent");
        for (const char *sent : {"/v2/keys/a%20b/%E4%B8%AD%25%3F%23%2B/?prevValue=a%2F..%2F%26b",
                                 "/v2/keys/.a/..b/c../", "/v2/keys/a?b=//../", "/v2/keys/a/../b",
                                 "/v2/keys/a/.", "/v2/keys//a?dir=true"})
            QTest::newRow(sent) << QByteArray(sent);
    }

    /// Without its dot segments, a path would name another key.
    void keepsThePath()
    {
        QFETCH(QByteArray, sent);
        FakeServer server;
        QVERIFY(await(
            transportTo({&server})->send({.method = "DELETE", .path = sent, .frequent = true})));
        QCOMPARE(server.requests().constLast().path, sent);
    }

    void reportsAResend_data()
    {
        QTest::addColumn<Answer>("answer");
        QTest::addColumn<QByteArray>("method");
        QTest::addColumn<QByteArray>("body");
        for (const QByteArray &method : QByteArrayList{"PUT", "POST", "DELETE"}) {
            const QByteArray body = method == "DELETE" ? "" : "ttl=10";
            QTest::addRow("%s, closed", method.constData()) << FakeServer::drop() << method << body;
            QTest::addRow("%s, reset", method.constData()) << FakeServer::reset() << method << body;
        }
    }

    void reportsAResend()
    {
        QFETCH(Answer, answer);
        HttpRequest request = heartbeat();
        QFETCH(QByteArray, method);
        QFETCH(QByteArray, body);
        request.method = method;
        request.body = body;
        FakeServer server;
        for (const Answer &each :
             {FakeServer::reply(200, "fine"), answer, FakeServer::reply(200, "again")})
            server.on(path, each);
        const auto transport = transportTo({&server});
        QVERIFY(await(transport->send(request)));
        const auto reply = await(transport->send(request));
        QVERIFY(reply);
        QCOMPARE(reply->body, "again");
        QVERIFY(reply->uncertain);
        QVERIFY(transport->pool().isHealthy(server.url()));
        QVERIFY(!await(transport->send(request))->uncertain);
    }

    void leavesABrokenResponse_data()
    {
        QTest::addColumn<Answer>("answer");
        QTest::newRow("silence") << FakeServer::hang();
        QTest::newRow("endless head") << Answer{.bytes = "HTTP/1.1 200 OK\r\n",
                                                .more = [] { return "X: " + QByteArray(997, 'x'); },
                                                .every = 5ms};
        QTest::newRow("to be continued") << Answer{"HTTP/1.1 100 Continue\r\n\r\n"};
        QTest::newRow("no status") << Answer{"HTTP/1.1 \r\n\r\n", Then::Close};
        QTest::newRow("not HTTP") << Answer{"SSH-2.0-OpenSSH_9.2\r\n\r\n", Then::Close};
        QTest::newRow("no last chunk") << FakeServer::stream("{}\n", Then::Close);
        Answer half = FakeServer::reply(200, QByteArray(1000, 'x'));
        half.bytes.chop(500);
        QTest::newRow("half a response, then silence") << half;
        half.then = Then::Close;
        QTest::newRow("half a response") << half;
    }

    void leavesABrokenResponse()
    {
        QFETCH(Answer, answer);
        FakeServer broken;
        FakeServer healthy;
        broken.on(path, FakeServer::reply(200, "fine"));
        broken.on(path, answer);
        healthy.on(path, FakeServer::reply(200, "at last"));
        const auto transport = transportTo({&broken, &healthy});
        QVERIFY(await(transport->send(heartbeat())));
        const TimedOut timedOut(*transport);
        const auto reply = await(transport->send(heartbeat()));
        QVERIFY(reply);
        QCOMPARE(reply->body, "at last");
        QVERIFY(reply->uncertain);
        QCOMPARE(timedOut.count(), 0); // a heartbeat does not wait that long
        QCOMPARE(transport->pool().first(), healthy.url());
    }

    void followsNoRedirect_data()
    {
        QTest::addColumn<int>("status");
        for (const int status : {301, 302, 303, 305, 307, 308})
            QTest::addRow("%d", status) << status;
    }

    void followsNoRedirect()
    {
        QFETCH(int, status);
        FakeServer here;
        FakeServer elsewhere;
        here.on(path,
                FakeServer::reply(status, "", "text/plain",
                                  "Location: " + elsewhere.url().toEncoded() + path + "\r\n"));
        const auto transport = transportTo({&here});
        transport->setAuthorization(Api::V2, "Basic secret");
        QCOMPARE(await(transport->send(heartbeat()))->status, status);
        const auto stream = transport->stream(here.url(), {.path = path, .frequent = true});
        bool hasEnded = false;
        connect(stream.get(), &Stream::ended, this, [&hasEnded] { hasEnded = true; });
        QTRY_VERIFY(hasEnded);
        QCOMPARE(here.requests().size(), 2);
        QCOMPARE(elsewhere.connectionsAccepted(), 0);
    }

    void answersNoChallenge_data()
    {
        QTest::addColumn<QByteArray>("scheme");
        for (const char *scheme : {"Basic realm=\"etcd\"", "Negotiate", "NTLM", "Bearer"})
            QTest::newRow(scheme) << QByteArray(scheme);
    }

    void answersNoChallenge()
    {
        FakeServer server;
        QFETCH(QByteArray, scheme);
        server.on(path, FakeServer::reply(401, "who?", "text/plain",
                                          "WWW-Authenticate: " + scheme + "\r\n"));
        const auto transport = transportTo({&server});
        for (int i = 1; i <= 2; ++i) {
            const auto reply = await(transport->send(heartbeat()));
            QVERIFY(reply);
            QCOMPARE(reply->status, 401);
            QCOMPARE(reply->body, "who?");
            QCOMPARE(server.requests().size(), i);
            QVERIFY(!server.requests().constLast().headers.contains("authorization"));
        }
    }

    void heartbeatsStarveNoOtherRequest()
    {
        constexpr int beats = 64;
        FakeServer server;
        server.on(path, FakeServer::hang());
        server.on("/other", FakeServer::reply(200, "fine"));
        Transport transport(
            *ConnectionString::parse(server.url().toString() + "?timeout=600000"_L1));
        transport.countRegistrations(usesQt() ? 0 : Channels::maxManagedRegistrations + 1);
        HttpRequest slow = heartbeat();
        slow.within = 10min;
        for (int i = 0; i < beats; ++i)
            transport.send(slow);
        QTRY_COMPARE(server.requests().size(), beats);
        QVERIFY(await(transport.send({.path = "/other"})));
    }

    void endsAmidResponses()
    {
        FakeServer server;
        server.on(path, FakeServer::reply(200, "fine"));
        auto transport = transportTo({&server});
        int answered = 0;
        for (int i = 0; i < 2; ++i) {
            transport->send(heartbeat(), [&](const Result<HttpReply> &) {
                ++answered;
                transport.reset();
            });
        }
        QTRY_COMPARE(answered, 1);
        drainEvents();
        QCOMPARE(answered, 1);
    }

    void endsAStreamAmidItsData()
    {
        FakeServer server;
        server.on(path, FakeServer::stream("{}\n"));
        const auto transport = transportTo({&server});
        auto stream = transport->stream(server.url(), {.path = path, .frequent = true});
        connect(stream.get(), &Stream::received, this, [&stream] { stream.reset(); });
        QTRY_VERIFY(!stream);
        QTRY_COMPARE(server.streams(path), 0);
    }

    /// Qt never uses a proxy for loopback, and the name must not be resolved, so nothing is sent.
    void usesNoProxyUnlessAsked()
    {
        const FakeServer proxy;
        const auto restore = qScopeGuard([] {
            qunsetenv("http_proxy");
            QNetworkProxy::setApplicationProxy(QNetworkProxy::NoProxy);
        });
        const auto typeFor = [](const QString &options) {
            const ConnectionString text = *ConnectionString::parse("etcd.invalid:1"_L1 + options);
            const QString host = text.endpoints.first().host();
            const QNetworkProxy chosen =
                Route(text).destination(text.endpoints.first(), host, 1).proxy;
            return chosen.type() == QNetworkProxy::DefaultProxy
                       ? QNetworkProxyFactory::proxyForQuery(QNetworkProxyQuery(host, 1))
                             .value(0)
                             .type()
                       : chosen.type();
        };
        qputenv("http_proxy", proxy.url().toEncoded()); // Windows takes no notice of it
        QNetworkProxyFactory::setUseSystemConfiguration(true);
        QCOMPARE(typeFor({}), QNetworkProxy::NoProxy);
        QCOMPARE(typeFor(u"?proxy=none"_s), QNetworkProxy::NoProxy);
        QNetworkProxy::setApplicationProxy(
            {QNetworkProxy::HttpProxy, proxy.url().host(), quint16(proxy.url().port())});
        QCOMPARE(typeFor({}), QNetworkProxy::HttpProxy);
        QCOMPARE(typeFor(u"?proxy=none"_s), QNetworkProxy::NoProxy);
    }

    void skipsEarlyHints()
    {
        FakeServer server;
        Answer answer = FakeServer::reply(200, "done");
        answer.bytes.prepend("HTTP/1.1 103 Early Hints\r\nLink: </a>\r\n\r\n");
        server.on(path, answer);
        const auto transport = transportTo({&server});
        for (int i = 0; i < 2; ++i) {
            const Result<HttpReply> reply = await(transport->send(heartbeat()));
            QVERIFY(reply);
            QCOMPARE(reply->body, "done");
        }
    }

    void tunnelsThroughAProxy_data()
    {
        QTest::addColumn<bool>("isApplicationProxy");
        QTest::addColumn<QString>("host");
        for (const char *host : {"etcd.invalid:1", "[::1]:1", "127.0.0.1:1"})
            QTest::newRow(host) << false << QString::fromLatin1(host);
        QTest::newRow("the application's") << true << u"etcd.invalid:1"_s;
    }

    /// The proxy resolves the name, and may have an address of another family than the node.
    void tunnelsThroughAProxy()
    {
        QFETCH(bool, isApplicationProxy);
        QFETCH(QString, host);
        FakeServer proxy;
        const auto restore =
            qScopeGuard([] { QNetworkProxy::setApplicationProxy(QNetworkProxy::NoProxy); });
        if (isApplicationProxy) {
            QNetworkProxy::setApplicationProxy(
                {QNetworkProxy::HttpProxy, proxy.url().host(), quint16(proxy.url().port())});
        }
        Transport transport(*ConnectionString::parse(
            isApplicationProxy ? host : host + "?proxy="_L1 + proxy.url().toString()));
        transport.countRegistrations(usesQt() ? 0 : Channels::maxManagedRegistrations + 1);
        QVERIFY(!await(transport.send(heartbeat())));
        QVERIFY(!proxy.requests().isEmpty());
        QCOMPARE(proxy.requests().constFirst().method, "CONNECT");
        QCOMPARE(QString::fromLatin1(proxy.requests().constFirst().path).remove(u'[').remove(u']'),
                 host.remove(u'[').remove(u']'));
    }
};

QTEST_GUILESS_MAIN(TestHttpClients)

} // namespace HttpClientsTests

#include "tst_httpclients.moc"
