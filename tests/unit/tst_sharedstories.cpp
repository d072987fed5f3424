// SPDX-License-Identifier: MIT
#include "incidentstory.h"
#include "seededrandom.h"
#include "sharedsegments.h"
#include "testmain.h"
#include "volume.h"

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace SharedStoriesTests {

const QList<HistorySource> &sources()
{
    static const QList all{IncidentStory::sourceIn(Api::V2), IncidentStory::sourceIn(Api::V3)};
    return all;
}

/// States, causes and times.
QStringList verdictLines(const RowsUpdate &verdict)
{
    QStringList lines;
    for (const ServiceCounts &each : verdict.services) {
        if (stateOf(each) != ServiceState::Healthy)
            lines += u"%1 %2 %3 lost %4 at %5"_s
                         .arg(each.service, stateWord(stateOf(each)),
                              reasonWords(each.reasons).join(u','))
                         .arg(each.lost)
                         .arg(each.lastDeparture.bounds().text());
    }
    for (const Cause &each : verdict.causes)
        lines += u"%1 %2 at %3"_s.arg(each.kindWord(), each.where, each.when().text());
    return lines;
}

/// Of a program that starts now, and has this history.
QStringList verdictFrom(HistoryStore &store, const RowsUpdate &present, EpochMs now)
{
    HealthMonitor monitor;
    monitor.setDevelopment(false);
    for (const HistorySource &source : sources())
        monitor.setListed(source.registry, true);
    monitor.merge(joinedPast(store, sources()), {.now = now});
    return verdictLines(monitor.update({}, present.registered, {.now = now}));
}

QStringList historyLines(HistoryStore &store, const RowsUpdate &present, EpochMs now)
{
    QStringList lines;
    const HistorySpan span =
        joinedSpan(store, sources(), {.verdict = {.rows = present.registered, .now = now}});
    for (const HistoryEvent &each : span.events)
        lines += u"%1 %2 %3"_s.arg(each.when.text(), each.instance->service, eventText(each));
    for (const HistorySummary &each : span.summaries)
        lines += each.periodText() + u' ' + each.text;
    for (const HistoryGap &each : span.gaps)
        lines += each.text();
    lines.sort();
    return lines;
}

QStringList lacking(const QStringList &lines, const QStringList &other)
{
    QStringList rest;
    std::ranges::set_difference(lines, other, std::back_inserter(rest));
    return rest;
}

/// A machine that looks now and then. etcd has compacted what happened in between.
struct Visitor
{
    Visitor() { store.open({}, {}); }

    void arrive(const IncidentStory &story, EpochMs now)
    {
        for (const HistorySource &source : sources())
            store.write(source, story.baseline(source.registry.api()), now, GapReason::Compacted);
    }

    HistoryStore store;
};

/// Visitors know what the recorder knows, although it is killed in the middle of its writes.
class TestSharedStories : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void visitorsAgreeWithTheRecorder()
    {
        QRandomGenerator random = seededRandom();
        const int stories = qEnvironmentVariableIsSet("STORIES")
                                ? qEnvironmentVariableIntValue("STORIES")
                                : volume(4, 40);
        for (int number = 0; number < stories && !QTest::currentTestFailed(); ++number) {
            IncidentStory story(random, 5h);
            story.addRandomFaults();
            SharedSegments etcd;
            Visitor returning;
            story.run([&](int second) {
                if (second % 5 == 0 && !QTest::currentTestFailed())
                    step(story, etcd, returning, story.timeOf(second).toMSecsSinceEpoch(), random);
            });
        }
        qInfo("%d visits, %d of them amid trouble; %d differed from the running banner", m_visits,
              m_troubled, m_unlikeBanner);
        QVERIFY(m_troubled > 0);
        QVERIFY(m_unlikeBanner * 10 <= m_troubled);
    }

private:
    void step(IncidentStory &story, SharedSegments &etcd, Visitor &returning, EpochMs now,
              QRandomGenerator &random)
    {
        story.flush();
        const Publisher::Round round{.verdict = std::make_shared<const RowsUpdate>(story.verdict()),
                                     .now = now};
        if (random.bounded(20) == 0) {
            etcd.apply(etcd.plan(story.store(), sources(), round).write, random.bounded(3));
            return etcd.restart();
        }
        etcd.publish(story.store(), sources(), round);
        const QStringList banner = verdictLines(story.verdict());
        if (random.bounded(banner.isEmpty() ? 150 : 25) != 0)
            return;
        ++m_visits;
        m_troubled += banner.isEmpty() ? 0 : 1;
        const QStringList verdict = verdictFrom(story.store(), story.verdict(), now);
        const QStringList history = historyLines(story.store(), story.verdict(), now);
        m_unlikeBanner += verdict == banner ? 0 : 1;
        Visitor first;
        for (Visitor *visitor : {&first, &returning}) {
            visitor->arrive(story, now);
            etcd.readInto(visitor->store);
            QCOMPARE(visitor->store.shared().status().warning, QString());
            QCOMPARE(verdictFrom(visitor->store, story.verdict(), now).join(u'\n'),
                     verdict.join(u'\n'));
            const QStringList shown = historyLines(visitor->store, story.verdict(), now);
            QVERIFY2(shown == history, qPrintable(lacking(history, shown).join(u'\n') + u"\n--\n"_s
                                                  + lacking(shown, history).join(u'\n')));
        }
    }

    int m_visits = 0;
    int m_troubled = 0;
    int m_unlikeBanner = 0;
};

QTEST_GUILESS_MAIN(TestSharedStories)

} // namespace SharedStoriesTests

#include "tst_sharedstories.moc"
