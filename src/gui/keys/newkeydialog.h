// SPDX-License-Identifier: MIT
#pragma once

#include "base/api.h"

#include <QDialog>

class QLineEdit;
class QPushButton;

namespace EtcdRegistry {

class ClusterKeys;
class FieldMessage;

/// Asks for the name of a new key. Show it with open(); it deletes itself when it closes.
class NewKeyDialog : public QDialog
{
    Q_OBJECT
public:
    NewKeyDialog(ClusterKeys &keys, Api api, const QString &prefix, QWidget *parent);

Q_SIGNALS:
    void keyChosen(const QString &key);

private:
    std::optional<QString> typedKey() const;
    void check();

    ClusterKeys &m_keys;
    const Api m_api;
    QLineEdit *m_field;
    FieldMessage *m_message;
    QPushButton *m_next = nullptr;
};

} // namespace EtcdRegistry
