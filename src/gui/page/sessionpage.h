// SPDX-License-Identifier: MIT
#pragma once

#include "base/connectionstring.h"
#include "gui/edit/selection.h"
#include "model/connections/profile.h"
#include "model/facts/statustext.h"

#include <QPointer>
#include <QSet>
#include <QWidget>

#include <functional>
#include <memory>

class QLineEdit;

namespace EtcdRegistry {

class Alerts;
class Browser;
class ClusterGuard;
class Commands;
class DemoPanel;
class DemoSession;
class FilterField;
class LoadingView;
class NoticeBar;
class Recordings;
class Scenarios;
class SecretPrompter;
class Session;
class Settings;
struct DemoOptions;

/// The page of one connection, from the first attempt to connect on. It owns the session, the demo
/// cluster if there is one, the browser that shows the session, the commands that act on it, and
/// their dialogs. Pages share nothing but the settings.
///
/// A page has something to show from listed() on. Call end() when it has failed or is no longer
/// wanted. Its registrations are then no longer held, and expire: whenClosable() asks first.
class SessionPage : public QWidget
{
    Q_OBJECT
public:
    enum class State {
        Opening,
        Failing, ///< it could not be opened: failed() is about to say why
        Open,
        Ended,
    };

    /// Kinds of things on the page that actions can act on.
    enum class Offer {
        None = 0,
        Page = 1, ///< set while the page is open
        Selection = 1 << 1,
        Document = 1 << 2, ///< a chosen instance has a JSON object as its document
        WebUrl = 1 << 3,   ///< a chosen instance has a URL that a web browser can open
        RunningScenario = 1 << 4,
        Registration = 1 << 5, ///< the page holds one or more
        Held = 1 << 6,         ///< a chosen instance is held by the page
        Demo = 1 << 7,         ///< it is a demo session
        Recording = 1 << 8,    ///< the demo is recorded
        Playing = 1 << 9,      ///< a recorded demo is played
        Registered = 1 << 10,  ///< a chosen instance is still registered
        Unsaved = 1 << 11,     ///< the connection could be saved
        Rows = 1 << 12,        ///< rows of the current table are selected
        Undoable = 1 << 13,    ///< an edit is stored that could be undone
        Service = 1 << 14,     ///< exactly one service is selected
        Registry = 1 << 15,    ///< the selection is in a registry that can be hidden
        // What is selected in the Keys and Leases views
        Key = 1 << 20,
        KeyOrPrefix = 1 << 21,
        Lease = 1 << 22,
    };
    Q_DECLARE_FLAGS(Offers, Offer)

    /// Why nothing can be written, for the user; empty: it can.
    struct Refusals
    {
        QString selection;  ///< to the registry of the first selected instance
        QString leave;      ///< to that of any
        QString inspect;    ///< why the selected instances can't be shown together
        QString connection; ///< to the connection's own
        QString edit;
        QString weight; ///< to any selected instance, like the next two
        QString drain;
        QString undrain;
        QString undo;
        QString accept; ///< see Answers, like the next one
        QString expect;
        QString anyKey;
        QString selectedKey; ///< or prefix
    };

    explicit SessionPage(Settings &settings, QWidget *parent = nullptr);
    ~SessionPage() override;

    /// profile: the saved connection that it is; without a name: none. Asks for secrets that the
    /// connection lacks, when the cluster wants them.
    void open(const ConnectionString &connection, const Profile &profile = {});
    void openDemo(const DemoOptions &options);
    /// Deletes the browser at once, and the session, the demo cluster and the page itself from the
    /// event loop: a signal of one of them may have led to this call.
    void end();
    /// Calls `next`, which is to end the page, after askToClose() and, if the user wants that,
    /// deregisterAll(). It is not called if the page has ended meanwhile.
    void whenClosable(bool closing, const std::function<void()> &next);
    /// Calls `next` at once, or after the user has decided what becomes of an unsaved scenario and
    /// of the registrations; never if the user cancels. `closing`: the whole window closes.
    void askToClose(bool closing, const std::function<void(bool deregisters)> &next);
    /// Calls `next` on success. Else shows why, with a button that calls `anyway`, at any later
    /// time.
    void deregisterAll(bool closing, const std::function<void()> &next,
                       const std::function<void()> &anyway);
    bool asksBeforeClosing() const; ///< there is an unsaved scenario, or a registration

