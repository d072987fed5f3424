// SPDX-License-Identifier: MIT
#include "gui/history/incidentlist.h"

#include "model/base/durationtext.h"
#include "model/history/incidentreport.h"

#include <QScopedValueRollback>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

constexpr auto briefLossesFold = "briefLosses"_L1;
constexpr auto absencesFold = "absences"_L1;
constexpr auto changesFold = "changes"_L1;

IncidentList::IncidentList(QWidget *parent)
    : IncidentTable(Form::History, u"historyIncidents"_s, tr("Incidents"), parent)
{
    connect(this, &IncidentTable::foldsChanged, this, &IncidentList::showRows);
    connect(selectionModel(), &QItemSelectionModel::selectionChanged, this, [this] {
        if (!m_isUpdating)
            Q_EMIT summarySelected();
    });
}

IncidentRow IncidentList::rowOf(const HistoryGap &gap)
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

void IncidentList::addFolded(QList<IncidentRow> &lines, const QString &fold, const QString &title,
                             qsizetype count,
                             const std::function<IncidentRow(qsizetype)> &rowAt) const
{
    constexpr qsizetype maxUnfolded = 2;
    const bool isFolded = count > (fold == changesFold ? 0 : maxUnfolded);
    if (isFolded)
        lines += IncidentRow{
            .id = fold, .style = IncidentRow::Style::Wide, .isOpen = isOpen(fold), .title = title};
    for (qsizetype i = 0; i < count && (!isFolded || isOpen(fold)); ++i)
        lines += rowAt(i);
}

void IncidentList::showRows()
{
    constexpr auto wide = IncidentRow::Style::Wide;
    const SummaryGroups groups(*m_span);
    QList<IncidentRow> lines;
    const auto addGroup = [&](const QString &fold, const QString &title,
                              const QList<const HistorySummary *> &group) {
        addFolded(lines, fold, title, group.size(),
                  [&group](qsizetype i) { return IncidentRow::of(*group.at(i)); });
    };
    if (groups.incidents.isEmpty() && groups.briefLosses.isEmpty() && groups.absences.isEmpty())
        lines += IncidentRow{.id = u"notice"_s, .style = wide, .title = m_notice};
    for (const HistorySummary *each : groups.incidents)
        lines += IncidentRow::of(*each);
    addGroup(briefLossesFold, groups.briefLossesText(), groups.briefLosses);
    addGroup(absencesFold,
             tr("%L1 times, a service was gone and came back while nothing was recording")
                 .arg(groups.absences.size()),
             groups.absences);
    addGroup(u"silences"_s, tr("%L1 times, etcd could not be observed").arg(groups.silences.size()),
             groups.silences);
    if (m_span->cutAt)
        lines += IncidentRow{.id = u"cut"_s,
                             .style = wide,
                             .sign = InstanceState::Unchecked,
                             .title = m_span->cutText()};
    QList<HistoryGap> gaps = m_span->gaps;
    std::ranges::stable_sort(gaps, std::greater(),
                             [](const HistoryGap &each) { return each.when.latest; });
    addFolded(lines, u"gaps"_s, tr("%L1 gaps in which events may be missing").arg(gaps.size()),
              gaps.size(), [&](qsizetype i) { return rowOf(gaps.at(i)); });
    addGroup(changesFold, groups.changesText(), groups.changes);

    const bool hadSelection = selected() != nullptr;
    {
        const QScopedValueRollback updating(m_isUpdating, true);
        setRows(lines);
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

const HistorySummary *IncidentList::selected() const
{
    const std::vector<int> chosen = selectedRows();
    return chosen.empty() ? nullptr : rows().at(chosen.front()).summary;
}

void IncidentList::select(const HistorySummary *summary)
{
    if (!summary)
        return clearSelection();
    if (std::ranges::count(rows(), summary, &IncidentRow::summary) == 0)
        setOpen(!summary->isIncident     ? changesFold
                : summary->isBriefLoss() ? briefLossesFold
                                         : absencesFold,
                true);
    selectRow(std::ranges::find(rows(), summary, &IncidentRow::summary) - rows().begin());
}

} // namespace EtcdRegistry
