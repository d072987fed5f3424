// SPDX-License-Identifier: MIT
#include "base/keyvalues.h"
#include "healthstory.h"
#include "model/health/judgement.h"
#include "model/health/ownership.h"
#include "model/rows/servicestate.h"
#include "seededrandom.h"
#include "standingplots.h"
#include "testmain.h"

#include <QTest>
#include <numeric>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace HealthInvariantsTests {

/// The words of a random HealthStory, in which web starts, is deployed and dies among the deploys
/// of three other services. It may follow a test of ours, and have up to six earlier outages. With
/// enough of those to seem a job, it is seen running once.
class Plot
{
public:
    explicit Plot(quint32 seed)
        : m_random(seed)
        , m_isWatched(m_random.bounded(2) == 1)
    {
        for (const int service : {1, 1, 2, 2, 3, 3})
            before += start(service);
        before += deploys(1);
        if (m_random.bounded(2) == 1) // its first process takes the key of a test
            life << u"o1"_s << u"t3"_s << u"n%1"_s.arg(start(0).constFirst().sliced(1));
        else
            life << start(0);
        life += start(0);
        if (m_random.bounded(3) > 0)
            life += deploys(0);
        int outages = m_random.bounded(7);
        const bool needsVisit = !m_isWatched && outages >= HealthRules::minAbsences;
        const int visited = needsVisit ? m_random.bounded(outages + 1) : -1;
        for (; outages >= 0; --outages) {
            if (outages == visited)
                life << u"t1"_s << u"w1"_s << u"w0"_s;
            if (outages == 0)
                break;
            for (const QList<int> last = m_running.take(0); const int process : last)
                life += u"x%1"_s.arg(process);
            life += deploys(1);
            if (m_random.bounded(2) == 1) // a stand-in, which does not split the outage in two
                life << u"c9"_s << deploys(1) << u"e9"_s << deploys(1);
            life += start(0);
            life += start(0);
        }
        life += u"t700"_s;
        for (const QList<int> last = m_running.take(0); const int process : last)
            death += (m_random.bounded(2) == 1 ? u"x%1"_s : u"l%1"_s).arg(process);
        death += u"t60"_s;
        later = deploys(1) << u"t%1"_s.arg(m_random.bounded(20 * 86400));
    }

    QString words(const QStringList &steps) const
    {
        return (m_isWatched ? u"w1 "_s : u"w0 "_s) + steps.join(u' ') + u" w1"_s;
    }
    HealthStory story(const QStringList &steps) const { return HealthStory(words(steps), api); }
    QStringList untilDeath() const { return before + life + death; }

    /// The steps up to web's death, with leaves of ours that its owners overtake.
    QStringList overtakenLeaves() const
    {
        QRandomGenerator random = m_random;
        QStringList steps = before + life;
        for (const QString &end : death.first(death.size() - 1)) {
            for (int leaves = random.bounded(4); leaves > 0; --leaves)
                steps << (random.bounded(3) == 0 ? u'i' : u'b') + end.sliced(1)
                      << u"t%1"_s.arg(1 + random.bounded(2) * random.bounded(900));
        }
        return steps + death;
    }

    /// Services 10 and up are shards, which may follow tests and have up to six generations.
    /// Returns the steps up to the death of the `victims`, none of which the rule Numbered excuses.
    QStringList reshard(QList<int> &victims) const
    {
        QRandomGenerator random = m_random;
        QStringList steps = before;
        int next = 10;
        for (int tests = random.bounded(4); tests > 0; --tests, ++next)
            steps +=
                (random.bounded(2) == 1 ? u"o%1 t9 l%1"_s : u"c%1 t9 e%1"_s).arg(100 * next + 1);
        QMap<int, int> generations; // the longest chain that began and ended in each one's life
        QMap<int, QMap<int, int>> atStart; // of each shard: `generations` of the others
        int longest = 0;
        QMap<int, int> depths; // the longest chain that ends with each shard
        const auto add = [&](int count) {
            for (; count > 0; --count, ++next) {
                steps += u"j%1"_s.arg(100 * victims.emplaceBack(next) + 1);
                atStart[next] = generations;
                generations[next] = 0;
                depths[next] = longest + 1;
            }
            steps += u"t700"_s;
        };
        add(random.bounded(1, 4));
        for (int rounds = random.bounded(6); rounds > 0; --rounds) {
            for (qsizetype count = random.bounded(victims.size()) + 1; count > 0; --count) {
                const int shard = victims.takeAt(random.bounded(victims.size()));
                steps += u"l%1"_s.arg(100 * shard + 1);
                longest = std::max(longest, depths[shard]);
                for (const auto &[older, chain] : keyValues(atStart[shard]))
                    generations[older] = std::max(generations[older], chain + 1);
            }
            add(random.bounded(1, 4));
        }
        if (longest + 1 >= HealthRules::minGenerations)
            victims.removeIf(
                [&](int shard) { return generations[shard] < HealthRules::minGenerations; });
        std::shuffle(victims.begin(), victims.end(), random);
        victims.resize(victims.isEmpty() ? 0 : random.bounded(victims.size()) + 1);
        for (const int shard : std::as_const(victims))
            steps << u"x%1"_s.arg(100 * shard + 1) << u"t60"_s;
        return steps;
    }

