// SPDX-License-Identifier: MIT
// The lambdas end with a local sender or context, before the variables that they capture.
// clazy:excludeall=lambda-in-connect
#include "apitest.h"
#include "await.h"
#include "base/continuation.h"
#include "etcdcluster.h"
#include "registry.h"
#include "testmain.h"
#include "volume.h"
#include "waiting.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QNetworkReply>
#include <QPointer>
#include <QTcpServer>
#include <QTcpSocket>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace ReplaceTests {

using Outcome = Registry::Replaced::Outcome;

/// Passes requests to etcd. When told to, it closes the connection instead of passing on the
/// response to a write.
class LossyRelay : public QTcpServer
{
public:
    explicit LossyRelay(quint16 node)
    {
        listen(QHostAddress::LocalHost);
        connect(this, &QTcpServer::newConnection, this, [this, node] {
            QTcpSocket *client = nextPendingConnection();
            auto *server = new QTcpSocket(client);
            server->connectToHost(QHostAddress::LocalHost, node);
            const auto isDoomed = std::make_shared<bool>(false);
            connect(client, &QTcpSocket::readyRead, server, [=, this] {
                const QByteArray bytes = client->readAll();
                if (bytes.contains("\"log\"") || bytes.contains("%22log%22")
                    || bytes.contains("request_put"))
                    *isDoomed = *isDoomed || drops();
                server->write(bytes);
            });
            connect(server, &QTcpSocket::readyRead, client, [=, this] {
                constexpr qsizetype controlFrames =
                    40; // HTTP/2 acknowledges before etcd has written
                if (!*isDoomed || server->bytesAvailable() < controlFrames) {
                    client->write(server->readAll());
                    return;
                }
                ++dropped;
                server->disconnect(client);
                QMetaObject::invokeMethod(
                    client,
                    [this, client] {
                        const QPointer alive(client);
                        beforeClosing(); // runs the event loop
                        if (alive)
                            alive->abort();
                    },
                    Qt::QueuedConnection);
            });
            connect(client, &QTcpSocket::disconnected, client, &QObject::deleteLater);
        });
    }

    std::function<bool()> drops = [] { return false; };
    std::function<void()> beforeClosing = [] {};
    int dropped = 0;
};

/// Registry::replace() against real etcd, on each wire.
class TestReplace : public ApiTest
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { QVERIFY2(m_etcd.start(), qPrintable(m_etcd.error())); }
    void racesWithoutLosingAnEdit_data() { wires(); }
    void racesWithoutLosingAnEdit();
    void survivesLostReplies_data() { wires(); }
    void survivesLostReplies();
    void isNotRepeatedAfterTheOwnerReverts_data() { wires(); }
    void isNotRepeatedAfterTheOwnerReverts();
    void refuses_data() { wires(); }
    void refuses();

private:
    static void wires()
    {
        QTest::addColumn<QString>("options");
        QTest::newRow("v2") << u"?api=v2"_s;
        QTest::newRow("gRPC") << u"?api=v3"_s;
        QTest::newRow("gateway") << u"?api=v3&wire=gateway"_s;
    }
    /// In a namespace of this test's own.
    static ConnectionString connectionTo(quint16 port)
    {
        QFETCH(QString, options);
        return ConnectionString::parse(u"127.0.0.1:%1/%2%3&timeout=20000&deadline=60000"_s.arg(
                                           QString::number(port), testNamespace(), options))
            .value();
    }
    quint16 port() const { return quint16(m_etcd.endpoints().constFirst().port()); }

    static Instance current(Registry &registry)
    {
        return await(registry.list()).value().instances.value(0);
    }
    static Instance added(Registry &registry)
    {
        const Service service{.name = u"web"_s,
                              .nameSpace = registry.connection().nameSpace,
                              .document = R"({"log":[]})",
                              .hostname = u"127.0.0.1"_s,
                              .port = 1,
                              .ttl = 600s};
        return await(registry.write(service)) ? current(registry) : Instance();
    }
    static QByteArray logged(const Instance &instance, int id)
    {
        QByteArray document = instance.document;
        return document.replace("]", (document.contains("[]") ? "" : ",") + QByteArray::number(id)
                                         + ']');
    }
    static QList<int> logOf(const Instance &instance)
    {
        QList<int> ids;
        const QJsonArray log = QJsonDocument::fromJson(instance.document)["log"_L1].toArray();
        for (const auto &id : log)
            ids += id.toInt();
        std::ranges::sort(ids);
        return ids;
    }

    EtcdCluster m_etcd;
};

