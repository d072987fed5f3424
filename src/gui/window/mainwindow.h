// SPDX-License-Identifier: MIT
#pragma once

#include "base/connectionstring.h"
#include "base/workers.h"
#include "gui/actions/palette.h"
#include "model/connections/profile.h"

#include <QMainWindow>
#include <QPointer>

#include <functional>
#include <memory>

class QStackedWidget;

namespace EtcdRegistry {

namespace Ui {
class MainWindow;
}
class Actions;
class NoticeBar;
class Notifier;
class PageActions;
class PageTabs;
class Session;
class SessionPage;
class Settings;
class SettingsDialog;
struct DemoOptions;

/// The main window, with a tab per cluster. Menus, tool bar and status line serve the current tab.
class MainWindow : public QMainWindow
{
    Q_OBJECT
public:
    explicit MainWindow(Settings &settings, QWidget *parent = nullptr);
    ~MainWindow() override;

    /// profile: the saved connection that has this string; without a name: none.
    void connectTo(const QString &connectionString, const Profile &profile = {});
    void startDemo(); ///< as the user has chosen
    void startDemo(const DemoOptions &options);
    void startTour(); ///< of the present connection; without one, of a demo session
    /// Chooses "namespace/service" and its first instance as soon as there is data.
    void chooseWhenConnected(const QString &service) { m_choice = service; }

    Session *session() const; ///< of the current tab; null: it is not connected
    QList<Session *> sessions() const;
    PageTabs *tabs() const { return m_tabs; }

Q_SIGNALS:
    void connected(); ///< a tab has its first listing
    void connectingFailed(const QString &message);

protected:
    void closeEvent(QCloseEvent *event) override;
    void dragEnterEvent(QDragEnterEvent *event) override;
    void dropEvent(QDropEvent *event) override;
    bool event(QEvent *event) override;
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void setUpActions();
    void setUpToolBars();
    void showSettingsError();
    void fitWidth();
    void showViewActions(const SessionPage &page);
    void attach(SessionPage *page);
    void showCurrentPage();
    void showTitle();
    void updateActions();
    void showPalette();
    void goTo(const PaletteEntry::Target &target);
    SettingsDialog *showSettings();
    void showRegistries();
    QString acceptScenario(QDropEvent *event) const;

    std::unique_ptr<Ui::MainWindow> m_ui;
    Settings &m_settings;
    PageTabs *m_tabs = nullptr;
    Notifier *m_notifier;
    QStackedWidget *m_pageTools = nullptr; ///< in a tool bar: the tools of the current page
    QPointer<NoticeBar> m_settingsNotice;  ///< null: the settings are saved
    Actions *m_actions = nullptr;
    PageActions *m_pageActions = nullptr;
    QString m_choice;
    Workers m_paletteWorker{1};
};

} // namespace EtcdRegistry
