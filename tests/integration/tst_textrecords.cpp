// SPDX-License-Identifier: MIT
#include "commandfixture.h"
#include "model/session/session.h"
#include "testmain.h"
#include "waiting.h"

#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace TextRecordsTests {

/// The verdict on DNS names that have TXT records and no address.
class TestTextRecords : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void needNoAddress();
    void hideNoOutage();
    void hideNoObservedOutage();
};

constexpr auto address = R"({"host":"127.0.0.5"})";
constexpr auto text = R"({"text":"v=spf1 -all"})";
constexpr auto ownership = R"({"text":"heritage=external-dns,external-dns/owner=x"})";

void TestTextRecords::needNoAddress()
{
    CommandFixture f;
    QVERIFY2(f.etcd.start(), qPrintable(f.etcd.error()));
    QVERIFY(f.put("/skydns/test/web/x1", address) && f.put("/skydns/test/mail/x1", text));
    for (const QByteArray &name : QByteArrayList{"a-web", "cname-web-own", "ownweb", "web/owner"})
        QVERIFY(f.put("/skydns/test/" + name + "/x1", ownership));
    QVERIFY(f.put("/skydns/test/mail/x1", R"({"text":"other"})"));
    QVERIFY(f.put("/skydns/test/_acme-challenge/x1", text));
    QVERIFY(f.etcd.remove(Api::V3, u"/skydns/test/_acme-challenge/x1"_s));
    QVERIFY2(f.run("status") == 0 && f.printed.contains("a-web.test"), f.printed);
    QVERIFY2(f.run("doctor") == 0, f.printed);

    QFile file(f.data.filePath(u"expected.json"_s));
    QVERIFY(file.open(QIODevice::WriteOnly));
    QVERIFY(file.write(f.command("expect --print")->run().output) > 0 && file.flush());
    QVERIFY2(f.run("status --expect expected.json") == 0, f.printed);
}

void TestTextRecords::hideNoOutage()
{
    CommandFixture f;
    QVERIFY2(f.etcd.start(), qPrintable(f.etcd.error()));
    const auto isDown = [&f](const QByteArray &arguments) {
        return f.run("status --json " + arguments) == 1 && f.printed.contains(R"("state":"down")");
    };
    QVERIFY(f.put("/skydns/test/web/x1", address) && f.put("/skydns/test/orphan/x1", ownership));
    QVERIFY(f.put("/skydns/test/x1", text));
    QVERIFY2(isDown("orphan.test"), f.printed);

    QVERIFY(f.put("/skydns/test/shop/x1", address) && f.put("/skydns/test/shop/x2", text));
    QVERIFY(f.etcd.remove(Api::V3, u"/skydns/test/shop/x1"_s));
    QVERIFY2(isDown("shop.test"), f.printed);

    for (const char *value : {address, text, R"({"text":"other"})"})
        QVERIFY(f.put("/skydns/test/blog/x1", value));
    QVERIFY2(isDown("blog.test"), f.printed);
    QVERIFY(f.put("/skydns/test/blog/x1", address));
    QVERIFY2(f.run("status blog.test") == 0, f.printed);

    QVERIFY(f.put("/skydns/test/mail/x1", text));
    QFile file(f.data.filePath(u"expected.json"_s));
    QVERIFY(file.open(QIODevice::WriteOnly));
    QVERIFY(file.write(R"({"version":1,"services":[{"name":"mail.test"}]})") > 0 && file.flush());
    QVERIFY2(isDown("mail.test --expect expected.json"), f.printed);
}

void TestTextRecords::hideNoObservedOutage()
{
    CommandFixture f;
    QVERIFY2(f.etcd.start(), qPrintable(f.etcd.error()));
    QVERIFY(f.put("/skydns/test/web/x1", address) && f.put("/skydns/test/new/x2", text));
    Session session(*ConnectionString::parse(f.etcd.connectionString(u"?api=v3"_s)));
    session.start();
    QTRY_COMPARE(session.rows().size(), 2);
    QCOMPARE(session.counts().downServices, 0);
    for (const char *restored : {address, R"({"host":"127.0.0.6"})"}) {
        QVERIFY(f.put("/skydns/test/web/x1", text));
        QTRY_COMPARE(session.counts().downServices, 1);
        QVERIFY(f.put("/skydns/test/web/x1", restored));
        QTRY_COMPARE(session.counts().downServices, 0);
        QCOMPARE(session.counts().shortServices, 0);
    }

    QVERIFY(f.put("/skydns/test/new/x1", address)); // as short-lived as a job
    QTRY_COMPARE(session.rows().size(), 3);
    QVERIFY(f.etcd.remove(Api::V3, u"/skydns/test/new/x1"_s));
    QTRY_COMPARE(session.counts().downServices, 1);
}

QTEST_GUILESS_MAIN(TestTextRecords)

} // namespace TextRecordsTests

#include "tst_textrecords.moc"
