// SPDX-License-Identifier: MIT
#include "gui/compare/differencetables.h"

#include "base/plaintext.h"
#include "gui/widgets/columnfitter.h"
#include "gui/widgets/signdelegate.h"
#include "gui/widgets/tableview.h"
#include "model/compare/comparisontext.h"
#include "model/rows/registrytitles.h"

#include <QAbstractTableModel>
#include <QHeaderView>

#include <algorithm>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

/// A table of texts, each row of which is made when it is shown.
class DifferenceModel : public QAbstractTableModel
{
public:
    using Cells = std::function<QStringList(int row)>;

    DifferenceModel(QStringList titles, QList<int> numberColumns, QObject *parent)
        : QAbstractTableModel(parent)
        , m_titles(std::move(titles))
        , m_numberColumns(std::move(numberColumns))
    {}

    void setRows(qsizetype count, Cells cells)
    {
        beginResetModel();
        m_count = int(count);
        m_cells = std::move(cells);
        endResetModel();
    }

    void setTitle(int column, const QString &title)
    {
        m_titles[column] = title;
        Q_EMIT headerDataChanged(Qt::Horizontal, column, column);
    }

    int rowCount(const QModelIndex &parent) const override
    {
        return parent.isValid() ? 0 : m_count;
    }
    int columnCount(const QModelIndex &parent) const override
    {
        return parent.isValid() ? 0 : int(m_titles.size());
    }

    QVariant data(const QModelIndex &index, int role) const override
    {
        if (role == Qt::DisplayRole)
            return m_cells(index.row()).at(index.column());
        if (role == Qt::AccessibleDescriptionRole)
            return m_cells(index.row()).join(u", "_s);
        return role == Qt::TextAlignmentRole ? alignment(index.column()) : QVariant();
    }

    QVariant headerData(int column, Qt::Orientation, int role) const override
    {
        if (role == Qt::DisplayRole)
            return m_titles.value(column);
        if (role == Qt::ToolTipRole)
            return plainTip(m_titles.value(column));
        return role == Qt::TextAlignmentRole ? alignment(column) : QVariant();
    }

private:
    QVariant alignment(int column) const
    {
        return int(Qt::AlignVCenter
                   | (m_numberColumns.contains(column) ? Qt::AlignRight : Qt::AlignLeft));
    }

    QStringList m_titles;
    const QList<int> m_numberColumns;
    int m_count = 0;
    Cells m_cells;
};

DifferenceTables::DifferenceTables(QWidget *parent)
    : QSplitter(Qt::Vertical, parent)
    , m_serviceModel(new DifferenceModel({tr("Service"), tr("Difference"), tr("In A"), tr("In B"),
                                          tr("Versions in A"), tr("Versions in B")},
                                         {2, 3}, this))
    , m_lineModel(new DifferenceModel({tr("Field or instance"), {}, {}}, {}, this))
    , m_services(new TableView(this))
    , m_lines(new TableView(this))
{
    setChildrenCollapsible(false);
    setFocusProxy(m_services);
    m_services->setObjectName(u"differingServices"_s);
    m_services->setAccessibleName(tr("Services that differ"));
    m_services->setModel(m_serviceModel);
    m_services->setColumnWidths({30, 30, 8, 8, 26, 26});
    new ColumnFitter(*m_services, {{5, 16}, {4, 16}, {1, 18}, {0, 18}}, {5, 4});
    m_lines->setObjectName(u"differences"_s);
    m_lines->setAccessibleName(tr("Differences of the selected service"));
    m_lines->setModel(m_lineModel);
    m_lines->header()->setSectionResizeMode(QHeaderView::Stretch);
    m_lines->header()->setTextElideMode(Qt::ElideMiddle);
    for (TableView *table : {m_services, m_lines}) {
        table->setSelectionMode(QAbstractItemView::SingleSelection);
        table->setItemDelegate(new SignDelegate(-1, {}, table));
    }
    connect(m_services->selectionModel(), &QItemSelectionModel::currentRowChanged, this,
            [this](const QModelIndex &current) { showService(current.row()); });
}

void DifferenceTables::setComparison(const Comparison &comparison)
{
    m_comparison = comparison;
    const QList<ServiceDifference> &services = comparison.services;
    const auto selected = std::ranges::find(services, m_selected, &ServiceDifference::id);
    for (const size_t side : {0U, 1U})
        m_lineModel->setTitle(int(side) + 1,
                              tr("%1: %2").arg(sideLetter(side), comparison.titles[side]));
    m_serviceModel->setRows(services.size(), [services](int row) {
        const ServiceDifference &each = services.at(row);
        return QStringList{plainLine(servicePath(each.id)), kindsText(each),
                           QString::number(each.count[0]),  QString::number(each.count[1]),
                           versionsText(each.versions[0]),  versionsText(each.versions[1])};
    });
    m_lineModel->setRows(0, {});
    const auto row = selected == services.end() ? 0 : selected - services.begin();
    m_services->setCurrentIndex(m_serviceModel->index(int(row), 0));
}

void DifferenceTables::showService(int row)
{
    if (row < 0)
        return;
    const ServiceDifference &service = m_comparison.services.at(row);
    m_selected = service.id;
    const QList<DifferenceLine> lines = linesOf(service);
    m_lineModel->setRows(lines.size(), [lines](int line) {
        const DifferenceLine &each = lines.at(line);
        return QStringList{each.subject, each.values[0], each.values[1]};
    });
}

} // namespace EtcdRegistry
