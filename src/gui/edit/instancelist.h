// SPDX-License-Identifier: MIT
#pragma once

#include "gui/edit/dialogtable.h"
#include "layout/instance.h"
#include "model/rows/instancestate.h"

namespace EtcdRegistry {

class RegistryTitles;

/// Lists the instances that a dialog acts on, each with a remark. No two rows read the same.
class InstanceList : public DialogTable
{
    Q_OBJECT
public:
    InstanceList(const QString &remarkTitle, const QList<Instance> &instances,
                 const RegistryTitles &titles, QWidget *parent = nullptr);

    /// `sign`: the state whose icon marks the row; no value: none.
    void setRemark(qsizetype row, const QString &text, std::optional<InstanceState> sign = {});
    QSize sizeHint() const override;
};

} // namespace EtcdRegistry
