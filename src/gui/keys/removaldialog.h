// SPDX-License-Identifier: MIT
#pragma once

#include "model/keys/removal.h"

#include <QDialog>

class QLabel;
class QLineEdit;
class QProgressBar;
class QPushButton;

namespace EtcdRegistry {

class FieldMessage;

/// Lists what a delete or a revoke would remove, and carries it out when the user confirms. In
/// production, removing several keys requires typing their number. Show it with open(); it deletes
/// itself when it closes.
class RemovalDialog : public QDialog
{
    Q_OBJECT
public:
    RemovalDialog(ClusterKeys &keys, const Removal::Target &target, const QString &clusterName,
                  QWidget *parent);

    const Removal &removal() const { return m_removal; }
    void reject() override; ///< waits for a write that is under way

private:
    QString question() const;
    QString buttonText() const;
    void follow();

    ClusterKeys &m_keys;
    Removal m_removal;
    const QString m_clusterName;
    QLabel *m_question;
    QProgressBar *m_progress;
    FieldMessage *m_warnings;
    FieldMessage *m_message;
    QLabel *m_prompt;
    QLineEdit *m_typed;
    QPushButton *m_confirm = nullptr;
    Consent m_consent = Consent::Ordinary; ///< that the dialog asks for
};

} // namespace EtcdRegistry
