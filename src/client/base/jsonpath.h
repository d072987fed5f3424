// SPDX-License-Identifier: MIT
#pragma once

#include "base/json.h"

/// Nested fields of a document, named by dotted paths such as `metadata.zone`. Pure functions; any
/// thread.
namespace EtcdRegistry::Json {

/// The raw value at a path, as a view of `text`; null if there is none, or the text is not valid
/// JSON. At each level a name that contains dots wins over nested objects, the longest first. Of
/// equal names the last counts. A number selects an element of an array: `endpoints.1`.
QByteArrayView valueAt(QByteArrayView text, QStringView path,
                       Qt::CaseSensitivity sensitivity = Qt::CaseSensitive);

/// The fields of an object, each non-empty object among them replaced by its own fields under their
/// paths, up to eight levels deep. An object stays whole if its paths would be ambiguous. Fails as
/// fields() does.
Result<Fields> flattened(const QByteArray &text);

} // namespace EtcdRegistry::Json
