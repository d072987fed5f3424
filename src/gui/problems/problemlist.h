// SPDX-License-Identifier: MIT
#pragma once

#include "gui/problems/problems.h"
#include "gui/widgets/incidenttable.h"
#include "model/items/columnmodel.h"

namespace EtcdRegistry {

/// The list of the Problems view: alarms and warnings, then the questions, what was not checked,
/// and the folded notes. It exports the findings behind its rows. GUI thread only.
class ProblemList : public IncidentTable
{
    Q_OBJECT
public:
    static constexpr qsizetype maxRows = 500; ///< of one kind, and of the parts of one row

    explicit ProblemList(QWidget *parent = nullptr);

    void setProblems(const std::shared_ptr<const Problems> &problems);
    const Problems &problems() const { return *m_problems; }
    const Problem *problemAt(int row) const;       ///< null: the row is a heading or a link
    QList<const Problem *> selected() const;       ///< a heading stands for the rows below it
    bool select(const QList<ServiceId> &services); ///< the row that is about them; false: none is
    const TableModel &findings();                  ///< the exported table, as of now
    void exportRows() override;

private:
    void showRows();
    void add(QList<IncidentRow> &lines, const Problem &problem, const QString &parent = {});
    void addParts(QList<IncidentRow> &lines, const Problem &problem);

    std::shared_ptr<const Problems> m_problems = std::make_shared<const Problems>();
    QHash<QString, QList<const Problem *>> m_ofRow; ///< by the row's ID
    ColumnModel<QStringList> m_findings;
};

} // namespace EtcdRegistry
