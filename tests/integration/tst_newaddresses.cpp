// SPDX-License-Identifier: MIT
#include "await.h"
#include "etcdcluster.h"
#include "fakeserver.h"
#include "isolatedtest.h"
#include "recordingrelay.h"
#include "registry.h"
#include "resolver.h"
#include "testmain.h"
#include "waiting.h"

#include <QRandomGenerator>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace NewAddressesTests {

/// The connection string leads to other addresses than when the client started.
class TestNewAddresses : public IsolatedTest
{
    Q_OBJECT
private Q_SLOTS:
    void areDiscoveredAgain()
    {
        EtcdCluster former, rebuilt;
        for (EtcdCluster *each : {&former, &rebuilt})
            QVERIFY2(each->start(), qPrintable(each->error()));
        FakeServer discovery;
        const auto announce = [&discovery](EtcdCluster &etcd) {
            discovery.forget("/");
            discovery.on("/", FakeServer::reply(200, R"({"node":{"nodes":[{"value":"a=)"
                                                         + etcd.member(0).peerUrl().toEncoded()
                                                         + R"("}]}})"));
        };
        announce(former);
        const QString connection =
            u"discovery+http://app:secret@%1/token"_s.arg(discovery.url().authority());
        Registry registry(connection);
        const Resolver resolver(connection, "web");
        const Result<Registration> web = await(registry.join("web", {{u"port"_s, 1}}));
        QVERIFY2(web, qPrintable(web ? QString() : web.error().message()));
        QTRY_VERIFY(resolver.pick());

        announce(rebuilt);
        QVERIFY(former.kill(0));
        QVERIFY(rebuilt.put(rebuilt.api(), u"services/web/2"_s, R"({"name":"web"})"));
        QTRY_VERIFY(rebuilt.get(rebuilt.api(), web->key));
        QTRY_VERIFY(!resolver.isStale() && resolver.instances().size() == 2);
        for (const FakeServer::Request &request : discovery.requests())
            QVERIFY(!request.headers.contains("authorization"));
    }

    void includeTheOtherDefaultPort()
    {
        EtcdCluster etcd;
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        // An address of the test's own, on which both ports are free
        const QHostAddress host(
            quint32(0x7f4d0001 + 2 * QRandomGenerator::global()->bounded(0x7fff)));
        RecordingRelay relay;
        const auto serveAt = [&](quint16 port) {
            relay.close();
            relay.setTarget(etcd.endpoints().constFirst().port());
            return relay.listen(host, port);
        };
        if (!serveAt(2379) || !serveAt(4001))
            QSKIP("A server on this machine has one of etcd's default ports.");
        Registry registry(host.toString() + "?heartbeat=1"_L1);
        const Result<Registration> web = await(registry.join("web", {{u"port"_s, 1}}));
        QVERIFY(web);
        for (const quint16 port : {2379, 4001}) {
            QVERIFY(serveAt(port) && etcd.remove(etcd.api(), web->key));
            QTRY_VERIFY(etcd.get(etcd.api(), web->key));
        }
    }
};

QTEST_GUILESS_MAIN(TestNewAddresses)

} // namespace NewAddressesTests

#include "tst_newaddresses.moc"
