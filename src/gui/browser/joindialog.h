// SPDX-License-Identifier: MIT
#pragma once

#include "model/join/joinplan.h"
#include "model/rows/row.h"

#include <QDialog>

#include <memory>

class QLineEdit;
class QPushButton;

namespace EtcdRegistry {

class FieldMessage;

namespace Ui {
class JoinDialog;
}

/// Asks for the services to join, and shows the exact key and document that will be written. The
/// dialog stays open until all of them are joined, so that nothing typed is lost when one fails.
/// Show it with open(); it deletes itself when it closes.
class JoinDialog : public QDialog
{
    Q_OBJECT
public:
    /// `connection` has the API that is in use, if that is known: the v2 store and the v3 store
    /// differ in what they allow.
    explicit JoinDialog(const ConnectionString &connection, QWidget *parent = nullptr);
    ~JoinDialog() override;

    /// Offers a registry of the cluster in the selector, which is shown if there are several.
    void addRegistry(const QString &title, const ConnectionString &connection);
    RegistryId registry() const; ///< that is selected
    bool leavesInPlace() const;  ///< see JoinForm

    /// What is registered now, to warn of duplicates and of DNS records that would be hidden.
    void setRegistered(const Rows &rows) { m_registered = rows; }

    /// Fills the form with this service. `port` takes the place of its own port, unless it is 0.
    void setTemplate(const Service &service, int port = 0);
    /// Takes only the host, protocol and fields of an earlier registration. `port` is 0 for none.
    void continueFrom(const Service &previous, int port);

    void setCluster(const QString &title);
    /// In production the address needs a port.
    void setProduction(bool isProduction);

    void reject() override; ///< asks first if more than a few words were typed

public Q_SLOTS:
    /// The first `done` of the `of` services of the last request are joined. When all are, the
    /// dialog closes.
    void joined(int done, int of);
    /// The next service could not be joined, and those after it were not tried. The user can try
    /// again to join the rest.
    void failed(const QString &message);
    /// The key of the next service is taken: somebody else has registered it with another document.
    /// The dialog offers to take it over or to join on `freePort`; 0: there is no free port.
    void taken(const QString &message, int freePort);

Q_SIGNALS:
    /// `takeOver`: replace what others have registered at the keys of these services.
    void joinRequested(const QList<EtcdRegistry::Service> &services, bool takeOver);

private:
    void start(JoinForm form, int port);
    void showHeadline();
    void selectRegistry(int index);
    JoinForm form() const;
    void setForm(const JoinForm &form);
    QList<std::pair<JoinPlan::Field, FieldMessage *>> messages() const; ///< from top to bottom
    void refresh();
    void showRemarks();
    void showInputs();
    void showPreview();
    void spreadAddress(QLineEdit *field);
    void setBusy(bool busy);
    void showButtons();
    void join(bool takeOver = false);
    void joinElsewhere();
    QList<Service> missing() const;
    void discard();

    std::unique_ptr<Ui::JoinDialog> m_ui;
    QList<ConnectionString> m_registries; ///< in the order of the selector
    QPushButton *m_joinButton;
    QPushButton *m_takeOver;  ///< this and the next are visible while a key is taken
    QPushButton *m_elsewhere; ///< joins on m_freePort
    int m_freePort = 0;
    ConnectionString m_connection;
    QString m_cluster;
    JoinForm m_given; ///< the form before anything was typed
    Rows m_registered;
    JoinPlan m_plan;
    QByteArray m_allowedMask; ///< the value with *** that the user has confirmed
    JoinInputs m_inputs;
    bool m_nameDue = false;  ///< an untouched form does not complain that the name is missing
    QList<Service> m_asked;  ///< the services of the last request
    int m_done = 0;          ///< how many of those are joined
    QList<Service> m_joined; ///< by earlier attempts of this dialog
    bool m_isProduction = false;
    bool m_busy = false;
};

} // namespace EtcdRegistry
