// SPDX-License-Identifier: MIT
#include "model/rows/headline.h"

#include "base/sentence.h"
#include "holding/registrationtexts.h"
#include "model/rows/servicestate.h"

#include <QCoreApplication>
#include <QLocale>

namespace EtcdRegistry {

namespace {

using Level = Headline::Level;

struct HeadlineText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::Headline)
};

/// "Both of its instances expired at 14:28:05." Empty: none has gone.
QString departureSentence(const ServiceCounts &service)
{
    const int count = service.lost > 0 ? service.lost : service.departed;
    if (count == 0)
        return {};
    const bool areAll = service.counts.total() == service.testsInTraffic;
    QString who = instancesText(count);
    if (areAll && count <= 2)
        who = count == 1 ? HeadlineText::tr("Its only instance")
                         : HeadlineText::tr("Both of its instances");
    else if (areAll)
        who = HeadlineText::tr("All %L1 of its instances").arg(count);

    // Accepted departures are no longer among the missing ones, so their exits are not at hand.
    const QString what =
        service.rule == Rule::Dismissed
            ? HeadlineText::tr("%1 ended")
            : exitsText(service.rule == Rule::Clean ? QSet{Exit::Clean} : exitsOf(service.missing));

    TimeBounds when = service.lastDeparture.bounds();
    if (service.wentDown)
        when = *service.wentDown;
    else if (!when.latest.isValid())
        when = {service.downSince, service.downSince};
    if (!when.latest.isValid())
        return withFullStop(what.arg(who));
    return (when.isExact() ? HeadlineText::tr("%1 at %2.") : HeadlineText::tr("%1 %2."))
        .arg(what.arg(who), when.text());
}

QString outageSentence(const ServiceCounts &service)
{
    if (service.hasInvalidRecord)
        return HeadlineText::tr("An invalid record makes its DNS queries fail.");
    if (service.lacksWeight)
        return HeadlineText::tr("Its weights add up to 0 or less.");
    if (service.reasons.testFlag(Reason::Failed))
        return HeadlineText::tr("Its instances report a failure.");
    if (service.reasons.testFlag(Reason::Absent) && service.lost == 0)
        return HeadlineText::tr("It must run, but is not registered.");
    if (service.downSince.isValid())
        return departureSentence(service);
    return service.counts[InstanceState::Drained] > 0
               ? HeadlineText::tr("Its instances are drained or stopped.")
               : HeadlineText::tr("Clients can use none of its instances.");
}

Level levelOf(const ServiceCounts &service)
{
    if (const ServiceState state = stateOf(service); state >= ServiceState::Degraded)
        return state == ServiceState::Down ? Level::Down : Level::Degraded;
    return service.counts.questions > 0 ? Level::Question : Level::Note;
}

bool wasUnobserved(const ServiceCounts &note)
{
    return !note.lastDeparture.isExact() && note.rule >= Rule::Clean && note.rule != Rule::Moved;
}

/// Something that can lead: a service, or a cause with its services.
struct Subject
{
    Level level = Level::None;
    QList<ServiceId> services{};
    const ServiceCounts *service = nullptr;
    const Cause *cause = nullptr;
};

Level levelOf(const ClusterTrouble &trouble)
{
    using enum ClusterTrouble::Kind;
    return trouble.kind == None       ? Level::None
           : trouble.kind == NodeAway ? Level::Degraded
                                      : Level::Down;
}

Headline headlineAbout(const Subject &subject, const RegistryTitles &titles)
{
    QString text = subject.cause ? causeText(*subject.cause, titles)
                                 : whatHappenedTo(*subject.service,
                                                  titles.placeAndName(subject.service->id()));
    if (subject.level == Level::Note && !(subject.service && subject.service->rule == Rule::Failed))
        text = HeadlineText::tr("%1 Nothing points to a failure.").arg(text);
    else if (subject.level == Level::Question)
        text = HeadlineText::tr("%1 Was this intended?").arg(text);
    return {.level = subject.level, .text = text, .services = subject.services};
}

} // namespace

QString ProblemCounts::text() const
{
    QStringList parts;
    if (alarms > 0)
        parts +=
            alarms == 1 ? HeadlineText::tr("1 alarm") : HeadlineText::tr("%L1 alarms").arg(alarms);
    if (warnings > 0)
        parts += warnings == 1 ? HeadlineText::tr("1 warning")
                               : HeadlineText::tr("%L1 warnings").arg(warnings);
    if (questions > 0)
        parts += questions == 1 ? HeadlineText::tr("1 question")
                                : HeadlineText::tr("%L1 questions").arg(questions);
    return parts.join(u" · ");
}

