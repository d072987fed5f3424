// SPDX-License-Identifier: MIT
#pragma once

#include "base/secrets.h"

#include <QList>
#include <QString>

namespace EtcdRegistry {

struct DiffLine
{
    enum class Kind { Same, Removed, Added, Skipped };

    Kind kind = Kind::Same;
    QString text;   ///< plain; Skipped: says what is left out
    int number = 0; ///< Same: of the line in the later value, from 1

    QString marked() const; ///< with "-", "+" or a space in front
    bool operator==(const DiffLine &) const = default;
};

/// The lines that differ between two values, in the form of ValueText, with `context` unchanged
/// ones around them. At most a few thousand lines. Pure; any thread.
QList<DiffLine> lineDiff(const QByteArray &before, const QByteArray &after,
                         Secrets secrets = Secrets::Masked, int context = 6);

} // namespace EtcdRegistry
