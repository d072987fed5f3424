// SPDX-License-Identifier: MIT
#pragma once

#include "gui/keys/listpage.h"
#include "gui/keys/parts.h"
#include "model/keys/keyhistory.h"
#include "model/keys/keysearch.h"
#include "model/keys/keytreemodel.h"

class QCheckBox;
class QProgressBar;

namespace EtcdRegistry {

class KeyCommands;
class KeyTree;
class ViewSwitch;

/// The Keys view: the tree of a store or the results of a search, and the selected key.
class KeysView : public ListPage
{
    Q_OBJECT
public:
    KeysView(ClusterKeys &keys, KeyCommands &commands, QWidget *parent = nullptr);

    void showKey(Api api, const QString &key); ///< as the prefix of the tree, and selected
    void refresh();
    void focusSearch();
    Api api() const;
    QString selectedDirectory() const; ///< the selected prefix, or that of the selected key

    Availability canCreate() const;
    Availability canEdit() const;
    Availability canDelete() const;
    void create();
    void edit();
    void remove(); ///< the selected key or prefix

Q_SIGNALS:
    void selectionChanged(); ///< or what is available for it
    void instanceRequested(const EtcdRegistry::InstanceId &id);
    void editRequested(const EtcdRegistry::Instance &instance);
    void layoutRequested();
    void leaseRequested(qint64 id);

protected:
    void showEvent(QShowEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    void setUpLayout();
    void setUpContextMenu();
    bool isSearching() const;
    QString selectedKey() const;
    QString selectedPrefix() const;
    void openTree();
    void search();
    void followSelection();
    void selectWanted();
    void showState();

    ClusterKeys &m_keys;
    KeyCommands &m_commands;
    const QList<Api> m_apis;
    KeyTreeModel m_model;
    KeySearch m_search;
    KeyHistory m_history;
    ViewSwitch *m_stores;
    QLineEdit *m_prefix;
    QLineEdit *m_query;
    QCheckBox *m_inValues;
    QProgressBar *m_progress;
    QPushButton *m_cancel;
    KeyTree *m_tree;
    TableView *m_matches;
    QString m_wanted; ///< the key to select as soon as the tree has it
    bool m_isOpen = false;
};

} // namespace EtcdRegistry
