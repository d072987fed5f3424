// SPDX-License-Identifier: MIT
#include "apitest.h"
#include "cli.h"
#include "etcdcluster.h"
#include "paths.h"
#include "testmain.h"
#include "waiting.h"

#include <QNetworkDatagram>
#include <QTemporaryFile>
#include <QTest>
#include <QUdpSocket>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace CliConnectionTests {

/// Where the command finds the cluster, its certificates and its login: --etcd, ETCD_REGISTRY and
/// etcdctl's variables.
class TestCliConnection : public ApiTest
{
    Q_OBJECT
private Q_SLOTS:
    void takesAListOfUrls_data();
    void takesAListOfUrls();
    void tellsAFailureOnce();
    void loadsTlsForHttpsOnly();
    void refusesNoHost_data();
    void refusesNoHost();
    void takesCertificates();
    void tellsWhatIsNotUsed();
    void takesAPassword_data();
    void takesAPassword();
    void asksForAPassword();
    void findsNodesInDns();

private:
    using Variables = QList<std::pair<QString, QString>>;

    /// Ran with these variables and none else of etcdctl's.
    static std::unique_ptr<Cli> ran(const Variables &variables, const QStringList &arguments)
    {
        auto cli = std::make_unique<Cli>(arguments);
        QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
        for (const auto &[name, value] : variables)
            environment.insert(name, value);
        cli->setProcessEnvironment(environment);
        cli->run();
        return cli;
    }
};

void TestCliConnection::takesAListOfUrls_data()
{
    QTest::addColumn<QString>("list"); // %1: a host where nothing is, %2: one where etcd is
    QTest::newRow("slashes") << u"http://%1/,http://%2/"_s;
    QTest::newRow("blanks") << u"http://%1/ , http://%2/ "_s;
    QTest::newRow("the last one") << u"http://%2,http://%1/"_s;
    QTest::newRow("no protocol") << u"%1/,%2/"_s;
    QTest::newRow("upper case") << u"HTTP://%1/,HTTP://%2/"_s;
    QTest::newRow("one and a comma") << u"http://%2/,"_s;
    QTest::newRow("options") << u"http://%1/,http://%2/?timeout=900"_s;
}

