// SPDX-License-Identifier: MIT
#include "commandfixture.h"
#include "files.h"
#include "leasekeeper.h"
#include "model/base/savefile.h"
#include "testmain.h"
#include "waiting.h"

#include <QDirIterator>
#include <QJsonDocument>
#include <QRegularExpression>
#include <QVersionNumber>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace DrainsTests {

/// A drain can be undone, and an undrain revives nothing.
class TestDrains : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void init()
    {
        m_cli = std::make_unique<CommandFixture>();
        QVERIFY2(m_cli->etcd.start(), qPrintable(m_cli->etcd.error()));
    }
    void cleanup() { m_cli.reset(); }
    void namesOurChanges_data();
    void namesOurChanges();
    void listHasOneAnswer();
    void refusesWithoutSpace();
    void refusesWithoutRightsOnTheLease();
    void waitsForTheOwner_data();
    void waitsForTheOwner();
    void revivesNoStoppedOwner_data();
    void revivesNoStoppedOwner();
    void needsAHeartbeatAfterTheRequest();
    void endsWhenTheAddressReturns();
    void restoresKeysThatSharedAnAddress();
    void restoresAKeyThatHasNoOwner();
    void restoresAfterACompaction();
    void neverReachesATwin_data();
    void neverReachesATwin();
    void drainsExternalDnsRecords();
    void removesAWeightThatOutlivedItsServer();

private:
    std::unique_ptr<CommandFixture> m_cli;
};

constexpr char microKey[] = "/micro/registry/web/web-1";
constexpr char microValue[] =
    R"({"name":"web","nodes":[{"id":"web-1","address":"127.0.0.1:8001"}]})";
constexpr char mailKey[] = "shop/mail/a";
constexpr char mailValue[] = R"({"Op":0,"Addr":"127.0.0.1:25"})";

int secondsLeft(EtcdCluster &etcd, qint64 lease)
{
    return etcd.post(u"/v3/lease/timetolive"_s, {{u"ID"_s, QString::number(lease)}})
        .json()
        .value(u"TTL")
        .toString()
        .toInt();
}

void TestDrains::namesOurChanges_data()
{
    QTest::addColumn<QByteArray>("layout");
    QTest::addColumn<QByteArray>("key");
    QTest::addColumn<QByteArray>("value");
    QTest::newRow("deletion") << "go-micro"_ba << QByteArray(microKey) << QByteArray(microValue);
    QTest::newRow("edit") << "rpcx"_ba
                          << "/rpcx_test/web/tcp@127.0.0.1:9"_ba
                          << "group=a"_ba;
    QTest::newRow("sibling") << "traefik"_ba
                             << "traefik/http/services/web/loadbalancer/servers/0/url"_ba
                             << "http://127.0.0.1:9"_ba;
}

void TestDrains::namesOurChanges()
{
    QFETCH(QByteArray, layout);
    QFETCH(QByteArray, key);
    QFETCH(QByteArray, value);
    QVERIFY(m_cli->put(key, value));
    const auto watch = m_cli->command("--layout " + layout + " watch -v --json");
    QVERIFY(watch->startAndReadError());
    const auto nextAction = [&watch] {
        return eventually([&] { return watch->canReadLine(); })
                   ? QJsonDocument::fromJson(watch->readLine())[u"action"].toString()
                   : u"no event"_s;
    };
    QVERIFY2(m_cli->run("drain web --yes") == 0, m_cli->printed);
    QCOMPARE(nextAction(), u"drained"_s);
    QVERIFY2(m_cli->run("undrain web --yes") == 0, m_cli->printed);
    QCOMPARE(nextAction(), u"restored"_s);
    QVERIFY(m_cli->etcd.remove(Api::V3, QString::fromUtf8(key)));
    QCOMPARE(nextAction(), QString());
    QVERIFY(m_cli->put(key, value));
    QCOMPARE(nextAction(), QString());

    if (layout == "traefik") // the history has no sibling keys
        return;
    QCOMPARE(m_cli->run("history"), 0);
    for (const char *text :
         {"(drained by this app)", "(restored by this app)", "web drained by this app\n",
          "web drained by this app; ", "web restored by this app"})
        QVERIFY2(m_cli->printed.count(text) == 1, m_cli->printed);
}

