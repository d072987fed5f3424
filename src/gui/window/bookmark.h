// SPDX-License-Identifier: MIT
#pragma once

#include "base/connectionstring.h"
#include "model/connections/profile.h"

namespace EtcdRegistry {

/// What a tab reopens at the next start. A saved connection is kept by name, so that its current
/// address and guards apply. A plain value.
struct Bookmark
{
    QString profile; ///< empty: a typed connection
    /// The typed connection string. With a profile: one that only selects a registry, or empty for
    /// the profile's own.
    QString connection;

    static Bookmark of(const Profile &profile, const ConnectionString &open);
    static Bookmark fromString(const QString &text); ///< an entry of Settings::tabs
    QString toString() const;                        ///< empty for an empty bookmark

    /// The connection to open. `saved`: the current string of the profile, if there is one.
    Result<ConnectionString> resolve(const QString &saved) const;
    bool isEmpty() const { return profile.isEmpty() && connection.isEmpty(); }

    bool operator==(const Bookmark &) const = default;
};

} // namespace EtcdRegistry
