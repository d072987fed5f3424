// SPDX-License-Identifier: MIT
#include "model/health/judgement.h"

#include "etcd/leaseid.h"

namespace EtcdRegistry {

namespace {

enum class Outcome : quint8 { Note, Question, Alarm };

struct Evidence
{
    const ProcessTrace &trace;
    const Explanation &explanation;

    bool isReplaced(const Process &each) const { return !each.isOpen() || each.isDismissed; }
    /// The loss of one process after a scale-up looks the same, so it is a note.
    bool isMoved(const Process &each) const
    {
        return each.isMoved && !each.isLooping && !each.isDismissed && !each.isOurs
               && trace.running > 0;
    }
    bool isOurs(const Process &each) const { return each.isOurs; }
    bool isJob(const Process &each) const { return each.isJobRun; }
    /// Permanent and drained keys never expire, but an unobserved end of all is still unexplained.
    bool isClean(const Process &each) const
    {
        return each.exit == Exit::Clean && (each.ended.isExact() || trace.running > 0);
    }
    bool hasFailed(const Process &each) const { return each.exit == Exit::Failed; }
    bool hasExpired(const Process &each) const
    {
        return each.exit == Exit::Expired || explanation.explained.value(each.instance.get());
    }
    bool isShared(const Process &each) const
    {
        return explanation.explained.contains(each.instance.get());
    }
    bool isRollback(const Process &each) const { return each.isRollback; }
    bool isUsual(const Process &each) const { return each.isUsual; }

    /// The first rule that fits decides.
    Rule classify(const Process &departure) const
    {
        static constexpr std::array rules{
            std::pair(Rule::Moved, &Evidence::isMoved),
            std::pair(Rule::Replaced, &Evidence::isReplaced),
            std::pair(Rule::Ours, &Evidence::isOurs),
            std::pair(Rule::Job, &Evidence::isJob),
            std::pair(Rule::Clean, &Evidence::isClean),
            std::pair(Rule::Failed, &Evidence::hasFailed),
            std::pair(Rule::Rollback, &Evidence::isRollback),
            std::pair(Rule::Expired, &Evidence::hasExpired),
            std::pair(Rule::Shared, &Evidence::isShared),
            std::pair(Rule::Usual, &Evidence::isUsual),
        };
        for (const auto &[rule, fits] : rules) {
            if ((this->*fits)(departure))
                return rule;
        }
        return Rule::Unknown;
    }

