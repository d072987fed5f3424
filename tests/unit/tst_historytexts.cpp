// SPDX-License-Identifier: MIT
// clazy:excludeall=lambda-in-connect
#include "historyrecords.h"
#include "model/base/translation.h"
#include "model/history/incidentreport.h"
#include "model/history/timeline.h"
#include "testmain.h"

#include <QScopeGuard>
#include <QTimeZone>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace HistoryTextsTests {

using namespace HistoryRecords;

/// Records changes one revision and `pause` apart, after a baseline.
struct Story
{
    explicit Story(const QList<Layout::Record> &present, bool isObserved = true)
    {
        Baseline baseline{1};
        for (const Layout::Record &each : present)
            baseline.instances += instance(each, 1);
        store.open({}, {});
        store.write(source(), baseline, isObserved ? time : 0, GapReason::Pending);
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

/// The summaries of a service that begins with two instances of v1. In `changes`, +2 adds an
/// instance of v2, -2 removes one, !2 crashes one, and ~ is an hour. Others are 5 s apart.
QStringList summariesAfter(const QString &changes, bool isObserved = true)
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
                         std::exchange(pause, 5s), isObserved);
        else
            story.happen(change.startsWith(u'!') ? expired : left, running[version].takeFirst(),
                         std::exchange(pause, 5s), isObserved);
    }
    return story.summaries();
}

