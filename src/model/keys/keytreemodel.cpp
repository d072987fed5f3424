// SPDX-License-Identifier: MIT
#include "model/keys/keytreemodel.h"

#include "cluster/keysurvey.h"
#include "model/base/timetext.h"
#include "model/keys/keytext.h"
#include "model/session/session.h"

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

constexpr qsizetype keyRowsPerLoad = 100; ///< at least

/// The children of an expanded directory.
struct KeyTreeModel::Level
{
    std::vector<std::unique_ptr<Node>> children;
    std::unique_ptr<KeyPager> pager; ///< the context of its requests; null: only the prefix is here
    qsizetype confirmed = 0;         ///< the first children, which this pager has returned
    bool isLoading = false;
    bool isComplete = false;
    bool hasPlaceholder = false;
    std::optional<Error> error;

    qsizetype size() const { return qsizetype(children.size()); }
};

/// An index points to the node of its parent, so that a placeholder needs none.
struct KeyTreeModel::Node
{
    QString key{};
    bool isDirectory = true;
    qint64 count = -1;
    Node *parent = nullptr;
    int row = 0;
    std::unique_ptr<Level> level{};
};

KeyTreeModel::KeyTreeModel(ClusterKeys &keys)
    : m_keys(keys)
    , m_root(std::make_unique<Node>())
{
    m_root->level = std::make_unique<Level>();
    connect(&keys.session().model(), &RegistryModel::treeChanged, this,
            [this] { m_users.reset(); });
}

KeyTreeModel::~KeyTreeModel() = default;

void KeyTreeModel::open(Api api, const QString &prefix)
{
    beginResetModel();
    m_api = api;
    m_users.reset();
    m_root->level = std::make_unique<Level>();
    m_readAt = {};
    m_isRestricted = m_isStale = false;
    if (!prefix.isEmpty()) {
        m_root->level->children.push_back(
            std::make_unique<Node>(Node{.key = prefix, .parent = m_root.get()}));
    }
    endResetModel();
    if (prefix.isEmpty())
        restart(*m_root);
}

void KeyTreeModel::refresh()
{
    m_readAt = {};
    QList<Node *> open{m_root.get()};
    while (!open.isEmpty()) {
        Node *node = open.takeLast();
        if (node->level->pager)
            restart(*node);
        for (const auto &child : node->level->children) {
            if (child->level)
                open.append(child.get());
        }
    }
}

void KeyTreeModel::restart(Node &node)
{
    Level &level = *node.level;
    level.pager = m_keys.keyspace(m_api).list(node.key, KeyPager::Mode::Children);
    level.confirmed = 0;
    level.error.reset();
    readPage(node, std::max(keyRowsPerLoad, level.size()));
    updatePlaceholder(node);
    if (node.parent && !node.parent->level->pager)
        requestCount(node);
}

void KeyTreeModel::loadMore(const QModelIndex &placeholder)
{
    Node &node = *static_cast<Node *>(placeholder.internalPointer());
    if (const Level &level = *node.level; !level.isLoading && !level.isComplete && !level.error)
        readPage(node, level.size() + keyRowsPerLoad);
}

void KeyTreeModel::readPage(Node &node, qsizetype wanted)
{
    Level &level = *node.level;
    level.isLoading = true;
    const auto take = [this, &node, &level, wanted](const Result<KeyPage> &page) {
        if (page) {
            merge(node, *page);
            level.isComplete = page->isLast;
            m_isRestricted |= page->isRestricted;
            m_isStale = page->isStale;
            if (!m_readAt.isValid())
                m_readAt = QDateTime::currentDateTime();
        } else {
            level.error = page.error();
        }
        level.isLoading = false;
        if (page && !page->isLast && level.confirmed < std::max(wanted, level.size()))
            readPage(node, wanted);
        updatePlaceholder(node);
        Q_EMIT loaded();
        if (!page)
            Q_EMIT failed(page.error());
    };
    level.pager->next() | then(level.pager.get(), take);
}

