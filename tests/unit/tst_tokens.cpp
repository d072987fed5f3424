// SPDX-License-Identifier: MIT
#include "await.h"
#include "etcd/callsv3.h"
#include "etcd/etcderror.h"
#include "fakeserver.h"
#include "http/transport.h"
#include "testclock.h"
#include "testmain.h"

#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace TokensTests {

constexpr char rangePath[] = "/v3/kv/range", loginPath[] = "/v3/auth/authenticate";

/// A client with the token "old", and a gateway that issues the token "new".
struct Client
{
    Client()
    {
        transport.setClassifier(etcdClassifier());
        transport.setAuthorization(Api::V3, "old");
        node.on("/version", FakeServer::reply(200, R"({"etcdserver":"3.4.16"})"));
        node.on(loginPath, FakeServer::reply(200, R"({"header":{},"token":"new"})"));
    }

    qsizetype logins() const
    {
        return std::ranges::count(node.requests(), loginPath, &FakeServer::Request::path);
    }

    FakeServer node;
    ConnectionString text = *ConnectionString::parse(
        u"ops:secret@%1?wire=gateway&timeout=30000"_s.arg(node.url().authority()));
    Transport transport{text};
    CallsV3 calls{transport, "/v3", text};
};

/// Refusals of etcd versions that are not installed here, and races that a real one rarely shows.
class TestTokens : public QObject
{
    Q_OBJECT
public:
    static void initMain() { simulateTime(); }

private Q_SLOTS:
    void renewsAnOutdatedToken_data();
    void renewsAnOutdatedToken();
    void authenticatesOnceForARejectedToken();
    void waitsForAMemberToLearnTheToken_data();
    void waitsForAMemberToLearnTheToken();
};

void TestTokens::renewsAnOutdatedToken_data()
{
    QTest::addColumn<int>("status");
    QTest::addColumn<QByteArray>("body");
    QTest::addColumn<int>("times");
    QTest::newRow("3.4.16") << 500 << R"({"code":2,"message":"auth: revision in header is old"})"_ba
                            << 1;
    QTest::newRow("roles change twice")
        << 400 << R"({"code":3,"message":"etcdserver: revision of auth store is old"})"_ba << 2;
}

void TestTokens::renewsAnOutdatedToken()
{
    QFETCH(int, status);
    QFETCH(QByteArray, body);
    QFETCH(int, times);
    Client client;
    for (int i = 0; i < times; ++i)
        client.node.on(rangePath, FakeServer::reply(status, body));
    client.node.on(rangePath, FakeServer::reply(200, R"({"header":{}})"));
    const auto reply = await(client.calls.call(client.calls.requestOf(ApiV3::range)));
    QVERIFY(reply);
    QCOMPARE(reply->status, 200);
    QCOMPARE(client.logins(), times);
    QCOMPARE(client.node.requests().last().headers.value("authorization"), "new");
}

/// As behind a proxy that removes the header.
void TestTokens::authenticatesOnceForARejectedToken()
{
    Client client;
    client.node.on(rangePath, FakeServer::reply(
                                  400, R"({"code":3,"message":"etcdserver: user name is empty"})"));
    const auto reply = await(client.calls.call(client.calls.requestOf(ApiV3::range)));
    QVERIFY(reply);
    QCOMPARE(errorFromReply(*reply).code, Error::Code::LoginRequired);
    QCOMPARE(client.logins(), 1);
}

void TestTokens::waitsForAMemberToLearnTheToken_data()
{
    QTest::addColumn<int>("rejections"); // of the new token
    QTest::addColumn<int>("status");
    QTest::newRow("once") << 1 << 200;
    QTest::newRow("twice") << 2 << 200;
    QTest::newRow("too often") << 3 << 401;
}

void TestTokens::waitsForAMemberToLearnTheToken()
{
    QFETCH(int, rejections);
    Client client;
    const auto rejection =
        FakeServer::reply(401, R"({"code":16,"message":"etcdserver: invalid auth token"})");
    for (int i = 0; i <= rejections; ++i)
        client.node.on(rangePath, rejection);
    client.node.on(rangePath, FakeServer::reply(200, R"({"header":{}})"));
    const auto reply = await(client.calls.call(client.calls.requestOf(ApiV3::range)));
    QVERIFY(reply);
    QTEST(reply->status, "status");
    QCOMPARE(client.logins(), 1);
}

QTEST_GUILESS_MAIN(TestTokens)

} // namespace TokensTests

#include "tst_tokens.moc"