void TestCliConnection::takesAListOfUrls()
{
    QFETCH(QString, list);
    EtcdCluster etcd;
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    list.replace(u"%1"_s, u"127.0.0.1:1"_s).replace(u"%2"_s, etcd.endpoints().first().authority());
    Cli import({u"-e"_s, list, u"import"_s, u"--write-only"_s, u"-"_s});
    import.run(R"({"document":{"name":"web","url":"http://h"}})");
    QCOMPARE(import.status(), 0);
    QVERIFY2(import.output.startsWith("services/web/"), import.output);
    QCOMPARE(ran({{u"ETCDCTL_ENDPOINTS"_s, list}}, {u"list"_s})->output, "web\n");
}

/// Several writes are under way at once, and all of them fail.
void TestCliConnection::tellsAFailureOnce()
{
    Cli import({u"-e"_s, u"127.0.0.1:1"_s, u"import"_s, u"--write-only"_s, u"-"_s});
    import.run(QByteArray(R"({"document":{"name":"web","url":"http://h"}})"
                          "\n")
                   .repeated(9));
    QCOMPARE(import.status(), 3);
    QCOMPARE(import.error.count("Wrote 0 of 9 keys"), 1);
    QCOMPARE(import.error.count("127.0.0.1:1"), 1);
}

/// OpenSSL takes half as long as an empty list. Qt tells which plugins it loads.
void TestCliConnection::loadsTlsForHttpsOnly()
{
    EtcdCluster etcd;
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    const QString host = etcd.endpoints().first().authority();
    const auto loads = [](const QString &connection) {
        return ran({{u"QT_DEBUG_PLUGINS"_s, u"1"_s}}, {u"-e"_s, connection, u"list"_s})
            ->error.contains("plugins/tls");
    };
    QVERIFY(!loads(u"http://%1/?api=v2"_s.arg(host)));
    QVERIFY(!loads(u"http://%1/?api=v3"_s.arg(host)));
    QVERIFY(loads(u"https://%1"_s.arg(host)));
}

void TestCliConnection::refusesNoHost_data()
{
    QTest::addColumn<QStringList>("arguments");
    QTest::newRow("empty") << QStringList{u"-e"_s, {}};
    QTest::newRow("long") << QStringList{u"--etcd="_s};
    QTest::newRow("blank") << QStringList{u"-e"_s, u" "_s};
}

/// It is a variable of a script that is not set, not this machine.
void TestCliConnection::refusesNoHost()
{
    QFETCH(QStringList, arguments);
    const auto cli = ran({{u"ETCDCTL_CACERT"_s, u"/ca.pem"_s}}, arguments + QStringList{u"list"_s});
    QCOMPARE(cli->status(), 2);
    QVERIFY2(cli->error.startsWith("--etcd: "), cli->error);
}

void TestCliConnection::takesCertificates()
{
    EtcdCluster etcd({.tls = true});
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    QVERIFY(etcd.put(etcd.api(), u"services/web/1"_s, "{\"name\":\"web\"}"));
    const auto file = [&](const QString &name) { return etcd.certificates().path(name); };
    const QString host = etcd.endpoints().first().authority();
    const Variables files{{u"ETCDCTL_CACERT"_s, file(u"ca.pem"_s)},
                          {u"ETCDCTL_CERT"_s, file(u"client.pem"_s)},
                          {u"ETCDCTL_KEY"_s, file(u"client.key"_s)}};
    // No protocol: who has certificates means https.
    for (const QStringList &arguments : {QStringList{u"list"_s}, {u"-e"_s, host, u"list"_s}}) {
        const auto cli = ran(files + Variables{{u"ETCDCTL_ENDPOINTS"_s, host}}, arguments);
        QCOMPARE(cli->output, "web\n");
        QCOMPARE(cli->error, "");
    }
    const auto half = ran({files[0], files[1]}, {u"-e"_s, host, u"list"_s});
    QCOMPARE(half->status(), 2);
    QVERIFY2(half->error.contains("ETCDCTL_CERT and ETCDCTL_KEY"), half->error);
    const auto unused = ran(files, {u"-e"_s, u"http://"_s + host, u"list"_s});
    QCOMPARE(unused->status(), 2);
    QVERIFY2(unused->error.contains("ETCDCTL_CACERT needs https"), unused->error);
}

void TestCliConnection::tellsWhatIsNotUsed()
{
    EtcdCluster etcd;
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    QVERIFY(etcd.put(etcd.api(), u"services/web/1"_s, "{\"name\":\"web\"}"));
    const QStringList list{u"-e"_s, etcd.connectionString(), u"list"_s};
    const auto cli = ran({{u"ETCDCTL_INSECURE_SKIP_TLS_VERIFY"_s, u"true"_s},
                          {u"ETCDCTL_PASSWORD"_s, u"hunter2"_s},
                          {u"ETCDCTL_USER"_s, QString()},
                          {u"ETCDCTL_ENDPOINTS"_s, u"http://elsewhere"_s},
                          {u"ETCDCTL_API"_s, u"3"_s}},
                         list);
    QCOMPARE(cli->output, "web\n");
    QCOMPARE(cli->error, "ETCDCTL_INSECURE_SKIP_TLS_VERIFY is set but ignored.\n"
                         "ETCDCTL_PASSWORD is set but ignored.\n");
}

void TestCliConnection::takesAPassword_data()
{
    QTest::addColumn<Api>("api");
    QTest::newRow("v2") << Api::V2;
    QTest::newRow("v3") << Api::V3;
}

void TestCliConnection::takesAPassword()
{
    QFETCH(Api, api);
    EtcdCluster etcd;
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    QVERIFY2(etcd.enableAuth(api, u"ops"_s, u"hunter2"_s), qPrintable(etcd.error()));
    QVERIFY(etcd.put(api, u"services/web/1"_s, "{\"name\":\"web\"}"));
    const QString text = etcd.connectionString(api == Api::V2 ? u"?api=v2"_s : u"?api=v3"_s);
    const QString withUser = QString(text).replace(u"://"_s, u"://ops@"_s);
    const std::pair<QString, QString> password{u"ETCDCTL_PASSWORD"_s, u"hunter2"_s};
    for (const auto &cli :
         {ran({{u"ETCDCTL_USER"_s, u"ops"_s}, password}, {u"-e"_s, text, u"list"_s}),
          ran({{u"ETCDCTL_USER"_s, u"ops:hunter2"_s}}, {u"-e"_s, text, u"list"_s}),
          ran({password}, {u"-e"_s, withUser, u"list"_s})}) {
        QCOMPARE(cli->error, "");
        QCOMPARE(cli->output, "web\n");
    }
    const auto without = ran({}, {u"-e"_s, withUser, u"list"_s});
    QCOMPARE(without->status(), 3);
    QVERIFY2(without->error.startsWith("No password was given for ops"), without->error);
}

void TestCliConnection::asksForAPassword()
{
    EtcdCluster etcd;
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    QVERIFY2(etcd.enableAuth(etcd.api(), u"ops"_s, u"hunter2"_s), qPrintable(etcd.error()));
    QVERIFY(etcd.put(etcd.api(), u"services/web/1"_s, "{\"name\":\"web\"}"));
    const QString text = etcd.connectionString().replace(u"://"_s, u"://ops@"_s);
    QProcess terminal;
    terminal.start(u"script"_s,
                   {u"-qec"_s,
                    u"NO_COLOR=1 '%1' -e '%2' list"_s.arg(programPath("etcd-registry"), text),
                    QProcess::nullDevice()});
    QByteArray shown;
    QVERIFY(eventually([&] { return (shown += terminal.readAll()).endsWith("ops: "); }));
    terminal.write("hunter2\n");
    QVERIFY(terminal.waitForFinished());
    shown += terminal.readAll();
    QVERIFY2(shown.contains("NAME") && shown.contains("web"), shown); // for people, a table
    QVERIFY2(!shown.contains("hunter"), shown);
    QCOMPARE(terminal.exitCode(), 0);
}

/// Answers every question for the service with one node on localhost, and others with "no such
/// name".
static QByteArray dnsAnswer(const QByteArray &question, const QByteArray &service, int port)
{
    const bool knows = question.toLower().contains(service);
    QByteArray answer = question.first(2) + QByteArray::fromHex(knows ? "8180" : "8183")
                        + QByteArray::fromHex("0001") + QByteArray::fromHex(knows ? "0001" : "0000")
                        + QByteArray::fromHex("00000000");
    const auto nameEnds = question.indexOf('\0', 12);
    answer += question.sliced(12, nameEnds + 5 - 12);
    if (knows) // the name, SRV, IN, 60 s, 17 bytes: priority, weight, port and target
        answer += QByteArray::fromHex("c00c002100010000003c001100000000")
                  + QByteArray::fromHex(QByteArray::number(port, 16).rightJustified(4, '0'))
                  + QByteArray("\x09localhost\0", 11);
    return answer;
}

void TestCliConnection::findsNodesInDns()
{
    const QHostAddress address(u"127.77.53.53"_s);
    QUdpSocket dns;
    QTemporaryFile resolver;
    QVERIFY(resolver.open());
    resolver.write("nameserver " + address.toString().toLatin1() + '\n');
    resolver.close();
    // In a mount namespace of its own the command reads this file in place of the system's.
    const QStringList aside{u"--mount"_s, u"sh"_s, u"-c"_s,
                            u"mount --bind \"$0\" /etc/resolv.conf && exec \"$@\""_s,
                            resolver.fileName()};
    if (!dns.bind(address, 53) || QProcess::execute(u"unshare"_s, aside + QStringList{u"true"_s}))
        QSKIP("only root may answer for DNS");
    EtcdCluster etcd;
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    const QByteArray value = R"({"name":"web","url":"http://h"})";
    QVERIFY(etcd.put(Api::V3, u"services/shop/web/1"_s, value));
    QByteArray service = "_etcd-client\x04_tcp";
    connect(&dns, &QUdpSocket::readyRead, this, [&] {
        while (dns.hasPendingDatagrams()) {
            const QNetworkDatagram question = dns.receiveDatagram();
            dns.writeDatagram(dnsAnswer(question.data(), service, etcd.endpoints().first().port()),
                              question.senderAddress(), quint16(question.senderPort()));
        }
    });
    const auto list = [&] {
        auto cli = std::make_unique<Cli>(QStringList());
        cli->setProgram(u"unshare"_s);
        cli->setArguments(aside
                          + QStringList{programPath("etcd-registry"), u"-e"_s,
                                        u"srv://example.com/shop?api=v3"_s, u"list"_s});
        cli->runAside();
        return cli;
    };
    const auto found = list();
    QCOMPARE(found->error, "");
    QCOMPARE(found->output, "web\n");
    service = "nothing";
    const auto lost = list();
    QCOMPARE(lost->status(), 3);
    QVERIFY2(lost->error.contains("_etcd-client._tcp.example.com"), lost->error);
}

QTEST_GUILESS_MAIN(TestCliConnection)

} // namespace CliConnectionTests

#include "tst_cliconnection.moc"
