// SPDX-License-Identifier: MIT
#include "await.h"
#include "etcd/apiv3.h"
#include "etcd/callsv3.h"
#include "etcd/etcderror.h"
#include "fakeserver.h"
#include "http/grpc.h"
#include "http/transport.h"
#include "http2server.h"
#include "registry.h"
#include "testclock.h"
#include "testmain.h"

#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace GrpcNodesTests {

using Kind = Http2Server::Answer::Kind;

/// Requests by gRPC to servers that misbehave in ways that a real etcd can't be made to.
class TestGrpcNodes : public QObject
{
    Q_OBJECT

public:
    static void initMain() { simulateTime(); }

private Q_SLOTS:
    void sharesAConnection();
    void carriesLargeMessages();
    void takesAnAnswerInPieces();
    void sendsALoginToOursOnly();
    void sendsNoPasswordToAnotherGrpcServer();
    void sendsAgainWhatWasNotRead_data();
    void sendsAgainWhatWasNotRead();
    void tellsEtcdsError();
    void renewsAnOutdatedToken();
    void asksAnotherWhere_data();
    void asksAnotherWhere();
    void goesByHttpWhere_data();
    void goesByHttpWhere();
    void saysThatThereIsNoOtherWay();

private:
    static ConnectionString at(const QList<QUrl> &endpoints, const QString &options = {})
    {
        QStringList hosts;
        for (const QUrl &endpoint : endpoints)
            hosts.append(endpoint.authority());
        return *ConnectionString::parse(hosts.join(','_L1) + "/?"_L1 + options);
    }
};

/// As etcd answers, with a header.
static Http2Server::Answer good(const QByteArray &rest = {})
{
    const Message header(ApiV3::header, Message{{ApiV3::Header::revision, 7LL}});
    return {.body = Grpc::framed(header.protobuf() + rest)};
}

static const HttpRequest request = ApiV3::requestOf(ApiV3::range, {{ApiV3::Range::key, "a"_ba}});

void TestGrpcNodes::sharesAConnection()
{
    Http2Server node;
    node.answer({good()});
    Transport transport(at({node.url()}, u"timeout=60000&deadline=60000"_s)); // so none is retried
    QList<QFuture<Result<HttpReply>>> replies;
    for (int i = 0; i < 300; ++i) // more than are sent at once
        replies.append(transport.send(request));
    for (const auto &reply : std::as_const(replies)) {
        QVERIFY(await(reply));
        QCOMPARE(reply.result()->status, 200);
        QCOMPARE(reply.result()->grpcStatus, 0);
        QCOMPARE(Grpc::framed(reply.result()->body), good().body);
    }
    QCOMPARE(node.calls().size(), 300);
    QCOMPARE(node.connections(), 1);
    QVERIFY(transport.isGrpcNext());
    QCOMPARE(node.calls().first().headers.value(":path"), "/etcdserverpb.KV/Range");
    QCOMPARE(node.calls().first().body, Grpc::framed(request.grpcMessage));
}

/// Larger than the windows that either side begins with.
void TestGrpcNodes::carriesLargeMessages()
{
    const QByteArray much(6'000'000, 'x');
    Http2Server node;
    node.answer({good(much)});
    Transport transport(at({node.url()}, u"timeout=10000&deadline=20000"_s)); // sanitizers are slow
    const auto reply =
        await(transport.send(ApiV3::requestOf(ApiV3::txn, {{ApiV3::Range::key, much}})));
    QVERIFY(reply);
    QVERIFY(reply->body.endsWith(much));
    QVERIFY(node.calls().first().body.endsWith(much));
}

/// Wherever the network cuts it.
void TestGrpcNodes::takesAnAnswerInPieces()
{
    for (qsizetype cut = 1; cut < good().body.size(); ++cut) {
        Http2Server node;
        Http2Server::Answer answer = good();
        answer.pauseAfter = cut;
        node.answer({answer});
        Transport transport(at({node.url()}));
        const auto reply = await(transport.send(request));
        QVERIFY2(reply, qPrintable(reply ? QString() : reply.error().message()));
        QCOMPARE(Grpc::framed(reply->body), good().body);
        QCOMPARE(node.calls().size(), 1);
    }
}

