// SPDX-License-Identifier: MIT
#pragma once

#include "gui/page/sessionpage.h"
#include "layout/registryid.h"

#include <QObject>

#include <functional>

namespace EtcdRegistry {

class Actions;
class Settings;

/// Makes the window's actions act on the current page, and puts them into the context menu of that
/// page's table. Whether an action is enabled is up to Actions. Must not outlive the actions.
class PageActions : public QObject
{
    Q_OBJECT
public:
    PageActions(const Actions &actions, Settings &settings, QObject *parent);

    void attach(SessionPage *page); ///< once for each page
    /// Sets the page to act on. Null: there is none, and no action may be triggered.
    void setCurrent(SessionPage *page);
    /// Sets the texts and check marks that depend on the visible page; null: there is none. A tab
    /// can ask for that as soon as it is shown, before setCurrent().
    void update(const SessionPage *page);
    /// Triggers the action, but asks first if it would write at once, whatever the settings say.
    /// For the palette, where Enter can hit another entry than the user meant.
    void runAsking(QAction *action, const QList<SessionPage *> &pages);

private:
    void on(QLatin1StringView id, auto slot);
    void setUpInstanceActions();
    void setUpEditActions();
    void setUpServiceActions();
    void setUpScenarioActions();
    void setUpDemoActions();
    void setUpViewActions();
    void setUpPageSwitches();
    void setUpKeyActions();
    void leaveSelected(bool asksAlways);
    QList<InstanceId> selectedIds() const;
    void copy(const std::function<QString(const Instance &)> &textOf);

    const Actions &m_actions;
    Settings &m_settings;
    SessionPage *m_page = nullptr;
};

} // namespace EtcdRegistry
