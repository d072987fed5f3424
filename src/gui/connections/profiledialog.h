// SPDX-License-Identifier: MIT
#pragma once

#include "base/connectionstring.h"
#include "model/connections/profile.h"

#include <QDialog>

class QCheckBox;
class QComboBox;
class QFormLayout;
class QLineEdit;

namespace EtcdRegistry {

class FieldMessage;

/// Edits a saved connection. The connection string and the fields below it show the same: either
/// may be changed. Secrets are told apart, as they belong into the keychain. Show it with open();
/// it deletes itself when it closes.
class ProfileDialog : public QDialog
{
    Q_OBJECT
public:
    /// folders: those that are in use, to choose from.
    ProfileDialog(const Profile &profile, const QStringList &folders, QWidget *parent);

    void fail(const QString &message); ///< it could not be saved, and stays open

    /// What the user typed; null: the secret that is kept stays.
    struct Secrets
    {
        QString password;
        QString passphrase;
    };

Q_SIGNALS:
    /// accept() is to follow, or fail().
    void saveRequested(const EtcdRegistry::Profile &profile, const Secrets &secrets);
    void testRequested(const EtcdRegistry::ConnectionString &connection);

protected:
    void reject() override;

private:
    QLineEdit *addLine(const QString &label, const QString &placeholder = {});
    QLineEdit *addOption(const QString &label, QString ConnectionString::*option,
                         const QString &placeholder = {});
    /// Without an option, the file is not part of the connection string.
    QLineEdit *addFile(const QString &label, QString ConnectionString::*option = nullptr);
    void addMain(const Profile &profile, const QStringList &folders);
    void addOptions();
    /// Folds the rows that `addRows` adds below a heading. They are shown while any has a value.
    void addSection(const QString &title, const std::function<void()> &addRows);

    Profile profile() const;
    void takeSecretsApart();
    void readConnection();
    void tellFaults();
    void change(const std::function<void(ConnectionString &)> &how);
    void test();
    void save();

    QFormLayout *m_form;
    QLineEdit *m_name;
    QComboBox *m_folder;
    QComboBox *m_environment;
    QCheckBox *m_quiet;
    QComboBox *m_color;
    QLineEdit *m_connection;
    FieldMessage *m_message; ///< below m_connection
    QLineEdit *m_expectations = nullptr;
    QLineEdit *m_password;
    QLineEdit *m_passphrase;
    QCheckBox *m_readOnly;
    FieldMessage *m_outcome;
    QList<std::pair<QLineEdit *, QString ConnectionString::*>> m_options;
    ConnectionString m_parsed; ///< the last valid one, and what the fields have changed since
    Profile m_given;           ///< as the dialog showed it first
};

} // namespace EtcdRegistry