void KeyTreeModel::merge(Node &node, const KeyPage &page)
{
    Level &level = *node.level;
    auto &children = level.children;
    const qsizetype first = level.confirmed;
    for (auto item = page.items.cbegin(); item != page.items.cend();) {
        qsizetype kept = level.confirmed;
        while (kept < level.size() && children[kept]->key < item->entry.key)
            ++kept;
        removeChildren(node, level.confirmed, kept);
        const Node *old =
            level.confirmed < level.size() ? children[level.confirmed].get() : nullptr;
        if (old && old->key == item->entry.key) {
            children[level.confirmed++]->count = item++->count;
            continue;
        }
        std::vector<std::unique_ptr<Node>> added;
        for (; item != page.items.cend() && (!old || item->entry.key < old->key); ++item) {
            added.push_back(std::make_unique<Node>(
                Node{item->entry.key, item->isDirectory, item->count, &node}));
        }
        const int at = int(level.confirmed);
        beginInsertRows(indexOf(node), at, at + int(added.size()) - 1);
        children.insert(children.begin() + at, std::make_move_iterator(added.begin()),
                        std::make_move_iterator(added.end()));
        for (int row = at; row < level.size(); ++row)
            children[row]->row = row;
        level.confirmed += qsizetype(added.size());
        endInsertRows();
    }
    if (page.isLast)
        removeChildren(node, level.confirmed, level.size());
    if (level.confirmed == first)
        return;
    Q_EMIT dataChanged(createIndex(int(first), Count, &node),
                       createIndex(int(level.confirmed) - 1, Count, &node));
    if (Node &last = *children[level.confirmed - 1]; last.isDirectory && last.count < 0)
        requestCount(last);
}

void KeyTreeModel::removeChildren(Node &node, qsizetype first, qsizetype end)
{
    if (first >= end)
        return;
    auto &children = node.level->children;
    beginRemoveRows(indexOf(node), int(first), int(end) - 1);
    // They are destroyed after the signal, as persistent indexes still point to them.
    const std::vector removed(std::make_move_iterator(children.begin() + first),
                              std::make_move_iterator(children.begin() + end));
    children.erase(children.begin() + first, children.begin() + end);
    for (auto row = int(first); row < node.level->size(); ++row)
        children[row]->row = row;
    endRemoveRows();
}

/// v2 could count only by sending all keys with their values.
void KeyTreeModel::requestCount(Node &directory)
{
    if (m_api == Api::V2)
        return;
    // The node lasts as long as the pager that has confirmed it.
    const Level &level =
        directory.parent->level->pager ? *directory.parent->level : *directory.level;
    m_keys.v3().count(directory.key)
        | then(level.pager.get(), [this, &directory](const Result<qint64> &count) {
              directory.count = count ? *count : -1;
              const QModelIndex cell = indexOf(directory).siblingAtColumn(Count);
              Q_EMIT dataChanged(cell, cell);
              Q_EMIT loaded();
          });
}

void KeyTreeModel::updatePlaceholder(Node &node)
{
    Level &level = *node.level;
    const int row = int(level.size());
    const bool isNeeded = !level.isComplete || level.error || level.children.empty();
    if (isNeeded && level.hasPlaceholder) {
        Q_EMIT dataChanged(createIndex(row, Key, &node), createIndex(row, Key, &node));
    } else if (isNeeded) {
        beginInsertRows(indexOf(node), row, row);
        level.hasPlaceholder = true;
        endInsertRows();
    } else if (level.hasPlaceholder) {
        beginRemoveRows(indexOf(node), row, row);
        level.hasPlaceholder = false;
        endRemoveRows();
    }
}

void KeyTreeModel::release(const QModelIndex &directory)
{
    Node *node = nodeOf(directory);
    if (!directory.isValid() || !node || !node->level)
        return;
    beginRemoveRows(directory, 0, rowCount(directory) - 1);
    const std::unique_ptr<Level> removed = std::move(node->level);
    endRemoveRows();
}

KeyTreeModel::Node *KeyTreeModel::nodeOf(const QModelIndex &index) const
{
    if (!index.isValid())
        return m_root.get();
    const Level &level = *static_cast<Node *>(index.internalPointer())->level;
    return index.row() < level.size() ? level.children[index.row()].get() : nullptr;
}

QModelIndex KeyTreeModel::indexOf(const Node &node) const
{
    return node.parent ? createIndex(node.row, Key, node.parent) : QModelIndex();
}

KeyTreeModel::Kind KeyTreeModel::kind(const QModelIndex &index) const
{
    const Node *node = nodeOf(index);
    return !node ? Kind::Placeholder : node->isDirectory ? Kind::Directory : Kind::Key;
}

QString KeyTreeModel::key(const QModelIndex &index) const
{
    const Node *node = nodeOf(index);
    return node ? node->key : QString();
}

