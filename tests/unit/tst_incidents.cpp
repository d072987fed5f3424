// SPDX-License-Identifier: MIT
#include "incidentstory.h"
#include "model/base/markdown.h"
#include "model/history/incidentreport.h"
#include "seededrandom.h"
#include "testmain.h"
#include "volume.h"

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace IncidentsTests {

using Named = IncidentStory::Named;

QString describe(const Cause &cause)
{
    const std::set<QString> names = IncidentStory::namesOf(cause);
    return u"%1 %2%3 at %4: %5"_s.arg(
        cause.kindWord(), cause.where, cause.isElection ? u" election"_s : QString(),
        cause.when().text(clockText), QStringList(names.begin(), names.end()).join(u' '));
}

bool isSameCause(const Cause &a, const Cause &b)
{
    return a.kind == b.kind && a.where == b.where && a.isElection == b.isElection
           && a.isLoop() == b.isLoop();
}

bool shareALoss(const Cause &a, const Cause &b)
{
    return std::ranges::any_of(a.members, [&b](const Lifetime &each) {
        return std::ranges::any_of(b.members, [&each](const Lifetime &other) {
            return each.instance->key() == other.instance->key() && each.ended.revision != 0
                   && each.ended.revision == other.ended.revision;
        });
    });
}

QStringList incidentsOf(const HistorySpan &span, const Cause *related = nullptr)
{
    QStringList texts;
    for (const HistorySummary &each : span.summaries) {
        if (each.isIncident && (!related || shareALoss(each.cause, *related)))
            texts += describe(each.cause);
    }
    return texts;
}

bool hasEvenTables(const QString &report)
{
    const QStringList lines = report.split(u'\n');
    return std::ranges::adjacent_find(lines,
                                      [](const QString &a, const QString &b) {
                                          return a.startsWith(u'|') && b.startsWith(u'|')
                                                 && a.count(u'|') != b.count(u'|');
                                      })
           == lines.end();
}

enum class Agreement : quint8 { Same, StartOfLoop, AsLater, Differs };

/// `index`: of the banner's state just before a recovery.
Agreement agreementOf(const QList<Named> &banner, qsizetype index, const HistorySpan &span)
{
    const Cause &named = banner[index].cause;
    std::set<QString> names = IncidentStory::namesOf(named);

    for (const HistorySummary &incident : span.summaries) {
        if (!incident.isIncident || !shareALoss(named, incident.cause))
            continue;

        const std::set<QString> members = IncidentStory::namesOf(incident.cause);
        if (isSameCause(named, incident.cause) && members == names)
            return Agreement::Same;
        // Further keys expired after the first recovery, and the banner named more or another
        // cause.
        std::set<QString> later = isSameCause(named, incident.cause) ? names : std::set<QString>();
        for (const Named &each : banner.sliced(index + 1)) {
            if (!(each.hasNewLoss || (named.isElection && each.cause.kind < Cause::Kind::Etcd))
                || !isSameCause(each.cause, incident.cause)
                || !shareALoss(each.cause, incident.cause))
                continue;
            later.merge(IncidentStory::namesOf(each.cause));
            if (later == members || IncidentStory::namesOf(each.cause) == members)
                return incident.cause.isLoop() && !named.isLoop() ? Agreement::StartOfLoop
                                                                  : Agreement::AsLater;
        }
    }
    return Agreement::Differs;
}

/// The incidents of the past are those that the banner named at the time.
class TestIncidents : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void agreesWithTheBanner()
    {
        QRandomGenerator random = seededRandom();
        QMap<Agreement, int> counts;
        QSet<int> differingStories;
        const int stories = qEnvironmentVariableIsSet("STORIES")
                                ? qEnvironmentVariableIntValue("STORIES")
                                : volume(10, 100);
        for (int number = 0; number < stories; ++number) {
            IncidentStory story(random);
            story.addRandomFaults();
            story.run();
            const HistorySpan span = story.span();
            const QString report = markdownReport(span, {}, {});
            QVERIFY2(hasEvenTables(report), qPrintable(report));
            for (const HistorySummary &each : span.summaries) {
                const bool hasPlace = each.isIncident && each.cause.kind < Cause::Kind::Etcd;
                QVERIFY(!each.isIncident || report.contains(markdownText(each.title)));
                QVERIFY(!hasPlace
                        || (each.title.contains(each.cause.where)
                            && each.text.contains(each.cause.where)));
            }
            const QList<Named> &banner = story.banner();
            for (qsizetype i = 0; i < banner.size(); ++i) {
                if (!banner[i].wasLastBeforeRecovery
                    || !shareALoss(banner[i].cause, banner[i].cause))
                    continue;
                const Agreement agreement = agreementOf(banner, i, span);
                ++counts[agreement];
                if (agreement != Agreement::Differs)
                    continue;
                differingStories.insert(number);
                qInfo().noquote() << "Story" << number << "\nBanner:" << describe(banner[i].cause)
                                  << "\nHistory:"
                                  << incidentsOf(span, &banner[i].cause).join(u"\n         ");
            }
        }
        qInfo("%d incidents: %d the same, %d the first crashes of a loop, %d as the banner named "
              "them after further losses,  %d different in %d stories",
              std::accumulate(counts.cbegin(), counts.cend(), 0), counts[Agreement::Same],
              counts[Agreement::StartOfLoop], counts[Agreement::AsLater],
              counts[Agreement::Differs], int(differingStories.size()));
        QVERIFY(counts[Agreement::Same] > stories);
        // The banner can regroup faults that overlap while they recover, and History must not.
        QVERIFY(differingStories.size() <= 3 + stories / 10);
    }

    void isTheSameForEveryPeriodAndFilter()
    {
        QRandomGenerator random = seededRandom();
        for (int number = volume(3, 20); number > 0; --number) {
            IncidentStory story(random);
            story.addRandomFaults();
            story.run();
            for (const HistorySpan span = story.span();
                 const HistorySummary &each : span.summaries) {
                if (!each.isIncident || !each.ended.latest.isValid())
                    continue;
                for (const AffectedService &affected : each.services) {
                    const HistorySpan part = story.span(
                        {.from = {.time = each.ended.latest.addSecs(-1)},
                         .isWanted = [&](const ServiceId &id) { return id == affected.service; }});
                    QVERIFY2(incidentsOf(part).contains(describe(each.cause)),
                             qPrintable(affected.service.name + u": "_s + describe(each.cause)));
                }
            }
        }
    }

    void keepsAHostThatHasReturned_data()
    {
        QTest::addColumn<int>("absence");
        QTest::addColumn<bool>("hasTtls");
        QTest::newRow("after 26 minutes") << 1560 << true;
        QTest::newRow("before its longest TTL") << 45 << true;
        for (const int seconds : {28, 33, 38})
            QTest::addRow("after %d s, when its last keys are only late", seconds)
                << seconds << true;
        QTest::newRow("as 1.4.0 stored it") << 1560 << false;
    }

    void keepsAHostThatHasReturned()
    {
        QFETCH(int, absence);
        QFETCH(bool, hasTtls);
        QRandomGenerator random(7);
        for (int host = 0; host < IncidentStory::hosts; ++host) {
            IncidentStory story(random);
            story.killHost(1000, host, absence);
            story.run();
            if (!hasTtls)
                QVERIFY(story.store().read(
                    [](Database &database) { return database.update("DROP TABLE ttls", {}); }));
            const auto named = std::ranges::find_if(story.banner(), &Named::wasLastBeforeRecovery);
            if (named == story.banner().end() || named->cause.kind != Cause::Kind::Host)
                continue;
            const HistorySpan span = story.span();
            QCOMPARE(incidentsOf(span).size(), 1);
            const HistorySummary &incident = *SummaryGroups(span).incidents.constFirst();
            QCOMPARE(incident.cause.where, IncidentStory::hostName(host));
            QVERIFY(IncidentStory::namesOf(incident.cause) == IncidentStory::namesOf(named->cause));
            QVERIFY(incident.ended.latest >= story.timeOf(1000 + absence) && !incident.isOngoing);
            ++m_hosts;
        }
        QVERIFY(std::exchange(m_hosts, 0) > IncidentStory::hosts / 2);
    }

    void keepsABriefLossThatTheBannerNamed()
    {
        QRandomGenerator random(2);
        IncidentStory story(random);
        story.killOne(1000, 5, 25); // its TTL is 15 s
        story.run();
        QVERIFY(std::ranges::any_of(story.banner(), &Cause::isConfirmed, &Named::cause));
        const HistorySpan span = story.span();
        QCOMPARE(incidentsOf(span).size(), 1);
        const HistorySummary &loss = span.summaries.constLast();
        QVERIFY(loss.isIncident && loss.isTrouble);
        QCOMPARE(loss.title, "1 instance of s5 expired on "_L1
                                 + loss.cause.members.first().instance->hostname());
        QCOMPARE(loss.effect, u"s5 was degraded"_s);
    }

    void keepsManyBriefLossesFromHidingAnOutage()
    {
        QRandomGenerator random(2);
        IncidentStory story(random);
        story.killService(1000, 2, 100, false);
        for (int i = 1; i <= 6; ++i)
            story.killOne(1000 + 900 * i, 5, 25);
        story.run();
        const HistorySpan span = story.span();
        const SummaryGroups groups(span);
        QCOMPARE(groups.countsText(), u"7 incidents"_s);
        QCOMPARE(groups.incidents.size(), 1);
        QCOMPARE(groups.incidents.first()->effect, u"s2 was down"_s);
        const QString report = markdownReport(span, {}, {});
        QVERIFY2(report.contains("\n\n6 brief losses, each replaced within 30 s"_L1),
                 qPrintable(report));
        QCOMPARE(report.count(", after 15 s without a heartbeat; recovered after"_L1), 6);
    }

    void namesEachElection()
    {
        QRandomGenerator random(3);
        IncidentStory story(random);
        for (int i = 0; i < 10; ++i)
            story.elect(1000 + 53 * i);
        story.run();
        const HistorySpan span = story.span();
        const SummaryGroups groups(span);
        QCOMPARE(groups.incidents.size(), 10);
        QCOMPARE(groups.changes.size(), IncidentStory::services); // their starts
        qsizetype members = 0;
        for (const HistorySummary *each : groups.incidents) {
            QVERIFY2(each->title.startsWith("After etcd elected a new leader, "_L1),
                     qPrintable(each->title));
            QVERIFY(each->background.value(0).contains("was elected leader"_L1));
            members += each->cause.members.size();
        }
        QCOMPARE(members,
                 std::ranges::count(span.events, Change::Kind::Expired, &HistoryEvent::kind));
        for (const Named &each : story.banner())
            QVERIFY2(!each.wasLastBeforeRecovery || each.cause.isElection,
                     qPrintable(describe(each.cause)));
    }

    void namesAHostThatDiesAfterAnElection()
    {
        QRandomGenerator random(5);
        for (int host = 0; host < IncidentStory::hosts; ++host) {
            IncidentStory story(random);
            story.elect(1000);
            story.killHost(1003, host, 600);
            story.run();
            const HistorySpan span = story.span();
            const auto isOnHost = [host](const HistoryEvent &each) {
                return each.kind == Change::Kind::Expired
                       && each.instance->hostname == IncidentStory::hostName(host);
            };
            if (std::ranges::count_if(span.events, isOnHost) < HealthRules::minCauseServices)
                continue;
            const auto isHost = [host](const Cause &cause) {
                return cause.where == IncidentStory::hostName(host);
            };
            QVERIFY(std::ranges::any_of(story.banner(), isHost, &Named::cause));
            QVERIFY2(std::ranges::count_if(span.summaries, isHost, &HistorySummary::cause) == 1,
                     qPrintable(incidentsOf(span).join(u'\n')));
            ++m_hosts;
        }
        QVERIFY(std::exchange(m_hosts, 0) > IncidentStory::hosts / 2);
    }

    void separatesTwoLoops()
    {
        QRandomGenerator random(1);
        IncidentStory story(random);
        story.crashLoop(1000, 5);
        story.crashLoop(5000, 5);
        story.run();
        const HistorySpan span = story.span();
        const SummaryGroups groups(span);
        QCOMPARE(groups.incidents.size(), 2);
        const auto last = std::find_if(story.banner().rbegin(), story.banner().rend(),
                                       [](const Named &each) { return each.cause.isLoop(); });
        QCOMPARE(groups.incidents.first()->title,
                 u"s5 restarted %1 times"_s.arg(last->cause.count));
    }

private:
    int m_hosts = 0;
};

QTEST_GUILESS_MAIN(TestIncidents)

} // namespace IncidentsTests

#include "tst_incidents.moc"
