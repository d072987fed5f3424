// SPDX-License-Identifier: MIT
#include "gui/problems/answers.h"

#include "base/continuation.h"
#include "gui/problems/answerdialog.h"
#include "gui/problems/monitoringdialog.h"
#include "gui/problems/sharechoice.h"
#include "model/health/expectedservices.h"
#include "model/rows/headline.h"
#include "model/rows/permanentkeys.h"
#include "model/rows/servicestate.h"
#include "model/session/session.h"
#include "model/session/sessionedits.h"

#include <algorithm>

#include <QPointer>

namespace EtcdRegistry {

Answers::Answers(Session &session, QWidget *parent)
    : QObject(parent)
    , m_session(session)
    , m_window(parent)
{}

QList<const ServiceCounts *> Answers::verdictsOf(const Selection &selection) const
{
    QList<const ServiceCounts *> verdicts;
    for (const ServiceId &id : selection.services) {
        const ServiceCounts *listed = findService(m_session.services(), id);
        if (const auto *found = listed ? listed : findService(m_session.update()->unlisted, id))
            verdicts += found;
    }
    return verdicts;
}

bool Answers::hasSharedAnswer(const Selection &selection) const
{
    return std::ranges::any_of(verdictsOf(selection),
                               [](const ServiceCounts *each) { return !each->answers.isEmpty(); });
}

QString Answers::refusal(Kind kind, const Selection &selection) const
{
    const QList<const ServiceCounts *> verdicts = verdictsOf(selection);
    if (kind == Kind::Accept
        && !(selection.withoutTtl.isEmpty() && selection.unreachable.isEmpty()))
        return {};
    if (verdicts.isEmpty())
        return tr("Select a service first.");
    if (kind == Kind::Withdraw)
        return hasSharedAnswer(selection) ? m_session.team().refusal()
                                          : tr("No shared answer applies.");
    if (kind == Kind::Accept && std::ranges::all_of(verdicts, [](const ServiceCounts *each) {
            return each->rule == Rule::Dismissed && each->restarts + each->unobservedRestarts == 0;
        }))
        return tr("This was already accepted for everyone.");
    if (kind == Kind::Accept)
        return std::ranges::any_of(verdicts,
                                   [](const ServiceCounts *each) { return canDismiss(*each); })
                   ? QString()
                   : tr("No loss or restart is recorded.");
    return std::ranges::any_of(
               verdicts, [](const ServiceCounts *each) { return each->expectation.isFromFile; })
               ? tr("The connection's file of expected services sets this.")
               : QString();
}

QString Answers::namesOf(const QList<ServiceId> &services) const
{
    constexpr qsizetype maxNames = 3;
    if (services.size() > maxNames)
        return tr("%L1 services").arg(services.size());
    const RegistryTitles titles(m_session.services());
    QStringList names;
    for (const ServiceId &id : services)
        names += titles.placeAndName(id);
    return names.join(tr(", "));
}

void Answers::give(Kind kind, const Selection &selection)
{
    if (!refusal(kind, selection).isEmpty())
        return;
    if (kind == Kind::Accept)
        accept(selection);
    else if (kind == Kind::Withdraw)
        withdraw(selection);
    else
        changeMonitoring(kind, selection);
}

template <typename Dialog>
void Answers::share(Dialog *dialog, const SessionTeam::Request &request, const QString &success)
{
    dialog->showWriting();
    m_session.team().share(request)
        | then(this, [this, open = QPointer(dialog), success](const Result<void> &shared) {
              const QString message =
                  shared ? success
                         : tr("The answer was not shared. %1").arg(shared.error().message());
              if (open && open->isVisible() && !shared)
                  return open->failed(message);
              if (open)
                  open->accept();
              Q_EMIT done(message);
          });
}

void Answers::accept(const Selection &selection)
{
    QList<ServiceId> changed;
    QList<ServiceId> withMinimum;
    for (const auto verdicts = verdictsOf(selection); const ServiceCounts *each : verdicts) {
        if (canDismiss(*each))
            changed += each->id();
        if (canDismiss(*each) && each->expectation.minimum > 0)
            withMinimum += each->id();
    }
    const QString keys = instancesText(int(selection.withoutTtl.size()));
    EditPlan effect;
    // One service that has only lost instances gets a plainer question.
    const ServiceCounts *lone = changed.size() == 1 && selection.withoutTtl.isEmpty()
                                    ? verdictsOf({.services = changed}).constFirst()
                                    : nullptr;
    if (lone && (lone->lost == 0 || lone->restarts > 0))
        lone = nullptr;
    if (lone && selection.losses.isEmpty())
        effect.warnings +=
            (lone->downSince.isValid()
                 ? tr("The loss of %1 no longer counts, here or in scripts and metrics. If the "
                      "service returns and goes again, that is reported.")
                 : tr("The loss of %1 no longer counts, here or in scripts and metrics. If it "
                      "loses another instance later, that is reported."))
                .arg(instancesText(lone->lost));
    else if (!changed.isEmpty())
        effect.warnings += tr("%1: the lost instances will no longer count, here or in scripts and "
                              "metrics. Nothing is repaired.")
                               .arg(namesOf(changed));
    if (!withMinimum.isEmpty())
        effect.warnings +=
            tr("%1: the minimum stays. Use \"Must run\" to change it.").arg(namesOf(withMinimum));
    if (!selection.withoutTtl.isEmpty())
        effect.warnings += tr("%1 without a TTL will count as healthy, even after a crash. Further "
                              "keys without a TTL are still reported.")
                               .arg(keys);
    const QString failed = instancesText(int(selection.unreachable.size()));
    if (!selection.unreachable.isEmpty())
        effect.warnings += tr("%1 will stay marked as unreachable, but no longer raise an alarm "
                              "until you check again. Nothing is repaired.")
                               .arg(failed);
    const bool isStored = !changed.isEmpty() || !selection.withoutTtl.isEmpty();
    const QString names = !isStored ? failed : changed.isEmpty() ? keys : namesOf(changed);
    // What the user has seen, and not what may go while the dialog is open
    SessionTeam::Request request{.permanentKeys =
                                     keysToAccept(m_session.rows(), selection.withoutTtl),
                                 .consent = m_session.writeGuard().requiredConsent()};
    for (const ServiceId &id : std::as_const(changed))
        request.departures[id] = departuresToAccept(*m_session.update(), id, selection.losses);

    const QString cluster = m_session.writeGuard().title();
    const QString question =
        !lone ? tr("Accept the state of %1 on %2 as normal?").arg(names, cluster)
        : lone->downSince.isValid() ? tr("Accept that %1 is gone?").arg(names)
                                    : tr("Accept that %1 is smaller?").arg(names);
    auto *dialog = new AnswerDialog(m_session,
                                    {.question = question,
                                     .button = tr("&Accept as normal"),
                                     .plan = effect,
                                     .hint = lone ? tr("Cluster: %1").arg(cluster) : QString()},
                                    isStored, m_window);
    connect(dialog, &ConfirmDialog::confirmed, this, [=, this]() mutable {
        m_session.edits().reachability().dismiss(selection.unreachable);
        if (isStored && dialog->choice()->isShared()) {
            request.comment = dialog->choice()->comment();
            return share(
                dialog, request,
                tr("Accepted as normal for everyone: %1. Edit > Undo takes this back.").arg(names));
        }
        dialog->accept();
        if (!isStored)
            return Q_EMIT done(tr("Accepted as normal: %1.").arg(names));
        m_session.health().acceptPermanent(selection.withoutTtl);
        m_session.health().answer(changed, std::nullopt, selection.losses, true);
        Q_EMIT done(tr("Accepted as normal: %1. Edit > Undo takes this back.").arg(names));
    });
    dialog->open();
}

void Answers::withdraw(const Selection &selection)
{
    SessionTeam::Request request{.consent = m_session.writeGuard().requiredConsent()};
    EditPlan effect;
    for (const auto verdicts = verdictsOf(selection); const ServiceCounts *service : verdicts) {
        const ServiceId id = service->id();
        const SharedAnswer answer = sharedAnswerOf(*m_session.update(), id);
        if (answer.accepted.isSet() || answer.permanent.isSet())
            request.withdrawn += id;
        if (answer.setting.isSet())
            request.configured += id;
        for (const QList<AnswerNote> notes = answer.notes(); const AnswerNote &each : notes)
            effect.warnings += tr("%1: %2.").arg(namesOf({id}), each.text());
        if (const QStringList patterns = patternsCovering(id, m_session.update()->patterns);
            !patterns.isEmpty())
            effect.warnings +=
                tr("%1 stays optional. To remove its pattern, run: etcd-registry %2")
                    .arg(namesOf({id}), patternRemoval(*m_session.update(), patterns.constFirst()));
    }
    const QString names = namesOf(selection.services);
    const bool isEmpty = request.withdrawn.isEmpty() && request.configured.isEmpty();
    auto *dialog = new AnswerDialog(m_session,
                                    {.question = tr("Take back the shared answers for %1 on %2?")
                                                     .arg(names, m_session.writeGuard().title()),
                                     .button = tr("&Take back"),
                                     .plan = effect,
                                     .blocker = isEmpty ? tr("Only a pattern applies.") : QString(),
                                     .hint = tr("For everyone on this cluster.")},
                                    false, m_window);
    connect(dialog, &ConfirmDialog::confirmed, this, [=, this] {
        share(dialog, request, tr("Took back the shared answers for %1.").arg(names));
    });
    dialog->open();
}

void Answers::changeMonitoring(Kind kind, const Selection &selection)
{
    QList<ServiceCounts> verdicts;
    for (const auto found = verdictsOf(selection); const ServiceCounts *each : found)
        verdicts += *each;
    const QString names = namesOf(selection.services);
    auto *dialog = new MonitoringDialog(m_session, verdicts, names, m_window);
    if (kind != Kind::Monitoring)
        dialog->propose(kind == Kind::Optional ? MonitoringDialog::Setting::ComesAndGoes
                                               : MonitoringDialog::Setting::MustRun);
    const Consent consent = m_session.writeGuard().requiredConsent();
    connect(dialog, &MonitoringDialog::confirmed, this, [=, this, services = selection.services] {
        const Expectation wanted = dialog->expectation();
        const QString setting = wanted == Expectation() ? tr("Default") : monitoringText(wanted);
        if (dialog->choice().isShared())
            return share(dialog,
                         {.configured = services,
                          .setting = wanted,
                          .comment = dialog->choice().comment(),
                          .consent = consent},
                         tr("Monitoring of %1 for everyone: %2. Edit > Undo takes this back.")
                             .arg(names, setting));
        dialog->accept();
        m_session.health().answer(services, wanted);
        Q_EMIT done(tr("Monitoring of %1: %2. Edit > Undo takes this back.").arg(names, setting));
    });
    dialog->open();
}

} // namespace EtcdRegistry
