// SPDX-License-Identifier: MIT
#include "await.h"
#include "cli.h"
#include "etcdcluster.h"
#include "fakeserver.h"
#include "registry.h"
#include "testmain.h"

#include <QNetworkDatagram>
#include <QTest>
#include <QUdpSocket>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace CliGuardsTests {

/// Read-only, layout and TLS guards fail closed, on the command line and in the library.
class TestCliGuards : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { QVERIFY2(m_etcd.start(), qPrintable(m_etcd.error())); }
    void init() { m_home.emplace(); }
    void readOnlyFromEverySource();
    void readOnlyLayoutIsNotChanged();
    void invalidLayoutFile_data();
    void invalidLayoutFile();
    void fieldStaysText();
    void libraryRefusesHttpWithTlsOptions();
    void discoveryRequiresHttps();
    void httpMembersAreNotQueried();
    void srvDoesNotFallBack_data();
    void srvDoesNotFallBack();

private:
    QString host() const { return m_etcd.endpoints().constFirst().authority(); }
    bool save(const QString &name, const QByteArray &content) const
    {
        QFile file(m_home->filePath("etcd-registry-browser/"_L1 + name));
        return QDir().mkpath(QFileInfo(file).path()) && file.open(QFile::WriteOnly)
               && file.write(content) == content.size();
    }
    /// Runs the command in a private home. prefix: arguments for env(1), such as variables.
    std::unique_ptr<Cli> run(const QString &line, const QStringList &prefix = {}) const
    {
        const QStringList variables{"XDG_CONFIG_HOME="_L1 + m_home->path(),
                                    "XDG_DATA_HOME="_L1 + m_home->path(),
                                    "ETCD_REGISTRY="_L1 + host() + "?api=v3"_L1};
        auto cli = std::make_unique<Cli>(QStringList());
        cli->setArguments(variables + prefix + QStringList{cli->program()} + line.split(u' '));
        cli->setProgram(u"env"_s);
        cli->runAside();
        return cli;
    }

    EtcdCluster m_etcd;
    std::optional<QTemporaryDir> m_home;
};

void TestCliGuards::readOnlyFromEverySource()
{
    const QString key = u"services/mail/1"_s, leave = u"leave mail --yes"_s;
    QVERIFY(m_etcd.put(Api::V3, key, R"({"name":"mail"})"));
    for (const auto option : {"readonly"_L1, "readOnly=true"_L1, "readonyl=1"_L1}) {
        const QString text = host() + "?api=v3&"_L1 + option;
        QVERIFY(save(u"connections.json"_s,
                     R"({"profiles":[{"name":"a","connection":")" + text.toUtf8() + R"("}]})"));
        for (const auto &cli :
             {run(leave + " -e "_L1 + text), run(leave + " --profile a"_L1),
              run(leave, {"ETCD_REGISTRY="_L1 + text}),
              run(leave, {u"ETCD_REGISTRY="_s, "ETCDCTL_ENDPOINTS="_L1 + text})}) {
            QCOMPARE(cli->status(), 3);
            QVERIFY2(cli->error.contains("read-only: nothing was changed"), cli->error);
        }
    }
    QCOMPARE(run(leave, {u"ETCD_REGISTRY_READONLY=1"_s})->status(), 2);
    QVERIFY(m_etcd.get(Api::V3, key));
}

void TestCliGuards::readOnlyLayoutIsNotChanged()
{
    const QString key = u"traefik/http/services/web/loadbalancer/servers/0/url"_s;
    QVERIFY(m_etcd.put(Api::V3, key, "http://127.0.0.1:8080"));
    const auto leave = run(u"--layout traefik leave web --yes"_s);
    QCOMPARE(leave->status(), 3);
    QVERIFY2(leave->error.contains("traefik is read-only"), leave->error);

    Registry registry(*ConnectionString::parse(host() + "?layout=traefik"_L1));
    const auto listed = await(registry.list());
    QVERIFY(listed && listed->instances.size() == 1);
    const auto removed = await(registry.remove(listed->instances.first()));
    QVERIFY(!removed);
    QCOMPARE(removed.error().code, Error::Code::ReadOnly);
    QVERIFY(m_etcd.get(Api::V3, key));

    Service service{.name = u"web"_s, .hostname = u"127.0.0.1"_s, .port = 80};
    QVERIFY(!await(registry.write(service)));
    service.layout = u"go-zero"_s; // other registries on the cluster stay writable
    QVERIFY(await(registry.join(service)));
    QVERIFY(await(registry.leaveAll()));
}

void TestCliGuards::invalidLayoutFile_data()
{
    QTest::addColumn<QString>("layout");
    QTest::addColumn<QByteArray>("content");
    QTest::newRow("kratos.json") << u"kratos"_s << "{,}"_ba;
    QTest::newRow("mine.json") << u"kratos"_s << R"({"ttl":1,,"name":"kratos"})"_ba;
    QTest::newRow("our-fleet.json") << u"fleet"_s << R"({"name":"fleet","key":7})"_ba;
    QTest::newRow("nameless.json") << u"fleet"_s << "{,}"_ba;
}

void TestCliGuards::invalidLayoutFile()
{
    QFETCH(QString, layout);
    QFETCH(QByteArray, content);
    const QByteArray file = QTest::currentDataTag();
    QVERIFY(save("layouts/"_L1 + QString::fromUtf8(file), content));
    QVERIFY(save(
        u"lines"_s,
        R"({"key":"services/web/1","document":{"name":"web","hostname":"127.0.0.1","port":80}})"));
    const auto import = run(u"--layout %1 import --write-only %2/etcd-registry-browser/lines"_s.arg(
        layout, m_home->path()));
    QCOMPARE(import->status(), 2);
    const auto layouts = run(u"layouts --output names"_s);
    QCOMPARE(layouts->status(), 0);
    QVERIFY(layouts->output.contains("go-zero") && !layouts->output.contains(layout.toUtf8()));
    for (const QByteArray &error : {import->error, layouts->error, run(u"detect"_s)->error})
        QVERIFY2(error.contains(file) && error.contains("line 1, column"), error);
}

