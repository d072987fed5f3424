// SPDX-License-Identifier: MIT
#pragma once

#include "gui/problems/problemfinder.h"
#include "model/items/columnmodel.h"

#include <QSet>

namespace EtcdRegistry {

/// Problems under collapsible headings. Sorting keeps each problem under its heading.
class ProblemModel : public ColumnModel<Problem>
{
    Q_OBJECT
public:
    enum Column { Subject, Registry, Text, ColumnCount };

    explicit ProblemModel(QObject *parent = nullptr);

    void setProblems(const std::vector<Problem> &problems); ///< from ProblemFinder
    const Problem &problem(int row) const { return at(row); }
    int count(Finding::Severity severity) const; ///< including findings that are not listed

    int headingRow(int row) const; ///< of the row's group
    bool isCollapsed(int row) const { return m_collapsed.contains(problem(row).group()); }
    void setCollapsed(int row, bool collapsed);

private:
    static QString subjectOf(const Problem &line);
    QString spokenRow(int row) const override;
    SortKey sortKey(int item, int column) const override;
    void merge();

    std::vector<Problem> m_all;
    QSet<int> m_collapsed; ///< see Problem::group()
};

} // namespace EtcdRegistry