bool KeyTreeModel::isEmpty() const
{
    const Level *top = m_root->level.get();
    if (!top->pager && !top->children.empty())
        top = top->children.front()->level.get();
    return top && top->isComplete && !top->error && top->children.empty();
}

QString KeyTreeModel::summary() const
{
    QStringList parts;
    if (m_readAt.isValid())
        parts += tr("Read at %1").arg(recentTimeText(m_readAt));
    if (m_isStale)
        parts += tr("no leader responded, so it may be out of date");
    if (m_isRestricted)
        parts += tr("only keys that this user may read");
    return parts.join(u" · "_s);
}

QModelIndex KeyTreeModel::index(int row, int column, const QModelIndex &parent) const
{
    return hasIndex(row, column, parent) ? createIndex(row, column, nodeOf(parent)) : QModelIndex();
}

QModelIndex KeyTreeModel::parent(const QModelIndex &child) const
{
    return child.isValid() ? indexOf(*static_cast<Node *>(child.internalPointer())) : QModelIndex();
}

int KeyTreeModel::rowCount(const QModelIndex &parent) const
{
    const Node *node = parent.column() > 0 ? nullptr : nodeOf(parent);
    return node && node->level ? int(node->level->size()) + node->level->hasPlaceholder : 0;
}

int KeyTreeModel::columnCount(const QModelIndex &) const
{
    return ColumnCount;
}

bool KeyTreeModel::hasChildren(const QModelIndex &parent) const
{
    return parent.column() <= 0 && kind(parent) == Kind::Directory;
}

bool KeyTreeModel::canFetchMore(const QModelIndex &parent) const
{
    return hasChildren(parent) && !nodeOf(parent)->level;
}

void KeyTreeModel::fetchMore(const QModelIndex &parent)
{
    if (!canFetchMore(parent))
        return;
    nodeOf(parent)->level = std::make_unique<Level>();
    restart(*nodeOf(parent));
}

Qt::ItemFlags KeyTreeModel::flags(const QModelIndex &index) const
{
    if (!index.isValid())
        return {};
    return kind(index) == Kind::Directory
               ? Qt::ItemIsEnabled | Qt::ItemIsSelectable
               : Qt::ItemIsEnabled | Qt::ItemIsSelectable | Qt::ItemNeverHasChildren;
}

QString KeyTreeModel::text(const Node &node, int column) const
{
    if (column == Key) {
        const QString name = node.key.sliced(directoryOf(node.parent->key).size());
        return keyLine(name.isEmpty() ? node.key : name);
    }
    if (column == Count)
        return node.count < 0 ? QString() : QLocale().toString(node.count);
    if (!m_users)
        m_users.emplace(m_keys, m_api);
    if (node.isDirectory)
        return m_users->ofPrefix(node.key);
    const QString users = m_users->ofKey(node.key);
    return users == m_users->ofPrefix(node.parent->key) ? QString() : users;
}

QVariant KeyTreeModel::data(const QModelIndex &index, int role) const
{
    if (!index.isValid())
        return {};
    const Node *node = nodeOf(index);
    if (role == Qt::TextAlignmentRole && index.column() == Count)
        return int(Qt::AlignRight | Qt::AlignVCenter);
    if (role == Qt::AccessibleDescriptionRole && node) {
        return !node->isDirectory ? tr("Key, %1").arg(keyLine(node->key))
               : node->count < 0
                   ? tr("Prefix, %1").arg(keyLine(node->key))
                   : tr("Prefix, %1, %2").arg(keyLine(node->key), keyCountText(node->count));
    }
    if (role != Qt::DisplayRole || (!node && index.column() != Key))
        return {};
    if (node)
        return text(*node, index.column());
    const Level &level = *static_cast<Node *>(index.internalPointer())->level;
    return level.error        ? tr("Could not be read")
           : level.isComplete ? tr("No keys")
                              : tr("Loading...");
}

QVariant KeyTreeModel::headerData(int section, Qt::Orientation, int role) const
{
    if (role == Qt::TextAlignmentRole && section == Count)
        return int(Qt::AlignRight | Qt::AlignVCenter);
    if (role != Qt::DisplayRole)
        return {};
    return section == Key ? tr("Key") : section == Count ? tr("Keys") : tr("Used by");
}

} // namespace EtcdRegistry
