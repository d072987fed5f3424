// SPDX-License-Identifier: MIT
#include "await.h"
#include "base/continuation.h"
#include "conditions.h"
#include "etcdcluster.h"
#include "registry.h"
#include "testmain.h"
#include "waiting.h"

#include <QTest>
#include <QTimer>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace RotationTests {

/// What happens to every cluster with certificates and logins sooner or later: all certificates are
/// renewed, each node restarts, and tokens expire all the time. Nothing that is held is ever
/// absent.
class TestRotation : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void holdsThroughAll();
};

void TestRotation::holdsThroughAll()
{
    constexpr int held = 500;
    EtcdCluster etcd({.members = 3, .tls = true, .arguments = {u"--auth-token-ttl"_s, u"5"_s}});
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    QVERIFY2(etcd.enableAuth(Api::V3, u"ops"_s, u"hunter2"_s), qPrintable(etcd.error()));
    QString text = etcd.connectionString(u"/shop?api=v3"_s);
    text.replace(u"://"_s, u"://ops:hunter2@"_s);
    Registry registry(*ConnectionString::parse(text));
    QList<QFuture<Result<Registration>>> joining;
    for (int port = 1; port <= held; ++port) {
        joining.append(registry.join(
            {.name = u"web"_s, .nameSpace = u"shop"_s, .hostname = u"10.0.0.1"_s, .port = port}));
    }
    for (const auto &joined : std::as_const(joining))
        QVERIFY(await(joined));

    Registry observer(*ConnectionString::parse(text));
    int looks = 0;
    qsizetype fewest = held;
    QTimer look;
    connect(&look, &QTimer::timeout, this, [&] {
        observer.list() | then(this, [&](const Result<Snapshot> &seen) {
            if (!seen) // a node that restarts may fail it; what counts is what is there
                return;
            ++looks;
            fewest = std::min(fewest, seen->instances.size());
        });
    });
    look.start(300);

    for (int member = 0; member < 3; ++member) {
        QVERIFY(etcd.certificates().sign(u"client"_s, u"extendedKeyUsage=clientAuth"_s));
        QVERIFY(etcd.certificates().sign(u"server"_s,
                                         u"subjectAltName=DNS:localhost,IP:127.0.0.1,IP:::1"_s));
        QVERIFY(etcd.kill(member));
        const int before = looks;
        QTRY_VERIFY(looks >= before + 6);
        QVERIFY2(etcd.restart(member), qPrintable(etcd.error()));
        QVERIFY(waitForHeartbeats(registry, 1));
    }
    QVERIFY(waitForHeartbeats(registry, 2)); // longer than a token lasts
    QTRY_VERIFY(looks > 30);
    look.stop();
    QCOMPARE(fewest, held);
    for (const Registration &each : registry.registrations())
        QCOMPARE(each.rejoins, 0);
    QVERIFY(await(registry.leaveAll()));
}

QTEST_GUILESS_MAIN(TestRotation)

} // namespace RotationTests

#include "tst_rotation.moc"
