// SPDX-License-Identifier: MIT
#include "seededrandom.h"
#include "testmain.h"
#include "truthchecker.h"
#include "truthplots.h"
#include "volume.h"

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace TruthTests {

struct Outcome
{
    QStringList falsehoods;
    QStringList omissions;
    QStringList rows;
};

Outcome play(quint32 seed, const QStringList &plots)
{
    QRandomGenerator random(seed);
    Truth::World world(random);
    Truth::Checker checker(world);
    Truth::schedulePlots(world, plots);
    world.run([&checker] { checker.checkStatus(); });
    const QJsonArray rows = world.observer.incidents();
    checker.checkHistory(rows);
    Outcome outcome{checker.falsehoods, checker.omissions, {}};
    for (const auto &row : rows) {
        const QDateTime began =
            QDateTime::fromString(row["began"_L1].toString(), Qt::ISODateWithMs);
        outcome.rows += u"%1 %2: %3"_s.arg(
            began.isValid() ? QString::number(world.observer.secondOf(began.toMSecsSinceEpoch()))
                            : u"?"_s,
            row["type"_L1].toString(), row["text"_L1].toString());
    }
    return outcome;
}

/// `status` and `history --incidents`, judged against stories that know what they did. STORIES sets
/// their number, and STORY plays only the one with that seed and prints its rows.
class TestTruth : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void saysNothingFalseOfRareOverlaps_data()
    {
        QTest::addColumn<quint32>("seed");
        QTest::addColumn<QStringList>("plots");
        QTest::newRow("a planned stop amid revocations")
            << 2997909290U << QStringList{u"power loss"_s, u"clean reboot"_s, u"frozen leader"_s};
        QTest::newRow("an unobserved stop before its host dies")
            << 4176140351U
            << QStringList{u"cut link"_s, u"two crashes on a host"_s, u"zone loss"_s};
        QTest::newRow("trouble after a cut link")
            << 1948346224U << QStringList{u"cut link"_s, u"rollback"_s, u"frozen leader"_s};
        QTest::newRow("a zone dies while our link is cut")
            << 3691499354U
            << QStringList{u"database without a leader"_s, u"cut link"_s, u"zone loss"_s};
        QTest::newRow("an unobserved stop before its zone dies")
            << 3733823902U << QStringList{u"cut link"_s, u"rolling deploy"_s, u"zone loss"_s};
        QTest::newRow("deploys while our link is cut")
            << 1857158729U
            << QStringList{u"cut link"_s, u"crash before its host dies"_s,
                           u"blue/green of many services"_s};
        QTest::newRow("a host dies while our link is cut")
            << 3231919744U << QStringList{u"cut link"_s, u"crash before its host dies"_s};
        QTest::newRow("a leader wakes while our link is cut")
            << 1976553123U << QStringList{u"frozen leader"_s, u"power loss"_s, u"cut link"_s};
    }

    void saysNothingFalseOfRareOverlaps()
    {
        QFETCH(quint32, seed);
        QFETCH(QStringList, plots);
        QCOMPARE(play(seed, plots).falsehoods, QStringList());
    }

    void saysNothingFalse()
    {
        QRandomGenerator seeds = seededRandom();
        const QStringList names = Truth::plotNames();
        const bool playsOne = qEnvironmentVariableIsSet("STORY");
        const int stories = playsOne ? 1
                            : qEnvironmentVariableIsSet("STORIES")
                                ? qEnvironmentVariableIntValue("STORIES")
                                : volume(20, 200);
        int wrong = 0;
        int incomplete = 0;
        for (int i = 0; i < stories; ++i) {
            const quint32 seed =
                playsOne ? qEnvironmentVariable("STORY").toUInt() : seeds.generate();
            // Half of the stories have one plot, and the others two or three that overlap.
            QRandomGenerator random(~seed);
            QStringList plots;
            for (int count = std::max(random.bounded(4), 1); count > 0; --count)
                plots += names.at(random.bounded(names.size()));
            plots.removeDuplicates();
            const Outcome outcome = play(seed, plots);
            wrong += int(!outcome.falsehoods.isEmpty());
            incomplete += int(!outcome.omissions.isEmpty());
            const QString story = u"STORY=%1 (%2)"_s.arg(seed).arg(plots.join(u", "_s));
            for (const QString &each : outcome.falsehoods)
                qInfo().noquote() << story << "FALSE" << each;
            for (const QString &each : outcome.omissions)
                qInfo().noquote() << story << "INCOMPLETE" << each;
            if (playsOne)
                qInfo().noquote() << u'\n' + outcome.rows.join(u'\n');
        }
        qInfo("%d stories: %d with a false statement, %d incomplete", stories, wrong, incomplete);
        QCOMPARE(wrong, 0);
        QVERIFY(incomplete <= stories / 20 + 2);
    }
};

QTEST_GUILESS_MAIN(TestTruth)

} // namespace TruthTests

#include "tst_truth.moc"
