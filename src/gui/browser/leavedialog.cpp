// SPDX-License-Identifier: MIT
#include "gui/browser/leavedialog.h"

#include "gui/edit/instancelist.h"
#include "model/edit/edittexts.h"
#include "model/rows/instancestate.h"
#include "model/session/session.h"
#include "model/session/sessionedits.h"

namespace EtcdRegistry {

LeaveDialog::LeaveDialog(Session &session, const QList<Instance> &instances, QWidget *parent)
    : ConfirmDialog(tr("Leave"), session.writeGuard(), parent)
{
    const RegistryTitles titles = session.edits().titles();
    auto *list = new InstanceList(tr("Key"), instances, titles);
    for (qsizetype row = 0; row < instances.size(); ++row)
        list->setRemark(row, instances.at(row).key);
    list->fitColumns();
    addDetails(list, tr("&Keys"));
    setCountTitle(tr("Leaving"));
    const int count = int(instances.size());
    const QString question =
        tr("Deregister %1 from %2?")
            .arg(instancesTitle(instances, titles), session.writeGuard().title());
    const auto show = [=, this](const EditPlan &plan) {
        setContent(
            {.question = question,
             .button = count == 1 ? tr("&Leave") : tr("&Leave (%1)").arg(instancesText(count)),
             .plan = plan,
             .hint = undoHint(plan),
             .showsNotes = true});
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
