// SPDX-License-Identifier: MIT
#include "await.h"
#include "etcdcluster.h"
#include "process/freeport.h"
#include "registry.h"
#include "testmain.h"

#include <QProcess>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace DnsPeerTests {

/// What is registered for CoreDNS is found by who asks it for the service's name.
class TestDnsPeer : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void cleanupTestCase();
    void resolves();

private:
    QStringList answers(const QString &type) const ///< sorted lines, as dig prints them
    {
        QProcess dig;
        dig.start(u"dig"_s, {u"@127.0.0.1"_s, u"-p"_s, QString::number(m_port), u"+short"_s,
                             u"web.prod.lan"_s, type});
        dig.waitForFinished();
        QStringList lines =
            QString::fromUtf8(dig.readAllStandardOutput()).split(u'\n', Qt::SkipEmptyParts);
        lines.sort();
        return lines;
    }

    QTemporaryDir m_folder;
    EtcdCluster m_etcd;
    QProcess m_coreDns;
    int m_port = 0;
};

void TestDnsPeer::initTestCase()
{
    for (const QString &program : {u"coredns"_s, u"dig"_s}) {
        if (QStandardPaths::findExecutable(program).isEmpty())
            QSKIP(qPrintable(u"There is no "_s + program));
    }
    QVERIFY2(m_etcd.start(), qPrintable(m_etcd.error()));
    m_port = freePort();
    QFile corefile(m_folder.filePath(u"Corefile"_s));
    QVERIFY(corefile.open(QIODevice::WriteOnly));
    corefile.write(
        u".:%1 {\n  bind 127.0.0.1\n  etcd lan {\n    endpoint %2\n  }\n}\n"_s.arg(m_port)
            .arg(m_etcd.endpoints().first().toString())
            .toUtf8());
    corefile.close();
    m_coreDns.setProcessChannelMode(QProcess::ForwardedErrorChannel);
    m_coreDns.start(u"coredns"_s, {u"-conf"_s, corefile.fileName()});
    QVERIFY(m_coreDns.waitForReadyRead()); // it says where it listens
}

void TestDnsPeer::cleanupTestCase()
{
    m_coreDns.kill();
    m_coreDns.waitForFinished();
}

void TestDnsPeer::resolves()
{
    Registry ours(*ConnectionString::parse(m_etcd.connectionString(u"?layout=skydns"_s)));
    QCOMPARE(answers(u"A"_s), QStringList());
    for (const auto &[host, port] :
         {std::pair(u"10.0.0.5"_s, 8080), std::pair(u"10.0.0.6"_s, 81)}) {
        const auto joined =
            await(ours.join({.name = u"web.prod.lan"_s, .hostname = host, .port = port}));
        QVERIFY2(joined, qPrintable(joined ? QString() : joined.error().message()));
    }
    QCOMPARE(answers(u"A"_s), (QStringList{u"10.0.0.5"_s, u"10.0.0.6"_s}));
    const QStringList services = answers(u"SRV"_s); // "10 50 8080 ID.web.prod.lan."
    QCOMPARE(services.size(), 2);
    QVERIFY2(services[0].contains(u" 8080 "_s) && services[1].contains(u" 81 "_s),
             qPrintable(services.join(u'\n')));
    QVERIFY(await(ours.leaveAll()));
    QCOMPARE(answers(u"A"_s), QStringList());
}

QTEST_GUILESS_MAIN(TestDnsPeer)

} // namespace DnsPeerTests

#include "tst_dnspeer.moc"
