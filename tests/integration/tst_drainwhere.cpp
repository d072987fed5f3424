// SPDX-License-Identifier: MIT
#include "cli.h"
#include "isolatedtest.h"
#include "leasekeeper.h"
#include "model/connections/profiles.h"
#include "rawkeys.h"
#include "testmain.h"
#include "waiting.h"

#include <QJsonDocument>
#include <QScopeGuard>

#include <fcntl.h>
#include <unistd.h>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace DrainWhereTests {

/// The commands drain and undrain with --where.
class TestDrainWhere : public IsolatedTest
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { QVERIFY2(m_etcd.start(), qPrintable(m_etcd.error())); }
    void cleanup();
    void drainsAndRestoresAHost();
    void namesWhatStaysInTraffic();
    void refusesALooseFilter_data();
    void refusesALooseFilter();
    void refusesOtherHosts();
    void refusesAMisreadExclusion();
    void followsASecondEndpoint();
    void narrowsOneService();
    void warnsOfMinimums();
    void asksAgainInProduction();
    void failsWithoutAccess();
    void undrainsOnlyWhatItKnows();
    void noticesAnEndedDrain();
    void failsForTheLastKratosInstance();

private:
    QStringList arguments(const QString &line) const
    {
        const QString hosts = m_etcd.connectionString(m_options).section("://"_L1, -1);
        return QStringList{u"-e"_s, m_login + hosts} + QProcess::splitCommand(line);
    }
    int run(const QString &line)
    {
        Cli cli(arguments(line));
        m_output = cli.run().output;
        m_error = cli.error;
        return cli.status();
    }
    /// "name=result" for each object of the JSON output, sorted.
    QString results() const
    {
        QStringList all;
        for (const QJsonArray steps = QJsonDocument::fromJson(m_output).array();
             const auto &each : steps)
            all += each["name"_L1].toString() + u'=' + each["result"_L1].toString();
        all.sort();
        return all.join(u' ');
    }
    static QJsonObject allKeys() { return {{u"key"_s, u"AA=="_s}, {u"range_end"_s, u"AA=="_s}}; }
    /// All v3 keys with their values and leases.
    QJsonArray everything()
    {
        QJsonArray all;
        const QJsonArray keys =
            m_etcd.post(u"/v3/kv/range"_s, allKeys()).json().value(u"kvs").toArray();
        for (const auto &each : keys)
            all += QJsonArray{each["key"_L1], each["value"_L1], each["lease"_L1]};
        return all;
    }
    bool putKratos(const QByteArray &name, const QByteArray &host)
    {
        QByteArray document =
            "{'id':'" + host + "','name':'" + name + "','endpoints':['grpc://" + host + ":9']}";
        return RawKeys::put(m_etcd, "/microservices/" + name + '/' + host,
                            document.replace('\'', '"'));
    }
    bool isDrained(const QByteArray &name, const QByteArray &host)
    {
        return RawKeys::get(m_etcd, "/microservices/" + name + '/' + host)
            .value_or(QByteArray())
            .contains(R"("endpoints":[])");
    }

    EtcdCluster m_etcd;
    QString m_login;
    QString m_options = u"?api=v3"_s;
    QByteArray m_output;
    QByteArray m_error;
};

void TestDrainWhere::cleanup()
{
    if (!std::exchange(m_login, {}).isEmpty())
        QVERIFY(m_etcd.setAuthEnabled(false));
    m_options = u"?api=v3"_s;
    QCOMPARE(m_etcd.post(u"/v3/kv/deleterange"_s, allKeys()).status, 200);
    // A deleted key whose lease lives on looks like another machine's drain.
    const QJsonArray leases =
        m_etcd.post(u"/v3/lease/leases"_s, {}).json().value(u"leases").toArray();
    for (const auto &each : leases)
        QCOMPARE(m_etcd.post(u"/v3/lease/revoke"_s, each.toObject()).status, 200);
}

