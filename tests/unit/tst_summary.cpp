// SPDX-License-Identifier: MIT
#include "base/duration.h"
#include "model/health/healthmonitor.h"
#include "model/items/summarymodel.h"
#include "modelfixture.h"
#include "testmain.h"

#include <QAbstractItemModelTester>
#include <QRandomGenerator>
#include <QTest>

#include <numeric>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace SummaryTests {

class TestSummary : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void followsRandomChanges();
    void chartsOnlyWhatWasObserved();
};

static SummaryRequest requestFor(const RowsUpdate &update)
{
    SummaryRequest request{.rows = update.rows,
                           .services = update.services,
                           .shown = std::vector<int>(size_t(update.rows.size()))};
    std::iota(request.shown.begin(), request.shown.end(), 0);
    return request;
}

void TestSummary::followsRandomChanges()
{
    QStringList paths;
    for (int i = 0; i < 24; ++i)
        paths.append(u"n/s%1/%2"_s.arg(i % 8).arg(i));
    const Rows all = makeRows(paths);
    QRandomGenerator random(1);
    HealthMonitor monitor;
    monitor.setListed(all.first().instance->registry, true);
    SummaryModel model(Summary::Kind::Service);
    const QAbstractItemModelTester tester(&model);
    Rows before;
    for (int round = 0; round < 100; ++round) {
        Rows rows;
        QMap<QString, QMap<QString, int>> expected;
        for (Row row : all) {
            const int version = random.bounded(4);
            if (version > 1)
                continue;
            edit(row, [=](Instance &instance) {
                instance.document = "{\"version\":" + QByteArray::number(version) + '}';
            });
            row.state = random.bounded(6) == 0 ? InstanceState::Late : InstanceState::Alive;
            ++expected[row.instance->service][QString::number(version)];
            rows.append(row);
        }
        const QPersistentModelIndex selected = model.index(0, Summary::Name);
        const QString name = selected.data().toString();
        const RowsUpdate update = monitor.update(std::exchange(before, rows), rows, {});
        SummaryRequest request = requestFor(update);
        request.keepsOrder = round % 3 == 1;
        model.apply(summarize(request, model.rows()), {});

        QCOMPARE(model.rowCount(), expected.size());
        QCOMPARE(update.services.size(), expected.size());
        QCOMPARE(selected.data().toString(), expected.contains(name) ? name : QString());
        for (const Summary &row : model.rows())
            QCOMPARE(row.totals.stats.versions, expected.value(row.totals.service));
        const auto rank = [](const Summary &row) {
            return std::pair(100 * row.totals.counts[InstanceState::Late]
                                 / row.totals.counts.total(),
                             row.totals.stats.versions.size());
        };
        QVERIFY(request.keepsOrder ? selected.row() <= 0
                                   : std::ranges::is_sorted(model.rows(), std::greater(), rank));
    }
}

void TestSummary::chartsOnlyWhatWasObserved()
{
    const Instance::Clock::time_point start(minuteOf(Instance::Clock::now()) + 1min);
    const Rows all = makeRows({u"n/s/1"_s, u"n/s/2"_s, u"n/s/3"_s});
    HealthMonitor monitor;
    monitor.setListed(all.first().instance->registry, true);
    RowsUpdate update;
    for (const auto &[time, count] : {std::pair(0s, 3), {70s, 1}, {80s, 3}, {250s, 2}}) {
        const EpochMs now = QDateTime::currentMSecsSinceEpoch() - since(start + time).count();
        monitor.record({Change::Kind::Changed, all.first()}, {0, now, now});
        update = monitor.update(update.rows, all.first(count), {now, start + time});
    }
    SummaryModel model(Summary::Kind::Service);
    model.apply(summarize(requestFor(update), {}), {});
    for (const auto minute : {0min, 1min, 2min, 3min, 4min, 6min})
        model.setNow(start + minute, minute == 3min);
    QCOMPARE(model.lastHour(model.at(0)).mid(52), (QList{-1, 3, 1, 3, -1, 2, -1, 2}));
    QCOMPARE(model.index(0, Summary::LastChange).data().toString(), u"1 min ago"_s);
    QCOMPARE(model.rows().first().totals.stats.lastHour(start + 2h), QList<int>(60, 2));

    QCOMPARE(model.sign(0), InstanceState::Alive);
}

QTEST_GUILESS_MAIN(TestSummary)

} // namespace SummaryTests

#include "tst_summary.moc"
