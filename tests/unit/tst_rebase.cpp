// SPDX-License-Identifier: MIT
#include "layout/editrules.h"
#include "layout/layouts.h"
#include "model/edit/rebase.h"
#include "model/rows/rowoverlay.h"
#include "testmain.h"

#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace RebaseTests {

/// How a change is applied to a value that its owner has rewritten meanwhile.
class TestRebase : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void mergesByField_data();
    void mergesByField();
    void recognisesARegistration();
    void toleratesOnlyNoise();
};

void TestRebase::mergesByField_data()
{
    QTest::addColumn<QString>("layout");
    QTest::addColumn<QByteArrayList>("values"); // base, mine, theirs
    QTest::addColumn<QByteArray>("expected");   // the value, or "!" and the conflicting fields
    const auto row = [](const char *name, QByteArrayList values, QByteArray expected,
                        const char *layout = "native") {
        for (QByteArray &value : values)
            value.replace('\'', '"');
        QTest::newRow(name) << QString::fromUtf8(layout) << values << expected.replace('\'', '"');
    };
    row("bytes", {"{'a':1,'t':1}", "{'a':2,'t':1}", "{ 't' : 2.50, 'a': 1 }\n"},
        "{ 't' : 2.50, 'a': 2 }\n");
    row("nested", {"{'m':{'a':1,'t':1}}", "{'m':{'a':2,'t':1}}", "{'m':{'a':1,'t':2}}"},
        "{'m':{'a':2,'t':2}}");
    row("into null", {"{'m':null}", "{'m':{'a':1}}", "{'m':{'t':1}}"}, "{'m':{'t':1,'a':1}}");
    row("added and removed", {"{'a':1,'b':1}", "{'b':1,'c':1}", "{'a':1,'d':1}"}, "{'d':1,'c':1}");
    row("dotted name", {"{'m.a':1,'m':{'a':1}}", "{'m.a':2,'m':{'a':1}}", "{'m.a':1,'m':{'a':3}}"},
        "{'m.a':2,'m':{'a':3}}");
    row("encoded again",
        {"{'a':['<',{'x':1,'y':2}]}", "{'a':[]}", "{'a':['\\u003c',{'y':2,'x':1}]}"}, "{'a':[]}");
    row("same change", {"{'a':1,'t':1}", "{'a':2,'t':1}", "{'a':2,'t':2}"}, "{'a':2,'t':2}");
    row("repeated name", {"{'t':0,'t':1}", "{'t':0,'t':1,'a':1}", "{'t':0,'t':2}"},
        "{'t':0,'t':2,'a':1}");
    row("same field", {"{'m':{'a':1},'b':1}", "{'m':{'a':2},'b':2}", "{'m':{'a':3},'b':3}"},
        "!m.a b");
    row("array", {"{'a':[1,1]}", "{'a':[2,1]}", "{'a':[1,2]}"}, "!a");
    row("removed by us", {"{'m':{'t':1}}", "{}", "{'m':{'t':2}}"}, "!m");
    row("removed by them", {"{'a':1}", "{'a':2}", "{}"}, "!a");
    row("long numbers", {"{'a':9007199254740992}", "{'a':1}", "{'a':9007199254740993}"}, "!a");
    row("any case", {"{}", "{'weight':1}", "{'Weight':2}"}, "!Weight", "kitex");
    row("text", {"a:1", "a:2", "a:3"}, "!", "go-zero");
    row("broken", {"{'a':1}", "{'a':2}", "{'a"}, "!");
    row("query", {"g=a%20b&state=active", "g=a%20b&state=inactive", "calls=2&g=a+b&state=active"},
        "calls=2&g=a+b&state=inactive", "rpcx");
    row("query conflict", {"calls=1", "calls=1&weight=2", "calls=2&weight=3"}, "!weight", "rpcx");
}

void TestRebase::mergesByField()
{
    QFETCH(QString, layout);
    QFETCH(QByteArrayList, values);
    const Instance seen{.document = values[0], .registry = {Api::V3, layout}};
    const Rebased rebased = rebasedValue(seen, values[1], values[2]);
    QTEST(rebased.value.value_or('!' + rebased.conflicts.join(u' ').toUtf8()), "expected");
}

void TestRebase::recognisesARegistration()
{
    const QByteArray value = R"({"id":"a","name":"web","version":"1","endpoints":["grpc://h:9"]})";
    const Instance seen = layoutOf(RegistryId(Api::V3, u"kratos"_s))
                              .decode({u"/microservices/web/a"_s, value, 1, 2, 7}, Api::V3, {});
    const auto isSame = [&seen](const QByteArray &document, qint64 created, qint64 lease) {
        return isSameRegistration(seen, withEntry(seen, {seen.key, document, created, 9, lease}));
    };
    QVERIFY(isSame(QByteArray(value).replace("\"1\"", "\"2\""), 1, 7));
    QVERIFY(!isSame(value, 8, 7));
    QVERIFY(!isSame(value, 1, 8));
    QVERIFY(!isSame(QByteArray(value).replace(":9", ":8"), 1, 7));
    const Instance drained = withValue(seen, QByteArray(value).replace("\"grpc://h:9\"", ""));
    QVERIFY(isSameRegistration(withAddressOf(drained, seen), drained));
}

void TestRebase::toleratesOnlyNoise()
{
    for (const Api api : {Api::V2, Api::V3}) {
        const QString key = u"/rpcx_test/web/tcp@h:9"_s.mid(api == Api::V2 ? 1 : 0);
        const Instance seen =
            layoutOf(RegistryId(api, u"rpcx"_s)).decode({key, "calls=1&group=a", 1, 2}, api, {});
        const Instance noisy = withValue(seen, "calls=2&group=a");
        const Instance changed = withValue(seen, "calls=2&group=b");
        QVERIFY(isTolerated(seen, seen, Tolerance::Noise));
        QVERIFY(isTolerated(seen, noisy, Tolerance::Noise));
        QVERIFY(!isTolerated(seen, changed, Tolerance::Noise));
        QCOMPARE(isTolerated(seen, changed, Tolerance::OtherFields), api == Api::V3);
    }
}

QTEST_GUILESS_MAIN(TestRebase)

} // namespace RebaseTests

#include "tst_rebase.moc"
