// SPDX-License-Identifier: MIT
#include "cluster/spares.h"
#include "layout/layouts.h"
#include "layout/nativelayout.h"
#include "layout/semantics.h"
#include "layout/serviceaddress.h"
#include "model/session/storedname.h"
#include "scenario/scenario.h"
#include "testmain.h"

#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace AddressesTests {

class TestAddresses : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void ofServices_data()
    {
        QTest::addColumn<QString>("hostname");
        QTest::addColumn<int>("port");
        QTest::addColumn<QByteArray>("document");
        QTest::addColumn<QString>("result"); // the URL, or the start of the refusal
        const auto row = [](const char *hostname, int port, const char *result,
                            const char *document = "{}") {
            QTest::addRow("%s %d %s", hostname, port, document)
                << QString::fromUtf8(hostname) << port << QByteArray(document)
                << QString::fromUtf8(result);
        };
        row("127.0.0.5:8080", 0, "http://127.0.0.5:8080");
        row("127.0.0.5:8080", 8080, "http://127.0.0.5:8080");
        row("http://127.0.0.5", 8080, "http://127.0.0.5:8080");
        row("HTTPS://web:443/", 0, "https://web:443");
        row("[::1]:80", 0, "http://[::1]:80");
        row("grpc://[::1]", 80, "grpc://[::1]:80");
        row("", 0, "http://web:81", R"({"hostname":"web:81"})");
        for (const char *host : {"0.0.0.0", "0", "*", "[::]", "my_host.", "123456789012", "主机"})
            row(host, 0, ("http://"_ba + host).constData());
        row("::", 80, "http://[::]:80");
        row("2001:db8::80", 0, "http://[2001:db8::80]");
        row("fe80::1%eth0", 1, "http://[fe80::1%eth0]:1");
        row("a", 0, "http://a:80", R"({"port":"80"})");
        row("a", 0, "http://a", R"({"port":0})");
        row("a", 0, "http://a", R"({"port":null})");
        row("a", 1, "unix:///run/a", "{\"url\":\"unix:///run/a\"}");
        row("a", 65536, "Invalid port");
        row("a", -1, "http://a");
        row("127.0.0.5 ", 80, "http://127.0.0.5:80");
        row("", 0, "http://a:1", R"({"hostname":" a:1\n"})");
        // Unusual parts that give a usable URL
        for (const char *field : {R"("protocol":"HTTP/1.1")", R"("port":{"http":80,"grpc":9000})",
                                  R"("port":"8080/tcp")", R"("hostname":"Build agent 7")"})
            row("", 0, "http://b:1", ("{\"url\":\"http://b:1\","_ba + field + '}').constData());
        row("Build agent 7", 0, "http://b:1", R"({"host":"b:1"})");
        row("a", 5432, "jdbc:postgresql://a:5432", R"({"protocol":"jdbc:postgresql"})");
        row("/run/x.sock", 0, "unix:///run/x.sock", R"({"protocol":"unix"})");
        row("gw.localhost/orders", 0, "http://gw.localhost/orders");
        row("git@a", 22, "ssh://git@a:22", R"({"protocol":"ssh"})");
        row("a,b", 1, "mongodb://a,b:1", R"({"protocol":"mongodb"})");
        row("a", 0, "Invalid protocol", R"({"protocol":"HTTP/1.1"})");
        for (const char *document :
             {R"({"port":80800})", R"({"port":-1})", R"({"port":"http"})", R"({"port":1.5})"})
            row("a", 0, "Invalid port", document);
        for (const char *host : {"a:0", "a:", "a:65536", "a:http", "[::1]:x"})
            row(host, 0, "Invalid port");
        for (const char *host :
             {":80", "a b", "a..b", "10.0.0", "10.0.0.256", "8080", "[a]", "[::1", "a:1:2",
              "http://", "http://::1:80", "[127.0.0.5:8080]", "a,b", " ", "a\nb"})
            row(host, 0, "Invalid host");
        for (const char *host : {"http://a/api", "user:secret@a:1", "/run/x.sock", "a/b c"})
            row(host, 0, "This host name gives no");
        row("a:1", 2, "The host name has the port");
        row("1a://a", 0, "Invalid protocol");
        row("https://a", 0, "The host name has the protocol", R"({"protocol":"grpc"})");
    }
    void ofServices()
    {
        QFETCH(QString, hostname);
        QFETCH(int, port);
        QFETCH(QByteArray, document);
        QFETCH(QString, result);
        Service service{.name = u"web"_s, .document = document, .hostname = hostname, .port = port};
        if (const Result<Service> checked = withCheckedAddress(service, nativeLayout())) {
            const Layout::Record record = *nativeLayout().encode(*checked);
            QCOMPARE(
                nativeLayout().decode({.key = record.key, .value = record.value}, Api::V3, {}).url,
                result);
        } else {
            const QString message = checked.error().message();
            QVERIFY2(message.startsWith(result) && !message.contains(u"secret"),
                     qPrintable(message));
        }
        service.restores = true; // as imports and Undo do
        QCOMPARE(*withCheckedAddress(service, nativeLayout()), service);
    }

    void ofOtherLayouts()
    {
        const Layout &goZero = layoutOf(RegistryId(Api::V3, u"go-zero"_s));
        const Service service{
            .name = u"web"_s, .hostname = u"a"_s, .port = 1, .protocol = u"HTTP/2"_s};
        QVERIFY(withCheckedAddress(service, goZero)); // it stores no protocol
        QVERIFY(!withCheckedAddress(service, layoutOf(RegistryId(Api::V3, u"kratos"_s))));
        QVERIFY(!withCheckedAddress(
            {.name = u"web"_s, .document = "{\"url\":\"http://b:1\"}", .hostname = u"a b"_s},
            goZero));
    }

    void warnsOfALostPort()
    {
        const Service service{.name = u"x"_s, .document = R"({"host":"127.0.0.5"})", .port = 8080};
        QVERIFY(joinWarnings(service, {}).join(u' ').contains(u"without the port 8080"));
        QCOMPARE(joinWarnings({.name = u"x"_s, .hostname = u"a"_s, .port = 8080}, {}),
                 QStringList());
    }

    void warnsOfAnOddUrl()
    {
        const Service withPath{.name = u"x"_s, .hostname = u"a/v1"_s, .port = 80};
        QVERIFY(joinWarnings(withPath, {}).join(u' ').contains(u"path in http://a/v1:80."));
        QVERIFY(joinWarnings({.name = u"x"_s, .document = R"({"url":"not a url"})"}, {})
                    .join(u' ')
                    .contains(u"unable to use"));
        QCOMPARE(joinWarnings({.name = u"x"_s, .document = R"({"url":"a:80"})"}, {}),
                 QStringList());
    }

    void ofScenarios_data()
    {
        QTest::addColumn<QByteArray>("fields");
        QTest::addColumn<QString>("reason");
        QTest::newRow("two ports")
            << R"("hostname":"127.9.2.1:8080","port":80)"_ba << u"port 8080"_s;
        QTest::newRow("path") << "\"hostname\":\"http://127.9.2.1/api\",\"port\":80"_ba
                              << u"no usable"_s;
        QTest::newRow("count") << R"("hostname":"a:65535","count":2)"_ba << u"exceed port"_s;
    }
    void ofScenarios()
    {
        QFETCH(const QByteArray, fields);
        QFETCH(const QString, reason);
        const QByteArray text = "{\"registrations\":[{\"name\":\"a\",\n" + fields + "}]}";
        QVERIFY(std::holds_alternative<Scenario>(Scenario::parse(text)));
        const auto parsed = Scenario::parse(text, {}, {}, Scenario::Purpose::Run);
        QVERIFY(std::holds_alternative<Scenario::Fault>(parsed));
        const QString message = std::get<Scenario::Fault>(parsed).message();
        QVERIFY2(message.startsWith(u"Line 2") && message.contains(reason), qPrintable(message));
    }

    void ofSpares_data()
    {
        QTest::addColumn<QString>("connection");
        QTest::addColumn<QString>("spares");
        const auto row = [](const char *connection, const char *spares) {
            QTest::newRow(connection)
                << QString::fromLatin1(connection) << QString::fromLatin1(spares);
        };
        row("a:1", "http://b:1 https://c:1");
        row("balancer:1", "http://a:1 http://b:1 https://c:1");
        row("a:1,b:1?tunnel=bastion", "https://c:1");
        row("127.0.0.1:9",
            "http://127.0.0.2:1 http://a:1 http://b:1 http://localhost:1 https://c:1");
        row("https://a:1", "https://c:1");
        for (const char *none :
             {"a:1?refresh=false", "a:1?refresh=true", "a:1?path=/etcd", "unix:///etcd.sock",
              "a:1?kubecontext=c&kubenamespace=n&kubetarget=svc/etcd"})
            row(none, "");
    }
    void ofSpares()
    {
        QFETCH(QString, connection);
        QFETCH(QString, spares);
        const auto member = [](const QString &id, const QStringList &urls, bool isLearner = false) {
            return Member{id, id, QUrl::fromStringList(urls), isLearner};
        };
        const QList<Member> members{
            member(u"a"_s, {u"http://a:1"_s, u"http://localhost:1"_s}),
            member(u"b"_s, {u"http://b:1"_s, u"http://0.0.0.0:1"_s, u"http://[::]:1"_s}),
            member(u"c"_s, {u"https://c:1"_s, u"http://127.0.0.2:1"_s}),
            member(u"d"_s, {u"https://d:1"_s}, true)};
        const ConnectionString text = *ConnectionString::parse(connection);
        QStringList found;
        if (Spares::areAllowed(text))
            found = QUrl::toStringList(Spares::candidatesAmong(members, text.endpoints).keys());
        found.sort();
        QCOMPARE(found.join(u' '), spares);
        QVERIFY(Spares::candidatesAmong(members.sliced(2), text.endpoints).isEmpty()); // one voter
    }

    void keepTheirStoredNames()
    {
        const ConnectionString text = *ConnectionString::parse(u"a:1?refresh=false&proxy=none"_s);
        QVERIFY(text.namedHostsOnly && text.isDirect && !text.refresh && text.proxy.isEmpty());
        QCOMPARE(*ConnectionString::parse(text.toString()), text);
        QCOMPARE(asStored(text).toString(), ConnectionString::parse(u"a:1"_s)->toString());
    }
};

QTEST_GUILESS_MAIN(TestAddresses)

} // namespace AddressesTests

#include "tst_addresses.moc"