/// These layouts drain by removing the address, by deleting the key, by a field and by another key.
void TestDrainWhere::drainsAndRestoresAHost()
{
    const qint64 lease = RawKeys::grant(m_etcd, 900);
    LeaseKeeper owner(m_etcd.endpoints(), {}, {}, {});
    owner.keep(lease, std::chrono::seconds(1));
    QVERIFY(putKratos("cart", "127.0.4.1") && putKratos("cart", "127.0.4.10"));
    QVERIFY(RawKeys::put(m_etcd, "/micro/registry/mail/a",
                         R"({"name":"mail","nodes":[{"id":"a","address":"127.0.4.1:8"}]})", lease));
    QVERIFY(RawKeys::put(m_etcd, "/rpcx_test/pay/tcp@127.0.4.1:7", "group=a"));
    QVERIFY(RawKeys::put(m_etcd, "traefik/http/services/web/loadbalancer/servers/0/url",
                         "http://127.0.4.1:6"));
    const QJsonArray before = everything();
    const auto all = [](const char *result) {
        return u"cart=%1 mail=%1 pay=%1 web=%1"_s.arg(QLatin1StringView(result));
    };

    QVERIFY2(run(u"drain --where host=127.0.4.1 --dry-run --json"_s) == 0, m_error);
    QCOMPARE(results(), all("planned"));
    QVERIFY2(m_error.contains("Kratos / cart: 2 -> 1 in traffic"), m_error);
    QVERIFY2(m_error.contains("last instance of rpcx / pay"), m_error);
    QCOMPARE(everything(), before);

    QVERIFY2(run(u"drain --where host=127.0.4.1 --yes --json"_s) == 0, m_error);
    QCOMPARE(results(), all("done"));
    QVERIFY(isDrained("cart", "127.0.4.1") && !isDrained("cart", "127.0.4.10"));
    QVERIFY(!RawKeys::get(m_etcd, "/micro/registry/mail/a"));
    QVERIFY2(run(u"drain --where host=127.0.4.1 --layout all --yes --json"_s) == 0, m_error);
    QCOMPARE(results(), all("unchanged"));

    QVERIFY2(run(u"undrain --where host=127.0.4.1 --yes --json"_s) == 0, m_error);
    QCOMPARE(results(), all("done"));
    QCOMPARE(everything(), before);
    QVERIFY2(run(u"undrain --where host=127.0.4.1 --yes --json"_s) == 0, m_error);
    QCOMPARE(m_output.trimmed(), "[]"_ba);

    for (const QString &command : {u"drain"_s, u"undrain"_s}) {
        QCOMPARE(run(command + u" --where host=127.0.4.2 --yes --json"_s), 1);
        QCOMPARE(m_output.trimmed(), "[]"_ba);
        QVERIFY2(m_error.contains("No instance matches"), m_error);
    }
}

void TestDrainWhere::namesWhatStaysInTraffic()
{
    QCOMPARE(run(u"join npm -h 127.0.4.1 -p 5 --write-only --no-ttl"_s), 0);
    QVERIFY(RawKeys::put(m_etcd, "zero.rpc/7587", "127.0.4.1:4", RawKeys::grant(m_etcd, 900)));
    QVERIFY(putKratos("cart", "127.0.4.1") && putKratos("cart", "127.0.4.2"));
    const QJsonArray before = everything();
    QCOMPARE(run(u"drain --where host=127.0.4.1 --dry-run"_s), 3);
    QCOMPARE(everything(), before);

    QCOMPARE(run(u"drain --where host=127.0.4.1 --yes --json"_s), 3);
    QCOMPARE(results(), u"cart=done npm=refused zero.rpc=refused"_s);
    for (const char *part :
         {"Drained 1 of 3 instances.", "2 instances stay in traffic.", "npm  http://127.0.4.1:5",
          "Native instances can't be drained", "127.0.4.1:4", "go-zero can't be drained"})
        QVERIFY2(m_error.contains(part), m_error);
    QCOMPARE(run(u"drain --where host=127.0.4.1 --yes"_s), 3);
    QCOMPARE(run(u"drain --where host=127.0.4.1 --layout kratos --yes"_s), 0);
    QCOMPARE(run(u"drain npm --yes"_s), 2); // as released

    QVERIFY2(run(u"undrain --where host=127.0.4.1 --yes --json"_s) == 0, m_error);
    QCOMPARE(results(), u"cart=done"_s);
    QCOMPARE(everything(), before);
}

