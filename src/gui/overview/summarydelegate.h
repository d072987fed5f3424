// SPDX-License-Identifier: MIT
#pragma once

#include "gui/widgets/rowdelegate.h"

namespace EtcdRegistry {

class SummaryModel;

/// Paints the cells of a SummaryModel: the state, the name and the chart of the last hour.
class SummaryDelegate : public RowDelegate
{
    Q_OBJECT
public:
    SummaryDelegate(const SummaryModel &model, QObject *parent);

    void paint(QPainter *painter, const QStyleOptionViewItem &option,
               const QModelIndex &index) const override;
    int contentWidth(const QStyleOptionViewItem &option, const QModelIndex &index) const override;

protected:
    void paintCell(QPainter &painter, const QRect &rect, const QStyleOptionViewItem &option,
                   const QModelIndex &index) const override;

private:
    const SummaryModel &m_model;
};

} // namespace EtcdRegistry
