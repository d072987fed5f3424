// SPDX-License-Identifier: MIT
#pragma once

#include "gui/window/clustertab.h"

#include <QPointer>
#include <QTimer>

#include <functional>

namespace EtcdRegistry {

class ClusterTabBar;

/// Opens, switches, closes and remembers the tabs of a window. There is always at least one.
class PageTabs : public QStackedWidget
{
    Q_OBJECT
public:
    PageTabs(Settings &settings, QWidget *parent);
    ~PageTabs() override;

    ClusterTabBar *bar() const { return m_bar; } ///< for the window to place
    ClusterTab *currentTab() const;
    SessionPage *currentPage() const;   ///< null: the current tab is not connected
    QList<SessionPage *> pages() const; ///< of the connected tabs, from left to right

    /// Selects the tab that has this connection, or connects in the current tab if that is idle, or
    /// in a new one. `text` is shown meanwhile. A profile without a name stands for none.
    void open(const QString &text, const Result<ConnectionString> &connection,
              const Profile &profile);
    void openDemo(const DemoOptions &options);
    void openEmpty();
    void restore(); ///< connects the tabs of the last run, all at once
    void setRemembered(bool isRemembered) { m_isRemembered = isRemembered; } ///< for the next run

    void select(const SessionPage *page);
    void step(int tabs);      ///< to the right, wrapping around
    void closeTab(int index); ///< asks first, see SessionPage::whenClosable()
    /// Ends all pages, which stay remembered. Returns false if the user has to be asked first. No
    /// page then ends or deregisters before all have been answered, and `retry` is called to go on.
    bool quit(const std::function<void()> &retry);

    /// Otherwise each layout of the window would measure the wrapped text of all hidden pages.
    bool hasHeightForWidth() const override { return false; }

Q_SIGNALS:
    void pageOpened(EtcdRegistry::SessionPage *page); ///< once each, before it can become current
    void currentPageChanged();
    void connected();
    void failed(const QString &message);

private:
    /// The pages that have been asked, and whether each is to deregister.
    using Answers = QList<std::pair<QPointer<SessionPage>, bool>>;

    void askBeforeQuitting(const Answers &answers, const std::function<void()> &retry);
    void deregisterAndQuit(const Answers &answers, const std::function<void()> &retry);
    void endAll();
    void renameProfile(const QString &formerName, const Profile &profile);
    ClusterTab *addTab();
    ClusterTab *idleTab(const Bookmark &bookmark = {});
    void attach(ClusterTab *tab);
    void removeTab(ClusterTab *tab);
    void showCurrent();
    void remember();
    void rememberCurrent();

    Settings &m_settings;
    ClusterTabBar *m_bar;
    QList<ClusterTab *> m_tabs; ///< in the order of the bar
    QStringList m_bookmarks;    ///< as last stored
    bool m_isRemembered = true;
    QTimer m_switchPause; ///< saving the settings waits for the disk, which a switch must not
};

} // namespace EtcdRegistry
