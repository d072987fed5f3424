// SPDX-License-Identifier: MIT
#include "apitest.h"
#include "doctor/connectiontest.h"
#include "etcdcluster.h"
#include "fakeserver.h"
#include "hanglimit.h"
#include "testmain.h"

#include <QFile>
#include <QProcess>
#include <QSignalSpy>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace MisconfiguredTests {

using Step = ConnectionTest::Step;

/// Ways to get a connection wrong: the test of it ends at the right step, and its message names the
/// cause and what to do.
class TestMisconfigured : public ApiTest
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void isExplained_data();
    void isExplained();
    void works_data();
    void works();
    void endsWhereItIsTold();

private:
    struct Run
    {
        QList<Step> steps;
        std::optional<Error> error;
    };
    static Run run(const ConnectionString &connection, Step last = Step::Write);

    EtcdCluster m_plain, m_logins, m_hung;
    EtcdCluster m_tls{{.tls = true}}, m_withoutV2{{.v2 = false}};
    FakeServer m_web, m_peer;
};

void TestMisconfigured::initTestCase()
{
    for (EtcdCluster *cluster : {&m_plain, &m_tls, &m_logins, &m_withoutV2, &m_hung})
        QVERIFY2(cluster->start(), qPrintable(cluster->error()));
    QVERIFY(m_logins.enableAuth(Api::V3, u"viewer"_s, u"x"_s, true));
    m_hung.suspend(0);
    m_web.on("/", FakeServer::reply(404, "<html>Not found</html>", "text/html",
                                    "Server: nginx/1.22.1\r\n"));
    m_peer.on("/version", FakeServer::reply(200, R"({"etcdserver":"3.4.23"})"));
    m_peer.on("/members", FakeServer::reply(200, R"([{"id":7,"name":"n","clientURLs":[]}])"));

    Certificates &certificates = m_tls.certificates();
    const auto now = QDateTime::currentDateTimeUtc();
    QVERIFY2(certificates.date(u"old"_s, now.addYears(-2), now.addDays(-1))
                 && certificates.date(u"early"_s, now.addDays(1), now.addYears(1))
                 && certificates.sign(u"for-servers"_s, u"extendedKeyUsage=serverAuth"_s),
             qPrintable(certificates.error()));
    QProcess openssl;
    openssl.start(u"openssl"_s,
                  {u"pkcs8"_s, u"-topk8"_s, u"-in"_s, certificates.path(u"client.key"_s),
                   u"-passout"_s, u"pass:x"_s, u"-out"_s, certificates.path(u"locked.key"_s)});
    QVERIFY(openssl.waitForFinished() && openssl.exitCode() == 0);
}

TestMisconfigured::Run TestMisconfigured::run(const ConnectionString &connection, Step last)
{
    Run run;
    ConnectionTest test(connection);
    connect(&test, &ConnectionTest::stepped, &test, [&run](const ConnectionTest::Outcome &outcome) {
        run.steps.append(outcome.step);
        run.error = outcome.error;
    });
    QSignalSpy finished(&test, &ConnectionTest::finished);
    test.start(last);
    if (!finished.wait(hangLimit))
        qWarning("the test does not end");
    return run;
}

