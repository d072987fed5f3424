// SPDX-License-Identifier: MIT
// clazy:excludeall=lambda-in-connect
#include "historyrecords.h"
#include "model/history/incidentreport.h"
#include "model/history/timeline.h"
#include "testmain.h"

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace HistoryTextsTests {

using namespace HistoryRecords;

/// Records changes one revision and `pause` apart, after a baseline.
struct Story
{
    explicit Story(const QList<Layout::Record> &present)
    {
        Baseline baseline{1};
        for (const Layout::Record &each : present)
            baseline.instances += instance(each, 1);
        store.open({}, {});
        store.write(source(), baseline, time, GapReason::Pending);
    }

    void happen(decltype(joined) change, const Layout::Record &record,
                std::chrono::milliseconds pause, bool isObserved = true)
    {
        const qint64 began = std::exchange(time, time + pause.count());
        ++revision;
        const qint64 seen = isObserved ? time : 0;
        store.write(source(), {{revision - 1,
                                revision,
                                false,
                                isObserved ? began : 0,
                                seen,
                                {change(record, revision, seen)}}});
    }

    QStringList summaries()
    {
        QStringList texts;
        for (const HistorySpan span = spanOf(store); const HistorySummary &each : span.summaries)
            texts += each.text;
        return texts;
    }

    Timeline timeline(const QHash<ServiceId, ServiceState> &alarms)
    {
        return store
            .read([&](Database &database) {
                return readTimeline(database, {source()}, {.verdict = {.alarms = alarms}});
            })
            .value();
    }

    HistoryStore store;
    qint64 revision = 1;
    qint64 time = 1'000'000;
};

RecordedChange left(const Layout::Record &record, qint64 revision, qint64 time)
{
    RecordedChange change = expired(record, revision, time);
    change.kind = Change::Kind::Left;
    return change;
}

Layout::Record checkout(int host, const QByteArray &version)
{
    return record(u"checkout"_s, u"10.0.0.%1"_s.arg(host), version);
}

/// The rollouts of a service that begins with two instances of v1. In `changes`, +2 adds an
/// instance of v2, -2 removes one, !2 crashes one, and ~ is a long pause.
QStringList rolloutsAfter(const QString &changes)
{
    const QList<Layout::Record> first{checkout(0, "v1"), checkout(1, "v1")};
    Story story(first);
    QHash<QByteArray, QList<Layout::Record>> running{{"v1", first}};
    int host = 2;
    std::chrono::seconds pause = 5s;
    for (const QStringList words = changes.trimmed().split(u' '); const QString &change : words) {
        const QByteArray version = change.size() > 1 ? "v" + change.sliced(1).toLatin1() : "";
        if (change == u"~")
            pause = 1h;
        else if (change.startsWith(u'+'))
            story.happen(joined, running[version].emplaceBack(checkout(host++, version)),
                         std::exchange(pause, 5s));
        else
            story.happen(change.startsWith(u'!') ? expired : left, running[version].takeFirst(),
                         std::exchange(pause, 5s));
    }
    static const QRegularExpression versions(u"v\\d to v\\d"_s);
    QStringList found;
    for (const QStringList texts = story.summaries().filter(versions); const QString &text : texts)
        found += versions.match(text).captured();
    return found;
}

/// Every order of up to `maxSteps` restarts of v1, and arrivals and departures of canaries.
QStringList harmlessChanges(int maxSteps)
{
    QStringList complete;
    QList<std::pair<QString, QString>> partial{{}}; // the changes, and the running canaries
    for (int step = 0; step < maxSteps; ++step) {
        for (const auto before = std::exchange(partial, {});
             const auto &[changes, running] : before) {
            partial.emplaceBack(changes + u" +1 -1"_s, running);
            if (running.isEmpty()) // beside a canary, these are the events of a rollback
                partial.emplaceBack(changes + u" -1 +1"_s, running);
            for (const QChar version : QStringView(u"234")) {
                if (running.contains(version))
                    partial.emplaceBack(changes + u" -"_s + version,
                                        QString(running).remove(version));
                else
                    partial.emplaceBack(changes + u" +"_s + version, running + version);
            }
        }
        for (const auto &[changes, running] : std::as_const(partial)) {
            if (running.isEmpty())
                complete += changes;
        }
    }
    return complete;
}

/// Times that users type, and the summaries and reports that they read.
class TestHistoryTexts : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void parsesMoments_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("expected");
        const std::map<const char *, const char *> cases{
            {"now", "03-10T09:15:00"},
            {"90m", "03-10T07:45:00"},
            {"1h30m ago", "03-10T07:45:00"},
            {"-2 h", "03-10T07:15:00"},
            {"1d", "03-09T09:15:00"},
            {"8:05", "03-10T08:05:00"},
            {"18:02:30", "03-09T18:02:30"},
            {"Yesterday 08:00", "03-09T08:00:00"},
            {"today", "03-10T00:00:00"},
            {"2026-03-01T10:00:00.000Z", "03-01T10:00:00"},
            {"2026-03-01 18:00 +08:00", "03-01T10:00:00"},
            {"2026-03-01 10:00 UTC", "03-01T10:00:00"},
            {"1234", ""},
            {"rev:0", ""},
            {"rev:-3", ""},
            {"rev:x", ""},
            {"25:00", ""},
            {"2026-13-01", ""},
            {"2027-01-01", ""},
            {"today 23:00", ""},
            {"soon", ""}};
        for (const auto &[text, expected] : cases)
            QTest::newRow(text) << text << expected;
    }

    void parsesMoments()
    {
        QFETCH(QString, text);
        const Result<Moment> moment =
            Moment::parse(text, QDateTime::fromString(u"2026-03-10T09:15:00Z"_s, Qt::ISODate));
        QTEST(moment ? moment->time.toUTC().toString(u"MM-ddTHH:mm:ss") : QString(), "expected");
        QVERIFY(moment || moment.error().message().contains(text));
        QCOMPARE(Moment::parse(u" REV:12 "_s)->revision, 12);
    }

    void summarizesAHostsLoss()
    {
        QList<Layout::Record> lost;
        for (const QString &service : {u"cart"_s, u"mail"_s, u"pay"_s})
            lost += record(service, u"10.4.2.7"_s);
        Story story(lost + QList{record(u"cart"_s, u"b"_s), record(u"mail"_s, u"b"_s)});
        for (const Layout::Record &each : std::as_const(lost))
            story.happen(expired, each, 1400ms);
        story.happen(expired, record(u"cart"_s, u"b"_s), 1min);
        QCOMPARE(
            story.summaries(),
            (QStringList{
                u"All 3 instances on 10.4.2.7 expired within 3 s; pay went down; 2 services lost instances"_s,
                u"1 instance of cart expired; cart went down"_s}));
        // The loss of pay was dismissed, so it has no alarm.
        const Timeline timeline =
            story.timeline({{{source().registry, {}, u"cart"_s}, ServiceState::Down},
                            {{source().registry, {}, u"mail"_s}, ServiceState::Degraded}});
        const HistorySummary &host = timeline.span.summaries.first();
        QCOMPARE(host.title, u"All 3 instances on 10.4.2.7 expired"_s);
        QCOMPARE(host.effect, u"pay did not come back; 2 services were degraded"_s);
        QCOMPARE(host.lastedText(), u"no recovery seen"_s);
        QCOMPARE(timeline.series.size(), 3);
        const Timeline::Series &cart = timeline.series[0];
        QCOMPARE(cart.marks.count(Timeline::Mark::Failure), 2);
        QCOMPARE((QList{cart.states.first(), cart.states.last()}),
                 (QList{ServiceState::Healthy, ServiceState::Down}));
        const Timeline::Series &pay = timeline.series[1];
        QCOMPARE(pay.service.name, u"pay"_s);
        QCOMPARE((QList{pay.worst, pay.states.last()}),
                 (QList{ServiceState::Down, ServiceState::Healthy}));
        QCOMPARE(
            (QList{cart.counts.first(), cart.counts[cart.counts.size() / 2], cart.counts.last()}),
            (QList{2, 1, 0}));
    }

    void marksCrashesAndDeploys()
    {
        Story story({checkout(1, "v1"), checkout(2, "v1")});
        story.happen(expired, checkout(1, "v1"), 20min);
        story.happen(joined, checkout(1, "v1"), 20min);
        story.happen(joined, checkout(3, "v2"), 20min);
        story.happen(left, checkout(2, "v1"), 1s);
        const Timeline::Series series = story.timeline({}).series.value(0);
        QCOMPARE(series.marks.count(Timeline::Mark::Failure), 1);
        QCOMPARE(series.marks.count(Timeline::Mark::Deploy), 1);
        for (qsizetype i = 0; i < series.counts.size(); ++i)
            QCOMPARE(series.states[i] == ServiceState::Degraded, series.counts[i] == 1);
    }

    void keepsACrashBeforeALoopOutOfRollouts()
    {
        Story story({checkout(1, "v1"), checkout(2, "v1")});
        story.happen(expired, checkout(1, "v1"), 20min);
        for (int i = 0; i < 5; ++i) {
            story.happen(joined, checkout(3, "v2"), 5s);
            story.happen(expired, checkout(3, "v2"), 5s);
        }
        story.happen(joined, checkout(4, "v3"), 1min);
        const HistorySpan span = spanOf(story.store);
        QVERIFY(std::ranges::none_of(span.summaries, [](const HistorySummary &each) {
            return each.kind == HistorySummary::Kind::Rollout;
        }));
        QVERIFY2(span.summaries.last().title.endsWith("times after going to v2"_L1),
                 qPrintable(story.summaries().join(u'|')));
    }

    void summarizesRollouts_data()
    {
        QTest::addColumn<bool>("isObserved");
        QTest::addColumn<bool>("joinsFirst");
        QTest::addColumn<int>("replaced");
        QTest::addColumn<QString>("text");
        QTest::newRow("surge") << true << true << 3
                               << "checkout went from v1.41.3 to v1.42.0 in 5 min";
        QTest::newRow("stop first")
            << true << false << 3 << "checkout went from v1.41.3 to v1.42.0 in 5 min";
        QTest::newRow("unobserved")
            << false << true << 3 << "checkout went from v1.41.3 to v1.42.0";
        QTest::newRow("unfinished")
            << true << true << 2
            << "checkout began to go from v1.41.3 to v1.42.0: 2 of 3 instances";
    }

    void summarizesRollouts()
    {
        QFETCH(bool, isObserved);
        QFETCH(bool, joinsFirst);
        QFETCH(int, replaced);
        Story story({checkout(0, "v1.41.3"), checkout(1, "v1.41.3"), checkout(2, "v1.41.3")});
        for (int i = 0; i < 2 * replaced; ++i) {
            const bool joins = (i % 2 == 0) == joinsFirst;
            story.happen(joins        ? joined
                         : joinsFirst ? expired
                                      : left,
                         joins ? checkout(10 + i, "v1.42.0") : checkout(i / 2, "v1.41.3"), 1min,
                         isObserved);
        }
        QTEST(story.summaries().join(u'|'), "text");
    }

    void aDeployWhoseKeysExpireFirstIsNoIncident()
    {
        QList<Layout::Record> former;
        for (int i = 0; i < 6; ++i)
            former += checkout(i, "v1");
        Story story(former);
        for (int i = 0; i < former.size(); ++i) {
            story.happen(expired, former.at(i), 15s);
            story.happen(joined, checkout(10 + i, "v2"), 5s);
        }
        QCOMPARE(story.summaries(), QStringList{u"checkout went from v1 to v2 in 1 min"_s});
    }

    void namesAnOutageInARollout()
    {
        Story story({});
        story.happen(joined, checkout(0, "1"), 1s);
        story.happen(joined, checkout(1, "1"), 1s);
        story.happen(expired, checkout(0, "1"), 1s);
        story.happen(expired, checkout(1, "1"), 1s);
        story.happen(joined, checkout(2, "2"), 20s);
        QCOMPARE(
            story.summaries(),
            QStringList{
                u"checkout went from version 1 to 2 in 20 s; checkout went down and came back after 20 s"_s});
        QVERIFY(spanOf(story.store).summaries.first().isTrouble);
    }

    void aLaterDeployKeepsAnIncident()
    {
        QList<Layout::Record> lost;
        for (const QString &service : {u"cart"_s, u"mail"_s})
            lost += record(service, u"10.4.2.7"_s, "v1");
        const Layout::Record survivor = record(u"cart"_s, u"b"_s, "v1");
        Story story(lost + QList{survivor, record(u"mail"_s, u"b"_s, "v1")});
        for (const Layout::Record &each : std::as_const(lost))
            story.happen(expired, each, 1s);
        const QString incident =
            u"All 2 instances on 10.4.2.7 expired within 1 s; 2 services lost instances"_s;
        QCOMPARE(story.summaries(), QStringList{incident});
        story.happen(joined, record(u"cart"_s, u"c"_s, "v2"), 3min);
        story.happen(left, survivor, 5s);
        story.happen(joined, record(u"cart"_s, u"d"_s, "v2"), 1min);
        QCOMPARE(story.summaries(), (QStringList{incident, u"cart went from v1 to v2 in 5 s"_s}));

        // While mail is still short, the current cause has the same counts.
        const QList<HistoryEvent> events = spanOf(story.store).events;
        Cause cause{.where = u"10.4.2.7"_s, .degraded = {ServiceId::of(*events[1].instance)}};
        for (const HistoryEvent &each : {events[0], events[1]})
            cause.members.append({.instance = each.instance,
                                  .ended = Stamp::of(each.revision, each.when),
                                  .exit = Exit::Expired});
        const HistorySummary current =
            spanOf(story.store, {.verdict = {.incidents = {cause}}}).summaries.value(0);
        QCOMPARE(current.text, incident);
        QVERIFY(current.isOngoing);
        QCOMPARE(current.effect, u"mail is degraded; cart was degraded"_s);
    }

    void tellsWhichServicesCameBack()
    {
        const Layout::Record cart = record(u"cart"_s, u"a"_s);
        const Layout::Record mail = record(u"mail"_s, u"b"_s);
        Story story({cart, mail});
        story.happen(expired, cart, 1s, false);
        story.happen(expired, mail, 1s, false);
        story.happen(joined, cart, 1s, false);
        QCOMPARE(story.summaries(),
                 (QStringList{u"1 instance of cart expired; cart went down and came back"_s,
                              u"1 instance of mail expired; mail went down"_s}));
    }

    void namesTheNearestRecordedRevisions()
    {
        Story story({checkout(0, "v1")});
        story.happen(joined, checkout(1, "v1"), 1s);
        story.store.write(source(), Baseline{9}, story.time + 60'000, GapReason::Compacted);
        const auto reason = [&](const Moment &moment) {
            return stateOf(story.store, moment).unknown.join(u'|').section(u". "_s, 1);
        };
        QCOMPARE(reason({.revision = 5}), u"Nearest recorded revisions: 2, 9."_s);
        QCOMPARE(reason({.revision = 12}), u"Nearest recorded revisions: 9."_s);
        QCOMPARE(reason({storedTime(1000)}), u"Nearest recorded revisions: 1."_s);
    }

    /// The recorders of one session stop a few milliseconds apart.
    void lastObservedColumnCoversAllRegistries()
    {
        const HistorySource other{RegistryId(Api::V3, u"kratos"_s), u"/microservices/"_s};
        Story story({checkout(0, "v1")});
        story.store.write(other, Baseline{1}, story.time, GapReason::Pending);
        story.store.write(other, {{1, 2, false, story.time, story.time + 1020, {}}});
        story.happen(joined, checkout(1, "v1"), 1s);
        story.happen(expired, checkout(0, "v1"), 1min, false);
        story.happen(expired, checkout(1, "v1"), 1s);
        const auto lastObservedState = [&](Database &database) {
            const Timeline timeline = readTimeline(database, {source(), other}, {});
            const auto unobserved = std::ranges::find_if(
                timeline.columns, [](const auto &each) { return !each.when.isExact(); });
            return HistoryReader(database, {source(), other}).stateAt(std::prev(unobserved)->end);
        };
        const PastState state = story.store.read(lastObservedState).value();
        QCOMPARE(state.unknown, QStringList());
        QCOMPARE(state.instances.size(), 2);
    }

    void aSharedGapEnclosesTheEventsOfAllRegistries()
    {
        const HistorySource other{RegistryId(Api::V3, u"kratos"_s), u"/microservices/"_s};
        Story story({checkout(0, "v1")});
        const qint64 earliest = story.time - 500;
        story.store.write(other, Baseline{1}, earliest, GapReason::Pending);
        for (const HistorySource &each : {source(), other})
            story.store.write(each, Baseline{9}, story.time + 60'000, GapReason::Compacted);
        const auto gapsOf = [&](Database &database) {
            return HistoryReader(database, {source(), other}).span({}).gaps;
        };
        const QList<HistoryGap> gaps = story.store.read(gapsOf).value();
        QCOMPARE(gaps.size(), 1);
        QCOMPARE(gaps.first().when.earliest, storedTime(earliest));
    }

    void restartsAreNoRollout()
    {
        Story story({checkout(0, "v1"), checkout(1, "v1")});
        story.happen(expired, checkout(0, "v1"), 1min);
        story.happen(joined, checkout(2, "v1"), 1min);
        story.happen(joined, checkout(3, "v1"), 1min);
        story.happen(expired, checkout(1, "v1"), 1min);
        QCOMPARE(story.summaries(),
                 QStringList{u"1 instance of checkout expired; recovered after 1 min"_s});
    }

    void aWithdrawnCanaryIsNoRollout_data()
    {
        QTest::addColumn<bool>("isObserved");
        QTest::addColumn<bool>("crashes");
        QTest::addColumn<bool>("joinsFirst");
        for (const bool isObserved : {true, false}) {
            for (const bool crashes : {false, true}) {
                for (const bool joinsFirst : {false, true}) {
                    QTest::addRow("%s, %s, %s", isObserved ? "observed" : "unobserved",
                                  crashes ? "crashes" : "leaves",
                                  joinsFirst ? "surge" : "stop first")
                        << isObserved << crashes << joinsFirst;
                }
            }
        }
    }

    /// The restart after it has nothing to do with it, and a real deploy is still found.
    void aWithdrawnCanaryIsNoRollout()
    {
        QFETCH(bool, isObserved);
        QFETCH(bool, crashes);
        QFETCH(bool, joinsFirst);
        Story story({checkout(0, "v1"), checkout(1, "v1")});
        const auto replace = [&](const Layout::Record &old, const Layout::Record &successor) {
            story.happen(joinsFirst ? joined : left, joinsFirst ? successor : old, 1min,
                         isObserved);
            story.happen(joinsFirst ? left : joined, joinsFirst ? old : successor, 1s, isObserved);
        };
        const auto rollouts = [&story] { return story.summaries().filter(u" to v"_s); };
        story.happen(joined, checkout(9, "v2"), 1min, isObserved);
        story.happen(crashes ? expired : left, checkout(9, "v2"), 4s, isObserved);
        replace(checkout(0, "v1"), checkout(2, "v1"));
        QCOMPARE(rollouts(), QStringList());

        replace(checkout(1, "v1"), checkout(3, "v3"));
        replace(checkout(2, "v1"), checkout(4, "v3"));
        const QStringList found = rollouts();
        QCOMPARE(found.size(), 1);
        QVERIFY2(found.first().startsWith(u"checkout went from v1 to v3"),
                 qPrintable(found.first()));
    }

    void tellsCanariesFromRollbacks_data()
    {
        QTest::addColumn<QString>("changes");
        QTest::addColumn<QStringList>("rollouts");
        const QStringList none;
        const QStringList rollback{u"v1 to v2"_s, u"v2 to v1"_s};
        QTest::newRow("after a restart") << "+1 -1 +2 -2" << none;
        QTest::newRow("between restarts") << "+1 -1 +2 -2 +1 -1" << none;
        QTest::newRow("two in turn") << "+2 -2 +3 -3 +1 -1" << none;
        QTest::newRow("two at once") << "+2 +3 -2 -3 -1 +1" << none;
        QTest::newRow("around a restart") << "+2 +1 -1 -2" << none;
        QTest::newRow("ends amid restarts") << "+2 +1 -1 -2 +1 -1" << none;
        QTest::newRow("ends before a restart") << "+2 +1 -2 -1" << none;
        QTest::newRow("outlives a restart, and is promoted")
            << "+2 +1 -1 +2 -1 -1" << QStringList{u"v1 to v2"_s};
        QTest::newRow("runs alone for a moment, and is promoted")
            << "+2 ~ -1 -1 +1 +1 ~ +2 -1 -1" << QStringList{u"v1 to v2"_s};
        QTest::newRow("around a restart, then a deploy")
            << "+2 +1 -1 -2 +1 +3 -1 +3 -1 -1" << QStringList{u"v1 to v3"_s};
        QTest::newRow("after a deploy")
            << "+2 -1 +2 -1 +2 -2 +3 -3 +2 -2" << QStringList{u"v1 to v2"_s};
        QTest::newRow("a deploy, then no version")
            << "+2 -1 +2 -1 + -2 + -2" << QStringList{u"v1 to v2"_s};
        QTest::newRow("after a restart of two at once") << "+1 +1 -1 +1 -1 -1 +2 -2" << none;
        QTest::newRow("still running after a restart") << "+1 -1 +2" << none;
        QTest::newRow("ends much later, before a restart") << "+2 ~ -2 +1 -1" << none;
        QTest::newRow("first step of a deploy") << "-1 +2" << QStringList{u"v1 to v2"_s};
        QTest::newRow("deploys beside an instance that stays")
            << "+2 -1 ~ +3 -2 ~ +4 -3" << QStringList{u"v1 to v2"_s, u"v2 to v3"_s, u"v3 to v4"_s};
        QTest::newRow("deploy after the first version crashed")
            << "+2 +2 ~ !1 !1 ~ +3 -2 +3 -2" << QStringList{u"v2 to v3"_s};
        QTest::newRow("deploy of a service that has just started")
            << "-1 -1 ~ +2 +2 +3 -2 +3 -2" << QStringList{u"v2 to v3"_s};
        QTest::newRow("rollback, surge") << "+2 -1 +1 -2" << rollback;
        QTest::newRow("rollback, stop first") << "-1 +2 -2 +1" << rollback;
        QTest::newRow("rollback after a restart") << "+1 -1 -1 +2 -2 +1" << rollback;
        QTest::newRow("rollback after growth") << "+1 ~ +1 -1 +1 -1 -1 +2 -2 +1" << rollback;
        QTest::newRow("rollback after an overlap") << "+2 +2 -1 -1 +1 +1 -2 -2" << rollback;
        QTest::newRow("rollback of a slow deploy")
            << "+2 +2 ~ -1 -1 ~ +1 +1 -2 -2" << QStringList{u"v2 to v1"_s};
        QTest::newRow("rollback of two versions")
            << "-1 +2 -2 +3 -3 +1" << QStringList{u"v1 to v2"_s, u"v2 to v3"_s, u"v3 to v1"_s};
    }

    void tellsCanariesFromRollbacks()
    {
        QFETCH(QString, changes);
        QTEST(rolloutsAfter(changes), "rollouts");
    }

    void canariesAndRestartsInAnyOrderAreNoRollout()
    {
        QStringList wrong;
        const QStringList stories = harmlessChanges(5);
        QVERIFY(stories.contains(u" +2 +3 +1 -1 -2 -3"_s));
        for (const QString &changes : stories) {
            if (!rolloutsAfter(changes).isEmpty())
                wrong += changes;
            if (const QString deploy = changes + u" +5 -1 +5 -1"_s;
                rolloutsAfter(deploy) != QStringList{u"v1 to v5"_s})
                wrong += deploy;
        }
        QVERIFY2(wrong.isEmpty(), qPrintable(wrong.join(u'\n')));
    }

    void listsOutagesOfEtcd()
    {
        using enum JournalEntry::What;
        Story story({checkout(0, "v1")});
        for (const auto &[second, what] : {std::pair(1, NoLeader),
                                           {3, Led},
                                           {60, NoLeader},
                                           {180, Led},
                                           {300, CutOff},
                                           {900, Connected}})
            story.store.append({{.time = storedTime(story.time + 1000LL * second),
                                 .kind = JournalEntry::Kind::Watch,
                                 .what = what}});
        QStringList rows;
        for (const HistorySpan span = spanOf(story.store);
             const HistorySummary &each : span.summaries)
            rows += each.title + u'|' + each.lastedText();
        QCOMPARE(rows, (QStringList{u"etcd had no leader|"_s, u"etcd had no leader|2 min"_s,
                                    u"etcd was unreachable from this machine|at most 10 min"_s}));
    }

    void reportKeepsRegistryTextPlain()
    {
        Story story({});
        story.happen(joined, record(u"a|b"_s, u"h"_s, "[x](http://e) <img> `c` www.e.org"), 1s);
        const QString report = markdownReport(spanOf(story.store), u"# *prod*"_s, u"Everything"_s);
        QVERIFY2(report.startsWith(u"# History of \\# \\*prod\\*\n"), qPrintable(report));
        QVERIFY2(report.contains(u"| a\\|b | h:80 joined with version \\[x\\](http\\://e) "
                                 u"\\<img\\> \\`c\\` www\\.e.org |"),
                 qPrintable(report));
    }
};

QTEST_GUILESS_MAIN(TestHistoryTexts)

} // namespace HistoryTextsTests

#include "tst_historytexts.moc"
