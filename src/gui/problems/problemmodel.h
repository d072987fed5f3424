// SPDX-License-Identifier: MIT
#pragma once

#include "gui/problems/problemfinder.h"
#include "model/base/mergesorted.h"

#include <QAbstractTableModel>
#include <QSet>

namespace EtcdRegistry {

/// Problems under collapsible headings. It is flat and never resets, so that a TableView keeps its
/// selection and scroll position.
class ProblemModel : public MergingModel<QAbstractTableModel>
{
    Q_OBJECT
public:
    enum Column { Subject, Text, ColumnCount };

    explicit ProblemModel(QObject *parent = nullptr)
        : MergingModel(parent)
    {}

    void setProblems(const std::vector<Problem> &problems); ///< from ProblemFinder
    const Problem &problem(int row) const { return m_shown[row]; }
    int count(Finding::Severity severity) const; ///< including findings that are not listed

    int headingRow(int row) const; ///< of the row's group
    bool isCollapsed(int row) const { return m_collapsed.contains(problem(row).group()); }
    void setCollapsed(int row, bool collapsed);

    int rowCount(const QModelIndex &parent = {}) const override;
    int columnCount(const QModelIndex &parent = {}) const override;
    QVariant data(const QModelIndex &index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

private:
    void merge();

    std::vector<Problem> m_all;
    std::vector<Problem> m_shown;
    QSet<int> m_collapsed; ///< see Problem::group()
};

} // namespace EtcdRegistry
