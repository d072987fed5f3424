// SPDX-License-Identifier: MIT
#include "base/connectionstring.h"
#include "testmain.h"

#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace ConnectionGuardsTests {

/// Mistakes in a connection string must not switch a guard off.
class TestConnectionGuards : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void readOnly_data();
    void readOnly();
    void refuses_data();
    void refuses();
    void acceptsOddNamespaces_data();
    void acceptsOddNamespaces();
};

void TestConnectionGuards::readOnly_data()
{
    QTest::addColumn<bool>("isReadOnly");
    QTest::addColumn<bool>("warns");
    for (const char *text : {"a?readonly", "a?readonly=", "a?readOnly=true", "a?READ_ONLY=TRUE",
                             "a?read-only=1", "a??readonly", "a?api=v3& readonly", "a?%72eadonly",
                             "a?readonly=true&readonly=false", "a?readonly=0&ReadOnly"})
        QTest::newRow(text) << true << false;
    for (const char *text : {"a?readonyl=true",
                             "a?raedonly",
                             "a?rdonly",
                             "a?ro=1",
                             "a?mode=readonly",
                             "a?readonly:true",
                             "a?api=v3&amp;readonly=true",
                             "a/shop&readonly=true",
                             "a/shop&readonly",
                             "a/shop;readOnly",
                             "a/shop#readonly",
                             "a/shop --read-only",
                             "a/shop%3Freadonly",
                             "a/shop,readonly",
                             "a/readonly=true",
                             "a:1,readonly",
                             "a?cache=1?readonly=true",
                             "a?layout=kratos&root=/x?readonly",
                             "srv://a/shop&readonly=1",
                             "discovery+http://d/token&readonly=true"})
        QTest::newRow(text) << true << true;
    for (const char *text :
         {"a?readonly=false", "a?readOnly=0", "a/db-readonly", "readonly:2379", "a,readonly.shop",
          "readonly:readonly@a", "a/ro", "a?tunnel=readonly@bastion",
          "a?cert=/readonly/readonly.pem&key=readonly.key"})
        QTest::newRow(text) << false << false;
}

void TestConnectionGuards::readOnly()
{
    const auto parsed = ConnectionString::parse(QString::fromUtf8(QTest::currentDataTag()));
    QVERIFY2(parsed, parsed ? "" : qPrintable(parsed.error().message()));
    QTEST(parsed->readOnly, "isReadOnly");
    QTEST(parsed->warnings.join(u' ').contains("is read-only"_L1), "warns");
    const auto saved = ConnectionString::parse(parsed->toString());
    QVERIFY(saved);
    QCOMPARE(saved->readOnly, parsed->readOnly);
}

void TestConnectionGuards::refuses_data()
{
    QTest::addColumn<QString>("reason");
    QTest::newRow("a?readOnly=yes") << u"true or false"_s;
    QTest::newRow("a?readonly=ture&readonly=false") << u"true or false"_s;
    QTest::newRow("a:1&readonly=true") << u"port"_s;
    QTest::newRow("a&readonly") << u"not a valid host"_s;
    QTest::newRow("a?api=v3?readonly") << u"Unknown API"_s;
    QTest::newRow("http://a?ca=x") << u"ca needs https"_s;
    QTest::newRow("http://a?cert=x") << u"cert needs https"_s;
    QTest::newRow("a?%63a=x") << u"ca needs https"_s;
    QTest::newRow("a?CA=x") << u"Unknown option CA"_s;
    QTest::newRow("srv://a?cacert=x") << u"Unknown option cacert"_s;
    QTest::newRow("root:p@ss/word@a:2379") << u"%40"_s;
}

void TestConnectionGuards::refuses()
{
    QFETCH(QString, reason);
    const auto parsed = ConnectionString::parse(QString::fromUtf8(QTest::currentDataTag()));
    QVERIFY(!parsed);
    QVERIFY2(parsed.error().message().contains(reason), qPrintable(parsed.error().message()));
}

void TestConnectionGuards::acceptsOddNamespaces_data()
{
    QTest::addColumn<QString>("nameSpace");
    for (const char *text :
         {"app:1", "a,b", "a, b", "ns,b:2379", "ns/,", "10.0.0.1", "10.0.0.1:2379", "ns/b:2",
          "[::1]:2379", "[::1]", "::1", "fe80::1", "team@eu", "shop&api=v3"})
        QTest::newRow(text) << QString::fromUtf8(text);
    QTest::newRow("http://b") << u"http:/b"_s;
}

void TestConnectionGuards::acceptsOddNamespaces()
{
    const auto parsed =
        ConnectionString::parse("ops@a:1/"_L1 + QString::fromUtf8(QTest::currentDataTag()));
    QVERIFY2(parsed, parsed ? "" : qPrintable(parsed.error().message()));
    QTEST(parsed->nameSpace, "nameSpace");
    QCOMPARE(parsed->endpoints.size(), 1);
    QCOMPARE(parsed->warnings.size(), 1);
    QTEST(ConnectionString::parse(parsed->toString())->nameSpace, "nameSpace");
}

QTEST_GUILESS_MAIN(TestConnectionGuards)

} // namespace ConnectionGuardsTests

#include "tst_connectionguards.moc"
