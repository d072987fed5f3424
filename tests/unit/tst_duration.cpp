// SPDX-License-Identifier: MIT
#include "base/duration.h"
#include "seededrandom.h"
#include "testmain.h"

#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using std::chrono::milliseconds;

namespace DurationTests {

class TestDuration : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void accepts_data()
    {
        QTest::addColumn<int>("expected"); // in milliseconds
        const auto rows = [](milliseconds time, std::initializer_list<const char *> texts) {
            for (const char *text : texts)
                QTest::newRow(text) << int(time.count());
        };
        rows(30s, {"30", "30s", "30S", " 30 s ", "30sec", "30 seconds", "+30", "3e1", "PT30S",
                   "0.5m", ".5min", "00:00:30", "30000ms", "30."});
        rows(2500ms, {"2.5", "2,5", "2s500ms", "2500000us", "2500000µs", "0:00:02.5"});
        rows(90min, {"1h30m", "1h 30min", "1.5h", "1H30M", "pt1h30m", "1:30:00", "90 minutes"});
        rows(24h, {"1d", "1 day", "P1D", "24h0m0s"});
        rows(0ms, {"0", "0s"});
        rows(125ms, {"0,125"});
        rows(168h, {"1w"});
    }

    void accepts()
    {
        QFETCH(int, expected);
        const auto parsed = parseDuration(QString::fromUtf8(QTest::currentDataTag()), {});
        QVERIFY2(parsed, parsed ? "" : qPrintable(parsed.error().detail));
        QCOMPARE(parsed->count(), expected);
    }

    void refuses_data()
    {
        QTest::addColumn<QString>("words");
        const auto rows = [](const QString &words, std::initializer_list<const char *> texts) {
            for (const char *text : texts)
                QTest::newRow(text) << words;
        };
        rows(u"--for must be a number of seconds"_s, {" ", "s", "ten", "nan", "inf", "5x", "1 2",
                                                      "1.2.3", "P", "P1M", "1y", "0x10", "--1"});
        rows(u"--for is ambiguous"_s, {"1:30", "1h30", "1,000", "1M"});
        rows(u"--for must be at least 1 second."_s, {"0", "-5s", "999ms", "-1e999"});
        rows(u"--for must be at most 1000000000 seconds."_s, {"9000000001", "1e999", "99999w"});
    }

    void refuses()
    {
        QFETCH(QString, words);
        const auto parsed = parseDuration(QString::fromUtf8(QTest::currentDataTag()),
                                          {.name = u"--for"_s, .min = 1s});
        QVERIFY(!parsed);
        QVERIFY2(parsed.error().message().contains(words), qPrintable(parsed.error().message()));
    }

    void plainNumbersHaveTheGivenUnit()
    {
        QCOMPARE(parseDuration(u"250"_s, {.unit = 1ms})->count(), 250);
        QCOMPARE(parseDuration(u"2s"_s, {.unit = 1ms})->count(), 2000);
    }

    void anySpellingOfADurationIsThatDuration()
    {
        const std::pair<milliseconds, QStringList> units[]{
            {24h, {u"d"_s, u"day"_s, u"Days"_s}},
            {1h, {u"h"_s, u"H"_s, u"hr"_s, u"hours"_s}},
            {1min, {u"m"_s, u"min"_s, u"MINUTES"_s}},
            {1s, {u"s"_s, u"sec"_s, u"seconds"_s}},
            {1ms, {u"ms"_s, u"msec"_s}}};
        QRandomGenerator random = seededRandom();
        const auto blank = [&] { return QString(random.bounded(3), u' '); };
        for (int round = 0; round < 2000; ++round) {
            QString text = u"0s"_s;
            milliseconds sum{0};
            for (const auto &[length, names] : units) {
                if (random.bounded(2))
                    continue;
                const int count = random.bounded(1000);
                sum += count * length;
                text += blank() + QString::number(count) + blank()
                        + names[random.bounded(names.size())];
            }
            const auto parsed = parseDuration(text, {});
            QVERIFY2(parsed && *parsed == sum, qPrintable(text));
        }
    }

    void anyTextIsInRangeOrExplained()
    {
        const QStringList pieces =
            u"0 1 9 99999999999 . , : - + e E P T s m M h d ms µ % x"_s.split(u' ') << u" "_s;
        const DurationRules rules{.name = u"It"_s, .min = 1ms, .max = 1h};
        QRandomGenerator random = seededRandom();
        for (int round = 0; round < 10000; ++round) {
            QString text;
            for (int i = random.bounded(8); i > 0; --i)
                text += pieces[random.bounded(pieces.size())];
            const auto parsed = parseDuration(text, rules);
            QVERIFY2(parsed ? *parsed >= rules.min && *parsed <= rules.max
                            : parsed.error().message().startsWith("It "_L1),
                     qPrintable(text));
        }
    }
};

QTEST_GUILESS_MAIN(TestDuration)

} // namespace DurationTests

#include "tst_duration.moc"