void TestCliGuards::fieldStaysText()
{
    QStringList arguments{u"-e"_s, host() + "/fields?api=v3"_L1, u"join"_s, u"web"_s, u"--json"_s};
    for (const char *field : {"n=1", "b=true", "z=null", "a=[1]", "o={}", "v=1.2.3", "e=", "j:=2"})
        arguments += {u"--field"_s, QString::fromUtf8(field)};
    Held join(arguments);
    QVERIFY(join.joined);
    const QByteArray stored = run(u"export -e "_s + arguments.at(1))->output;
    QVERIFY2(stored.contains(R"("n":"1","b":"true","z":"null","a":"[1]","o":"{}")"), stored);
    QCOMPARE(join.end(SIGTERM), 0);
    for (const char *hint : {"n:=1 for a number", "b:=true for a boolean", "z:=null for null",
                             "a:=[1] for an array", "o:={} for an object"})
        QVERIFY2(join.cli.error.contains(hint), join.cli.error);
    QCOMPARE(join.cli.error.count("stored as text"), 5);
}

void TestCliGuards::libraryRefusesHttpWithTlsOptions()
{
    ConnectionString connection = *ConnectionString::parse(host());
    connection.pin = QByteArray(32, 'x');
    Registry registry(connection);
    const auto listed = await(registry.list());
    QVERIFY(!listed);
    QVERIFY2(listed.error().message().contains("need https"_L1),
             qPrintable(listed.error().message()));
}

void TestCliGuards::discoveryRequiresHttps()
{
    Certificates certificates;
    QVERIFY(certificates.create());
    FakeServer service;
    service.on("/token",
               FakeServer::reply(200, R"({"node":{"nodes":[{"value":"node1=)"
                                          + m_etcd.member(0).peerUrl().toEncoded() + R"("}]}})"));
    const QString line = u"members -e discovery+%1/token"_s.arg(service.url().toString());
    QCOMPARE(run(line)->status(), 0);
    const QString ca = certificates.path(u"ca.pem"_s);
    for (const auto &cli : {run(line + "?ca="_L1 + ca), run(line, {"ETCDCTL_CACERT="_L1 + ca})}) {
        QCOMPARE(cli->status(), 3);
        QVERIFY2(cli->error.contains("no https"), cli->error);
    }
}

void TestCliGuards::httpMembersAreNotQueried()
{
    const FakeServer plain;
    EtcdCluster etcd(
        {.tls = true, .arguments = {u"--advertise-client-urls"_s, plain.url().toString()}});
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    QCOMPARE(run("members -e "_L1 + etcd.connectionString())->status(), 0);
    QCOMPARE(plain.requests().size(), 0);
}

void TestCliGuards::srvDoesNotFallBack_data()
{
    QTest::addColumn<char>("responseCode");
    QTest::addColumn<bool>("hasCa");
    QTest::addColumn<bool>("looksUpPlain");
    QTest::newRow("NXDOMAIN") << char(3) << false << true;
    QTest::newRow("no records") << char(0) << false << true;
    QTest::newRow("SERVFAIL") << char(2) << false << false;
    QTest::newRow("NXDOMAIN, ca") << char(3) << true << false;
    QTest::newRow("SERVFAIL, ca") << char(2) << true << false;
}

void TestCliGuards::srvDoesNotFallBack()
{
    QFETCH(char, responseCode);
    QFETCH(bool, hasCa);
    QVERIFY(save(u"resolv.conf"_s, "nameserver 127.77.53.54\n"));
    // In a mount namespace, only this command uses the test's DNS server.
    const QStringList unshare{u"unshare"_s,
                              u"--mount"_s,
                              u"sh"_s,
                              u"-c"_s,
                              uR"(mount --bind "$0" /etc/resolv.conf && exec "$@")"_s,
                              m_home->filePath(u"etcd-registry-browser/resolv.conf"_s)};
    QUdpSocket dns;
    if (!dns.bind(QHostAddress(u"127.77.53.54"_s), 53)
        || run(u"--version"_s, unshare)->status() != 0)
        QSKIP("only root may answer for DNS");
    QByteArray queries;
    connect(&dns, &QUdpSocket::readyRead, this, [&] {
        while (dns.hasPendingDatagrams()) {
            const QNetworkDatagram query = dns.receiveDatagram();
            QByteArray response = query.data();
            queries += response;
            response[2] = '\x81';
            response[3] = char(0x80 | responseCode);
            dns.writeDatagram(response, query.senderAddress(), quint16(query.senderPort()));
        }
    });
    Certificates certificates;
    QVERIFY(!hasCa || certificates.create());
    const QString options = hasCa ? u"?ca=%1"_s.arg(certificates.path(u"ca.pem"_s)) : QString();
    QCOMPARE(run("list -e srv://shop.test"_L1 + options, unshare)->status(), 3);
    QVERIFY(queries.contains("_etcd-client-ssl"));
    QTEST(queries.contains("_etcd-client\x04_tcp"), "looksUpPlain");
}

QTEST_GUILESS_MAIN(TestCliGuards)

} // namespace CliGuardsTests

#include "tst_cliguards.moc"
