// SPDX-License-Identifier: MIT
#include "gui/browser/leavedialog.h"

#include "base/plaintext.h"
#include "gui/edit/instancelist.h"
#include "model/edit/edittexts.h"
#include "model/rows/instancestate.h"
#include "model/rows/rowoverlay.h"
#include "model/session/session.h"
#include "model/session/sessionedits.h"

namespace EtcdRegistry {

static QString leaveQuestion(const QList<Instance> &instances, const QString &cluster)
{
    const Instance &first = instances.constFirst();
    const auto allHave = [&](const auto &property) {
        return std::ranges::all_of(instances, [&](const Instance &each) {
            return std::invoke(property, each) == std::invoke(property, first);
        });
    };
    const QString count = instancesText(int(instances.size()));
    if (instances.size() == 1)
        return LeaveDialog::tr("Remove %1 at %2 from %3?")
            .arg(plainLine(first.service), addressText(first), cluster);
    if (allHave([](const Instance &each) { return ServiceId::of(each); }))
        return LeaveDialog::tr("Remove %1 of %2 from %3?")
            .arg(count, plainLine(first.service), cluster);
    if (!first.hostname.isEmpty() && allHave(&Instance::hostname))
        return LeaveDialog::tr("Remove %1 on %2 from %3?")
            .arg(count, plainLine(first.hostname), cluster);
    return LeaveDialog::tr("Remove %1 from %2?").arg(count, cluster);
}

LeaveDialog::LeaveDialog(Session &session, const QList<Instance> &instances, QWidget *parent)
    : ConfirmDialog(tr("Leave"), session.writeGuard(), parent)
{
    auto *list = new InstanceList(tr("Key"), instances);
    for (qsizetype row = 0; row < instances.size(); ++row)
        list->setRemark(row, instances.at(row).key);
    addDetails(list, tr("&Keys"));
    const int count = int(instances.size());
    const auto show = [=, this, question = leaveQuestion(instances, session.writeGuard().title())](
                          const EditPlan &plan) {
        setContent(
            {.question = question,
             .button = count == 1 ? tr("&Leave") : tr("&Leave (%1)").arg(instancesText(count)),
             .plan = plan,
             .hint =
                 plan.harm == Harm::Irreversible ? QString() : tr("Edit > Undo takes this back.")});
    };
    show(session.edits().leavePlan(instances));
    connect(&session, &Session::guardsChanged, this, &QDialog::reject); // it asks by the old ones
    connect(this, &ConfirmDialog::confirmed, this, [this, &session, instances, show] {
        // Other instances may have gone while the dialog was open.
        const EditPlan plan = session.edits().leavePlan(instances);
        if (plan.harm <= content().plan.harm)
            return accept();
        show(plan);
    });
}

} // namespace EtcdRegistry
