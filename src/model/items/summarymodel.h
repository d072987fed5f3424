// SPDX-License-Identifier: MIT
#pragma once

#include "model/items/columnmodel.h"
#include "model/rows/registrytitles.h"
#include "model/rows/summary.h"

namespace EtcdRegistry {

/// The overview as a table with the columns of Summary. It never resets. Texts that depend on the
/// time change without a signal.
class SummaryModel : public ColumnModel<Summary>
{
    Q_OBJECT
public:
    explicit SummaryModel(Summary::Kind kind);

    Summary::Kind kind() const { return m_kind; }
    const QList<Summary> &rows() const { return items(); }
    /// `table` must have been made with rows() as the previous ones.
    void apply(const SummaryTable &table, const RegistryTitles &titles, const Scope &scope = {});
    /// Call it at least once a minute. Minutes in which the cluster was silent are gaps in
    /// lastHour().
    void setNow(Instance::Clock::time_point now, bool isSilent);
    Instance::Clock::time_point now() const { return m_now; }

    InstanceState sign(int row) const;
    // These two need no model, and work in any thread.
    static InstanceState shownSign(const ServiceCounts &totals, bool isSilent);
    /// What the sign does not say.
    static QString shownStatus(const ServiceCounts &totals, Summary::Kind kind, bool isSilent);
    QList<int> lastHour(const Summary &summary) const; ///< see ServiceStats::lastHour()
    QList<int> chart(const Summary &summary) const; ///< its end; empty: the count has not changed
    int chartMinutes() const; ///< fewer than 60 at first, when most of the hour would be empty

    void sort(int, Qt::SortOrder) override {} ///< summarize() sorts, in another thread
    bool
    isLink(const QModelIndex &index) const; ///< a service's chart and last change lead to History

private:
    static QList<ColumnSpec> columns(SummaryModel *model, bool areHosts);
    QString spokenRow(int row) const override;
    void updateTitles();
    QString lastHourText(const Summary &summary) const;
    QString lastChangeText(const Summary &summary) const;

    const Summary::Kind m_kind;
    RegistryTitles m_titles;
    Scope m_scope;
    Instance::Clock::time_point m_start = Instance::Clock::now();
    Instance::Clock::time_point m_now = m_start;
    bool m_isSilent = false;
    QList<std::chrono::minutes> m_silentMinutes;
};

} // namespace EtcdRegistry
