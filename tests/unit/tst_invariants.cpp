// SPDX-License-Identifier: MIT
#include "healthstory.h"
#include "model/rows/servicestate.h"
#include "seededrandom.h"
#include "testmain.h"

#include <QTest>

#include <set>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace InvariantTests {

constexpr int services = 3;

/// Any sequence of starts, ends, restarts, pauses and dismissals, observed or not.
static QStringList randomStory(QRandomGenerator &random)
{
    const auto oneOf = [&random](const auto &all) { return all[random.bounded(int(all.size()))]; };
    QStringList words;
    std::set<int> running;
    bool isWatched = true;
    for (int i = 0; i < 60; ++i) {
        const int instance = 100 * random.bounded(services) + random.bounded(1, 4);
        if (const int dice = random.bounded(20); dice < 6)
            words += u"t%1"_s.arg(oneOf(std::array{1, 5, 20, 90, 700, 4000}));
        else if (dice == 6)
            words += (isWatched = !isWatched) ? u"w1"_s : u"w0"_s;
        else if (dice == 7 && isWatched)
            words += oneOf(std::array{u"k%1"_s, u"v%1"_s}).arg(random.bounded(services));
        else if (running.insert(instance).second)
            words += u"j%1"_s.arg(instance);
        else if (!(words += oneOf(u"llxxgen"_s) + QString::number(instance))
                      .last()
                      .startsWith(u'n'))
            running.erase(instance);
    }
    return words << u"w1"_s;
}

static int countOf(const HealthStory &story, int service)
{
    return int(std::ranges::count(story.instances, service,
                                  [](const auto &each) { return each.first / 100; }));
}

static QString verdicts(const HealthStory &story)
{
    QStringList lines;
    for (int service = 0; service < services; ++service) {
        const ServiceCounts *verdict = story.verdict(service);
        lines += story.outcome(service) + (verdict ? evidenceText(*verdict) : QString());
    }
    for (const Cause &cause : story.update.causes)
        lines += cause.text();
    return lines.join(u" | ");
}

/// The invariants of docs/internals/verdicts.md, on random stories. STORIES sets their
/// number.
class TestInvariants : public QObject
{
    Q_OBJECT
    QRandomGenerator m_random = seededRandom();
    const int m_stories = std::max(qEnvironmentVariableIntValue("STORIES"), 150);
    QString m_played;

    /// Plays each word, sometimes after a restart of our program, and calls `check` if it watches.
    void playStories(const QStringList &restarts,
                     const std::function<void(const HealthStory &, const QString &)> &check,
                     const std::function<void()> &begin)
    {
        for (int i = 0; i < m_stories && !QTest::currentTestFailed(); ++i) {
            HealthStory story(m_played = u"t0"_s);
            begin();
            for (const QStringList words = randomStory(m_random); const QString &word : words) {
                QString step = word;
                if (story.isWatched && m_random.bounded(10) == 0)
                    step.prepend(restarts.at(m_random.bounded(restarts.size())) + u' ');
                story.play(step);
                m_played += u' ' + step;
                check(story, word);
                if (QTest::currentTestFailed())
                    return;
            }
        }
    }

private Q_SLOTS:
    void cleanup()
    {
        if (QTest::currentTestFailed())
            qInfo().noquote() << m_played;
    }

    void nothingVanishesSilently()
    {
        struct Truth
        {
            int newest = 0;
            bool hasShrunk = false; ///< its newest or last process went, and none has come since
        };
        std::array<Truth, services> truths;
        int checked = 0;
        const auto check = [&](const HealthStory &story, const QString &word) {
            const int n = QStringView(word).sliced(1).toInt();
            if (word[0] == u'j' || word[0] == u'n')
                truths.at(n / 100) = {n, false};
            else if (word[0] == u'k')
                truths.at(n) = {};
            else if (u"lxge"_s.contains(word[0]))
                truths.at(n / 100).hasShrunk |=
                    truths.at(n / 100).newest == n || countOf(story, n / 100) == 0;
            for (int service = 0; service < services && story.isWatched; ++service) {
                if (!truths.at(service).hasShrunk)
                    continue;
                ++checked;
                const ServiceCounts *verdict = story.verdict(service);
                QVERIFY2(verdict && verdict->departed > 0, qPrintable(verdicts(story)));
            }
        };
        playStories({u"z1"_s}, check, [&] { truths = {}; });
        QCOMPARE_GT(checked, m_stories);
    }

    void unrelatedWritesChangeNothing()
    {
        for (int i = 0; i < m_stories; ++i) {
            HealthStory quiet(m_played = u"t0"_s);
            HealthStory busy(m_played);
            for (const QStringList words = randomStory(m_random); QString word : words) {
                if (quiet.isWatched && m_random.bounded(10) == 0)
                    word += u" z%1"_s.arg(m_random.bounded(2));
                quiet.play(word);
                word.prepend(u"r%1 "_s.arg(m_random.bounded(1 << m_random.bounded(21))));
                busy.play(word);
                m_played += u' ' + word;
                QCOMPARE(verdicts(busy), verdicts(quiet));
            }
        }
    }

    void anAbsenceEndsOnlyByRecoveryOrTheUser()
    {
        struct Truth
        {
            std::optional<bool> isAlarm{}; ///< no value: nothing is stored
            QDateTime upSince{};
        };
        std::array<Truth, services> truths;
        int checked = 0;
        const auto check = [&](const HealthStory &story, const QString &word) {
            if (word[0] == u'k')
                truths.at(QStringView(word).sliced(1).toInt()) = {};
            for (int service = 0; service < services; ++service) {
                Truth &truth = truths.at(service);
                if (truth.upSince.isValid() && truth.upSince.secsTo(story.now) >= 600)
                    truth = {};
                if (countOf(story, service) > 0 && !truth.upSince.isValid())
                    truth.upSince = story.now;
                if (countOf(story, service) > 0 || !story.isWatched)
                    continue;
                truth.upSince = {};
                const ServiceCounts *verdict = story.verdict(service);
                if (verdict && verdict->reasons.testFlag(Reason::Unchecked))
                    continue; // it may be restarting
                const bool isDown = verdict && releasedStateOf(*verdict) == ServiceState::Down;
                checked += truth.isAlarm ? 1 : 0;
                QVERIFY2(!truth.isAlarm || (isDown && !(*truth.isAlarm && isQuestion(*verdict))),
                         qPrintable(verdicts(story)));
                if (isDown)
                    truth.isAlarm = !isQuestion(*verdict);
            }
        };
        playStories({u"z0"_s, u"z1"_s}, check, [&] { truths = {}; });
        QCOMPARE_GT(checked, m_stories);
    }

    void eachVerdictHasEvidenceAndAddsNone()
    {
        int checked = 0;
        const auto check = [&checked](const HealthStory &story, const QString &) {
            static const QRegularExpression change(u"was|down|Restarting|inished"_s);
            if (!story.isWatched)
                return;
            for (int service = 0; service < services; ++service) {
                const ServiceCounts *verdict = story.verdict(service);
                if (!verdict || !story.outcome(service).contains(change))
                    continue;
                ++checked;
                QVERIFY2(!evidenceText(*verdict).isEmpty(), qPrintable(verdicts(story)));
            }
            HealthStory again = story;
            again.tracker.invalidate();
            again.play(u"t0"_s);
            QCOMPARE(verdicts(again), verdicts(story));
        };
        playStories({u"z0"_s, u"z1"_s}, check, [] {});
        QCOMPARE_GT(checked, m_stories);
    }
};

QTEST_GUILESS_MAIN(TestInvariants)

} // namespace InvariantTests

#include "tst_invariants.moc"
