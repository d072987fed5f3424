// SPDX-License-Identifier: MIT
#include "base/json.h"
#include "testmain.h"

#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace JsonTests {

class TestJson : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void fields_data();
    void fields();
    void badFields_data();
    void badFields();
    void object();
    void everyObject();
    void layoutOfText_data();
    void layoutOfText();
    void quoted_data();
    void quoted();
    void typedField_data();
    void typedField();
    void integers_data();
    void integers();
    void positions_data();
    void positions();
    void deepAndLong();
};

void TestJson::fields_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<QByteArrayList>("names");
    QTest::addColumn<QByteArrayList>("values");
    const auto row = [](const char *name, QByteArray text, QByteArrayList names,
                        QByteArrayList values) { QTest::newRow(name) << text << names << values; };
    row("empty", "{}", {}, {});
    row("blanks only", " \t\r\n{ \n } ", {}, {});
    row("keeps the order", R"({"z":1,"a":2,"m":3})", {"z", "a", "m"}, {"1", "2", "3"});
    row("keeps duplicates", R"({"a":1,"a":2})", {"a", "a"}, {"1", "2"});
    row("keeps digits", R"({"a":9007199254740993,"b":1.10,"c":1E+5,"d":-0})", {"a", "b", "c", "d"},
        {"9007199254740993", "1.10", "1E+5", "-0"});
    row("compacts values", R"({"a" : { "b" : [ 1 , "x y" ] } , "c" : [ ]})", {"a", "c"},
        {R"({"b":[1,"x y"]})", "[]"});
    row("signs in strings", R"({"a{":"}],:\"\\","b":2})", {"a{", "b"}, {R"("}],:\"\\")", "2"});
    row("escaped names", R"({"\u0061\n\"\/\\":1,"\ud83d\uded2":2,"":3})", {"a\n\"/\\", "🛒", ""},
        {"1", "2", "3"});
    row("names in any script", R"({"ключ":"价值"})", {"ключ"}, {"\"价值\""});
    row("literals", R"({"a":true,"b":false,"c":null})", {"a", "b", "c"}, {"true", "false", "null"});
}

void TestJson::fields()
{
    QFETCH(QByteArray, text);
    QFETCH(QByteArrayList, names);
    QFETCH(QByteArrayList, values);
    const auto result = Json::fields(text);
    QVERIFY2(result, result ? "" : qPrintable(result.error().detail));
    QByteArrayList actualNames;
    QByteArrayList actualValues;
    for (const auto &field : *result) {
        actualNames += field.name.toUtf8();
        actualValues += field.value;
    }
    QCOMPARE(actualNames, names);
    QCOMPARE(actualValues, values);
}

void TestJson::badFields_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<QString>("words"); // of the message
    const auto row = [](const char *name, QByteArray text, QString words) {
        QTest::newRow(name) << text << words;
    };
    row("empty", "", u"line 1, column 1"_s);
    row("text", "hello", u"line 1, column"_s);
    row("number", "42", u"must be a JSON object"_s);
    row("string", R"("hello")", u"must be a JSON object"_s);
    row("array", "[1]", u"must be a JSON object"_s);
    row("unterminated", R"({"a":1)", u"line 1"_s);
    row("trailing comma", R"({"a":1,})", u"line 1"_s);
    row("single quotes", "{'a':1}", u"line 1, column"_s);
    row("garbage after it", "{}x", u"line 1"_s);
    row("two documents", "{}{}", u"line 1"_s);
    row("on the third line", "{\n\"a\": 1,\n\"b\": tru }", u"line 3"_s);
    row("column counts characters", "{\"äöü\": \"\\q\"}", u"line 1, column 11"_s);
    row("unknown escape", R"({"a":"\x41"})", u"invalid escape sequence, at line 1, column 8"_s);
    row("line break in a string", "{\"a\":\"x\ny\"}", u"must be escaped"_s);
    row("tab in a name", "{\"a\tb\":1}", u"must be escaped"_s);
    row("leading zero", R"({"a":007})", u"line 1"_s);
    row("dot without digits", R"({"a":1.})", u"line 1"_s);
    row("dot first", R"({"a":.5})", u"line 1"_s);
    row("minus alone", R"({"a":-})", u"line 1"_s);
    row("exponent without digits", R"({"a":1e+})", u"line 1"_s);
    row("plus", R"({"a":+1})", u"line 1"_s);
    row("not a number", R"({"a":NaN})", u"line 1"_s);
    row("comment", "{/* x */}", u"line 1"_s);
    row("not UTF-8", "{\"a\":\"\xff\xfe\"}", u"line 1"_s);
    row("binary", QByteArray("\0\1\2", 3), u"line 1"_s);
    row("half an escape", R"({"a":"\u12"})", u"invalid escape sequence"_s);
    row("escape at the end", R"({"a":"\)", u"invalid escape sequence"_s);
    row("word", R"({"a":nul})", u"invalid value"_s);
    row("names a comment", "{\n// mine\n}", u"JSON has no comments"_s);
    row("names a last comma", R"({"a":[1, ]})", u"remove the trailing comma"_s);
    row("names a fence", "```json\n{}\n```", u"Markdown fence"_s);
    row("names NaN", R"({"a":NaN})", u"no NaN"_s);
    row("names quotes", "{'a':1}", u"straight double quotes"_s);
    row("word and more", R"({"a":nullx})", u"comma or }"_s);
    row("name without quotes", "{a:1}", u"double quotes"_s);
    row("no colon", R"({"a" 1})", u"colon"_s);
    row("no comma", R"({"a":[1 2]})", u"comma or ]"_s);
    row("wrong bracket", R"({"a":[1}})", u"comma or ]"_s);
    row("byte order mark", "\xEF\xBB\xBF{}", u"invalid value"_s); // JSON.parse refuses it, too
    row("two minuses", R"({"a":--1})", u"line 1"_s);
}

