// SPDX-License-Identifier: MIT
#include "await.h"
#include "cli.h"
#include "doctor/connectiontest.h"
#include "isolatedtest.h"
#include "live/liveregistry.h"
#include "nginx.h"
#include "registry.h"
#include "resolver.h"
#include "testmain.h"
#include "waiting.h"
#include "wrongserver.h"

#include <QRegularExpression>
#include <QSignalSpy>

#include <list>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace PasswordsTests {

/// The names in the general help, which is generated from the command table.
QStringList allCommands()
{
    const QString help = QString::fromUtf8(Cli({u"help"_s}).run().output);
    const QString list = help.section(u"Commands:\n"_s, 1).section(u"\n\n"_s, 0, 0);
    QStringList names;
    for (const auto &match : QRegularExpression(uR"((?m)^  (\S+))"_s).globalMatch(list))
        names += match.captured(1);
    return names;
}

/// A command with a relay of its own, which shows that it has got as far as the network.
struct RelayedCommand
{
    QString name;
    RecordingRelay relay;
    std::optional<Cli> cli;
};

class TestPasswords : public IsolatedTest
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void commands_data();
    void commands();
    void commandsAtEveryServer_data();
    void commandsAtEveryServer() { commands(); }
    void library_data();
    void library();
    void failover_data();
    void failover();
    void stopsWhenThePortChangesHands();
    void discovery();
    void answersOnlyTheProxyThatAsks();
    void addsNoRequestForOneHost_data();
    void addsNoRequestForOneHost();

private:
    static void addColumns();
    /// The host alone, or behind a working node.
    QString hosts(const RecordingRelay &relay, bool isSecond) const
    {
        return WrongServer::login()
               + (isSecond ? m_open.endpoints().constFirst().authority() + u',' : QString())
               + relay.url().authority();
    }

    EtcdCluster m_etcd; ///< with authentication in both APIs
    EtcdCluster m_open; ///< without, because v2 would hash the password of every request
};

void TestPasswords::initTestCase()
{
    QVERIFY2(m_etcd.start() && m_open.start(), qPrintable(m_etcd.error() + m_open.error()));
    const QString user = QString::fromLatin1(WrongServer::user);
    const QString password = QString::fromLatin1(WrongServer::password);
    QVERIFY(!m_etcd.servesV2() || m_etcd.enableAuth(Api::V2, user, password));
    QVERIFY(m_etcd.enableAuth(Api::V3, user, password));
}

void TestPasswords::addColumns()
{
    QTest::addColumn<QByteArray>("kind");
    QTest::addColumn<bool>("isSecond");
}

void TestPasswords::commands_data()
{
    addColumns();
    QTest::newRow("TLS-only etcd") << "TLS-only etcd"_ba << false;
    QTest::newRow("web server") << "401 without a challenge"_ba << false;
    QTest::newRow("silence") << "silence"_ba << false;
}

void TestPasswords::commandsAtEveryServer_data()
{
    library_data();
}

