// SPDX-License-Identifier: MIT
// v2 has no lease that could say why a key is deleted, so the last write adds a field to the
// document instead. Any thread.
#pragma once

#include "base/failurereason.h"

#include <QByteArray>

#include <optional>

namespace EtcdRegistry {

struct LayoutDescription;

QByteArray failureWord(FailureReason reason); ///< "check" or "command", for scripts; None: empty

/// The document with the field. No value: the layout's clients might reject it. `layout`: null for
/// the native one.
std::optional<QByteArray> withFailureMark(const QByteArray &document, FailureReason reason,
                                          const LayoutDescription *layout);
/// Removes the field, which restores the document exactly, and returns its value.
FailureReason takeFailureMark(QByteArray &document);

} // namespace EtcdRegistry
