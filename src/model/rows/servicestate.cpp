// SPDX-License-Identifier: MIT
#include "model/rows/servicestate.h"

#include "base/audience.h"
#include "base/plaintext.h"
#include "layout/layouts.h"
#include "layout/semantics.h"
#include "model/base/durationtext.h"
#include "model/base/naturalorder.h"
#include "model/rows/rowoverlay.h"

#include <QCoreApplication>
#include <QLocale>

#include <algorithm>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

namespace {

struct ServiceStateText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::ServiceState)
};

} // namespace

ServiceState stateOf(const ServiceCounts &service)
{
    const StateCounts &counts = service.counts;
    if (service.isFinished)
        return ServiceState::Finished;
    if (counts.downServices > 0)
        return ServiceState::Down;
    if (severityOf(counts.worst()) >= severityOf(InstanceState::Late))
        return ServiceState::Degraded;
    return counts[InstanceState::Unchecked] + counts.questions > 0 || counts.total() == 0
                   || service.reasons.testFlag(Reason::Unchecked)
               ? ServiceState::Unknown
               : ServiceState::Healthy;
}

ServiceState releasedStateOf(const ServiceCounts &service)
{
    return service.counts.questions == 0 ? stateOf(service)
           : service.downSince.isValid() ? ServiceState::Down
                                         : ServiceState::Degraded;
}

bool isQuestion(const ServiceCounts &service)
{
    return releasedStateOf(service) != stateOf(service);
}

bool isDeregistered(const ServiceCounts &service)
{
    return service.reasons.testFlag(Reason::Stopped) && service.lastExit == Exit::Clean;
}

qint64 urgencyOf(const ServiceCounts &service)
{
    using enum InstanceState;
    const qint64 missing = std::max(service.lost, service.expectation.minimum - service.inTraffic);
    const qint64 affected = missing + service.counts[Late] + service.counts[Expiring]
                            + service.counts[Broken] + service.counts.unreachable
                            + service.symptoms.failed.size();
    const qint64 percent = 100 * affected / std::max<qint64>(missing + service.counts.total(), 1);
    const int oddity = service.stats.versions.size() > 1 ? 2 : int(service.counts.worst() != Alive);
    return (qint64(stateOf(service)) * 101 + percent) * 3 + oddity;
}

InstanceState signOf(ServiceState state)
{
    using enum InstanceState;
    return std::array{Drained, Alive, Unchecked, Late, Down}[size_t(state)];
}

InstanceState summarySignOf(const ServiceCounts &service)
{
    if (isQuestion(service) && stateOf(service) == ServiceState::Unknown)
        return InstanceState::Question;
    const ServiceState state = stateOf(service);
    return state == ServiceState::Healthy ? service.counts.worst() : signOf(state);
}

QString stateWord(ServiceState state)
{
    static constexpr std::array words{"finished"_L1, "healthy"_L1, "unknown"_L1, "degraded"_L1,
                                      "down"_L1};
    return words[size_t(state)];
}

QStringList reasonWords(Reasons reasons)
{
    static constexpr std::array words{
        "lost"_L1,  "stopped"_L1, "unusable"_L1,      "absent"_L1,       "restarting"_L1,
        "late"_L1,  "broken"_L1,  "below-minimum"_L1, "no-leader"_L1,    "unchecked"_L1,
        "stale"_L1, "failed"_L1,  "busy"_L1,          "partly-usable"_L1};
    QStringList set;
    for (size_t bit = 0; bit < words.size(); ++bit) {
        if (reasons.testFlag(Reason(1U << bit)))
            set += words.at(bit);
    }
    return set;
}

static QString lossText(const ServiceCounts &service, int departed)
{
    if (service.inTraffic == 0)
        return ServiceStateText::tr("Gone, was %L1").arg(departed);
    const int others = service.inTraffic - service.testsInTraffic;
    const int before = others + service.counts[InstanceState::Drained] + departed;
    if (service.testsInTraffic == 0)
        return ServiceStateText::tr("%L1 up, was %L2").arg(service.inTraffic).arg(before);
    if (service.hasOthersTests)
        return ServiceStateText::tr("%L1 up besides tests, was %L2").arg(others).arg(before);
    if (others == 0)
        return ServiceStateText::tr("%L1 up (yours), was %L2").arg(service.inTraffic).arg(before);
    return ServiceStateText::tr("%L1 up (%L2 yours), was %L3")
        .arg(service.inTraffic)
        .arg(service.testsInTraffic)
        .arg(before);
}

