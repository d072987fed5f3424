// SPDX-License-Identifier: MIT
#include "gui/problems/answers.h"

#include "gui/edit/confirmdialog.h"
#include "gui/problems/monitoringdialog.h"
#include "model/rows/headline.h"
#include "model/rows/servicestate.h"
#include "model/session/session.h"
#include "model/session/sessionedits.h"

#include <algorithm>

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

QString Answers::refusal(Kind kind, const Selection &selection) const
{
    const QList<const ServiceCounts *> verdicts = verdictsOf(selection);
    if (kind == Kind::Accept
        && !(selection.withoutTtl.isEmpty() && selection.unreachable.isEmpty()))
        return {};
    if (verdicts.isEmpty())
        return tr("Select a service first.");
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
    if (refusal(kind, selection).isEmpty())
        kind == Kind::Accept ? accept(selection) : changeMonitoring(kind, selection);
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
    if (!changed.isEmpty())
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
        effect.warnings +=
            tr("%1 will stay marked as unreachable, but no longer count as a problem "
               "until you check again. Nothing is repaired.")
                .arg(failed);
    const bool isStored = !changed.isEmpty() || !selection.withoutTtl.isEmpty();
    const QString names = !isStored ? failed : changed.isEmpty() ? keys : namesOf(changed);
    const auto store = [=, this] {
        m_session.edits().reachability().dismiss(selection.unreachable);
        if (!isStored)
            return Q_EMIT done(tr("Accepted as normal: %1.").arg(names));
        m_session.health().acceptPermanent(selection.withoutTtl);
        m_session.health().answer(changed, std::nullopt, selection.losses, true);
        Q_EMIT done(tr("Accepted as normal: %1. Edit > Undo takes this back.").arg(names));
    };
    ConfirmDialog::ask(
        m_session.writeGuard(),
        {tr("Accept the state of %1 on %2 as normal?").arg(names, m_session.writeGuard().title()),
         tr("&Accept as normal"), effect},
        m_window, store);
}

void Answers::changeMonitoring(Kind kind, const Selection &selection)
{
    QList<ServiceCounts> verdicts;
    for (const auto found = verdictsOf(selection); const ServiceCounts *each : found)
        verdicts += *each;
    const QString names = namesOf(selection.services);
    auto *dialog = new MonitoringDialog(verdicts, m_session.update()->patterns, names,
                                        m_session.writeGuard().title(), m_window);
    if (kind != Kind::Monitoring)
        dialog->propose(kind == Kind::Optional ? MonitoringDialog::Setting::ComesAndGoes
                                               : MonitoringDialog::Setting::MustRun);
    connect(dialog, &QDialog::accepted, this, [this, dialog, names, services = selection.services] {
        const QString setting = monitoringText(dialog->expectation());
        m_session.health().answer(services, dialog->expectation());
        Q_EMIT done(tr("Monitoring of %1: %2. Edit > Undo takes this back.")
                        .arg(names, setting.isEmpty() ? tr("Default") : setting));
    });
    dialog->open();
}

} // namespace EtcdRegistry
