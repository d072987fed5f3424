// SPDX-License-Identifier: MIT
#include "model/items/servicemodel.h"

#include "base/plaintext.h"
#include "layout/layouts.h"
#include "model/items/serviceitems.h"
#include "model/rows/servicestate.h"

#include <QHash>

#include <algorithm>
#include <numeric>

namespace EtcdRegistry {

static ServiceBranch *branchAbove(const QModelIndex &index)
{
    return static_cast<ServiceBranch *>(index.internalPointer());
}

ServiceModel::ServiceModel(QObject *parent)
    : MergingModel(parent)
    , m_root(std::make_unique<ServiceBranch>())
{}

ServiceModel::~ServiceModel() = default;

void ServiceModel::setServices(const QList<ServiceCounts> &services,
                               const std::vector<int> &matching, bool held)
{
    m_services = services;
    Items wanted = serviceItems(services, matching, m_paused, m_worstFirst);
    m_held = held && m_ranked;
    m_waiting = 0;
    m_hasNews = false;
    // If every row gets another parent, none has come or gone.
    const bool hasRegistryLevel = wanted.size() > 1 && wanted[1].kind == Kind::Registry;
    Items &items = m_root->items;
    if (wanted.size() > 1 && items.size() > 1
        && (hasRegistryLevel != m_hasRegistryLevel
            || (!hasRegistryLevel && wanted[1].registry != items[1].registry))) {
        beginRemoveRows({}, 0, int(items.size()) - 1);
        items.clear();
        endRemoveRows();
    }
    if (wanted.size() > 1)
        m_hasRegistryLevel = hasRegistryLevel;
    // A registry's label changes when a namesake comes or goes, as in the other API, but its row
    // has not gone.
    for (int row = 0; hasRegistryLevel && row < std::ssize(items); ++row) {
        const auto same = std::ranges::find_if(wanted, [&](const ServiceItem &each) {
            return each.kind == items[row].kind && each.registry == items[row].registry;
        });
        if (same != wanted.end() && std::exchange(items[row].name, same->name) != same->name)
            Q_EMIT dataChanged(index(row, 0), index(row, 0));
    }
    reorder(items, {});
    merge(*m_root, std::move(wanted), {});
    m_ranked = m_worstFirst;
}

void ServiceModel::merge(ServiceBranch &branch, Items wanted, const QModelIndex &parent)
{
    rank(branch.items, wanted, parent);
    ease(branch.items, wanted);
    for (const ServiceItem &item : wanted) {
        if (item.branch)
            item.branch->parent = &branch;
    }
    const auto update = [&](int row, ServiceItem with) {
        ServiceItem &item = branch.items[row];
        if (item.branch)
            merge(*item.branch, with.branch ? std::move(with.branch->items) : Items(),
                  index(row, 0, parent));
        const bool differs = item.counts != with.counts || item.matching != with.matching
                             || item.news != with.news || item.sign != with.sign;
        with.branch = std::move(item.branch);
        item = std::move(with);
        return differs;
    };
    mergeSorted(branch.items, std::move(wanted), std::mem_fn(&ServiceItem::isBefore), update,
                steps(parent));
}

/// Adds to the wanted items those that have vanished but stay, and takes away those that have to
/// wait. Both must be sorted.
void ServiceModel::ease(const Items &items, Items &wanted)
{
    const auto isOld = [](const ServiceItem &each) { return each.news == News::None; };
    if (items.empty() || (m_linger.count() <= 0 && !m_steady)
        || (std::ranges::equal(items, wanted, &ServiceItem::isSameAs)
            && std::ranges::all_of(items, isOld)))
        return;
    const auto now = std::chrono::steady_clock::now();
    Items eased;
    eased.reserve(std::max(items.size(), wanted.size()));
    const auto add = [&](ServiceItem item, News news, decltype(now) since) {
        item.news = news;
        item.since = since;
        m_hasNews = m_hasNews || news != News::None;
        eased.push_back(std::move(item));
    };
    auto next = wanted.begin();
    const auto come = [&] {
        if (m_steady)
            m_waiting += next->serviceCount();
        else
            add(std::move(*next), News::Come, now);
        ++next;
    };
    for (const ServiceItem &item : items) {
        while (next != wanted.end() && !item.isSameAs(*next) && next->isBefore(item))
            come();
        const bool isRecent = now - item.since < m_linger;
        if (next != wanted.end() && item.isSameAs(*next)) {
            add(std::move(*next++), item.news == News::Come && isRecent ? News::Come : News::None,
                item.since);
        } else if (item.news != News::Gone || isRecent || m_steady) {
            add({.kind = item.kind,
                 .name = item.name,
                 .registry = item.registry,
                 .matching = std::min(item.matching, 0),
                 .sign = InstanceState::Unchecked,
                 .rank = item.rank},
                News::Gone, item.news == News::Gone ? item.since : now);
        }
    }
    while (next != wanted.end())
        come();
    wanted = std::move(eased);
}

/// Gives present and wanted items the same ranks, and sorts both, so that they can be merged.
void ServiceModel::rank(Items &items, Items &wanted, const QModelIndex &parent)
{
    if (!m_worstFirst && !m_ranked)
        return;
    QHash<std::pair<int, QString>, ServiceItem *> known;
    for (ServiceItem &item : items) {
        known.insert({int(item.kind), item.name}, &item);
        if (!m_worstFirst) // also of items that are about to go
            item.rank = {};
    }
    for (ServiceItem &item : wanted) {
        ServiceItem *const before = known.value({int(item.kind), item.name});
        if (before && m_held && m_worstFirst)
            item.rank = before->rank;
        else if (before)
            before->rank = item.rank;
    }
    std::ranges::sort(wanted, &ServiceItem::isBefore);
    reorder(items, parent);
}

void ServiceModel::reorder(Items &items, const QModelIndex &parent)
{
    if (std::ranges::is_sorted(items, &ServiceItem::isBefore))
        return;
    Q_EMIT layoutAboutToBeChanged({parent}, VerticalSortHint);
    std::vector<int> order(items.size());
    std::iota(order.begin(), order.end(), 0);
    std::ranges::sort(order, [&](int a, int b) { return items[a].isBefore(items[b]); });
    std::vector<int> places(items.size());
    Items sorted;
    for (int i : order) {
        places[i] = int(sorted.size());
        sorted.push_back(std::move(items[i]));
    }
    QModelIndexList from, to;
    const void *const siblings = index(0, 0, parent).constInternalPointer();
    const QModelIndexList all = persistentIndexList();
    for (const QModelIndex &each : all) {
        if (each.constInternalPointer() == siblings && each.row() < int(items.size())) {
            from.append(each);
            to.append(createIndex(places[each.row()], each.column(), siblings));
        }
    }
    items = std::move(sorted);
    changePersistentIndexList(from, to);
    Q_EMIT layoutChanged({parent}, VerticalSortHint);
}

void ServiceModel::setLabels(const QStringList &labels)
{
    if (m_labels == labels)
        return;
    const int first = int(m_root->items.size());
    if (!m_labels.isEmpty()) {
        beginRemoveRows({}, first, first + int(m_labels.size()) - 1);
        m_labels.clear();
        endRemoveRows();
    }
    if (!labels.isEmpty()) {
        beginInsertRows({}, first, first + int(labels.size()) - 1);
        m_labels = labels;
        endInsertRows();
    }
}

const ServiceItem *ServiceModel::itemAt(const QModelIndex &index) const
{
    return index.isValid() && index.row() < std::ssize(branchAbove(index)->items)
               ? &branchAbove(index)->items[index.row()]
               : nullptr;
}

Qt::ItemFlags ServiceModel::flags(const QModelIndex &index) const
{
    if (!index.isValid())
        return {};
    const ServiceItem *item = itemAt(index);
    return Qt::ItemIsEnabled | (item ? Qt::ItemIsSelectable : Qt::NoItemFlags)
           | (item && item->branch ? Qt::NoItemFlags : Qt::ItemNeverHasChildren);
}

Scope ServiceModel::scopeOf(const QModelIndex &index) const
{
    const ServiceItem *item = itemAt(index);
    if (!item || item->kind == Kind::All)
        return {};
    return item->branch ? Scope{item->branch->nameSpace, {}, item->registry}
                        : Scope{branchAbove(index)->nameSpace, item->name, item->registry};
}

QModelIndex ServiceModel::find(const Scope &scope) const
{
    const Items &top = m_root->items;
    if (!top.empty() && !scope.nameSpace)
        return index(0, 0);
    if (top.size() < 2)
        return {};
    if (scope.isRegistry() && !m_hasRegistryLevel && top[1].registry == scope.registry)
        return index(0, 0);
    const ServiceItem *parent = itemAt(find(scope.parent()));
    if (!parent)
        return {};
    ServiceBranch *branch = parent->branch ? parent->branch.get() : m_root.get();
    const auto found = std::ranges::find_if(branch->items, [&](const ServiceItem &item) {
        if (item.registry != scope.registry)
            return false;
        return scope.service.isNull() ? item.branch && item.branch->nameSpace == *scope.nameSpace
                                      : item.kind == Kind::Service && item.name == scope.service;
    });
    return found == branch->items.end()
               ? QModelIndex()
               : createIndex(int(found - branch->items.begin()), 0, branch);
}

QModelIndex ServiceModel::index(int row, int column, const QModelIndex &parent) const
{
    if (row < 0 || column != 0 || row >= rowCount(parent))
        return {};
    return createIndex(row, 0, parent.isValid() ? itemAt(parent)->branch.get() : m_root.get());
}

QModelIndex ServiceModel::parent(const QModelIndex &child) const
{
    const ServiceBranch *branch = branchAbove(child);
    if (!branch || !branch->parent)
        return {};
    const Items &siblings = branch->parent->items;
    const auto isIt = [branch](const ServiceItem &each) { return each.branch.get() == branch; };
    if (branch->row >= std::ssize(siblings) || !isIt(siblings[branch->row]))
        branch->row = int(std::ranges::find_if(siblings, isIt) - siblings.begin());
    return createIndex(branch->row, 0, branch->parent);
}

int ServiceModel::rowCount(const QModelIndex &parent) const
{
    if (!parent.isValid())
        return int(m_root->items.size()) + int(m_labels.size());
    const ServiceItem *item = itemAt(parent);
    return item && item->branch ? int(item->branch->items.size()) : 0;
}

int ServiceModel::columnCount(const QModelIndex &) const
{
    return 1;
}

QString ServiceModel::textOf(const QModelIndex &index) const
{
    const ServiceItem &item = *itemAt(index);
    if (item.kind == Kind::All)
        return tr("All services");
    const bool hasNamesake =
        item.kind == Kind::NameSpace
        && findService(m_services, {item.registry, branchAbove(index)->nameSpace, item.name});
    return hasNamesake ? QString(plainLine(item.name) + u'/') : plainLine(item.name);
}

QVariant ServiceModel::data(const QModelIndex &index, int role) const
{
    if (!index.isValid())
        return {};
    const ServiceItem *item = itemAt(index);
    if (!item) {
        const QString label = plainLine(m_labels.value(index.row() - std::ssize(m_root->items)));
        return role == Qt::DisplayRole || role == Qt::ToolTipRole ? label : QVariant();
    }
    switch (role) {
    case Qt::DisplayRole:
        return textOf(index);
    case Qt::AccessibleTextRole: {
        if (item->news == News::Gone)
            return tr("%1: removed").arg(textOf(index));
        const StateCounts &counts = item->counts;
        const ServiceCounts *shortage =
            item->kind == Kind::Service
                    && counts.downServices + counts.shortServices + counts.questions > 0
                ? findService(m_services, scopeOf(index).serviceId())
                : nullptr;
        return tr("%1: %2").arg(textOf(index),
                                shortage ? serviceSummary(*shortage) : countsText(counts));
    }
    case Qt::ToolTipRole:
        return plainTip(data(index, Qt::AccessibleTextRole).toString());
    case KindRole:
        return QVariant::fromValue(item->kind);
    case CountsRole:
        return QVariant::fromValue(item->counts);
    case MatchingRole:
        return item->matching < 0 ? QVariant() : item->matching;
    case NewsRole:
        return QVariant::fromValue(item->news);
    case SignRole:
        return QVariant::fromValue(item->sign);
    case TagRole:
        return item->kind == Kind::Registry && isInferred(item->registry) ? tr("inferred")
                                                                          : QString();
    default:
        return {};
    }
}

} // namespace EtcdRegistry