void TestJson::badFields()
{
    QFETCH(QByteArray, text);
    QFETCH(QString, words);
    const auto result = Json::fields(text);
    QVERIFY(!result);
    QCOMPARE(result.error().code, Error::Code::InvalidArgument);
    QVERIFY2(result.error().detail.contains(words), qPrintable(result.error().detail));
    QVERIFY(!result.error().detail.contains(u'\n'));
}

void TestJson::object()
{
    const QByteArray text = R"({"b":[1,2],"ä\"":{"x":null},"a":1.50})";
    QCOMPARE(Json::object(*Json::fields(text)), text);
    QCOMPARE(Json::object({}), "{}");
}

void TestJson::everyObject()
{
    QByteArrayList seen;
    const auto see = [&seen](const Json::Views &fields) {
        QByteArray object;
        for (const auto &[name, value] : fields)
            object += name.toByteArray() + value.toByteArray();
        seen.append(object);
    };
    QVERIFY(Json::forEachObject(R"({"a":1,"n":[{"b":"x"},[{}],{"c":null,"d":{"e":-1.5}}],"f":[]})",
                                see));
    QCOMPARE(seen, (QByteArrayList{R"("b""x")", "", R"("e"-1.5)", R"("c"null)", R"("a"1)"}));
    QVERIFY(Json::forEachObject("[]", see));
    for (const QByteArray bad : {"", "{\"a\":1", "{} {}", "[{}", "\xff"})
        QVERIFY(!Json::forEachObject(bad, see));
}

void TestJson::layoutOfText_data()
{
    QTest::addColumn<QByteArray>("compact");
    QTest::addColumn<QByteArray>("indented");
    const auto row = [](const char *name, QByteArray compact, QByteArray indented) {
        QTest::newRow(name) << compact << indented;
    };
    row("empty object", "{}", "{}");
    row("empty array", "[]", "[]");
    row("fields", R"({"a":1,"b":"x: y, {}"})", "{\n  \"a\": 1,\n  \"b\": \"x: y, {}\"\n}");
    row("nested", R"({"a":[1,{"b":[]},{}]})",
        "{\n  \"a\": [\n    1,\n    {\n      \"b\": []\n    },\n    {}\n  ]\n}");
}

void TestJson::layoutOfText()
{
    QFETCH(QByteArray, compact);
    QFETCH(QByteArray, indented);
    QCOMPARE(Json::indented(compact), indented);
    QCOMPARE(Json::compact(indented), compact);
    QCOMPARE(Json::indented(indented), indented);
    QCOMPARE(Json::compact(compact), compact);
}

void TestJson::quoted_data()
{
    QTest::addColumn<QString>("text");
    QTest::addColumn<QByteArray>("literal");
    QTest::newRow("empty") << QString() << QByteArray(R"("")");
    QTest::newRow("plain") << u"web"_s << QByteArray(R"("web")");
    QTest::newRow("escapes") << u"\"\\\b\f\n\r\t/"_s << QByteArray(R"("\"\\\b\f\n\r\t/")");
    QTest::newRow("controls") << QString(u"\u0000\u0001\u001f\u007f"_s)
                              << QByteArray("\"\\u0000\\u0001\\u001f\x7f\"");
    QTest::newRow("scripts") << u"äж购🛒\u2028"_s << QByteArray("\"äж购🛒\u2028\"");
    QTest::newRow("byte order mark") << u"\ufeffa\ufeff"_s << QByteArray("\"\ufeffa\ufeff\"");
    QTest::newRow("half a pair") << QString(QChar(0xd83d)) + u'x' << QByteArray(R"("\ud83dx")");
    QTest::newRow("half a pair at the end") << QString(QChar(0xd83d)) << QByteArray(R"("\ud83d")");
    QTest::newRow("other half") << QString(QChar(0xdeD2)) << QByteArray(R"("\uded2")");
}

