// SPDX-License-Identifier: MIT
#include "base/plaintext.h"
#include "layout/nativelayout.h"
#include "model/join/copyas.h"
#include "testmain.h"

#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace SpreadsheetTextTests {

/// Text from a registry never becomes a formula.
class TestSpreadsheetText : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void staysText_data();
    void staysText();
    void aDocumentIsOneCell();
};

void TestSpreadsheetText::staysText_data()
{
    QTest::addColumn<QString>("text");
    QTest::addColumn<QString>("cell");
    QTest::addColumn<QString>("copied");
    QTest::newRow("formula") << "=1+1"
                             << "'=1+1"
                             << "'=1+1";
    QTest::newRow("blank") << " =1+1"
                           << "' =1+1"
                           << "' =1+1";
    QTest::newRow("no-break space") << "\u00a0@A1"
                                    << "'\u00a0@A1"
                                    << "'\u00a0@A1";
    QTest::newRow("quoted") << "\"=1+1\""
                            << "\"\"\"=1+1\"\"\""
                            << "'\"=1+1\"";
    QTest::newRow("open quote") << "\"open"
                                << "\"\"\"open\""
                                << "'\"open";
    QTest::newRow("separator") << "a;=1+1"
                               << "\"a;=1+1\""
                               << "a;=1+1";
    QTest::newRow("number") << "-1"
                            << "'-1"
                            << "-1";
    QTest::newRow("harmless") << "[\"a\",\"b\"]"
                              << "[\"a\",\"b\"]"
                              << "[\"a\",\"b\"]";
}

void TestSpreadsheetText::staysText()
{
    QFETCH(QString, text);
    QFETCH(QString, cell);
    QFETCH(QString, copied);
    QCOMPARE(tsvLine({text, u"next"_s}), cell + u"\tnext\n"_s);
    Instance instance =
        NativeLayout().decode({.key = u"services/a/1"_s, .value = text.toUtf8()}, Api::V3, {});
    instance.key = instance.url = text;
    for (const auto copy : {&urlToCopy, &keyToCopy, &documentToCopy})
        QCOMPARE(copy(instance), copied);
}

void TestSpreadsheetText::aDocumentIsOneCell()
{
    for (const char *value : {"a\t=1+1", "{\"a\":\t\"=1+1\"\t}"}) {
        const Entry entry{.key = u"services/a/1"_s, .value = value};
        QVERIFY(!documentToCopy(NativeLayout().decode(entry, Api::V3, {})).contains(u'\t'));
    }
}

QTEST_GUILESS_MAIN(TestSpreadsheetText)

} // namespace SpreadsheetTextTests

#include "tst_spreadsheettext.moc"