void TestDrainWhere::refusesALooseFilter_data()
{
    QTest::addColumn<QString>("message");
    const auto rows = [](const QString &message, std::initializer_list<const char *> lines) {
        for (const char *line : lines)
            QTest::newRow(line) << message;
    };
    rows(u"drain needs NAME. See"_s, {"--url 127.0.4.1:9"});
    rows(u"needs NAME, or an exact host"_s,
         {"--where host:127.0.4.1", "--where hots!=x", "--where host!=x", "--where !host=x",
          "--where host=/127/", "--where host=a,b", "--where 127.0.4.1", "--where myhost=a"});
    rows(u"without a value"_s, {"--where host=", R"(--where "host= port=9")",
                                R"(cart --where "host= port=9")", "cart --where !"});
    rows(u"not a wildcard"_s, {"--where host=127.0.4.*"});
    rows(u"For alternatives"_s, {R"(--where "host=127.0.4.1 OR cart")", "--where host=a|b"});
    rows(u"needs one layout"_s, {"cart --layout all"});
}

void TestDrainWhere::refusesALooseFilter()
{
    QFETCH(QString, message);
    QVERIFY(putKratos("cart", "127.0.4.1"));
    for (const QString &command : {u"drain --yes "_s, u"undrain --yes "_s}) {
        QCOMPARE(run(command + QLatin1StringView(QTest::currentDataTag())), 2);
        QVERIFY2(m_error.contains(message.toUtf8()), m_error);
    }
    QVERIFY(!isDrained("cart", "127.0.4.1"));
}

