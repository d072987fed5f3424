// SPDX-License-Identifier: MIT
#include "gui/problems/problemmodel.h"

#include "base/plaintext.h"
#include "model/base/timetext.h"

#include <QLocale>

#include <algorithm>

namespace EtcdRegistry {

static QString problemText(const Problem &line)
{
    return line.isHeading() ? line.finding.advice : line.finding.what;
}

ProblemModel::ProblemModel(QObject *parent)
    : ColumnModel(
        {{tr("Affected"), subjectOf, ColumnFormat::name(30, 46)},
         {.title = tr("Registry"),
          .text = &Problem::registry,
          .format = registryFormat,
          .shown = &Problem::place},
         {.title = tr("Problem"),
          .text = problemText,
          .format = {60, 50},
          .shown = [](const Problem &line) { return withoutToday(problemText(line)); }}},
        [](const Problem &line) -> QString {
            return QString::number(line.group()) + u' ' + line.identity;
        },
        parent)
{
    m_collapsed.insert(Problem{.finding = {.severity = Finding::Severity::Unknown},
                               .section = Problem::Section::Notes}
                           .group());
}

void ProblemModel::setProblems(const std::vector<Problem> &problems)
{
    m_all = problems;
    merge();
}

void ProblemModel::merge()
{
    QList<Problem> wanted;
    std::ranges::copy_if(m_all, std::back_inserter(wanted), [this](const Problem &each) {
        return each.isHeading() || !m_collapsed.contains(each.group());
    });
    setRows(wanted);
}

int ProblemModel::count(Finding::Severity severity) const
{
    int sum = 0;
    for (const Problem &each : m_all)
        sum += each.section == Problem::Section::Findings ? each.counts.at(size_t(severity)) : 0;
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

TableModel::SortKey ProblemModel::sortKey(int item, int column) const
{
    const Problem &line = items().at(item);
    return {2 * line.group() + int(!line.isHeading()), 0, ColumnModel::sortKey(item, column).text};
}

QString ProblemModel::spokenRow(int row) const
{
    const Problem &line = problem(row);
    QStringList parts{ColumnModel::spokenRow(row)};
    if (line.finding.severity != Finding::Severity::Unknown)
        parts.prepend(line.finding.severity == Finding::Severity::Error ? tr("Error")
                                                                        : tr("Warning"));
    if (line.isHeading())
        parts += isCollapsed(row) ? tr("collapsed") : tr("expanded");
    return parts.join(u", ");
}

QString ProblemModel::subjectOf(const Problem &line)
{
    if (!line.isHeading())
        return line.subject;
    const QString size = QLocale().toString(line.groupSize);
    return line.groupSize > ProblemFinder::maxPerGroup
               ? tr("%1 (first %2 of %3)")
                     .arg(line.subject, QLocale().toString(ProblemFinder::maxPerGroup), size)
               : tr("%1 (%2)").arg(line.subject, size);
}

} // namespace EtcdRegistry
