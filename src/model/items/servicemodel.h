// SPDX-License-Identifier: MIT
#pragma once

#include "model/base/mergesorted.h"
#include "model/rows/row.h"
#include "model/rows/scope.h"

#include <QAbstractItemModel>

#include <chrono>
#include <memory>
#include <vector>

namespace EtcdRegistry {

struct ServiceBranch;
struct ServiceItem;

/// The items of RegistryModel: a tree of registries, nested namespaces and services, with the
/// number of their instances in each state. The first row stands for all services. A single
/// registry has no row of its own.
///
/// The native registry comes first, and namespaces come before services; or the worst come first.
/// The model never resets, and moves items without removing them, so that they stay selected and
/// expanded. Services that vanish can stay for a while, without instances.
class ServiceModel : public MergingModel<QAbstractItemModel>
{
    Q_OBJECT
public:
    enum Role {
        KindRole = Qt::UserRole + 1, ///< Kind; invalid for a label, like the other roles
        CountsRole,                  ///< StateCounts
        MatchingRole, ///< int: the instances that pass the filters; invalid: there is no filter
        NewsRole,     ///< News
        SignRole,     ///< InstanceState: of a service, or the worst one below the row
        TagRole,      ///< a word that qualifies the name, such as "inferred"
    };
    enum class Kind : quint8 { All, Registry, NameSpace, Service };
    /// What has become of a row lately.
    enum class News : quint8 { None, Come, Gone };

    explicit ServiceModel(QObject *parent = nullptr);
    ~ServiceModel() override;

    int waiting() const { return m_waiting; } ///< the number of new services that wait
    /// Rows at the end that say what else is in the store. They can't be selected.
    const QStringList &labels() const { return m_labels; }

    /// Invalid: it has no row. That of a single registry is the row of all services.
    QModelIndex find(const Scope &scope) const;
    Scope scopeOf(const QModelIndex &index) const; ///< all services for an invalid index
    bool hasRegistryLevel() const { return m_hasRegistryLevel; }

    QModelIndex index(int row, int column, const QModelIndex &parent = {}) const override;
    QModelIndex parent(const QModelIndex &child) const override;
    int rowCount(const QModelIndex &parent = {}) const override;
    int columnCount(const QModelIndex &parent = {}) const override;
    QVariant data(const QModelIndex &index, int role) const override;
    Qt::ItemFlags flags(const QModelIndex &index) const override;

protected:
    /// `matching`: see FilteredRows::matchCounts(); services without a match get no row. While
    /// held, services that are there already keep their places, whatever their states.
    void setServices(const QList<ServiceCounts> &services, const std::vector<int> &matching = {},
                     bool held = false);

    // These take effect with the next setServices().
    void setWorstFirst(bool worstFirst) { m_worstFirst = worstFirst; }
    /// How long services that vanish stay, and those that come are new; zero at first.
    void setLinger(std::chrono::milliseconds linger) { m_linger = linger; }
    /// While the rows are steady, none goes, and new services wait.
    void setSteady(bool steady) { m_steady = steady; }
    /// Services with a paused registration of ours. They keep their rows after it has expired.
    void setPaused(const QList<ServiceId> &services) { m_paused = services; }
    const QList<ServiceId> &paused() const { return m_paused; }

    bool hasNews() const { return m_hasNews; } ///< setServices() is to be called when they are old
    void setLabels(const QStringList &labels);

private:
    using Items = std::vector<ServiceItem>;

    void merge(ServiceBranch &branch, Items wanted, const QModelIndex &parent);
    void ease(const Items &items, Items &wanted);
    void rank(Items &items, Items &wanted, const QModelIndex &parent);
    void reorder(Items &items, const QModelIndex &parent);
    const ServiceItem *itemAt(const QModelIndex &index) const; ///< null for a label
    QString textOf(const QModelIndex &index) const;

    std::unique_ptr<ServiceBranch> m_root;
    QList<ServiceCounts> m_services;
    QList<ServiceId> m_paused;
    QStringList m_labels;
    bool m_worstFirst = false;
    bool m_ranked = false; ///< whether the items are sorted worst first now
    bool m_held = false;
    bool m_hasRegistryLevel = false;
    std::chrono::milliseconds m_linger{};
    bool m_steady = false;
    int m_waiting = 0;
    bool m_hasNews = false;
};

} // namespace EtcdRegistry
