// SPDX-License-Identifier: MIT
#pragma once

#include "base/credentials.h"
#include "model/connections/profiles.h"

#include <QWidget>

class QLabel;
class QLineEdit;
class QPushButton;
class QTreeWidget;

namespace EtcdRegistry {

class FieldMessage;
class ProfileDialog;

/// The list of saved connections on the start page: to open, find, edit, duplicate and remove them,
/// and to bring them to another machine. It reads them again whenever it is shown.
class SavedConnections : public QWidget
{
    Q_OBJECT
public:
    explicit SavedConnections(QWidget *parent = nullptr,
                              const QString &file = Profiles::defaultFile());

    /// Opens the editor for a new one; `connection` may be empty.
    void create(const QString &connection);
    std::optional<Profile> find(const QString &name) const { return m_profiles.find(name); }

Q_SIGNALS:
    void openRequested(const EtcdRegistry::Profile &profile);
    /// `from`: the connection string that the editor was opened with.
    void profileSaved(const EtcdRegistry::Profile &profile, const QString &from);
    void profileRenamed(const QString &formerName, const EtcdRegistry::Profile &profile);

protected:
    void showEvent(QShowEvent *event) override;

private:
    void setUpMenu();
    void load();
    void showMatching(const QString &filter);
    void updateButtons();
    std::optional<Profile> current() const;
    void open();
    void edit(const Profile &profile, const QString &formerName);
    void keep(Credentials::Secret secret, const QString &text, const QString &name,
              const QString &formerName);
    void remove();
    void importFile();
    void exportFile();
    void importFromEtcdctl();
    void tell(const QString &fault);

    Profiles m_profiles;
    QLabel *m_caption;
    QLineEdit *m_filter;
    QPushButton *m_edit;
    QPushButton *m_more;
    QAction *m_duplicate;
    QAction *m_remove;
    QAction *m_export;
    QTreeWidget *m_list;
    FieldMessage *m_fault;
};

} // namespace EtcdRegistry
