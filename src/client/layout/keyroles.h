// SPDX-License-Identifier: MIT
#pragma once

#include <QList>
#include <QString>

namespace EtcdRegistry {

/// What each segment of a sample key stands for. A value; any thread.
struct KeyRoles
{
    enum class Role { Fixed, Namespace, Service, Version, Instance, Other };
    /// How a field such as "service" relates to a segment that is only guessed to be the name.
    enum class Rivalry {
        None,    ///< there is no such field, or they agree
        Alias,   ///< one contains the other, or the field has a word such as "grpc"
        Similar, ///< they begin alike
        Unrelated,
    };
    /// Which of them names the service.
    enum class NameSource { Likelier, Segment, Field };
    struct Segment
    {
        QString separator; ///< before it
        QString text;
        Role role = Role::Fixed;
        QString part = {};    ///< its place in a KeyPattern; empty: it follows from the role
        bool isPiece = false; ///< the user has split it off the one before it
    };

    QList<Segment> segments;
    QString nameField;      ///< the field with the service's name, in lower case; may be empty
    QString declaredName{}; ///< the text of that field
    Rivalry rivalry = Rivalry::None;
    QString rivalName{}; ///< the rival field's text, even if the segment was taken

    /// Judges one entry alone; inferRegistries() compares the results. A v2 key needs its leading
    /// slash.
    static KeyRoles guess(const QString &key, const QByteArray &value, const QString &host);
    /// The same as if the service `name` had an ordinary one, which `key` has already.
    static KeyRoles guess(const QString &key, const QByteArray &value, const QString &host,
                          const QString &name, NameSource source);
    static constexpr QLatin1StringView ordinaryName{"example"};
    /// Spring Cloud's name of a service. Others use it for an instance, so it counts only if the
    /// key has no name.
    static constexpr QLatin1StringView serviceIdField{"serviceid"};

    QString root() const;            ///< the fixed directories, as in a layout file
    QString pattern() const;         ///< of the rest
    QString textOf(Role role) const; ///< of all segments with the role
};

bool hasRegistryWord(const QString &text);  ///< such as "services" or "discovery"
bool isStructuralWord(const QString &text); ///< such as "nodes" or "v1", which name no service
bool isGeneratedId(const QString &text);    ///< a number, UUID, random ID or address

} // namespace EtcdRegistry
