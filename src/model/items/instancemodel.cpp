// SPDX-License-Identifier: MIT
#include "model/items/instancemodel.h"

#include <QHash>

#include <algorithm>

namespace EtcdRegistry {

namespace {

/// Each range of rows that is inserted or removed costs a view time; with more ranges than this it
/// is cheaper to gather the rows at the end first.
constexpr int maxRanges = 32;

constexpr size_t mostLeftBehind = 100; ///< as many rows as are in sight
constexpr int firstExpired = -1 - int(mostLeftBehind);

constexpr bool isExpiredIndex(int i)
{
    return i <= firstExpired;
}

constexpr bool isGoneIndex(int i)
{
    return i < 0 && !isExpiredIndex(i);
}

/// The number of runs of neighbours for which the predicate is true.
template <typename Predicate>
int countRuns(const std::vector<int> &order, Predicate is)
{
    int runs = 0;
    bool before = false;
    for (int i : order) {
        const bool now = is(i);
        runs += now && !before;
        before = now;
    }
    return runs;
}

} // namespace

InstanceModel::InstanceModel(FilteredRows &source)
    : m_source(source)
    , m_changes(source.changes())
    , m_sorter(source.rows())
    , m_titles(source.services())
    , m_order(sourceIndexes())
{
    connect(&source, &FilteredRows::updated, this, &InstanceModel::apply);
    connect(&source, &FilteredRows::filterChanged, this, [this] {
        dropGone();
        m_isArranged = true; // views show that a filter is running
    });
    connect(&source, &FilteredRows::matchesChanged, this, &InstanceModel::arrange);
    connect(&m_sorter, &RowSorter::changed, this, [this] { m_changes.run([this] { arrange(); }); });
    connect(&m_changes, &ChangeQueue::finished, this, [this] {
        if (std::exchange(m_isArranged, false))
            Q_EMIT arranged();
    });
}

void InstanceModel::apply(const RowsUpdate &update)
{
    m_titles = RegistryTitles(update.services);
    if (update.movesRows())
        keepGone(update);
    removeIf([&](int i) { return i >= 0 && update.newIndexes[i] < 0; });
    for (int &i : m_order)
        i = i < 0 ? i : update.newIndexes[i];
    m_sorter.apply(update);
    if (update.movesRows() || !update.changed.empty())
        m_twinMarks.clear();
    if (!m_gone.empty() || !m_expired.empty())
        takeBack(update.added);
    arrange();
    tellChanged(update.changed);
}

std::vector<int> InstanceModel::sourceIndexes() const
{
    const std::vector<char> matches = m_source.matches(m_scope);
    std::vector<int> indexes;
    indexes.reserve(size_t(scopeCounts().rows()));
    for (const int i : m_sorter.sorted()) {
        if (matches[i])
            indexes.push_back(i);
    }
    return indexes;
}

void InstanceModel::setScope(const Scope &scope)
{
    m_changes.request([this, scope] {
        dropGone();
        if (std::exchange(m_scope, scope) == scope)
            return;
        const int before = rowCount();
        arrange();
        if (rowCount() == before && before > 0) // they may be the same rows, with other places
            Q_EMIT dataChanged(index(0, Service), index(rowCount() - 1, Url));
    });
}

void InstanceModel::setHeld(bool isHeld)
{
    m_changes.request([this, isHeld] { m_sorter.setHeld(isHeld); });
}

void InstanceModel::setSteady(bool steady)
{
    m_changes.request([this, steady] {
        m_steady = steady;
        if (!steady)
            dropGone();
    });
}

void InstanceModel::keepGone(const RowsUpdate &update)
{
    // The instances of a registry that is hidden or listed again have not gone.
    const auto hasGone = [&](const PackedInstance &instance) {
        return m_titles.registries().contains(instance.registry)
               || std::ranges::any_of(
                   update.pasts.value(ServiceId::of(instance)).departures,
                   [&](const Lifetime &each) { return isSameRow(*each.instance, instance); });
    };
    for (size_t row = 0; row < m_order.size(); ++row) {
        int &i = m_order[row];
        if (i < 0 || update.newIndexes[i] >= 0)
            continue;
        if (const Row &last = m_sorter.rows()[i]; last.state == InstanceState::Paused) {
            i = firstExpired - int(m_expired.size()); // showExpired() checks it
            m_expired.push_back(last);
        } else if (m_steady && m_gone.size() < mostLeftBehind && hasGone(*last.instance)) {
            m_gone.push_back(last);
            i = -int(m_gone.size());
        } else {
            continue;
        }
        Q_EMIT dataChanged(index(int(row), 0), index(int(row), columnCount() - 1));
    }
}

/// Removes the expired rows that are no longer wanted, and appends new ones to `order`.
void InstanceModel::showExpired(std::vector<int> &order)
{
    const Rows wanted = m_source.expiredRows(m_scope);
    m_expiredCount = int(wanted.size());
    if (wanted.isEmpty() && m_expired.empty())
        return;
    QSet<InstanceId> missing;
    for (const Row &each : wanted)
        missing.insert(each.instance->id());
    const auto idAt = [this](int i) { return m_expired[firstExpired - i].instance->id(); };
    removeIf([&](int i) { return isExpiredIndex(i) && !missing.contains(idAt(i)); });
    for (const int i : m_order) {
        if (isExpiredIndex(i))
            missing.remove(idAt(i));
    }
    if (missing.size() == wanted.size())
        m_expired.clear();
    for (const Row &each : wanted) {
        if (missing.contains(each.instance->id())) {
            order.push_back(firstExpired - int(m_expired.size()));
            m_expired.push_back(each);
        }
    }
}

/// Who has come back has the row that was left behind.
void InstanceModel::takeBack(const std::vector<int> &added)
{
    QHash<InstanceId, int> left; // the rows
    for (size_t row = 0; row < m_order.size(); ++row) {
        if (m_order[row] < 0)
            left.insert(this->row(int(row)).instance->id(), int(row));
    }
    for (const int i : added) {
        const auto found = left.constFind(m_sorter.rows()[i].instance->id());
        if (found == left.cend())
            continue;
        m_order[*found] = i;
        Q_EMIT dataChanged(index(*found, 0), index(*found, columnCount() - 1));
    }
}

void InstanceModel::dropGone()
{
    if (m_gone.empty())
        return;
    removeIf(isGoneIndex);
    m_gone.clear();
    m_isArranged = true;
}

/// A place for each value in m_order, from 0 on.
size_t InstanceModel::slotOf(int i) const
{
    return i >= 0 ? size_t(i) : m_sorter.rows().size() + size_t(-1 - i);
}

size_t InstanceModel::slotCount() const
{
    return m_sorter.rows().size() + mostLeftBehind + m_expired.size();
}

bool InstanceModel::isGone(int row) const
{
    return isGoneIndex(m_order[row]);
}

bool InstanceModel::isExpired(int row) const
{
    return isExpiredIndex(m_order[row]);
}

const Row &InstanceModel::row(int row) const
{
    const int i = m_order[row];
    if (isExpiredIndex(i))
        return m_expired[firstExpired - i];
    return i >= 0 ? m_sorter.rows()[i] : m_gone[-1 - i];
}

/// Inserts, removes and moves rows until the model shows sourceIndexes().
void InstanceModel::arrange()
{
    std::vector<int> order = sourceIndexes();
    m_scheme.reset();
    showExpired(order);
    for (size_t row = 0; row < m_order.size() && !(m_gone.empty() && m_expired.empty()); ++row) {
        if (m_order[row] < 0)
            order.insert(order.begin() + qptrdiff(std::min(row, order.size())), m_order[row]);
    }
    std::vector<char> stays(slotCount());
    for (int i : order)
        stays[slotOf(i)] = true;
    removeIf([&](int i) { return !stays[slotOf(i)]; });
    insertFrom(order);
    m_isArranged = true;
}

template <typename Predicate>
void InstanceModel::removeIf(Predicate goes)
{
    if (countRuns(m_order, goes) > maxRanges) {
        std::vector<int> order = m_order;
        std::stable_partition(order.begin(), order.end(), [&](int i) { return !goes(i); });
        reorder(std::move(order));
    }
    for (auto end = m_order.end();;) {
        const auto last = std::find_if(std::make_reverse_iterator(end), m_order.rend(), goes);
        if (last == m_order.rend())
            break;
        end = last.base();
        const auto first = std::find_if_not(last, m_order.rend(), goes).base();
        beginRemoveRows({}, int(first - m_order.begin()), int(end - m_order.begin()) - 1);
        end = m_order.erase(first, end);
        endRemoveRows();
    }
}

/// Takes over this order, which has all rows that are shown already and perhaps others.
void InstanceModel::insertFrom(const std::vector<int> &order)
{
    std::vector<char> isThere(slotCount());
    for (int i : m_order)
        isThere[slotOf(i)] = true;
    const auto isNew = [&](int i) { return !isThere[slotOf(i)]; };
    const bool gather = !m_order.empty() && countRuns(order, isNew) > maxRanges;
    if (gather) {
        const auto from = m_order.size();
        std::vector<int> added;
        std::ranges::copy_if(order, std::back_inserter(added), isNew);
        beginInsertRows({}, int(from), int(from + added.size()) - 1);
        m_order.insert(m_order.end(), added.begin(), added.end());
        endInsertRows();
        reorder(order);
        return;
    }

    std::vector<int> known;
    std::ranges::copy_if(order, std::back_inserter(known), [&](int i) { return !isNew(i); });
    reorder(std::move(known));
    for (auto first = order.begin();;) {
        first = std::find_if(first, order.end(), isNew);
        if (first == order.end())
            break;
        const auto last = std::find_if_not(first, order.end(), isNew);
        const auto row = first - order.begin();
        beginInsertRows({}, int(row), int(last - order.begin()) - 1);
        m_order.insert(m_order.begin() + row, first, last);
        endInsertRows();
        first = last;
    }
}

void InstanceModel::reorder(std::vector<int> order)
{
    if (order == m_order)
        return;
    Q_EMIT layoutAboutToBeChanged({}, VerticalSortHint);
    std::vector<int> places(slotCount());
    for (size_t row = 0; row < order.size(); ++row)
        places[slotOf(order[row])] = int(row);
    const QModelIndexList from = persistentIndexList();
    QModelIndexList to;
    for (const QModelIndex &each : from)
        to.append(index(places[slotOf(m_order[each.row()])], each.column()));
    m_order = std::move(order);
    changePersistentIndexList(from, to);
    Q_EMIT layoutChanged({}, VerticalSortHint);
}

void InstanceModel::tellChanged(const std::vector<int> &rows)
{
    if (rows.empty())
        return;
    std::vector<char> changed(m_sorter.rows().size());
    for (int i : rows)
        changed[i] = true;
    const auto hasChanged = [&](int i) { return i >= 0 && changed[i]; };
    for (auto first = m_order.begin();;) {
        first = std::find_if(first, m_order.end(), hasChanged);
        if (first == m_order.end())
            break;
        const auto last = std::find_if_not(first, m_order.end(), hasChanged);
        Q_EMIT dataChanged(index(int(first - m_order.begin()), 0),
                           index(int(last - m_order.begin()) - 1, columnCount() - 1));
        first = last;
    }
}

void InstanceModel::sort(int column, Qt::SortOrder order)
{
    m_changes.request([this, column, order] { setOrder(column, order); });
}

void InstanceModel::setOrder(int column, Qt::SortOrder order)
{
    m_sorter.setOrder({.column = column < 0 || column == registryColumn() ? int(Service) : column,
                       .order = order,
                       .field = m_fields.value(column - InstanceColumn::count()),
                       .groupsByPlace = false});
}

int InstanceModel::find(const InstanceId &id) const
{
    for (int i = 0; i < rowCount(); ++i) {
        const PackedInstance &instance = *row(i).instance;
        if (keyView(instance) == id.key && instance.registry == id.registry && !isGone(i))
            return i;
    }
    return -1;
}

QModelIndex InstanceModel::index(int row, int column, const QModelIndex &parent) const
{
    const bool isThere = !parent.isValid() && row >= 0 && row < int(m_order.size()) && column >= 0
                         && column <= registryColumn();
    return isThere ? createIndex(row, column) : QModelIndex();
}

bool InstanceModel::hasChildren(const QModelIndex &parent) const
{
    return !parent.isValid() && !m_order.empty();
}

void InstanceModel::setFields(const QStringList &fields)
{
    m_changes.request([this, fields] { replaceFields(fields); });
}

/// Touches only columns that differ: the others keep their widths, and the rows their order.
void InstanceModel::replaceFields(const QStringList &fields)
{
    const RowOrder order = m_sorter.order();
    if (order.column >= InstanceColumn::count() && !fields.contains(order.field))
        setOrder(Service, Qt::AscendingOrder);
    for (int i = int(m_fields.size()) - 1; i >= 0; --i) {
        if (fields.contains(m_fields[i]))
            continue;
        beginRemoveColumns({}, InstanceColumn::count() + i, InstanceColumn::count() + i);
        m_fields.removeAt(i);
        endRemoveColumns();
    }
    for (const QString &field : fields) {
        if (m_fields.contains(field))
            continue;
        beginInsertColumns({}, registryColumn(), registryColumn());
        m_fields.append(field);
        endInsertColumns();
    }
    if (const auto at = m_fields.indexOf(order.field);
        order.column >= InstanceColumn::count() && at >= 0)
        setOrder(InstanceColumn::count() + int(at), order.order); // the column may have moved
}

int InstanceModel::rowCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : int(m_order.size());
}

int InstanceModel::columnCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : registryColumn() + 1;
}

} // namespace EtcdRegistry