    State state() const { return m_state; }
    const QString &title() const { return m_title; } ///< name() with its guards, for dialogs
    QString name() const;
    const Profile &profile() const { return m_profile; }
    void setProfile(const Profile &profile); ///< the connection has been saved under this name
    /// The sign of the worst state of the cluster and its services, and the same in words.
    StatusText health() const;
    /// Whether its tab is the visible one. If not, its dialogs and password prompts wait.
    bool isCurrent() const { return m_isCurrent; }
    void setCurrent(bool isCurrent);
    /// As the user gave it, with the secrets that were typed since.
    const ConnectionString &connection() const { return m_connection; }
    /// The connection string without its password; the title for a demo cluster, which can't be
    /// connected to again.
    QString identity() const;
    NoticeBar &notice() const { return *m_notice; }
    bool isDemo() const { return m_demo != nullptr; }
    DemoSession *demo() const { return m_demo.get(); } ///< null: a real cluster
    DemoPanel *demoPanel() const;                      ///< null: there is none
    Offers offers() const;
    Refusals refusals() const;
    bool isProduction() const;
    Selection selection() const;

    Session *session() const { return m_session.get(); } ///< null while the demo cluster starts
    Browser *browser() const { return m_browser; } ///< not null from listed() on, like the next two
    Commands *commands() const { return m_commands; }
    Scenarios *scenarios() const { return m_scenarios; }
    Alerts *alerts() const { return m_alerts; }
    Recordings *recordings() const { return m_recordings; } ///< null unless it is a demo

    /// The filter field of the current view, for the window's tool bar; deleted with the page.
    QWidget *tools() const { return m_tools; }
    void focusFilter();
    void showHeld(); ///< only that, in all services
    void clearFilter();

Q_SIGNALS:
    void waiting(const QString &what); ///< for what, in the user's language; until listed()
    void loading();         ///< before listed(): the page shows the progress of a long listing
    void cancelRequested(); ///< the user does not want to wait for that
    void listed();          ///< once: there is something to show
    /// The cluster can't be connected to, or the demo not be started. `message` says why in the
    /// user's language.
    void failed(const QString &message);
    void offersChanged(); ///< or refusals()
    void titleChanged();
    void becameCurrent();
    void selectRequested(); ///< an Inspect window is about to show something in it
    void reconnectRequested();
    void signInNeeded();               ///< while it is not current
    void done(const QString &message); ///< see Commands::done()
    void statusChanged();              ///< the session's status, which the status line shows
    void joinRequested();
    void demoRequested();       ///< another one, as this one has ended
    void registriesRequested(); ///< the user looks for other frameworks' services
    /// Another registry on the same cluster is to be opened.
    void registryRequested(const EtcdRegistry::ConnectionString &registry);

private:
    void openAs(const ConnectionString &connection);
    void startSession(const ConnectionString &connection);
    void follow();
    void signIn();
    void makeCommands();
    void makeGuard();
    void followQuiet();
    void showGuards();
    void makeBrowser();
    void restoreFilter();
    void followLoading();
    void showLoading();
    void tellPaused();
    void deleteBrowser(); ///< and what else acts on the session
    void setUpTools();
    void clearServiceFilters();
    void addFilter(QLineEdit *field);
    QLineEdit *currentFilter() const; ///< null: the view has none
    void nameIt();
    void applySettings(); ///< of the journal, and the lease budget
    void saveView();
    void makeAlerts();
    qsizetype registrationsAtStake() const;
    QString viewName() const; ///< under which the settings keep the view; empty: they don't

    Settings &m_settings;
    State m_state = State::Opening;
    bool m_isCurrent = true;
    QList<QPointer<QWidget>> m_hiddenDialogs;
    QSet<qint64> m_abandoned; ///< registrations whose failed deregistration was reported
    QString m_title;
    Profile m_profile;
    ConnectionString m_connection;
    SecretPrompter *m_secrets = nullptr; ///< null in a demo
    bool m_promptsOnOpen = false; ///< else a wrong password in the connection string is an error
    std::unique_ptr<DemoSession> m_demo;
    std::unique_ptr<Session> m_session;
    std::unique_ptr<ClusterGuard> m_clusterGuard; ///< null: a demo, or no browser yet
    QWidget *m_messages;                          ///< has all notice bars; the browser borrows it
    NoticeBar *m_notice;                          ///< of what was done here
    NoticeBar *m_trouble;                         ///< of the cluster
    NoticeBar *m_paused;
    NoticeBar *m_guardNotice;
    QWidget *m_tools;
    FilterField *m_filter = nullptr;
    QLineEdit *m_historyFilter = nullptr;
    Browser *m_browser = nullptr;
    Commands *m_commands = nullptr;
    Scenarios *m_scenarios = nullptr;
    Alerts *m_alerts = nullptr;
    Recordings *m_recordings = nullptr;
    LoadingView *m_loading = nullptr; ///< null unless a long listing is under way
};

Q_DECLARE_OPERATORS_FOR_FLAGS(SessionPage::Offers)

} // namespace EtcdRegistry
