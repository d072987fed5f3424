// SPDX-License-Identifier: MIT
#pragma once

#include "model/rows/registrytitles.h"
#include "model/rows/summary.h"

#include <QAbstractTableModel>

namespace EtcdRegistry {

/// The overview as a table with the columns of Summary. It never resets. Texts that depend on the
/// time change without a signal.
class SummaryModel : public QAbstractTableModel
{
    Q_OBJECT
public:
    struct VersionShare
    {
        QString label; ///< "v1.42 × 9"
        int count = 0;
    };

    explicit SummaryModel(Summary::Kind kind);

    Summary::Kind kind() const { return m_kind; }
    const QList<Summary> &rows() const { return m_rows; }
    /// `table` must have been made with rows() as the previous ones.
    void apply(const SummaryTable &table, const RegistryTitles &titles);
    /// Call it at least once a minute. Minutes in which the cluster was silent are gaps in
    /// lastHour().
    void setNow(Instance::Clock::time_point now, bool isSilent);
    Instance::Clock::time_point now() const { return m_now; }

    InstanceState sign(int row) const;
    QList<VersionShare> versions(int row) const; ///< the highest first
    QList<int> lastHour(int row) const;          ///< see ServiceStats::lastHour()
    int chartMinutes() const; ///< fewer than 60 at first, when most of the hour would be empty

    int rowCount(const QModelIndex &parent = {}) const override;
    int columnCount(const QModelIndex &parent = {}) const override;
    QVariant data(const QModelIndex &index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

private:
    QString text(int row, int column) const;
    QString statusText(const Summary &summary) const;
    QString lastHourText(int row) const;

    const Summary::Kind m_kind;
    QList<Summary> m_rows;
    RegistryTitles m_titles;
    Instance::Clock::time_point m_start = Instance::Clock::now();
    Instance::Clock::time_point m_now = m_start;
    bool m_isSilent = false;
    QList<std::chrono::minutes> m_silentMinutes;
};

} // namespace EtcdRegistry
