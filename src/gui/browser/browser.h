// SPDX-License-Identifier: MIT
#pragma once

#include "gui/edit/selection.h"
#include "layout/service.h"
#include "model/edit/edit.h"
#include "model/rows/instancefilter.h"
#include "model/rows/scope.h"
#include "model/session/settings.h"

#include <QPointer>
#include <QWidget>

#include <memory>

class QAbstractItemView;
class QLabel;
class QMenu;
class QTabWidget;

namespace EtcdRegistry {

class Answers;
class DetailsPanel;
class HeldPanel;
class HistoryView;
class InstancePanel;
class JournalPanel;
class KeyPages;
class NodesPanel;
class Panels;
class ProblemsView;
class ServiceTree;
class Session;
class ViewSwitch;

/// Shows a session on several pages: the services, with tree, table and details; the problems; the
/// history; the keys; the leases; and the nodes. The journal and our registrations are below the
/// services. The settings keep its layout.
class Browser : public QWidget
{
    Q_OBJECT
public:
    enum class Page {
        Services,
        Problems,
        Nodes,
        Keys,
        Leases,
        History
    }; ///< settings store the values

    /// `connection`: under which the settings keep the state, see Settings::view(). Empty: they
    /// keep nothing of it.
    Browser(Session &session, Settings &settings, const QString &connection,
            QWidget *parent = nullptr);
    ~Browser() override; ///< saves the view, too

    void saveView(); ///< for the next page of this connection

    InstancePanel *instances() const { return m_instances; }
    void setTopBar(QWidget *bar); ///< above all views; it is deleted with the browser
    Panels *panels() const { return m_panels; }
    Answers &answers() const;
    Selection selection() const;
    /// Gives the tree and the tables these shortcuts, and a context menu. `entries` is called when
    /// that opens, and selection() is what it acts on.
    void setMenu(const std::function<QList<QAction *>()> &entries,
                 const QList<QAction *> &shortcuts);
    KeyPages &keyPages() const { return *m_keyPages; }

    HistoryView &historyView(); ///< it is made when it is first needed
    void setClusterName(const std::function<QString()> &name);

    Page page() const;
    void setPage(Page page);
    void focusPage();
    void exportPage(); ///< the history, or the main table of another page

    void setScope(const Scope &scope);  ///< and shows the services page
    void choose(const Scope &scope);    ///< and the first instance in it
    void openHost(const QString &host); ///< with all its instances, whatever the filter was
    void widenScope();                  ///< one level up in the tree
    void travel(int steps);             ///< through the scopes that were shown; negative: back
    /// Chooses an instance that was joined just now, as soon as it is seen, unless the user chooses
    /// something else meanwhile.
    void chooseJoined(const Instance &instance);
    /// Gives the keyboard to the next pane, or with -1 to the one before.
    void changePane(int step);
    void setFilter(const InstanceFilter &filter);
    void showInstances(const QList<InstanceId> &ids); ///< and highlights exactly these
    void showJournal();
    void showAsServices(); ///< for the selected keys, or else the registry in view
    void showNodes();
    void showHistory(); ///< of the highlighted service, if there is exactly one
    void followLinksOf(const DetailsPanel &details); ///< to Keys, Leases and the table
    Service joinTemplate() const; ///< with the name and namespace of the chosen service
    /// That of the scope or the selected instance, if writable; else Session::mainRegistry().
    RegistryId joinRegistry() const;

Q_SIGNALS:
    void selectionChanged();
    void joinRequested();
    void registriesRequested();
    void signInRequested();
    void leaveRequested(const QList<EtcdRegistry::Instance> &instances);
    void editRequested(const EtcdRegistry::Instance &instance);
    void undoRequested(const EtcdRegistry::Edit &edit);
    void historyFilterRequested(const QString &text);
    void clearFilterRequested();
    void done(const QString &message);

protected:
    void keyPressEvent(QKeyEvent *event) override;
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void setUpTabs();
    void setUpRail();
    void showHistoryOf(const ServiceId &service);
    void showProblems(const QList<ServiceId> &services);
    void highlight(const Rows &rows);
    void placeTools();
    void showRefusals();
    void applyScope(const Scope &scope);
    void restore();
    void chooseIfSeen();
    void chooseInstance(const QString &key, const QString &nameSpace, const QString &service,
                        RegistryId registry);
    void leaveHidden(RegistryId registry);

    Session &m_session;
    Settings &m_settings;
    const bool m_isKept; ///< whether the settings keep the view
    ViewSettings m_view;
    ViewSwitch *m_rail;
    Panels *m_panels;
    QTabWidget *m_tabs;
    ServiceTree *m_tree;
    InstancePanel *m_instances;
    DetailsPanel *m_details;
    JournalPanel *m_journal;
    HeldPanel *m_held;
    NodesPanel *m_nodes;
    ProblemsView *m_problems;
    std::unique_ptr<KeyPages> m_keyPages;
    QWidget *m_historyPage;
    HistoryView *m_history = nullptr;
    std::function<QString()> m_clusterName = [] { return QString(); };
    QLabel *m_latest;           ///< the last event, while the journal is folded
    QPointer<QMenu> m_treeMenu; ///< while it exists, m_treeMenuRow is the selection
    Scope m_treeMenuRow;
    std::optional<Instance> m_joined; ///< it is to be chosen
    QList<Scope> m_visited{Scope()};
    qsizetype m_at = 0; ///< of the scope that is shown
};

} // namespace EtcdRegistry
