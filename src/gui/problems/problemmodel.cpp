// SPDX-License-Identifier: MIT
#include "gui/problems/problemmodel.h"

#include "base/plaintext.h"

#include <QLocale>

#include <algorithm>

namespace EtcdRegistry {

void ProblemModel::setProblems(const std::vector<Problem> &problems)
{
    m_all = problems;
    merge();
}

void ProblemModel::merge()
{
    std::vector<Problem> wanted;
    std::ranges::copy_if(m_all, std::back_inserter(wanted), [this](const Problem &each) {
        return each.isHeading() || !m_collapsed.contains(each.group());
    });
    const auto update = [this](int row, Problem with) {
        m_shown[row] = std::move(with);
        return false; // one signal for all: a view lays itself out again for each
    };
    mergeSorted(m_shown, std::move(wanted), std::less(), update, steps());
    if (!m_shown.empty())
        Q_EMIT dataChanged(index(0, 0), index(rowCount() - 1, ColumnCount - 1));
}

int ProblemModel::count(Finding::Severity severity) const
{
    int sum = 0;
    for (const Problem &each : m_all)
        sum += each.finding.severity == severity ? each.groupSize : 0;
    return sum;
}

int ProblemModel::headingRow(int row) const
{
    while (!problem(row).isHeading())
        --row;
    return row;
}

void ProblemModel::setCollapsed(int row, bool collapsed)
{
    if (collapsed)
        m_collapsed.insert(problem(row).group());
    else
        m_collapsed.remove(problem(row).group());
    merge();
}

int ProblemModel::rowCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : int(m_shown.size());
}

int ProblemModel::columnCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : ColumnCount;
}

QVariant ProblemModel::data(const QModelIndex &index, int role) const
{
    if (!checkIndex(index, CheckIndexOption::IndexIsValid))
        return {};
    const Problem &line = problem(index.row());
    if (role == Qt::AccessibleDescriptionRole) {
        QStringList parts{spokenRow(index.row())};
        if (line.finding.severity != Finding::Severity::Unknown)
            parts.prepend(line.finding.severity == Finding::Severity::Error ? tr("Error")
                                                                            : tr("Warning"));
        if (line.isHeading())
            parts += isCollapsed(index.row()) ? tr("collapsed") : tr("expanded");
        return parts.join(u", ");
    }
    if (role != Qt::DisplayRole)
        return {};
    if (index.column() == Text)
        return plainLine(line.isHeading() ? line.finding.advice : line.finding.what);
    if (!line.isHeading())
        return plainLine(line.subject);
    const QString size = QLocale().toString(line.groupSize);
    return line.groupSize > ProblemFinder::maxPerGroup
               ? tr("%1 (first %2 of %3)")
                     .arg(line.subject, QLocale().toString(ProblemFinder::maxPerGroup), size)
               : tr("%1 (%2)").arg(line.subject, size);
}

QVariant ProblemModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole)
        return {};
    return section == Subject ? tr("Affected") : tr("Problem");
}

} // namespace EtcdRegistry
