// SPDX-License-Identifier: MIT
#pragma once

#include "gui/widgets/incidenttable.h"
#include "model/history/store/historyevent.h"

#include <memory>

namespace EtcdRegistry {

/// The upper half of History: the incidents of a period with the newest on top, then its gaps, and
/// its ordinary changes in one folded row.
class IncidentList : public IncidentTable
{
    Q_OBJECT
public:
    explicit IncidentList(QWidget *parent = nullptr);

    /// Keeps the selection and the open folds. `notice` is the first row if there is no incident.
    void setSpan(const std::shared_ptr<const HistorySpan> &span, const QString &notice);
    const HistorySummary *selected() const;     ///< null: none
    void select(const HistorySummary *summary); ///< of the span; it is unfolded

Q_SIGNALS:
    void summarySelected(); ///< or none
    void rowsChanged();

private:
    static IncidentRow rowOf(const HistoryGap &gap);
    void addFolded(QList<IncidentRow> &lines, const QString &fold, const QString &title,
                   qsizetype count, const std::function<IncidentRow(qsizetype)> &rowAt) const;
    void showRows();

    std::shared_ptr<const HistorySpan> m_span; ///< the rows refer to it
    QString m_notice;
    bool m_isUpdating = false;
};

} // namespace EtcdRegistry