void TestDrains::listHasOneAnswer()
{
    for (const QByteArray &address : {"127.0.0.1:1"_ba, "127.0.0.1:2"_ba})
        QVERIFY(m_cli->put("geo/" + address, R"({"Op":0,"Addr":")" + address + "\"}",
                           RawKeys::grant(m_cli->etcd, 900)));
    QVERIFY(m_cli->putService("web", 1) && m_cli->putService("web", 2));
    QVERIFY(
        m_cli->put("solo/a", R"({"Op":0,"Addr":"127.0.0.1:1"})", RawKeys::grant(m_cli->etcd, 900)));
    for (const auto &[name, layout, count] :
         {std::tuple("geo"_ba, "etcd-naming"_ba, 2), std::tuple("web"_ba, "kratos"_ba, 2),
          std::tuple("solo"_ba, "etcd-naming"_ba, 1)}) {
        QVERIFY2(m_cli->run("drain " + name + " --url 127.0.0.1:1 --yes") == 0, m_cli->printed);
        for (const QByteArray &choice :
             {""_ba, QByteArray(" --layout " + layout), " --layout all"_ba}) {
            const auto outputOf = [&,
                                   list = QByteArray("list " + name + choice)](const char *more) {
                return m_cli->command(list + more)->run().output;
            };
            const QByteArray drained = outputOf(" --where state:drained --output table");
            QVERIFY2(drained.count('\n') == 2 && drained.contains("127.0.0.1:1 "),
                     choice + drained);
            QVERIFY2(name == "web" || !drained.contains(" min"),
                     choice + drained); // no key expires
            QCOMPARE(outputOf(" --where state:drained").trimmed(), name);
            const int present = name == "web" ? count : count - 1; // the others' key is deleted
            for (const char *filter : {"", " --where !state:late"})
                QVERIFY2(outputOf(filter).count('\n') == present, name + choice + filter);
            const QByteArray table = outputOf(" --output table");
            QVERIFY2(table.count('\n') == 1 + count && table.contains("127.0.0.1:1 ")
                         && table.toLower().count("drained") == 1,
                     choice + table);
        }
    }
    for (const char *line : {"list geo --json", "list geo --json --where !state:late"})
        QVERIFY2(m_cli->run(line) == 0 && !m_cli->printed.contains("127.0.0.1:1"), m_cli->printed);
}

void TestDrains::refusesWithoutSpace()
{
    QVERIFY(m_cli->put(microKey, microValue, RawKeys::grant(m_cli->etcd, 900)));
    const QJsonObject alarm{
        {u"action"_s, u"ACTIVATE"_s},
        {u"alarm"_s, u"NOSPACE"_s},
        {u"memberID"_s, RawKeys::range(m_cli->etcd, "any").value(u"header")[u"member_id"]}};
    QCOMPARE(m_cli->etcd.post(u"/v3/maintenance/alarm"_s, alarm).status, 200);
    QVERIFY2(m_cli->run("drain web --yes") == 3 && m_cli->printed.contains("could not be restored"),
             m_cli->printed);
    QCOMPARE(m_cli->get(microKey), microValue);
}

