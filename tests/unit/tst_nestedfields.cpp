// SPDX-License-Identifier: MIT
#include "base/jsonpath.h"
#include "model/base/documentdifference.h"
#include "model/rows/fieldtext.h"
#include "model/rows/instancefilter.h"
#include "testmain.h"

#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace NestedFieldsTests {

class TestNestedFields : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void findsAValue_data();
    void findsAValue();
    void filters();
    void offersColumns();
    void namesDifferences();
};

void TestNestedFields::findsAValue_data()
{
    QTest::addColumn<QByteArray>("document");
    QTest::addColumn<QString>("path");
    QTest::addColumn<QByteArray>("value");
    QTest::newRow("nested") << R"({"a": {"b": {"c": 1}}})"_ba << u"a.b.c"_s << "1"_ba;
    QTest::newRow("literal first") << R"({"a.b":1,"a":{"b":2}})"_ba << u"a.b"_s << "1"_ba;
    QTest::newRow("literal last") << R"({"a":{"b":2},"a.b":1})"_ba << u"a.b"_s << "1"_ba;
    QTest::newRow("literal inside") << R"({"m":{"k8s.io":1}})"_ba << u"m.k8s.io"_s << "1"_ba;
    QTest::newRow("dead end") << R"({"a.b":0,"a":{"b":{"c":1}}})"_ba << u"a.b.c"_s << "1"_ba;
    QTest::newRow("element") << R"({"a":[5,{"b":1}]})"_ba << u"a.1.b"_s << "1"_ba;
    QTest::newRow("escaped") << "{\"\\u0061\":{\"ä\":1}}"_ba << u"a.ä"_s << "1"_ba;
    QTest::newRow("prefix only") << R"({"a":{"b":1}})"_ba << u"ab"_s << QByteArray();
    QTest::newRow("below a text") << R"({"a":"b"})"_ba << u"a.b"_s << QByteArray();
    QTest::newRow("invalid") << R"({"a":{"b":1},})"_ba << u"a.b"_s << QByteArray();
}

void TestNestedFields::findsAValue()
{
    QFETCH(QByteArray, document);
    QFETCH(QString, path);
    QTEST(Json::valueAt(document, path).toByteArray(), "value");
}

void TestNestedFields::filters()
{
    const Row row{LiveInstance{std::make_shared<const Instance>(
        Instance{.document = R"({"Metadata":{"zone":"eu-1a"},"state":"running"})"})}};
    const auto matches = [&](const QString &text) {
        return InstanceFilter::parse(text)->matches(row);
    };
    QVERIFY(matches(u"metadata.zone:eu-1a"_s));
    QVERIFY(matches(u"metadata.zone:/^eu/"_s));
    QVERIFY(!matches(u"metadata.zone:eu-1b"_s));
    QVERIFY(!matches(u"!metadata.zone:eu-1a"_s));
    QCOMPARE(columnText(row, u"metadata.zone"_s), u"eu-1a"_s);
    QCOMPARE(columnText(row, u"state"_s), u"running"_s);
}

void TestNestedFields::offersColumns()
{
    QCOMPARE(Json::object(Json::flattened(R"({"m":{"z":1,"e":{}},"a.b":2,"a":{"b":3}})").value()),
             R"({"m.z":1,"m.e":{},"a.b":2,"a":{"b":3}})"_ba);
}

void TestNestedFields::namesDifferences()
{
    QCOMPARE(differenceText(documentDifference(R"({"m":{"w":1,"z":2,"o":3}})",
                                               R"({"m":{"w":5,"z":2,"n":4}})")),
             u"m.w 1 → 5, m.o removed, m.n added 4"_s);
}

QTEST_GUILESS_MAIN(TestNestedFields)

} // namespace NestedFieldsTests

#include "tst_nestedfields.moc"
