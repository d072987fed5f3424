// SPDX-License-Identifier: MIT
#include "model/items/instancemodel.h"

#include "base/plaintext.h"
#include "layout/semantics.h"
#include "model/base/durationtext.h"
#include "model/rows/countdown.h"

#include <QHash>

#include <algorithm>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;
using std::chrono::duration_cast;
using std::chrono::milliseconds;

namespace {

/// Each range of rows that is inserted or removed costs a view time; with more ranges than this it
/// is cheaper to gather the rows at the end first.
constexpr int maxRanges = 32;

constexpr size_t mostLeftBehind = 100; ///< as many rows as are in sight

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
    if (m_steady)
        keepGone(update.newIndexes);
    removeIf([&](int i) { return i >= 0 && update.newIndexes[i] < 0; });
    for (int &i : m_order)
        i = i < 0 ? i : update.newIndexes[i];
    m_sorter.apply(update);
    if (!m_gone.empty())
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
        if (std::exchange(m_scope, scope) != scope)
            arrange();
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

void InstanceModel::keepGone(const std::vector<int> &newIndexes)
{
    for (size_t row = 0; row < m_order.size() && m_gone.size() < mostLeftBehind; ++row) {
        int &i = m_order[row];
        if (i < 0 || newIndexes[i] >= 0)
            continue;
        m_gone.push_back(m_sorter.rows()[i]);
        i = -int(m_gone.size());
        Q_EMIT dataChanged(index(int(row), 0), index(int(row), columnCount() - 1));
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
    removeIf([](int i) { return i < 0; });
    m_gone.clear();
    m_isArranged = true;
}

/// A place for each value in m_order, from 0 on.
size_t InstanceModel::slotOf(int i) const
{
    return i >= 0 ? size_t(i) : m_sorter.rows().size() + size_t(-1 - i);
}

const Row &InstanceModel::row(int row) const
{
    const int i = m_order[row];
    return i >= 0 ? m_sorter.rows()[i] : m_gone[-1 - i];
}

/// Inserts, removes and moves rows until the model shows sourceIndexes().
void InstanceModel::arrange()
{
    std::vector<int> order = sourceIndexes();
    for (size_t row = 0; row < m_order.size() && !m_gone.empty(); ++row) {
        if (m_order[row] < 0)
            order.insert(order.begin() + qptrdiff(std::min(row, order.size())), m_order[row]);
    }
    std::vector<char> stays(m_sorter.rows().size() + m_gone.size());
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
    std::vector<char> isThere(m_sorter.rows().size() + m_gone.size());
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
    std::vector<int> places(m_sorter.rows().size() + m_gone.size());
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
                       .field = m_fields.value(column - FixedColumns)});
}

int InstanceModel::find(const InstanceId &id) const
{
    const auto found = std::ranges::find_if(m_order, [&](int i) {
        return i >= 0 && keyView(*m_sorter.rows()[i].instance) == id.key
               && m_sorter.rows()[i].instance->registry == id.registry;
    });
    return found == m_order.end() ? -1 : int(found - m_order.begin());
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
    if (order.column >= FixedColumns && !fields.contains(order.field))
        setOrder(Service, Qt::AscendingOrder);
    for (int i = int(m_fields.size()) - 1; i >= 0; --i) {
        if (fields.contains(m_fields[i]))
            continue;
        beginRemoveColumns({}, FixedColumns + i, FixedColumns + i);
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
    if (const auto at = m_fields.indexOf(order.field); order.column >= FixedColumns && at >= 0)
        setOrder(FixedColumns + int(at), order.order); // the column may have moved
}

int InstanceModel::rowCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : int(m_order.size());
}

int InstanceModel::columnCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : registryColumn() + 1;
}

QVariant InstanceModel::data(const QModelIndex &index, int role) const
{
    if (!checkIndex(index, CheckIndexOption::IndexIsValid))
        return {};
    const Row &row = this->row(index.row());
    const bool isGone = this->isGone(index.row());
    switch (role) {
    case Qt::DisplayRole:
        return isGone && index.column() == LivesOn ? tr("gone")
                                                   : plainLine(text(row, index.column()));
    case Qt::TextAlignmentRole:
        return headerData(index.column(), Qt::Horizontal, role);
    case Qt::ToolTipRole:
        if (index.column() == Url)
            return plainTip(endpointsOf(*row.instance).join(u'\n'));
        if (index.column() != State && index.column() != LivesOn)
            return meaningOf(index.column());
        if (isGone)
            return tr("Left or expired. The row is removed when the pointer leaves the table.");
        if (row.instance->isDrained) // its sentence quotes the document
            return plainTip(stateSentence(row, m_now, m_silentSince));
        return row.ours
                   ? tr("%1 Registered by this app.").arg(stateSentence(row, m_now, m_silentSince))
                   : stateSentence(row, m_now, m_silentSince);
    case Qt::AccessibleDescriptionRole:
        return isGone ? tr("%1, %2, gone")
                            .arg(plainLine(row.instance->service), plainLine(row.instance->host()))
                      : spokenRow(row, m_now, m_silentSince);
    case EndpointsRole:
        return int(endpointsOf(*row.instance).size());
    case KeyRole:
        return row.instance->key();
    case StateRole:
        return int(row.state);
    case UnreachableRole:
        return row.reach == Reach::Unreachable;
    case OursRole:
        return row.ours;
    case GoneRole:
        return isGone;
    case LifeRole:
        return isGone || !hasCountdown(row, m_now) ? QVariant() : life(*row.instance);
    case FreshnessRole:
        return freshness(row);
    default:
        return {};
    }
}