void TestDrains::refusesWithoutRightsOnTheLease()
{
    const QString version =
        m_cli->etcd.post(u"/v3/maintenance/status"_s, {}).json().value(u"version").toString();
    if (QVersionNumber::fromString(version) < QVersionNumber(3, 5, 30))
        QSKIP("This etcd does not check the other keys of a lease");
    const qint64 lease = RawKeys::grant(m_cli->etcd, 900);
    QVERIFY(m_cli->put(microKey, microValue, lease) && m_cli->put("/locks/x", "", lease));
    QVERIFY(m_cli->etcd.enableAuth(Api::V3, u"user"_s, u"secret"_s));
    QVERIFY(m_cli->etcd.permit(EtcdCluster::Access::ReadWrite, u"/micro/"_s));
    m_cli->login = u"user:secret@"_s;
    QVERIFY2(m_cli->run("drain web --yes") == 3
                 && m_cli->printed.contains("every other key on the lease"),
             m_cli->printed);
    QCOMPARE(m_cli->get(microKey), microValue);
    QVERIFY(m_cli->etcd.permit(EtcdCluster::Access::ReadWrite, u"/locks/"_s));
    QVERIFY2(m_cli->run("drain web --yes") == 0, m_cli->printed);
}

void TestDrains::waitsForTheOwner_data()
{
    QTest::addColumn<bool>("isFirstFormat");
    QTest::newRow("current file") << false;
    QTest::newRow("file of 1.0.0") << true;
}

void TestDrains::waitsForTheOwner()
{
    QFETCH(bool, isFirstFormat);
    const qint64 lease = RawKeys::grant(m_cli->etcd, 900);
    QVERIFY(m_cli->put(microKey, microValue, lease));
    QVERIFY2(m_cli->run("drain web --yes") == 0, m_cli->printed);
    QVERIFY2(m_cli->run("--layout all list --json") == 0 && m_cli->printed.contains("web"),
             m_cli->printed);
    if (isFirstFormat) {
        const QString path = QDirIterator(m_cli->data.path(), {u"*.json"_s}, QDir::Files,
                                          QDirIterator::Subdirectories)
                                 .next();
        static const QRegularExpression added(u"\"(term|revision|modRevision|digests)\":.*"_s);
        QByteArray text = QString::fromUtf8(bytesInFile(path)).remove(added).toUtf8();
        QVERIFY(text.contains("\"version\": 2"));
        QCOMPARE(saveFile(path, text.replace("\"version\": 2", "\"version\": 1")), QString());
    }
    QVERIFY2(m_cli->run("undrain web --dry-run") == 0 && m_cli->printed.contains("planned")
                 && !m_cli->printed.contains("Waiting"),
             m_cli->printed);
    const auto undrain = m_cli->command("undrain web --yes");
    undrain->start();
    QTRY_VERIFY(undrain->errorSoFar().contains("Waiting up to 910 s"));
    QVERIFY(!m_cli->get(microKey));
    LeaseKeeper owner(m_cli->etcd.endpoints(), {}, {}, {});
    owner.keep(lease, std::chrono::seconds(1));
    QVERIFY2(undrain->end().status() == 0, undrain->error);
    QCOMPARE(m_cli->get(microKey), microValue);
}

void TestDrains::revivesNoStoppedOwner_data()
{
    QTest::addColumn<bool>("hasElection");
    QTest::newRow("stopped") << false;
    QTest::newRow("lease extended by a new leader") << true;
}

void TestDrains::revivesNoStoppedOwner()
{
    QFETCH(bool, hasElection);
    const qint64 lease = RawKeys::grant(m_cli->etcd, 25);
    QVERIFY(m_cli->put(microKey, microValue, lease));
    QVERIFY(m_cli->put("/rpcx_test/pay/tcp@127.0.0.1:9", "", lease));
    QVERIFY2(m_cli->run("drain web --yes") == 0, m_cli->printed);
    QVERIFY2(m_cli->run("drain pay --yes") == 0, m_cli->printed);
    if (hasElection) {
        QTRY_VERIFY(secondsLeft(m_cli->etcd, lease) < 20);
        QVERIFY(m_cli->etcd.kill(0) && m_cli->etcd.restart(0));
    }
    const qint64 revision = RawKeys::revision(m_cli->etcd);
    const auto undrain = m_cli->command("undrain web --yes");
    undrain->start();
    QTRY_VERIFY(secondsLeft(m_cli->etcd, lease) < 8);
    QVERIFY2(m_cli->run("undrain pay --yes") == 1 && m_cli->printed.contains("stopped renewing"),
             m_cli->printed);
    QCOMPARE(RawKeys::revision(m_cli->etcd), revision);
    m_cli->etcd.post(u"/v3/lease/revoke"_s, {{u"ID"_s, QString::number(lease)}});
    QCOMPARE(undrain->end().status(), 1);
}

