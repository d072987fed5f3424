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
    auto *list = new InstanceList(tr("Key"), instances);
    for (qsizetype row = 0; row < instances.size(); ++row)
        list->setRemark(row, instances.at(row).key);
    addDetails(list);
    const int count = int(instances.size());
    setContent({tr("%1 will leave %2").arg(instancesTitle(instances), session.writeGuard().title()),
                count == 1 ? tr("&Leave") : tr("&Leave (%1)").arg(instancesText(count)),
                session.edits().leavePlan(instances)});
    connect(&session, &Session::guardsChanged, this, &QDialog::reject); // it asks by the old ones
    connect(this, &ConfirmDialog::confirmed, this, [this, &session, instances] {
        // Other instances may have gone while the dialog was open.
        const EditPlan plan = session.edits().leavePlan(instances);
        if (plan.harm <= content().plan.harm)
            return accept();
        setContent({content().question, content().button, plan});
    });
}

} // namespace EtcdRegistry