/// "state is crashed"
static QString selfReportsText(const PackedInstances &instances)
{
    constexpr qsizetype maxQuoted = 3;
    QStringList reports;
    for (qsizetype i = 0; i < std::min(instances.size(), maxQuoted); ++i)
        reports += plainLine(drainReason(*instances[i]));
    reports.removeDuplicates();
    return reports.join(u"; ");
}

QStringList answerTexts(const ServiceCounts &service)
{
    QStringList texts;
    for (const AnswerNote &each : service.answers) {
        if (each.isDecisive)
            texts += each.text();
    }
    return texts;
}

bool hasTeamNote(const ServiceCounts &service)
{
    return service.hasEndedTest || std::ranges::any_of(service.answers, &AnswerNote::isDecisive);
}

QString testsText(const ServiceCounts &service)
{
    if (service.testsInTraffic == 0 || service.missing.isEmpty())
        return {};
    return service.hasOthersTests
               ? ServiceStateText::tr("Test registrations do not count as a recovery.")
               : ServiceStateText::tr("Your test registrations do not count as a recovery.");
}

QStringList namesakeNotes(const ServiceCounts &service)
{
    const QString &paths = service.expectation.namesakes;
    if (paths.isEmpty())
        return {};
    return {ServiceStateText::tr("Same name elsewhere: %1").arg(paths)};
}

QStringList noteTexts(const ServiceCounts &service, const QDateTime &now)
{
    QStringList notes;
    if (service.isFinished || (service.rule == Rule::Job && service.inTraffic == 0))
        notes += service.lastExit == Exit::Clean ? ServiceStateText::tr("Deregistered")
                                                 : lossText(service, service.departed);
    else if (service.rule == Rule::Moved)
        notes += service.expiredOn.isEmpty()
                     ? ServiceStateText::tr("Moved to another host")
                     : ServiceStateText::tr("Expired on %1 after others had started")
                           .arg(hostsText(service.expiredOn));
    else if (const int departed = std::max(service.lost, service.departed);
             departed > 0 && shortageTexts(service, now).isEmpty()
             && (service.inTraffic > 0 || !service.reasons || service.reasons == Reason::Absent))
        notes += lossText(service, departed);
    if (service.failed > 0)
        notes += ServiceStateText::tr("%L1 failed").arg(service.failed);
    notes += answerTexts(service);
    if (service.hasEndedTest)
        notes += ServiceStateText::tr("A test registration ended");
    if (service.unobservedRestarts > 0)
        notes +=
            ServiceStateText::tr("Restarted %L1 times unobserved").arg(service.unobservedRestarts);
    for (auto lag = service.symptoms.lag.cbegin(); lag != service.symptoms.lag.cend(); ++lag)
        notes += ServiceStateText::tr("A member's %1 is %2 behind")
                     .arg(lag.key(), QLocale().toString(*lag));
    if (service.isRolloutStalled) {
        const QMap<QString, int> &versions = service.stats.versions;
        const auto newest = std::max_element(
            versions.keyBegin(), versions.keyEnd(),
            [](const QString &a, const QString &b) { return compareNames(a, b) < 0; });
        const std::chrono::milliseconds age(now.toMSecsSinceEpoch()
                                            - service.stats.lastChange.latest);
        notes += ServiceStateText::tr("Rollout at %L1 of %L2 for %3")
                     .arg(versions[*newest])
                     .arg(service.counts.total())
                     .arg(wholeDurationText(age));
    }
    return notes;
}

