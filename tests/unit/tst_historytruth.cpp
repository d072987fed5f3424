// SPDX-License-Identifier: MIT
#include "files.h"
#include "historyrecords.h"
#include "model/base/savefile.h"
#include "testmain.h"

#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace HistoryTruthTests {

using namespace HistoryRecords;

static qint64 minutesAgo(qint64 minutes)
{
    static const qint64 now = QDateTime::currentMSecsSinceEpoch();
    return now - minutes * 60'000;
}

/// What the history claims to know.
class TestHistoryTruth : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void coversOtherProgramsWrites();
    void survivesAClockJump_data();
    void survivesAClockJump();
    void saysWhatAnImportDropped();
    void coversWhatTheLongerRecordingSaw();
    void testRegistrationIsNoOutage();
    void placesDeparturesThatWereRecordedOutOfOrder();
};

void TestHistoryTruth::coversOtherProgramsWrites()
{
    HistoryStore store;
    store.open({}, {});
    store.write(source(), Baseline{1}, minutesAgo(9), GapReason::Pending);
    for (const int minute : {9, 8})
        store.write(source(),
                    {{1, 1, false, minutesAgo(minute), minutesAgo(minute - 1), {}, 58 - minute}});
    store.write(source(), Baseline{60}, minutesAgo(1), GapReason::Compacted);
    QCOMPARE(stateOf(store, {.revision = 50}).unknown, QStringList());
    QCOMPARE(spanOf(store).gaps.value(0).revisions.from, 50);
    QCOMPARE(*store.read(
                 [](Database &database) { return database.integer("SELECT count(*) FROM marks"); }),
             1);

    // A key that the watch did not deliver disproves it.
    store.write(source(), {70, {instance(record(u"web"_s, u"a"_s), 40)}}, 0, GapReason::Compacted);
    QCOMPARE(spanOf(store).gaps.value(0).revisions.from, 1);
}

void TestHistoryTruth::survivesAClockJump_data()
{
    QTest::addColumn<int>("began"); // this and the next two: minutes ago
    QTest::addColumn<int>("ended");
    QTest::addColumn<int>("asked");
    QTest::addColumn<int>("count"); // -1: unknown
    QTest::newRow("short recording") << 40 << 38 << 39 << -1;
    QTest::newRow("long recording") << 300 << 38 << 39 << -1;
    QTest::newRow("before the overlap") << 300 << 38 << 200 << 0;
    QTest::newRow("still in the future") << 300 << -10 << 85 << 1;
}

void TestHistoryTruth::survivesAClockJump()
{
    QFETCH(int, began);
    QFETCH(int, ended);
    QFETCH(int, asked);
    HistoryStore store;
    store.open({}, {});
    store.write(source(), Baseline{1}, minutesAgo(began), GapReason::Pending);
    store.write(source(), {{1, 1, false, minutesAgo(began), minutesAgo(ended)}});
    store.write(source(), {2, {instance(record(u"web"_s, u"a"_s), 2)}}, minutesAgo(90),
                GapReason::Pending);
    store.write(source(), {{2, 2, false, minutesAgo(90), minutesAgo(80)}});
    const PastState state = stateOf(store, {storedTime(minutesAgo(asked))});
    QTEST(state.unknown.isEmpty() ? int(state.instances.size()) : -1, "count");
    QCOMPARE(state.unknown.filter(u"clock"_s), state.unknown);
}

void TestHistoryTruth::saysWhatAnImportDropped()
{
    const QTemporaryDir folder;
    const QByteArray line =
        JournalEntry{.time = storedTime(minutesAgo(1)), .key = QString(1000, u'k')}.toJson() + '\n';
    QCOMPARE(saveFile(folder.filePath(u"old"_s), line.repeated(1500)), QString());
    HistoryStore store;
    const QSignalSpy warnings(&store, &HistoryStore::warned);
    store.open({folder.path(), 1 << 20}, {.journalFiles = {u"old"_s}});
    const QString warning = warnings.value(0).value(0).toString();
    QVERIFY2(warning.contains("of 1500 old journal entries"_L1), qPrintable(warning));
}

void TestHistoryTruth::testRegistrationIsNoOutage()
{
    const Layout::Record hello = record(u"hello"_s, u"a"_s);
    HistoryStore store;
    store.open({}, {});
    store.write(source(), {1, {instance(hello, 1)}}, minutesAgo(9), GapReason::Pending);
    store.write(source(),
                {{1, 2, false, minutesAgo(9), minutesAgo(8), {expired(hello, 2, minutesAgo(8))}}});
    QCOMPARE(spanOf(store).summaries.size(), 1);
    store.append({{.time = storedTime(minutesAgo(9)),
                   .key = hello.key,
                   .ours = true,
                   .registry = source().registry}});
    QCOMPARE(spanOf(store).summaries.size(), 0);
}

void TestHistoryTruth::coversWhatTheLongerRecordingSaw()
{
    const qint64 start = minutesAgo(9);
    HistoryStore store;
    store.open({}, {});
    store.write(source(), Baseline{1}, start, GapReason::Pending);
    store.write(source(), {{1, 1, false, start, start + 3000, {}, 3}});
    store.write(source(), Baseline{1}, start + 1000, GapReason::Pending);
    store.write(source(), Baseline{9}, start + 5000, GapReason::Compacted);
    store.write(source(), {{1, 1, false, start + 1000, start + 9000, {}, 9}});
    QCOMPARE(spanOf(store).gaps.size(), 0);
}

void TestHistoryTruth::placesDeparturesThatWereRecordedOutOfOrder()
{
    const Layout::Record first = record(u"web"_s, u"a"_s);
    const Layout::Record second = record(u"web"_s, u"b"_s);
    HistoryStore store;
    store.open({}, {});
    store.write(source(), {1, {instance(first, 1), instance(second, 1)}}, minutesAgo(9),
                GapReason::Pending);
    store.write(source(),
                {{1,
                  3,
                  false,
                  minutesAgo(9),
                  minutesAgo(1),
                  {expired(second, 3, minutesAgo(8)), expired(first, 2, minutesAgo(8) + 1)}}});
    const PastState state = stateOf(store, {storedTime(minutesAgo(5))});
    QCOMPARE(state.unknown, QStringList());
    QCOMPARE(state.instances.size(), 0);
}

QTEST_GUILESS_MAIN(TestHistoryTruth)

} // namespace HistoryTruthTests

#include "tst_historytruth.moc"
