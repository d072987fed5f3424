// SPDX-License-Identifier: MIT
#include "gui/page/previousnotice.h"

#include "gui/edit/confirmdialog.h"
#include "gui/widgets/noticebar.h"
#include "model/edit/edittexts.h"
#include "model/session/previousregistrations.h"
#include "model/session/session.h"

#include <QPushButton>

namespace EtcdRegistry {

QWidget *makePreviousNotice(Session &session, const QString &folder, QObject *owner, QWidget *page)
{
    auto *previous = new PreviousRegistrations(session, folder, owner);
    auto *bar = new NoticeBar(page, std::nullopt);
    const QPushButton *forget = bar->addButton(NoticeBar::tr("Forge&t"));
    const QString label = NoticeBar::tr("Join agai&n");
    const auto restore = [=, &session] {
        if (!session.guards().isProduction)
            return previous->restore(Consent::Ordinary);
        ConfirmDialog::ask(session.writeGuard(),
                           {NoticeBar::tr("Register %1 on %2?")
                                .arg(previous->names(), session.writeGuard().title()),
                            label,
                            {.warnings = {productionJoinWarning()}}},
                           bar, [previous] { previous->restore(Consent::Production); });
    };
    QObject::connect(forget, &QPushButton::clicked, previous, &PreviousRegistrations::forget);
    QObject::connect(previous, &QObject::destroyed, bar, &QObject::deleteLater);
    QObject::connect(previous, &PreviousRegistrations::changed, bar, [=, &session] {
        const bool canRestore = previous->isOffering() && session.accessRefusal().isEmpty();
        bar->setNextStep(canRestore ? label : QString(), restore);
        bar->setState(previous->text());
    });
    return bar;
}

} // namespace EtcdRegistry
