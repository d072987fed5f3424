// SPDX-License-Identifier: MIT
#include "base/connectionstring.h"
#include "base/pastedconnection.h"
#include "base/readonlyspelling.h"
#include "seededrandom.h"
#include "testmain.h"

#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace PastedConnectionTests {

static QString passwordOf(const ConnectionString &connection)
{
    return connection.credentials
               ? *connection.credentials->ask(Credentials::Secret::Password).result()
               : QString();
}

class TestPastedConnection : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void accepts_data();
    void accepts();
    void refuses_data();
    void refuses();
    void everySyntaxMeansTheSame();
    void anyTextIsStableOrExplained();
};

void TestPastedConnection::accepts_data()
{
    QTest::addColumn<QString>("text");
    QTest::addColumn<QString>("meant");
    QTest::addColumn<QString>("warning");
    const auto rows = [](const char *meant, std::initializer_list<const char *> texts,
                         const char *warning = "") {
        for (const char *text : texts)
            QTest::newRow(text) << QString::fromUtf8(text) << QString::fromUtf8(meant)
                                << QString::fromUtf8(warning);
    };
    rows("a:1,b:2",
         {R"("a:1,b:2")",
          "'http://a:1,http://b:2'",
          "“a:1,b:2”",
          "`a:1,b:2`",
          "\ufeffa:1,b:2\r\n",
          "a:1 b:2",
          "a:1;b:2;",
          "a:1\nb:2",
          "http://a:1/ http://b:2/",
          R"("a:1 b:2")",
          R"("a:1", "b:2")",
          "[a:1, b:2]",
          "[a:1,b:2]",
          R"(["http://a:1","http://b:2"])",
          R"(Endpoints: []string{"a:1", "b:2"},)",
          R"(clientv3.Config{Endpoints: []string{"a:1", "b:2"}})",
          "- a:1\n- b:2",
          "--endpoints=a:1,b:2",
          "--endpoints a:1,b:2",
          "--endpoints=[a:1,b:2]",
          R"(["--endpoints", "a:1,b:2"])",
          R"(- "--endpoints=a:1,b:2")",
          "$ sudo etcdctl --endpoints='a:1,b:2' get / ",
          "docker exec -u root etcd /usr/bin/etcdctl \\\n  --endpoints a:1,b:2 member list",
          "ETCDCTL_ENDPOINTS=a:1,b:2",
          R"(Environment="ETCDCTL_ENDPOINTS=a:1,b:2")",
          "# prod\r\nexport ETCDCTL_ENDPOINTS=\"a:1,b:2\"\r\n",
          "$env:ETCDCTL_ENDPOINTS = 'a:1,b:2'",
          R"(ETCD_HOSTS='["a:1","b:2"]')",
          "MICRO_REGISTRY_ADDRESS=a:1,b:2",
          "etcd:\n  endpoints:\n    - a:1 # first\n    - \"b:2\"\n",
          "Etcd: Hosts: - a:1 - b:2",
          "[etcd]\nendpoints = [\"a:1\", \"b:2\"]",
          R"({"etcd":{"endpoints":["a:1","b:2"]}})",
          "etcd://a:1,b:2",
          "ETCD://a:1, etcd://b:2/",
          "etcd3://a:1?backup=b:2",
          "dubbo.registry.address=etcd3://a:1?backup=b:2"});
    rows("[::1]:1,[::2]:2",
         {"[[::1]:1, [::2]:2]", "--endpoints [::1]:1,[::2]:2", "[::1]:1 [::2]:2"});
    rows("a:1?api=v3", {"a:1?api=V3", "a:1?api=3", "ETCDCTL_API=3 etcdctl --endpoints a:1"});
    rows("a:1?timeout=5000&deadline=60000&ttl=30&heartbeat=0.5",
         {"a:1?timeout=5s&deadline=1m&ttl=30s&heartbeat=500ms"});
    rows("https://a:1", {"etcds://a:1", "host: a\nport: 1\nprotocol: https"});
    rows("srv://example.com", {"--discovery-srv example.com"});
    rows("a:1?deadline=9000", {"--endpoints a:1 --command-timeout=9s"});
    rows("u@a:1/my%20shop?ttl=3",
         {"ETCD_REGISTRY='u@a:1/my shop?ttl=3'", R"("u@a:1/my shop?ttl=3")"});
    rows("https://u:p%40%2F%20%23@a:1?ca=~/c%20a&cert=c&key=k",
         {"--endpoints=a:1 --cacert '~/c a' --cert=c --key k --user u:'p@/ #'",
          "a:1 --user u --password 'p@/ #' --ca-file=\"~/c a\" --cert-file c --key-file k",
          "ETCDCTL_ENDPOINTS=a:1\nETCDCTL_CACERT=\"~/c a\"\nETCDCTL_CERT=c\nETCDCTL_KEY=k\n"
          "ETCDCTL_USER=u\nETCDCTL_PASSWORD='p@/ #'",
          "Environment=ETCDCTL_ENDPOINTS=a:1 \"ETCDCTL_CACERT=~/c a\" ETCDCTL_CERT=c\n"
          "Environment=\"ETCDCTL_KEY=k\" \"ETCDCTL_USER=u\" 'ETCDCTL_PASSWORD=p@/ #'",
          "etcd3:\n hosts: a:1\n cacert: '~/c a'\n cert: c\n key: k\n username: u\n"
          " password: \"p@/ #\""});
    rows("a:1?readonly", {"a:1 --read-only", "ETCD_ENDPOINTS=a:1\nETCD_READONLY=true",
                          "etcdctl --endpoints a:1 readonly"});
    rows("a:1", {"Etcd:\n  Hosts:\n  - a:1\n  Key: user.rpc"}, "ignored: Key.");
    rows("https://a:1", {"--endpoints https://a:1 --insecure-skip-tls-verify"}, "skip-tls-verify");
    rows("a:1", {"DB_HOST=db\nUSER=joe\nPASSWORD=hunter\nETCD_ENDPOINTS=a:1"},
         "DB_HOST, USER, PASSWORD");
    rows("a:1", {"ETCD_LISTEN_CLIENT_URLS=http://0.0.0.0:1\nETCD_ADVERTISE_CLIENT_URLS=http://a:1"},
         "LISTEN");
    rows("a:1",
         {"cli, err := clientv3.New(clientv3.Config{\n\tEndpoints:   []string{\"a:1\"},\n"
          "\tDialTimeout: 5 * time.Second,\n})"},
         "ignored: DialTimeout.");
    rows("u:p@a:1",
         {R"(clientv3.Config{Endpoints: []string{"a:1"}, Username: "u", Password: `p`})"});
    rows("a:1/user.rpc", {"etcd://a:1/user.rpc"}, "used as a namespace");
}

