// SPDX-License-Identifier: MIT
#include "gui/problems/answers.h"

#include "base/plaintext.h"
#include "gui/edit/confirmdialog.h"
#include "model/rows/servicestate.h"
#include "model/session/session.h"

#include <QInputDialog>
#include <QLabel>

#include <algorithm>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

static QString answeredNames(const QList<ServiceId> &services)
{
    constexpr int maxNames = 3, maxLength = 80;
    if (services.size() > maxNames)
        return Answers::tr("%L1 services").arg(services.size());
    QStringList names;
    for (const ServiceId &id : services)
        names += id.name;
    return plainText(names.join(u", "), maxLength);
}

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

void Answers::give(Kind kind, const Selection &selection)
{
    if (!refusal(kind, selection).isEmpty())
        return;
    const QList<const ServiceCounts *> verdicts = verdictsOf(selection);
    const QList<ServiceId> services = selection.services;
    if (kind == Kind::Required) {
        const ServiceCounts &first = *verdicts.constFirst();
        return askForMinimum(services, first.expectation.minimum > 0
                                           ? first.expectation.minimum
                                           : std::max(first.inTraffic + first.lost, 1));
    }
    QList<ServiceId> alarming;
    QList<ServiceId> withMinimum;
    for (const ServiceCounts *each : verdicts) {
        if (stateOf(*each) >= ServiceState::Degraded)
            alarming += each->id();
        if (each->expectation.minimum > 0)
            withMinimum += each->id();
    }
    const bool accepts = kind == Kind::Accept;
    const QString names = answeredNames(services);
    const auto store = [=, this, losses = selection.losses] {
        m_session.answer(services,
                         accepts ? std::nullopt : std::optional(Expectation{.isOptional = true}),
                         losses, true);
        Q_EMIT done((accepts ? tr("Accepted as normal: %1. Edit > Undo takes this back.")
                             : tr("May come and go: %1. Edit > Undo takes this back."))
                        .arg(names));
    };
    if (alarming.isEmpty() && (accepts || withMinimum.isEmpty()))
        return store();

    EditPlan effect;
    if (!alarming.isEmpty())
        effect.warnings +=
            (accepts ? tr("%1: the lost instances will no longer count, here or in scripts and "
                          "metrics. Nothing is repaired.")
                     : tr("%1: being absent will never raise an alarm again."))
                .arg(answeredNames(alarming));
    if (!withMinimum.isEmpty())
        effect.warnings += (accepts ? tr("%1: the minimum stays. Use Must run to change it.")
                                    : tr("%1: the minimum will be removed."))
                               .arg(answeredNames(withMinimum));
    ConfirmDialog::ask(
        m_session.writeGuard(),
        {(accepts ? tr("Accept the state of %1 on %2 as normal?") : tr("May %1 come and go on %2?"))
             .arg(names, m_session.writeGuard().title()),
         accepts ? tr("&Accept as normal") : tr("Comes an&d goes"), effect},
        m_window, store);
}

void Answers::askForMinimum(const QList<ServiceId> &services, int initial)
{
    auto *dialog = new QInputDialog(m_window);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(tr("Must run"));
    dialog->setLabelText(tr("&Minimum instances of %1.\nWith fewer in traffic, it raises an alarm. "
                            "0 removes the minimum.")
                             .arg(answeredNames(services).replace(u'&', u"&&"_s)));
    dialog->findChild<QLabel *>()->setTextFormat(Qt::PlainText);
    dialog->setIntRange(0, Expectation::maxMinimum);
    dialog->setIntValue(initial);
    dialog->setOkButtonText(tr("&Set minimum"));
    connect(dialog, &QInputDialog::intValueSelected, this, [this, services](int minimum) {
        m_session.answer(services, Expectation{minimum});
        Q_EMIT done(tr("Minimum of %1: %L2.").arg(answeredNames(services)).arg(minimum));
    });
    dialog->open();
}

} // namespace EtcdRegistry
