// SPDX-License-Identifier: MIT
#include "keys/keyspace.h"
#include "model/keys/keytext.h"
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
};

void TestKeyTexts::keysSurviveTyping()
{
    for (const QString &text :
         {u"/größe/😀"_s, uR"(a\\x41)"_s, uR"(\x00\xff\xc3)"_s, uR"(right\xe2\x80\xaeleft)"_s})
        QCOMPARE(keyText(keyFromText(text).value()), text);
    for (const QString &text : {uR"(a\)"_s, uR"(\n)"_s, uR"(\x4)"_s, uR"(\xg0)"_s})
        QVERIFY(!keyFromText(text));
}

QTEST_APPLESS_MAIN(TestKeyTexts)

} // namespace KeyTextsTests

#include "tst_keytexts.moc"