QString whatHappenedTo(const ServiceCounts &service, const QString &name)
{
    const Level level = levelOf(service);
    QStringList sentences;
    if (level == Level::Down) {
        sentences = {HeadlineText::tr("%1 is down.").arg(name), outageSentence(service)};
    } else if (service.reasons.testFlag(Reason::Restarting)) {
        sentences = {HeadlineText::tr("%1 is restarting: %2 times so far.")
                         .arg(name, QLocale().toString(service.restarts))};
    } else if (level == Level::Degraded) {
        const QStringList symptoms = shortageTexts(service).mid(0, 1) + stateCountTexts(service);
        sentences = {HeadlineText::tr("%1 is degraded (%2).")
                         .arg(name, symptoms.join(HeadlineText::tr(", "))),
                     service.lost > 0 ? departureSentence(service) : QString()};
    } else if (service.lost + service.departed == 0) {
        sentences = {HeadlineText::tr("%1: %2.").arg(name, service.counts.total() == 0
                                                                   && hasTeamNote(service)
                                                               ? noteTexts(service).join(u" · ")
                                                               : serviceSummary(service))};
    } else {
        sentences = {service.inTraffic == 0 || service.downSince.isValid()
                         ? HeadlineText::tr("%1 is gone.").arg(name)
                         : HeadlineText::tr("%1 is smaller (%2).")
                               .arg(name, (shortageTexts(service) + noteTexts(service)).value(0)),
                     departureSentence(service)};
    }
    if (service.lost + service.departed > 0 || level >= Level::Degraded) {
        for (const QStringList answers = answerTexts(service); const QString &each : answers)
            sentences += HeadlineText::tr("%1.").arg(each);
    }
    sentences += testsText(service);
    sentences.removeAll(QString());
    return sentences.join(HeadlineText::tr(" ", "between sentences"));
}

Headline headlineOf(const RowsUpdate &update, const ServiceId &preferred,
                    const ClusterTrouble &trouble)
{
    const QList<ServiceCounts> changes = changesOf(update);
    Subject worst;
    const auto rankOf = [&preferred](const Subject &each) {
        return std::tuple(each.level, each.services.contains(preferred), each.cause != nullptr,
                          each.service ? urgencyOf(*each.service) : 0);
    };
    const auto consider = [&](const Subject &subject) {
        if (rankOf(subject) > rankOf(worst))
            worst = subject;
    };
    for (const ServiceCounts &service : update.services) {
        if (service.counts[InstanceState::Alive] == service.counts.rows()
            && service.counts.unreachable == 0
            && service.counts.downServices + service.counts.shortServices == 0)
            continue; // a quick test, as there may be thousands of healthy ones
        if (const Level level = levelOf(service); level >= Level::Degraded)
            consider({level, {service.id()}, &service});
    }
    for (const ServiceCounts &change : changes) {
        const Level level = levelOf(change);
        if (level == Level::Question || wasUnobserved(change))
            consider({level, {change.id()}, &change});
    }
    for (const Cause &cause : update.causes) { // the worst first
        const Level alarm = cause.down.isEmpty() ? Level::Degraded : Level::Down;
        if (cause.isConfirmed || cause.kind != Cause::Kind::Restarts)
            consider({.level = cause.isConfirmed ? alarm : Level::Question,
                      .services = cause.down + cause.degraded,
                      .cause = &cause});
    }

    if (trouble.kind == ClusterTrouble::Kind::CutOff || levelOf(trouble) > worst.level)
        return {.level = levelOf(trouble), .text = trouble.text, .isAboutCluster = true};
    return worst.level == Level::None ? Headline()
                                      : headlineAbout(worst, RegistryTitles(update.services));
}

QString causeText(const Cause &cause, const RegistryTitles &titles)
{
    return cause.text([&titles](const ServiceId &id) { return titles.placeAndName(id); });
}

QString monitoringText(const Expectation &expectation)
{
    if (expectation.minimum > 0)
        return HeadlineText::tr("Must run: %L1").arg(expectation.minimum);
    return expectation.isOptional ? HeadlineText::tr("Comes and goes") : QString();
}

} // namespace EtcdRegistry
