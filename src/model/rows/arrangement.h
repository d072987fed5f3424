// SPDX-License-Identifier: MIT
#pragma once

#include "base/workers.h"
#include "model/rows/comparerows.h"
#include "model/rows/instancefilter.h"
#include "model/rows/servicestate.h"

#include <QObject>
#include <QTimer>

#include <optional>
#include <stop_token>
#include <variant>
#include <vector>

namespace EtcdRegistry {

/// Selects instances by their own state, or by that of their service. No value: all.
using StateFilter = std::optional<std::variant<InstanceState, ServiceState>>;

/// The namespace that directly contains this one; empty: its registry does.
QString parentNameSpace(const QString &nameSpace);

/// Which part of a cluster a table shows: all of it, a registry, a namespace with those below it,
/// or a service.
struct Scope
{
    std::optional<QString> nameSpace; ///< no value: all; empty without a service: the registry
    QString service;                  ///< null: all services
    RegistryId registry = {};         ///< of the namespace

    static Scope of(const ServiceId &id) { return {id.nameSpace, id.name, id.registry}; }
    Scope parent() const; ///< one level up; above a registry are all services
    bool isRegistry() const { return nameSpace && nameSpace->isEmpty() && service.isNull(); }
    ServiceId serviceId() const { return {registry, nameSpace.value_or(QString()), service}; }
    bool contains(const ServiceId &id) const;
    bool contains(const AnyInstance auto &instance) const
    {
        return contains(ServiceId::of(instance));
    }
    bool operator==(const Scope &) const = default;
};

/// Decides which rows a table shows, and in which order. It keeps the order of all rows and the
/// filter's verdict on each, so that another scope or state takes only a walk over integers. Many
/// rows are sorted and filtered in other threads, on a copy; changes that arrive meanwhile are
/// merged into the result. A newer request cancels an older one.
///
/// Needs an event loop in its thread.
class Arrangement : public QObject
{
    Q_OBJECT
public:
    explicit Arrangement(QObject *parent = nullptr);
    ~Arrangement() override;

    /// Does not emit changed(): call shown() afterwards.
    void apply(const RowsUpdate &update);
    const Rows &rows() const { return m_rows; }

    void setScope(const Scope &scope);
    const Scope &scope() const { return m_scope; }
    void setFilter(const InstanceFilter &filter);
    void setStateFilter(StateFilter state);
    const InstanceFilter &filter() const { return m_filter; }
    StateFilter stateFilter() const { return m_state; }
    void setOrder(const RowOrder &order);
    const RowOrder &order() const { return m_order; }
    /// While held, rows keep their places even if the values that they are sorted by change;
    /// otherwise they move at most once a second.
    void setHeld(bool held);

    std::vector<int> shown() const;  ///< indexes into rows(), in the order of the table
    StateCounts scopeCounts() const; ///< of all rows in the scope, whatever the filters
    const QList<ServiceCounts> &services() const { return m_services; } ///< of all rows
    /// For each of the services, how many of its instances pass the filters; empty: there are none.
    std::vector<int> matching() const;
    bool isFiltering() const { return m_filtering.running; } ///< shown() is not final yet
    bool isWorking() const { return m_filtering.running || m_sorting.running; }

Q_SIGNALS:
    void changed(); ///< shown() returns something else now

private:
    struct Job
    {
        std::stop_source stop;
        std::vector<int> now; ///< for each row that the job began with: its index now; -1: gone
        bool running = false;
    };
    struct Verdict
    {
        enum class Stage : quint8 {
            Waiting,
            Asked, ///< the running job filters the row
            Given,
        };
        bool passes = false; ///< until the stage is Given: the former filter's verdict
        Stage stage = Stage::Waiting;
    };

    bool isLarge() const;
    bool passes(int i, const ServiceCounts &service) const;
    void move(const RowsUpdate &update);
    void judge(const std::vector<int> &rows);
    void judgeWaiting();
    void place(std::vector<int> added);
    bool sort(bool byUser);
    void sortIfBroken();
    void takeSorted(const std::vector<int> &sorted);
    template <typename Work, typename Done>
    void start(Job &job, Work work, Done done);
    static void cancel(Job &job);

    Rows m_rows; ///< all rows of the registry
    QList<ServiceCounts> m_services;
    Scope m_scope;
    InstanceFilter m_filter;
    StateFilter m_state;
    RowOrder m_order;
    std::vector<int> m_sorted;       ///< indexes of all rows, in their order
    std::vector<Verdict> m_verdicts; ///< one for each row; empty if the filter is
    bool m_held = false;
    bool m_broken = false; ///< whether m_sorted may be out of order
    QTimer m_pause;        ///< runs for a second after sorting, until rows may move again
    Job m_filtering;
    Job m_sorting;
    Workers m_workers{2}; ///< a thread to filter and one to sort
};

} // namespace EtcdRegistry
