// SPDX-License-Identifier: MIT
#include "gui/keys/parts.h"

#include "gui/style/fonts.h"
#include "gui/style/measures.h"
#include "gui/widgets/rowdelegate.h"
#include "gui/widgets/tableview.h"
#include "model/keys/keylistmodel.h"

#include <QBoxLayout>
#include <QLineEdit>
#include <QPushButton>

namespace EtcdRegistry {

namespace {

/// Shows keys in the font of documents.
class KeyListDelegate : public RowDelegate
{
public:
    using RowDelegate::RowDelegate;

protected:
    QFont fontOf(const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        return index.column() == KeyListModel::Key ? Theme::documentFont() : option.font;
    }
};

} // namespace

QPushButton *makeSmallButton(const QString &objectName, const QString &text)
{
    auto *button = new QPushButton(text);
    button->setObjectName(objectName);
    button->setProperty("small", true);
    return button;
}

QLineEdit *makeSearchField(const QString &objectName, const QString &name, const QString &hint)
{
    auto *field = new QLineEdit;
    field->setObjectName(objectName);
    field->setAccessibleName(name);
    field->setPlaceholderText(hint);
    field->setClearButtonEnabled(true);
    return field;
}

QBoxLayout *makeControlRow()
{
    auto *row = new QHBoxLayout;
    row->setContentsMargins(Measures::dialogMargin(), 0, Measures::dialogMargin(), Measures::gap());
    row->setSpacing(Measures::gap());
    return row;
}

TableView *makeKeyTable(KeyListModel &model, const QString &objectName, const QString &name)
{
    auto *table = new TableView;
    table->setTable(model, objectName, name);
    table->setSelectionMode(QAbstractItemView::SingleSelection);
    table->setItemDelegate(new KeyListDelegate(table));
    return table;
}

} // namespace EtcdRegistry