void TestGrpcNodes::sendsALoginToOursOnly()
{
    Http2Server node;
    node.answer({good()});
    Transport transport(at({node.url()}));
    transport.setAuthorization(Api::V3, "token");
    HttpRequest stranger = request;
    stranger.withLogin = false;
    QVERIFY(await(transport.send(stranger)));
    QVERIFY(await(transport.send(request)));
    QVERIFY(!node.calls().first().headers.contains("authorization"));
    QVERIFY(!node.calls().first().headers.contains("token"));
    QCOMPARE(node.calls().last().headers.value("token"), "token");
}

/// This server decodes the headers, which HPACK hides from a relay. The proxy's password would be
/// in one of them.
void TestGrpcNodes::sendsNoPasswordToAnotherGrpcServer()
{
    FakeServer proxy;
    proxy.on("", FakeServer::reply(401, "", "text/html", "WWW-Authenticate: Basic realm=x\r\n"));
    for (const QList<QUrl> &others : {QList<QUrl>(), QList{proxy.url()}}) {
        Http2Server stranger;
        stranger.answer({{.grpcStatus = "16", .grpcMessage = "unauthenticated"}});
        ConnectionString text = at(others + QList{stranger.url()});
        text.user = u"ops"_s;
        text.credentials = std::make_shared<KnownSecrets>(u"hunter2"_s);
        QVERIFY(!await(Registry(text).list()));
        QVERIFY(!stranger.calls().isEmpty());
        for (const Http2Server::Call &call : stranger.calls())
            QVERIFY(!call.headers.contains("authorization") && !call.body.contains("hunter2"));
    }
}

void TestGrpcNodes::sendsAgainWhatWasNotRead_data()
{
    QTest::addColumn<Http2Server::Answer>("answer");
    QTest::newRow("the call is refused") << Http2Server::Answer{.kind = Kind::Refuse};
    QTest::newRow("the node ends the connection") << Http2Server::Answer{.kind = Kind::GoAway};
}

/// Even a write, which must not be carried out twice.
void TestGrpcNodes::sendsAgainWhatWasNotRead()
{
    QFETCH(Http2Server::Answer, answer);
    Http2Server node;
    node.answer({good(), answer, good()});
    Transport transport(at({node.url()}));
    QVERIFY(await(transport.send(request)));
    const auto reply = await(transport.send(request));
    QVERIFY(reply);
    QVERIFY(!reply->uncertain);
    QCOMPARE(node.calls().size(), 3);
}

void TestGrpcNodes::tellsEtcdsError()
{
    Http2Server node;
    node.answer({{.grpcStatus = "5", .grpcMessage = "etcdserver: requested lease%20not found"}});
    Transport transport(at({node.url()}));
    transport.setClassifier(etcdClassifier());
    const auto reply = await(transport.send(request));
    QVERIFY(reply);
    QCOMPARE(reply->status, 404);
    QCOMPARE(reply->body, "etcdserver: requested lease not found");
    QCOMPARE(errorFromReply(*reply).code, Error::Code::NotFound);
}

/// Before 3.4.19 and 3.5.2 this refusal has the code Unknown, like a failure of the node.
void TestGrpcNodes::renewsAnOutdatedToken()
{
    Http2Server node;
    node.answer({{.grpcStatus = "3", .grpcMessage = "etcdserver: user name is empty"}, // the probe
                 {.grpcStatus = "2", .grpcMessage = "auth: revision in header is old"},
                 good(Message(ApiV3::Authenticate::token, u"new"_s).protobuf())});
    ConnectionString connection = at({node.url()}, u"timeout=30000"_s);
    connection.user = u"ops"_s;
    Transport transport(connection);
    transport.setClassifier(etcdClassifier());
    transport.setAuthorization(Api::V3, "old");
    CallsV3 calls(transport, "/v3", connection);
    QVERIFY(await(calls.call(request)));
    QCOMPARE(node.calls().last().headers.value("token"), "new");
}

