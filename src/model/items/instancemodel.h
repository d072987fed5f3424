// SPDX-License-Identifier: MIT
#pragma once

#include "model/rows/arrangement.h"
#include "model/rows/registrytitles.h"

#include <QAbstractTableModel>
#include <QStringList>

#include <optional>
#include <vector>

namespace EtcdRegistry {

/// The instances of a scope that pass the filter, as a sorted table. The model never resets: for
/// updates, scopes and filters it inserts and removes rows, so that the selection and the place in
/// the view survive. Many rows are filtered and sorted in other threads; the result shows a moment
/// later, with arranged().
class InstanceModel : public QAbstractTableModel
{
    Q_OBJECT
public:
    using enum InstanceColumn::Column;
    enum Role {
        KeyRole = Qt::UserRole + 1,
        StateRole,       ///< int of InstanceState
        LifeRole,        ///< double: the part of its TTL that is left, 0 to 1; invalid: not known
        UnreachableRole, ///< bool: see Reach
        OursRole,        ///< bool: held by this client
        GoneRole,        ///< bool: see setSteady()
        EndpointsRole,   ///< int: how many URLs the instance has
        FreshnessRole,   ///< double: 1 right after a change, falling to 0 within half a second
    };
    using Clock = Instance::Clock;

    explicit InstanceModel(QObject *parent = nullptr);

    /// Applies an update, which must follow the one that was applied before. `now` is the time for
    /// which states and times hold. Rows of which only times have changed are not signalled, as
    /// with setNow().
    void apply(const RowsUpdate &update, Clock::time_point now);
    /// Only time has passed. This emits no signal: the view finds out which texts have changed.
    void setNow(Clock::time_point now) { m_now = now; }
    Clock::time_point now() const { return m_now; }
    /// See Session::silentSince(). Emits no signal either.
    void setSilentSince(const std::optional<QDateTime> &since) { m_silentSince = since; }
    const std::optional<QDateTime> &silentSince() const { return m_silentSince; }

    void setScope(const Scope &scope);
    const Scope &scope() const { return m_arrangement.scope(); }
    void setFilter(const InstanceFilter &filter);
    void setStateFilter(StateFilter state);
    StateCounts scopeCounts() const { return m_arrangement.scopeCounts(); } ///< before the filters
    const QList<ServiceCounts> &services() const { return m_arrangement.services(); }
    const Rows &allRows() const { return m_arrangement.rows(); } ///< in the order of services()
    const RegistryTitles &titles() const { return m_titles; }
    const Arrangement &arrangement() const { return m_arrangement; }
    std::vector<int> matching() const { return m_arrangement.matching(); } ///< see there
    bool isWorking() const { return m_arrangement.isWorking(); } ///< other threads filter or sort

    void setFields(const QStringList &fields); ///< duplicates don't count; new fields go to the end
    const QStringList &fields() const { return m_fields; }
    /// It follows the fields, because stored layouts refer to the other columns by index.
    int registryColumn() const { return FixedColumns + int(m_fields.size()); }
    const RowOrder &order() const { return m_arrangement.order(); }

    /// While held, rows keep their places even if the values that they are sorted by change.
    void setHeld(bool held) { m_arrangement.setHeld(held); }

    /// While steady, instances that go leave their rows behind, so that no other row moves to where
    /// the user is pointing.
    void setSteady(bool steady);

    const Row &row(int row) const;
    bool isGone(int row) const { return m_order[row] < 0; } ///< see setSteady()
    int find(const InstanceId &id) const;                   ///< its row; -1: not shown, or gone

    QModelIndex index(int row, int column, const QModelIndex &parent = {}) const override;
    bool hasChildren(const QModelIndex &parent = {}) const override;
    int rowCount(const QModelIndex &parent = {}) const override;
    int columnCount(const QModelIndex &parent = {}) const override;
    QVariant data(const QModelIndex &index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;
    void sort(int column, Qt::SortOrder order) override;
    /// A sentence for a column whose title does not say enough.
    static QString meaningOf(int column);

Q_SIGNALS:
    void arranged(); ///< the rows shown, or their order, may have changed

private:
    void arrange();
    void keepGone(const std::vector<int> &newIndexes);
    void takeBack(const std::vector<int> &added);
    void dropGone();
    size_t slotOf(int i) const;
    template <typename Predicate>
    void removeIf(Predicate goes);
    void insertFrom(const std::vector<int> &order);
    void reorder(std::vector<int> order);
    void tellChanged(const std::vector<int> &rows);
    QString text(const Row &row, int column) const;
    QVariant life(const PackedInstance &instance) const;
    double freshness(const Row &row) const;

    Arrangement m_arrangement;
    RegistryTitles m_titles;
    /// Indexes of the arrangement's rows that are shown, by row; -1, -2, ...: the first, second,
    /// ... of those in m_gone.
    std::vector<int> m_order;
    std::vector<Row> m_gone;
    bool m_steady = false;
    Clock::time_point m_now;
    std::optional<QDateTime> m_silentSince;
    QStringList m_fields;
};

} // namespace EtcdRegistry
