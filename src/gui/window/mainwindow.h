// SPDX-License-Identifier: MIT
#pragma once

#include "base/connectionstring.h"
#include "gui/actions/palette.h"
#include "model/connections/profile.h"

#include <QMainWindow>
#include <QPointer>
#include <QTimer>

#include <functional>
#include <memory>

class QStackedWidget;

namespace EtcdRegistry {

namespace Ui {
class MainWindow;
}
class Actions;
class ConnectionButton;
class NoticeBar;
class PageActions;
class Session;
class SessionPage;
class Settings;
class SettingsDialog;
struct DemoOptions;

/// The main window. It shows the start page or the page of a connection; menus and tool bar act on
/// that page, and the status line tells how it fares. There is one connection at a time, which
/// stays until a new one has been made and takes its place.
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

    Session *session() const; ///< null: not connected

Q_SIGNALS:
    void connected(); ///< the first listing is shown
    void connectingFailed(const QString &message);

protected:
    void closeEvent(QCloseEvent *event) override;
    bool event(QEvent *event) override;
    void changeEvent(QEvent *event) override;
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void setUp();
    void speakAnew();
    void setUpActions();
    void setUpToolBar();
    void setUpStartPage();
    void showSettingsError();
    void fitWidth();

    SessionPage *newPage();
    void pageListed();
    void followPage();
    void connectTo(const QString &text, const Result<ConnectionString> &connection,
                   const Profile &profile);
    void failConnecting(const QString &message);
    void cancelConnecting();
    bool isPageShown() const;
    void showTitle();
    void showPage();
    void showStartPage();
    void endPage();
    void whenFree(const std::function<void()> &next);
    void closePage(bool closing, const std::function<void()> &next);

    void updateActions();
    void showPalette();
    void goTo(const PaletteEntry::Target &target);
    SettingsDialog *showSettings();
    void showRegistries();

    std::unique_ptr<Ui::MainWindow> m_ui;
    Settings &m_settings;
    ConnectionButton *m_connectionButton = nullptr;
    QStackedWidget *m_pageTools = nullptr; ///< in a tool bar: the tools of the current page
    QPointer<NoticeBar> m_settingsNotice;  ///< null: the settings are saved
    Actions *m_actions = nullptr;
    PageActions *m_pageActions = nullptr;
    QTimer m_speakTimer;              ///< runs while another language has to wait
    SessionPage *m_page = nullptr;    ///< null: not connected
    SessionPage *m_attempt = nullptr; ///< a page that is connecting; null: none
    QString m_choice;
};

} // namespace EtcdRegistry