QStringList rolloutsAfter(const QString &changes)
{
    static const QRegularExpression versions(uR"(went from (v\d)[v\d, ]*( to v\d))"_s);
    QStringList found;
    for (const QStringList texts = summariesAfter(changes).filter(versions);
         const QString &text : texts)
        found += versions.match(text).capturedTexts().sliced(1).join(QString());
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
                u"1 instance of cart expired on b; cart went down"_s}));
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

    /// The last heartbeat, one TTL before the expiry, falls before the observation.
    void anEarlyCrashLeavesTheUnobservedPastAlone()
    {
        Story story({checkout(0, "v1")}, false);
        for (int host = 1; host <= 5; ++host)
            story.happen(joined, checkout(host, "v1"), 1h, false);
        const auto expiredAfterTtl = [](const Layout::Record &each, qint64 revision, qint64 time) {
            Instance last = *instance(each, revision);
            last.ttl = 30s;
            return RecordedChange{Change::Kind::Expired, PackedInstancePtr(last), revision, time};
        };
        story.happen(expiredAfterTtl, checkout(0, "v1"), 5s);
        story.happen(joined, checkout(0, "v1"), 5min);
        const Timeline timeline = story.timeline({});
        const Timeline::Series series = timeline.series.value(0);
        QVERIFY(!timeline.columns.constFirst().when.isExact());
        QVERIFY(series.states.contains(ServiceState::Degraded));
        for (qsizetype i = 0; i < series.states.size(); ++i)
            QVERIFY(timeline.columns[i].when.isExact()
                    || series.states[i] == ServiceState::Healthy);
    }

    void aLoopNamesTheVersionThatBeganIt()
    {
        Story story({checkout(1, "v1"), checkout(2, "v1")});
        story.happen(expired, checkout(1, "v1"), 20min);
        for (int i = 0; i < 5; ++i) {
            story.happen(joined, checkout(3, "v2"), 5s);
            story.happen(expired, checkout(3, "v2"), 5s);
        }
        story.happen(joined, checkout(4, "v3"), 1min);
        const HistorySpan span = spanOf(story.store);
        const auto isLoop = [](const HistorySummary &each) {
            return each.title.endsWith("times after going to v2"_L1);
        };
        QVERIFY2(std::ranges::any_of(span.summaries, isLoop),
                 qPrintable(story.summaries().join(u'|')));
        QCOMPARE(story.summaries().filter(u" went from "_s), QStringList());
    }

    void describesChangesByTheirCounts_data()
    {
        QTest::addColumn<QString>("changes");
        QTest::addColumn<QString>("rows");
        const auto row = [](const char *name, const char *changes, const QStringList &rows) {
            QTest::newRow(name) << changes << rows.join(u'|');
        };
        const QString deploy = u"checkout went from v1 to v2, on 2 instances"_s;
        row("surge", "+2 -1 +2 -1", {deploy});
        row("stop first", "-1 +2 -1 +2", {deploy});
        row("recreate", "-1 -1 +2 +2", {deploy});
        row("slow blue/green", "+2 +2 ~ -1 -1", {deploy});
        row("promoted canary", "+2 ~ +2 -1 -1", {deploy});
        row("unfinished", "+2 -1", {u"checkout: v2 started beside v1, on 1 of 2 instances"_s});
        row("aborted canary", "+2 ~ -2",
            {u"checkout: v2 ran for 1 h, on at most 1 instance; v1 remains"_s});
        row("canary beside an autoscaler", "+2 +1 -1 +1 -2 -1",
            {u"checkout: v2 ran for 20 s, on at most 1 instance; v1 remains"_s});
        row("quick rollback", "+2 -1 +2 -1 +1 -2 +1 -2",
            {u"checkout: v2 ran for 35 s, on at most 2 instances; v1 remains"_s});
        row("late rollback", "+2 -1 +2 -1 ~ +1 -2 +1 -2",
            {deploy, u"checkout went from v2 to v1, on 2 instances"_s});
        row("the next canary", "+2 ~ +3 +3 -2",
            {u"checkout: v2 started beside v1, on 1 of 3 instances"_s,
             u"checkout: v3 started beside v1, on 2 of 4 instances; v2 ended"_s});
        row("two deploys in a minute", "+2 -1 +2 -1 -2 -2 +3 +3",
            {deploy, u"checkout went from v2 to v3, on 2 instances"_s});
        row("a crash after a deploy", "+2 -1 +2 -1 !2",
            {deploy, u"1 instance of checkout expired on 10.0.0.2"_s});
        row("restart", "+1 -1 +1 -1", {u"checkout: 2 instances were replaced"_s});
        row("scaling", "+1 +1 +1 ~ -1 -1 -1",
            {u"checkout went from 2 to 5 instances"_s, u"checkout went from 5 to 2 instances"_s});
        row("no versions", "+ + - -", {u"checkout went from 2 to 4 instances and back"_s});
        row("scaling after a deploy", "+2 -1 +2 -1 ~ +2",
            {deploy, u"checkout went from 2 to 3 instances"_s});
    }

    void describesChangesByTheirCounts()
    {
        QFETCH(QString, changes);
        QTEST(summariesAfter(changes).join(u'|'), "rows");
    }

    void groupsUnobservedChangesByTheirOrder()
    {
        QCOMPARE(summariesAfter(u"+2 -1 +2 -1 ~ +3 -2 +3 -2"_s, false),
                 (QStringList{u"checkout went from v1 to v2, on 2 instances"_s,
                              u"checkout went from v2 to v3, on 2 instances"_s}));
    }

    void aVersionThatReturnsHadNotEnded()
    {
        const QStringList rows = summariesAfter(u"+2 -1 +2 -1 !2 !2 ~ +2 +2"_s);
        QCOMPARE(rows.size(), 2);
        QCOMPARE(rows.first(), u"checkout went from v1 to v2, on 2 instances"_s);
    }

    void aVersionBeginsWithItsFirstInstance()
    {
        Story story({checkout(0, "v1"), checkout(1, "v1")});
        story.happen(expired, checkout(0, "v1"), 1h);
        story.happen(joined, checkout(2, "v0"), 40s);
        QCOMPARE(spanOf(story.store).summaries.last().when.latest, storedTime(story.time));
    }

    void observedChangesKeepTheirTimes()
    {
        Story story({});
        story.happen(joined, checkout(0, "v1"), 1s, false);
        story.store.write(source(), Baseline{2, {instance(checkout(0, "v1"), 2)}}, story.time,
                          GapReason::Pending);
        story.happen(joined, checkout(1, "v1"), 5s);
        QCOMPARE(story.summaries(), (QStringList{u"checkout: v1 started, on 1 instance"_s,
                                                 u"checkout went from 1 to 2 instances"_s}));
    }

    void aRollbackIsNotBlamedForTheCrash()
    {
        QCOMPARE(
            summariesAfter(u"!1 !1 +0 +0"_s),
            (QStringList{
                u"2 instances of checkout expired on 10.0.0.0, 10.0.0.1 within 5 s; checkout went down and came back after 5 s"_s,
                u"checkout went from v1 to v0, on 2 instances"_s}));
        QCOMPARE(summariesAfter(u"!1 +2"_s),
                 (QStringList{u"1 instance of checkout expired on 10.0.0.0; recovered after 5 s"_s,
                              u"checkout: v2 started beside v1, on 1 of 2 instances"_s}));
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
        QCOMPARE(story.summaries(),
                 (QStringList{incident, u"cart went from v1 to v2, on 2 instances"_s}));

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
                 (QStringList{u"1 instance of cart expired on a; cart went down and came back"_s,
                              u"1 instance of mail expired on b; mail went down"_s}));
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

    void saysWhereAReplacedInstanceExpired()
    {
        QCOMPARE(summariesAfter(u"~ +1 !1"_s),
                 QStringList{
                     u"checkout: 1 instance was replaced; the former one expired on 10.0.0.0"_s});
    }

    void joinsTheGapsBetweenBriefLooks()
    {
        const HistorySource polled{nativeLayout().id(Api::V2), nativeLayout().prefix({})};
        HistoryStore store;
        store.open({}, {});
        constexpr qint64 runs = 1000;
        for (qint64 run = 1; run <= runs; ++run)
            store.write(polled, Baseline{10 * run}, inMs(run * 1min), GapReason::NotReplayable);
        const auto gapsSince = [&](const Moment &from) {
            const auto read = [&](Database &database) {
                return HistoryReader(database, {polled}, {}, from).span({.from = from}).gaps;
            };
            return store.read(read).value();
        };
        const QList<HistoryGap> all = gapsSince({});
        QCOMPARE(all.size(), 2); // with the time before the first run
        QCOMPARE(all.last().when,
                 (TimeBounds{storedTime(inMs(1min)), storedTime(inMs(runs * 1min))}));
        const QList<HistoryGap> recent = gapsSince({storedTime(inMs(990min))});
        QCOMPARE(recent.size(), 1);
        QCOMPARE(recent.first().revisions.from, 9900);
        const auto loaded = [&](Database &database) {
            return Feed::current(database, polled, inMs(990min)).spans.size();
        };
        QVERIFY(store.read(loaded).value() < runs / 2);
    }

    void aGapIsNotReversedByTheClock()
    {
        Story story({checkout(0, "v1")});
        story.store.write(source(), Baseline{9}, story.time - 600'000, GapReason::Compacted);
        QCOMPARE(spanOf(story.store).gaps.value(0).when,
                 TimeBounds{.latest = storedTime(story.time - 600'000)});
    }

    void namesADayWhoseMidnightIsSkipped()
    {
        const QDateTime noon(QDate(2026, 9, 6), QTime(12, 0), QTimeZone("America/Santiago"));
        QCOMPARE(Moment::parse(u"today"_s, noon).value().time.toUTC().toString(Qt::ISODate),
                 u"2026-09-06T04:00:00Z"_s);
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
        QCOMPARE(SummaryGroups(spanOf(story.store)).countsText(),
                 u"1 incident"_s); // our own silence is a gap
        QCOMPARE(rows, (QStringList{u"etcd had no leader|"_s, u"etcd had no leader|2 min"_s,
                                    u"etcd was unreachable from this machine|at most 10 min"_s}));
    }

    void chineseHasNoStraySpaces()
    {
        useLanguage(u"zh_CN"_s);
        const auto english = qScopeGuard([] { useLanguage(u"en"_s); });
        Story story({record(u"pay"_s, u"a"_s), record(u"pay"_s, u"b"_s)});
        story.happen(left, record(u"pay"_s, u"a"_s), 1min);
        story.happen(left, record(u"pay"_s, u"b"_s), 1s);
        story.happen(joined, record(u"pay"_s, u"a"_s), 5min);
        const QString text = story.summaries().join(u'\n');
        QVERIFY2(text.contains(u"pay 的 2 个实例已注销"), qPrintable(text));
    }

    void shortGapIsNoWiderThanItsTime()
    {
        Story story({record(u"pay"_s, u"a"_s)});
        story.happen(joined, record(u"pay"_s, u"b"_s), 10min);
        story.happen(left, record(u"pay"_s, u"b"_s), 38s, false);
        story.happen(joined, record(u"pay"_s, u"b"_s), 10min);
        const QList<Timeline::Column> columns = story.timeline({}).columns;
        const auto observed = std::ranges::count(
            columns, true, [](const Timeline::Column &each) { return each.when.isExact(); });
        QCOMPARE_GT(columns.size(), observed);
        QCOMPARE_LE((columns.size() - observed) * 20 * 60 / observed, 38); // in seconds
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
