// SPDX-License-Identifier: MIT
#include "base/connectionstring.h"
#include "base/json.h"
#include "base/jsonpath.h"
#include "historyrecords.h"
#include "layout/editrules.h"
#include "model/base/savefile.h"
#include "model/rows/instancefilter.h"
#include "model/session/settings.h"
#include "seededrandom.h"
#include "testmain.h"

#include <QTemporaryDir>
#include <QTest>
#include <QTimeZone>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace TypedValuesTests {

constexpr auto document =
    R"({"on":true,"n":1,"version":"v1.20","tags":["a"],"ports":[1],"q":"w=5",)"
    R"("m":{"zone":"eu-1a","id":1},"o":{"id":1},"team":"订单（华东）"})";

static QDateTime now()
{
    return {QDate(2026, 12, 27), QTime(9, 0), QTimeZone("Shanghai", 8 * 3600, {}, u"CST"_s)};
}

static Row rowWith(const QByteArray &value)
{
    Row row;
    row.instance = HistoryRecords::instance({u"services/api/1"_s, value}, 1);
    return row;
}

/// The top-level field after PATH=TEXT.
static QByteArray edited(const QString &typed)
{
    const QString path = typed.section(u'=', 0, 0);
    const auto value =
        withTypedField(*rowWith(document).instance, path, typed.section(u'=', 1), false);
    return value ? Json::valueAt(*value, path.section(u'[', 0, 0)).toByteArray() : "refused"_ba;
}

static QString randomText(QRandomGenerator &random, QStringView alphabet)
{
    QString text;
    for (int i = random.bounded(1, 7); i > 0; --i)
        text += alphabet[random.bounded(alphabet.size())];
    return text;
}

/// A typed value is read as it was meant, or refused.
class TestTypedValues : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void readsTimes();
    void refusesTimesThatOccurTwiceOrNever();
    void timesPrintBack();
    void fieldsKeepTheirTypes();
    void fieldsPrintBack();
    void readsFilters();
    void filtersFindThePrintedValue();
    void takesATrailingComma();
    void unclearSettingsArePrivate_data();
    void unclearSettingsArePrivate();
    void invalidSettingsDeleteNothing_data();
    void invalidSettingsDeleteNothing();
};

void TestTypedValues::readsTimes()
{
    const std::map<QString, QString> cases{
        {u"27T04:00:00"_s,
         u"2026/12/27 04:00:00|2026-12-27 4:00|2026.12.27 04:00|2026-12-27T04|1798315200|1798315200000|@1798315200.0|1798315200000000000|2026-12-27 04:00:00.000000123 +0800 CST m=+0.1|2026-12-26 23:00:00 +0300 +03|2026-12-26T15:00:00-05:00|2026-12-27 4:00 GMT+8|Sun Dec 27 04:00:00 CST 2026|Sat Dec 26 08:00:00 PM UTC 2026|Sat, 26 Dec 2026 20:00:00 +0000|Sat 26 Dec 21:00:00 CET 2026|Dec 27 04:00:00|Dec 27, 2026, 4:00 AM|20:00Z|4am|2026年 12月 27日 星期日 04:00:00 CST|12月27号凌晨四点|今天4点|０４：００"_s},
        {u"27T08:30:00"_s,
         u"now-30m|30分钟|30 分钟前|三十分钟以前|半小时前|最近30分钟|last 30 minutes|今早八点半|8时30分"_s},
        {u"27T07:30:00"_s, u"一个半小时前|1小时30分钟|1H30M|PT90M"_s},
        {u"26T18:02:00"_s, u"昨天 18:02|昨天下午6点零二分|昨晚6:02|6:02 pm"_s},
        {u"25T09:00:00"_s, u"两天前|前天上午9点"_s},
        {u"27T00:00:00"_s, u"2026-12-26T24:00|12 am|2026年12月27日"_s},
        {u"refused"_s,
         u"1M|now-1M|1M2d|2026-12-27 04.30|2026-12-27 04:30.5|now-1d/d|now+1h|01/02/2026|20261227|两三天前|1个月前|昨晚12点|2026-12-26 04:00 IST|2026-02-30|Sun 4:00|周一 4点|13:00 am|Dec 2026|4:00-5:00|前 4:00|2026-12-26 4:00 at|"_s}};
    for (const auto &[expected, texts] : cases) {
        for (const QStringList all = texts.split(u'|'); const QString &text : all) {
            const Result<Moment> moment = Moment::parse(text, now());
            QCOMPARE(text + u' ' + (moment ? moment->time.toString(u"ddTHH:mm:ss") : u"refused"_s),
                     text + u' ' + expected);
        }
    }
}

