// SPDX-License-Identifier: MIT
#pragma once

#include "model/base/mergesorted.h"
#include "model/rows/arrangement.h"
#include "model/rows/registrytitles.h"

#include <QAbstractItemModel>

#include <chrono>
#include <memory>
#include <vector>

namespace EtcdRegistry {

/// A tree of namespaces and their services, with the number of their instances in each state. Above
/// them is an item for all services. The others are sorted by name, with services without a
/// namespace last; or worst first, by the worst state of an instance and then by the number of
/// instances in trouble. The model never resets, and moves items without removing them, so that
/// they stay selected and expanded. Services that vanish can stay for a while, without instances.
class ServiceModel : public MergingModel<QAbstractItemModel>
{
    Q_OBJECT
public:
    enum Role {
        /// "shop/eu"; empty: services without a namespace; invalid: all services
        NameSpaceRole = Qt::UserRole + 1,
        ServiceRole,  ///< null string for a namespace
        CountsRole,   ///< StateCounts
        MatchingRole, ///< int: the instances that pass the filters; invalid: there is no filter
        NewsRole,     ///< News
    };
    /// What has become of a service or a namespace lately.
    enum class News { None, Come, Gone };

    explicit ServiceModel(QObject *parent = nullptr);
    ~ServiceModel() override;

    /// `matching`: see Arrangement::matching(). While held, services that are there already keep
    /// their places, whatever their states.
    void setServices(const QList<ServiceCounts> &services, const std::vector<int> &matching = {},
                     bool held = false);

    // These take effect with the next setServices().
    void setWorstFirst(bool worstFirst) { m_worstFirst = worstFirst; }
    /// How long services that vanish stay, and those that come are new; zero at first.
    void setLinger(std::chrono::milliseconds linger) { m_linger = linger; }
    /// While the rows are steady, none goes, and new services wait.
    void setSteady(bool steady) { m_steady = steady; }

    int waiting() const { return m_waiting; }  ///< the number of new services that wait
    bool hasNews() const { return m_hasNews; } ///< setServices() is to be called when they are old

    /// Rows at the end that are no services: what else is in the store. They can't be selected, and
    /// have no role but their text's.
    void setLabels(const QStringList &labels);
    const QStringList &labels() const { return m_labels; }

    /// The index of a service, or of a namespace where `service` is null; invalid: there is none.
    QModelIndex find(const QString &nameSpace, const QString &service = {},
                     RegistryId registry = {}) const;
    Scope scopeOf(const QModelIndex &index) const; ///< all services for an invalid index
    /// Whether all services are in one native registry without a namespace. That group then stands
    /// for all services, and views hide the first row.
    bool isFlat() const { return m_isFlat; }

    QModelIndex index(int row, int column, const QModelIndex &parent = {}) const override;
    QModelIndex parent(const QModelIndex &child) const override;
    int rowCount(const QModelIndex &parent = {}) const override;
    int columnCount(const QModelIndex &parent = {}) const override;
    QVariant data(const QModelIndex &index, int role) const override;
    Qt::ItemFlags flags(const QModelIndex &index) const override;

private:
    struct Item;
    struct Service;
    struct NameSpace;
    using NameSpaces = std::vector<std::unique_ptr<NameSpace>>;

    void mergeServices(int row, std::vector<Service> wanted);
    template <typename Items>
    void ease(const Items &items, Items &wanted);
    template <typename Items>
    void rank(Items &items, Items &wanted, const QModelIndex &parent);
    template <typename Items>
    void reorder(Items &items, const QModelIndex &parent);

    bool isLabel(const QModelIndex &index) const;

    NameSpaces m_nameSpaces;
    QList<ServiceCounts> m_services;
    RegistryTitles m_titles;
    QStringList m_labels;
    bool m_worstFirst = false;
    bool m_ranked = false; ///< whether the items are sorted worst first now
    bool m_held = false;
    bool m_isFlat = false;
    std::chrono::milliseconds m_linger{};
    bool m_steady = false;
    int m_waiting = 0;
    bool m_hasNews = false;
};

} // namespace EtcdRegistry