/// One owner renews after the drain and then stops. It does not delay the other.
void TestDrains::needsAHeartbeatAfterTheRequest()
{
    const qint64 stopped = RawKeys::grant(m_cli->etcd, 900);
    const qint64 running = RawKeys::grant(m_cli->etcd, 900);
    QVERIFY(m_cli->put(mailKey, mailValue, stopped)
            && m_cli->put("shop/mail/b", QByteArray(mailValue).replace(":25", ":26"), running));
    LeaseKeeper owner(m_cli->etcd.endpoints(), {}, {}, {});
    owner.keep(running, std::chrono::seconds(1));
    QVERIFY2(m_cli->run("drain shop/mail --yes") == 0, m_cli->printed);
    QTRY_VERIFY(secondsLeft(m_cli->etcd, stopped) < 897);
    const QJsonObject lease{{u"ID"_s, QString::number(stopped)}};
    QCOMPARE(m_cli->etcd.post(u"/v3/lease/keepalive"_s, lease).status, 200);
    const auto undrain = m_cli->command("undrain shop/mail --yes");
    undrain->start();
    QTRY_VERIFY(m_cli->get("shop/mail/b"));
    QVERIFY(!m_cli->get(mailKey));
    QCOMPARE(m_cli->etcd.post(u"/v3/lease/revoke"_s, lease).status, 200);
    QCOMPARE(undrain->end().status(), 1);
    QVERIFY2(undrain->output.count("done") == 1 && undrain->output.count("gone") == 1,
             undrain->output);
}

void TestDrains::endsWhenTheAddressReturns()
{
    QVERIFY(m_cli->put(microKey, microValue, RawKeys::grant(m_cli->etcd, 900)));
    QVERIFY2(m_cli->run("drain web --yes") == 0, m_cli->printed);
    QVERIFY(m_cli->put("/micro/registry/web/web-2",
                       QByteArray(microValue).replace("web-1", "web-2"),
                       RawKeys::grant(m_cli->etcd, 900)));
    QVERIFY2(m_cli->run("status --json") == 0 && m_cli->printed.contains("\"drained\":0"),
             m_cli->printed);
    QVERIFY2(m_cli->run("undrain web --yes") == 0 && m_cli->printed.contains("not drained"),
             m_cli->printed);
    QVERIFY(!m_cli->get(microKey));
}

void TestDrains::restoresKeysThatSharedAnAddress()
{
    QVERIFY(m_cli->put(mailKey, mailValue) && m_cli->put("shop/mail/b", mailValue));
    QVERIFY2(m_cli->run("drain shop/mail --yes") == 0, m_cli->printed);
    QVERIFY2(m_cli->run("undrain shop/mail --yes --url shop/mail/b") == 0, m_cli->printed);
    QVERIFY2(m_cli->run("undrain shop/mail --yes") == 0, m_cli->printed);
    QCOMPARE(m_cli->get(mailKey), mailValue);
}

void TestDrains::restoresAKeyThatHasNoOwner()
{
    for (const char *line : {"join web -h 127.0.0.1 -p 9 --write-only", "drain web --yes",
                             "undrain web --yes", "lookup web"})
        QVERIFY2(m_cli->run("--layout go-micro "_ba + line) == 0, m_cli->printed);
}

