// SPDX-License-Identifier: MIT
#pragma once

#include <QString>

#include <optional>

/// Reads values as people type them. Pure functions; any thread.
namespace EtcdRegistry {

/// The ASCII form of a full-width character, a typographic double quote or any space.
QChar halfWidth(QChar c);
QString halfWidth(QString text);

/// halfWidth(), with the Chinese numbers below 100 as digits.
QString withAsciiDigits(const QString &text);

/// true, yes, on or 1, or their opposites, in any case.
std::optional<bool> parseBoolean(const QString &text);

/// A JSON number with every digit of `+5`, `05`, `.5` or `0,5`. `1,000` is ambiguous and fails.
std::optional<QByteArray> parseJsonNumber(const QString &text);

} // namespace EtcdRegistry
