// SPDX-License-Identifier: MIT
#pragma once

#include "gui/style/motion.h"
#include "gui/widgets/rowdelegate.h"

namespace EtcdRegistry {

/// Paints the cells of InstanceModel: the sign of the state, a bar for the time that is left of the
/// TTL, and behind rows that have changed a coloured background that fades.
class InstanceDelegate : public RowDelegate
{
    Q_OBJECT
public:
    using RowDelegate::RowDelegate;

    void setFlashing(bool flashing) { m_flashing = flashing; }
    bool isFlashing() const { return m_flashing && !Motion::isOff(); }

    void paint(QPainter *painter, const QStyleOptionViewItem &option,
               const QModelIndex &index) const override;
    int contentWidth(const QStyleOptionViewItem &option, const QModelIndex &index) const override;

Q_SIGNALS:
    void resumeRequested(int row); ///< by the link in the row of an expired registration

protected:
    bool editorEvent(QEvent *event, QAbstractItemModel *model, const QStyleOptionViewItem &option,
                     const QModelIndex &index) override;
    bool isPale(const QModelIndex &index) const override;
    void paintCell(QPainter &painter, const QRect &rect, const QStyleOptionViewItem &option,
                   const QModelIndex &index) const override;

private:
    void paintAddress(QPainter &painter, const QRect &rect, const QStyleOptionViewItem &option,
                      const QModelIndex &index) const;
    static QRect resumeLink(const QStyleOptionViewItem &option, const QModelIndex &index);
    static void paintLife(QPainter &painter, const QRect &rect, const QStyleOptionViewItem &option,
                          const QModelIndex &index);

    bool m_flashing = true;
};

} // namespace EtcdRegistry