void TestTypedValues::refusesTimesThatOccurTwiceOrNever()
{
    const QDateTime berlin = now().toTimeZone(QTimeZone("Europe/Berlin"));
    QVERIFY(!Moment::parse(u"2026-10-25 02:30"_s, berlin));
    QVERIFY(!Moment::parse(u"2026-03-29 02:30"_s, berlin));
    QCOMPARE(Moment::parse(u"2026-10-25 02:30 CET"_s, berlin)->time.toUTC().time(), QTime(1, 30));
}

void TestTypedValues::timesPrintBack()
{
    QRandomGenerator random = seededRandom();
    for (int i = 0; i < 100; ++i) {
        const QDateTime time = now().addSecs(-random.bounded(700'000'000));
        QStringList texts{QString::number(time.toSecsSinceEpoch()),
                          u"now-%1s"_s.arg(time.secsTo(now()))};
        for (const Qt::DateFormat format : {Qt::ISODate, Qt::RFC2822Date, Qt::TextDate})
            texts += time.toOffsetFromUtc(900 * random.bounded(-48, 56)).toString(format);
        for (const QStringView format : std::initializer_list<QStringView>{
                 u"yyyy/M/d H:mm:ss", u"ddd MMM d hh:mm:ss AP yyyy", u"yyyy年M月d日H点m分s秒"})
            texts += QLocale::c().toString(time, format);
        for (const QString &text : std::as_const(texts)) {
            const Result<Moment> moment = Moment::parse(text, now());
            QVERIFY2(moment && moment->time == time, qPrintable(text));
        }
    }
}

void TestTypedValues::fieldsKeepTheirTypes()
{
    const std::map<QString, QByteArray> cases{{u"on=False"_s, "false"},
                                              {u"on=0"_s, "false"},
                                              {u"on=yes"_s, "true"},
                                              {u"on=maybe"_s, "refused"},
                                              {u"n=0,5"_s, "0.5"},
                                              {u"n=.5"_s, "0.5"},
                                              {u"n=+5"_s, "5"},
                                              {u"n=05"_s, "5"},
                                              {u"n=５"_s, "5"},
                                              {u"n=1,000"_s, "refused"},
                                              {u"n="_s, "refused"},
                                              {u"n=5s"_s, "refused"},
                                              {u"n=null"_s, "refused"},
                                              {u"version=05"_s, "\"05\""},
                                              {u"new=1"_s, "\"1\""},
                                              {u"tags[0]=b"_s, "[\"b\"]"},
                                              {u"ports[1]=2"_s, "[1,2]"},
                                              {u"tags[7]=b"_s, "refused"},
                                              {u"none[0]=b"_s, "refused"},
                                              {u"tags=b"_s, "refused"},
                                              {u"tags=[]"_s, "[]"},
                                              {u"m=1"_s, "refused"},
                                              {u"/m/k=2"_s, "refused"},
                                              {u".m.k=2"_s, "refused"},
                                              {u"$.m.k=2"_s, "refused"},
                                              {u"token=***"_s, "refused"},
                                              {u"q=a://u:***@h"_s, "refused"},
                                              {u"q=***"_s, "\"***\""}};
    for (const auto &[typed, expected] : cases)
        QCOMPARE(typed.toUtf8() + ' ' + edited(typed), typed.toUtf8() + ' ' + expected);
    const Instance instance = *rowWith(document).instance;
    QVERIFY(!withTypedField(instance, u"tags"_s, u"[\"a://u:***@h\"]"_s, true));
    QVERIFY(!withTypedField(instance, u"token"_s, u"\"***\""_s, true));
    QVERIFY(withTypedField(instance, u"tags"_s, u"[\"a://u:p@h\"]"_s, true));
}

void TestTypedValues::fieldsPrintBack()
{
    QRandomGenerator random = seededRandom();
    int accepted = 0;
    for (int i = 0; i < 3000; ++i) {
        const QString text = randomText(random, u"00123456789.,+-e x");
        QCOMPARE(Json::text(edited("version="_L1 + text)), text);
        const QByteArray json = edited("n="_L1 + text);
        if (json == "refused")
            continue;
        ++accepted;
        QCOMPARE(json.toDouble(), QString(text).replace(u',', u'.').toDouble());
        QCOMPARE(edited("n="_L1 + QString::fromLatin1(json)), json);
    }
    QVERIFY(accepted > 500);
}

void TestTypedValues::readsFilters()
{
    const Row row = rowWith(document);
    for (
        const QStringList all =
            u"version：v1|“v1”|api　v1|version=v1|version==v1.20|version!=v2|version＝“v1。20”|zone:eu-1a|zone=eu|！web|team：订单（华东）|（华东）|w=5|/（华东）/"_s
                .split(u'|');
        const QString &text : all)
        QVERIFY2(InstanceFilter::parse(text)->matches(row), qPrintable(text));
    const std::map<QString, QString> hints{{u"api AND v1"_s, u"Leave out AND"_s},
                                           {u"api OR web"_s, u"/a|b/"_s},
                                           {u"-web"_s, u"!web"_s},
                                           {u"ap*"_s, u"wildcard"_s},
                                           {u"id:1"_s, u"write m.id or o.id"_s},
                                           {u"version=v1.2"_s, {}},
                                           {u"version!=v1"_s, {}}};
    for (const auto &[text, hint] : hints) {
        const InstanceFilter filter = *InstanceFilter::parse(text);
        QVERIFY2(!filter.matches(row) && filter.hints({row}).join(u' ').contains(hint),
                 qPrintable(text));
    }
}

