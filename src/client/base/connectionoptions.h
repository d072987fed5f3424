// SPDX-License-Identifier: MIT
#pragma once

#include "base/connectionstring.h"

namespace EtcdRegistry {

struct ConnectionOption
{
    QString name;
    QString value; ///< its placeholder or choices, such as "FILE"
    QString text;  ///< in the user's language
};

/// The options of a connection string. readOptions() treats any other as unknown.
QList<ConnectionOption> connectionOptions();

/// Reads the options of a connection string, which stand behind its `?`, into the connection.
/// Returns why it can't, in the user's language; empty: it could. `mayHaveTls`: nodes may be asked
/// by https.
QString readOptions(const QString &query, bool mayHaveTls, ConnectionString &connection);

/// Makes the connection read-only, with a warning that the option is misspelt or misplaced.
void assumeReadOnly(ConnectionString &connection);

/// Those options of the connection that are no defaults, as readOptions() reads them.
QString optionsOf(const ConnectionString &connection);

} // namespace EtcdRegistry
