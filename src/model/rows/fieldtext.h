// SPDX-License-Identifier: MIT
#pragma once

#include "model/rows/row.h"
#include "model/rows/textsearch.h"

#include <QMap>

#include <functional>

// The fields of an instance by name, for filters and columns. Letter case is ignored unless two
// fields differ only in it. Pure functions; any thread.

namespace EtcdRegistry {

QStringList builtInFields(); ///< those that instances have without a document

/// The text of a document's field, empty for JSON's null; null: it has none of that name.
QString documentText(const PackedInstance &instance, const QString &field);
/// The text of a built-in field or of a document's field; null where there is none.
QString fieldText(const Row &row, const QString &field);
QString columnText(const Row &row, const QString &field); ///< for the column of this field

/// fieldsOf(), but with the address that a drain has removed.
QByteArray undrainedFields(const PackedInstance &instance);

/// Calls `visit` with the dotted path and the raw value of each field, at any depth. The fields of
/// objects in a list have the list's path in front, without an index.
using PathVisitor = std::function<void(const QString &path, QByteArrayView value, bool isInList)>;
void forEachPath(QByteArrayView fields, const PathVisitor &visit);

/// The raw values of the fields that a name can mean, by their paths in lower case. The whole path
/// comes first, then paths outside lists that end with the name, then those inside lists.
QMap<QString, QList<QByteArrayView>> fieldsNamed(QByteArrayView fields, const QString &name);

/// The texts with which a filter compares its value; no value: there is no such field, or the name
/// is ambiguous. A list yields its elements, and with `withJson` also itself. `lastName` is the
/// end of the name and a quote: a document without it need not be searched.
std::optional<QStringList> fieldValues(const Row &row, const QString &field, const Needle &lastName,
                                       bool withJson);

} // namespace EtcdRegistry
