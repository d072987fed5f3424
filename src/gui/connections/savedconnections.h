// SPDX-License-Identifier: MIT
#pragma once

#include "model/connections/profiles.h"
#include "model/connections/typedsecrets.h"

#include <QWidget>

class QLineEdit;
class QPushButton;
class QTreeWidget;

namespace EtcdRegistry {

class FieldMessage;
class ProfileDialog;

/// The start page's list of connections: the saved ones, which it reads again whenever it is shown,
/// and then the recent ones. A recent connection is a Profile without a name.
class SavedConnections : public QWidget
{
    Q_OBJECT
public:
    explicit SavedConnections(QWidget *parent = nullptr,
                              const QString &file = Profiles::defaultFile());

    void setRecent(const QStringList &connections);
    /// What the user has typed. Another selected row is deselected, and New starts from it.
    void setDraft(const QString &connection);
    /// Opens the editor, for a new saved connection unless one has this name.
    ProfileDialog *edit(const Profile &profile);
    const std::shared_ptr<TypedSecrets> &typedSecrets() const { return m_typed; }
    std::optional<Profile> find(const QString &name) const { return m_profiles.find(name); }

Q_SIGNALS:
    void selected(const EtcdRegistry::Profile &profile); ///< an empty one: it was removed
    void openRequested();                                ///< of the selected one
    void recentRemoved(const QString &connection);
    void secretReported(const EtcdRegistry::SecretReport &report);
    void profileSaved(const EtcdRegistry::Profile &profile);
    void profileRenamed(const QString &formerName, const EtcdRegistry::Profile &profile);

protected:
    void showEvent(QShowEvent *event) override;

private:
    void setUpMenu();
    void load();
    void showRows(const std::optional<Profile> &chosen);
    void updateButtons();
    std::optional<Profile> current() const;
    void announce();
    void keep(Credentials::Secret secret, const QString &text, const QString &name,
              const QString &formerName);
    void remove();
    void importFile();
    void exportFile();
    void importFromEtcdctl();
    void tell(const QString &fault);

    Profiles m_profiles;
    QStringList m_recent;
    QString m_draft;
    const std::shared_ptr<TypedSecrets> m_typed = std::make_shared<TypedSecrets>();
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
