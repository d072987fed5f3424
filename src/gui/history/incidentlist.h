// SPDX-License-Identifier: MIT
#pragma once

#include "gui/widgets/tableview.h"
#include "model/history/store/historyevent.h"
#include "model/items/columnmodel.h"

#include <memory>

namespace EtcdRegistry {

/// The upper half of History: the incidents of a period with the newest on top, then its gaps, and
/// its ordinary changes in one folded row.
class IncidentList : public TableView
{
    Q_OBJECT
public:
    explicit IncidentList(QWidget *parent = nullptr);

    /// Keeps the selection and the open folds. `notice` is the first row if there is no incident.
    void setSpan(const std::shared_ptr<const HistorySpan> &span, const QString &notice);
    const HistorySummary *selected() const;     ///< null: none
    void select(const HistorySummary *summary); ///< of the span; it is unfolded
    int fittingHeight() const;                  ///< for all rows

Q_SIGNALS:
    void summarySelected(); ///< or none
    void rowsChanged();

protected:
    void keyPressEvent(QKeyEvent *event) override;

private:
    enum Column : quint8 { Sign, Began, Lasted, Title, Effect };
    enum class Fold : quint8 { None, BriefLosses, Absences, Silences, Gaps, Changes };
    struct Line
    {
        QString id{};
        const HistorySummary *summary = nullptr;
        Fold fold = Fold::None; ///< that it opens
        bool isWide = false;    ///< it has only a title
        std::optional<InstanceState> sign{};
        TimeBounds began{};
        QString lasted{};
        QString title{};
        QString effect{};
        QString details{};
    };
    class Delegate;

    static Line lineOf(const HistorySummary &summary);
    static Line lineOf(const HistoryGap &gap);
    static QList<ColumnModel<Line>::ColumnSpec> columns();
    void addFolded(QList<Line> &lines, Fold fold, const QString &title, qsizetype count,
                   const std::function<Line(qsizetype)> &lineAt) const;
    void showRows();
    void setOpen(Fold fold, bool isOpen);

    std::shared_ptr<const HistorySpan> m_span; ///< the lines refer to it
    QString m_notice;
    ColumnModel<Line> m_model;
    QList<Fold> m_open;
    bool m_isUpdating = false;
};

} // namespace EtcdRegistry
