// SPDX-License-Identifier: MIT
#pragma once

#include "gui/style/colors.h"
#include "gui/widgets/namefitter.h"
#include "model/rows/instancefilter.h"

#include <QStyledItemDelegate>

namespace EtcdRegistry {

/// Paints the cells of all our tables, with the same row height, padding and selection. What a cell
/// contains is painted by paintCell(), which subclasses override.
class RowDelegate : public QStyledItemDelegate
{
    Q_OBJECT
public:
    using QStyledItemDelegate::QStyledItemDelegate;

    QSize sizeHint(const QStyleOptionViewItem &option, const QModelIndex &index) const override;
    void paint(QPainter *painter, const QStyleOptionViewItem &option,
               const QModelIndex &index) const override;

    /// Pale rows have no colours: what they show was so once, and is not known now.
    void setPale(bool pale);
    void setFilter(const InstanceFilter &filter); ///< whose matches are marked in names
    /// The pixels that a cell needs to show everything, without its padding; 0: it is empty.
    virtual int contentWidth(const QStyleOptionViewItem &option, const QModelIndex &index) const;

    /// Shows the whole text of a cell that is cut off, unless the model has a tool tip for it.
    bool helpEvent(QHelpEvent *event, QAbstractItemView *view, const QStyleOptionViewItem &option,
                   const QModelIndex &index) override;

protected:
    virtual bool isPale(const QModelIndex &) const { return m_isPale; }
    virtual bool paintsSelection() const { return true; } ///< false: the view does
    virtual QFont fontOf(const QStyleOptionViewItem &option, const QModelIndex &index) const;
    /// Whether a cell shows only a part of its text.
    virtual bool isCut(const QStyleOptionViewItem &option, const QModelIndex &index) const;
    /// Paints the contents into `rect`, which is the cell without its padding. The painter has the
    /// row's font and pen.
    virtual void paintCell(QPainter &painter, const QRect &rect, const QStyleOptionViewItem &option,
                           const QModelIndex &index) const;

    /// Paints the cell's text, elided and aligned as the model says, in this colour unless the row
    /// is selected or the model has one.
    static void paintText(QPainter &painter, const QRect &rect, const QStyleOptionViewItem &option,
                          const QModelIndex &index, Theme::Role role = Theme::Role::Text);
    /// Paints the cell's text and its place likewise, shortened so that they still differ from
    /// other rows. Returns the pixels used.
    int paintName(QPainter &painter, const QRect &rect, const QStyleOptionViewItem &option,
                  const QModelIndex &index, Theme::Role role = Theme::Role::Text) const;
    /// Paints a first column that has only the sign of a state, and is signCellWidth() wide.
    static void paintSignCell(QPainter &painter, const QStyleOptionViewItem &option,
                              InstanceState state);
    static int signCellWidth();
    /// Paints the cell's text likewise in the painter's pen, with all digits equally wide.
    static void paintFigures(QPainter &painter, const QRect &rect, const QModelIndex &index);

    /// Paints a word such as "yours" in a pill, after what ends at `left`. Empty: none.
    static void paintBadge(QPainter &painter, int left, const QStyleOptionViewItem &option,
                           const QString &text, bool isAccented = true);
    static int badgeWidth(const QStyleOptionViewItem &option,
                          const QString &text); ///< with its gap
    /// Paints a thin bar across `rect`, of which `share` (0 to 1) has the colour of the state.
    static void paintBar(QPainter &painter, const QRect &rect, const QStyleOptionViewItem &option,
                         double share, InstanceState state);

    /// Paints the ground of a row that has changed. `fresh`: from 1 to 0, as it fades.
    static void paintFresh(QPainter &painter, const QStyleOptionViewItem &option, double fresh);

    static bool isSelected(const QStyleOptionViewItem &option);

private:
    void paintMarked(QPainter &painter, const QRect &rect, const QString &text,
                     const QPalette &palette) const;

    mutable NameFitter m_names;
    InstanceFilter m_filter;
    bool m_isPale = false;
};

} // namespace EtcdRegistry
