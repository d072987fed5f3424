// SPDX-License-Identifier: MIT
#pragma once

#include "model/compare/comparisontext.h"
#include "model/items/columnmodel.h"

#include <QSplitter>

namespace EtcdRegistry {

class TableView;

/// The services that differ, and below them the differences of the selected one.
class DifferenceTables : public QSplitter
{
    Q_OBJECT
public:
    explicit DifferenceTables(QWidget *parent);

    /// Keeps the selected service if it still differs, else selects the first.
    void setComparison(const Comparison &comparison);

private:
    static QList<ColumnModel<ServiceDifference>::ColumnSpec> serviceColumns();
    void showService(int row);

    ServiceId m_selected;
    ColumnModel<ServiceDifference> m_serviceModel;
    ColumnModel<DifferenceLine> m_lineModel;
    TableView *m_services;
    TableView *m_lines;
};

} // namespace EtcdRegistry
