// SPDX-License-Identifier: MIT
#pragma once

#include "model/keys/clusterkeys.h"
#include "model/keys/keyusers.h"

#include <QAbstractItemModel>
#include <QDateTime>

namespace EtcdRegistry {

/// The keys of a store as a tree, split at slashes. A directory is read when it is expanded, and
/// only in part: it then ends with a placeholder row, for which the view calls loadMore().
/// fetchMore() can't do that, because QTreeView calls it on every layout.
class KeyTreeModel : public QAbstractItemModel
{
    Q_OBJECT
public:
    enum Column { Key, Count, UsedBy, ColumnCount };
    enum class Kind { Key, Directory, Placeholder };

    explicit KeyTreeModel(ClusterKeys &keys);
    ~KeyTreeModel() override;

    /// A prefix that is not empty becomes the only top-level row, as a directory.
    void open(Api api, const QString &prefix = {});
    void refresh(); ///< reads again what is loaded; rows that still exist stay
    void loadMore(const QModelIndex &placeholder); ///< does nothing while loading or after an error
    void release(const QModelIndex &directory);    ///< forgets its children

    Kind kind(const QModelIndex &index) const;
    QString key(const QModelIndex &index) const; ///< of a directory with its slash
    bool isEmpty() const;    ///< the store or the prefix was read, and has no key
    QString summary() const; ///< when it was read, and what is missing

    QModelIndex index(int row, int column, const QModelIndex &parent = {}) const override;
    QModelIndex parent(const QModelIndex &child) const override;
    int rowCount(const QModelIndex &parent = {}) const override;
    int columnCount(const QModelIndex &parent = {}) const override;
    bool hasChildren(const QModelIndex &parent = {}) const override;
    bool canFetchMore(const QModelIndex &parent) const override;
    void fetchMore(const QModelIndex &parent) override;
    Qt::ItemFlags flags(const QModelIndex &index) const override;
    QVariant data(const QModelIndex &index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

Q_SIGNALS:
    void loaded(); ///< a page or a count has arrived
    void failed(const EtcdRegistry::Error &error);

private:
    struct Level;
    struct Node;

    Node *nodeOf(const QModelIndex &index) const; ///< null: a placeholder
    QModelIndex indexOf(const Node &node) const;
    void restart(Node &node);
    void readPage(Node &node, qsizetype wanted);
    void merge(Node &node, const KeyPage &page);
    void removeChildren(Node &node, qsizetype first, qsizetype end);
    void requestCount(Node &directory);
    void updatePlaceholder(Node &node);
    QString text(const Node &node, int column) const;

    ClusterKeys &m_keys;
    Api m_api = Api::V3;
    std::unique_ptr<Node> m_root;
    mutable std::optional<KeyUsers> m_users; ///< made when it is needed
    QDateTime m_readAt;
    bool m_isRestricted = false;
    bool m_isStale = false;
};

} // namespace EtcdRegistry
