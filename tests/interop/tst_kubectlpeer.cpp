// SPDX-License-Identifier: MIT
#include "peerfixture.h"
#include "process/freeport.h"
#include "testmain.h"
#include "waiting.h"

#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace KubectlPeerTests {

/// Real kubectl and a real API server. No node runs a pod, so no forward can succeed.
class TestKubectlPeer : public QObject, PeerFixture
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void explains_data();
    void explains();
    void inventsNoService();

private:
    static bool kubectl(const QString &line)
    {
        return PeerProgram(u"kubectl"_s, line.split(u' ')).runAside().status() == 0;
    }

    Certificates m_certificates;
    std::optional<PeerProgram> m_server;
};

void TestKubectlPeer::initTestCase()
{
    if (!isInstalled("kubectl") || !isInstalled("kube-apiserver"))
        QSKIP("kubectl or kube-apiserver is not installed");
    QVERIFY2(m_etcd.start(), qPrintable(m_etcd.error()));
    QVERIFY(m_certificates.create());
    const QString port = QString::number(freePort()), key = m_certificates.path(u"server.key"_s);
    const QString config = uR"(
clusters:
- {name: up, cluster: {server: "https://127.0.0.1:%1", certificate-authority: "%2"}}
- {name: down, cluster: {server: "https://127.0.0.1:%3"}}
users:
- {name: admin, user: {token: admin}}
- {name: guest, user: {token: guest}}
- {name: viewer, user: {token: viewer}}
- {name: expired, user: {token: expired}}
contexts:
- {name: admin, context: {cluster: up, user: admin}}
- {name: guest, context: {cluster: up, user: guest}}
- {name: viewer, context: {cluster: up, user: viewer}}
- {name: expired, context: {cluster: up, user: expired}}
- {name: down, context: {cluster: down, user: admin}}
current-context: admin
)"_s.arg(port, m_certificates.path(u"ca.pem"_s), QString::number(freePort()));
    const QString file = save(u"config"_s, config);
    QVERIFY(!file.isEmpty());
    qputenv("KUBECONFIG", QFile::encodeName(file));
    qputenv("HOME", QFile::encodeName(m_folder.path())); // for kubectl's cache
    m_server.emplace(
        u"kube-apiserver"_s,
        QStringList{u"--bind-address=127.0.0.1"_s, u"--advertise-address=127.0.0.1"_s,
                    u"--endpoint-reconciler-type=none"_s, "--secure-port="_L1 + port,
                    "--etcd-servers="_L1 + etcdAddress(), u"--authorization-mode=RBAC"_s,
                    u"--disable-admission-plugins=ServiceAccount"_s,
                    "--token-auth-file="_L1
                        + save(u"tokens"_s,
                               u"admin,admin,1,system:masters\nguest,guest,2\nviewer,viewer,3\n"_s),
                    "--tls-cert-file="_L1 + m_certificates.path(u"server.pem"_s),
                    "--tls-private-key-file="_L1 + key, u"--service-account-issuer=test"_s,
                    "--service-account-key-file="_L1 + m_certificates.path(u"server.pem"_s),
                    "--service-account-signing-key-file="_L1 + key});
    m_server->start();
    QTRY_VERIFY2(kubectl(u"get --raw /readyz"_s), m_server->errorSoFar().right(900));
    QTRY_VERIFY(kubectl(u"create service clusterip empty --clusterip=None --tcp=2379"_s));
    QVERIFY(kubectl(u"create role viewer --verb=get --resource=pods"_s));
    QVERIFY(kubectl(u"create rolebinding viewer --role=viewer --user=viewer"_s));
    QVERIFY(kubectl(u"run pending --image=none"_s) && kubectl(u"run etcd --image=none"_s));
    QVERIFY(kubectl(uR"(patch pod etcd --subresource=status -p {"status":{"phase":"Running"}})"_s));
}

void TestKubectlPeer::inventsNoService()
{
    // Events are leased, and this one has an address.
    const QString event = save(
        u"event.yaml"_s,
        u"{apiVersion: v1, kind: Event, metadata: {name: web-1}, "
        "involvedObject: {namespace: default}, message: 'No answer from 127.7.0.1:80 '}"_s.prepend(
            "---\n"_L1));
    QVERIFY(kubectl("create --validate=false -f "_L1 + event));
    Cli detect({u"-e"_s, m_etcd.connectionString(), u"detect"_s});
    const QByteArray found = detect.runAside().output;
    QVERIFY2(found.startsWith("Kubernetes: ") && found.count('\n') == 1, found);
}

void TestKubectlPeer::explains_data()
{
    QTest::addColumn<QString>("context");
    QTest::addColumn<QString>("target");
    QTest::addColumn<QString>("reason");
    QTest::newRow("context") << "typo"
                             << "svc/etcd"
                             << "context \"typo\" does not exist";
    QTest::newRow("service") << "admin"
                             << "svc/typo"
                             << "services \"typo\" not found";
    QTest::newRow("no pod") << "admin"
                            << "svc/empty"
                            << "no running pod";
    QTest::newRow("pending") << "admin"
                             << "pod/pending"
                             << "pod is not running";
    QTest::newRow("may not read") << "guest"
                                  << "svc/empty"
                                  << "cannot get resource";
    QTest::newRow("may not forward") << "viewer"
                                     << "pod/etcd"
                                     << "pods/portforward";
    QTest::newRow("login") << "expired"
                           << "pod/etcd"
                           << "must be logged in";
    QTest::newRow("server") << "down"
                            << "pod/etcd"
                            << "refused";
}

void TestKubectlPeer::explains()
{
    QFETCH(QString, context);
    QFETCH(QString, target);
    QFETCH(QString, reason);
    Cli cli({u"-e"_s,
             u"%1?kubecontext=%2&kubenamespace=default&kubetarget=%3"_s.arg(etcdAddress(), context,
                                                                            target),
             u"status"_s});
    QCOMPARE(cli.runAside().status(), 3);
    const QString error = QString::fromUtf8(cli.error);
    QVERIFY2(error.contains(reason) && error.contains(u"%1/default/%2"_s.arg(context, target)),
             cli.error);
}

QTEST_GUILESS_MAIN(TestKubectlPeer)

} // namespace KubectlPeerTests

#include "tst_kubectlpeer.moc"
