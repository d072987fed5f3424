// SPDX-License-Identifier: MIT
#pragma once

#include "gui/page/sessionpage.h"
#include "layout/registryid.h"

#include <QObject>

#include <functional>

namespace EtcdRegistry {

namespace Ui {
class MainWindow;
}
template <typename T>
class Setting;
class Browser;
class Settings;

/// Makes the window's actions act on the current page, and puts them into the context menu of that
/// page's table. Whether an action is enabled is up to Actions. Must not outlive the window's form.
class PageActions : public QObject
{
    Q_OBJECT
public:
    PageActions(const Ui::MainWindow &ui, Settings &settings, QObject *parent);

    /// Sets the page to act on. Null: there is none, and no action may be triggered. Set each page
    /// only once.
    void setPage(SessionPage *page);

private:
    void setUpInstanceActions();
    void setUpScenarioActions();
    void setUpDemoActions();
    void setUpViewActions();
    void remember(QAction *action, Setting<bool> &setting, void (Browser::*set)(bool));
    QList<InstanceId> selectedIds() const;
    void copy(const std::function<QString(const Instance &)> &textOf);

    const Ui::MainWindow &m_ui;
    Settings &m_settings;
    SessionPage *m_page = nullptr;
};

} // namespace EtcdRegistry