QStringList shortageTexts(const ServiceCounts &service, const QDateTime &now)
{
    const QLocale locale;
    const QString lost = locale.toString(service.lost), up = locale.toString(service.inTraffic);
    const Symptoms &symptoms = service.symptoms;
    if (service.counts.questions > 0 && service.downSince.isValid())
        return {service.testsInTraffic > 0 ? lossText(service, service.lost)
                                           : ServiceStateText::tr("Gone, was %1").arg(lost)};
    if (service.counts.downServices > 0) {
        const QString down = stateName(InstanceState::Down);
        const LayoutDescription *layout = descriptionOf(service.registry);
        if (service.hasInvalidRecord)
            return {ServiceStateText::tr("Down, an invalid record makes queries fail"), down};
        if (service.lacksWeight)
            return {ServiceStateText::tr("Down, weights add up to 0 or less"), down};
        if (service.reasons.testFlag(Reason::Failed))
            return {ServiceStateText::tr("Down (%1)").arg(selfReportsText(symptoms.failed)), down};
        if (service.reasons.testFlag(Reason::Absent))
            return {ServiceStateText::tr("Down, not registered"), down};
        if (!service.downSince.isValid() && service.counts[InstanceState::Drained] == 0)
            return {ServiceStateText::tr("Down, no usable instance"), down};
        if (!service.downSince.isValid() && service.counts.total() > 0 && layout
            && layout->keepsLastInstances)
            return {ServiceStateText::tr("Down, but running clients may still call it"), down};
        if (!service.downSince.isValid())
            return {ServiceStateText::tr("Down, no traffic"), down};
        if (service.testsInTraffic > 0)
            return {(service.hasOthersTests ? ServiceStateText::tr("Down except for tests, was %1")
                                            : ServiceStateText::tr("Down except for yours, was %1"))
                        .arg(lost),
                    down};
        if (service.downSince > now.addSecs(1)) // the clock was set back
            return {ServiceStateText::tr("Down, was %1").arg(lost), down};
        if (service.wentDown)
            return {ServiceStateText::tr("Down before %1, was %2")
                        .arg(recentTimeText(service.downSince), lost),
                    ServiceStateText::tr("Down, was %1").arg(lost), down};
        const QString time = wholeDurationText(std::chrono::seconds(service.downSince.secsTo(now)));
        return {(isDeregistered(service) ? ServiceStateText::tr("Deregistered %1 ago, was %2")
                                         : ServiceStateText::tr("Down for %1, was %2"))
                    .arg(time, lost),
                ServiceStateText::tr("Down %1").arg(time), down};
    }
    if (service.counts.shortServices + service.counts.questions == 0)
        return {};
    if (service.reasons.testFlag(Reason::Restarting))
        return {ServiceStateText::tr("Restarting, %L1 times").arg(service.restarts),
                ServiceStateText::tr("Restarting")};
    const auto quoting = [](const QString &text, const PackedInstances &instances) {
        return instances.isEmpty()
                   ? QStringList{text}
                   : QStringList{
                       ServiceStateText::tr("%1 (%2)").arg(text, selfReportsText(instances)), text};
    };
    if (service.reasons.testFlag(Reason::NoLeader))
        return quoting(ServiceStateText::tr("No leader"), symptoms.failed);
    if (service.reasons.testFlag(Reason::Failed))
        return quoting(ServiceStateText::tr("%1 of %2 up")
                           .arg(up, locale.toString(service.counts.total() + service.lost)),
                       symptoms.failed);
    if (service.reasons.testFlag(Reason::Busy))
        return quoting(ServiceStateText::tr("All busy"), symptoms.busy);
    if (symptoms.unusable > 0
        && !service.reasons.testAnyFlags({Reason::Lost, Reason::BelowMinimum}))
        return {ServiceStateText::tr("%L1 of %L2 fully usable")
                    .arg(symptoms.usable)
                    .arg(symptoms.usable + symptoms.unusable)};
    if (!service.reasons.testFlag(Reason::BelowMinimum))
        return {lossText(service, service.lost)};
    const QString minimum = locale.toString(service.expectation.minimum);
    if (service.testsInTraffic > 0 && service.inTraffic >= service.expectation.minimum)
        return {ServiceStateText::tr("%1 up besides tests, minimum %2")
                    .arg(locale.toString(service.inTraffic - service.testsInTraffic), minimum)};
    return {ServiceStateText::tr("%1 up, minimum %2").arg(up, minimum),
            ServiceStateText::tr("%1 up, min. %2").arg(up, minimum)};
}

QString shortageText(const ServiceCounts &service, const QDateTime &now)
{
    return shortageTexts(service, now).value(0);
}