void TestMisconfigured::isExplained_data()
{
    QTest::addColumn<ConnectionString>("connection");
    QTest::addColumn<Step>("step");
    QTest::addColumn<QStringList>("words");
    const auto row = [](const char *tag, const ConnectionString &connection, Step step,
                        const QStringList &words) {
        QTest::newRow(tag) << connection << step << words;
    };
    const auto parsed = [](const QString &text) { return ConnectionString::parse(text).value(); };
    const auto plain = [&](const QString &suffix) {
        return parsed(m_plain.connectionString(suffix));
    };
    row("nobody listens", parsed(u"http://127.0.0.1:1"_s), Step::Port,
        {u"127.0.0.1:1"_s, u"refused"_s, u"Check the address and port"_s});
    row("the proxy is down", plain(u"?proxy=socks5://127.0.0.1:1"_s), Step::Port,
        {u"roxy"_s, u"Check"_s});
    row("no tunnel", plain(u"?tunnel=nobody@127.0.0.1:1"_s), Step::Port,
        {u"nobody@127.0.0.1:1"_s, u"ssh: "_s});
    row("a web server", parsed(m_web.url().toString()), Step::Api,
        {u"nginx"_s, u"Check that the address is an etcd client URL"_s});
    row("a peer port", parsed(m_peer.url().toString()), Step::Api, {u"peer port"_s, u"2379"_s});
    row("v2 is off", parsed(m_withoutV2.connectionString(u"?api=v2"_s)), Step::Api,
        {u"does not serve this API"_s, u"api=auto"_s});
    row("a node that hangs", parsed(m_hung.connectionString()), Step::Api,
        {u"Timed out"_s, u"Check the node"_s});
    row("https where http is spoken",
        parsed(m_plain.connectionString().replace(u"http:"_s, u"https:"_s)), Step::Tls,
        {u"plain http"_s});
    row("http where https is spoken", parsed(u"http://"_s + m_tls.endpoints().first().authority()),
        Step::Api, {u"https"_s});

    const ConnectionString tls = parsed(m_tls.connectionString(u"?api=v3"_s));
    const auto withFiles = [&](const char *tag, const QString &ca, const QString &certificate,
                               const QString &key, const QStringList &words,
                               const QString &passphrase = {}) {
        ConnectionString changed = tls;
        const auto path = [&](const QString &file) {
            return file.isEmpty() ? file : m_tls.certificates().path(file);
        };
        changed.caFile = path(ca);
        changed.certFile = path(certificate);
        changed.keyFile = path(key);
        if (!passphrase.isEmpty())
            changed.credentials = std::make_shared<KnownSecrets>(QString(), passphrase);
        row(tag, changed, Step::Tls, words);
    };
    const QString ca = u"ca.pem"_s, client = u"client.pem"_s, key = u"client.key"_s;
    withFiles("no authority", {}, client, key, {u"certificate"_s, u"check the ca, cert and key"_s});
    withFiles("another authority", u"other-ca.pem"_s, client, key,
              {u"certificate"_s, u"check the ca, cert and key"_s});
    withFiles("the authority's file is missing", u"gone.pem"_s, client, key,
              {u"gone.pem"_s, u"No such file"_s});
    withFiles("a key as authority", key, client, key, {u"client.key"_s, u"no certificate"_s});
    withFiles("no client certificate", ca, {}, {}, {u"client certificate"_s});
    withFiles("a stranger's certificate", ca, u"stranger.pem"_s, u"stranger.key"_s,
              {u"client certificate"_s});
    withFiles("an expired certificate", ca, u"old.pem"_s, key, {u"old.pem"_s, u"expired on"_s});
    withFiles("a certificate of tomorrow", ca, u"early.pem"_s, key,
              {u"early.pem"_s, u"is not valid before"_s});
    withFiles("a certificate for servers", ca, u"for-servers.pem"_s, u"for-servers.key"_s,
              {u"is not a client certificate"_s});
    withFiles("the key of another one", ca, client, u"stranger.key"_s,
              {u"does not match the certificate"_s});
    withFiles("a locked key", ca, client, u"locked.key"_s, {u"locked.key is encrypted"_s});
    withFiles("a wrong passphrase", ca, client, u"locked.key"_s,
              {u"wrong passphrase for"_s, u"locked.key"_s}, u"y"_s);
    ConnectionString otherName = tls;
    otherName.serverName = u"elsewhere"_s;
    row("another server's name", otherName, Step::Tls, {u"host name"_s});

    const auto login = [&](const QString &user) {
        return parsed(m_logins.connectionString(u"?api=v3"_s).replace(u"://"_s, u"://"_s + user));
    };
    row("no login", login({}), Step::Read, {u"Authentication is required"_s, u"user:password@"_s});
    row("a wrong password", login(u"viewer:y@"_s), Step::Read,
        {u"Authentication failed"_s, u"Check the user name and password"_s});
    row("an unknown user", login(u"nobody:x@"_s), Step::Read, {u"Authentication failed"_s});
    row("no right to write", login(u"viewer:x@"_s), Step::Write,
        {u"Permission denied"_s, u"services/"_s});
}

void TestMisconfigured::isExplained()
{
    QFETCH(ConnectionString, connection);
    QFETCH(Step, step);
    QFETCH(QStringList, words);
    const Run run = this->run(connection);
    QVERIFY(run.error);
    const QString message = run.error->message();
    QVERIFY2(run.steps.last() == step,
             qPrintable(ConnectionTest::nameOf(run.steps.last()) + u": "_s + message));
    for (const QString &word : words)
        QVERIFY2(message.contains(word), qPrintable(word + u" is not in: "_s + message));
}

void TestMisconfigured::works_data()
{
    QTest::addColumn<QString>("connection");
    QTest::newRow("v2") << m_plain.connectionString(u"?api=v2"_s);
    QTest::newRow("v3") << m_plain.connectionString(u"?api=v3"_s);
    QTest::newRow("certificates") << m_tls.connectionString(u"?api=v3"_s);
}

void TestMisconfigured::works()
{
    QFETCH(QString, connection);
    const Run run = this->run(*ConnectionString::parse(connection));
    QVERIFY2(!run.error, qPrintable(run.error ? run.error->message() : QString()));
    QCOMPARE(run.steps.last(), Step::Write);
}

/// The start page needs no second listing of a registry that is large.
void TestMisconfigured::endsWhereItIsTold()
{
    const auto connection = ConnectionString::parse(m_plain.connectionString());
    QCOMPARE(run(connection.value(), Step::Api).steps, (QList{Step::Name, Step::Port, Step::Api}));
}

QTEST_GUILESS_MAIN(TestMisconfigured)

} // namespace MisconfiguredTests

#include "tst_misconfigured.moc"
