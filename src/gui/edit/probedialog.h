// SPDX-License-Identifier: MIT
#pragma once

#include "model/session/reachability.h"

#include <QDialog>

class QCheckBox;
class QLineEdit;
class QPushButton;

namespace EtcdRegistry {

class FieldMessage;
class InstanceList;
class Session;

/// Checks whether instances are reachable when the user asks for it, and has the session show the
/// results. Show it with open(); it deletes itself when it closes. The session must outlive it.
class ProbeDialog : public QDialog
{
    Q_OBJECT
public:
    enum class Scope { All, Loopback }; ///< of the addresses that may be contacted

    ProbeDialog(Session &session, const QList<Instance> &instances, Scope scope,
                QWidget *parent = nullptr);

    void done(int result) override;

Q_SIGNALS:
    void selectRequested(const QList<EtcdRegistry::InstanceId> &failed); ///< after it has closed

private:
    void start();
    void showResult(qsizetype index, const ProbeResult &result);
    QString summary() const;
    void stop();

    Session &m_session;
    QList<InstancePtr> m_instances; ///< that may be contacted
    QList<qsizetype> m_rows;        ///< of each of them in the list
    CheckMethod m_lastCheck;
    QList<ProbeResult> m_results;
    QList<InstanceId> m_failed;
    Probe *m_probe = nullptr;
    QLineEdit *m_path;
    QCheckBox *m_grpc;
    FieldMessage *m_pathMessage;
    InstanceList *m_list;
    FieldMessage *m_summary;
    QPushButton *m_check = nullptr;
    QPushButton *m_select = nullptr;
};

} // namespace EtcdRegistry