QStringList stateCountTexts(const ServiceCounts &service)
{
    StateCounts counts = service.counts;
    const int stopped =
        std::min(int(service.symptoms.stopped.size()), counts[InstanceState::Drained]);
    counts.of.at(size_t(InstanceState::Drained)) -= stopped;
    const int leftovers = std::min(service.symptoms.leftovers, counts[InstanceState::Broken]);
    counts.of.at(size_t(InstanceState::Broken)) -= leftovers;
    QStringList parts = stateCountTexts(counts);
    if (leftovers > 0)
        parts += leftovers == 1
                     ? ServiceStateText::tr("1 weight without a server")
                     : ServiceStateText::tr("%L1 weights without a server").arg(leftovers);
    if (stopped > 0)
        parts += ServiceStateText::tr("%L1 stopped").arg(stopped);
    return parts;
}

QString serviceSummary(const ServiceCounts &service)
{
    QStringList parts{shortageTexts(service).value(0, instancesText(service.counts.total()))};
    parts += stateCountTexts(service) + noteTexts(service);
    return parts.join(u" · ");
}

QString lostAddressesText(const ServiceCounts &service)
{
    constexpr qsizetype maxAddresses = 3;
    QStringList addresses;
    if (std::ranges::any_of(service.missing, &Lifetime::isPlaceUnknown))
        return ServiceStateText::tr("It was also deployed, so the lost addresses are not known.");
    QList<Lifetime> lost = service.missing;
    lost.removeIf([](const Lifetime &each) { return each.isAddressRegistered; });
    for (const Lifetime &each : lost.last(std::min(maxAddresses, lost.size())))
        addresses += addressText(*each.instance);
    if (const qsizetype more = lost.size() - maxAddresses; more > 0)
        return ServiceStateText::tr("Lost: %1 and %2 more.")
            .arg(addresses.join(u", "), QString::number(more));
    return addresses.isEmpty() ? QString()
                               : ServiceStateText::tr("Lost: %1.").arg(addresses.join(u", "));
}

