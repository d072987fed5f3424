// SPDX-License-Identifier: MIT
#pragma once

#include <QByteArray>
#include <QList>
#include <QString>

namespace EtcdRegistry {

struct Instance;

/// The change of one field of a document. The values are raw JSON (so 1.0 is not 1.00), and long
/// ones are cut to where they differ. A null value: the field was not there, or is not any more.
/// Secrets are masked, so equal values mean that a secret has changed.
struct FieldChange
{
    /// Null: the whole document has changed, and it was or is no JSON object. Then `before` and
    /// `after` are null where it was or is one.
    QString name;
    QByteArray before;
    QByteArray after;

    bool operator==(const FieldChange &) const = default;
};

/// What has changed in a document. The size is limited, as thousands of differences are kept.
struct Difference
{
    QList<FieldChange> fields;  ///< changed and removed ones in the old order, then the added ones
    int more = 0;               ///< number of changes that are not in `fields`
    QList<FieldChange> exact{}; ///< `fields` with their secrets; empty if there are none

    bool operator==(const Difference &) const = default;
};

/// Whether this is an object such as {"name":"DB_PASSWORD","value":"x"}. It must be compared whole,
/// as its value alone would not be masked.
bool isNamedSecret(QByteArrayView json);

/// Compares two versions of a document. The result is empty if only the order of fields or white
/// space differ. If several fields have the same name, the first is compared with the first, and so
/// on. Pure; any thread.
Difference documentDifference(const QByteArray &before, const QByteArray &after);
/// The same for an editor: secrets are shown, and an array that keeps its length is compared by
/// element.
Difference editedFields(const QByteArray &before, const QByteArray &after);
/// documentDifference(), or that of their fieldsOf() where the documents alone do not show it.
Difference instanceDifference(const Instance &before, const Instance &after);

/// `weight 10 → 5, zone added "eu", tags removed`, in the user's language.
QString differenceText(const Difference &difference);

} // namespace EtcdRegistry