/// Each edit appends its number to what it has seen, so overwriting an unseen value loses one.
void TestReplace::racesWithoutLosingAnEdit()
{
    const int editors = volume(5, 21), edits = volume(20, 200);
    Registry registry(connectionTo(port()));
    const Instance first = added(registry);
    QVERIFY(first.hasTtl);

    QObject context;
    QNetworkAccessManager network;
    int heartbeats = 0;
    const auto heartbeat = [&] {
        const bool isV2 = first.api == Api::V2;
        QNetworkRequest request(
            QUrl(m_etcd.endpoints().constFirst().toString()
                 + (isV2 ? "/v2/keys/"_L1 + first.key : u"/v3/lease/keepalive"_s)));
        request.setRawHeader("Content-Type",
                             isV2 ? "application/x-www-form-urlencoded" : "application/json");
        QNetworkReply *reply =
            isV2 ? network.put(request, "refresh=true&prevExist=true&ttl=600"_ba)
                 : network.post(request, R"({"ID":")" + QByteArray::number(first.lease) + "\"}");
        connect(reply, &QNetworkReply::finished, &context,
                [&, reply] { heartbeats += int(reply->error() == QNetworkReply::NoError); });
    };

    QList<int> done;
    int next = 0, conflicts = 0, running = editors;
    QStringList errors;
    const std::function<void(const Instance &)> edit = [&](const Instance &seen) {
        const int id = ++next;
        if (id % 4 == 0)
            heartbeat();
        registry.replace(seen, logged(seen, id))
            | then(&context, [&, id](const Result<Registry::Replaced> &result) {
                  if (!result || result->outcome == Outcome::Gone)
                      errors += result ? u"gone"_s : result.error().message();
                  else if (result->outcome == Outcome::Done)
                      done += id;
                  else
                      ++conflicts;
                  if (!errors.isEmpty() || done.size() >= edits) {
                      --running;
                      return;
                  }
                  // Without a back-off, each edit would cost twenty conflicts.
                  QTimer::singleShot(result->current ? 250 * (id % editors) : 0, &context, [&] {
                      registry.list() | then(&context, [&](const Result<Snapshot> &all) {
                          edit(all.value().instances.value(0));
                      });
                  });
              });
    };
    for (int i = 0; i < editors; ++i)
        edit(first);
    QVERIFY(QTest::qWaitFor([&] { return running == 0; }, 10 * hangLimit));
    QCOMPARE(errors, QStringList());
    std::ranges::sort(done);
    const Instance last = current(registry);
    QCOMPARE(logOf(last), done);
    QVERIFY(conflicts > 0 && heartbeats > 0);
    QCOMPARE(last.lease, first.lease);
    QCOMPARE(last.createRevision, first.createRevision);
    QVERIFY(last.hasTtl && last.ttl.value_or(600s) <= 601s);
}

void TestReplace::survivesLostReplies()
{
    LossyRelay relay(port());
    Registry direct(connectionTo(port())), lossy(connectionTo(relay.serverPort()));
    const Instance first = added(direct);
    QList<int> ids;
    for (int id = 1; id <= 10; ++id) {
        relay.drops = [left = 1 + id % 2]() mutable { return left-- > 0; };
        const Instance seen = current(direct);
        const auto result = await(lossy.replace(seen, logged(seen, id)));
        QVERIFY2(result, qPrintable(result ? QString() : result.error().message()));
        QCOMPARE(result->outcome, Outcome::Done);
        ids += id;
    }
    QVERIFY(relay.dropped >= 10);
    const Instance last = current(direct);
    QCOMPARE(logOf(last), ids);
    QCOMPARE(last.modRevision, first.modRevision + ids.size()); // one write each
    QCOMPARE(last.lease, first.lease);
}

void TestReplace::isNotRepeatedAfterTheOwnerReverts()
{
    LossyRelay relay(port());
    Registry direct(connectionTo(port())), lossy(connectionTo(relay.serverPort()));
    const Instance first = added(direct);
    relay.drops = [&] { return relay.dropped == 0; };
    relay.beforeClosing = [&] { QVERIFY(m_etcd.put(first.api, first.key, first.document, 600)); };
    QCOMPARE(await(lossy.replace(first, logged(first, 1))).value().outcome, Outcome::Conflict);
    QCOMPARE(relay.dropped, 1);
    QCOMPARE(current(direct).document, first.document);
}

void TestReplace::refuses()
{
    ConnectionString text = connectionTo(port());
    Registry registry(text);
    text.readOnly = true;
    Registry readOnly(text);
    const Instance first = added(registry);
    QCOMPARE(await(readOnly.replace(first, logged(first, 1))).error().code, Error::Code::ReadOnly);
    for (const QByteArray &value :
         {"{oops"_ba, QByteArray(first.document).replace("http:", "ftp:")})
        QCOMPARE(await(registry.replace(first, value)).error().code, Error::Code::InvalidArgument);
    QCOMPARE(current(registry).modRevision, first.modRevision);

    QVERIFY(m_etcd.remove(first.api, first.key));
    QCOMPARE(await(registry.replace(first, logged(first, 1))).value().outcome, Outcome::Gone);
    QVERIFY(!m_etcd.get(first.api, first.key));
}

QTEST_GUILESS_MAIN(TestReplace)

} // namespace ReplaceTests

#include "tst_replace.moc"
