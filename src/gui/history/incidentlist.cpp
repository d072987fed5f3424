// SPDX-License-Identifier: MIT
#include "gui/history/incidentlist.h"

#include "gui/style/measures.h"
#include "gui/style/painting.h"
#include "gui/widgets/columnfitter.h"
#include "gui/widgets/rowdelegate.h"
#include "model/base/durationtext.h"
#include "model/history/incidentreport.h"

#include <QApplication>
#include <QHeaderView>
#include <QKeyEvent>
#include <QPainter>
#include <QScopedValueRollback>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

class IncidentList::Delegate : public RowDelegate
{
public:
    explicit Delegate(IncidentList *list)
        : RowDelegate(list)
        , m_list(*list)
    {}

    int contentWidth(const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        if (index.column() == Sign)
            return signCellWidth();
        return m_list.m_model.at(index.row()).isWide ? 0 : RowDelegate::contentWidth(option, index);
    }

protected:
    void paintCell(QPainter &painter, const QRect &rect, const QStyleOptionViewItem &option,
                   const QModelIndex &index) const override
    {
        const Line &line = m_list.m_model.at(index.row());
        if (index.column() != Sign) {
            const bool isDim = index.column() == Effect || !line.summary;
            return paintText(painter, rect, option, index,
                             isDim ? Theme::Role::Dim : Theme::Role::Text);
        }
        if (line.sign)
            paintSignCell(painter, option, *line.sign);
        if (line.fold != Fold::None) {
            QStyleOption arrow;
            arrow.palette = option.palette;
            arrow.rect = {option.rect.left() + Measures::dialogMargin(), rect.top(),
                          Measures::signWidth(), rect.height()};
            QApplication::style()->drawPrimitive(m_list.m_open.contains(line.fold)
                                                     ? QStyle::PE_IndicatorArrowDown
                                                     : QStyle::PE_IndicatorArrowRight,
                                                 &arrow, &painter);
        }
        if (!line.isWide)
            return;
        const QRect text = rect.adjusted(m_list.columnWidth(Sign), 0, 0, 0);
        if (!isSelected(option) && line.fold != Fold::None)
            painter.setPen(Theme::color(Theme::Role::Dim, option.palette));
        painter.drawText(text, Qt::AlignVCenter, Theme::elided(painter, line.title, text.width()));
    }

private:
    const IncidentList &m_list;
};

QList<ColumnModel<IncidentList::Line>::ColumnSpec> IncidentList::columns()
{
    const auto began = [](const Line &line) { return line.isWide ? QString() : line.began.text(); };
    const auto briefly = [](const Line &line) {
        if (line.isWide)
            return QString();
        const TimeBounds &when = line.began;
        return !when.latest.isValid()
                   ? tr("unknown")
                   : (when.isExact() ? when : TimeBounds{.latest = when.latest}).text();
    };
    return {
        {.title = {},
         .text = [](const Line &) { return QString(); },
         .format = {.width = 5},
         .toolTip = [](const Line &line) { return line.isWide ? line.title : QString(); }},
        {.title = tr("Began"),
         .text = began,
         .format = {.width = 11, .minWidth = 30},
         .toolTip = began,
         .shown = briefly},
        {.title = tr("Lasted"), .text = &Line::lasted, .format = {.width = 11, .minWidth = 20}},
        {.title = tr("What happened"),
         .text = &Line::title,
         .format = {.width = 70, .minWidth = 56},
         .toolTip = &Line::details},
        {.title = tr("Effect"), .text = &Line::effect, .format = {.width = 48, .minWidth = 30}}};
}

IncidentList::IncidentList(QWidget *parent)
    : TableView(parent)
    , m_model(columns(), &Line::id)
{
    setTable(m_model, u"historyIncidents"_s, tr("Incidents"));
    setItemDelegate(new Delegate(this));
    setSortingEnabled(false);
    setSelectionMode(SingleSelection);
    header()->setSectionResizeMode(Sign, QHeaderView::Fixed);
    connect(this, &TableView::clicked, this, [this](const QModelIndex &index) {
        if (const Fold fold = m_model.at(index.row()).fold; fold != Fold::None)
            setOpen(fold, !m_open.contains(fold));
    });
    connect(selectionModel(), &QItemSelectionModel::selectionChanged, this, [this] {
        if (!m_isUpdating)
            Q_EMIT summarySelected();
    });
}

IncidentList::Line IncidentList::lineOf(const HistorySummary &summary)
{
    const QString subject = summary.services.isEmpty() ? summary.title : QString();
    return {.id =
                u"%1 %2 %3 %4 %5"_s.arg(int(summary.kind))
                    .arg(summary.before.era)
                    .arg(summary.before.revision)
                    .arg(summary.before.revision > 0 ? 0 : summary.when.latest.toMSecsSinceEpoch())
                    .arg(summary.before.revision > 0 ? subject : summary.title),
            .summary = &summary,
            .sign = summary.sign(),
            .began = summary.when,
            .lasted = summary.lastedText(),
            .title = summary.isIncident ? summary.title : summary.text,
            .effect = summary.sign() ? summary.effect : QString(),
            .details = summary.text};
}

IncidentList::Line IncidentList::lineOf(const HistoryGap &gap)
{
    const TimeBounds &when = gap.when;
    const bool isBounded =
        when.earliest.isValid() && when.latest.isValid() && !gap.revisions.lacksOnlyChanges();
    return {.id = gap.text(),
            .sign = InstanceState::Unchecked,
            .began = isBounded ? TimeBounds{when.earliest, when.earliest}
                               : TimeBounds{.latest = when.latest},
            .lasted = isBounded ? wholeDurationText(
                          std::chrono::milliseconds(when.earliest.msecsTo(when.latest)))
                                : QString(),
            .title = gap.title(),
            .effect = tr("Reason: %1").arg(gap.reasonText()),
            .details = gap.text()};
}