void TestGrpcNodes::asksAnotherWhere_data()
{
    QTest::addColumn<Http2Server::Answer>("answer");
    QTest::newRow("silence") << Http2Server::Answer{.kind = Kind::Silence};
    QTest::newRow("the connection is reset") << Http2Server::Answer{.kind = Kind::Reset};
    QTest::newRow("no whole message") << Http2Server::Answer{.body = good().body.chopped(1)};
    QTest::newRow("no message") << Http2Server::Answer{};
    QTest::newRow("more than there may be")
        << Http2Server::Answer{.body = QByteArray("\0\xff\xff\xff\xff", 5)};
    QTest::newRow("a compressed message") << Http2Server::Answer{.body = "\1\0\0\0\1a"_ba};
    QTest::newRow("too many requests")
        << Http2Server::Answer{.grpcStatus = "8", .grpcMessage = "etcdserver: too many requests"};
    QTest::newRow("no leader") << Http2Server::Answer{.grpcStatus = "14",
                                                      .grpcMessage = "etcdserver: no leader"};
}

void TestGrpcNodes::asksAnotherWhere()
{
    QFETCH(Http2Server::Answer, answer);
    Http2Server bad, fine;
    bad.answer({answer});
    fine.answer({good()});
    Transport transport(at({bad.url(), fine.url()}, u"timeout=300"_s));
    transport.setClassifier(etcdClassifier());
    const auto reply = await(transport.send(request));
    QVERIFY2(reply, reply ? "" : qPrintable(reply.error().message()));
    QCOMPARE(reply->endpoint, fine.url());
    QCOMPARE(bad.calls().size(), 1);
}

void TestGrpcNodes::goesByHttpWhere_data()
{
    QTest::addColumn<FakeServer::Answer>("greeting");
    QTest::newRow("HTTP/1.1 only") << FakeServer::reply(400, "<html>", "text/html");
    QTest::newRow("it hangs up") << FakeServer::drop();
    QTest::newRow("it waits for more") << FakeServer::hang();
}

void TestGrpcNodes::goesByHttpWhere()
{
    QFETCH(FakeServer::Answer, greeting);
    FakeServer node;
    node.on("*", greeting);
    node.on("/v3/kv/range", FakeServer::reply(200, R"({"header":{"revision":"7"}})"));
    Transport transport(at({node.url()}));
    for (int i = 0; i < 3; ++i) {
        const auto reply = await(transport.send(request));
        QVERIFY(reply);
        QVERIFY(!reply->grpcStatus);
        QCOMPARE(reply->body, R"({"header":{"revision":"7"}})");
    }
    QVERIFY(!transport.isGrpcNext());
    QVERIFY(!transport.grpc().whyNotSpokenBy(node.url()).isEmpty());
}

void TestGrpcNodes::saysThatThereIsNoOtherWay()
{
    FakeServer node;
    node.on("*", FakeServer::reply(400, "<html>", "text/html"));
    node.on("/v3/kv/range", FakeServer::reply(200, R"({"header":{"revision":"7"}})"));
    const ConnectionString connection = at({node.url()}, u"wire=grpc&timeout=200&deadline=500"_s);
    QVERIFY(connection.toString().contains("wire=grpc"_L1));
    Transport transport(connection);
    const auto reply = await(transport.send(request));
    QVERIFY(!reply);
    QVERIFY2(reply.error().message().contains("HTTP/1.1"_L1), qPrintable(reply.error().message()));
}

QTEST_GUILESS_MAIN(TestGrpcNodes)

} // namespace GrpcNodesTests

#include "tst_grpcnodes.moc"
