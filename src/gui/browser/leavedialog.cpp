// SPDX-License-Identifier: MIT
#include "gui/browser/leavedialog.h"

#include "base/plaintext.h"
#include "gui/edit/instancelist.h"
#include "layout/editrules.h"
#include "model/edit/edittexts.h"
#include "model/rows/instancestate.h"
#include "model/rows/rowoverlay.h"
#include "model/session/session.h"
#include "model/session/sessionedits.h"

namespace EtcdRegistry {

/// Which few of a service's instances go, since the table only counts them. Empty: one or many.
static QString addressesNote(const QList<Instance> &instances, const QSet<InstanceId> &ours)
{
    constexpr qsizetype maxAddresses = 4;
    if (instances.size() < 2 || instances.size() > maxAddresses)
        return {};
    QStringList addresses;
    for (const Instance &each : instances) {
        const QString address = each.host.isEmpty() ? addressText(each) : plainLine(each.host);
        addresses +=
            ours.contains(each.id()) ? LeaveDialog::tr("%1 (yours)").arg(address) : address;
    }
    return LeaveDialog::tr("Leaving: %1.").arg(addresses.join(LeaveDialog::tr(", ")));
}

LeaveDialog::LeaveDialog(Session &session, const QList<Instance> &selected, QWidget *parent)
    : ConfirmDialog(tr("Leave"), session.writeGuard(), parent)
{
    QList<Instance> instances;
    QList<EditStep> refused;
    for (const Instance &each : selected) {
        if (const QString refusal = editRefusal(each.registry); refusal.isEmpty())
            instances += each;
        else
            refused.append({EditStep::Status::Refused, refusal, {.instance = each}});
    }
    const RegistryTitles titles = session.edits().titles();
    auto *list = new InstanceList(tr("Key"), instances, titles);
    for (qsizetype row = 0; row < instances.size(); ++row)
        list->setRemark(row, instances.at(row).key);
    list->fitColumns();
    const bool isMixed =
        std::ranges::adjacent_find(instances, std::not_equal_to(), &Instance::registry)
        != instances.end();
    addDetails(list, isMixed ? tr("Deta&ils") : tr("&Keys"));
    setCountTitle(tr("Leaving"));
    const int count = int(instances.size());
    const QString question =
        tr("Deregister %1 from %2?")
            .arg(shareTitle(count, selected, titles), session.writeGuard().title());
    const QString addresses = addressesNote(instances, session.model().ourInstances());
    const auto show = [=, this](EditPlan plan) {
        if (!addresses.isEmpty())
            plan.notes.prepend(addresses);
        setContent(
            {.question = question,
             .button = count == 1 ? tr("&Leave") : tr("&Leave (%1)").arg(instancesText(count)),
             .plan = plan,
             .hint = undoHint(plan),
             .showsNotes = !isMixed,
             .spared = refused.size() == 1
                           ? tr("1 instance stays registered.")
                           : tr("%L1 instances stay registered.").arg(refused.size()),
             .obstacles = obstaclesOf(refused, titles)});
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
