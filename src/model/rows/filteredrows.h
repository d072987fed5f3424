// SPDX-License-Identifier: MIT
#pragma once

#include "model/base/changequeue.h"
#include "model/rows/instancefilter.h"
#include "model/rows/rowjob.h"
#include "model/rows/scope.h"
#include "model/rows/servicestate.h"

#include <variant>

namespace EtcdRegistry {

/// Selects instances by their own state, or by that of their service. No value: all.
using StateFilter = std::optional<std::variant<InstanceState, ServiceState>>;

/// Whether the filters accept an instance that is no longer registered.
bool acceptsAbsent(const InstanceFilter &filter, const StateFilter &state,
                   const InstancePtr &instance);
/// The same for a service without rows.
bool acceptsAbsent(const InstanceFilter &filter, const StateFilter &state,
                   const ServiceId &service);

/// The rows of a RegistryModel, and which of them pass the user's filters. The tree and the table
/// are both made from it. Many rows are filtered in other threads, and updates that arrive
/// meanwhile are merged into the result.
///
/// Its setters are requests to changes(). Its signals are emitted during a change, so they are for
/// item models and not for views. Needs an event loop in its thread.
class FilteredRows : public QObject
{
    Q_OBJECT
public:
    void apply(const RowsUpdatePtr &update); ///< it must follow the previous one
    const RowsUpdatePtr &update() const { return m_update; }
    const Rows &rows() const { return m_update->rows; } ///< in the order of services()
    const QList<ServiceCounts> &services() const { return m_update->services; }
    StateCounts counts(const Scope &scope) const; ///< whatever the filters

    void setFilter(const InstanceFilter &filter);
    const InstanceFilter &filter() const { return m_filter; }
    void setStateFilter(StateFilter state);
    StateFilter stateFilter() const { return m_state; }
    bool isFiltering() const { return m_job.isRunning(); } ///< the matches are not final yet

    /// For each row, whether it is in the scope and passes the filters.
    std::vector<char> matches(const Scope &scope) const;
    /// For each service, how many of its instances pass the filters, or noMatch if none of its rows
    /// does. Empty: there is no filter.
    std::vector<int> matchCounts() const;
    static constexpr int noMatch = -1;

    void setPaused(const Rows &paused); ///< our registrations whose heartbeat is paused
    const Rows &paused() const { return m_paused; }
    /// Those of them that have expired, are in the scope and pass the filters.
    Rows expiredRows(const Scope &scope) const;

    ChangeQueue &changes() { return m_changes; } ///< for all models that read these rows
    bool isChanging() const { return m_changes.isChanging(); }

Q_SIGNALS:
    void updated(const EtcdRegistry::RowsUpdate &update);
    void filterChanged();  ///< matchesChanged() follows, later if isFiltering()
    void matchesChanged(); ///< for the same rows

private:
    struct Match
    {
        enum class Stage : quint8 { Waiting, InJob, Known };
        bool passes = false; ///< until it is known: the previous filter's result
        Stage stage = Stage::Waiting;
    };

    bool passes(int row, const ServiceCounts &service) const;
    bool needsJob(size_t rowCount) const;
    void moveMatches(const RowsUpdate &update);
    void filterChangedRows(const std::vector<int> &changed);
    bool filterWaitingRows();

    ChangeQueue m_changes;
    RowsUpdatePtr m_update = std::make_shared<const RowsUpdate>();
    Rows m_paused;
    InstanceFilter m_filter;
    StateFilter m_state;
    std::vector<Match> m_matches; ///< one for each row; empty if the filter is
    RowJob m_job;
};

} // namespace EtcdRegistry
