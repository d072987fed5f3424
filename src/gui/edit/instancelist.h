// SPDX-License-Identifier: MIT
#pragma once

#include "layout/instance.h"
#include "model/rows/instancestate.h"

#include <QTreeWidget>

namespace EtcdRegistry {

/// Lists the instances that a dialog acts on, each with a remark.
class InstanceList : public QTreeWidget
{
    Q_OBJECT
public:
    InstanceList(const QString &remarkTitle, const QList<Instance> &instances,
                 QWidget *parent = nullptr);

    /// `sign`: the state whose icon marks the row; no value: none.
    void setRemark(qsizetype row, const QString &text, std::optional<InstanceState> sign = {});
    QSize sizeHint() const override;
};

} // namespace EtcdRegistry