    /// What a departure means if it leaves its service without a process.
    Outcome asLast(const Process &departure, Rule rule) const
    {
        if (rule >= Rule::Expired
            || (departure.ended.isExact()
                && (rule > Rule::Clean || (rule == Rule::Clean && trace.isStanding))))
            return Outcome::Alarm;
        return rule >= Rule::Unknown ? Outcome::Question : Outcome::Note;
    }
};

void countDeparture(ServiceCounts &service, const Process &departure, Rule rule)
{
    service.rule = std::max(service.rule, rule);
    service.lastDeparture = departure.ended;
    service.lastExit = departure.keyExit();
    service.wasSimulated = markOf(departure.instance->lease).isSimulated;
    ++service.departed;
}

/// For a service that still has a process in traffic.
Outcome judgeLosses(ServiceCounts &service, const ServiceReview &review, const Evidence &evidence,
                    HealthClock &clock)
{
    bool isAlarming = review.symptoms.lifeless > 0;
    std::vector<const Process *> moved;
    for (const Process &each : review.notable) {
        const Rule rule = evidence.classify(each);
        if (rule == Rule::Replaced || !clock.isWithin(each.ended.latest, HealthRules::lossLifetime))
            continue;
        if (rule == Rule::Moved) {
            moved.push_back(&each);
            continue;
        }
        countDeparture(service, each, rule);
        if (rule >= Rule::Unknown)
            service.missing.append(each);
        // A failure is known also where its time is not, so only the earliest time shows it recent.
        const EpochMs time = rule == Rule::Failed ? each.ended.earliest : each.ended.latest;
        isAlarming |=
            rule >= Rule::Expired
            && (evidence.isShared(each) || clock.isWithin(time, HealthRules::smallLossAlarm));
    }
    if (!moved.empty() && service.departed == 0) {
        countDeparture(service, *moved.back(), Rule::Moved);
        for (const Process *each : moved) {
            if (each->exit == Exit::Expired
                && !service.expiredOn.contains(each->instance->hostname()))
                service.expiredOn += each->instance->hostname();
        }
    }
    const qsizetype rest =
        review.trace.running + service.counts[InstanceState::Drained] + review.symptoms.lifeless;
    const auto certain = std::ranges::count_if(service.missing, [](const Lifetime &each) {
        return each.ended.isExact() || each.exit == Exit::Failed;
    });
    if (isAlarming || (service.rule >= Rule::Expired && certain >= rest))
        return Outcome::Alarm;
    return service.rule == Rule::Shared
                   || (!service.missing.isEmpty() && service.missing.size() >= rest)
               ? Outcome::Question
               : Outcome::Note;
}

/// For a service without a process in traffic, by the departures that ended it.
Outcome judgeAbsence(ServiceCounts &service, const ServiceReview &review, const Evidence &evidence)
{
    const auto last = std::find_if(review.notable.rbegin(), review.notable.rend(),
                                   [](const Process &each) { return each.exit != Exit::Running; });
    if (last == review.notable.rend() || last->isDismissed)
        return Outcome::Note;
    const auto isRecent = [&](const Process &each) {
        return last->ended.latest - each.ended.latest <= inMs(HealthRules::shutdownWindow);
    };
    const auto firstLoss = std::ranges::find_if(review.notable, [&](const Process &each) {
        return each.isOpenLoss() && !each.isJobRun && isRecent(each);
    });
    const bool hasCrashed = firstLoss != review.notable.end();
    if (review.hasKeys && !review.isTextOnly && !hasCrashed)
        return Outcome::Note;
    // Those that left cleanly before a crash or the last start were scaled down.
    const qint64 since = hasCrashed ? firstLoss->ended.revision
                                    : std::ranges::max(review.notable, {}, [](const Process &each) {
                                          return each.began.revision;
                                      }).began.revision;
    Outcome outcome = Outcome::Note;
    Outcome storedOutcome = Outcome::Note;
    QList<Lifetime> stored;
    for (const Process &each : review.notable) {
        if (review.wasAbsent && each.isStored && !each.isDismissed && !each.isOurs) {
            stored.append(each);
            storedOutcome =
                std::max(storedOutcome, each.ended.isExact() ? Outcome::Alarm : Outcome::Question);
        }
        Rule rule = evidence.classify(each);
        if (&each == &*last && rule == Rule::Replaced) // by a key that is not in traffic
            rule = each.exit == Exit::Clean ? Rule::Clean : Rule::Unknown;
        if (rule == Rule::Replaced
            || !((isRecent(each) && each.ended.revision >= since)
                 || (each.isOpenLoss() && !last->isOurs
                     && (each.isStored || provesFailure(each.exit)))))
            continue;
        countDeparture(service, each, rule);
        service.missing.append(each);
        outcome = std::max(outcome, evidence.asLast(each, rule));
    }
    if (service.expectation.isOptional) {
        service.rule = Rule::Optional;
        return Outcome::Note;
    }
    if (outcome == Outcome::Question) // an observed end is stored only with an alarm
        service.missing.removeIf([](const Lifetime &each) { return each.ended.isExact(); });
    if (storedOutcome > outcome) { // a short restart is no recovery
        service.rule = Rule::Stored;
        service.missing = stored;
        service.departed = int(stored.size());
        service.lastDeparture = stored.constLast().ended;
        service.lastExit = stored.constLast().keyExit();
    }
    return std::max(outcome, storedOutcome);
}

/// Whether a shared acceptance hides a loss or a restart. Unlike the user's own, it leaves a note.
bool noteAcceptance(ServiceCounts &service, const ServiceReview &review, HealthClock &clock)
{
    const bool isCounted = service.departed == 0;
    bool isHiding = false;
    for (const Process &each : review.notable) {
        if (!each.isAcceptedByTeam)
            continue;
        if (!each.isOpen()) {
            isHiding |= review.trace.running > 0 && each.hasFailed()
                        && clock.isWithin(each.ended.latest, HealthRules::restartWindow);
        } else if (service.expectation.minimum == 0 // which decides by itself
                   && (review.trace.running == 0
                       || clock.isWithin(each.ended.latest, HealthRules::lossLifetime))) {
            isHiding = true;
            if (isCounted)
                countDeparture(service, each, Rule::Dismissed);
        }
    }
    return isHiding;
}

/// Keeps the shared answers that apply, and marks those on which the verdict depends.
void weighAnswers(ServiceCounts &service, const ServiceReview &review, HealthClock &clock)
{
    using enum AnswerNote::Kind;
    if (const Expectation &setting = service.expectation; setting.sharedBy)
        service.answers.append(
            {setting.isOptional ? Optional : Minimum, *setting.sharedBy, setting.minimum,
             setting.isOptional
                 ? service.rule == Rule::Optional
                 : !service.missing.isEmpty() || review.trace.running < setting.minimum});
    const bool isHiding = noteAcceptance(service, review, clock);
    service.answers.removeIf(
        [&](const AnswerNote &each) { return each.kind == Accepted && !isHiding; });
}

/// The processes that count towards a minimum. A user's own tests do for a service that has had
/// nothing else.
int countedProcesses(const ServiceReview &review)
{
    const bool isOnlyTested = review.trace.running == 0 && review.notable.empty();
    return isOnlyTested ? review.testProcesses - review.othersTests : review.trace.running;
}

/// What the departures of a service mean.
struct Finding
{
    bool isUp = false;
    bool mayRestart = false; ///< its last process has only just left
    Outcome outcome = Outcome::Note;
    Reasons reasons{}; ///< Lost or Stopped, if it is absent
};

Finding judgeDepartures(ServiceCounts &service, const ServiceReview &review,
                        const Evidence &evidence, HealthClock &clock)
{
    const bool isUp = review.trace.running > 0 || !review.symptoms.busy.isEmpty();
    const Outcome outcome = isUp ? judgeLosses(service, review, evidence, clock)
                                 : judgeAbsence(service, review, evidence);
    service.failed = int(std::ranges::count(service.missing, Exit::Failed, &Lifetime::exit));
    if (isUp)
        return {.isUp = true, .outcome = outcome};
    const Stamp &last = service.lastDeparture;
    if (outcome == Outcome::Note) {
        service.missing.clear();
        service.isFinished = service.counts.total() == 0 && service.expectation.minimum == 0
                             && (service.rule == Rule::Job || service.rule == Rule::Optional)
                             && clock.isWithin(last.latest, HealthRules::finishedShown);
        return {};
    }
    const bool hasCrashed = std::ranges::any_of(service.missing, [&](const Lifetime &each) {
        return each.hasFailed()
               && last.latest - each.ended.latest <= inMs(HealthRules::shutdownWindow);
    });
    const bool isAhead =
        last.latest > clock.now + inMs(HealthRules::restartGrace); // the clock was set back
    if (!hasCrashed && last.isExact() && !isAhead
        && clock.isWithin(last.latest, HealthRules::restartGrace))
        return {.mayRestart = true, .outcome = outcome};
    service.downSince = storedTime(last.latest);
    service.wentDown = last.isExact() ? std::nullopt : std::optional(last.bounds());
    return {.outcome = outcome, .reasons = hasCrashed ? Reason::Lost : Reason::Stopped};
}

/// Why it is down; none: it is not.
Reasons downReasons(const ServiceCounts &service, const ServiceReview &review,
                    const Finding &finding)
{
    const bool hasMinimum = service.expectation.minimum > 0;
    const bool needsAddress = !review.isTextOnly || hasMinimum || !service.missing.isEmpty();
    if (review.lacksWeight || service.hasInvalidRecord
        || (needsAddress && !finding.isUp && service.inTraffic == 0 && service.counts.total() > 0))
        return finding.reasons | Reason::Unusable;
    if (!finding.reasons && hasMinimum && service.counts.total() == review.othersTests
        && !finding.mayRestart)
        return Reason::Absent;
    return finding.reasons;
}

/// Why a service that is not down lacks something.
Reasons shortageReasons(const ServiceCounts &service, const ServiceReview &review,
                        const Finding &finding, bool maySwitchOver)
{
    if (finding.mayRestart)
        return {};
    return Reasons()
        .setFlag(Reason::Lost, service.lost > 0 && finding.outcome != Outcome::Note)
        .setFlag(Reason::BelowMinimum, countedProcesses(review) < service.expectation.minimum)
        .setFlag(Reason::NoLeader, review.symptoms.lacksLeader && !maySwitchOver)
        .setFlag(Reason::Busy, finding.isUp && review.trace.running == 0)
        .setFlag(Reason::PartlyUsable, review.symptoms.unusable > 0);
}

/// Counts it as down, degraded or a question. The first condition that fits decides.
void decideState(ServiceCounts &service, Outcome outcome, bool isDown, bool isDevelopment)
{
    StateCounts &counts = service.counts;
    if (!service.reasons)
        return;
    const bool isAboutDepartures =
        !(service.reasons & ~Reasons{Reason::Lost, Reason::Stopped, Reason::Restarting});
    const bool isAlarm = outcome == Outcome::Alarm || service.reasons.testFlag(Reason::Restarting);
    // Whoever sets a minimum, or has join report failures, wants those alarms everywhere.
    service.isDevelopment = isDevelopment && isAboutDepartures && isAlarm
                            && service.expectation.minimum == 0
                            && !exitsOf(service.missing).contains(Exit::Failed);
    if (isAboutDepartures && (!isAlarm || service.isDevelopment))
        counts.questions = 1;
    else if (isDown)
        counts.downServices = 1;
    else
        counts.shortServices = 1;
}

/// A member that has shut down leaves its key to expire. One that stays has not come up again.
PackedInstances stuckMembers(const ServiceReview &review, HealthClock &clock)
{
    PackedInstances stuck = review.symptoms.stopped;
    stuck.removeIf([&](const PackedInstancePtr &each) {
        return review.stoppedAt == 0
               || clock.isWithin(review.stoppedAt, each->ttl.value_or(HealthRules::assumedTtl)
                                                       + HealthRules::minLifetime);
    });
    return stuck;
}

} // namespace

bool judgeService(ServiceCounts &service, const ServiceReview &review,
                  const Explanation &explanation, bool isDevelopment, HealthClock &clock)
{
    using enum InstanceState;
    const StateCounts &counts = service.counts;
    const int minimum = service.expectation.minimum;
    service.symptoms = review.symptoms;
    service.symptoms.failed += stuckMembers(review, clock);
    service.inTraffic = review.trace.running + review.testProcesses;
    service.testsInTraffic = review.testProcesses;
    service.hasOthersTests = review.othersTests > 0;
    service.hasEndedTest = review.othersTestEnded != 0
                           && clock.isWithin(review.othersTestEnded, HealthRules::finishedShown);
    service.hasOthersKeys = review.hasOthersKeys;
    service.lacksWeight = review.lacksWeight;
    service.restarts = review.trace.restarts;
    service.unobservedRestarts = service.restarts == 0 ? review.trace.unobservedRestarts : 0;
    const EpochMs changed = service.stats.lastChange.latest;
    service.isRolloutStalled = service.stats.versions.size() > 1 && changed != 0
                               && !clock.isWithin(changed, HealthRules::stalledRollout);

    Finding finding = judgeDepartures(service, review, {review.trace, explanation}, clock);
    weighAnswers(service, review, clock);
    if (minimum > 0) // it overrides the rules in both directions
        finding.outcome =
            finding.isUp && countedProcesses(review) >= minimum ? Outcome::Note : Outcome::Alarm;
    service.lost = finding.mayRestart ? 0 : int(service.missing.size()) + review.symptoms.lifeless;
    service.expected = minimum > 0 ? minimum
                                   : service.inTraffic + counts[Drained]
                                         + int(review.symptoms.failed.size()) + service.lost;

    const bool maySwitchOver = review.leaderLostAt != 0 && service.symptoms.failed.isEmpty()
                               && clock.isWithin(review.leaderLostAt, HealthRules::leaderGrace);
    Reasons &reasons = service.reasons = downReasons(service, review, finding);
    const bool isDown = reasons.toInt() != 0;
    if (!isDown)
        reasons = shortageReasons(service, review, finding, maySwitchOver);
    reasons.setFlag(Reason::Failed, !service.symptoms.failed.isEmpty());
    reasons.setFlag(Reason::Restarting, service.restarts > 0 && (finding.isUp || isDown));
    decideState(service, finding.outcome, isDown, isDevelopment);

    // The states of its rows already count for these.
    reasons.setFlag(Reason::Late, counts[Late] + counts[Expiring] > 0);
    reasons.setFlag(Reason::Broken, counts[Broken] > 0);
    reasons.setFlag(Reason::Unchecked,
                    !reasons && (counts[Unchecked] > 0 || finding.mayRestart || maySwitchOver));
    return counts.total() > 0 || reasons.toInt() != 0 || service.isFinished;
}

} // namespace EtcdRegistry
