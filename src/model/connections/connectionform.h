// SPDX-License-Identifier: MIT
#pragma once

#include "base/connectionstring.h"

#include <cstdint>

namespace EtcdRegistry {

/// A connection as the connection dialog shows it: an address, and the settings that have a field
/// of their own. All other options stay in the address. A plain value.
struct ConnectionForm
{
    /// The groups of fields, in the order in which they are checked.
    enum class Part : std::uint8_t { Address, Tls, Route };

    QString address;          ///< any text that ConnectionString::parse() accepts
    ConnectionString options; ///< only the user, the TLS files and name, the route and `readOnly`
    QString password{};
    QString passphrase{};
    QString saved{}; ///< the connection string before this edit, if it was saved

    /// Moves the settings that have a field out of the address, which becomes https if a TLS field
    /// is set. An address that is invalid, or needs no change, stays as it was typed.
    void normalize();
    /// The connection, with the secrets. With another `last`, the later groups are left out, which
    /// shows the group that causes an error.
    Result<ConnectionString> connection(Part last = Part::Route) const;

    // Each of these summarises a group of fields in one line, in the user's language.
    /// `keychain`: whether it has a password for this connection, or why it can't be used.
    QString signInText(const Result<bool> &keychain) const;
    QString tlsText() const;
    QString routeText() const;
};

/// Resolves the relative paths, except those in `saved`, which may be meant for another folder.
ConnectionString withAbsolutePaths(ConnectionString connection, const QString &saved = {});

/// The name of a saved connection that the user has not named: its first host, without the port.
QString defaultProfileName(const ConnectionString &connection);

} // namespace EtcdRegistry
