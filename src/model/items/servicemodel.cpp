// SPDX-License-Identifier: MIT
#include "model/items/servicemodel.h"

#include "base/plaintext.h"
#include "model/base/naturalorder.h"
#include "model/rows/servicestate.h"

#include <QHash>

#include <algorithm>
#include <limits>
#include <numeric>

namespace EtcdRegistry {

using Clock = std::chrono::steady_clock;

struct ServiceModel::Item
{
    QString name;
    StateCounts counts;
    int matching = -1; ///< instances that pass the filters; -1: there is no filter
    Trouble rank;      ///< sorts before the name; 0, 0 unless the worst come first
    News news = News::None;
    Clock::time_point since{}; ///< of the news
    RegistryId registry{};     ///< of a namespace

    void add(const Item &part)
    {
        counts += part.counts;
        matching = part.matching < 0 ? -1 : std::max(matching, 0) + part.matching;
    }
    /// Takes over the numbers of the same item; returns whether they differ.
    bool update(const Item &with)
    {
        const bool differs =
            counts != with.counts || matching != with.matching || news != with.news;
        counts = with.counts;
        matching = with.matching;
        news = with.news;
        since = with.since;
        return differs;
    }
};

struct ServiceModel::Service : Item
{
};

struct ServiceModel::NameSpace : Item
{
    std::vector<Service> services;
    mutable int row = 0; ///< where parent() found this namespace last
};

namespace {

/// That of the item for all services, which is always the first.
constexpr Trouble rankOfAll{std::numeric_limits<int>::max(), 0};

template <typename T>
auto &itemOf(T &item)
{
    if constexpr (requires { *item; })
        return *item;
    else
        return item;
}

constexpr auto isSame = [](const auto &a, const auto &b) {
    return itemOf(a).rank == itemOf(b).rank && itemOf(a).registry == itemOf(b).registry
           && itemOf(a).name == itemOf(b).name;
};

constexpr auto less = [](const auto &a, const auto &b) {
    const auto &left = itemOf(a), &right = itemOf(b);
    if (left.rank != right.rank)
        return left.rank > right.rank;
    if (left.registry != right.registry)
        return left.registry < right.registry;
    if (left.name.isEmpty() || right.name.isEmpty())
        return !left.name.isEmpty() && right.name.isEmpty(); // the one without a name comes last
    return compareNames(left.name, right.name) < 0;
};

template <typename Items>
void sortItems(Items &items)
{
    if (!std::ranges::is_sorted(items, less)) // which takes far less than to sort them
        std::ranges::sort(items, less);
}

} // namespace

ServiceModel::ServiceModel(QObject *parent)
    : MergingModel(parent)
{}

ServiceModel::~ServiceModel() = default;

void ServiceModel::setServices(const QList<ServiceCounts> &services,
                               const std::vector<int> &matching, bool held)
{
    m_services = services;
    m_titles = RegistryTitles(services);
    NameSpaces wanted;
    auto all = std::make_unique<NameSpace>(NameSpace{{.rank = rankOfAll}});
    for (qsizetype i = 0; i < services.size(); ++i) {
        const ServiceCounts &each = services[i];
        if (wanted.empty() || wanted.back()->name != each.nameSpace
            || wanted.back()->registry != each.registry)
            wanted.push_back(std::make_unique<NameSpace>(
                NameSpace{{.name = each.nameSpace, .registry = each.registry}}));
        const Service service{{each.service, each.counts, matching.empty() ? -1 : matching[i]}};
        wanted.back()->services.push_back(service);
        wanted.back()->add(service);
        all->add(service);
    }
    for (const auto &nameSpace : wanted) {
        if (m_worstFirst) {
            nameSpace->rank = troubleOf(nameSpace->counts);
            for (Service &service : nameSpace->services)
                service.rank = troubleOf(service.counts);
        }
        sortItems(nameSpace->services);
    }
    sortItems(wanted);
    if (!wanted.empty())
        wanted.insert(wanted.begin(), std::move(all));
    m_held = held && m_ranked;
    m_waiting = 0;
    m_hasNews = false;
    rank(m_nameSpaces, wanted, {});
    ease(m_nameSpaces, wanted);
    const auto update = [this](int row, std::unique_ptr<NameSpace> with) {
        NameSpace &nameSpace = *m_nameSpaces[row];
        mergeServices(row, std::move(with->services));
        return nameSpace.update(*with);
    };
    mergeSorted(m_nameSpaces, std::move(wanted), less, update, steps());
    m_ranked = m_worstFirst;
    const bool isFlat = m_nameSpaces.size() == 2 && m_nameSpaces[1]->name.isEmpty()
                        && isNative(m_nameSpaces[1]->registry);
    if (std::exchange(m_isFlat, isFlat) != isFlat && !m_nameSpaces.empty())
        Q_EMIT dataChanged(index(0, 0), index(int(m_nameSpaces.size()) - 1, 0));
}

void ServiceModel::mergeServices(int row, std::vector<Service> wanted)
{
    std::vector<Service> &services = m_nameSpaces[row]->services;
    rank(services, wanted, index(row, 0));
    ease(services, wanted);
    const auto update = [&services](int row, const Service &with) {
        return services[row].update(with);
    };
    mergeSorted(services, std::move(wanted), less, update, steps(index(row, 0)));
}

/// Adds to the wanted items those that have vanished but stay, and takes away those that have to
/// wait. Both must be sorted.
template <typename Items>
void ServiceModel::ease(const Items &items, Items &wanted)
{
    const auto isOld = [](const auto &each) { return itemOf(each).news == News::None; };
    if (items.empty() || (m_linger <= m_linger.zero() && !m_steady)
        || (std::ranges::equal(items, wanted, isSame) && std::ranges::all_of(items, isOld)))
        return;
    const auto now = Clock::now();
    const auto isRecent = [&](const Item &item) { return now - item.since < m_linger; };
    Items eased;
    eased.reserve(std::max(items.size(), wanted.size()));
    const auto add = [&](auto item, News news, Clock::time_point since) {
        itemOf(item).news = news;
        itemOf(item).since = since;
        m_hasNews = m_hasNews || news != News::None;
        eased.push_back(std::move(item));
    };
    auto next = wanted.begin();
    const auto come = [&] {
        if (!m_steady)
            add(std::move(*next), News::Come, now);
        else if constexpr (requires { itemOf(*next).services; })
            m_waiting += int(itemOf(*next).services.size());
        else
            ++m_waiting;
        ++next;
    };
    for (const auto &each : items) {
        const auto &item = itemOf(each);
        while (next != wanted.end() && !isSame(each, *next) && less(*next, each))
            come();
        if (next != wanted.end() && isSame(each, *next)) {
            const bool isNew = item.news == News::Come && isRecent(item);
            add(std::move(*next++), isNew ? News::Come : News::None, item.since);
        } else if (item.news != News::Gone || isRecent(item) || m_steady) {
            std::decay_t<decltype(item)> gone{
                {.name = item.name, .rank = item.rank, .registry = item.registry}};
            gone.matching = std::min(item.matching, 0);
            const auto since = item.news == News::Gone ? item.since : now;
            if constexpr (requires { *each; })
                add(std::make_unique<NameSpace>(std::move(gone)), News::Gone, since);
            else
                add(std::move(gone), News::Gone, since);
        }
    }
    while (next != wanted.end())
        come();
    wanted = std::move(eased);
}

/// Gives present and wanted items the same ranks, and sorts both, so that they can be merged.
template <typename Items>
void ServiceModel::rank(Items &items, Items &wanted, const QModelIndex &parent)
{
    if (!m_worstFirst && !m_ranked)
        return;
    QHash<std::pair<RegistryId, QString>, Item *> known;
    for (auto &item : items) {
        if (itemOf(item).rank != rankOfAll)
            known.insert({itemOf(item).registry, itemOf(item).name}, &itemOf(item));
    }
    for (auto &each : wanted) {
        Item &item = itemOf(each);
        Item *const before =
            item.rank == rankOfAll ? nullptr : known.value({item.registry, item.name});
        if (before && m_held && m_worstFirst)
            item.rank = before->rank;
        else if (before)
            before->rank = item.rank;
    }
    if (!m_worstFirst) { // also of items that are about to go
        for (Item *item : std::as_const(known))
            item->rank = {};
    }
    std::ranges::sort(wanted, less);
    reorder(items, parent);
}

template <typename Items>
void ServiceModel::reorder(Items &items, const QModelIndex &parent)
{
    if (std::ranges::is_sorted(items, less))
        return;
    Q_EMIT layoutAboutToBeChanged({parent}, VerticalSortHint);
    std::vector<int> order(items.size());
    std::iota(order.begin(), order.end(), 0);
    std::ranges::sort(order, [&](int a, int b) { return less(items[a], items[b]); });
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
    const int first = int(m_nameSpaces.size());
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

bool ServiceModel::isLabel(const QModelIndex &index) const
{
    return index.isValid() && !index.constInternalPointer()
           && index.row() >= int(m_nameSpaces.size());
}

Qt::ItemFlags ServiceModel::flags(const QModelIndex &index) const
{
    return isLabel(index) ? Qt::ItemIsEnabled | Qt::ItemNeverHasChildren
                          : MergingModel::flags(index);
}

Scope ServiceModel::scopeOf(const QModelIndex &index) const
{
    if (!index.data(NameSpaceRole).isValid())
        return {};
    const auto *parent = static_cast<const NameSpace *>(index.constInternalPointer());
    const NameSpace &nameSpace = parent ? *parent : *m_nameSpaces[index.row()];
    return {nameSpace.name, index.data(ServiceRole).toString(), nameSpace.registry};
}

QModelIndex ServiceModel::find(const QString &nameSpace, const QString &service,
                               RegistryId registry) const
{
    const auto found = std::find_if(m_nameSpaces.begin(), m_nameSpaces.end(), [&](const auto &n) {
        return n->name == nameSpace && n->registry == registry && n->rank != rankOfAll;
    });
    if (found == m_nameSpaces.end())
        return {};
    const QModelIndex parent = index(int(found - m_nameSpaces.begin()), 0);
    if (service.isNull())
        return parent;
    const std::vector<Service> &services = (*found)->services;
    const auto child = std::find_if(services.begin(), services.end(),
                                    [&](const Service &s) { return s.name == service; });
    return child == services.end() ? QModelIndex()
                                   : index(int(child - services.begin()), 0, parent);
}

QModelIndex ServiceModel::index(int row, int column, const QModelIndex &parent) const
{
    if (!hasIndex(row, column, parent))
        return {};
    // The internal pointer of a service is its namespace; that of a namespace is null.
    return createIndex(row, column, parent.isValid() ? m_nameSpaces[parent.row()].get() : nullptr);
}

QModelIndex ServiceModel::parent(const QModelIndex &child) const
{
    const auto *nameSpace = static_cast<const NameSpace *>(child.constInternalPointer());
    if (!nameSpace)
        return {};
    const auto isIt = [=](const auto &each) { return each.get() == nameSpace; };
    int &row = nameSpace->row;
    if (row >= int(m_nameSpaces.size()) || !isIt(m_nameSpaces[row]))
        row = int(std::ranges::find_if(m_nameSpaces, isIt) - m_nameSpaces.begin());
    return createIndex(row, 0);
}

int ServiceModel::rowCount(const QModelIndex &parent) const
{
    if (!parent.isValid())
        return int(m_nameSpaces.size()) + int(m_labels.size());
    return parent.internalPointer() || parent.column() > 0 || isLabel(parent)
               ? 0
               : int(m_nameSpaces[parent.row()]->services.size());
}

int ServiceModel::columnCount(const QModelIndex &) const
{
    return 1;
}

QVariant ServiceModel::data(const QModelIndex &index, int role) const
{
    if (!checkIndex(index, CheckIndexOption::IndexIsValid))
        return {};
    if (isLabel(index)) {
        const QString label = plainLine(m_labels[index.row() - int(m_nameSpaces.size())]);
        return role == Qt::DisplayRole || role == Qt::ToolTipRole ? label : QVariant();
    }
    const auto *parent = static_cast<const NameSpace *>(index.constInternalPointer());
    const NameSpace &nameSpace = parent ? *parent : *m_nameSpaces[index.row()];
    const Service *service = parent ? &parent->services[index.row()] : nullptr;
    const Item &item = service ? static_cast<const Item &>(*service) : nameSpace;
    const bool isAll =
        nameSpace.rank == rankOfAll
        || (!service && m_isFlat && nameSpace.name.isEmpty() && isNative(nameSpace.registry));
    const bool isShort =
        service && item.counts.downServices + item.counts.shortServices + item.counts.questions > 0;
    const ServiceCounts *shortage =
        isShort ? findService(m_services, {nameSpace.registry, nameSpace.name, service->name})
                : nullptr;
    switch (role) {
    case Qt::DisplayRole:
        if (service)
            return plainLine(service->name);
        if (isAll)
            return tr("All services");
        return m_titles.group(nameSpace.registry, nameSpace.name);
    case Qt::AccessibleTextRole:
        return item.news == News::Gone ? tr("%1: gone").arg(data(index, Qt::DisplayRole).toString())
                                       : tr("%1: %2").arg(data(index, Qt::DisplayRole).toString(),
                                                          shortage ? serviceSummary(*shortage)
                                                                   : countsText(item.counts));
    case Qt::ToolTipRole:
        return plainTip(data(index, Qt::AccessibleTextRole).toString());
    case NameSpaceRole:
        return isAll ? QVariant() : nameSpace.name;
    case ServiceRole:
        return service ? service->name : QString();
    case CountsRole:
        return QVariant::fromValue(item.counts);
    case MatchingRole:
        return item.matching < 0 ? QVariant() : item.matching;
    case NewsRole:
        return QVariant::fromValue(item.news);
    default:
        return {};
    }
}

} // namespace EtcdRegistry