void TestDrains::restoresAfterACompaction()
{
    QVERIFY(m_cli->put(mailKey, mailValue));
    QVERIFY2(m_cli->run("drain shop/mail --yes") == 0, m_cli->printed);
    QVERIFY(RawKeys::compact(m_cli->etcd));
    QVERIFY2(m_cli->run("undrain shop/mail --yes") == 0 && m_cli->printed.contains("can't confirm"),
             m_cli->printed);
    QCOMPARE(m_cli->get(mailKey), mailValue);
}

void TestDrains::neverReachesATwin_data()
{
    QTest::addColumn<int>("writes");
    QTest::addColumn<bool>("isCompacted");
    QTest::newRow("behind") << 0 << false;
    QTest::newRow("ahead") << 9 << false;
    QTest::newRow("compacted") << 9 << true;
}

void TestDrains::neverReachesATwin()
{
    QFETCH(int, writes);
    QFETCH(bool, isCompacted);
    QVERIFY(m_cli->put("other", "") && m_cli->put(mailKey, mailValue));
    QVERIFY2(m_cli->run("drain shop/mail --yes") == 0, m_cli->printed);
    m_cli->etcd.wipe(0, u"new"_s);
    QVERIFY(m_cli->etcd.restart(0));
    QVERIFY(m_cli->put("shop/mail/b", QByteArray(mailValue).replace(":25", ":26")));
    for (int i = 0; i < writes; ++i)
        QVERIFY(m_cli->put("other", ""));
    QVERIFY(!isCompacted || RawKeys::compact(m_cli->etcd));
    QVERIFY2(m_cli->run("--layout all list --json") == 0, m_cli->printed);
    QVERIFY2(!m_cli->printed.contains("drained"), m_cli->printed);
    QVERIFY2(m_cli->run("undrain shop/mail --yes") == 0 && m_cli->printed.contains("not drained"),
             m_cli->printed);
    QVERIFY(!m_cli->get(mailKey));
}

void TestDrains::drainsExternalDnsRecords()
{
    const QByteArray address = R"({"host":"127.0.0.1","text":"heritage=external-dns"})";
    const QByteArray text = R"({"text":"heritage=external-dns"})";
    QVERIFY(m_cli->put("/skydns/test/web/x1", address) && m_cli->put("/skydns/test/web/x2", text));
    QVERIFY2(m_cli->run("drain web.test --yes") == 0 && m_cli->printed.contains("last instance"),
             m_cli->printed);
    QCOMPARE(m_cli->get("/skydns/test/web/x1"), QByteArray(address).replace("127.0.0.1", ""));
    QCOMPARE(m_cli->get("/skydns/test/web/x2"), text);
    QVERIFY2(m_cli->run("undrain web.test --yes") == 0, m_cli->printed);
    QCOMPARE(m_cli->get("/skydns/test/web/x1"), address);
}

void TestDrains::removesAWeightThatOutlivedItsServer()
{
    const QByteArray server = "traefik/http/services/web/loadbalancer/servers/0/";
    QVERIFY(m_cli->put(server + "url", "http://127.0.0.1:9") && m_cli->put(server + "weight", "3"));
    QVERIFY(m_cli->put("traefik/http/services/all/weighted/services/0/weight", "1"));
    QVERIFY2(m_cli->run("drain web --yes") == 0 && m_cli->printed.contains("starts drained"),
             m_cli->printed);
    QVERIFY(m_cli->etcd.remove(Api::V3, QString::fromUtf8(server + "url")));
    QCOMPARE(m_cli->run("--layout traefik doctor"), 1);
    QVERIFY2(m_cli->printed.count("outlived") == 1, m_cli->printed);
    QVERIFY2(m_cli->run("undrain web --yes") == 0 && m_cli->printed.contains("left behind"),
             m_cli->printed);
    QVERIFY(!m_cli->get(server + "weight") && !m_cli->get(server + "url"));
}

QTEST_GUILESS_MAIN(TestDrains)

} // namespace DrainsTests

#include "tst_drains.moc"
