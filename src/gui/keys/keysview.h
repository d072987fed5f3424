// SPDX-License-Identifier: MIT
#pragma once

#include "gui/keys/listpage.h"
#include "gui/keys/parts.h"
#include "model/keys/keyhistory.h"
#include "model/keys/keysearch.h"
#include "model/keys/keytreemodel.h"

namespace EtcdRegistry {

class KeyCommands;
class KeyTree;
class LinkButton;
class ViewSwitch;

/// The Keys view: the tree of a store or the results of a search, and the selected key. Enter
/// in its field goes to that prefix, or else searches the keys for the text.
class KeysView : public ListPage
{
    Q_OBJECT
public:
    KeysView(ClusterKeys &keys, KeyCommands &commands, QLineEdit &field, QWidget *parent = nullptr);

    void showKey(Api api, const QString &key); ///< as the prefix of the tree, and selected
    void refresh();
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
    enum class Mode : quint8 { Prefix, Keys, Values };

    void setUpLayout();
    void setUpContextMenu();
    Mode mode() const;
    bool isSearching() const { return mode() != Mode::Prefix; }
    Api otherApi() const { return api() == Api::V2 ? Api::V3 : Api::V2; }
    bool hasOtherMatches() const
    {
        return !m_text.isEmpty() && m_otherSearch.matches().rowCount() > 0;
    }
    QString selectedKey() const;
    QString selectedPrefix() const;
    void open(Mode mode);
    QString prefixIn(Api api) const;
    void showOtherStore();
    void enter();
    void followSelection();
    void followTree();
    void showEmptyState();
    void showState();

    ClusterKeys &m_keys;
    KeyCommands &m_commands;
    const QList<Api> m_apis;
    KeyTreeModel m_model;
    KeySearch m_search;
    KeySearch m_otherSearch; ///< the same search in the other store, up to its first match
    KeyHistory m_history;
    ViewSwitch *m_stores;
    ViewSwitch *m_modes;
    QLineEdit &m_field;
    QPushButton *m_cancel;
    QPushButton *m_nextStep;
    LinkButton *m_otherLink;
    KeyTree *m_tree;
    TableView *m_matches;
    QString m_text;                                  ///< of the field, when it was last entered
    std::optional<std::pair<Api, QString>> m_opened; ///< the store and prefix of the tree
    QString m_wanted; ///< the key to select as soon as the tree has it
    bool m_searchesIfEmpty = false;
};

} // namespace EtcdRegistry
