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
    enum class Syntax { Flag, Assignment, Field }; ///< `--name value`, `NAME=value`, `name: value`

    QString name; ///< as written; empty for hosts that stand alone
    Role role = Role::Hosts;
    Syntax syntax = Syntax::Field;
    QStringList values{};     ///< without quotes
    bool hasVariable = false; ///< a value has a shell's `$NAME`, or is a Go expression
};

/// The settings in a trimmed text that is quoted, a list, a command line or a configuration; none
/// for a connection string. Errors quote names, never values. Any thread.
Result<QList<PastedSetting>> pastedSettings(const QString &text);

} // namespace EtcdRegistry
