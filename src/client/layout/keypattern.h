// SPDX-License-Identifier: MIT
#pragma once

#include "base/result.h"

#include <QHash>
#include <QList>
#include <QString>
#include <QVarLengthArray>

namespace EtcdRegistry {

/// Where the parts of a service stand in a key, such as `{service}/{protocol}@{address:address}`.
/// The same pattern reads keys and makes them. A part is one segment, between slashes, unless its
/// name ends with a star: one such part may have several, and the namespace none. Behind a colon
/// stands what it has to be:
///
///   number   decimal digits
///   hex      hexadecimal digits
///   uuid     a UUID, whose dashes are no separators
///   address  ends with a colon and a port
///   encoded  percent-encoded
///   dashed   has a dash for each slash
///   domain   the segments of a DNS name, the last label first
///
/// A last part needs no separator after one with a star: it is then the final digits, dots and
/// colons. Some instances may lack the last part, if it stands in brackets with what is before it:
/// `{service}[-{number:number}]`.
///
/// A value; any thread.
class KeyPattern
{
public:
    enum class Kind { Any, Number, Hex, Uuid, Address, Encoded, Dashed, Domain };
    using Parts = QVarLengthArray<QStringView, 8>; ///< as they stand in the key, see indexOf()

    /// The error says what is wrong with the pattern. `sensitivity` applies to its fixed text.
    static Result<KeyPattern> parse(const QString &pattern,
                                    Qt::CaseSensitivity sensitivity = Qt::CaseSensitive,
                                    bool needsService = true);

    qsizetype indexOf(QStringView name) const;         ///< -1: there is no such part
    const QString &suffix() const { return m_behind; } ///< the fixed text after the last part
    QString shape() const;                             ///< the pattern with * for each part
    bool isDashed(qsizetype part) const { return m_parts[part].kind == Kind::Dashed; }
    /// Splits a key; false if it has another shape.
    bool match(QStringView key, Parts &parts) const;
    /// A part of a key as people write it.
    QString textOf(qsizetype part, QStringView inKey) const;

    using Values = QHash<QString, QString>; ///< by the names of the parts
    /// The key with these values, up to the first part that has none.
    QString make(const Values &values) const;
    /// How many of the parts say what they have to be, or what stands before them: the more, the
    /// fewer keys match by chance.
    int strictness() const;
    /// Whether the last part is one that this key lacks.
    bool lacksLast(const Parts &parts) const { return m_mayLackLast && parts.last().isEmpty(); }

private:
    struct Part
    {
        QString before; ///< what stands between the part before it and this one
        QString name;
        Kind kind = Kind::Any;
        bool isMany = false;
    };

    static bool fits(const Part &part, QStringView value);

    QList<Part> m_parts;
    QString m_behind; ///< the last part
    bool m_mayLackLast = false;
    Qt::CaseSensitivity m_sensitivity = Qt::CaseSensitive;
};

} // namespace EtcdRegistry