void TestPastedConnection::accepts()
{
    QFETCH(QString, text);
    QFETCH(QString, meant);
    QFETCH(QString, warning);
    const auto parsed = ConnectionString::parse(text);
    QVERIFY2(parsed, parsed ? "" : qPrintable(parsed.error().detail));
    const ConnectionString expected = ConnectionString::parse(meant).value();
    QCOMPARE(parsed->toString(), expected.toString());
    QCOMPARE(passwordOf(*parsed), passwordOf(expected));
    const QString warnings = parsed->warnings.join(u' ');
    QVERIFY2(warnings.isEmpty() == warning.isEmpty() && warnings.contains(warning)
                 && !warnings.contains("hunter"_L1),
             qPrintable(warnings));
}

void TestPastedConnection::refuses_data()
{
    QTest::addColumn<QString>("text");
    QTest::addColumn<QString>("words");
    const auto row = [](const char *text, const char *words) {
        QTest::newRow(text) << QString::fromUtf8(text) << QString::fromUtf8(words);
    };
    row("--endpoints a:1 --user 'u:hunter", "closing quote");
    row("--user u:hunter", "names no hosts");
    row("--endpoints=$ENDPOINTS", "--endpoints contains a variable");
    row("--endpoints a:1 --user \"u:$hunter\"", "--user contains a variable");
    row("hosts: ${ETCD}", "hosts contains a variable");
    row("clientv3.Config{Endpoints: endpoints}", "Endpoints contains a variable");
    row(R"(clientv3.Config{Endpoints: []string{"a:1"}, Username: "u", Password: hunter})",
        "Password contains a variable");
    row("ETCDCTL_ENDPOINTS=a:1\nETCD_HOSTS=b:2", "ETCD_HOSTS contradicts");
    row("--endpoints a:1 --discovery-srv b", "both hosts and a discovery domain");
    row("hosts: a:1\nuser: u\npassword: my hunter", "after the value of password");
    row("etcd:\n hosts: a:1\nredis:\n user: u\n password: hunter", "section redis");
    row("[etcd]\nhosts = 'a:1'\n[redis]\npassword = 'hunter'", "section redis");
    row("hosts: a:1\ntls: true", "tls is not supported");
    row("--endpoints http://a:1 --cacert c", "ca needs https");
    row("--endpoints a:1 --readonly=maybe", "true or false");
    row(R"(["http://a:1", "https://b:2"])", "the same protocol");
    row("a:1?ttl=9000000001", "ttl must be at most 1000000000 seconds");
    row("a:1?ttl=1:30", "ttl is ambiguous");
    QTest::newRow("too long") << QString(maxConnectionLength + 1, u'a') << u"limit of 16384"_s;
}

void TestPastedConnection::refuses()
{
    QFETCH(QString, text);
    QFETCH(QString, words);
    const auto parsed = ConnectionString::parse(text);
    QVERIFY2(!parsed, parsed ? qPrintable(parsed->toString()) : "");
    const QString message = parsed.error().message();
    QVERIFY2(message.contains(words) && !message.contains("hunter"_L1), qPrintable(message));
}

void TestPastedConnection::everySyntaxMeansTheSame()
{
    const QString alphabet = u"ab1 :@/?,&%#=$\"\\-[]{};ä"_s;
    const QStringList syntaxes{
        u"etcdctl --endpoints='%1' --user '%2' --password '%3' --cacert='%4' get x"_s,
        u"export ETCDCTL_ENDPOINTS=%1\r\nETCDCTL_USER='%2'\r\nETCDCTL_PASSWORD='%3'\r\n"
        "ETCDCTL_CACERT='%4'"_s,
        u"etcd:\n  endpoints: [%1]\n  username: '%2'\n  password: '%3'\n  caFile: '%4'\n"_s};
    QRandomGenerator random = seededRandom();
    const auto word = [&] {
        QString text;
        for (int i = random.bounded(1, 8); i > 0; --i)
            text += alphabet[random.bounded(alphabet.size())];
        return text;
    };
    for (int round = 0; round < 500; ++round) {
        QStringList hosts;
        for (int i = random.bounded(1, 4); i > 0; --i) {
            hosts += QStringList{u"etcd-%1.shop:%2"_s, u"10.0.0.%1:%2"_s, u"[fe80::%1]:%2"_s}
                         .at(random.bounded(3))
                         .arg(i)
                         .arg(random.bounded(1, 65536));
        }
        const QString user = word(), password = word(), ca = word();
        for (const QString &syntax : syntaxes) {
            const QString text = syntax.arg(hosts.join(u','), user, password, ca);
            const auto parsed = ConnectionString::parse(text);
            QVERIFY2(parsed, qPrintable(text + (parsed ? QString() : parsed.error().detail)));
            QVERIFY2(parsed->endpoints
                             == ConnectionString::parse("https://"_L1 + hosts.join(u','))->endpoints
                         && parsed->user == user && passwordOf(*parsed) == password
                         && parsed->caFile == ca && parsed->warnings.isEmpty(),
                     qPrintable(text));
        }
    }
}

void TestPastedConnection::anyTextIsStableOrExplained()
{
    const QStringList pieces =
        u"a|b:2|[::1]| | |\n|,|;|:|/|?|&|=|@|\"|'|[|]|{|}|-|#|\\|%41|$|http://|https://|etcd://|"
        "--endpoints|--user|hosts:|password:|ETCD_HOSTS=|etcdctl|ca=|ttl=|30s|readonly"_s.split(
            u'|');
    QRandomGenerator random = seededRandom();
    for (int round = 0; round < 10000; ++round) {
        QString text;
        for (int i = random.bounded(1, 9); i > 0; --i)
            text += pieces[random.bounded(pieces.size())];
        const auto parsed = ConnectionString::parse(text);
        if (!parsed) {
            QVERIFY2(parsed.error().message().endsWith(u'.'), qPrintable(text));
            continue;
        }
        const auto again = ConnectionString::parse(parsed->toString());
        // Without its protocol, a further host that is named like readonly looks like the option:
        // that fails closed, and changes nothing else.
        ConnectionString expected = *parsed;
        if (again && again->readOnly) {
            expected.readOnly |= std::ranges::any_of(parsed->endpoints.mid(1), [](const QUrl &url) {
                return resemblesReadOnly(url.host());
            });
        }
        QVERIFY2(again && again->toString() == expected.toString() && !again->credentials,
                 qPrintable(text));
    }
}

QTEST_GUILESS_MAIN(TestPastedConnection)

} // namespace PastedConnectionTests

#include "tst_pastedconnection.moc"