void TestPasswords::commands()
{
    QFETCH(QByteArray, kind);
    QFETCH(bool, isSecond);
    WrongServer server;
    const int port = server.start(kind);
    QVERIFY(port != 0);
    const QStringList offline{u"layouts"_s, u"profiles"_s, u"completion"_s, u"manual"_s, u"help"_s};
    // Any other command is run without arguments, and fails the test unless it connects.
    const QHash<QString, QString> arguments{{u"join"_s, u"web --port 80 -h 10.0.0.1"_s},
                                            {u"apply"_s, u"-"_s},
                                            {u"leave"_s, u"old --yes"_s},
                                            {u"edit"_s, u"old --field a=1 --yes"_s},
                                            {u"weight"_s, u"old 2 --yes"_s},
                                            {u"drain"_s, u"old --yes"_s},
                                            {u"undrain"_s, u"old --yes"_s},
                                            {u"probe"_s, u"old"_s},
                                            {u"wait"_s, u"old --for 2s"_s},
                                            {u"watch"_s, u"--for 3s"_s},
                                            {u"dismiss"_s, u"old"_s},
                                            {u"expect"_s, u"old --min 1"_s},
                                            {u"lookup"_s, u"old"_s},
                                            {u"import"_s, u"-"_s},
                                            {u"diff"_s, u"CONNECTION CONNECTION"_s},
                                            {u"copy-as"_s, u"etcdctl old"_s}};
    const QHash<QString, QByteArray> inputs{
        {u"apply"_s, R"({"registrations":[{"name":"a","port":80}]})"},
        {u"import"_s, R"({"name":"b","hostname":"10.0.0.1","port":80})"}};
    const QStringList endless{u"join"_s, u"apply"_s, u"import"_s};

    std::list<RelayedCommand> commands;
    for (const QString &name : allCommands()) {
        if (offline.contains(name))
            continue;
        RelayedCommand &each = commands.emplace_back();
        each.name = name;
        each.relay.setTarget(port);
        const QString text = hosts(each.relay, isSecond) + (isSecond ? ""_L1 : "?deadline=1000"_L1);
        QStringList words = arguments.value(name).split(u' ', Qt::SkipEmptyParts);
        if (!words.contains("CONNECTION"_L1))
            words << u"-e"_s << u"CONNECTION"_s;
        each.cli.emplace(QStringList{name} + words.replaceInStrings(u"CONNECTION"_s, text));
        each.cli->setProcessChannelMode(QProcess::MergedChannels);
        each.cli->start();
        each.cli->write(inputs.value(name));
        each.cli->closeWriteChannel();
        // One after the other, so that none reaches its deadline before it has sent a request.
        QTRY_VERIFY2(!each.relay.sent().isEmpty() || each.cli->state() == QProcess::NotRunning,
                     qPrintable(name));
    }
    QVERIFY(commands.size() > 20);
    QStringList leaks;
    for (RelayedCommand &each : commands) {
        QTRY_VERIFY2(each.cli->state() == QProcess::NotRunning
                         || (endless.contains(each.name) && each.cli->bytesAvailable() > 0),
                     qPrintable(each.name));
        QVERIFY2(!each.relay.sent().isEmpty(), each.name.toUtf8() + ": " + each.cli->readAll());
    }
    for (const RelayedCommand &each : commands) {
        if (WrongServer::hasPassword(each.relay.sent()))
            leaks += each.name;
    }
    QCOMPARE(leaks.join(u' '), QString());
}

void TestPasswords::library_data()
{
    addColumns();
    for (const QByteArray &kind : WrongServer::kinds()) {
        QTest::addRow("%s", kind.constData()) << kind << false;
        QTest::addRow("%s, second", kind.constData()) << kind << true;
    }
}

void TestPasswords::library()
{
    QFETCH(QByteArray, kind);
    QFETCH(bool, isSecond);
    WrongServer server;
    RecordingRelay relay;
    relay.setTarget(server.start(kind));
    const auto text =
        *ConnectionString::parse(hosts(relay, isSecond) + (isSecond ? ""_L1 : "?deadline=300"_L1));
    Registry registry(text);
    const Resolver resolver(text, "web");
    LiveRegistry live(text);
    QSignalSpy liveStatus(&live, &LiveRegistry::statusChanged);
    live.start();
    ConnectionTest test(text);
    QSignalSpy tested(&test, &ConnectionTest::finished);
    test.start();
    QCOMPARE(bool(await(registry.members())), isSecond);
    QTRY_VERIFY((resolver.error() || !resolver.isStale()) && !liveStatus.isEmpty()
                && !tested.isEmpty() && !relay.sent().isEmpty());
    QVERIFY2(!WrongServer::hasPassword(relay.sent()), relay.sent());
}

void TestPasswords::failover_data()
{
    QTest::addColumn<QString>("options");
    if (m_etcd.servesV2())
        QTest::newRow("v2") << u"api=v2"_s;
    QTest::newRow("v3") << u"api=v3"_s;
    QTest::newRow("gateway") << u"api=v3&wire=gateway"_s;
}

/// The working node fails at the login in v3, and at a later request in both APIs.
void TestPasswords::failover()
{
    QFETCH(QString, options);
    WrongServer server;
    RecordingRelay node, relay;
    relay.setTarget(server.start("200"));
    node.setTarget(m_etcd.endpoints().constFirst().port());
    node.dropOnceAt(WrongServer::password);
    Registry registry(*ConnectionString::parse(u"%1%2,%3?%4"_s.arg(
        WrongServer::login(), node.url().authority(), relay.url().authority(), options)));
    QTRY_VERIFY(await(registry.list()));
    node.setTarget(0);
    QVERIFY(!await(registry.list()));
    QVERIFY2(!WrongServer::hasPassword(relay.sent()), relay.sent());
    QVERIFY2(!relay.sent().toLower().contains("authorization"), relay.sent()); // nor the token
}

