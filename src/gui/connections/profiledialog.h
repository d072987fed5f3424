// SPDX-License-Identifier: MIT
#pragma once

#include "model/connections/connectionform.h"
#include "model/connections/profiles.h"

#include <QDialog>

class QAbstractButton;
class QLineEdit;

namespace EtcdRegistry {

class TestDialog;
class TypedSecrets;

namespace Ui {
class ProfileDialog;
}

/// Edits and tests a saved connection. Settings that are typed or pasted into the address move to
/// their own fields. Show it with open(); it deletes itself when it closes.
class ProfileDialog : public QDialog
{
    Q_OBJECT
public:
    /// `profile` is new unless `saved` has its name. `typed` gets the secrets of a test or a save.
    ProfileDialog(const Profile &profile, const Profiles &saved,
                  const std::shared_ptr<TypedSecrets> &typed, QWidget *parent);
    ~ProfileDialog() override;

    void omitConnect();                ///< for a connection that is open already
    void showTls();                    ///< opens that fold
    void fail(const QString &message); ///< it could not be saved, and stays open

    /// What the user typed; empty: the secret in the keychain stays.
    struct Secrets
    {
        QString password;
        QString passphrase;
    };

Q_SIGNALS:
    /// accept() is to follow, or fail().
    void saveRequested(const EtcdRegistry::Profile &profile, const Secrets &secrets);
    void connectRequested(); ///< follows a save that was accepted

protected:
    void reject() override;
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void setUpLayout();
    void setUpFiles();
    void showProfile(const Profile &profile);
    void fit();

    ConnectionForm form() const;
    Profile profile() const;
    QString defaultName() const;
    void normalize();
    void readKeychain();
    void refresh();
    void showValues();
    bool check();
    void test();
    void dropTest();
    void save();

    std::unique_ptr<Ui::ProfileDialog> m_ui;
    const Profiles m_saved;
    const QString m_formerName; ///< empty: the connection is new
    const std::shared_ptr<TypedSecrets> m_typed;
    QList<std::pair<QLineEdit *, QString ConnectionString::*>> m_options;
    QList<QAbstractButton *> m_environments; ///< by Environment
    QStringList m_warnings;                  ///< about the address as it was typed
    /// Whether the keychain has a password, or why it can't be read. No value: not asked yet.
    std::optional<Result<bool>> m_keychain;
    TestDialog *m_test = nullptr; ///< hidden until the user wants the details
    Profile m_given;              ///< as the dialog showed it first
};

} // namespace EtcdRegistry
