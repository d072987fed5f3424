// SPDX-License-Identifier: MIT
#pragma once

#include "model/compare/comparison.h"

#include <QSplitter>

namespace EtcdRegistry {

class DifferenceModel;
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
    void showService(int row);

    Comparison m_comparison;
    ServiceId m_selected;
    DifferenceModel *m_serviceModel;
    DifferenceModel *m_lineModel;
    TableView *m_services;
    TableView *m_lines;
};

} // namespace EtcdRegistry
