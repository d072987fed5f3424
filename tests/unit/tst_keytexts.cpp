// SPDX-License-Identifier: MIT
#include "keys/keyspace.h"
#include "model/keys/keytext.h"
#include "model/keys/valuepages.h"
#include "testmain.h"

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace KeyTextsTests {

class TestKeyTexts : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void readsValuesWhereKeysHaveNoLease()
    {
        QCOMPARE(modeWithLeases(u"3.6.14"_s), KeyPager::Mode::Keys);
        for (const QString &version : {u"3.7.0-rc.1"_s, u"3.10.2"_s, u"3"_s, QString()})
            QCOMPARE(modeWithLeases(version), KeyPager::Mode::Values);
    }

    void keysSurviveTyping();
    void formatFollowsTheValue();
    void pagesCoverTheWholeValue();
};

void TestKeyTexts::keysSurviveTyping()
{
    for (const QString &text :
         {u"/größe/😀"_s, uR"(a\\x41)"_s, uR"(\x00\xff\xc3)"_s, uR"(right\xe2\x80\xaeleft)"_s})
        QCOMPARE(keyText(keyFromText(text).value()), text);
    for (const QString &text : {uR"(a\)"_s, uR"(\n)"_s, uR"(\x4)"_s, uR"(\xg0)"_s})
        QVERIFY(!keyFromText(text));
}

void TestKeyTexts::formatFollowsTheValue()
{
    using enum ValuePages::Format;
    QCOMPARE(ValuePages::bestFormat(R"({"a":1})"), Json);
    QCOMPARE(ValuePages::bestFormat("a: 1\r\n"), Text);
    QCOMPARE(ValuePages::bestFormat(""), Text);
    QCOMPARE(ValuePages::bestFormat("k8s\0"_ba), Hex);
    QCOMPARE(ValuePages::bestFormat("\xff"), Hex);
    QCOMPARE(ValuePages(R"({"a":1})", Json).part(0), u"{\n  \"a\": 1\n}"_s);
    QCOMPARE(ValuePages("{", Json).part(0), u"{"_s);
    QCOMPARE(ValuePages("k\0"_ba, Hex).part(0).simplified(), u"000000 6b 00 k."_s);
    QCOMPARE(ValuePages("", Hex).part(0), QString());
}

void TestKeyTexts::pagesCoverTheWholeValue()
{
    for (const QString &text :
         {u"€"_s.repeated(50'000), u"\n"_s.repeated(2000), u"a line\n"_s.repeated(9000) + u'x'}) {
        const ValuePages pages(text.toUtf8(), ValuePages::Format::Text);
        QVERIFY(pages.partCount() > 1);
        QString joined;
        for (int part = 0; part < pages.partCount(); ++part)
            joined += pages.part(part);
        QVERIFY(joined == text);
    }
    const ValuePages hex(QByteArray(4097, 'a'), ValuePages::Format::Hex);
    QCOMPARE(hex.partCount(), 2);
    QCOMPARE(hex.part(1).simplified(), u"001000 61 a"_s);
}

QTEST_APPLESS_MAIN(TestKeyTexts)

} // namespace KeyTextsTests

#include "tst_keytexts.moc"
