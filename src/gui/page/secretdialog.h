// SPDX-License-Identifier: MIT
#pragma once

#include "base/credentials.h"

#include <QDialog>

class QCheckBox;
class QLineEdit;

namespace EtcdRegistry {

/// Asks for a password or a passphrase. Show it with open(); it deletes itself when it closes.
class SecretDialog : public QDialog
{
    Q_OBJECT
public:
    /// question: "&Password of ops on Shop EU". canKeep: the user may have it kept in the keychain.
    SecretDialog(const QString &question, bool isRefused, bool canKeep, QWidget *parent);

    bool isRetry() const { return m_isRetry; } ///< the previous secret was refused

Q_SIGNALS:
    void answered(const QString &text, bool keep); ///< text: null if the user cancels

private:
    QLineEdit *m_text;
    QCheckBox *m_keep;
    bool m_isRetry;
};

} // namespace EtcdRegistry
