// SPDX-License-Identifier: MIT
#include "etcd/leaseid.h"
#include "historyrecords.h"
#include "model/health/healthmonitor.h"
#include "model/health/rules.h"
#include "model/rows/servicestate.h"
#include "model/session/sessionteam.h"
#include "model/sharing/answercache.h"
#include "model/sharing/answerwriter.h"
#include "seededrandom.h"
#include "sharedsegments.h"
#include "testmain.h"

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace TeamStoriesTests {

constexpr int serviceCount = 4;
constexpr int stepsPerStory = 60;

/// One address of a service, and what really happened there.
struct Place
{
    enum class Holder : quint8 { Nobody, Real, Test };

    QString service;
    Layout::Record record;
    Holder holder = Holder::Nobody;
    InstancePtr instance{};
    bool hasCrashed = false; ///< its last real process has
    bool isAccepted = false; ///< somebody has accepted that for everyone
    EpochMs startedAt = 0;
    bool mayBeReplaced = false; ///< it crashed just after another one had started, as in a deploy
};

/// A cluster and the truth about it. A copy is a snapshot.
struct World
{
    qint64 revision = 1;
    QList<Place> places{};
    QMap<QString, Expectation> settings{};
    QMap<QString, Entry> answers{};
    Baseline compacted{1};
    QList<RecordedChange> sinceCompaction{};

    Baseline baseline() const
    {
        Baseline all{revision};
        for (const Place &each : places) {
            if (each.instance)
                all.instances += each.instance;
        }
        return all;
    }
    Rows rows() const
    {
        QList<Instance> all;
        for (const Place &each : places) {
            if (each.instance)
                all += *each.instance;
        }
        return sortedRows(all);
    }
};

/// A program with a history and a verdict.
struct Home
{
    explicit Home(QString label)
        : name(std::move(label))
    {
        store.open({}, {});
    }

    QString name;
    HistoryStore store;
    HealthMonitor monitor;
    RowsUpdate verdict;
    qint64 revision = 0;
    EpochMs time = 0;      ///< by its own clock
    qint64 clockError = 0; ///< of that clock
};

/// Three homes and two recorders on one native registry: an open window, a `status --record` from
/// cron, and a first visit.
class Story
{
public:
    Story(Api api, QRandomGenerator &random)
        : m_source{nativeLayout().id(api), nativeLayout().prefix({})}
        , m_random(random)
    {
        for (int service = 0; service < serviceCount; ++service) {
            for (int host = 0; host <= service % 2; ++host) {
                const QString name = u"service-"_s + QChar(u'a' + service);
                m_world.places.append(
                    {name, HistoryRecords::record(name, u"10.%1.%2.1"_s.arg(service).arg(host))});
            }
        }
        for (Home *each : watchers()) {
            each->monitor.setDevelopment(false);
            each->monitor.setListed(m_source.registry, true);
            list(*each, GapReason::Pending);
        }
        for (Place &each : m_world.places)
            take(each, Place::Holder::Real);
        settle();
        m_now += inMs(1h); // so that they are known to be no jobs
        settle();
    }

    /// Returns what is wrong afterwards.
    QString step()
    {
        m_now += inMs(m_random.bounded(3) == 0 ? 20s : 11min);
        settle();
        const World before = m_world;
        const QMap<QString, Entry> segments = m_etcd.keys;
        act();
        m_now += inMs(5s);
        settle();
        if (m_random.bounded(15) == 0) {
            m_now += inMs(20s);
            restore(before, segments);
        }
        return check();
    }

    const QStringList &log() const { return m_log; }
    int hiddenDeaths() const { return m_hiddenDeaths; }

private:
    Api api() const { return m_source.registry.api(); }
    QList<Home *> watchers() { return {&m_window, &m_recorders[0], &m_recorders[1]}; }
    ServiceId idOf(const Place &place) const { return {m_source.registry, {}, place.service}; }
    Attribution author() const { return {u"ann@desk-7"_s, m_now}; }

    void emitChange(Change::Kind kind, const InstancePtr &instance, const InstancePtr &before = {})
    {
        m_changes.append(
            {.kind = kind, .live = {instance}, .before = before, .revision = m_world.revision});
    }

    /// As npm's client does, which creates the key again in v2.
    void take(Place &place, Place::Holder holder)
    {
        const bool isTest = holder == Place::Holder::Test;
        const qint64 revision = ++m_world.revision;
        const InstancePtr before = place.instance;
        const Entry entry{.key = place.record.key,
                          .value = place.record.value,
                          .createRevision =
                              before && api() == Api::V3 ? before->createRevision : revision,
                          .modRevision = revision,
                          .lease = api() == Api::V2 ? 0
                                   : isTest         ? newLeaseId({.isTest = true})
                                                    : ++m_lease,
                          .hasTtl = true};
        Instance instance = nativeLayout().decode(entry, api(), {});
        instance.ttl = 10s;
        place.instance = std::make_shared<const Instance>(instance);
        place.holder = holder;
        place.startedAt = m_now;
        place.hasCrashed &= isTest;
        emitChange(before ? Change::Kind::Renewed : Change::Kind::Joined, place.instance, before);
        if (isTest && api() == Api::V2) {
            const TestMark mark{entry.key, revision, author(), m_now};
            putAnswer(testMarkKeyOf(m_source.registry, mark), encodeTestMark(mark));
        }
    }

    void end(Place &place, Change::Kind kind)
    {
        ++m_world.revision;
        emitChange(kind, std::exchange(place.instance, {}));
        if (std::exchange(place.holder, Place::Holder::Nobody) == Place::Holder::Real) {
            place.hasCrashed = kind == Change::Kind::Expired;
            place.isAccepted = false;
            place.mayBeReplaced = std::ranges::any_of(m_world.places, [&](const Place &each) {
                return each.service == place.service && each.holder == Place::Holder::Real
                       && each.startedAt > place.startedAt
                       && m_now - each.startedAt <= inMs(HealthRules::maxOverlap);
            });
        }
    }

    void putAnswer(const QString &key, const std::optional<QByteArray> &value)
    {
        m_world.revision += api() == Api::V3 ? 1 : 0;
        if (value)
            m_world.answers.insert(key, {.key = key, .value = *value, .modRevision = 1});
        else
            m_world.answers.remove(key);
    }

    void answer(const Place &place, const std::function<void(SharedAnswer &)> &edit)
    {
        const QString key = answerKeyOf(idOf(place));
        const auto stored = m_world.answers.contains(key)
                                ? std::optional(m_world.answers[key].value)
                                : std::nullopt;
        putAnswer(key, editAnswer(idOf(place), stored, [&edit](SharedAnswer &each) {
                           edit(each);
                           return QString();
                       })->value);
    }

    void setAccepted(const QString &service, bool isAccepted)
    {
        for (Place &each : m_world.places)
            each.isAccepted = each.service == service ? isAccepted : each.isAccepted;
    }

    void act()
    {
        using enum Place::Holder;
        Place &place = m_world.places[m_random.bounded(m_world.places.size())];
        const auto note = [&](const char *what) {
            m_log +=
                u"%1 min, revision %2: %3 %4"_s.arg(double(m_now - m_began) / 60'000, 0, 'f', 1)
                    .arg(m_world.revision)
                    .arg(QLatin1StringView(what), place.record.key.left(24));
        };
        const int dice = m_random.bounded(20);
        const bool coin = m_random.bounded(2) == 0;
        if (dice < 10 && place.holder == Real) {
            const bool crashes = m_random.bounded(4) != 0;
            note(crashes ? "crash" : "stop");
            end(place, crashes ? Change::Kind::Expired : Change::Kind::Left);
        } else if (dice < 10 && place.holder == Test && coin) {
            note("end of test");
            end(place, m_random.bounded(2) == 0 ? Change::Kind::Expired : Change::Kind::Left);
        } else if (dice < 10) {
            const bool isTest = place.holder == Nobody && m_random.bounded(3) == 0;
            note(isTest ? "test" : "start");
            take(place, isTest ? Test : Real);
        } else if (dice < 14) {
            note("accept");
            Home first(u"first visit"_s);
            visit(first);
            const RowsUpdate &seen = coin ? first.verdict : m_window.verdict;
            answer(place, [&](SharedAnswer &each) {
                each.accept(departuresToAccept(seen, idOf(place)), author());
            });
            setAccepted(place.service, true);
        } else if (dice == 14) {
            note("withdraw");
            answer(place, [](SharedAnswer &each) { each = {}; });
            setAccepted(place.service, false);
            m_world.settings.remove(place.service);
        } else if (dice == 15) {
            const int size =
                int(std::ranges::count(m_world.places, place.service, &Place::service));
            const Expectation setting = m_world.settings.contains(place.service) ? Expectation()
                                        : coin ? Expectation{.isOptional = true}
                                               : Expectation{.minimum = size};
            note(setting.isOptional ? "optional" : setting.minimum > 0 ? "minimum" : "clear");
            answer(place, [&](SharedAnswer &each) { each.expect(setting, author()); });
            setting == Expectation() ? void(m_world.settings.remove(place.service))
                                     : void(m_world.settings.insert(place.service, setting));
        } else if (dice == 16) {
            note("compaction");
            m_world.compacted = m_world.baseline();
            m_world.sinceCompaction.clear();
        } else if (dice == 17) {
            note("clock step");
            m_recorders.at(m_writer).clockError += coin ? inMs(1h) : -inMs(1h);
        } else if (dice == 18) {
            note("takeover");
            m_writer = 1 - m_writer;
            m_etcd.recorder = m_recorders.at(m_writer).name;
            m_etcd.restart();
        } else {
            note("local dismissal on the recorder of");
            m_recorders.at(m_writer).monitor.dismiss(idOf(place));
        }
    }

    /// From the snapshot. v2 begins again at its first index, and all of its services start.
    void restore(const World &snapshot, const QMap<QString, Entry> &segments)
    {
        m_log += u"restore"_s;
        const World last = std::exchange(m_world, snapshot);
        m_etcd.keys = segments;
        m_etcd.restart();
        if (api() == Api::V2) {
            m_world.revision = 1;
            for (Place &each : m_world.places) {
                each.instance.reset();
                take(each, Place::Holder::Real);
            }
            m_changes.clear();
        }
        for (Home *each : watchers()) {
            each->monitor = {};
            each->monitor.setDevelopment(false);
            each->monitor.setListed(m_source.registry, true);
            list(*each, GapReason::Restored);
        }
        list(m_cron, GapReason::Restored);
        // The clients go on as they were.
        for (qsizetype i = 0; i < last.places.size() && api() == Api::V3; ++i) {
            Place &place = m_world.places[i];
            if (const Place::Holder holder = last.places[i].holder;
                holder == Place::Holder::Nobody && place.instance)
                end(place, Change::Kind::Expired);
            else if (holder != place.holder)
                take(place, holder);
        }
        m_now += inMs(5s);
        settle();
    }

    void list(Home &home, GapReason gap) const
    {
        home.revision = m_world.revision;
        home.time = m_now + home.clockError;
        const qint64 era =
            gap != GapReason::Restored ? 0 : *home.store.read([this](Database &database) {
                return Feed::current(database, m_source).era;
            });
        home.store.write(m_source, m_world.baseline(), home.time, gap, era);
    }

    /// The running programs see what has happened, and one of them shares it.
    void settle()
    {
        const QList<Change> changes = std::exchange(m_changes, {});
        for (const Change &each : changes)
            m_world.sinceCompaction.append(
                {each.kind == Change::Kind::Expired || each.kind == Change::Kind::Left
                     ? Change::Kind::Gone
                     : each.kind,
                 each.live.instance, each.revision});
        for (Home *home : watchers()) {
            const EpochMs now = m_now + home->clockError;
            const bool hasStepped =
                std::abs(now - home->time) > inMs(30min) && home->clockError != 0;
            HistoryStep step{.from = std::exchange(home->revision, m_world.revision),
                             .to = m_world.revision,
                             .began = std::exchange(home->time, now),
                             .ended = now};
            if (hasStepped || step.began > now)
                step.began = now;
            for (const Change &each : changes) {
                step.changes.append({each.kind, each.live.instance, each.revision, now});
                home->monitor.record(each, {each.revision, now, now});
            }
            home->store.write(m_source, {step});
            judge(*home);
        }
        Home &writer = m_recorders.at(m_writer);
        m_etcd.publish(writer.store, {m_source},
                       {.verdict = std::make_shared<const RowsUpdate>(writer.verdict),
                        .clockAhead = -writer.clockError,
                        .isLast = true,
                        .now = writer.time});
    }

    void judge(Home &home) const
    {
        const HealthClock clock{.now = m_now + home.clockError};
        AnswerCache cache;
        cache.add(m_world.answers.values());
        home.monitor.setTeamRecords(cache.contents(-home.clockError).records);
        if (home.clockError == 0) {
            m_etcd.readInto(home.store, {.knowsClock = true, .liveLease = m_etcd.lease});
            home.monitor.merge(joinedPast(home.store, {m_source}), clock);
        }
        home.verdict = home.monitor.update(home.verdict.rows, m_world.rows(), clock);
    }

    /// A new process, which replays what etcd still has if its history is empty.
    void visit(Home &home) const
    {
        if (home.revision == 0 && api() == Api::V3) {
            home.store.write(m_source, m_world.compacted, 0, GapReason::Compacted);
            home.store.write(m_source, {{.from = m_world.compacted.revision,
                                         .to = m_world.revision,
                                         .changes = m_world.sinceCompaction}});
        }
        list(home, api() == Api::V3 ? GapReason::Compacted : GapReason::NotReplayable);
        home.monitor = {};
        home.monitor.setDevelopment(false);
        home.monitor.setListed(m_source.registry, true);
        judge(home);
    }

    static ServiceCounts verdictOf(const Home &home, const ServiceId &id)
    {
        const ServiceCounts *listed = findService(home.verdict.services, id);
        const ServiceCounts *found = listed ? listed : findService(home.verdict.unlisted, id);
        return found ? *found : ServiceCounts();
    }

    static QString alarmOf(const ServiceCounts &service)
    {
        return service.counts.downServices > 0    ? u"down"_s
               : service.counts.shortServices > 0 ? u"degraded"_s
               : service.counts.questions > 0     ? u"question"_s
                                                  : u"calm"_s;
    }

    QString check()
    {
        m_now += inMs(15s); // beyond the time for a restart
        settle();
        Home first(u"first visit"_s);
        QList<Home *> homes{&m_window, &first};
        visit(first);
        if (m_random.bounded(2) == 0)
            visit(*homes.emplaceBack(&m_cron));
        for (const Place &place : std::as_const(m_world.places)) {
            const QString expected = alarmOf(verdictOf(m_window, idOf(place)));
            for (const Home *home : std::as_const(homes)) {
                const ServiceCounts verdict = verdictOf(*home, idOf(place));
                const QString fault = alarmOf(verdict) != expected
                                          ? u"the window says "_s + expected
                                          : faultOf(place, verdict);
                if (!fault.isEmpty())
                    return u"%1, %2 is %3 (%4 %5): %6"_s.arg(
                        home->name, place.service, alarmOf(verdict), serviceSummary(verdict),
                        evidenceText(verdict), fault);
            }
        }
        return {};
    }

    /// Against the truth.
    QString faultOf(const Place &place, const ServiceCounts &verdict)
    {
        const auto isAny = [&](const auto &is) {
            return std::ranges::any_of(m_world.places, [&](const Place &each) {
                return each.service == place.service && is(each);
            });
        };
        const auto isUnanswered = [](const Place &each) {
            return each.holder != Place::Holder::Real && !each.isAccepted;
        };
        const Expectation setting = m_world.settings.value(place.service);
        const bool isAbsent =
            !isAny([](const Place &each) { return each.holder == Place::Holder::Real; });
        const bool isCalm = alarmOf(verdict) == u"calm";
        if (!isAny(isUnanswered) && setting.minimum == 0 && !isCalm && verdict.restarts == 0)
            return u"a test or an accepted loss raises an alarm"_s;
        if (!place.hasCrashed || (place.mayBeReplaced && !isAbsent)
            || (!isCalm && alarmOf(verdict) != u"question"))
            return {};
        if (!(place.isAccepted && setting.minimum == 0) && !(setting.isOptional && isAbsent))
            return u"a death is hidden"_s;
        ++m_hiddenDeaths;
        return answerTexts(verdict).filter(author().author).isEmpty()
                   ? u"no note names the answer"_s
                   : QString();
    }

    const HistorySource m_source;
    QRandomGenerator &m_random;
    const EpochMs m_began = QDateTime::currentMSecsSinceEpoch() - inMs(20h);
    EpochMs m_now = m_began;
    World m_world;
    QList<Change> m_changes;
    qint64 m_lease = 100;
    SharedSegments m_etcd;
    Home m_window{u"window"_s};
    Home m_cron{u"cron"_s};
    std::array<Home, 2> m_recorders{Home(u"ops-1"_s), Home(u"ops-2"_s)};
    size_t m_writer = 0;
    QStringList m_log;
    int m_hiddenDeaths = 0;
};

/// Any order of crashes, stops, answers, withdrawals, tests, restores, compactions, clock steps and
/// takeovers.
class TestTeamStories : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void allHomesAgreeAndNoDeathIsHidden_data()
    {
        QTest::addColumn<bool>("isV2");
        QTest::newRow("v2") << true;
        QTest::newRow("v3") << false;
    }
    void allHomesAgreeAndNoDeathIsHidden()
    {
        QFETCH(bool, isV2);
        QRandomGenerator seeds = seededRandom();
        const int stories = qEnvironmentVariableIsSet("STORIES")
                                ? qEnvironmentVariableIntValue("STORIES")
                                : volume(1, 10);
        int failures = 0;
        int answered = 0;
        for (int number = 0; number < stories; ++number) {
            QRandomGenerator random(seeds.generate());
            Story story(isV2 ? Api::V2 : Api::V3, random);
            QString fault;
            for (int step = 0; step < stepsPerStory && fault.isEmpty(); ++step)
                fault = story.step();
            answered += story.hiddenDeaths();
            if (!fault.isEmpty() && ++failures <= 20)
                qWarning("Story %d: %s\n%s", number, qPrintable(fault),
                         qPrintable(story.log().join(u'\n')));
        }
        QCOMPARE(failures, 0);
        QVERIFY(answered > 0);
    }
};

QTEST_GUILESS_MAIN(TestTeamStories)

} // namespace TeamStoriesTests

#include "tst_teamstories.moc"
