// SPDX-License-Identifier: MIT
#pragma once

#include "gui/window/bookmark.h"
#include "model/facts/statustext.h"

#include <QStackedWidget>

namespace EtcdRegistry {

class SessionPage;
class Settings;
class StartPage;
struct DemoOptions;

/// How a tab is labelled. A plain value.
struct TabLabel
{
    QString name;
    QString address;
    StatusText health;
    QString color; ///< see Theme::identityColor(); empty: none
    bool isProduction = false;
    bool isReadOnly = false;
    bool needsSignIn = false;
    bool isQuiet = false; ///< see Profile

    bool operator==(const TabLabel &) const = default;
};

/// The content of one tab: a start page, which also shows the progress and errors of connecting,
/// and then the cluster's page.
class ClusterTab : public QStackedWidget
{
    Q_OBJECT
public:
    ClusterTab(Settings &settings, QWidget *parent);

    void open(const QString &text, const Result<ConnectionString> &connection,
              const Profile &profile);
    void openDemo(const DemoOptions &options);
    void end(); ///< ends the page without asking, and shows the start page
    void setCurrent(bool isCurrent);
    void focusContent();

    StartPage *startPage() const { return m_start; }
    SessionPage *page() const;                        ///< null until it is connected
    bool isIdle() const { return m_page == nullptr; } ///< neither connected nor connecting
    bool leadsTo(const ConnectionString &connection, const Profile &profile) const;
    TabLabel label() const;

    const Bookmark &bookmark() const { return m_bookmark; } ///< empty until it has connected
    void restore(const Bookmark &bookmark); ///< which stays even if connecting fails
    void renameProfile(const QString &formerName, const QString &name);

Q_SIGNALS:
    void connected();
    void failed(const QString &message);
    void changed(); ///< label() or bookmark() may differ

private:
    void makePage();
    void raisePage();
    void showPage();
    void fail(const QString &message);

    Settings &m_settings;
    StartPage *m_start;
    SessionPage *m_page = nullptr;
    TabLabel m_pending; ///< the label until the page is connected
    Bookmark m_bookmark;
    Bookmark m_opening; ///< the bookmark once the page is connected
    bool m_isCurrent = false;
};

} // namespace EtcdRegistry
