// SPDX-License-Identifier: MIT
#include "gui/browser/leavedialog.h"

#include "gui/edit/instancelist.h"
#include "layout/semantics.h"
#include "model/edit/edittexts.h"
#include "model/rows/instancestate.h"
#include "model/rows/registrytitles.h"

namespace EtcdRegistry {

LeaveDialog::LeaveDialog(const QList<Instance> &instances, const QSet<InstanceId> &ourKeys,
                         const QString &clusterName, QWidget *parent)
    : ConfirmDialog(tr("Leave"), true, parent)
    , m_name(nameToConfirm(instances, clusterName))
{
    auto *list = new InstanceList(tr("Key"), instances);
    QMap<QString, QStringList> warnings, notes; // the services that each applies to
    for (qsizetype row = 0; row < instances.size(); ++row) {
        const Instance &instance = instances.at(row);
        list->setRemark(row, instance.key);
        if (ourKeys.contains(instance.id()))
            notes[tr("This app will stop sending heartbeats for the instance.")] +=
                instance.service;
        else if (!instance.hasTtl)
            notes[tr(
                "This instance has no heartbeat, so it will not re-register automatically.")] +=
                instance.service;
        else if (!isNative(instance.registry))
            warnings[deleteConsequence(instance.registry)] += instance.service;
        else
            warnings[tr("An external client registered this instance. If that client is running, "
                        "the instance reappears at the next heartbeat.")] += instance.service;
    }
    const int count = int(instances.size());
    const auto texts = [count](const QMap<QString, QStringList> &services) {
        QStringList all;
        for (auto each = services.cbegin(); each != services.cend(); ++each)
            all += count == 1 ? each.key()
                              : tr("%1 (%2)").arg(aboutServices(*each, each.key()),
                                                  instancesText(int(each->size())));
        return all;
    };
    addPart(list, 1);
    setContent(
        {.question = (count == 1 ? tr("This key will be deleted on %1:")
                                 : tr("These %n keys will be deleted on %1:", nullptr, count))
                         .arg(clusterName),
         .button = tr("&Deregister %1").arg(instancesText(count)),
         .warnings = texts(warnings),
         .notes = texts(notes)});
    connect(this, &ConfirmDialog::confirmed, this, [this, instances] {
        Q_EMIT leaveRequested(instances);
        accept();
    });
}

void LeaveDialog::askForName()
{
    Content guarded = content();
    guarded.required = m_name;
    setContent(guarded);
}

} // namespace EtcdRegistry
