// SPDX-License-Identifier: MIT
#pragma once

#include "gui/widgets/rowdelegate.h"

namespace EtcdRegistry {

/// Paints the rows of the service tree: a sign or a folder, the name, and the number of instances.
/// A collapsed row has the sign of the worst state below it. New services have a coloured ground.
class ServiceDelegate : public RowDelegate
{
    Q_OBJECT
public:
    using RowDelegate::RowDelegate;

    void paint(QPainter *painter, const QStyleOptionViewItem &option,
               const QModelIndex &index) const override;

protected:
    bool paintsSelection() const override { return false; }
    bool isCut(const QStyleOptionViewItem &, const QModelIndex &) const override { return true; }
    void paintCell(QPainter &painter, const QRect &rect, const QStyleOptionViewItem &option,
                   const QModelIndex &index) const override;
};

} // namespace EtcdRegistry