QString InstanceModel::text(const Row &row, int column) const
{
    const PackedInstance &instance = *row.instance;
    const bool isUrgent = row.state == InstanceState::Late || row.state == InstanceState::Expiring
                          || row.state == InstanceState::Paused;
    const auto timeText = isUrgent ? &durationText : &wholeDurationText;
    const auto since = [this](Clock::time_point then) {
        return wholeDurationText(duration_cast<milliseconds>(m_now - then));
    };
    switch (column) {
    case State:
        return stateName(row.state);
    case Service:
        return instance.service;
    case Host:
        return instance.hostname();
    case Port:
        return instance.port();
    case Url:
        return instance.url().isEmpty() ? instance.host() : instance.url();
    case UpFor:
        if (row.state == InstanceState::Down || row.firstSeen == BootClock::time_point())
            return {};
        return row.older ? tr("> %1").arg(since(row.firstSeen)) : since(row.firstSeen);
    case LivesOn:
        if (row.state == InstanceState::Down)
            return tr("gone");
        if (!instance.hasTtl)
            return tr("never");
        return hasCountdown(row, m_now) && !m_silentSince
                   ? timeText(duration_cast<milliseconds>(*instance.expires - m_now))
                   : QString();
    case LastBeat: {
        const auto beat = lastBeat(instance);
        return beat && hasCountdown(row, m_now) && !m_silentSince ? since(*beat) : QString();
    }
    case Store:
        return instance.api == Api::V2 ? u"v2"_s : u"v3"_s;
    default:
        if (column == registryColumn())
            return m_titles.location(instance.registry, instance.nameSpace);
        return maskField(m_fields[column - FixedColumns],
                         columnText(row, m_fields[column - FixedColumns]));
    }
}

QVariant InstanceModel::life(const PackedInstance &instance) const
{
    if (m_silentSince || !instance.expires || !instance.ttl || instance.ttl->count() <= 0)
        return {};
    const auto left = duration_cast<milliseconds>(*instance.expires - m_now);
    return std::clamp(double(left.count()) / double(instance.ttl->count()), 0.0, 1.0);
}

double InstanceModel::freshness(const Row &row) const
{
    const double age = double(duration_cast<milliseconds>(m_now - row.changed).count());
    return std::clamp(1 - age / 500, 0.0, 1.0);
}

QStringList InstanceModel::fixedTitles()
{
    return {QString(),      tr("Service"),    tr("Host"),           tr("Port"), tr("Address"),
            tr("Seen for"), tr("Expires in"), tr("Last heartbeat"), tr("API")};
}

QString InstanceModel::meaningOf(int column)
{
    switch (column) {
    case UpFor:
        return tr("Time since this app first saw the instance. > means it was registered before "
                  "this app connected.");
    case LivesOn:
        return tr("Time until the instance expires, unless a heartbeat renews it.");
    case LastBeat:
        return tr("Time since the last heartbeat.");
    case Store:
        return tr("The etcd API used for the key. v2 and v3 have separate keyspaces.");
    default:
        return {};
    }
}

QVariant InstanceModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal)
        return {};
    if (role == Qt::TextAlignmentRole) {
        const bool number = section == Port || section == UpFor || section == LastBeat;
        return int(Qt::AlignVCenter | (number ? Qt::AlignRight : Qt::AlignLeft));
    }
    const QString field = m_fields.value(section - FixedColumns);
    if (role == Qt::ToolTipRole)
        return field.isEmpty() ? meaningOf(section) : plainTip(field);
    if (role != Qt::DisplayRole)
        return {};
    if (section == registryColumn())
        return m_titles.registries().size() > 1 ? tr("Registry") : tr("Namespace");
    const QStringList titles = fixedTitles();
    if (field.isEmpty())
        return titles.value(section);
    // "Zone" for metadata.zone, unless another column would read the same
    const auto lastName = [](const QString &path) { return path.section(u'.', -1).toLower(); };
    const QString name = field.section(u'.', -1);
    const QString word = name.left(1).toUpper() + name.mid(1);
    const bool isClear = !name.isEmpty() && name.front().isLetter() && !titles.contains(word)
                         && std::ranges::count(m_fields, lastName(field), lastName) == 1;
    return plainLine(isClear ? word : field);
}

} // namespace EtcdRegistry
