// SPDX-License-Identifier: MIT
#pragma once

#include "model/rows/filteredrows.h"
#include "model/rows/registrytitles.h"
#include "model/rows/rowsorter.h"

#include <QAbstractTableModel>
#include <QStringList>

#include <optional>
#include <vector>

namespace EtcdRegistry {

/// The instances of a scope that pass the filter, as a sorted table. The model never resets: for
/// updates, scopes and filters it inserts and removes rows, so that the selection and the place in
/// the view survive. Many rows are filtered and sorted in other threads; the result shows a moment
/// later, with arranged().
///
/// It reads the rows of a RegistryModel. A setter that changes rows or columns is a request: if a
/// view calls it during a change of either model, it takes effect afterwards. See ChangeQueue.
class InstanceModel : public QAbstractTableModel
{
    Q_OBJECT
public:
    using enum InstanceColumn::Column;
    enum Role {
        KeyRole = Qt::UserRole + 1,
        StateRole,     ///< int of shownStateOf()
        LifeRole,      ///< double: the part of its TTL that is left, 0 to 1; invalid: not known
        OursRole,      ///< bool: held by this client
        TestRole,      ///< bool: see Row::isTest
        GoneRole,      ///< bool: see setSteady()
        ExpiredRole,   ///< bool: see isExpired()
        EndpointsRole, ///< int: how many URLs the instance has
        FreshnessRole, ///< double: 1 right after a change, falling to 0 within half a second
    };
    using Clock = Instance::Clock;

    explicit InstanceModel(FilteredRows &source); ///< which must outlive it
    const FilteredRows &source() const { return m_source; }

    /// The time for which states and times hold. This emits no signal, and neither does an update
    /// for rows of which only times have changed: the view finds out which texts have changed.
    void setNow(Clock::time_point now) { m_now = now; }
    Clock::time_point now() const { return m_now; }
    /// See Session::silentSince(). Emits no signal either.
    void setSilentSince(const std::optional<QDateTime> &since) { m_silentSince = since; }
    const std::optional<QDateTime> &silentSince() const { return m_silentSince; }

    void setScope(const Scope &scope);
    const Scope &scope() const { return m_scope; }
    StateCounts scopeCounts() const { return m_source.counts(m_scope); } ///< before the filters
    const QList<ServiceCounts> &services() const { return m_source.services(); }
    const RegistryTitles &titles() const { return m_titles; }
    /// The matching rows of the scope in their order, as indexes into those of source(). Not while
    /// that is changing.
    std::vector<int> sourceIndexes() const;
    /// Whether other threads filter or sort.
    bool isWorking() const { return m_source.isFiltering() || m_sorter.isSorting(); }

    void setFields(const QStringList &fields); ///< duplicates don't count; new fields go to the end
    const QStringList &fields() const { return m_fields; }
    /// It follows the fields, because stored layouts refer to the other columns by index.
    int registryColumn() const { return InstanceColumn::count() + int(m_fields.size()); }
    const RowOrder &order() const { return m_sorter.order(); }

    /// While held, rows keep their places even if the values that they are sorted by change.
    void setHeld(bool isHeld);

    /// While steady, instances that go leave their rows behind, so that no other row moves to where
    /// the user is pointing.
    void setSteady(bool steady);

    const Row &row(int row) const;
    bool isGone(int row) const; ///< see setSteady()
    /// Whether it is a paused registration of ours that has expired. It keeps its row until it is
    /// resumed or leaves.
    bool isExpired(int row) const;
    int expiredCount() const { return m_expiredCount; }
    int find(const InstanceId &id) const; ///< its row; -1: not shown, or gone

    QModelIndex index(int row, int column, const QModelIndex &parent = {}) const override;
    bool hasChildren(const QModelIndex &parent = {}) const override;
    int rowCount(const QModelIndex &parent = {}) const override;
    int columnCount(const QModelIndex &parent = {}) const override;
    QVariant data(const QModelIndex &index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;
    void sort(int column, Qt::SortOrder order) override;

Q_SIGNALS:
    /// The rows shown, or their order, may have changed. It follows a finished change, so a view
    /// may respond with requests.
    void arranged();

private:
    void apply(const RowsUpdate &update);
    void arrange();
    void setOrder(int column, Qt::SortOrder order);
    void replaceFields(const QStringList &fields);
    void keepGone(const RowsUpdate &update);
    void takeBack(const std::vector<int> &added);
    void dropGone();
    void showExpired(std::vector<int> &order);
    size_t slotOf(int i) const;
    size_t slotCount() const;
    template <typename Predicate>
    void removeIf(Predicate goes);
    void insertFrom(const std::vector<int> &order);
    void reorder(std::vector<int> order);
    void tellChanged(const std::vector<int> &rows);
    QString text(const Row &row, int column) const;
    QString addressOf(const Row &shown) const;
    QString twinMarkOf(int row) const;
    QVariant life(const PackedInstance &instance) const;
    double freshness(const Row &row) const;

    FilteredRows &m_source;
    ChangeQueue &m_changes;
    RowSorter m_sorter;
    Scope m_scope;
    RegistryTitles m_titles;
    /// Indexes of the sorter's rows that are shown, by row; -1, -2, ...: the first, second,
    /// ... of those in m_gone; -101, -102, ...: of those in m_expired.
    std::vector<int> m_order;
    std::vector<Row> m_gone;
    std::vector<Row> m_expired;
    int m_expiredCount = 0;                  ///< of those that are shown
    mutable std::optional<QString> m_scheme; ///< that all addresses share; no value: not known yet
    mutable QHash<ServiceId, QHash<QString, QString>> m_twinMarks; ///< see twinMarkOf(); by key
    bool m_steady = false;
    bool m_isArranged = false; ///< arranged() is due
    Clock::time_point m_now;
    std::optional<QDateTime> m_silentSince;
    QStringList m_fields;
};

} // namespace EtcdRegistry