/// To a filter, host=web means web-2 too.
void TestDrainWhere::refusesOtherHosts()
{
    QVERIFY(putKratos("cart", "web") && putKratos("cart", "web-2"));
    QVERIFY(putKratos("cart", "127.0.4.1"));
    const QJsonArray before = everything();
    for (const QString &filter : {u"host=web"_s, u"host=127.0.4"_s, uR"("!/ host=web /")"_s}) {
        QCOMPARE(run(u"drain --yes --where "_s + filter), 2);
        QVERIFY2(m_error.contains("also matches"), m_error);
    }
    QCOMPARE(everything(), before);
    QVERIFY2(run(uR"(drain --yes --where host:"""WEB""")"_s) == 0, m_error);
    QVERIFY(isDrained("cart", "web") && !isDrained("cart", "web-2"));
    QVERIFY2(run(u"drain --yes --where host=127.0.4.1:9"_s) == 0, m_error);
    QVERIFY(isDrained("cart", "127.0.4.1"));
}

void TestDrainWhere::refusesAMisreadExclusion()
{
    QVERIFY(putKratos("cart", "127.0.4.1") && putKratos("cart", "127.0.4.2"));
    QVERIFY(putKratos("pay", "127.0.4.1") && putKratos("pay", "127.0.4.2"));
    const QJsonArray before = everything();
    for (const char *line : {"drain --where host=127.0.4.1 --where servce!=pay",
                             "drain --where host=127.0.4.1 --where service!=pay,cart",
                             "drain pay --where host!=127.0.4.1,127.0.4.2",
                             "undrain --where host=127.0.4.1 --where nmae!=pay"}) {
        QVERIFY2(run(QLatin1StringView(line) + u" --yes"_s) == 2, line);
        QVERIFY2(m_error.contains("Nothing was changed"), m_error);
    }
    QCOMPARE(everything(), before);
    QVERIFY2(run(u"drain cart --where host=127.0.4.1 --where preview!=true --yes"_s) == 0, m_error);
    QVERIFY2(m_error.contains("No instance has the field preview."), m_error);
    QVERIFY(isDrained("cart", "127.0.4.1"));
}

void TestDrainWhere::followsASecondEndpoint()
{
    QVERIFY(putKratos("cart", "[fd00::1:2]") && putKratos("cart", "[fd00::10]"));
    QByteArray both =
        "{'id':'a','name':'cart','endpoints':['grpc://127.0.4.1:9','grpc://[fd00::1]:9']}";
    QVERIFY(RawKeys::put(m_etcd, "/microservices/cart/a", both.replace('\'', '"')));
    const QJsonArray before = everything();
    QVERIFY2(run(u"drain --where host=fd00::1 --yes --json"_s) == 0, m_error);
    QCOMPARE(results(), u"cart=done"_s);
    QVERIFY(isDrained("cart", "a"));
    QVERIFY2(run(u"undrain --where host=[fd00:0::1] --where endpoints:grpc --yes"_s) == 0, m_error);
    QCOMPARE(everything(), before);
}

void TestDrainWhere::narrowsOneService()
{
    QVERIFY(putKratos("cart", "127.0.4.1") && putKratos("cart", "127.0.4.10"));
    QVERIFY(putKratos("cart", "127.0.5.1") && putKratos("mail", "127.0.4.1"));
    QVERIFY2(run(u"drain cart --where host:127.0.4. --yes --json"_s) == 0, m_error);
    QCOMPARE(results(), u"cart=done cart=done"_s);
    QVERIFY(!isDrained("cart", "127.0.5.1") && !isDrained("mail", "127.0.4.1"));
    QVERIFY2(run(u"undrain cart --where state=drained --where id=127.0.4.10 --yes"_s) == 0,
             m_error);
    QVERIFY(isDrained("cart", "127.0.4.1") && !isDrained("cart", "127.0.4.10"));
}

void TestDrainWhere::warnsOfMinimums()
{
    QVERIFY(putKratos("cart", "127.0.4.1") && putKratos("cart", "127.0.4.2"));
    QVERIFY2(run(u"expect cart --min 2"_s) == 0, m_error);
    QCOMPARE(run(u"drain --where host=127.0.4.1 --dry-run"_s), 0);
    QVERIFY2(m_error.contains("below its minimum of 2"), m_error);
}

/// The other instance goes while the prompt is open.
void TestDrainWhere::asksAgainInProduction()
{
    QVERIFY(putKratos("cart", "127.0.4.1") && putKratos("cart", "127.0.4.2"));
    QCOMPARE(run(u"drain --where host=127.0.4.1"_s), 2); // nobody can confirm
    QCOMPARE(Profiles().save({.name = u"prod"_s,
                              .environment = Environment::Production,
                              .connection = m_etcd.connectionString(m_options)}),
             QString());
    const int terminal = posix_openpt(O_RDWR | O_NOCTTY);
    QVERIFY(terminal >= 0 && grantpt(terminal) == 0 && unlockpt(terminal) == 0);
    const auto closeTerminal = qScopeGuard([terminal] { ::close(terminal); });
    const auto start = [terminal](Cli &cli) {
        cli.setStandardInputFile(QString::fromLocal8Bit(ptsname(terminal)));
        cli.start();
    };
    const QStringList line = u"--profile prod drain --where host=127.0.4.1"_s.split(u' ');

    Cli declined(line);
    start(declined);
    QTRY_VERIFY2(declined.errorSoFar().contains("[y/N]"), declined.errorSoFar());
    QVERIFY(m_etcd.remove(Api::V3, u"/microservices/cart/127.0.4.2"_s));
    QCOMPARE(::write(terminal, "y\n", 2), 2);
    QTRY_VERIFY2(declined.errorSoFar().contains(R"(Type "cart")"), declined.errorSoFar());
    QCOMPARE(::write(terminal, "y\n", 2), 2);
    QCOMPARE(declined.end().status(), 1);
    QVERIFY2(declined.error.contains("last instance"), declined.error);
    QVERIFY(!isDrained("cart", "127.0.4.1"));

    Cli confirmed(line);
    start(confirmed);
    QCOMPARE(::write(terminal, "cart\n", 5), 5);
    QCOMPARE(confirmed.end().status(), 3); // clients keep calling the last instance
    QVERIFY(isDrained("cart", "127.0.4.1"));
}

void TestDrainWhere::failsWithoutAccess()
{
    using Access = EtcdCluster::Access;
    const QString drain = u"drain --where host=127.0.4.1 --yes --json"_s;
    QVERIFY(putKratos("cart", "127.0.4.1") && putKratos("cart", "127.0.4.2"));
    QVERIFY(RawKeys::put(m_etcd, "/rpcx_test/pay/tcp@127.0.4.1:7", "group=a"));
    m_options = u"?api=v3&readonly=true"_s;
    QCOMPARE(run(drain), 3);

    m_options = u"?api=v3&deadline=60000"_s;
    QVERIFY(m_etcd.enableAuth(Api::V3, u"operator"_s, u"secret"_s, true));
    m_login = u"operator:secret@"_s;
    QVERIFY(m_etcd.permit(Access::Read, u"/microservices/"_s));
    QCOMPARE(run(drain + u" --layout kratos"_s), 3);
    QCOMPARE(results(), u"cart=failed"_s);
    QVERIFY2(m_error.contains("1 instance stays in traffic."), m_error);
    QVERIFY(!isDrained("cart", "127.0.4.1"));

    QVERIFY(m_etcd.permit(Access::ReadWrite, u"/microservices/"_s));
    QCOMPARE(run(drain), 3); // pay is hidden from this user
    QCOMPARE(results(), u"cart=done"_s);
    QVERIFY2(m_error.contains("could not be read"), m_error);
    QVERIFY2(run(drain + u" --layout kratos"_s) == 0, m_error);
}

void TestDrainWhere::undrainsOnlyWhatItKnows()
{
    QVERIFY(putKratos("cart", "127.0.4.1") && putKratos("cart", "127.0.4.10"));
    QCOMPARE(run(u"drain --where host=127.0.4.1 --yes"_s), 0);
    QCOMPARE(run(u"join npm -h 127.0.4.1 -p 5 --write-only --no-ttl"_s), 0);
    QVERIFY(RawKeys::compact(m_etcd));
    init(); // another machine
    QCOMPARE(run(u"undrain --where host=127.0.4.1 --yes"_s), 3);
    QVERIFY2(m_error.contains("of kratos/cart may match too"), m_error);
    QCOMPARE(run(u"undrain cart --where state=drained --yes --json"_s), 3);
    QCOMPARE(results(), u"cart=refused"_s);
}

/// In v2, an owner writes its whole value with each heartbeat.
void TestDrainWhere::noticesAnEndedDrain()
{
    if (!m_etcd.servesV2())
        QSKIP("This etcd has no v2 API");
    const QString key = u"skydns/test/dns/x1"_s;
    const QByteArray value = R"({"host":"127.0.4.1","port":9})";
    m_options = u"?api=v2"_s;
    QVERIFY(m_etcd.put(Api::V2, key, value, 900));
    QCOMPARE(run(u"join npm -h 127.0.4.1 -p 5 --write-only --no-ttl"_s), 0);
    Cli cli(arguments(u"drain --where host=127.0.4.1 --yes --json"_s));
    cli.start();
    QTRY_VERIFY2(m_etcd.get(Api::V2, key) != value, cli.errorSoFar());
    QVERIFY(m_etcd.put(Api::V2, key, value, 900));
    QCOMPARE(cli.end().status(), 3);
    m_output = cli.output;
    QCOMPARE(results(), u"dns.test=conflict npm=refused"_s);
    QVERIFY2(cli.error.contains("2 instances stay in traffic."), cli.error);
}

void TestDrainWhere::failsForTheLastKratosInstance()
{
    QVERIFY(putKratos("cart", "127.0.4.1"));
    for (const char *options : {"--dry-run", "--yes", "--yes"}) {
        QCOMPARE(run("drain --where host=127.0.4.1 "_L1 + QLatin1StringView(options)), 3);
        QVERIFY2(m_error.contains("keep calling the last instances of kratos/cart"), m_error);
    }
    QVERIFY(isDrained("cart", "127.0.4.1") && putKratos("cart", "127.0.4.10"));
    QVERIFY2(run(u"drain --where host=127.0.4.1 --yes"_s) == 0, m_error);
}

QTEST_GUILESS_MAIN(TestDrainWhere)

} // namespace DrainWhereTests

#include "tst_drainwhere.moc"