void TestTypedValues::filtersFindThePrintedValue()
{
    QRandomGenerator random = seededRandom();
    for (int i = 0; i < 500; ++i) {
        const QString value = randomText(random, u"ab1 .:=!*/-：！订");
        const auto rowOf = [](const QString &text) {
            return rowWith("{\"m\":{\"z\":" + Json::quoted(text) + "}}");
        };
        for (const QString &form : {u"m.z:\"%1\""_s, u"z=\"%1\""_s, u"z：“%1”"_s}) {
            const InstanceFilter filter = *InstanceFilter::parse(form.arg(value));
            QVERIFY2(filter.matches(rowOf(value)) && !filter.matches(rowOf(value + u'x')),
                     qPrintable(form.arg(value)));
        }
    }
}

void TestTypedValues::takesATrailingComma()
{
    const Result<ConnectionString> connection = ConnectionString::parse(u"a:1,"_s);
    QVERIFY(connection);
    QCOMPARE(connection->endpoints.size(), 1);
}

void TestTypedValues::unclearSettingsArePrivate_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<bool>("isKept");
    QTest::addColumn<bool>("isReported");
    QTest::newRow("no") << "[journal]\nkept=no"_ba << false << false;
    QTest::newRow("off") << "[journal]\nkept=Off"_ba << false << false;
    QTest::newRow("comment") << "# mine\n[journal]\nkept=yes"_ba << true << false;
    QTest::newRow("latin1") << "[journal]\nkept=false\n; B\xfcro"_ba << false << true;
    QTest::newRow("value") << "[journal]\nkept=flase"_ba << false << true;
    QTest::newRow("key") << "[journal]\nkeep=false"_ba << false << true;
    QTest::newRow("section") << "[jounral]\nkept=false"_ba << false << true;
    QTest::newRow("syntax") << "[journal]\nkept: false"_ba << false << true;
    QTest::newRow("days") << "[journal]\ndays=7d"_ba << false << true;
    QTest::newRow("negative days") << "[journal]\ndays=-1"_ba << true << true;
    QTest::newRow("zoom") << "[view]\nzoom=201"_ba << true << true;
    QTest::newRow("budget") << "[leases]\nbudget=0"_ba << true << true;
    QTest::newRow("nodes") << "[demo]\nnodes=2"_ba << true << true;
    QTest::newRow("scheme") << "scheme=black"_ba << true << true;
    QTest::newRow("limits") << "[journal]\nmegabytes=10000\ndays=0"_ba << true << false;
    QTest::newRow("large") << QByteArray(17 << 20, '\n') << false << true;
    QTest::newRow("unrelated") << "[view]\nzoom=big"_ba << true << true;
}

void TestTypedValues::unclearSettingsArePrivate()
{
    QFETCH(QByteArray, text);
    const QTemporaryDir folder;
    QCOMPARE(saveFile(folder.filePath(u"a.conf"_s), text), QString());
    const Settings settings(folder.filePath(u"a.conf"_s));
    QTEST(!settings.historyOptions().folder.isEmpty(), "isKept");
    QTEST(settings.problems().join(u' ').contains("a.conf"_L1), "isReported");
}

void TestTypedValues::invalidSettingsDeleteNothing_data()
{
    QTest::addColumn<QByteArray>("line");
    for (const char *line : {"megabytes=0", "megabytes=-1", "megabytes=10001",
                             "megabytes=", "megabytes=5GB", "megabytes=5,000", "megabytes=1.5",
                             "megabytes=4294967297", "megabyte=5000", "days=-7", "days=4294967297"})
        QTest::newRow(line) << QByteArray(line);
}

void TestTypedValues::invalidSettingsDeleteNothing()
{
    QFETCH(QByteArray, line);
    const QTemporaryDir folder;
    QCOMPARE(saveFile(folder.filePath(u"a.conf"_s), "[journal]\nkept=true\n" + line), QString());
    const Settings settings(folder.filePath(u"a.conf"_s));
    QCOMPARE(settings.problems().size(), 1);
    QCOMPARE(settings.historyOptions().maxDays, 0);
    QCOMPARE(settings.historyOptions().maxBytes >> 20, line.startsWith("days") ? 500 : 10'000);
}

QTEST_GUILESS_MAIN(TestTypedValues)

} // namespace TypedValuesTests

#include "tst_typedvalues.moc"