QString evidenceText(const ServiceCounts &service)
{
    static constexpr std::array texts{
        "",
        "",
        QT_TRANSLATE_NOOP("EtcdRegistry::ServiceState", "Dismissed: it was intended."),
        QT_TRANSLATE_NOOP("EtcdRegistry::ServiceState", "Optional: it may be absent."),
        QT_TRANSLATE_NOOP("EtcdRegistry::ServiceState", "Ours: it was ended from this machine."),
        QT_TRANSLATE_NOOP("EtcdRegistry::ServiceState",
                          "Job: it ran for a short time and deregistered."),
        QT_TRANSLATE_NOOP("EtcdRegistry::ServiceState",
                          "Clean: it deregistered, or was drained or shut down."),
        QT_TRANSLATE_NOOP(
            "EtcdRegistry::ServiceState",
            "Moved: it went just after an extra process had started on another host."),
        QT_TRANSLATE_NOOP("EtcdRegistry::ServiceState",
                          "Rollback: an extra process ended within 10 minutes, and the service is "
                          "as large as before it."),
        QT_TRANSLATE_NOOP("EtcdRegistry::ServiceState",
                          "Usual: it was not observed, and the service has often been this small, "
                          "or comes and goes."),
        QT_TRANSLATE_NOOP("EtcdRegistry::ServiceState",
                          "Unknown: etcd does not show whether it left or expired."),
        QT_TRANSLATE_NOOP(
            "EtcdRegistry::ServiceState",
            "Shared: no healthy instance is left with the same host, subnet or field."),
        QT_TRANSLATE_NOOP("EtcdRegistry::ServiceState", "Expired: heartbeats stopped."),
        QT_TRANSLATE_NOOP("EtcdRegistry::ServiceState",
                          "Failed: its health check or its command failed, as join has reported."),
        QT_TRANSLATE_NOOP(
            "EtcdRegistry::ServiceState",
            "Stored: an earlier loss counts until the service has run for 10 minutes."),
    };
    static_assert(texts.size() == size_t(Rule::Stored) + 1);
    QStringList parts;
    QString rule = ServiceStateText::tr(texts.at(size_t(service.rule)));
    QSet<FailureReason> reasons;
    for (const Lifetime &each : service.missing) {
        if (each.exit == Exit::Failed && service.rule == Rule::Failed)
            reasons += each.instance->failure;
    }
    if (service.rule == Rule::Dismissed)
        rule = forAudience(rule, ServiceStateText::tr("It was intended."));
    else if (!service.expiredOn.isEmpty())
        rule = ServiceStateText::tr("Moved: it expired on %1 after an extra process had started. A "
                                    "deploy and a crash after a scale-up look alike.")
                   .arg(hostsText(service.expiredOn));
    else if (service.rule == Rule::Ours && service.wasSimulated)
        rule = ServiceStateText::tr("Simulated: it belonged to a scenario.");
    else if (reasons == QSet{FailureReason::Check})
        rule =
            ServiceStateText::tr("Failed: its health check failed. The log of its join says how.");
    else if (reasons == QSet{FailureReason::Command})
        rule = ServiceStateText::tr("Failed: its command crashed, or exited with an error.");
    if (service.departed > 0)
        parts += ServiceStateText::tr("%1 Last departure: %2.")
                     .arg(rule, service.lastDeparture.bounds().text());
    for (const AnswerNote &each : service.answers)
        parts += ServiceStateText::tr("%1, for everyone.").arg(each.text());
    if (service.hasEndedTest)
        parts += ServiceStateText::tr("Test: a test registration from another machine ended.");
    if (service.counts.questions > 0 && !service.isDevelopment && !service.lastDeparture.isExact()
        && !service.hasRecorder)
        parts += ServiceStateText::tr("Nobody was watching. To know next time, keep etcd-registry "
                                      "watch --record --share running on a server.");
    if (service.restarts > 0)
        parts += ServiceStateText::tr("Restarting: one process started %L1 times in a row.")
                     .arg(service.restarts + 1);
    if (const PackedInstances &failed = service.symptoms.failed; !failed.isEmpty())
        parts += ServiceStateText::tr("Failed: %1 reports that %2.")
                     .arg(plainLine(failed.first()->host()), selfReportsText(failed.first(1)));
    if (service.reasons.testFlag(Reason::PartlyUsable))
        parts += forAudience(
            ServiceStateText::tr(
                "Clients cannot use some addresses or keys. Problems and doctor list them."),
            ServiceStateText::tr(
                "Clients cannot use some addresses or keys. Problems lists them."));
    if (service.isDevelopment)
        parts += ServiceStateText::tr(
            "A quiet connection, or a cluster on this machine, raises no alarm for this.");
    if (service.expectation.minimum > 0)
        parts += ServiceStateText::tr("Minimum: %L1.").arg(service.expectation.minimum);
    if (const LayoutDescription *layout = descriptionOf(service.registry);
        layout && !layout->isBuiltIn && service.reasons.testFlag(Reason::Absent)
        && service.expectation.minimum > 0 && service.departed == 0)
        parts += ServiceStateText::tr(
            "If its keys now belong to other services, set minimums on those and remove this one.");
    if (const QString tests = testsText(service); !tests.isEmpty())
        parts += tests;
    if (const QString addresses = lostAddressesText(service); !addresses.isEmpty())
        parts += addresses;
    return parts.join(ServiceStateText::tr(" ", "between sentences"));
}

QList<ServiceCounts> changesOf(const RowsUpdate &update)
{
    QList<ServiceCounts> changes = update.unlisted;
    std::ranges::copy_if(
        update.services, std::back_inserter(changes), [](const ServiceCounts &each) {
            const bool hasNote =
                hasTeamNote(each) || (each.departed > 0 && (each.inTraffic > 0 || each.isFinished));
            return each.counts.questions > 0
                   || (hasNote && each.counts.downServices + each.counts.shortServices == 0);
        });
    std::ranges::stable_sort(changes, std::greater(), [](const ServiceCounts &each) {
        return std::tuple(each.counts.questions, each.lastDeparture.latest,
                          each.lastDeparture.revision);
    });
    return changes;
}

SharedAnswer sharedAnswerOf(const RowsUpdate &update, const ServiceId &service)
{
    const auto found = update.sharedAnswers->find(service);
    return found == update.sharedAnswers->end() ? SharedAnswer() : found->second;
}

bool canDismiss(const ServiceCounts &service)
{
    return service.lost > 0 || service.departed > 0 || service.unobservedRestarts > 0
           || service.restarts > 0 || service.isFinished
           || (service.counts.downServices > 0 && service.counts.total() == 0
               && !service.expectation.isFromFile);
}

const ServiceCounts *findService(const QList<ServiceCounts> &services, const ServiceId &id)
{
    const auto found = std::ranges::lower_bound(services, id, std::less(), &ServiceCounts::id);
    return found != services.end() && found->id() == id ? &*found : nullptr;
}

} // namespace EtcdRegistry
