// SPDX-License-Identifier: MIT
#include "base/jsonedit.h"
#include "files.h"
#include "layout/editrules.h"
#include "layout/layouts.h"
#include "model/base/linediff.h"
#include "model/base/savefile.h"
#include "model/base/valuetext.h"
#include "model/edit/editlog.h"
#include "model/edit/editplan.h"
#include "testmain.h"

#include <QDir>
#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace EditPlanTests {

using Action = Edit::Action;
using Status = EditStep::Status;

/// What edits, weights and drains write, without etcd.
class TestEditPlan : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void setsFields_data();
    void setsFields();
    void keepsUntouchedBytes();
    void editsAnyBytes();
    void showsChangedLines();
    void validates_data();
    void validates();
    void followsTheFramework_data();
    void followsTheFramework();
    void neverWritesZeroWhereItRaisesTraffic();
    void warnsOfTheLastInstance();
    void undrainKeepsLaterChanges();
    void promisesNoUndoOfALeftover();
    void storesEdits();
    void neverOverwritesADamagedLog_data();
    void neverOverwritesADamagedLog();
    void guessesNoStoredField_data();
    void guessesNoStoredField();
};

constexpr auto kratosKey = "/microservices/web/a"_L1;
constexpr char kratosValue[] =
    R"({"id":"a","name":"web","metadata":null,"endpoints":["grpc://10.0.0.1:9"]})";

EditSurvey surveyOf(const QString &layout, const QMap<QString, QByteArray> &keys)
{
    const RegistryId registry = layoutOf(RegistryId(Api::V3, layout)).id(Api::V3);
    EditSurvey survey;
    for (auto each = keys.begin(); each != keys.end(); ++each)
        survey.entries.insert({registry, each.key()}, {each.key(), *each, 1, 2, 7, true});
    const QList<Instance> instances =
        layoutOf(registry).decodeAll(survey.entries.values(), Api::V3, {});
    for (const Instance &instance : instances)
        survey.instances.insert(instance.id(), instance);
    return survey;
}

EditStep firstStep(Action action, const EditSurvey &survey, qint64 weight = 0)
{
    return planEdits({.action = action, .instances = survey.instances.values(), .weight = weight},
                     survey)
        .steps.value(0);
}

void TestEditPlan::setsFields_data()
{
    QTest::addColumn<QByteArray>("before");
    QTest::addColumn<QString>("path");
    QTest::addColumn<QByteArray>("value"); // empty: remove
    QTest::addColumn<QByteArray>("after"); // empty: refused
    const auto row = [](const char *name, const char *before, const char *path, const char *value,
                        const char *after) {
        QTest::newRow(name) << QByteArray(before) << QString::fromUtf8(path) << QByteArray(value)
                            << QByteArray(after);
    };
    row("spaces", R"( { "a" : 1.50 , "b":"\u0041" } )", "a", "2",
        R"( { "a" : 2 , "b":"\u0041" } )");
    row("nested", R"({"m": {"x": 1, "y": 2}})", "m.y", "3", R"({"m": {"x": 1, "y": 3}})");
    row("added", "{\n \"a\": 1\n}", "b", "2", "{\n \"a\": 1,\n \"b\":2\n}");
    row("into null", R"({"m":null})", "m.x", "1", R"({"m":{"x":1}})");
    row("dotted name", R"({"m":{"x":1},"m.x":2})", "m.x", "3", R"({"m":{"x":1},"m.x":3})");
    row("last of two", R"({"a":1,"a":2})", "a", "3", R"({"a":1,"a":3})");
    row("element", R"({"a":[1, 2]})", "a.1", "3", R"({"a":[1, 3]})");
    row("removed", R"({"a":1, "b":2, "c":3})", "b", "", R"({"a":1, "c":3})");
    row("comma in a name", R"({"a,":1 ,"b,":2})", "b,", "3", R"({"a,":1 ,"b,":3})");
    row("into a number", R"({"a":1})", "a.b", "1", "");
    row("beyond an array", R"({"a":[]})", "a.2", "1", "");
}

