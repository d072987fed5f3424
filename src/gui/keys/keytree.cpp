// SPDX-License-Identifier: MIT
#include "gui/keys/keytree.h"

#include "gui/style/fonts.h"
#include "gui/style/measures.h"
#include "gui/widgets/rowdelegate.h"
#include "model/keys/keytreemodel.h"

#include <QHeaderView>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

namespace {

class KeyTreeDelegate : public RowDelegate
{
public:
    using RowDelegate::RowDelegate;

protected:
    QFont fontOf(const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        return isName(index) ? Theme::documentFont() : option.font;
    }

    void paintCell(QPainter &painter, const QRect &rect, const QStyleOptionViewItem &option,
                   const QModelIndex &index) const override
    {
        if (index.column() == KeyTreeModel::Count)
            paintFigures(painter, rect, index);
        else
            paintName(painter, rect, option, index,
                      isName(index) ? Theme::Role::Text : Theme::Role::Dim);
    }

private:
    static bool isName(const QModelIndex &index)
    {
        const auto *model = qobject_cast<const KeyTreeModel *>(index.model());
        return index.column() == KeyTreeModel::Key
               && model->kind(index) != KeyTreeModel::Kind::Placeholder;
    }
};

} // namespace

KeyTree::KeyTree(KeyTreeModel &model, QWidget *parent)
    : QTreeView(parent)
    , m_model(model)
{
    setObjectName(u"keyTree"_s);
    setAccessibleName(tr("Keys"));
    setModel(&model);
    setItemDelegate(new KeyTreeDelegate(this));
    setUniformRowHeights(true);
    setMouseTracking(true);
    setAllColumnsShowFocus(true);
    setEditTriggers(NoEditTriggers);
    setIndentation(Measures::indentation());
    header()->setFont(Theme::smallFont(font()));
    header()->setFixedHeight(Measures::headerHeight());
    header()->setSectionsMovable(false);
    header()->setSectionResizeMode(QHeaderView::Fixed);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    header()->resizeSection(KeyTreeModel::UsedBy, 0); // it stretches
    header()->setResizeContentsPrecision(0);          // the rows in sight
    m_loadTimer.setSingleShot(true);
    connect(&m_loadTimer, &QTimer::timeout, this, &KeyTree::loadVisible);
    connect(&m_loadTimer, &QTimer::timeout, this, &KeyTree::fitColumns);
    connect(this, &QTreeView::collapsed, &model, &KeyTreeModel::release);
}

void KeyTree::paintEvent(QPaintEvent *event)
{
    QTreeView::paintEvent(event);
    m_loadTimer.start();
}

/// The last column gets the rest, so that counts stay near their keys in a wide window.
void KeyTree::fitColumns()
{
    using enum KeyTreeModel::Column;
    setColumnWidth(Count, std::max(sizeHintForColumn(Count), header()->sectionSizeHint(Count)));
    const int users = std::max(sizeHintForColumn(UsedBy), header()->sectionSizeHint(UsedBy));
    const int room = viewport()->width() - columnWidth(Count);
    setColumnWidth(Key, std::min(std::max(sizeHintForColumn(Key), Measures::characters(60)),
                                 std::max(room - users, room / 2)));
}

void KeyTree::loadVisible()
{
    for (QModelIndex index = indexAt({0, 0});
         index.isValid() && visualRect(index).top() < viewport()->height();
         index = indexBelow(index)) {
        if (m_model.kind(index) == KeyTreeModel::Kind::Placeholder)
            m_model.loadMore(index);
    }
}

void KeyTree::rowsAboutToBeRemoved(const QModelIndex &parent, int start, int end)
{
    for (QModelIndex index = currentIndex(); index.isValid(); index = index.parent()) {
        if (index.parent() == parent && index.row() >= start && index.row() <= end)
            selectionModel()->clear();
    }
    QTreeView::rowsAboutToBeRemoved(parent, start, end);
}

} // namespace EtcdRegistry
