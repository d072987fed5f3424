// SPDX-License-Identifier: MIT
#pragma once

#include "base/result.h"

#include <QDateTime>

namespace EtcdRegistry {

/// Reads an age, an epoch stamp, or a date and time in the forms that docs/reference/limits.md
/// lists. Without a zone, that of `now` applies; without a date, the latest occurrence. If the text
/// is ambiguous, the error's detail is a sentence that says why; otherwise it is empty. Pure; any
/// thread.
Result<QDateTime> parseTime(const QString &text, const QDateTime &now);

} // namespace EtcdRegistry
