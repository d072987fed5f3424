// SPDX-License-Identifier: MIT
#pragma once

#include "model/connections/profile.h"
#include "model/connections/typedsecrets.h"

#include <QTimer>
#include <QWidget>

#include <memory>

namespace EtcdRegistry {

class ConnectionTest;
class Settings;

namespace Ui {
class StartPage;
}

/// The page on which the user types a connection, chooses a saved or a recent one, or starts a demo
/// session. The window does the connecting. After one of the requests below the page is busy,
/// and can be cancelled, until the window calls setBusy(false), setConnected() or showError(). When
/// the window connects without such a request, it calls setConnecting() or setStartingDemo(), so
/// that the user can try again here. When connecting takes longer than a moment it tells how far a
/// test of the connection gets meanwhile.
class StartPage : public QWidget
{
    Q_OBJECT
public:
    explicit StartPage(QWidget *parent = nullptr);
    ~StartPage() override;

    /// Latest first; each as ConnectionString::toString() writes it.
    void setRecent(const QStringList &connections);
    /// Busy, with the connection in the field. profile: the saved one that it is.
    void setConnecting(const QString &connection, const Profile &profile = {});
    void renameProfile(const QString &formerName, const QString &name); ///< for the next try
    void setDemoSettings(Settings &settings);                           ///< call it once
    void setStartingDemo();                                             ///< busy
    void tell(const QString &progress); ///< for what the demo session is waiting
    void setBusy(bool busy);
    void setConnected();   ///< clears the field, which may have a password
    QString typed() const; ///< into the field
    void setTyped(const QString &connection);
    void save(const QString &connection); ///< opens the editor for a new saved connection
    /// Adds the secrets that were just typed or tested for this connection.
    ConnectionString withTypedSecrets(const ConnectionString &connection) const;
    void showError(const QString &message, bool offersTls = false);
    void askForEtcd(const QString &message); ///< instead of an error: a demo takes one

Q_SIGNALS:
    void connectRequested(const QString &connectionString); ///< a valid one, as typed
    void profileRequested(const EtcdRegistry::Profile &profile);
    void demoRequested();
    void profileSaved(const EtcdRegistry::Profile &profile);
    void profileRenamed(const QString &formerName, const EtcdRegistry::Profile &profile);
    void secretReported(const EtcdRegistry::SecretReport &report);
    void cancelRequested(); ///< while busy
    void backRequested();
    void recentRemoved(const QString &connection); ///< the user removed it from the list

protected:
    void changeEvent(QEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    void refresh();
    void showThemedParts();
    void requestConnection();
    void requestDemo();
    void choose(const Profile &profile);
    void showSteps();

    std::unique_ptr<Ui::StartPage> m_ui;
    Profile m_profile; ///< the saved connection whose text is in the field; else it has no name
    bool m_demoAsked = false; ///< the demo was requested last
    bool m_busy = false;
    QTimer m_patience;
    std::unique_ptr<ConnectionTest> m_test; ///< null: none runs
};

} // namespace EtcdRegistry
