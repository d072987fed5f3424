// SPDX-License-Identifier: MIT
#pragma once

#include "gui/keys/parts.h"
#include "layout/instance.h"
#include "layout/registryid.h"

#include <QObject>

#include <memory>

class QLineEdit;

namespace EtcdRegistry {

class ClusterKeys;
class KeyCommands;
class KeysView;
class LeasesView;
class Session;
class Settings;

/// The pages of the Keys and Leases views, and the links between them. A view is made when it is
/// first needed. The pages and their fields are deleted with this object, whichever layout they
/// were put in.
class KeyPages : public QObject
{
    Q_OBJECT
public:
    enum class Command { Create, Edit, Delete, Revoke };

    KeyPages(Session &session, Settings &settings);
    ~KeyPages() override;

    QWidget *keysPage() const { return m_keysPage.get(); }
    QWidget *leasesPage() const { return m_leasesPage.get(); }
    QLineEdit &keyField() const { return *m_keyField; } ///< for the toolbar, like the next
    QLineEdit &leaseField() const { return *m_leaseField; }
    KeysView &keys();
    LeasesView &leases();

    Availability availability(Command command) const; ///< for the visible view
    void refresh();                                   ///< the visible view
    void showKey(Api api, const QString &key);
    void showLease(qint64 id);
    /// Opens the dialog on the selection in Keys, or else on a registry that is not built in
    /// (`preferred` first), or else on keys that were not recognised.
    void showAsServices(RegistryId preferred = {});

Q_SIGNALS:
    void layoutSaved();
    void pageRequested(QWidget *page);
    void instanceRequested(const EtcdRegistry::InstanceId &id);
    void editRequested(const EtcdRegistry::Instance &instance);
    void selectionChanged();
    void done(const QString &message);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    KeyCommands &commands();

    Session &m_session;
    Settings &m_settings;
    std::unique_ptr<ClusterKeys> m_clusterKeys;
    std::unique_ptr<KeyCommands> m_commands;
    std::unique_ptr<QLineEdit> m_keyField;
    std::unique_ptr<QLineEdit> m_leaseField;
    std::unique_ptr<QWidget> m_keysPage; ///< also the parent of all dialogs
    std::unique_ptr<QWidget> m_leasesPage;
    KeysView *m_keys = nullptr;
    LeasesView *m_leases = nullptr;
};

} // namespace EtcdRegistry
