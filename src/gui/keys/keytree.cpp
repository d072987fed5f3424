// SPDX-License-Identifier: MIT
#include "gui/keys/keytree.h"

#include "gui/style/colors.h"
#include "gui/style/fonts.h"
#include "gui/style/measures.h"
#include "gui/widgets/rowdelegate.h"
#include "model/keys/keytreemodel.h"

#include <QHeaderView>
#include <QPainter>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

namespace {

class KeyTreeDelegate : public RowDelegate
{
public:
    KeyTreeDelegate(const KeyTreeModel &model, QObject *parent)
        : RowDelegate(parent)
        , m_model(model)
    {}

protected:
    bool isCut(const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        QStyleOptionViewItem styled = option;
        if (index.column() == KeyTreeModel::Key)
            styled.font = Theme::documentFont();
        return RowDelegate::isCut(styled, index);
    }

    void paintCell(QPainter &painter, const QRect &rect, const QStyleOptionViewItem &option,
                   const QModelIndex &index) const override
    {
        if (index.column() == KeyTreeModel::Count)
            return paintFigures(painter, rect, index);
        const bool isName = index.column() == KeyTreeModel::Key
                            && m_model.kind(index) != KeyTreeModel::Kind::Placeholder;
        if (isName)
            painter.setFont(Theme::documentFont());
        paintText(painter, rect, option, index, isName ? Theme::Role::Text : Theme::Role::Dim);
    }

private:
    const KeyTreeModel &m_model;
};

} // namespace

KeyTree::KeyTree(KeyTreeModel &model, QWidget *parent)
    : QTreeView(parent)
    , m_model(model)
{
    setObjectName(u"keyTree"_s);
    setAccessibleName(tr("Keys"));
    setModel(&model);
    setItemDelegate(new KeyTreeDelegate(model, this));
    setUniformRowHeights(true);
    setMouseTracking(true);
    setAllColumnsShowFocus(true);
    setEditTriggers(NoEditTriggers);
    setIndentation(Measures::indentation());
    header()->setFont(Theme::smallFont(font()));
    header()->setFixedHeight(Measures::headerHeight());
    header()->setStretchLastSection(false);
    header()->setSectionsMovable(false);
    header()->setSectionResizeMode(KeyTreeModel::Key, QHeaderView::Stretch);
    header()->resizeSection(KeyTreeModel::Count, Measures::characters(12));
    header()->resizeSection(KeyTreeModel::UsedBy, Measures::characters(28));
    m_loadTimer.setSingleShot(true);
    connect(&m_loadTimer, &QTimer::timeout, this, &KeyTree::loadVisible);
    connect(this, &QTreeView::collapsed, &model, &KeyTreeModel::release);
}

void KeyTree::paintEvent(QPaintEvent *event)
{
    QTreeView::paintEvent(event);
    m_loadTimer.start();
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
