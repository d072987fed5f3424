// SPDX-License-Identifier: MIT
#include "peerfixture.h"
#include "process/freeport.h"
#include "testmain.h"

#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace DnsPeerTests {

/// Compares our names and addresses with the answers of CoreDNS.
class TestDnsPeer : public QObject, PeerFixture
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void looksUpWhatDnsAnswers();
    void resolvesWhatWeJoin();
    void survivesWhatWeWrite();
    void drainsUnderLoad();
    void healthyHasNoFinding();

private:
    QStringList answers(const QString &name, const QString &type = u"A"_s) const
    {
        PeerProgram dig(u"dig"_s, {u"@127.0.0.1"_s, u"-p"_s, m_port, u"+short"_s, name, type});
        return sortedSet(QString::fromUtf8(dig.run().output).split(u'\n'));
    }

    std::optional<PeerProgram> m_coreDns;
    QString m_port;
};

void TestDnsPeer::initTestCase()
{
    if (!isInstalled("coredns") || !isInstalled("dig"))
        QSKIP("coredns or dig is not installed");
    QVERIFY2(m_etcd.start(), qPrintable(m_etcd.error()));
    m_port = QString::number(freePort());
    const QString corefile =
        u".:%1 {\n bind 127.0.0.1\n etcd test {\n endpoint http://%2\n }\n}\n"_s.arg(m_port,
                                                                                     etcdAddress());
    m_coreDns.emplace(u"coredns"_s, QStringList{u"-conf"_s, save(u"Corefile"_s, corefile)});
    QVERIFY(m_coreDns->startAndRead(1));
    for (const auto &[path, value] : {std::pair(u"db"_s, R"({"host":"127.0.0.3"})"),
                                      {u"db2"_s, R"({"Host":"127.0.0.4"})"},
                                      {u"web/x1"_s, R"({"host":"127.0.0.5"})"},
                                      {u"web/blue"_s, R"({"host":"127.0.0.6"})"},
                                      {u"web/x2"_s, R"({"host":""})"},
                                      {u"note"_s, R"({"text":"hello"})"},
                                      {u"Upper"_s, R"({"host":"127.0.0.7"})"}})
        QVERIFY(m_etcd.put(Api::V3, u"/skydns/test/shop/"_s + path, value));
    QTRY_COMPARE(answers(u"shop.test"_s).size(), 5);
}

void TestDnsPeer::looksUpWhatDnsAnswers()
{
    const QStringList listed = sortedSet(output(u"--layout skydns list"_s).split(u'\n'));
    QCOMPARE(
        listed.join(u' '),
        u"blue.web.shop.test db.shop.test db2.shop.test note.shop.test shop.test web.shop.test"_s);
    const QStringList names = listed
                              + QStringList{u"DB.shop.test."_s, u"x1.web.shop.test"_s,
                                            u"Upper.shop.test"_s, u"d.shop.test"_s};
    for (const QString &name : names)
        QCOMPARE(lookedUp(u"skydns"_s, name), answers(name));
}

void TestDnsPeer::resolvesWhatWeJoin()
{
    Held join(ours(u"--layout skydns join DB.shop.test. -h 127.0.0.9 --take-over"_s));
    QCOMPARE(answers(u"db.shop.test"_s), QStringList{u"127.0.0.9"_s});
    QCOMPARE(lookedUp(u"skydns"_s, u"db.shop.test"_s), QStringList{u"127.0.0.9"_s});
    QCOMPARE(join.end(SIGTERM), 0);
    QCOMPARE(answers(u"db.shop.test"_s), QStringList{u"127.0.0.3"_s});
    Held six(ours(u"--layout skydns join six.test -h [::1] -p 8080"_s));
    QCOMPARE(answers(u"six.test"_s, u"AAAA"_s), QStringList{u"::1"_s});
    QVERIFY(answers(u"six.test"_s, u"SRV"_s).value(0).contains(u" 8080 "_s));
    QCOMPARE(six.end(SIGTERM), 0);
}

void TestDnsPeer::survivesWhatWeWrite()
{
    int accepted = 0;
    for (const char *field :
         {"weight:=0.5", "weight:=1e2", "weight:=-100", "Weight:=7", "TTL=30", "TTL:=30", "ttl:=-1",
          "ttl:=4294967296", "ttl:=null", "Mail=yes", "mail:=true", "Text:=1", "Port:=70000",
          "priority:=-1", "targetstrip:=99", "targetstrip:=-1", "group=a", "host=a..b",
          "other:=[1]"}) {
        Held join(ours(u"--layout skydns join web.shop.test -h 127.0.0.9 --field "_s
                       + QLatin1StringView(field)));
        QVERIFY2(answers(u"shop.test"_s).contains(u"127.0.0.5"_s), field);
        QVERIFY2(answers(u"web.shop.test"_s, u"SRV"_s).join(u' ').contains(u"x1.web"_s), field);
        accepted += join.joined ? 1 : 0;
        join.cli.terminate();
        QCOMPARE(join.cli.end().status(), join.joined ? 0 : 2);
    }
    QCOMPARE(accepted, 10);
}

void TestDnsPeer::drainsUnderLoad()
{
    const auto value = [this] { return m_etcd.get(Api::V3, u"/skydns/test/shop/web/x1"_s); };
    const auto before = value();
    const QString name = u"web.shop.test"_s, drained = u"127.0.0.5"_s, other = u"127.0.0.6"_s;
    for (const auto &[command, expected] : {std::pair(u"drain"_s, QStringList{other}),
                                            std::pair(u"undrain"_s, QStringList{drained, other})}) {
        Cli cli(ours(u"--layout skydns %1 %2 --url %3 --yes"_s.arg(command, name, drained)));
        cli.start();
        do
            QVERIFY(answers(name).contains(other));
        while (!cli.waitForFinished(0) && cli.state() != QProcess::NotRunning);
        QVERIFY2(cli.end().status() == 0, cli.error);
        QCOMPARE(answers(name), expected);
    }
    QCOMPARE(value(), before);
}

void TestDnsPeer::healthyHasNoFinding()
{
    // Its only address has left in resolvesWhatWeJoin(), which is an outage.
    QVERIFY(m_etcd.put(Api::V3, u"/skydns/test/six"_s, R"({"host":"::1"})"));
    QCOMPARE(findingsInTwoMinutes(u"skydns"_s), QByteArray());
}

QTEST_GUILESS_MAIN(TestDnsPeer)

} // namespace DnsPeerTests

#include "tst_dnspeer.moc"
