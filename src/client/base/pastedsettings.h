// SPDX-License-Identifier: MIT
#pragma once

#include "base/result.h"

#include <QStringList>

namespace EtcdRegistry {

/// A flag, a variable or a configuration field in text that was copied from another program.
struct PastedSetting
{
    enum class Role {
        Unknown,
        Hosts,
        Srv,
        Port,
        Protocol,
        User,
        Password,
        Ca,
        Cert,
        Key,
        ServerName,
        Api,
        Deadline,
    };
    enum class Syntax {
        Flag,       ///< --name value, --name=value
        Assignment, ///< NAME=value
        Field,      ///< name: value, in YAML or JSON
    };

    QString name; ///< as written; empty for hosts that stand alone
    Role role = Role::Hosts;
    Syntax syntax = Syntax::Field;
    QStringList values{};     ///< without quotes
    bool hasVariable = false; ///< a value has a shell's `$NAME`, or is a Go expression
};

/// Whether the text is quoted, a list, a command line or a configuration, rather than a connection
/// string. Precondition: it is trimmed.
bool isPasted(const QString &text);

/// Splits such a text into its settings. Errors quote names, never values. Any thread.
Result<QList<PastedSetting>> pastedSettings(const QString &text);

} // namespace EtcdRegistry