void TestJson::quoted()
{
    QFETCH(QString, text);
    QFETCH(QByteArray, literal);
    QCOMPARE(Json::quoted(text), literal);
    QCOMPARE(Json::text(literal), text);
}

void TestJson::typedField_data()
{
    QTest::addColumn<QString>("key");
    QTest::addColumn<QString>("value");
    QTest::addColumn<QByteArray>("field"); // empty: refused
    const auto row = [](const char *key, const char *value, const QByteArray &field) {
        QTest::addRow("%s=%s", key, value)
            << QString::fromUtf8(key) << QString::fromUtf8(value) << field;
    };
    row("version", "1.0", R"({"version":"1.0"})");
    row("version", "", R"({"version":""})");
    row(" a b ", "say \"hi\" =🛒", R"({"a b":"say \"hi\" =🛒"})");
    row("n:", "9007199254740993", R"({"n":9007199254740993})");
    row("n :", "-1.50e3", R"({"n":-1.50e3})");
    row("list:", "[1, {\"a\": null}]", R"({"list":[1,{"a":null}]})");
    row("text:", "\"8080\"", R"({"text":"8080"})");
    for (const char *json : {"", "hello", "True", "007", "1.2.3", "1, 2", "1}", "1},{\"a\":2"})
        row("n:", json, {});
    row("", "1", {});
    row(":", "1", {});
}

void TestJson::typedField()
{
    QFETCH(QString, key);
    QFETCH(QString, value);
    QFETCH(QByteArray, field);
    const auto typed = Json::typedField(key, value);
    QCOMPARE(typed ? Json::object({*typed}) : QByteArray(), field);
}

void TestJson::integers_data()
{
    QTest::addColumn<QByteArray>("value");
    QTest::addColumn<qint64>("integer");
    const auto row = [](const char *value, qint64 integer) {
        QTest::newRow(value) << QByteArray(value) << integer;
    };
    constexpr qint64 most = std::numeric_limits<qint64>::max() / 2;
    row("5", 5);
    row("\"5\"", 5);
    row("-5", -5);
    row("\"\"", 0);
    row("five", 0);
    row("1e3", 0);
    row("9223372036854775807", most);
    row("\"-9223372036854775808\"", -most);
    row("99999999999999999999", 0);
}

void TestJson::integers()
{
    QFETCH(QByteArray, value);
    QTEST(Json::integer(value), "integer");
}

void TestJson::positions_data()
{
    QTest::addColumn<QByteArray>("before");
    QTest::addColumn<QByteArray>("after");
    QTest::addColumn<qsizetype>("line");
    QTest::addColumn<qsizetype>("column");
    const auto row = [](const char *tag, const char *before, const char *after, qsizetype line,
                        qsizetype column) {
        QTest::newRow(tag) << QByteArray(before) << QByteArray(after) << line << column;
    };
    row("nothing", "", "", 1, 1);
    row("the beginning", "", "{}", 1, 1);
    row("before a line", "", "\n\xff{\"a\":1}", 1, 1); // found by Qt 6.8 behind an empty view
    row("before lines", "", "x\n\n", 1, 1);
    row("a new line", "\n", "\n", 2, 1);
    row("amid a line", "\n\nab", "\n", 3, 3);
    row("characters", "\u00e4\U0001f600", "\n", 1, 4);
}

void TestJson::positions()
{
    QFETCH(QByteArray, before);
    QFETCH(QByteArray, after);
    const QByteArray text = before + after;
    // Whatever stands around the view
    const QByteArray around = "\n\n" + text + "\n\n";
    for (const QByteArrayView view :
         {QByteArrayView(text), QByteArrayView(around).sliced(2, text.size())}) {
        const Json::Position position = Json::position(view, before.size());
        QTEST(position.line, "line");
        QTEST(position.column, "column");
    }
}

void TestJson::deepAndLong()
{
    // Deeper than any document; it must be refused or read, but never overflow the stack.
    const QByteArray deep = "{\"a\":" + QByteArray(1000000, '[') + QByteArray(1000000, ']') + '}';
    QVERIFY(!Json::fields(deep));

    const QByteArray wide = "{" + QByteArray("\"a\":1,").repeated(100000) + "\"b\":2}";
    QVERIFY(!Json::forEachObject(wide, [](const Json::Views &) {}));
    QVERIFY(Json::fields(wide));

    const QByteArray longText = "{\"a\":\"" + QByteArray(5000000, 'x') + "\"}";
    const auto fields = Json::fields(longText);
    QVERIFY(fields);
    QCOMPARE(fields->front().value.size(), 5000002);
}

QTEST_GUILESS_MAIN(TestJson)

} // namespace JsonTests

#include "tst_json.moc"
