// SPDX-License-Identifier: MIT
#pragma once

#include <QList>
#include <QString>
#include <optional>

namespace EtcdRegistry {

/// What a cluster is for. In production, what writes is asked for once more.
enum class Environment { Development, Staging, Production, Unset };

QString nameOf(Environment environment);    ///< for users, in their language
QString keywordOf(Environment environment); ///< "production"; for scripts, Unset is "development"
const QList<Environment> &allEnvironments();

/// A connection that the user has saved under a name. It has no secrets: these are in the
/// keychain, see Keychain. A plain value.
struct Profile
{
    QString name;   ///< unique, also in another folder
    QString folder; ///< that groups profiles; may be empty
    QString color;  ///< "red", "blue"...; empty: purple for production, else by the name
    Environment environment = Environment::Unset;
    QString connection;     ///< a connection string, without a password
    QString expectations{}; ///< the path of an expectations file, as typed; empty: none
    bool isQuiet = false;   ///< stops, expiries and restarts are only questions

    /// For HealthMonitor::setDevelopment(); no value: that depends on where the processes run.
    std::optional<bool> suppressesAlarms() const
    {
        const bool isShared =
            environment == Environment::Staging || environment == Environment::Production;
        return isQuiet || isShared ? std::optional(isQuiet) : std::nullopt;
    }

    QString
    expectationsPath() const; ///< a relative one starts in the folder of the saved connections

    QString colorKey() const
    {
        return !color.isEmpty()                         ? color
               : environment == Environment::Production ? QStringLiteral("purple")
                                                        : name;
    }

    bool operator==(const Profile &) const = default;
};

} // namespace EtcdRegistry