    Api api = Api::V3;
    QStringList before, life, death, later;

private:
    QStringList start(int service)
    {
        const int process = 100 * service + m_starts[service]++ % 8 + 1;
        m_running[service] += process;
        return {u"j%1"_s.arg(process)};
    }

    /// Of the services from `first` on, new before old or old before new.
    QStringList deploys(int first)
    {
        QStringList steps;
        for (int count = m_random.bounded(12); count > 0; --count) {
            const int service = m_random.bounded(first, 4);
            const bool isSurge = m_random.bounded(2) == 1;
            steps << u"t700"_s << u"v%1"_s.arg(++m_version);
            for (int each = 0; each < 2; ++each) {
                const QStringList stop{u"l%1"_s.arg(m_running[service].takeFirst())};
                steps += isSurge ? start(service) + stop : stop + start(service);
            }
        }
        return steps;
    }

    QRandomGenerator m_random;
    bool m_isWatched;
    QHash<int, QList<int>> m_running;
    QHash<int, int> m_starts;
    int m_version = 0;
};

static bool isReported(const HealthStory &story, int service = 0)
{
    const ServiceCounts *found =
        findService(story.update.services, HealthStory::serviceId(service, story.api));
    return found && releasedStateOf(*found) == ServiceState::Down;
}

/// The invariants of docs/internals/verdicts.md, on seeded stories.
class TestHealthInvariants : public QObject
{
    Q_OBJECT

    template <typename Check>
    static void forAll(Check holds)
    {
        QRandomGenerator random = seededRandom();
        for (int i = 0; i < 100; ++i) {
            Plot plot(random.generate());
            plot.api = i % 3 == 0 ? Api::V2 : Api::V3;
            QVERIFY2(holds(plot), qPrintable(plot.words(plot.untilDeath() + plot.later)));
        }
    }

private Q_SLOTS:
    void nothingVanishesSilently()
    {
        forAll([](const Plot &plot) {
            const HealthStory story = plot.story(plot.before + plot.life + plot.death.first(1));
            return story.verdict() && story.verdict()->departed > 0;
        });
    }

    void revisionsGiveOnlyOrder()
    {
        forAll([](const Plot &plot) {
            const QStringList steps = plot.untilDeath() + plot.later;
            const HealthStory quiet = plot.story(steps);
            const HealthStory busy = plot.story({steps.join(u" r5000 ")});
            return std::ranges::all_of(std::array{0, 1, 2, 3}, [&](int service) {
                return quiet.outcome(service) == busy.outcome(service);
            });
        });
    }

    void anAbsenceEndsOnlyByRecoveryOrTheUser()
    {
        forAll([](const Plot &plot) {
            if (!isReported(plot.story(plot.untilDeath() + plot.later)))
                return false;
            HealthStory story = plot.story(plot.untilDeath());
            story.play(plot.words(plot.later) + u" z0"_s);
            HealthStory dismissed = story;
            dismissed.play(u"k0"_s);
            const bool wasReported = isReported(story);
            story.play(u"j1 j2 t700"_s);
            return wasReported && !isReported(story) && !isReported(dismissed);
        });
    }

