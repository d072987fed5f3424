// SPDX-License-Identifier: MIT
#pragma once

#include "base/credentials.h"

#include <QDialog>

namespace EtcdRegistry {

/// Asks for a password or a passphrase. Show it with open(); it deletes itself when it closes.
class SecretDialog : public QDialog
{
    Q_OBJECT
public:
    struct Prompt
    {
        QString question;              ///< plain text
        std::optional<QString> user{}; ///< to be edited; no value: only the secret is asked for
        bool isPassphrase = false;
        bool isRetry = false;
        QString saveOffer{}; ///< the label of a check box; empty: none
        QString warning{};
    };

    SecretDialog(const Prompt &prompt, QWidget *parent);

    bool isRetry() const { return m_isRetry; } ///< the previous secret was refused

Q_SIGNALS:
    void answered(const QString &text, bool keep, const QString &user); ///< null text: cancelled

private:
    bool m_isRetry;
};

} // namespace EtcdRegistry
