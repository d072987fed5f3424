// SPDX-License-Identifier: MIT
#pragma once

#include "base/json.h"

#include <optional>

/// Changes JSON documents so that untouched parts keep their bytes: white space, escapes and the
/// digits of numbers. Pure functions; any thread. Precondition of all: valid JSON.
namespace EtcdRegistry::Json {

/// `edited`, with the bytes of `original` wherever the two differ only in white space or escapes.
QByteArray merged(QByteArrayView original, QByteArrayView edited);

/// The object with a raw value set at a dotted path, or removed from it. The path is followed as in
/// valueAt(), also into a field that is null; the part that matches no field becomes one new name.
/// InvalidArgument: the path leads into a string, a number or beyond the end of an array.
Result<QByteArray> withValueAt(const QByteArray &object, const QString &path,
                               const std::optional<QByteArray> &value,
                               Qt::CaseSensitivity sensitivity = Qt::CaseSensitive);

} // namespace EtcdRegistry::Json
