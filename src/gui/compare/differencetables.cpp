// SPDX-License-Identifier: MIT
#include "gui/compare/differencetables.h"

#include "gui/widgets/tableview.h"
#include "model/rows/registrytitles.h"

#include <QHeaderView>

#include <algorithm>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

QList<ColumnModel<ServiceDifference>::ColumnSpec> DifferenceTables::serviceColumns()
{
    using Item = const ServiceDifference &;
    const ColumnFormat count = ColumnFormat::number(10), versions = ColumnFormat{22, 18, 1};
    return {
        {tr("Service"), [](Item each) { return each.id.name; }, serviceFormat},
        {.title = tr("Registry"),
         .text = [](Item each) { return registryPath(each.id); },
         .format = registryFormat,
         .shown = [](Item each) { return RegistryTitles().place(each.id); }},
        {.title = tr("Difference"),
         .text = kindsText,
         .format = {20, 20},
         .number = &ServiceDifference::rank,
         .shown =
             [](Item each) { // often a time stamp, which needs no closer look
                 const bool isOneField = each.fields.size() == 1 && !each.versionsDiffer;
                 return isOneField
                            ? tr("%1 (%2)").arg(kindsText(each), each.fields.constFirst().name)
                            : kindsText(each);
             }},
        {tr("In A"), [](Item each) { return QString::number(each.count[0]); }, count},
        {tr("In B"), [](Item each) { return QString::number(each.count[1]); }, count},
        {tr("Versions in A"), [](Item each) { return versionsText(each.versions[0]); }, versions},
        {tr("Versions in B"), [](Item each) { return versionsText(each.versions[1]); }, versions}};
}

DifferenceTables::DifferenceTables(QWidget *parent)
    : QSplitter(Qt::Vertical, parent)
    , m_serviceModel(serviceColumns())
    , m_lineModel({{tr("Field or instance"), &DifferenceLine::subject, ColumnFormat::name(34, 34)},
                   {sideLetter(0), [](const DifferenceLine &each) { return each.values[0]; },
                    ColumnFormat{.width = 56, .minWidth = 30, .isShownIfEmpty = true}},
                   {sideLetter(1), [](const DifferenceLine &each) { return each.values[1]; },
                    ColumnFormat{.width = 56, .minWidth = 44, .isShownIfEmpty = true}}})
    , m_services(new TableView(this))
    , m_lines(new TableView(this))
{
    setChildrenCollapsible(false);
    setHandleWidth(1);
    setFocusProxy(m_services);
    m_services->setTable(m_serviceModel, u"differingServices"_s, tr("Services that differ"));
    m_lines->setTable(m_lineModel, u"differences"_s, tr("Differences of the selected service"));
    m_lines->header()->setTextElideMode(Qt::ElideMiddle);
    connect(m_services->selectionModel(), &QItemSelectionModel::currentRowChanged, this,
            [this](const QModelIndex &current) { showService(current.row()); });
}

void DifferenceTables::setComparison(const Comparison &comparison)
{
    QList<ServiceDifference> services = comparison.services;
    std::ranges::stable_sort(services, {}, &ServiceDifference::rank);
    for (const size_t side : {0U, 1U})
        m_lineModel.setTitle(
            int(side) + 1,
            fontMetrics().elidedText(tr("%1: %2").arg(sideLetter(side), comparison.titles[side]),
                                     Qt::ElideMiddle, window()->width() / 3));
    m_serviceModel.setRows(services);
    m_lineModel.setRows({});
    const int row = m_serviceModel.find(m_selected, &ServiceDifference::id);
    m_services->setCurrentIndex(m_serviceModel.index(std::max(row, 0), 0));
}

void DifferenceTables::showService(int row)
{
    if (row < 0)
        return;
    const ServiceDifference &service = m_serviceModel.at(row);
    m_selected = service.id;
    QList<DifferenceLine> lines = linesOf(service);
    if (service.count[0] != service.count[1]) // fields matter more than the count
        lines.move(0, service.fields.size());
    m_lineModel.setRows(lines);
}

} // namespace EtcdRegistry