void IncidentList::addFolded(QList<Line> &lines, Fold fold, const QString &title, qsizetype count,
                             const std::function<Line(qsizetype)> &lineAt) const
{
    constexpr qsizetype maxUnfolded = 2;
    const bool isFolded = count > (fold == Fold::Changes ? 0 : maxUnfolded);
    if (isFolded)
        lines +=
            Line{.id = u"fold %1"_s.arg(int(fold)), .fold = fold, .isWide = true, .title = title};
    for (qsizetype i = 0; i < count && (!isFolded || m_open.contains(fold)); ++i)
        lines += lineAt(i);
}

void IncidentList::showRows()
{
    const SummaryGroups groups(*m_span);
    QList<Line> lines;
    if (groups.incidents.isEmpty() && groups.briefLosses.isEmpty() && groups.absences.isEmpty())
        lines += Line{.id = u"notice"_s, .isWide = true, .title = m_notice};
    for (const HistorySummary *each : groups.incidents)
        lines += lineOf(*each);
    addFolded(lines, Fold::BriefLosses, groups.briefLossesText(), groups.briefLosses.size(),
              [&](qsizetype i) { return lineOf(*groups.briefLosses.at(i)); });
    addFolded(lines, Fold::Absences,
              tr("%L1 times, a service was gone and came back while nothing was recording")
                  .arg(groups.absences.size()),
              groups.absences.size(), [&](qsizetype i) { return lineOf(*groups.absences.at(i)); });
    addFolded(lines, Fold::Silences,
              tr("%L1 times, etcd could not be observed").arg(groups.silences.size()),
              groups.silences.size(), [&](qsizetype i) { return lineOf(*groups.silences.at(i)); });
    if (m_span->cutAt)
        lines += Line{.id = u"cut"_s,
                      .isWide = true,
                      .sign = InstanceState::Unchecked,
                      .title = m_span->cutText()};
    QList<HistoryGap> gaps = m_span->gaps;
    std::ranges::stable_sort(gaps, std::greater(),
                             [](const HistoryGap &each) { return each.when.latest; });
    addFolded(lines, Fold::Gaps, tr("%L1 gaps in which events may be missing").arg(gaps.size()),
              gaps.size(), [&](qsizetype i) { return lineOf(gaps.at(i)); });
    addFolded(lines, Fold::Changes, groups.changesText(), groups.changes.size(),
              [&](qsizetype i) { return lineOf(*groups.changes.at(i)); });
    QHash<QString, int> seen; // several can begin in one revision
    for (Line &line : lines)
        line.id += QString(seen[line.id]++, u'+');

    const bool hadSelection = selected() != nullptr;
    {
        const QScopedValueRollback updating(m_isUpdating, true);
        m_model.setRows(lines);
        for (int row = 0; row < m_model.rowCount(); ++row) {
            if (m_model.at(row).isWide)
                setFirstColumnSpanned(row, {}, true);
        }
    }
    Q_EMIT rowsChanged();
    if (hadSelection && !selected())
        Q_EMIT summarySelected();
}

void IncidentList::setSpan(const std::shared_ptr<const HistorySpan> &span, const QString &notice)
{
    // The lines refer to it until they are replaced.
    const std::shared_ptr<const HistorySpan> former = std::exchange(m_span, span);
    const HistorySummary *before = selected();
    m_notice = notice;
    showRows();
    if (!before || selected() || before->cause.members.isEmpty())
        return;
    // A cause may have taken over its losses.
    const Lifetime &loss = before->cause.members.constFirst();
    const auto isSame = [&loss](const Lifetime &each) {
        return each.ended.revision == loss.ended.revision
               && each.instance->id() == loss.instance->id();
    };
    const auto heir = std::ranges::find_if(span->summaries, [&](const HistorySummary &each) {
        return each.isIncident && std::ranges::any_of(each.cause.members, isSame);
    });
    if (heir != span->summaries.end())
        select(&*heir);
}

void IncidentList::setOpen(Fold fold, bool isOpen)
{
    m_open.removeAll(fold);
    if (isOpen)
        m_open += fold;
    showRows();
}

const HistorySummary *IncidentList::selected() const
{
    const std::vector<int> rows = selectedRows();
    return rows.empty() ? nullptr : m_model.at(rows.front()).summary;
}

void IncidentList::select(const HistorySummary *summary)
{
    if (!summary)
        return clearSelection();
    if (m_model.find(summary, &Line::summary) < 0)
        setOpen(!summary->isIncident     ? Fold::Changes
                : summary->isBriefLoss() ? Fold::BriefLosses
                                         : Fold::Absences,
                true);
    setCurrentIndex(m_model.index(m_model.find(summary, &Line::summary), Title));
    scrollTo(currentIndex());
}

int IncidentList::fittingHeight() const
{
    return Measures::headerHeight() + m_model.rowCount() * Measures::rowHeight()
           + Measures::wideGap();
}

void IncidentList::keyPressEvent(QKeyEvent *event)
{
    const Fold fold = currentIndex().isValid() ? m_model.at(currentIndex().row()).fold : Fold::None;
    const int key = event->key();
    if (fold != Fold::None && (key == Qt::Key_Left || key == Qt::Key_Right))
        setOpen(fold, key == Qt::Key_Right);
    else if (fold != Fold::None
             && (key == Qt::Key_Return || key == Qt::Key_Enter || key == Qt::Key_Space))
        setOpen(fold, !m_open.contains(fold));
    else
        TableView::keyPressEvent(event);
}

} // namespace EtcdRegistry