void TestEditPlan::setsFields()
{
    QFETCH(QByteArray, before);
    QFETCH(QString, path);
    QFETCH(QByteArray, value);
    const auto result =
        Json::withValueAt(before, path, value.isEmpty() ? std::nullopt : std::optional(value));
    QTEST(result ? *result : QByteArray(), "after");
}

void TestEditPlan::keepsUntouchedBytes()
{
    const QByteArray original =
        "{\"n\":  12345678901234567890.0,\t\"s\":\"\\u00e9\xe2\x80\xae\\/\", \"w\":[1 ,{ }]}\n";
    const ValueText text(original);
    QCOMPARE(text.format(), ValueText::Format::Json);
    QCOMPARE(text.valueOf(text.text()), original);
    QCOMPARE(text.valueOf(text.text().replace("    1,"_L1, "    2,"_L1)),
             QByteArray(original).replace("[1", "[2"));
    QCOMPARE(text.valueOf(u"{oops"_s), "{oops"_ba);
}

void TestEditPlan::editsAnyBytes()
{
    for (const QByteArray &value :
         {"a\0b"_ba, "\xff"_ba, "a\rb"_ba, "x\xef\xbb\xbf"_ba, QByteArray(50'000, 'x')}) {
        const ValueText text(value);
        QCOMPARE(text.format(), ValueText::Format::Hex);
        QCOMPARE(text.valueOf(text.text()), value);
        QVERIFY(!text.valueOf(u"abc"_s) && !text.valueOf(u"zz"_s));
    }
    QCOMPARE(ValueText("10.0.0.1:80\n").text(), u"10.0.0.1:80\n"_s);

    const QByteArray mark = "\xef\xbb\xbf";
    const ValueText windows(mark + "a: 1\r\nb: 2\r\n");
    QCOMPARE(windows.text(), u"a: 1\nb: 2\n"_s);
    QCOMPARE(windows.valueOf(u"a: 1\nb: 3\nc: 4\n"_s),
             QByteArray(mark + "a: 1\r\nb: 3\r\nc: 4\r\n"));
    QCOMPARE(ValueText("a\r\nb\nc\r\nd\n").valueOf(u"b\nx\nd\n"_s), "b\nx\r\nd\n"_ba);
    const ValueText json(mark + "{\r\n \"a\": 1\r\n}");
    QCOMPARE(json.valueOf(json.text().replace(u'1', u'2')),
             QByteArray(mark + "{\r\n \"a\": 2\r\n}"));
}

void TestEditPlan::showsChangedLines()
{
    const auto marked = [](const QByteArray &before, const QByteArray &after) {
        QStringList lines;
        for (const DiffLine &line : lineDiff(before, after))
            lines += line.marked();
        return lines;
    };
    QCOMPARE(marked("a\nb\nc\nd", "a\nx\nc\nd\ne").join(u'|'), u"  a|- b|+ x|  c|  d|+ e"_s);
    QCOMPARE(marked({}, "a"), QStringList{u"+ a"_s});
    QVERIFY(marked("a\r\nb", "a\nb").constFirst().contains(u"line ends are removed"));
    const QByteArray many = "a\n"_ba.repeated(100'000);
    QCOMPARE(marked(many + "x", many + "y").size(), 9);
    QVERIFY(marked(many, "b\n"_ba.repeated(100'000)).size() < 5000);
}

void TestEditPlan::validates_data()
{
    QTest::addColumn<QByteArray>("value");
    QTest::addColumn<QString>("message");
    QTest::addColumn<QByteArray>("at");
    const auto row = [](const char *name, const char *from, const char *to, const char *message,
                        const char *at) {
        QTest::newRow(name) << QByteArray(kratosValue).replace(from, to)
                            << QString::fromUtf8(message) << QByteArray(at);
    };
    row("syntax", "null", "oops", "Invalid JSON", "oops");
    row("type", "null", R"({"weight":5})", "metadata must be", R"({"weight")");
    row("weight", "null", R"({"weight":"0.5"})", "must be an integer", R"("0.5")");
    row("key", R"("web")", R"("other")", "name must match the key", R"("other")");
}

void TestEditPlan::validates()
{
    QFETCH(QByteArray, value);
    QFETCH(QString, message);
    QFETCH(QByteArray, at);
    const Instance instance =
        *surveyOf(u"kratos"_s, {{kratosKey, kratosValue}}).instances.constBegin();
    const ValueFault fault = checkEditedValue(instance, value).value_or(ValueFault());
    QVERIFY2(fault.message.contains(message), qPrintable(fault.message));
    QCOMPARE(fault.offset, value.indexOf(at));
}

void TestEditPlan::followsTheFramework_data()
{
    QTest::addColumn<QString>("key");
    QTest::addColumn<QByteArray>("value");
    QTest::addColumn<QByteArray>("weighted"); // with 5; empty: refused
    QTest::addColumn<QByteArray>("drained");  // "-": deleted; empty: refused
    const auto row = [](const char *layout, const char *key, const char *value,
                        const char *weighted, const char *drained) {
        QTest::newRow(layout) << QString::fromUtf8(key) << QByteArray(value) << QByteArray(weighted)
                              << QByteArray(drained);
    };
    row("kratos", kratosKey.data(), R"({"id":"a","name":"web","endpoints":["grpc://h:9"]})",
        R"({"id":"a","name":"web","endpoints":["grpc://h:9"],"metadata":{"weight":"5"}})",
        R"({"id":"a","name":"web","endpoints":[]})");
    row("rpcx", "/rpcx_test/web/tcp@h:9", "group=a%20b&state=active",
        "group=a%20b&state=active&weight=5", "group=a%20b&state=inactive");
    row("skydns", "/skydns/test/web/x1", R"({"Host":"10.0.0.1"})",
        R"({"Host":"10.0.0.1","weight":5})", R"({"Host":""})");
    row("traefik", "traefik/http/services/web/loadbalancer/servers/0/url", "http://h:9", "5", "0");
    for (const char *layout : {"kitex", "hertz"}) {
        row(layout, QByteArray(layout + "/registry-etcd/web/h:9"_ba).constData(),
            R"({"network":"tcp","address":"h:9","weight":10})",
            R"({"network":"tcp","address":"h:9","weight":5})", "");
    }
    row("dubbo-app", "/services/web/h:9", R"({"ServiceName":"web","Host":"h","Port":9,"Weight":1})",
        R"({"ServiceName":"web","Host":"h","Port":9,"Weight":5})", "");
    row("go-micro", "/micro/registry/web/a",
        R"({"name":"web","nodes":[{"id":"a","address":"h:9"}]})", "", "-");
    row("goframe", "/service/default/default/web/latest/h:9", "{}", "", "-");
    row("etcd-naming", "shop/web/h:9", R"({"Op":0,"Addr":"h:9"})", "", "-");
    row("go-zero", "web.rpc/1", "h:9", "", "");
    row("native", "services/web/0", R"({"name":"web"})", "", "");
    row("traefik-tcp", "traefik/tcp/services/web/loadbalancer/servers/0/address", "h:9", "", "");
}

void TestEditPlan::followsTheFramework()
{
    QFETCH(QString, key);
    QFETCH(QByteArray, value);
    const EditSurvey survey =
        surveyOf(QString::fromLatin1(QTest::currentDataTag()), {{key, value}});
    QCOMPARE(survey.instances.size(), 1);
    const auto written = [](const EditStep &step) {
        return step.status == Status::Refused && !step.message.isEmpty()
                   ? QByteArray()
                   : step.swap.value.value_or("-");
    };
    QTEST(written(firstStep(Action::Weight, survey, 5)), "weighted");
    const EditStep drain = firstStep(Action::Drain, survey);
    QTEST(written(drain), "drained");
    QCOMPARE(drain.edit.isDrain, drain.status == Status::Planned);
}

void TestEditPlan::neverWritesZeroWhereItRaisesTraffic()
{
    for (const char *layout : {"skydns", "kitex", "hertz", "dubbo-app"})
        QVERIFY2(!checkWeight({Api::V3, QString::fromLatin1(layout)}, 0), layout);
    const EditSurvey survey =
        surveyOf(u"skydns"_s, {{u"/skydns/test/web/x1"_s, R"({"host":"10.0.0.1"})"}});
    QCOMPARE(firstStep(Action::Weight, survey, 0).status, Status::Refused);
    const auto byField = [&](const QString &text) {
        return planEdits({.instances = survey.instances.values(), .fields = {{u"Weight"_s, text}}},
                         survey)
            .steps.value(0);
    };
    QCOMPARE(byField(u"0"_s).status, Status::Refused);
    QCOMPARE(byField(u"0.5"_s).status, Status::Refused);
    QCOMPARE(byField(u"7"_s).swap.value, R"({"host":"10.0.0.1","Weight":7})"_ba);
}

void TestEditPlan::warnsOfTheLastInstance()
{
    const EditSurvey survey =
        surveyOf(u"kratos"_s,
                 {{kratosKey, kratosValue},
                  {u"/microservices/web/b"_s, QByteArray(kratosValue).replace("\"a\"", "\"b\"")}});
    const QList<Instance> both = survey.instances.values();
    QCOMPARE(planEdits({Action::Drain, both.first(1)}, survey).warnings, QStringList());
    QVERIFY(planEdits({Action::Drain, both}, survey).warnings.value(0).contains("keep calling"_L1));
    QCOMPARE(planEdits({.action = Action::Weight, .instances = both, .weight = 0}, survey)
                 .warnings.size(),
             1);
}

void TestEditPlan::undrainKeepsLaterChanges()
{
    const EditStep drain =
        firstStep(Action::Drain, surveyOf(u"kratos"_s, {{kratosKey, kratosValue}}));
    EditSurvey later =
        surveyOf(u"kratos"_s, {{kratosKey, drain.swap.value.value_or("").replace("null", "{}")}});
    QCOMPARE(firstStep(Action::Undrain, later).status, Status::Refused); // the address is not known
    later.edits = {drain.edit};
    const EditStep undrain = firstStep(Action::Undrain, later);
    QCOMPARE(undrain.swap.value, QByteArray(kratosValue).replace("null", "{}"));
    QCOMPARE(undrain.closes, QStringList{drain.edit.id});
    const EditRequest undo{
        .action = Action::Undo, .instances = {drain.edit.instance}, .editId = drain.edit.id};
    QCOMPARE(planEdits(undo, later).steps.value(0).status, Status::Conflict);
}

void TestEditPlan::promisesNoUndoOfALeftover()
{
    const QString server = u"traefik/http/services/web/loadbalancer/servers/0/"_s;
    const EditSurvey running =
        surveyOf(u"traefik"_s, {{server + "url"_L1, "http://a:1"}, {server + "weight"_L1, "0"}});
    const EditRequest undrain{Action::Undrain, running.instances.values()};
    QCOMPARE(planEdits(undrain, running).harm, Harm::None);
    const EditPlan retired =
        planEdits(undrain, surveyOf(u"traefik"_s, {{server + "weight"_L1, "0"}}));
    QCOMPARE(retired.count(Status::Planned), 1);
    QCOMPARE(retired.harm, Harm::Irreversible);
}

void TestEditPlan::storesEdits()
{
    const QTemporaryDir folder;
    Edit drain = firstStep(Action::Drain, surveyOf(u"kratos"_s, {{kratosKey, kratosValue}})).edit;
    drain.time = drain.time.addDays(-100);
    drain.after = "\xff\0"_ba;
    Edit old = newEdit(Action::Delete, drain.instance);
    old.time = drain.time;
    QVERIFY(EditLog(folder.path(), 1, {u"a:1"_s, u"b:1"_s}).change([&](Edits &edits) {
        edits = {old, drain};
    }));
    const Edits read = EditLog(folder.path(), 1, {u"b:1"_s}).read().value();
    QCOMPARE(read.size(), 1); // an open drain is kept, however old
    QCOMPARE(read[0].id, drain.id);
    QCOMPARE(read[0].after, drain.after);
    QCOMPARE(read[0].instance.url, u"grpc://10.0.0.1:9"_s);
    QCOMPARE(read[0].instance.lease, 7);
    QVERIFY(
        EditLog(folder.path(), 1, {u"c:1"_s}).read()->isEmpty()); // another cluster with this ID
}

void TestEditPlan::neverOverwritesADamagedLog_data()
{
    QTest::addColumn<QByteArray>("content");
    QTest::newRow("cut") << R"({"version":1,"ed)"_ba;
    QTest::newRow("empty") << QByteArray();
    QTest::newRow("not UTF-8") << "\xff{}"_ba;
    QTest::newRow("newer") << R"({"version":3,"addresses":["a:1"],"edits":[]})"_ba;
    QTest::newRow("entry") << R"({"version":1,"addresses":["a:1"],"edits":[{}]})"_ba;
}

void TestEditPlan::neverOverwritesADamagedLog()
{
    QFETCH(QByteArray, content);
    const QTemporaryDir folder;
    QFile file(folder.filePath(u"1-0.json"_s));
    QCOMPARE(saveFile(file.fileName(), content), QString());
    EditLog log(folder.path(), 1, {u"a:1"_s});
    QCOMPARE(log.read().error().message().count(QDir::toNativeSeparators(file.fileName())), 1);
    QVERIFY(!log.change([](Edits &) {}));
    QVERIFY(file.open(QFile::ReadOnly));
    QCOMPARE(file.readAll(), content);
}

void TestEditPlan::guessesNoStoredField_data()
{
    QTest::addColumn<QString>("field");
    QTest::addColumn<QString>("replacement");
    const auto row = [](const char *field, const char *replacement) {
        QTest::addRow("%s as %s", field, replacement)
            << QString::fromLatin1(field) << QString::fromLatin1(replacement);
    };
    row("lease", R"("lease": 7)");
    row("lease", R"("lease": "7.0")");
    row("drain", R"("drain": "true")");
    row("hasTtl", R"("hasTtl": 1)");
    row("before", R"("Before": null)");
    row("after", R"("after": "?")");
    row("value", R"("value": "eyJpZ")");
    row("key", R"("key": "")");
    row("term", R"("term": "2")");
    row("digests", R"("digests": null)");
    row("time", R"("time": "yesterday")");
    row("createRevision", R"("createRevision": "2")");
}

void TestEditPlan::guessesNoStoredField()
{
    QFETCH(QString, field);
    QFETCH(QString, replacement);
    const QTemporaryDir folder;
    const Edit drain = newEdit(
        Action::Drain, *surveyOf(u"kratos"_s, {{kratosKey, kratosValue}}).instances.begin());
    QVERIFY(EditLog(folder.path(), 1, {u"a:1"_s}).change([&](Edits &edits) { edits = {drain}; }));
    const QString path = QDir(folder.path()).entryInfoList(QDir::Files).constFirst().filePath();
    QString text = QString::fromUtf8(bytesInFile(path));
    text.replace(QRegularExpression(uR"("%1": [^,\n]*)"_s.arg(field)), replacement);
    QCOMPARE(saveFile(path, text.toUtf8()), QString());
    const Result<Edits> read = EditLog(folder.path(), 1, {u"a:1"_s}).read();
    QVERIFY(!read);
    QVERIFY2(read.error().detail.contains(uR"("%1" of entry 1)"_s.arg(field)),
             qPrintable(read.error().detail));
}

QTEST_GUILESS_MAIN(TestEditPlan)

} // namespace EditPlanTests

#include "tst_editplan.moc"
