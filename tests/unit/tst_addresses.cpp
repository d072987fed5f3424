// SPDX-License-Identifier: MIT
#include "cluster/spares.h"
#include "layout/nativelayout.h"
#include "layout/serviceaddress.h"
#include "model/session/storedname.h"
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
        for (const int port : {-1, 65536})
            row("a", port, "Invalid port");
        for (const char *document :
             {R"({"port":80800})", R"({"port":-1})", R"({"port":"http"})", R"({"port":1.5})"})
            row("a", 0, "Invalid port", document);
        for (const char *host : {"a:0", "a:", "a:65536", "a:http", "[::1]:x"})
            row(host, 0, "Invalid port");
        for (const char *host :
             {":80", "a b", "a..b", "10.0.0", "10.0.0.256", "8080", "[a]", "[::1", "a:1:2",
              "http://", "http://::1:80", "[127.0.0.5:8080]", "a,b", "a\n"})
            row(host, 0, "Invalid host");
        for (const char *host : {"http://a/api", "user:secret@a:1", "a/b", "a?x"})
            row(host, 0, "A host name can't");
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
        if (const Result<Service> checked = withCheckedAddress(service)) {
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
        QCOMPARE(*withCheckedAddress(service), service);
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