    void noDeadShardIsOnlyANote()
    {
        forAll([](const Plot &plot) {
            QList<int> victims;
            HealthStory story = plot.story(plot.reshard(victims));
            const auto isDown = [&story](int shard) { return isReported(story, shard); };
            if (!std::ranges::all_of(victims, isDown))
                return false;
            story.play(u"z1"_s);
            return std::ranges::all_of(victims, isDown);
        });
    }

    void noStandingServiceIsOnlyANote()
    {
        QRandomGenerator random = seededRandom();
        for (int i = 0; i < 200; ++i) {
            const QRandomGenerator own(random.generate());
            const StandingPlot plot =
                i % 2 == 0 ? StandingPlot::stoppedFirst(own) : StandingPlot::besideShortLived(own);
            const QString words = u"w0 %1 %2"_s.arg(plot.steps.join(u' '), StandingPlot::visit());
            const HealthStory story(words);
            for (const int victim : plot.victims)
                QVERIFY2(isReported(story, victim), qPrintable(words));
        }
    }

    void aLeaveExcusesOnlyItsOwnDeletion()
    {
        forAll([](const Plot &plot) {
            HealthStory story = plot.story(plot.overtakenLeaves() + plot.later);
            story.play(u"z1"_s);
            const QList<Lifetime> departures =
                story.update.pasts.value(HealthStory::serviceId(0, plot.api)).departures;
            const QList<Ownership> ownerships = ownershipsOf(departures, story.update.cluster);
            for (qsizetype i = 0; i < departures.size(); ++i) {
                if (ownerships[i].wasEnded && !ownerships[i].isTest
                    && !story.ownDeletions.contains(departures[i].ended.revision))
                    return false;
            }
            return isReported(story);
        });
    }

    void aVerdictNamesItsRuleAndIsNoEvidence()
    {
        forAll([](const Plot &plot) {
            HealthStory story = plot.story(plot.untilDeath());
            const ServiceCounts first = *story.verdict();
            story.play(u"z1 z0 z0"_s);
            return first.rule >= Rule::Clean && !evidenceText(first).isEmpty() && story.verdict()
                   && isQuestion(*story.verdict()) == isQuestion(first);
        });
    }

    void onlyTheUserSilencesAService()
    {
        forAll([](const Plot &plot) { // a test and an own exit at the addresses that it will have
            return isReported(plot.story(QStringList{u"o1 t9 l1 j2 t9 e2 t99"_s} + plot.untilDeath()
                                         + plot.later));
        });
    }

    void onePastHasOneVerdict()
    {
        forAll([](const Plot &plot) {
            HealthStory running = plot.story(plot.untilDeath());
            const ServiceState inHistory = running.lastStateInHistory();
            running.play(plot.words(plot.later));
            HealthStory fresh = running;
            fresh.play(u"z1"_s);
            return isReported(running) && inHistory == stateOf(*running.verdict())
                   && std::ranges::all_of(std::array{0, 1, 2, 3}, [&](int service) {
                          return running.outcome(service) == fresh.outcome(service);
                      });
        });
    }

    /// New before old, with the oldest departures forgotten by one session but not by the other.
    void longChurnLeavesNoLoss()
    {
        QRandomGenerator random = seededRandom();
        for (int round = 0; round < 3; ++round) {
            HealthStory story(u"t0"_s);
            story.sharesAddresses = false;
            QList<int> running;
            QList<int> free(99);
            std::iota(free.begin(), free.end(), 1);
            for (int step = 0; step < 1200; ++step) {
                story.change('j', running.emplaceBack(free.takeFirst()));
                if (step < 10)
                    continue;
                const bool expires = random.bounded(50) == 0;
                story.now = story.now.addSecs(expires ? 10 : 1);
                story.change(expires ? 'x' : 'l',
                             free.emplaceBack(running.takeAt(random.bounded(10))));
                story.now = story.now.addSecs(5);
                if (step % 20 == 0)
                    story.play(u"t0"_s);
            }
            story.play(u"t1"_s);
            QCOMPARE(stateOf(*story.verdict()), ServiceState::Healthy);
            story.play(u"z1"_s);
            QCOMPARE(stateOf(*story.verdict()), ServiceState::Healthy);
        }
    }
};

QTEST_GUILESS_MAIN(TestHealthInvariants)

} // namespace HealthInvariantsTests

#include "tst_healthinvariants.moc"