void TestPasswords::stopsWhenThePortChangesHands()
{
    WrongServer server;
    const int wrongPort = server.start("404"), etcdPort = m_etcd.endpoints().constFirst().port();
    RecordingRelay relay;
    relay.setTarget(etcdPort);
    Registry registry(*ConnectionString::parse(hosts(relay, false)));
    QVERIFY(await(registry.list()));
    relay.setTarget(0);
    QVERIFY(!await(registry.list()));
    relay.setTarget(wrongPort);
    QVERIFY(!await(registry.list()));
    QVERIFY(!relay.sent().isEmpty());
    QVERIFY2(!WrongServer::hasPassword(relay.sent()), relay.sent());
    relay.setTarget(etcdPort);
    QTRY_VERIFY(await(registry.list()));
}

void TestPasswords::discovery()
{
    WrongServer server;
    RecordingRelay relay, toService;
    relay.setTarget(server.start("200"));
    FakeServer service;
    toService.setTarget(service.url().port());
    service.on("/token", FakeServer::reply(200, R"({"node":{"nodes":[{"value":"a=)"
                                                    + toService.url().toEncoded() + R"("}]}})"));
    service.on("/members", FakeServer::reply(200, R"([{"clientURLs":[")" + relay.url().toEncoded()
                                                      + R"("]}])"));
    Cli doctor(
        {u"-e"_s,
         u"discovery+http://%1%2/token"_s.arg(WrongServer::login(), toService.url().authority()),
         u"doctor"_s});
    QVERIFY(doctor.runAside().status() > 0);
    QVERIFY(!relay.sent().isEmpty());
    QVERIFY(!WrongServer::hasPassword(relay.sent() + toService.sent()));
}

void TestPasswords::answersOnlyTheProxyThatAsks()
{
    const QTemporaryDir folder;
    QVERIFY(QFile::setPermissions(folder.path(), QFile::Permissions::fromInt(0x7755)));
    QFile users(folder.filePath(u"users"_s));
    QVERIFY(users.open(QIODevice::WriteOnly));
    users.write(QByteArray(WrongServer::user) + ":{PLAIN}" + WrongServer::password + '\n');
    users.close();
    Nginx nginx(m_etcd.endpoints().constFirst(), {},
                u"proxy_pass http://%1; proxy_buffering off; proxy_set_header Authorization \"\";"
                "auth_basic etcd; auth_basic_user_file "_s
                    + users.fileName() + u';');
    QVERIFY(nginx.start());
    WrongServer server;
    RecordingRelay relay;
    relay.setTarget(server.start("404"));
    Registry registry(*ConnectionString::parse(WrongServer::login() + nginx.host() + u','
                                               + relay.url().authority() + "?api=v3"_L1));
    const auto joined =
        await(registry.join("web", {{u"port"_s, 81}, {u"hostname"_s, u"10.0.0.1"_s}}));
    QVERIFY2(joined, qPrintable(joined ? QString() : joined.error().message()));
    QVERIFY(await(registry.members()));
    QVERIFY(await(registry.leaveAll()));
    QVERIFY2(!WrongServer::hasPassword(relay.sent()), relay.sent());
}

void TestPasswords::addsNoRequestForOneHost_data()
{
    failover_data();
}

/// The responses that opening needs anyway show that the server is etcd.
void TestPasswords::addsNoRequestForOneHost()
{
    QFETCH(QString, options);
    RecordingRelay relay;
    relay.setTarget(m_etcd.endpoints().constFirst().port());
    Registry registry(*ConnectionString::parse(hosts(relay, false) + "?timeout=30s&"_L1 + options));
    QVERIFY(await(registry.list()));
    QVERIFY(WrongServer::hasPassword(relay.sent()));
    QByteArray before = relay.sent(); // later, a slow listing may cause a ping
    while (WrongServer::hasPassword(before))
        before.chop(1);
    QCOMPARE(before.count("GET /version"), 1);
}

QTEST_GUILESS_MAIN(TestPasswords)

} // namespace PasswordsTests

#include "tst_passwords.moc"
