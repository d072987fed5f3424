// SPDX-License-Identifier: MIT
#pragma once

#include <QString>

class QBoxLayout;
class QLineEdit;
class QPushButton;

/// What the Keys and Leases views have in common.
namespace EtcdRegistry {

class KeyListModel;
class TableView;

/// The state of a command that writes.
struct Availability
{
    bool hasTarget = false; ///< something is selected that it applies to
    QString refusal{};      ///< why it is not allowed; empty: it is

    bool isEnabled() const { return hasTarget && refusal.isEmpty(); }
};

QPushButton *makeSmallButton(const QString &objectName, const QString &text);
QLineEdit *makeSearchField(const QString &objectName, const QString &name, const QString &hint);
QBoxLayout *makeControlRow(); ///< with the margins of a view's title
TableView *makeKeyTable(KeyListModel &model, const QString &objectName, const QString &name);

} // namespace EtcdRegistry
