// SPDX-License-Identifier: MIT
#pragma once

#include "model/history/store/historyevent.h"

namespace EtcdRegistry {

/// The summaries of a span as History and its report list them: each group with the newest first.
/// It refers to the span, which must outlive it. Any thread.
struct SummaryGroups
{
    explicit SummaryGroups(const HistorySpan &span);

    QString countsText() const;  ///< "3 incidents · 1 question · 14 deploys"
    QString changesText() const; ///< "14 deploys and 6 other ordinary changes"
    QString briefLossesText() const;

    QList<const HistorySummary *> incidents;
    QList<const HistorySummary *> briefLosses; ///< only if so many that they would hide the others
    QList<const HistorySummary *> absences;    ///< see HistorySummary::isUnobservedAbsence()
    QList<const HistorySummary *> silences;
    QList<const HistorySummary *> changes;
    qsizetype deploys = 0; ///< of those changes
};

/// "3 incidents" and "1 question", without those that are 0. Any thread.
QStringList incidentCountTexts(qsizetype alarms, qsizetype questions);

/// A report in Markdown that begins with the incidents. Text from the registry is escaped, so it
/// can't become markup or a link.
QString markdownReport(const HistorySpan &span, const QString &cluster, const QString &period);

} // namespace EtcdRegistry
