// SPDX-License-Identifier: MIT
#include "doctor/healthfindings.h"

#include "base/audience.h"
#include "base/sentence.h"
#include "model/rows/registrytitles.h"
#include "model/rows/servicestate.h"

#include <QCoreApplication>

namespace EtcdRegistry {

struct HealthFindingsText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::HealthFindings)
};

static QString serviceAdvice(const ServiceCounts &service)
{
    if (service.hasInvalidRecord)
        return HealthFindingsText::tr("Correct or delete the broken record at or below its name.");
    if (service.lacksWeight)
        return forAudience(
            HealthFindingsText::tr("Set a weight above 0."),
            HealthFindingsText::tr("Use Set weight to give an instance a weight above 0."));
    if (service.reasons.testFlag(Reason::Failed))
        return HealthFindingsText::tr("Check the logs of the instances that report a failure.");
    if (service.reasons.testFlag(Reason::Busy))
        return HealthFindingsText::tr("Reduce the load, or start more instances.");
    if (service.reasons.testFlag(Reason::Unusable))
        return forAudience(
            HealthFindingsText::tr("Check that its processes run, are not drained, and register "
                                   "a valid document and address."),
            HealthFindingsText::tr("Check that its processes run, and register a valid document "
                                   "and address. If they are drained, use Undrain."));
    if (service.reasons.testFlag(Reason::NoLeader))
        return HealthFindingsText::tr("Check why no member can take the leader key.");
    if (service.expectation.isFromFile && service.expectation.minimum > 0)
        return HealthFindingsText::tr("Check the service's processes and hosts, and its entry in "
                                      "the file of expected services.");
    if (service.expectation.sharedBy && service.expectation.minimum > 0)
        return forAudience(
            HealthFindingsText::tr(
                "Check its processes and hosts, or change the team's minimum with expect --share."),
            HealthFindingsText::tr(
                "Check its processes and hosts, or change the team's minimum with \"Must run\"."));
    if (releasedStateOf(service) == ServiceState::Down)
        return forAudience(
            HealthFindingsText::tr(
                "Check its processes and hosts. If it was retired: Accept as "
                "normal (dismiss). If it is a job: Comes and goes (expect --optional)."),
            HealthFindingsText::tr("Check its processes and hosts. If it was retired, use \"Accept "
                                   "as normal\". If it is a job, use \"Comes and goes\"."));
    return service.expectation.minimum > 0
               ? forAudience(HealthFindingsText::tr("Start more instances, or lower the minimum."),
                             HealthFindingsText::tr(
                                 "Start more instances, or lower the minimum with \"Must run\"."))
               : forAudience(
                   HealthFindingsText::tr(
                       "Start replacements. If the loss was intended: Accept as normal (dismiss)."),
                   HealthFindingsText::tr(
                       "Start replacements. If the loss was intended, use \"Accept as normal\"."));
}

std::optional<Finding> serviceFinding(const ServiceCounts &service)
{
    const bool isDown = releasedStateOf(service) == ServiceState::Down;
    if (!isDown
        && !service.reasons.testAnyFlags(
            {Reason::Lost, Reason::BelowMinimum, Reason::NoLeader, Reason::Failed, Reason::Busy}))
        return std::nullopt;
    ServiceCounts shortage = service;
    shortage.reasons.setFlag(Reason::Restarting, false); // that is a finding of its own
    const QString had = instancesText(service.lost);
    const QString what =
        isQuestion(service) || service.reasons.testFlag(Reason::Failed)
            ? QString(withFullStop(shortageText(shortage)) + u' ' + evidenceText(service))
        : service.wentDown ? HealthFindingsText::tr("Went down %1. It had %2.")
                                 .arg(service.wentDown->text(dateTimeText), had)
        : isDeregistered(service) ? HealthFindingsText::tr("Deregistered at %1. It had %2.")
                                        .arg(dateTimeText(service.downSince), had)
        : service.downSince.isValid()
            ? HealthFindingsText::tr("Down since %1. It had %2.")
                  .arg(dateTimeText(service.downSince), had)
            : QString(withFullStop(shortageText(shortage)) + u' ' + lostAddressesText(service))
                  .trimmed();
    QStringList sentences{what};
    if (service.failed > 0 && !isQuestion(service))
        sentences += withFullStop(exitsText({Exit::Failed}).arg(instancesText(service.failed)));
    return Finding{.check = isDown ? Finding::Check::Down : Finding::Check::Degraded,
                   .severity = isDown ? Finding::Severity::Error : Finding::Severity::Warning,
                   .what = (sentences + namesakeNotes(service)).join(u' '),
                   .where = servicePath(service.id()),
                   .advice = serviceAdvice(service),
                   .nameSpace = service.nameSpace,
                   .service = service.service,
                   .isConfirmed = service.counts.questions == 0};
}

Finding causeFinding(const Cause &cause)
{
    const QList<ServiceId> services = cause.down + cause.degraded;
    Finding finding{.check = Finding::Check::Cause,
                    .severity = cause.down.isEmpty() ? Finding::Severity::Warning
                                                     : Finding::Severity::Error,
                    .what = cause.text(),
                    .where = cause.where,
                    .causeKind = cause.kindWord(),
                    .isConfirmed = cause.isConfirmed};
    for (const ServiceId &id : services)
        finding.services += id.name;
    finding.services.removeDuplicates();
    switch (cause.kind) {
    case Cause::Kind::Host:
        finding.advice = HealthFindingsText::tr("Check the host and its connection to etcd.");
        break;
    case Cause::Kind::Subnet:
        finding.advice = HealthFindingsText::tr(
            "Check this network, or the Kubernetes node that has this range.");
        break;
    case Cause::Kind::Field:
        finding.advice =
            HealthFindingsText::tr("Check what the instances with this value depend on.");
        break;
    case Cause::Kind::Etcd:
        finding.advice =
            HealthFindingsText::tr("Check etcd's log and network for that time. Restart the "
                                   "processes that did not register again.");
        break;
    case Cause::Kind::Restarts:
        finding.check = Finding::Check::Restarting;
        finding.where = servicePath(services.value(0));
        finding.nameSpace = services.value(0).nameSpace;
        finding.service = services.value(0).name;
        finding.advice = HealthFindingsText::tr(
            "Check its log for crashes, and that its heartbeat interval is shorter than its TTL.");
        break;
    case Cause::Kind::Service:
        break;
    }
    return finding;
}

} // namespace EtcdRegistry
